"""A server's credentials: its CA, the token signing key and the administrator's token.

They are generated for each server, or stored in a data directory (`pki/`, in kubeadm's layout) so that certificates,
tokens and kubeconfigs keep working after a restart. https://kubernetes.io/docs/setup/best-practices/certificates/
"""

from __future__ import annotations

import secrets
from typing import NamedTuple

from k8slab.base.pki.rsa import PrivateKey
from k8slab.engine.cluster.persistence import signer, write_signer
from k8slab.engine.cluster.persistence.directory import DataDirectory
from k8slab.engine.cluster.persistence.private_files import DataDirectoryError
from k8slab.engine.serve.authentication import new_key
from k8slab.engine.serve.certificates import Authority, Pair

CERTIFICATE, KEY, ADMIN_TOKEN = "pki/ca.crt", "pki/ca.key", "pki/admin.token"


class Keys(NamedTuple):
    """The CA, the key that signs ServiceAccount tokens, and the administrator's bearer token."""

    authority: Authority
    signer: PrivateKey
    token: str


def new_keys() -> Keys:
    """Generate new keys for a server."""
    return Keys(Authority(), new_key(), secrets.token_urlsafe(32))


def kept_keys(directory: DataDirectory) -> Keys:
    """Return the keys in a data directory, creating them on first use. Raises DataDirectoryError."""
    certificate = directory.read_file(CERTIFICATE)
    if certificate is None:
        return _write(directory, new_keys())
    key, token, signs = directory.read_file(KEY), directory.read_file(ADMIN_TOKEN), signer(directory)
    if key is None or token is None or signs is None:
        raise DataDirectoryError(
            f"{directory.path}/pki is missing some files: restore them, or remove the whole directory"
        )
    try:
        return Keys(Authority.load(Pair(certificate, key)), signs, token.decode().strip())
    except ValueError as error:
        raise DataDirectoryError(f"{directory.path}/pki holds no keys: {error}") from None


def _write(directory: DataDirectory, keys: Keys) -> Keys:
    pair = keys.authority.pair
    # Write the certificate last, so that its presence means that all files exist.
    directory.write_file(KEY, pair.key)
    directory.write_file(ADMIN_TOKEN, keys.token.encode())
    write_signer(directory, keys.signer)
    directory.write_file(CERTIFICATE, pair.certificate)
    return keys
