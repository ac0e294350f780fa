"""Materialized views, which are stored as ordinary views.

A real one keeps its rows until `REFRESH`. The lab keeps only a digest of them, and refuses to read a view whose query
would now return other rows.
"""

from __future__ import annotations

import hashlib
import re
from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.sql import stored_routines
from k8slab.programs.plugins.apps.sql.engine import Engine, Rejected

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.postgres.server import Talk

KIND = "materialized"
CREATE = re.compile(r"create\s+(?:or\s+replace\s+)?(materialized\s+)?view\s+(?:if\s+not\s+exists\s+)?([\w.\"]+)", re.I)
STALE = (
    "k8slab: the old rows of a materialized view are not simulated, and the data of {0} has changed. "
    "Run REFRESH MATERIALIZED VIEW {0}"
)


def record(talk: Talk, engine: Engine, written: str) -> None:
    """Store the digest of a materialized view's current rows. `written` is its name in a statement."""
    stored_routines.keep(
        talk, KIND, stored_routines.plain_name(written), {"body": _digest(engine, written), "text": written}
    )


def after_statement(talk: Talk, engine: Engine, text: str) -> None:
    """Record a new materialized view, or forget a dropped one whose name an ordinary view now has."""
    if (made := CREATE.match(text)) is None:
        return
    name = stored_routines.plain_name(made[2])
    if made[1]:
        record(talk, engine, made[2])
    elif name in stored_routines.known(talk, KIND):
        stored_routines.keep(talk, KIND, name, None)


def check_current(talk: Talk, engine: Engine, text: str) -> None:
    """Raise Rejected if a statement reads an outdated materialized view, directly or through other views."""
    known = stored_routines.known(talk, KIND)
    if not known or CREATE.match(text) or re.match(r"(drop|alter|create\s+(unique\s+)?index)\b", text, re.I):
        return
    definitions, views = engine.view_texts(), {view for schema in engine.names for view in engine.views(schema)}
    waiting, seen = _names(text), set[str]()
    while waiting:
        name = waiting.pop()
        if name in seen or name not in views:
            continue
        seen.add(name)
        if name not in known:
            waiting += _names(definitions.get(name, ""))
        elif _digest(engine, known[name]["text"]) != known[name]["body"]:
            raise Rejected(not_simulated(STALE.format(known[name]["text"])))


def _names(text: str) -> list[str]:
    """Return the names that a statement may read from: those after FROM, JOIN or USING, or after a later comma."""
    sources = re.split(r"\b(?=from\b|using\b)", re.sub(r"'[^']*'|\"", "", text).lower(), maxsplit=1)[1:]
    return re.findall(r"(?:\b(?:from|join|using)\b|,)[\s(]*(?:\w+\.)?(\w+)", "".join(sources))


def _digest(engine: Engine, view: str) -> str:
    rows = engine.run(f"select * from {view.removeprefix('public.')}").rows
    return hashlib.sha256("\n".join(sorted(map(repr, rows))).encode()).hexdigest()
