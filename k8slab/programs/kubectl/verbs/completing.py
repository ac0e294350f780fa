"""kubectl completion: a shell script that calls `kubectl __complete` for completions."""

from __future__ import annotations

from typing import Any

from k8slab.programs.kubectl.command import Command

_SCRIPTS = {
    "bash": """# bash completion for kubectl
__start_kubectl()
{
    local typed="${COMP_WORDS[COMP_CWORD]}"
    local known="$(kubectl __complete "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null | sed '$d' | cut -f1)"
    COMPREPLY=($(compgen -W "$known" -- "$typed"))
}
complete -o default -F __start_kubectl kubectl
""",
    "zsh": """#compdef kubectl
compdef _kubectl kubectl
_kubectl()
{
    compadd -- ${(f)"$(kubectl __complete "${(@)words[2,CURRENT]}" 2>/dev/null | sed '$d' | cut -f1)"}
}
""",
    "fish": """# fish completion for kubectl
complete -c kubectl -f -a \\
    "(kubectl __complete (commandline -opc)[2..-1] (commandline -ct) 2>/dev/null | string match -v ':*')"
""",
    "powershell": """# powershell completion for kubectl
Register-ArgumentCompleter -CommandName 'kubectl' -ScriptBlock {
    param($word, $line, $position)
    $typed = @($line.CommandElements | Select-Object -Skip 1 | ForEach-Object { "$_" })
    kubectl __complete @typed 2>$null | Where-Object { $_ -notmatch '^:' } | ForEach-Object { ($_ -split "`t")[0] }
}
""",
}


def _run(inv: Any) -> None:
    if not inv.args:
        raise inv.usage_error("Shell not specified.")
    if len(inv.args) > 1:
        raise inv.usage_error("Too many arguments. Expected only the shell type.")
    if inv.args[0] not in _SCRIPTS:
        raise inv.usage_error(f'Unsupported shell type "{inv.args[0]}".')
    inv.write(_SCRIPTS[inv.args[0]])


COMMAND = Command("completion", _run)
