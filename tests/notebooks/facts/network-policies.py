"""Probes for the lesson on NetworkPolicies."""

from tests.notebooks.probes import kubectl


def a_rule_names_the_target_port(lab):
    """The policy allows port 80, so a Service on another port works as long as its target port is 80."""
    kubectl(lab, "expose pod api --name=other --port=9000 --target-port=80")
    lab.run("5s")
    assert "Welcome to nginx" in kubectl(lab, "exec web -- wget -T 3 -qO- http://other:9000")


def a_policy_for_web_leaves_api_open(lab):
    other = lab.what_if("networkpolicy/api-from-web", "spec.podSelector", {"matchLabels": {"app": "web"}})
    for client in ("web", "blog"):
        assert "Welcome to nginx" in kubectl(other, f"exec {client} -- wget -T 3 -qO- http://api")
