"""What clients say about fields that Go leaves out where they are zero, and what it writes unasked."""

from __future__ import annotations

from k8slab.kube.api.core_v1 import Pod
from k8slab.kube.api.decoding import contents
from k8slab.kube.api.discovery_v1 import Endpoint, EndpointSlice
from k8slab.kube.api.wire import left_out, to_wire
from k8slab.kube.apiserver.pruning import prune


def test_zeros_of_fields_that_are_no_pointers_are_not_kept():
    container = {"name": "c", "tty": False, "workingDir": "", "env": [{"name": "A", "value": ""}]}
    spec = {"hostNetwork": False, "nodeName": "", "enableServiceLinks": False, "priority": 0, "containers": [container]}
    kept = {"enableServiceLinks": False, "priority": 0, "containers": [{"name": "c", "env": [{"name": "A"}]}]}
    assert prune(Pod, {"spec": spec}) == {"spec": kept}


def test_zeros_of_another_type_are_left_to_the_decoder():
    data = {"spec": {"hostNetwork": "", "nodeName": 0, "hostPID": 0}}
    assert prune(Pod, data) is data


def test_what_has_to_be_given_is_kept():
    container = contents(contents(Pod)["spec"].cls)["containers"].element.cls
    port = contents(container)["ports"].element.cls
    assert left_out(port) == {"hostIP": "", "hostPort": 0, "name": "", "protocol": ""}


def test_empty_objects_are_written_where_go_writes_them():
    found = to_wire(EndpointSlice(addressType="IPv4", endpoints=(Endpoint(addresses=("10.0.0.1",)),)))
    assert found["endpoints"] == [{"addresses": ["10.0.0.1"], "conditions": {}}]
