"""`argparse` for scripts in containers: Python's own, with the script's command line and outputs."""

from __future__ import annotations

import argparse
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.python.attributes import attribute, set_attribute
from k8slab.programs.plugins.apps.python.limits import Unfollowed
from k8slab.programs.plugins.apps.python.values import Module

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

WIDTH = 78
OPTIONS = frozenset(
    "add_help allow_abbrev argument_default color description epilog exit_on_error formatter_class "
    "fromfile_prefix_chars parents prefix_chars prog suggest_on_error usage".split()
)


def _check(name: str) -> None:
    """Refuse a destination that `argparse` would read or set as a special attribute. Raises Unfollowed."""
    if name.startswith("__"):
        raise Unfollowed(f"an argument that is called {name}")


class Found(argparse.Namespace):
    """The parsed arguments, `argparse.Namespace`."""

    STATIC = ()

    def __setattr__(self, name: str, value: Any) -> None:
        _check(name)
        super().__setattr__(name, value)

    @property
    def ATTRIBUTES(self) -> tuple[str, ...]:
        """The options' names."""
        return (*vars(self), "__dict__")


Found.__name__ = "Namespace"


class Help(argparse.HelpFormatter):
    """A help formatter for a terminal of 80 columns."""

    def __init__(self, prog: str, **_: Any) -> None:
        super().__init__(prog, width=WIDTH)


class Parser(argparse.ArgumentParser):
    """The `argparse.ArgumentParser` class for scripts."""

    ATTRIBUTES = frozenset(
        "add_argument parse_args parse_known_args print_help print_usage error set_defaults format_help".split()
    )

    def __init__(self, session: Session, **given: Any) -> None:
        resolves, parents = given.pop("conflict_handler", None) == "resolve", list(given.pop("parents", ()))
        if not given.keys() <= OPTIONS or not all(type(each) is Parser for each in parents):
            raise Unfollowed("this option of ArgumentParser")
        # This is handled here because the host's argparse would read real files.
        self.file_signs = given.pop("fromfile_prefix_chars", None) or ""
        given = {"prog": session.argv[0].rpartition("/")[2], **given, "formatter_class": Help}
        super().__init__(**given, parents=parents, conflict_handler="resolve" if resolves else "error")
        self.session, self.out, self.color = session, session.stdout, False

    def add_argument(self, *names: Any, **options: Any) -> Any:
        """Add an argument with one of the built-in actions. Scripts do not get the action object."""
        if not isinstance(options.get("action") or "", str):
            raise Unfollowed("an action of your own in argparse")
        _check(super().add_argument(*names, **options).dest)

    def set_defaults(self, **named: Any) -> None:
        """Set the values of arguments that are not given."""
        for name in named:
            _check(name)
        super().set_defaults(**named)

    def parse_args(self, args: Any = None, namespace: Any = None) -> Any:
        """Parse a command line in which all arguments are known."""
        return super().parse_args(args, namespace)

    def parse_known_args(self, args: Any = None, namespace: Any = None) -> Any:
        """Parse the known arguments in `args`, by default those of the script's command line."""
        for action in self._actions:
            _check(action.dest)
        before = Found(**({} if namespace is None else attribute(namespace, "__dict__")))
        found, rest = super().parse_known_args(self._expanded(self.session.argv[1:] if args is None else args), before)
        if namespace is None:
            return found, rest
        for name, value in vars(found).items():
            (setattr if type(namespace) is Found else set_attribute)(namespace, name, value)
        return namespace, rest

    def _expanded(self, words: Any) -> list[str]:
        """Replace `@FILE` by the lines of that file of the container."""
        found = []
        for word in words:
            if not word or word[0] not in self.file_signs:
                found.append(word)
                continue
            self.session.shell.tick()
            try:
                found += self._expanded(self.session.read(word[1:]).splitlines())
            except OSError as error:
                self.error(str(error))
        return found

    def format_help(self) -> str:
        """Return the help."""
        return super().format_help()

    def print_help(self, file: Any = None) -> None:
        """Print the help."""
        self.out.write(self.format_help())

    def print_usage(self, file: Any = None) -> None:
        """Print the usage line."""
        self.out.write(self.format_usage())

    def error(self, message: str) -> Any:
        """Print an error message, and exit."""
        self.out = self.session.stderr
        super().error(message)

    def _print_message(self, message: str, file: Any = None) -> None:
        self.out.write(message)


def module(session: Session) -> Module:
    """Create the `argparse` module."""
    return Module("argparse", ArgumentParser=lambda **given: Parser(session, **given), Namespace=Found)
