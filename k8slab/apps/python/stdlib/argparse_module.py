"""`argparse` for scripts in containers: Python's own, with the script's command line and outputs."""

from __future__ import annotations

import argparse
from collections.abc import KeysView
from typing import TYPE_CHECKING, Any

from k8slab.apps.python.values import Module

if TYPE_CHECKING:
    from k8slab.apps.python.session import Session

WIDTH = 78


class Found(argparse.Namespace):
    """What was given."""

    @property
    def ATTRIBUTES(self) -> KeysView[str]:
        """The options' names."""
        return vars(self).keys()


Found.__name__ = "Namespace"


class Help(argparse.HelpFormatter):
    """Help for a terminal of 80 columns."""

    def __init__(self, prog: str, **_: Any) -> None:
        super().__init__(prog, width=WIDTH)


class Parser(argparse.ArgumentParser):
    """`argparse.ArgumentParser`."""

    ATTRIBUTES = frozenset(
        "add_argument parse_args parse_known_args print_help print_usage error set_defaults format_help".split()
    )

    def __init__(self, session: Session, **given: Any) -> None:
        given = {"prog": session.argv[0].rpartition("/")[2], **given, "formatter_class": Help}
        super().__init__(**given)
        self.session, self.out, self.color = session, session.stdout, False

    def parse_known_args(self, args: Any = None, namespace: Any = None) -> Any:
        """What the script was given, unless it says what to read."""
        return super().parse_known_args(self.session.argv[1:] if args is None else args, namespace or Found())

    def error(self, message: str) -> Any:
        """Say what is wrong, and end."""
        self.out = self.session.stderr
        super().error(message)

    def _print_message(self, message: str, file: Any = None) -> None:
        self.out.write(message)


def module(session: Session) -> Module:
    """`import argparse`."""
    return Module("argparse", ArgumentParser=lambda **given: Parser(session, **given), Namespace=Found)
