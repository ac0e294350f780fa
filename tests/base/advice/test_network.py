"""The network's reasons and the remedies for them are in different packages, and must stay in step."""

from k8slab import Lab
from k8slab.base.advice.network import _REMEDIES
from k8slab.engine.network import failure_reasons


def test_each_cause_has_a_remedy_and_each_remedy_a_cause():
    reasons = (one for one in vars(failure_reasons).values() if isinstance(one, failure_reasons.Reason))
    assert {one.cause for one in reasons} == set(_REMEDIES)


def test_a_stopped_packet_reports_its_cause_as_data():
    lab = Lab(workers=1)
    lab.kubectl("run client --image=nginx:1.29")
    lab.kubectl("create service clusterip empty --tcp=80")
    lab.run(30)
    cause = lab.packet("pod/client", "http://empty").graph.graph["journey"].hops[-1].cause
    assert (cause.name, dict(cause.facts)["name"]) == ("no-endpoint", "empty")
