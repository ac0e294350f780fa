"""What the questions of lessons 12 to 15 call right is what happens."""

import pytest

from k8slab import Lab
from k8slab.course import Lesson
from tests.notebooks.questions import LESSONS, right

REST = '{"spec": {"template": {"spec": {"nodeSelector": {"rest": "yes"}}}}}'
WRONG_PORT = '{"spec": {"ports": [{"port": 80, "targetPort": 8080}]}}'


@pytest.fixture(scope="module")
def begun():
    lab = Lab(workers=2, seed=7)
    lab.kubectl("create deployment web --image=nginx:1.29 --replicas=2", echo=False)
    lab.kubectl("expose deployment web --port=80", echo=False)
    lab.kubectl("run client --image=busybox:1.37 -- sleep infinity", echo=False)
    lab.run("20s")
    return lab


@pytest.fixture
def lab(begun):
    return begun.fork()


def ask(lab, host="web"):
    answer = lab.kubectl(f"exec client -- wget -T 3 -qO- http://{host}", echo=False)
    return "a page" if "Welcome to nginx!" in answer.stdout else answer.stderr


def test_rules_outlive_kube_proxy_and_grow_old(lab):
    assert right("services", "proxy-gone") == "It works, as before"
    lab.kubectl(["-n", "kube-system", "patch", "daemonset", "kube-proxy", "-p", REST], echo=False)
    lab.run("1m")
    assert "kube-proxy" not in lab.kubectl("-n kube-system get pods", echo=False).stdout
    assert ask(lab) == "a page"
    lab.kubectl("delete pods -l app=web", echo=False)
    lab.run("20s")
    assert "timed out" in ask(lab)


def test_a_wrong_target_port_refuses(lab):
    assert right("services", "wrong-target-port") == "`Connection refused`"
    lab.kubectl(["patch", "service", "web", "-p", WRONG_PORT], echo=False)
    lab.run("5s")
    assert "Connection refused" in ask(lab)


def test_a_name_outside_takes_four_questions(lab):
    hops = lab.packet("client", "http://example.com").graph.graph["journey"].hops
    assert right("dns", "outside-name") == str(len([hop for hop in hops if hop.action == "resolve"]))


def test_without_coredns_addresses_still_work(lab):
    assert right("dns", "no-coredns") == "It fails by name, and works by address"
    lab.kubectl("-n kube-system scale deployment coredns --replicas=0", echo=False)
    lab.run("30s")
    assert "bad address 'web'" in ask(lab)
    assert ask(lab, lab.get("service/web").spec.clusterIP) == "a page"


def test_half_of_the_requests_miss_a_route(lab):
    places = {pod.status.podIP: pod.spec.nodeName for pod in lab.list("pods", selector="app=web")}
    here = lab.get("pod/client").spec.nodeName
    (far,) = (address for address, node in places.items() if node != here)
    assert right("pod-network", "no-service") == "The page comes"
    assert ask(lab, far) == "a page"
    assert right("pod-network", "route-gone") == "About half"
    lab.faults.take_route(here, places[far])
    assert 0.45 < lab.traffic("svc/web", source="pod/client", rps=100, duration="10s").success < 0.55


def test_an_update_without_a_probe_loses_one_request_in_six(monkeypatch):
    monkeypatch.chdir(LESSONS)
    lab = Lesson("scaling-and-updates").lab()
    lab.kubectl("scale deployment shop --replicas=3", echo=False)
    lab.run("30s")
    assert right("scaling-and-updates", "new-version") == "About one in six"
    load = lab.traffic("svc/shop", rps=100)
    lab.kubectl("set image deployment shop shop=shop:1.1", echo=False)
    lab.run("1m")
    assert 5 < load.stop().requests / load.lost < 7
    assert right("scaling-and-updates", "typing-error") == "Three old Pods, and a new one that does not start"
    lab.kubectl("set image deployment shop shop=shop:2.1", echo=False)
    lab.run("12m")
    pods = lab.kubectl("get pods", echo=False).stdout
    assert (pods.count("Running"), pods.count("ImagePullBackOff")) == (3, 1)
