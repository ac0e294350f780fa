"""The run of the reference solution, which finds broken checks and warms caches.

That is worked out once. Batches after that find it on the user's shelf (`k8slab.cluster.cache.disk`), for the very same
exercise and checks.
"""

from __future__ import annotations

import contextlib
import hashlib
import threading
from pathlib import Path
from typing import Any

import msgspec

from k8slab.course.own import own_values
from k8slab.course.prepared import scenario_of
from k8slab.errors import K8sLabError
from k8slab.grader.checks.messages import Evidence
from k8slab.grader.checks.rubric import Rubric
from k8slab.grader.sandbox.forks import Template
from k8slab.grader.sandbox.session import Session
from k8slab.grader.submission import read

#: Each fork gains a tenth of what it takes the bench to live through the checks.
MANY = 20


class Reference(msgspec.Struct):
    """What the solution's notebook gave, and the labs (by order) and modules that it used.

    ``measured`` is what its checks did, ``begun`` the labs that they began with; ``faulty`` names those that stumble.
    """

    evidence: Evidence
    labs: dict[str, int]
    modules: list[str]
    measured: dict[str, Any] = {}
    begun: dict[str, int] = {}
    faulty: list[str] = []


def recall(rubric: Rubric, exercise: Path, template: Template) -> Reference | None:
    """What an earlier batch learnt, if any did. The template and the bench then have ready what was needed.

    Where notebooks come one by one, it is learnt with the second: once, whether there is anything to keep or not.
    """
    with template.trying:
        is_new = rubric.digest() not in template.references
        known = _recalled(rubric, exercise, template)
        if known is None and is_new and template.shelf:
            came = f"came {_key(rubric, exercise)}"
            before = template.shelf.find(came)
            template.shelf.keep(came, b"once" if before is None else b"again")
            if before == b"once":
                return _tried(rubric, exercise, template)
        return known


def try_reference(rubric: Rubric, exercise: Path, template: Template, coming: int = 0) -> Reference:
    """What there is to learn from the reference solution, worked out once for a rubric.

    With ``MANY`` submissions ``coming``, the bench lives through its checks in any case: its forks are quicker then.
    """
    with template.trying:
        known = _recalled(rubric, exercise, template)
        if known is None:
            known = _tried(rubric, exercise, template)
        elif coming >= MANY and not known.evidence.code and rubric.digest() not in template.tried:
            # The first notebooks run meanwhile.
            threading.Thread(target=_live_through, args=(rubric, known.evidence, template), daemon=True).start()
        template.tried.add(rubric.digest())
    return known


def _live_through(rubric: Rubric, evidence: Evidence, template: Template) -> None:
    with contextlib.suppress(K8sLabError):
        template.bench.judge(rubric, evidence, learn=True)


def _recalled(rubric: Rubric, exercise: Path, template: Template) -> Reference | None:
    key = rubric.digest()
    if key not in template.references:
        content = template.shelf.find(_key(rubric, exercise)) if template.shelf else None
        template.references[key] = known = msgspec.json.decode(content, type=Reference) if content else None
        if known:
            template.lay_in(known.labs, known.modules)
            template.bench.known(rubric).measured |= known.measured
            template.bench.lay_in(rubric, known.begun)
    return template.references[key]


def _tried(rubric: Rubric, exercise: Path, template: Template) -> Reference:
    source = exercise / "exercise.ipynb"
    known = Reference(Evidence({}, {}, None), {}, [])
    if source.is_file():
        notebook, _ = read(source)
        with contextlib.closing(Session(template, timeout=60)) as session:
            session.provide_exercise(exercise)
            for number, cell in enumerate(notebook["cells"], 1):
                if cell["cell_type"] == "code":
                    session.run(number, cell["source"])
            found = session.answers(rubric.answers)
            lend = session.lender()
            own = own_values(exercise, "")
            evidence = Evidence(found.answers, found.files, found.journal, scenario_of(exercise, own), own, found.code)
            template.lay_in(session.labs, session.modules)
            tests = template.bench.judge(rubric, evidence, learn=True, lend=lend)
            faulty = [test["name"] for test in tests if test["trouble"]]
            found_out = template.bench.known(rubric)
            measured, begun = found_out.measured, found_out.labs
            known = Reference(evidence, session.labs, session.modules, measured, begun, faulty)
            # One that a busy machine cut short may know too little.
            if template.shelf and session.verdict == "graded":
                template.shelf.keep(_key(rubric, exercise), msgspec.json.encode(known))
    template.references[rubric.digest()] = known
    return known


def _key(rubric: Rubric, exercise: Path) -> str:
    """What a reference solution's results depend on, besides the program: the files of exercise and checks."""
    found = hashlib.sha256(rubric.digest().encode())
    for path in (*sorted(exercise.glob("*")), *sorted(rubric.folder.glob("*"))):
        if path.is_file():
            content = path.read_bytes()
            found.update(f"\n{path.name} {len(content)} ".encode(errors="replace") + content)
    return f"reference {found.hexdigest()}"
