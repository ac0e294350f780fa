"""The effects of the fields that place a Pod, as kubernetes.io's pages on scheduling describe them."""

import pytest

from tests.fields.manifests import apply, kubectl, manifest, pod, started

HOST = "kubernetes.io/hostname"
REQUIRED, PREFERRED = (f"{word}DuringSchedulingIgnoredDuringExecution" for word in ("required", "preferred"))
WEB = {"labelSelector": {"matchLabels": {"app": "web"}}, "topologyKey": HOST}


def on(number, name, **labels):
    return pod(name, labels={"app": "web", **labels}, nodeName=f"worker-{number}")


def node_of(lab, name="new"):
    return lab.get(f"pod/{name}").spec.nodeName


def test_a_term_can_match_the_name_of_a_node():
    term = {"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["worker-2"]}]}
    lab = started(pod("new", affinity={"nodeAffinity": {REQUIRED: {"nodeSelectorTerms": [term]}}}), workers=3)
    assert node_of(lab) == "worker-2"


@pytest.mark.parametrize("kind", ["podAffinity", "podAntiAffinity"])
def test_the_heavier_preference_wins(kind):
    lab = started(on(1, "a", tier="a"), on(2, "b", tier="b"), workers=2, wait="1s")
    for name, weights in (("first", (90, 10)), ("second", (10, 90))):
        terms = [
            {"weight": weight, "podAffinityTerm": WEB | {"labelSelector": {"matchLabels": {"tier": tier}}}}
            for tier, weight in zip("ab", weights, strict=True)
        ]
        apply(lab, *(pod(f"{name}-{number}", affinity={kind: {PREFERRED: terms}}) for number in range(3)), wait="1s")
    wanted = ["worker-1"] * 3 + ["worker-2"] * 3
    found = [node_of(lab, f"{name}-{number}") for name in ("first", "second") for number in range(3)]
    assert found == (wanted if kind == "podAffinity" else wanted[::-1])


@pytest.mark.parametrize(
    ("term", "node"),
    [
        ({"matchLabelKeys": ["version"]}, "worker-1"),
        ({"mismatchLabelKeys": ["version"]}, "worker-2"),
        ({"namespaces": ["team"]}, "worker-3"),
        ({"namespaceSelector": {"matchLabels": {"owner": "team"}}}, "worker-3"),
    ],
    ids=["matchLabelKeys", "mismatchLabelKeys", "namespaces", "namespaceSelector"],
)
def test_a_term_narrows_the_pods_that_attract(term, node):
    lab = started(manifest("Namespace", "team", labels={"owner": "team"}), workers=3, wait="1s")
    apply(lab, on(1, "same", version="1"), on(2, "other", version="2"), on(3, "team/far"), wait="1s")
    affinity = {"podAffinity": {REQUIRED: [WEB | term]}}
    apply(lab, *(pod(f"new-{number}", labels={"version": "1"}, affinity=affinity) for number in range(4)), wait="1s")
    assert {node_of(lab, f"new-{number}") for number in range(4)} == {node}


@pytest.mark.parametrize(
    ("obstacle", "setting", "is_placed"),
    [
        ("taint", {"nodeTaintsPolicy": "Honor"}, True),
        ("taint", {"matchLabelKeys": ["version"]}, True),
        ("taint", {}, False),
        ("selector", {"nodeAffinityPolicy": "Ignore"}, False),
        ("selector", {"minDomains": 2}, False),
        ("selector", {}, True),
    ],
)
def test_what_a_spread_constraint_counts(obstacle, setting, is_placed):
    lab = started(on(1, "old", version="1"), workers=[{"zone": "a"}, {"zone": "b"}], wait="1s")
    if obstacle == "taint":
        kubectl(lab, "taint node worker-2 full=yes:NoSchedule")
    spread = WEB | {"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}
    selector = {HOST: "worker-1"} if obstacle == "selector" else {}
    labels = {"app": "web", "version": "2"}
    apply(lab, pod("new", None, labels, nodeSelector=selector, topologySpreadConstraints=[spread | setting]), wait="1s")
    assert node_of(lab) == ("worker-1" if is_placed else None)


def test_a_toleration_needs_the_value_and_the_effect_of_the_taint():
    lab = started(wait="0s")
    kubectl(lab, "taint node worker-1 team=shop:NoSchedule")
    tolerations = {
        "equal": {"value": "shop", "effect": "NoSchedule"},
        "exists": {"operator": "Exists"},
        "other-value": {"value": "blog"},
        "other-effect": {"value": "shop", "effect": "NoExecute"},
    }
    apply(lab, *(pod(name, tolerations=[{"key": "team", **each}]) for name, each in tolerations.items()), wait="1s")
    assert [name for name in tolerations if node_of(lab, name)] == ["equal", "exists"]


@pytest.mark.parametrize(("policy", "node"), [("PreemptLowerPriority", "worker-1"), ("Never", None)])
def test_a_pod_preempts_only_if_its_policy_allows_it(policy, node):
    urgent = manifest("PriorityClass", "urgent", "scheduling.k8s.io/v1", value=1000, preemptionPolicy=policy)
    large = {"resources": {"requests": {"cpu": "1500m"}}}
    lab = started(urgent, pod("old", large, terminationGracePeriodSeconds=1), worker={"cpu": "2"})
    apply(lab, pod("new", large, priorityClassName="urgent"))
    assert node_of(lab) == node
