"""JUnit XML for CI servers, with a test suite per submission and a test case per check."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from xml.etree import ElementTree

from k8slab.base import storage
from k8slab.classroom.grader.model.result import Result


def write(results: Sequence[Result], out: Path) -> Path:
    """Write `junit.xml`."""
    storage.write(path := out / "junit.xml", text(results), sync=False)
    return path


def text(results: Sequence[Result]) -> bytes:
    """Return results as XML."""
    suites = ElementTree.Element("testsuites", name="k8slab")
    for one in results:
        _suite(suites, one)
    ElementTree.indent(suites)
    return bytes(ElementTree.tostring(suites, encoding="utf-8", xml_declaration=True))


def _suite(suites: ElementTree.Element, result: Result) -> None:
    failed = [test for test in result.tests if test["status"] != "passed"]
    broken = not result.tests
    counts = {"tests": len(result.tests) + broken, "failures": len(failed), "errors": int(broken)}
    about = {"name": result.learner, **{key: str(number) for key, number in counts.items()}}
    suite = ElementTree.SubElement(suites, "testsuite", about)
    place = f"{result.exercise}.{result.learner}"
    for test in result.tests:
        case = ElementTree.SubElement(suite, "testcase", classname=place, name=test["title"])
        if test["status"] != "passed":
            failure = ElementTree.SubElement(case, "failure", message=str(test.get("output") or "not passed"))
            failure.text = "\n".join(filter(None, [*test.get("places", ()), test.get("hint")]))
    if broken:
        case = ElementTree.SubElement(suite, "testcase", classname=place, name="the submission can be graded")
        ElementTree.SubElement(case, "error", message=result.message or result.verdict)
    if result.files and (notes := [*result.flags, *result.supplied]):
        ElementTree.SubElement(suite, "system-out").text = "\n".join(notes)
