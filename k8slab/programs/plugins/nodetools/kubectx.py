"""`kubectx` and `kubens`, which switch the kubeconfig's context and namespace (github.com/ahmetb/kubectx)."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime import queries

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

_UNSIMULATED = {
    "kubectx": "-h --help -V --version -u --unset -d -s --shell -r --readonly".split(),
    "kubens": "-h --help -V --version -u --unset -f --force".split(),
}


def kubectx(shell: Context, argv: list[str]) -> int:
    """Run `kubectx [NAME | - | -c | NEW=OLD]`."""
    if _is_refused(shell, "kubectx", argv[1:]):
        return 1
    if len(argv) < 2:
        return shell.command(["kubectl", "config", "get-contexts", "-o", "name"])
    name, current = argv[1], _output(shell, "config", "current-context")
    if name in ("-c", "--current"):
        return shell.command(["kubectl", "config", "current-context"])
    if "=" in name:
        new, _, old = name.partition("=")
        return shell.command(["kubectl", "config", "rename-context", current if old == "." else old, new])
    path = _state_path(shell, "kubectx")
    if name == "-" and not (name := str(shell.files.get(path, ""))):
        return _fail(shell, "failed to switch context: no previous context found")
    code = shell.command(["kubectl", "config", "use-context", name])
    if code == 0 and name != current:
        shell.change(path, current)
    return code


def kubens(shell: Context, argv: list[str]) -> int:
    """Run `kubens [NAME | - | -c]`. Each context has its own previous namespace."""
    if _is_refused(shell, "kubens", argv[1:]):
        return 1
    if len(argv) < 2:
        return shell.command(["kubectl", "get", "namespaces", "-o", "custom-columns=:metadata.name", "--no-headers"])
    if not (context := _output(shell, "config", "current-context")):
        return _fail(shell, "current-context is not set")
    name, current = argv[1], _output(shell, "config", "view", "--minify", "-o", "jsonpath={..namespace}") or "default"
    if name in ("-c", "--current"):
        shell.write(f"{current}\n")
        return 0
    path = _state_path(shell, f"kubens/{context}")
    if name == "-" and not (name := str(shell.files.get(path, "")).strip()):
        return _fail(shell, f"No previous namespace found for current context ({context})")
    code, _, error, *_ = shell.ask(queries.Kubectl(["get", "namespace", name], shell, "", 0))
    if code:
        failed = f"failed to query if namespace exists (is cluster accessible?): {error.strip()}"
        return _fail(shell, f'no namespace exists with name "{name}"' if "(NotFound)" in error else failed)
    if code := shell.command(["kubectl", "config", "set-context", "--current", f"--namespace={name}"]):
        return code
    if name != current:
        shell.change(path, current)
    shell.write(f'Active namespace is "{name}".\n')
    return 0


def _is_refused(shell: Context, program: str, words: list[str]) -> bool:
    """Print an error and return True if the arguments are invalid or not simulated."""
    if option := next((word for word in words if word in _UNSIMULATED[program]), ""):
        shell.complain(not_simulated(f"k8slab: `{program} {option}` is not simulated. Use `{program} [NAME | - | -c]`"))
    elif len(words) > 1:
        _fail(shell, "too many arguments")
    elif words and words[0].startswith("-") and words[0] not in ("-", "-c", "--current"):
        _fail(shell, f"unsupported option '{words[0]}'")
    else:
        return False
    return True


def _output(shell: Context, *words: str) -> str:
    return str(shell.ask(queries.Kubectl(list(words), shell, "", 0))[1]).strip()


def _state_path(shell: Context, name: str) -> str:
    return shell.path(f"{shell.vars.get('HOME', '/root')}/.kube/{name}")


def _fail(shell: Context, text: str) -> int:
    shell.complain(f"error: {text}")
    return 1
