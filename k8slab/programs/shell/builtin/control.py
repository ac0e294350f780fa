"""Control builtins: `exit`, `exec`, `eval`, `source`, `trap`, and nested shells."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.runtime.outcome import Jump, Leave
from k8slab.programs.runtime.path_lookup import found_in_path
from k8slab.programs.runtime.signals import NAMES, SIGNALS
from k8slab.programs.shell.builtin.jobs import ENDED
from k8slab.programs.shell.interactive import interact
from k8slab.programs.shell.syntax import ASH, BASH, DASH, RESERVED, script

if TYPE_CHECKING:
    from k8slab.programs.shell.run import Shell

Argv = list[str]
_ANEW = {"frames": (), "called": (), "sourced": "", "tolerant": False, "trapping": False, "depth": 0, "began": 0,
         "prompts": False}  # fmt: skip
"""The initial values of the attributes that a new shell does not inherit from its parent."""


def leave(shell: Shell, argv: Argv) -> int:
    """Run `exit`."""
    code = argv[1] if len(argv) > 1 else str(shell.status)
    if not re.fullmatch(r"-?\d+" if shell.dialect == BASH else r"\d+", code):
        numeric = f"{code}: numeric argument required"
        shell.fault(numeric if shell.dialect == BASH else f"Illegal number: {code}", "exit")
        raise Leave(2)
    raise Leave(int(code) & 255)


def jump(shell: Shell, argv: Argv) -> int:
    """Run `break`, `continue` or `return`."""
    number = int(argv[1]) if len(argv) > 1 and argv[1].isdigit() else None
    if argv[0] == "return":
        if shell.dialect == BASH and not shell.called and not shell.sourcing:
            shell.fault("can only `return' from a function or sourced script", "return")
            return 2
        shell.status = shell.status if number is None else number & 255
        raise Jump("return", 1)
    if not shell.loops:
        if shell.dialect == BASH:
            shell.fault("only meaningful in a `for', `while', or `until' loop", argv[0])
        return 0
    shell.status = 0
    raise Jump(argv[0], number or 1)


def trap(shell: Shell, argv: Argv) -> int:
    """Run `trap`, for signals, EXIT and ERR."""
    words = [word for word in argv[1:] if word != "--"]
    if words == ["-l"] and shell.dialect == BASH:
        return shell.command(["kill", "-l"])
    if not words or words[0] == "-p":
        named = {name: "SIG" * (name in SIGNALS and shell.dialect == BASH) + name for name in shell.traps}
        wanted = [name for name in shell.traps if name in map(_signal_name, words[1:]) or not words[1:]]
        shell.write("".join(f"trap -- '{shell.traps[name]}' {named[name]}\n" for name in wanted))
        return 0
    action, names = (words[0], words[1:]) if len(words) > 1 else ("-", words)
    if action.isdigit() and len(words) > 1:
        action, names = "-", words
    status = 0
    for name in names:
        known = _signal_name(name)
        if shell.dialect == DASH and (known not in (*SIGNALS, "EXIT") or name.upper().startswith("SIG")):
            shell.complain(f"trap: {name}: bad trap")
            return 1
        if known is None:
            shell.fault(f"{name}: invalid signal specification", "trap")
            status = 1
        elif action == "-":
            shell.traps.pop(known, None)
        else:
            shell.traps[known] = action
            shell.arm()
            if known == "TERM" or (known == "EXIT" and shell.dialect == BASH):
                shell.effects.append((shell.now, "trap", action, None))
            elif known in SIGNALS:
                shell.effects.append((shell.now, "handler", known, None))
    return status


def _signal_name(text: str) -> str | None:
    if text.upper() in ("0", "EXIT"):
        return "EXIT"
    if text.isdigit():
        return NAMES.get(int(text))
    name = text.upper().removeprefix("SIG")
    return name if name in SIGNALS or name in ("ERR", "DEBUG", "RETURN") else None


def replace(shell: Shell, argv: Argv) -> int:
    """Run `exec`: the script exits when the command does."""
    words = argv[1:]
    while words and re.fullmatch(r"-[cla]+", words[0]):
        words = words[2:] if "a" in words[0] else words[1:]
    words = words[1:] if words[:1] == ["--"] and shell.dialect != DASH else words
    if not words:
        return 0
    # the script expected a command, but the container's args are flags
    if words[0][:1] == "-" and shell.dialect == BASH:
        shell.fault(f"{words[0][:2]}: invalid option", "exec")
        shell.complain("exec: usage: exec [-cl] [-a name] [command [argument ...]] [redirection ...]")
        return 2
    shell.traps = {}
    shell.functions = shell.handed_down(shell.functions)
    shell.replaced = True
    raise Leave(shell.command(words))


def evaluate(shell: Shell, argv: Argv) -> int:
    """Run `eval`."""
    shell.status = 0
    return shell.execute(shell.parsed(" ".join(argv[1:])))


def source(shell: Shell, argv: Argv) -> int:
    """Run `.` or `source`: execute a script in the current shell."""
    if len(argv) < 2:
        if shell.dialect == BASH:
            shell.fault("filename argument required", argv[0])
            shell.complain(f"{argv[0]}: usage: {argv[0]} filename [arguments]")
        return 0 if shell.dialect == DASH else 2
    path = shell.path(found_in_path(shell, argv[1]) if shell.path(argv[1]) not in shell.files else argv[1])
    if path not in shell.files:
        if shell.dialect == BASH:
            shell.fault(f"{argv[1]}: No such file or directory")
            return 1
        dash = f"cannot open {argv[1]}: No such file"
        shell.fault(dash if shell.dialect == DASH else f"can't open '{argv[1]}': No such file or directory", argv[0])
        raise Leave(2)
    held, shell.arguments = shell.arguments, argv[2:] or shell.arguments
    shell.status = 0
    shell.sourcing += 1
    outer, shell.sourced = shell.sourced, argv[1]
    shell.frames.append(("source", argv[1], shell.line))
    try:
        shell.execute(shell.parsed(shell.files[path]))
    except Jump as jump_:
        if jump_.args[0] != "return":
            raise
    finally:
        shell.arguments, shell.sourced = held if argv[2:] else shell.arguments, outer
        shell.frames.pop()
        shell.sourcing -= 1
    return shell.status


def without_functions(shell: Shell, argv: Argv) -> int:
    """Run `command`: execute a command, bypassing functions. With -v, print what a name resolves to."""
    if len(argv) > 1 and argv[1] in ("-v", "-V"):
        status = 0
        for name in argv[2:]:
            found = described(shell, name)
            if found is None:
                status = 1 if shell.dialect == BASH else 127
                if argv[1] == "-V":
                    shell.complain(f"{shell.name}: {name}: not found")
            elif argv[1] == "-v":
                shell.write((found[1] or name) + "\n")
            else:
                shell.write(f"{name} is {found[0]}\n")
        return status
    words = [word for word in argv[1:] if word != "-p"]
    held, shell.functions = shell.functions, {}
    try:
        return shell.command(words) if words else 0
    finally:
        shell.functions = held


def kind_of(shell: Shell, argv: Argv) -> int:
    """Run `type`."""
    status = 0
    for name in argv[1:]:
        if name.startswith("-"):
            continue
        found = described(shell, name)
        path = found_in_path(shell, name) if "-a" in argv and shell.dialect == BASH else ""
        if found is None:
            status = 1 if shell.dialect == BASH else 127
            if "-t" in argv or "-P" in argv:
                continue
            if shell.dialect == BASH:
                shell.fault(f"{name}: not found", "type")
            else:
                shell.write(f"{name}: not found\n")
        elif "-t" in argv:
            words = {"a shell builtin": "builtin", "a function": "function", "a shell keyword": "keyword"}
            shell.write(words.get(found[0], "file") + "\n")
        else:
            shell.write(found[1] + "\n" if "-P" in argv or "-p" in argv else f"{name} is {found[0]}\n")
            if shell.dialect == BASH and name in shell.functions:
                from k8slab.programs.shell.formatting import function_text

                shell.write(function_text(name, shell.sources[name]))
            if path and path != found[1]:
                shell.write(f"{name} is {path}\n")
    return status


def described(shell: Shell, name: str) -> tuple[str, str] | None:
    """Return a name's description for `type` and its path, if any. Return None for an unknown name."""
    if name in shell.functions:
        return "a function", ""
    if name in RESERVED or (name in ("[[", "time", "select", "function") and shell.dialect == BASH):
        return "a shell keyword", ""
    if name in shell.builtins:
        return "a shell builtin", ""
    path = found_in_path(shell, name)
    return (path, path) if path else None


