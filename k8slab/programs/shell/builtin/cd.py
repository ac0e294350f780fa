"""The builtins `cd`, `pwd`, `pushd`, `popd`, `dirs` and `caller`."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from k8slab.programs.shell.run import Shell

Argv = list[str]


def caller(shell: Shell, argv: Argv) -> int:
    """Run `caller`: print the line and function of the current call, or of an outer call."""
    file = shell.name if shell.from_file and shell.name.startswith(("/", ".")) else ""
    names = [*reversed(shell.called), *(["main"] if file else [])]
    if len(argv) > 1 and not argv[1].isdigit():
        shell.fault(f"{argv[1]}: invalid number", "caller")
        shell.complain("caller: usage: caller [expr]")
        return 2
    depth = int(argv[1]) if len(argv) > 1 else 0
    if len(argv) == 1 and not shell.called and file:
        shell.write("0 NULL\n")
        return 0
    if depth >= len(shell.calls) or (len(argv) > 1 and depth + 1 >= len(names)):
        return 1
    name = f" {names[depth + 1]}" if len(argv) > 1 else ""
    shell.write(f"{shell.calls[-1 - depth]}{name} {file or 'environment'}\n")
    return 0


def cd(shell: Shell, argv: Argv) -> int:
    """Change the working directory."""
    words = [word for word in argv[1:] if word not in ("-P", "-L", "--")]
    if len(words) > 1 and shell.dialect == "bash":
        shell.fault("too many arguments", "cd")
        return 1
    given = words[0] if words else shell.vars.get("HOME", "/root")
    path = shell.path(shell.vars.get("OLDPWD", shell.cwd) if given == "-" else given).rstrip("/") or "/"
    who, there = shell.identity, shell.files.is_directory(path)
    if not there or not shell.files.allows(path, who.uid, (who.gid, *who.groups), 1):
        reason = "Not a directory" if path in shell.files else "No such file or directory"
        reason = "Permission denied" if there else reason
        if shell.dialect == "bash":
            shell.fault(f"{given}: {reason}", "cd")
            return 1
        shell.fault(f"can't cd to {given}" + (f": {reason}" if shell.dialect == "ash" else ""), "cd")
        return 2
    path = shell.files.real(path) if "-P" in argv else path
    shell.vars["OLDPWD"], shell.cwd = shell.cwd, path
    shell.vars["PWD"] = path
    if given == "-":
        shell.write(path + "\n")
    return 0


def pwd(shell: Shell, argv: Argv) -> int:
    """Print the working directory."""
    shell.write((shell.files.real(shell.cwd) if "-P" in argv else shell.cwd) + "\n")
    return 0


def directory_stack(shell: Shell, argv: Argv) -> int:
    """Run `pushd`, `popd` or `dirs`."""
    stack = shell.arrays.setdefault("DIRSTACK", {})
    if argv[0] == "dirs":
        if "-c" in argv:
            stack.clear()
    elif argv[0] == "pushd":
        held = shell.cwd
        if status := cd(shell, ["cd", *argv[1:]]):
            return status
        stack[len(stack)] = held
    elif stack:
        cd(shell, ["cd", stack.pop(len(stack) - 1)])
    else:
        shell.fault("directory stack empty", "popd")
        return 1
    shell.write(" ".join([shell.cwd, *reversed(list(stack.values()))]) + "\n")
    return 0
