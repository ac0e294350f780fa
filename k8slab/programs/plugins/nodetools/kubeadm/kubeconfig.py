"""`kubeadm kubeconfig user`: generates a kubeconfig for a user, with a certificate from the cluster's CA."""

from __future__ import annotations

import base64
import re
import shlex
from typing import TYPE_CHECKING

from k8slab.programs.runtime.numbers_text import duration

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

DAY = 24 * 3600
PKI = "/etc/kubernetes/pki"
PLACE = "/tmp/.kubeadm-kubeconfig"
CONFIGURATION = """apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: {authority}
    server: {server}
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: {name}
  name: {name}@kubernetes
current-context: {name}@kubernetes
kind: Config
users:
- name: {name}
  user:
{holds}"""


def user(shell: JobContext, words: list[str], flags: dict[str, str]) -> int:
    """Run `kubeadm kubeconfig user --client-name NAME [--org GROUP] [--validity-period 24h] [--token TOKEN]`."""
    name = flags.get("--client-name")
    if not name:
        shell.complain('required flag(s) "client-name" not set\n'
                       "To see the stack trace of this error execute with --v=5 or higher")  # fmt: skip
        return 1
    server = re.search(r"server: (\S+)", shell.files.get("/etc/kubernetes/admin.conf", ""))
    authority = shell.files.get(f"{PKI}/ca.crt", "")
    if server is None or f"{PKI}/ca.key" not in shell.files:
        shell.complain(f"couldn't load the certificate authority from {PKI}: run it on a control plane's machine")
        return 1
    if flags.get("--token"):
        holds = f"    token: {flags['--token']}\n"
    else:
        certificate, key = _signed(shell, name, flags)
        holds = f"    client-certificate-data: {certificate}\n    client-key-data: {key}\n"
    shell.write(CONFIGURATION.format(authority=_encoded(authority), server=server[1], name=name, holds=holds))
    return 0


def _signed(shell: JobContext, name: str, flags: dict[str, str]) -> tuple[str, str]:
    """Create a client certificate and its key with openssl, and return both."""
    groups = "".join(f"/O={group}" for group in flags.get("--org", "").split(",") if group)
    days = max(1, duration(flags.get("--validity-period") or "8760h") // 1_000_000 // DAY)
    subject = shlex.quote(f"{groups}/CN={name}")
    shell.execute(shell.parsed(
        f"{{ openssl req -new -newkey rsa:2048 -nodes -keyout {PLACE}.key -subj {subject} -out {PLACE}.csr && "
        f"openssl x509 -req -in {PLACE}.csr -CA {PKI}/ca.crt -CAkey {PKI}/ca.key -days {days} -out {PLACE}.crt; "
        "} >/dev/null 2>&1"
    ))  # fmt: skip
    made = (_encoded(shell.files.get(f"{PLACE}.crt", "")), _encoded(shell.files.get(f"{PLACE}.key", "")))
    shell.execute(shell.parsed(f"rm -f {PLACE}.key {PLACE}.csr {PLACE}.crt"))
    return made


def _encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()