def nested(shell: Shell, argv: Argv) -> int:
    """Run a nested shell such as `sh` on a script string, a script file or standard input."""
    name = argv[0].rpartition("/")[2]
    options, words = options_of(argv[1:])
    if words[:1] == ["-"]:  # a lone dash ends the options
        words = words[1:]
    if name == "bash" and "--version" in argv[1:2]:
        shell.write("GNU bash, version 5.2.15(1)-release (x86_64-pc-linux-gnu)\n")
        return 0
    with shell.apart():
        shell.vars = {each: value for each, value in shell.vars.items() if each in shell.exported}
        shell.functions, shell.arrays = shell.handed_down(shell.functions) if name == BASH else {}, {}
        shell.readonly, shell.kinds = set(), {}
        around = {each: getattr(shell, each) for each in _ANEW}
        vars(shell).update(_ANEW, frames=[], called=[], began=shell.nesting)
        shell.options = {letter for letter in options if letter in "euxfE"} | ({"pipefail"} & set(options.split()))
        held = shell.dialect, shell.name, shell.from_file, shell.replaced
        shell.replaced = False
        shell.dialect, shell.name = dialect_of(name, shell), argv[0]
        number, shell.pid = shell.pid, shell.new_pid()
        scripted, shell.scripted = shell.scripted, True
        shell.first = not scripted and shell.nesting == 1
        try:
            status = _nested(shell, name, options, words)
        finally:
            shell.dialect, shell.name, shell.from_file, shell.replaced = held
            vars(shell).update(around)
            shell.pid, shell.scripted, shell.first = number, scripted, False
    if scripted and status in ENDED and shell.dialect != BASH:
        shell.complain(ENDED[status])
    return status


