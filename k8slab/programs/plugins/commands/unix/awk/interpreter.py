"""The interpreter for awk programs."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from k8slab.programs.plugins.commands.unix.awk.expression_parser import Node
from k8slab.programs.plugins.commands.unix.awk.expressions import Expressions, Stop
from k8slab.programs.plugins.commands.unix.awk.tokens import AwkFault
from k8slab.programs.plugins.commands.unix.awk.values import Given
from k8slab.programs.runtime.console import text_input
from k8slab.programs.runtime.globs import regex
from k8slab.programs.runtime.input_files import lines_of, text_of
from k8slab.programs.runtime.outcome import Pipe
from k8slab.programs.runtime.printf import Printer


class Machine(Expressions):
    """An interpreter that runs a program's rules and statements."""

    def run(self, names: list[str]) -> int:
        """Run the program on files or standard input, and return the exit code."""
        program = self.program
        self.input = self._records(names)
        try:
            for block in program.begin:
                self.execute(block)
            if program.rules or program.end:
                for record in self.input:
                    self._record(record)
        except Stop as stop:
            if stop.args[0] != "exit":
                raise AwkFault(f"{stop.args[0]} used outside of a loop") from None
            self.code = stop.args[1]
        try:
            for block in program.end:
                self.execute(block)
        except Stop as stop:
            self.code = stop.args[1] if stop.args[1] is not None else self.code
        for command in list(self.pipes):
            self.close(command)
        return self.code & 255

    def _records(self, names: list[str]) -> Iterator[str]:
        files = 0
        for name in names:
            if found := re.fullmatch(r"([A-Za-z_]\w*)=(.*)", name, re.S):
                self.variables[found[1]] = Given(found[2])
                continue
            files += 1
            text = (
                None if name == "-" else text_of(self.shell, "awk", name, gnu='{tool}: cannot open "{name}" ({reason})')
            )
            if text is None and name != "-":
                self.code = 2 if self.shell.gnu else 1
                continue
            self.variables["FILENAME"], self.variables["FNR"] = name, 0.0
            yield from self.cut(lines_of(self.shell, text))
        if not files:
            yield from self.cut(lines_of(self.shell, None))

    def cut(self, lines: Iterator[str]) -> Iterator[str]:
        """Split lines into records at the separator RS."""
        separator = self.text(self.variables["RS"])
        if separator == "\n":
            for line in lines:
                yield line.removesuffix("\n")
            return
        text = "".join(lines).removesuffix("\n")
        if not separator:
            yield from (part for part in re.split(r"\n\n+", text.strip("\n")) if part)
        elif text:
            yield from text.split(separator) if len(separator) == 1 else re.split(regex(separator).text, text)

    def _record(self, record: str) -> None:
        self.take(record)
        for index, (first, last, block) in enumerate(self.program.rules):
            if not self._applies(index, first, last):
                continue
            try:
                if block is None:
                    self.shell.write(self.line + self.text(self.variables["ORS"]))
                else:
                    self.execute(block)
            except Stop as stop:
                if stop.args[0] in ("next", "nextfile"):
                    return
                raise

    def _applies(self, index: int, first: Node | None, last: Node | None) -> bool:
        if first is None:
            return True
        if last is None:
            return self.true(self.value(first))
        if index not in self.active:
            if not self.true(self.value(first)):
                return False
            self.active.add(index)
        if self.true(self.value(last)):
            self.active.discard(index)
        return True

    def execute(self, node: Node) -> None:
        """Run a statement."""
        self.shell.steps += 1
        self.meter.budget.spend()
        kind = node[0]
        if kind == "block":
            for each in node[1]:
                self.execute(each)
        elif kind == "expression":
            self.value(node[1])
        elif kind in ("print", "printf"):
            self._print(*node)
        elif kind == "if":
            chosen = node[2] if self.true(self.value(node[1])) else node[3]
            if chosen is not None:
                self.execute(chosen)
        elif kind in ("while", "do", "for", "in"):
            self._loop(node)
        elif kind == "delete":
            array = self.array(node[1])
            array.clear() if node[2] is None else array.pop(self.key(node[2]), None)
        elif kind == "exit":
            raise Stop("exit", int(self.number(self.value(node[1]))) if node[1] is not None else self.code)
        elif kind == "return":
            raise Stop("return", self.value(node[1]) if node[1] is not None else None)
        else:
            raise Stop(kind, None)

    def _loop(self, node: Node) -> None:
        kind = node[0]
        if kind == "in":
            self.meter.budget.spend(len(self.array(node[2])) // 32)
            for key in list(self.array(node[2])):
                self.put(("variable", node[1]), Given(key))
                if self._turn(node[3]):
                    return
            return
        start, condition, step, body = {
            "while": (None, node[1], None, node[-1]),
            "do": (None, node[-1], None, node[1]),
            "for": (*node[1:4], node[-1]),
        }[kind]
        if start is not None:
            self.execute(start)
        first = kind == "do"
        while first or condition is None or self.true(self.value(condition)):
            first = False
            self.shell.tick()
            if self._turn(body):
                return
            if step is not None:
                self.execute(step)

    def _turn(self, body: Node) -> bool:
        try:
            self.execute(body)
        except Stop as stop:
            if stop.args[0] == "break":
                return True
            if stop.args[0] != "continue":
                raise
        return False

    def _print(self, kind: str, nodes: list[Node], target: Node | None) -> None:
        if kind == "printf":
            text = self.formatted([self.value(node) for node in nodes])
        else:
            values = [self.text(self.value(node)) for node in nodes] if nodes else [self.line]
            text = self.joined("OFS", values) + self.text(self.variables["ORS"])
        if target is None:
            self.shell.write(text)
            return
        name = self.text(self.value(target[1]))
        if target[0] == "|":
            self.meter.made(text)
            self.pipes.setdefault(name, Pipe()).texts.append((self.shell.now, text))
            return
        self.shell.save(name, text, target[0] == ">>" or name in self.written)
        self.written.add(name)

    def formatted(self, values: list[Any]) -> str:
        """Format values like `sprintf`."""
        self.meter.reserve(self.meter.visit(values))
        return (
            Printer(None, [value if isinstance(value, float) else self.text(value) for value in values[1:]]).once(
                self.text(values[0])
            )
            if values
            else ""
        )

    def system(self, command: str, text: str = "", quiet: bool = True) -> str:
        """Run a shell command. With ``quiet``, return its output instead of printing it."""
        shell = self.shell
        with shell.apart():
            shell.inputs[0] = text_input(text) if text else shell.input
            if quiet:
                return shell.capture(shell.parsed(command))
            shell.status = shell.leaving(shell.parsed(command))
        return ""

    def close(self, name: str) -> float:
        """Close a file or pipe, like awk's `close`. A pipe's command runs now, with the text written to it."""
        self.files.pop(name, None)
        self.written.discard(name)
        pipe = self.pipes.pop(name, None)
        if pipe is not None:
            self.system(name, pipe.text, quiet=False)
        return 0.0
