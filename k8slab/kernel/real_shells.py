"""Guards for JupyterLab's Terminal, ``%%bash`` and ``!`` lines, whose kubectl and helm may reach a real cluster."""

from __future__ import annotations

import ast
import os
import re
import sys
from collections.abc import Iterator
from typing import Any

from k8slab.base.i18n import N_, _

#: ``k8slab lab`` sets this variable for JupyterLab and its kernels.
VARIABLE = "K8SLAB_LAB"

TERMINAL_WARNING = N_(
    "This terminal runs this computer's own kubectl, which may reach a real cluster. For the lab, open "
    '"K8s Terminal" in the launcher.'
)
_SHELL_MAGIC = r"(?:bash|sh|script +\S*sh|system|sx|cmd)\b|!"
_SHELL_CELL = re.compile(rf"\s*(%%(?:{_SHELL_MAGIC}))")
#: The start of a command in a script, with the keywords, variables and programs that can come before its name.
_START = r"(?:^|[;&|(`{])[ \t]*(?:(?:sudo|time|watch|xargs|env|exec|if|while|until|then|do|else|!|-\S+|\w+=\S*)[ \t]+)*"
_HELM_VERBS = "install|upgrade|uninstall|delete|del|un|rollback|test|list|ls|status|history|get"
_CLUSTER_COMMAND = re.compile(
    rf"{_START}(?P<command>(?:kubectl[ \t]|helm[ \t]+(?:-\S+[ \t]+(?:\S+[ \t]+)?)*?(?:{_HELM_VERBS})\b)[^;&|\n]*)", re.M
)
_SELECTS_CLUSTER = re.compile(r"--(?:kubeconfig|context|kube-context|cluster|server)\b|[ \t]-s[ \t=]")
_REFUSAL = "real_cluster"


def warn_in_shell_cells(shell: Any) -> None:
    """Make an IPython shell print the warning above each ``%%bash`` cell, if ``k8slab lab`` started it."""
    if os.environ.get(VARIABLE) and _warn not in shell.events.callbacks["pre_run_cell"]:
        shell.events.register("pre_run_cell", _warn)


def refuse_cluster_commands(shell: Any) -> None:
    """Make an IPython shell refuse a cell that would run the computer's kubectl or helm on its default cluster."""
    if _refused_cell not in shell.input_transformers_post:
        shell.register_magic_function(_refuse, "line", _REFUSAL)
        shell.input_transformers_post.append(_refused_cell)


def _refused_cell(lines: list[str]) -> list[str]:
    """Replace a cell with the refusal, so that none of it runs. IPython has turned its shell syntax into calls."""
    for script in _shell_scripts("".join(lines)):
        if "KUBECONFIG=" in script:
            continue
        for found in _CLUSTER_COMMAND.finditer(re.sub(r"(?m)^[ \t]*#.*", "", script).replace("\\\n", " ")):
            if not _SELECTS_CLUSTER.search(found["command"]):
                return [f"get_ipython().run_line_magic({_REFUSAL!r}, {found['command'].split()[0]!r})\n"]
    return lines


def _shell_scripts(source: str) -> Iterator[str]:
    """Yield the scripts that a transformed cell passes to the computer's shell."""
    try:
        nodes = list(ast.walk(ast.parse(source))) if "get_ipython()" in source else []
    except (SyntaxError, ValueError):
        return
    for call in nodes:
        if isinstance(call, ast.Call) and isinstance(call.func, ast.Attribute):
            words = [str(one.value) for one in call.args if isinstance(one, ast.Constant)]
            is_magic = call.func.attr in ("run_cell_magic", "run_line_magic")
            is_line = call.func.attr in ("system", "getoutput") and ast.unparse(call.func.value) == "get_ipython()"
            if is_line or (is_magic and re.match(_SHELL_MAGIC, " ".join(words[:2]))):
                yield from words[-1:]


def _refuse(program: str) -> None:
    """Refuse a cell that runs the computer's kubectl or helm. IPython shows the UsageError as one line."""
    from IPython.core.error import UsageError

    text = _(
        "This cell would run this computer's own {program} on the cluster in its kubeconfig, so nothing was run. "
        "For the lab, leave out %%bash or the exclamation mark. For another cluster, select it with --kubeconfig."
    )
    raise UsageError(text.format(program=program))


def _warn(info: Any) -> None:
    if magic := _SHELL_CELL.match(info.raw_cell or ""):
        text = _(
            "{magic} runs this computer's own kubectl, which may reach a real cluster. "
            'For the lab, use lab.shell() or "K8s Terminal".'
        )
        print(text.format(magic=magic[1]), file=sys.stderr, flush=True)