def _nested(shell: Shell, name: str, options: str, words: Argv) -> int:
    if "c" in options.replace(" pipefail ", ""):
        if not words:
            said = {ASH: "-c requires an argument", DASH: "0: -c requires an argument"}
            shell.complain(f"{name}: {said.get(shell.dialect, '-c: option requires an argument')}")
            return 2
        text, shell.from_file = words[0], False
        shell.name, shell.arguments = (words[1] if len(words) > 1 else shell.name), words[2:]
    elif not words or "s" in options:
        shell.arguments = words
        return shell.leaving(("callback", _reading, shell, name))
    else:
        path = shell.path(words[0])
        if path not in shell.files:
            ash = f"can't open '{words[0]}': No such file or directory"
            dash = f"0: cannot open {words[0]}: No such file"
            bash = f"{words[0]}: No such file or directory"
            shell.complain(f"{name}: " + {ASH: ash, DASH: dash, BASH: bash}[shell.dialect])
            return 127 if shell.dialect == BASH else 2
        text, shell.from_file = shell.files[path], True
        shell.name, shell.arguments = words[0], words[1:]
    node = script(text, shell.dialect)
    if "n" in options:
        node = node[1][-1] if node[0] == "seq" and node[1] and node[1][-1][0] == "wrong" else ("seq", ())
    return shell.leaving(node)


def _reading(shell: Shell, name: str) -> None:
    """Run commands from standard input. `exit` ends the nested shell, not its parent."""
    shell.status = interact(shell, name)


def options_of(words: Argv) -> tuple[str, Argv]:
    """Split a shell's arguments into option letters and the remaining words."""
    letters, rest = "", list(words)
    while rest and re.match(r"[-+].", rest[0]):
        word = rest.pop(0)
        if word == "--":
            break
        if word.startswith("--"):
            continue
        letters += word[1:]
        if word.endswith("O") and rest:
            rest.pop(0)
        if word.endswith("o") and rest:
            letters += f" {rest.pop(0)} "
    return letters, rest


def dialect_of(name: str, shell: Shell) -> str:
    """Return the dialect that a shell name has in this image."""
    return dialect(name, shell.commands)


def dialect(name: str, commands: object) -> str:
    """Return the dialect of `sh`, `bash` or `ash`, given the commands of an image."""
    if name == "zsh":  # common interactive commands are the same in zsh and bash
        return BASH
    if name in (BASH, DASH, ASH) or commands is None:
        return name if name in (BASH, DASH) else ASH
    if "apk" in commands and "busybox" in commands:  # type: ignore[operator]
        return ASH
    return DASH if DASH in commands else ASH if ASH in commands else BASH  # type: ignore[operator]
