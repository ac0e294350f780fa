"""The kinds of questions, and the rules that keep them fair."""

from itertools import count

import pytest

from k8slab import Lab
from k8slab.explain.analysis.graph import Key
from k8slab.notebook.lab.quiz import questions
from k8slab.notebook.lab.quiz.experiment import Experiment, Result, at
from k8slab.notebook.lab.quiz.listing import Listing
from k8slab.notebook.lab.quiz.questions import ask
from k8slab.notebook.lab.quiz.work import Work
from tests.notebook.lab.quiz.anew import listed
from tests.notebook.lab.quiz.samples import SAMPLES, SERVICE, deployment, manifest

SHOP = Key("Deployment", "default", "shop")


def lab_with(text):
    lab = Lab()
    lab.apply(text, echo=False)
    return lab


def test_the_same_seed_gives_the_same_questions_and_the_lab_stays_as_it_is():
    lab = lab_with(SAMPLES["Quotas and limits"])
    journal = lab.cluster.dump_journal()
    first, again, other = ([one.item for one in ask(lab, 2, seed)] for seed in (4, 4, 5))
    assert len(first) == 2
    assert first == again != other
    assert lab.cluster.dump_journal() == journal


def test_a_found_line_is_the_one_that_decides():
    (question,) = ask(Lab(), 1, kinds=["find"], manifest=SAMPLES["Disruption budgets"], idea="Disruption budgets")
    prompt, key = question.item.prompt, question.item.key
    assert [line.strip() for number, line in enumerate(prompt.listing, 1) if key.accepts(number)] == [
        "minAvailable: 50%"
    ]


def test_a_line_that_a_word_of_the_question_leads_to_is_not_asked_for():
    assert not list(ask(Lab(), 1, kinds=["find"], manifest=SAMPLES["Permissions"]))


def test_a_repair_counts_only_when_the_symptom_is_gone():
    text = deployment(replicas=1) + SERVICE
    (question,) = ask(Lab(), 1, kinds=["repair"], manifest=text, idea="Ports of Services")
    assert question.item.prompt.listing[question.answer - 1].strip() in ("targetPort: 80", "app: shop")
    question.lab.kubectl("scale deployment shop --replicas=2", echo=False)
    assert not question.is_repaired()
    question.lab.apply(text, echo=False)
    assert question.is_repaired()


def offer(monkeypatch, run):
    experiment = Experiment("Test", [SHOP], [], "How many?", "", run)
    monkeypatch.setattr(questions, "experiments", lambda _work, _rng: iter([experiment]))
    monkeypatch.setattr(questions, "_ATTEMPTS", 1)
    return list(ask(Lab(), 1, kinds=["predict"], manifest=deployment(replicas=3)))


def test_an_answer_that_depends_on_the_placement_is_not_asked_for(monkeypatch):
    assert offer(monkeypatch, lambda trial: Result(len(trial.pods(SHOP)), ()))
    assert not offer(monkeypatch, lambda trial: Result(len({one.spec.nodeName for one in trial.pods(SHOP)}), ()))


def test_an_answer_that_differs_in_the_last_run_is_not_asked_for(monkeypatch):
    runs = count(1)
    assert not offer(monkeypatch, lambda _trial: Result(int(next(runs) == questions.RUNS), ()))


def test_the_ports_of_a_placeholder_are_not_asked_about(monkeypatch):
    monkeypatch.setattr(questions, "_ATTEMPTS", 2)
    text = deployment(replicas=1).replace("nginx:1.29", "example.com/shop:1") + SERVICE
    assert not list(ask(Lab(), 1, kinds=["change"], manifest=text, idea="Ports of Services"))


def test_no_value_of_a_secret_is_shown():
    text = deployment(container=", envFrom: [{secretRef: {name: shop}}]")
    text += manifest("v1", "Secret", "stringData: {TOKEN: correct-horse}")
    (question,) = ask(lab_with(text), 1, kinds=["predict"], idea="Configuration")
    assert [one["kind"] for one in listed(question.item.prompt)] == ["Deployment", "Secret"]
    assert "correct-horse" not in repr(question.item)


def test_only_the_users_valid_objects_count():
    lab = lab_with(deployment("given"))
    start = len(lab.cluster.journal)
    lab.install("traefik", echo=False)
    lab.kubectl("create deployment own --image=nginx", echo=False)
    invalid = manifest("networking.k8s.io/v1", "NetworkPolicy", "spec: {ingress: [{from: [{ipBlock: {cidr: x}}]}]}")
    work = Work(lab, start, invalid + "---\nkind: Service\n---\n[1]")
    assert [key.name for key in work.own if key.kind != "CustomResourceDefinition"] == ["own"]
    assert not list(ask(Lab(), manifest=invalid))


@pytest.mark.parametrize(
    ("path", "expected"),
    [
        ("spec.replicas", ["replicas: 5"]),
        ("spec.selector", ["selector:", "matchLabels:", "app: shop"]),
        ("spec.template.spec.containers", ["containers:", "- image: nginx:1.29", "name: web"]),
        ("spec.template.spec.containers[0]", ["- image: nginx:1.29", "name: web"]),
        ("spec.template.spec.containers[0].image", ["- image: nginx:1.29"]),
        ("spec.paused", []),
    ],
)
def test_the_lines_of_a_field_are_found_in_the_second_document(path, expected):
    work = Work(Lab(), manifest=SERVICE + "---" + deployment())
    listing = Listing(work.manifests, work.own)
    assert [listing.lines[number - 1].strip() for number in listing.lines_of(SHOP, at(path))] == expected
