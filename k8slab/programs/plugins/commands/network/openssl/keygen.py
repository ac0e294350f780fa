"""`openssl genrsa`, `genpkey`, `ecparam`, `rsa`, `ec` and `pkey`: keys."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.pki import der, ecdsa, keyfiles, keys, rsa
from k8slab.base.pki.keyfiles import Key
from k8slab.base.pki.request import blocks
from k8slab.base.pki.x509 import pem
from k8slab.programs.plugins.commands.network.openssl.options import Given

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

CURVES = {
    "prime256v1": ecdsa.P256,
    "P-256": ecdsa.P256,
    "secp384r1": ecdsa.P384,
    "P-384": ecdsa.P384,
    "secp521r1": ecdsa.P521,
}


def seed(shell: JobContext) -> int:
    """Return a pseudo-random seed that is the same on every run."""
    return int.from_bytes(shell.chance(f"openssl{shell.steps}"), "big")


def rsa_key(shell: JobContext, bits: int) -> Key:
    """Return a new RSA key."""
    shell.budget.spend(5000)
    return Key(rsa.ready(seed(shell), min(max(bits, 512), 4096)))


def genrsa(shell: JobContext, given: Given) -> int:
    """Generate an RSA key."""
    bits = next((int(word) for word in given.words if word.isdigit()), 2048)
    key = rsa_key(shell, bits)
    given.save(key.old() if "traditional" in given else key.text(), mode=0o600)
    return 0


def genpkey(shell: JobContext, given: Given) -> int:
    """Generate an RSA or elliptic curve key."""
    options = dict(each.split(":", 1) for each in given.values.get("pkeyopt", []) if ":" in each)
    if given.get("algorithm", "RSA").upper() == "RSA":
        key = rsa_key(shell, int(options.get("rsa_keygen_bits", "2048")))
    else:
        key = Key(ecdsa.generate(seed(shell), CURVES.get(options.get("ec_paramgen_curve", ""), ecdsa.P256)))
    given.save(key.text(), mode=0o600)
    return 0


def ecparam(shell: JobContext, given: Given) -> int:
    """Generate an elliptic curve key."""
    curve = CURVES.get(given.get("name", "prime256v1"))
    if curve is None:
        shell.complain(f"unknown curve name ({given.get('name')})")
        return 1
    if "genkey" in given:
        parameters = "" if "noout" in given else pem("EC PARAMETERS", der.oid(keys.CURVE_OIDS[curve.name]))
        given.save(parameters + Key(ecdsa.generate(seed(shell), curve)).old(), mode=0o600)
    return 0


def key_file(shell: Context, given: Given) -> int:
    """Run `rsa`, `ec` or `pkey`: show a key, or write its public key."""
    text = given.read("in", "private key")
    if "pubin" in given:
        return _public(given, text or "")
    key = None if text is None else keyfiles.read(text)
    if key is None:
        shell.complain(
            "Could not find private key from " + given.get("in", "<stdin>")
            if text is not None
            else "Could not read private key"
        )
        return 1
    if "check" in given:
        shell.write("RSA key ok\n" if key.is_rsa else "EC Key valid.\n")
    if "modulus" in given:
        shell.write(f"Modulus={modulus(der.read(key.spki))}\n")
    if "noout" not in given:
        if given.command != "pkey":
            shell.complain("writing RSA key" if key.is_rsa else "writing EC key")
        given.save(
            pem("PUBLIC KEY", key.spki) if "pubout" in given else key.old() if "traditional" in given else key.text()
        )
    return 0


def _public(given: Given, text: str) -> int:
    """Write a public key in PEM or DER format."""
    found = [data for kind, data in blocks(text) if kind == "PUBLIC KEY"]
    if not found:
        given.shell.complain(f"Could not find public key from {given.get('in', '<stdin>')}")
        return 1
    if "noout" not in given:
        binary = given.get("outform").upper() == "DER"
        given.save(found[0].decode("utf-8", "surrogateescape") if binary else pem("PUBLIC KEY", found[0]))
    return 0


def modulus(spki: der.Value) -> str:
    """Return the output of -modulus for a public key."""
    if spki.parts[0].parts[0].oid != keys.RSA:
        return "Wrong Algorithm type"
    return f"{der.read(spki.parts[1].bits).parts[0].number:X}"
