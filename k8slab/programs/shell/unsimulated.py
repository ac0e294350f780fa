"""Programs that pip or a package manager has installed, and that the lab does not simulate."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.program import Program

SERVERS = {
    "jupyter lab": 8888, "jupyter notebook": 8888, "mlflow server": 5000, "mlflow ui": 5000, "streamlit run": 8501,
}  # fmt: skip
"""Server commands and their default ports."""


def stood_in(shell: Any, argv: list[str]) -> int:
    """Run a placeholder server in place of a server command. Any other command fails, because its result is unknown."""
    said = f"k8slab: {argv[0]} is installed, but the lab does not simulate it"
    given = Origin("", tuple(argv)).option("port", "server.port", "web-port", "http-port")
    port = int(given) if given.isdecimal() and len(given) <= 5 else SERVERS.get(" ".join(argv[:2]), 0)
    if not 0 < port < 1 << 16:
        shell.complain(not_simulated(said))
        return 1
    # i18n: engine "a placeholder server runs instead of it on port {port}"
    shell.complain(not_simulated(f"{said}: a placeholder server runs instead of it on port {port}", "placeholder"))
    body = f"{argv[0]}: a k8slab placeholder responds instead of the real program\n"
    shell.effects.append((shell.now, "serve", Program(ports=(port,), body=body, stop_code=None), argv))
    shell.block()
    return 0
