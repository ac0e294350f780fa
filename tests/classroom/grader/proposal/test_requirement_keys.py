"""A requirement keeps its key when checks are proposed again, and no other requirement gets that key."""

import pytest
import yaml

from k8slab.classroom.grader.proposal.files import present_requirements
from k8slab.classroom.grader.proposal.model import Choice, Proposal
from k8slab.classroom.grader.proposal.proposer import Proposer
from k8slab.classroom.grader.proposal.requirement_keys import assign_keys
from k8slab.course.checks.requirement_file import dump_requirements, load_requirements
from tests.classroom.grader.proposal.authoring import write_exercise


def proposal(subject, **fields):
    check = {subject: fields} if subject != "answer" else {"answer": fields["name"], "is": fields["value"]}
    return Proposal(title=f"The {subject} has {fields}", checks=[check])


def ready(name, count, kind="Deployment"):
    return proposal("pods", kind=kind, name=name, ready=str(count))


def field(path, value, kind="Deployment"):
    return proposal("object", kind=kind, name="web", **({"fields": {path: value}} if path else {}))


def survives(name, **more):
    return proposal("survives", kind="Deployment", name=name, **more)


def answer(name, value):
    return proposal("answer", name=name, value=value)


CASES = {
    "another number": ([ready("web", 2)], [ready("web", 3)], [0]),
    "another name": ([ready("web", 2)], [ready("shop", 3)], [0]),
    "another kind": ([ready("web", 2)], [ready("web", 2, "StatefulSet")], [0]),
    "swapped numbers": ([ready("web", 2), ready("db", 3)], [ready("db", 2), ready("web", 3)], [1, 0]),
    "a new workload first": ([ready("web", 2)], [ready("db", 2), ready("web", 3)], [None, 0]),
    "another workload": ([ready("web", 2), survives("web")], [ready("db", 2), survives("web")], [None, 1]),
    "a tie": ([ready("web", 2)], [ready("one", 2), ready("two", 2)], [None, None]),
    "an image is dropped": ([field("containers.image", "nginx")], [field("", "")], [0]),
    "another field": ([field("limits.cpu", "1")], [field("limits.memory", "1Gi")], [None]),
    "another object": ([field("", "", "Service")], [field("", "", "ConfigMap")], [None]),
    "another failure": ([survives("web")], [survives("web", failure="failed node")], [None]),
    "another answer": ([answer("first", "1")], [answer("second", "1"), answer("first", "2")], [None, 0]),
}


@pytest.mark.parametrize("case", CASES)
def test_which_requirement_a_proposal_continues(case):
    before, after, expected = CASES[case]
    assign_keys(before, {})
    present = load_requirements(dump_requirements({one.name: one.requirement() for one in before})).requirements
    notes = assign_keys(after, present)
    keys = list(present)
    assert [keys.index(one.name) if one.name in keys else None for one in after] == expected
    assert len({one.name for one in after}) == len(after) and len(notes) == len(set(range(len(keys))) - set(expected))


def test_a_mistake_in_one_requirement_does_not_lose_the_keys_of_others(tmp_path):
    (tmp_path / "checks.yaml").write_text(dump_requirements({"mine": ready("web", 2).requirement()}) + "bad: {}\n")
    assert list(present_requirements(tmp_path)) == ["mine"]


def test_a_changed_task_keeps_the_keys_the_points_and_what_is_hidden(tmp_path, template):
    def propose(name, count, image):
        task = f"Create a Deployment named `{name}` with {count} replicas of `{image}`."
        solution = f"kubectl create deployment {name} --image={image} --replicas={count}"
        proposer = Proposer(
            write_exercise(tmp_path, "shop", [task], [solution]), tmp_path / "grading", template, limit=1
        )
        return proposer, proposer.propose().proposals

    proposer, first = propose("shop", 2, "nginx")
    proposer.write([Choice(first[0].name), Choice(first[1].name, points=5, hidden=True), Choice(first[2].name)])
    keys = list(yaml.safe_load((tmp_path / "exercises/shop/checks.yaml").read_text()))
    _, second = propose("store", 3, "httpd")
    assert [one.name for one in second[:3]] == keys and "3 ready" in second[1].title
    assert (second[1].points, second[1].hidden) == (5, True) and "tick it to keep it" in second[2].note
