"""The rules that kube-proxy writes, against the names that real clusters show."""

import pytest

from k8slab.engine.network.proxy import nftables
from k8slab.engine.network.proxy.iptables import chain, probability, save
from k8slab.engine.network.proxy.rules import Endpoint, Rules, ServicePort, choice


def port(namespace="default", service="web", name="", protocol="TCP", **fields):
    usual = {
        "address": "10.96.7.7", "port": 80, "node_port": 0, "externals": (), "sources": (), "affinity": 0,
        "internal_local": False, "external_local": False, "endpoints": (),
    }  # fmt: skip
    return ServicePort(namespace=namespace, service=service, name=name, protocol=protocol, **{**usual, **fields})


@pytest.mark.parametrize(
    ("namespace", "service", "name", "protocol", "known"),
    [
        ("default", "kubernetes", "https", "TCP", "KUBE-SVC-NPX46M4PTMTKRN6Y"),
        ("kube-system", "kube-dns", "dns", "UDP", "KUBE-SVC-TCOU7JCQXEZGVUNU"),
        ("kube-system", "kube-dns", "dns-tcp", "TCP", "KUBE-SVC-ERIFXISQEP7F7OF4"),
        ("kube-system", "kube-dns", "metrics", "TCP", "KUBE-SVC-JD5MR3NA4I4DYORP"),
    ],
)
def test_chains_have_their_real_names(namespace, service, name, protocol, known):
    assert chain("SVC", port(namespace, service, name, protocol)) == known


def test_probabilities_are_as_the_kernel_keeps_them():
    assert [probability(left) for left in (5, 4, 3, 2)] == [
        "0.20000000019", "0.25000000000", "0.33333333349", "0.50000000000"
    ]  # fmt: skip


def written(*ports):
    rules = Rules()
    for each in ports:
        rules.ports[each.namespace, each.service] = (each,)
    return save(rules, "worker-1", "", "10.244.0.0/16").splitlines()


def test_each_endpoint_is_as_likely_as_the_others():
    three = tuple(Endpoint(f"10.244.{number}.2", 8080, f"worker-{number}") for number in (1, 2, 3))
    lines = written(port(endpoints=three))
    chances = [line.split("--probability ")[1][:6] for line in lines if "--probability" in line]
    assert chances == ["0.3333", "0.5000"]
    assert sum("DNAT --to-destination" in line for line in lines) == 3


def test_a_port_without_endpoints_is_refused_and_one_without_local_ones_dropped():
    lines = written(port())
    refusing = [line for line in lines if "has no endpoints" in line]
    assert refusing == [
        '-A KUBE-SERVICES -d 10.96.7.7/32 -p tcp -m comment --comment "default/web has no endpoints" -m tcp --dport 80 '
        "-j REJECT --reject-with icmp-port-unreachable"
    ]
    elsewhere = port(internal_local=True, endpoints=(Endpoint("10.244.2.2", 80, "worker-2"),))
    assert [line[-4:] for line in written(elsewhere) if "has no local endpoints" in line and "10.96" in line] == [
        "DROP"
    ]


READY, LEAVING, GONE = (True, True), (False, True), (False, False)


@pytest.mark.parametrize(
    ("states", "answering"),
    [
        ((READY, LEAVING), [0]),
        ((LEAVING, GONE), [0]),
        ((GONE, GONE), []),
        ((LEAVING, LEAVING), [0, 1]),
    ],
)
def test_those_that_leave_answer_only_when_nobody_else_does(states, answering):
    each = tuple(Endpoint(f"10.244.1.{number}", 80, "n", *state) for number, state in enumerate(states))
    assert [int(found.address[-1]) for found in choice(port(endpoints=each), "n").endpoints] == answering


def test_hints_keep_requests_in_their_zone_where_it_has_endpoints():
    each = tuple(Endpoint(f"10.244.1.{zone}", 80, "n", zones=(zone,)) for zone in "ab")
    known = port(endpoints=each)
    assert [found.zones for found in choice(known, "n", "a").endpoints] == [("a",)]
    assert len(choice(known, "n", "c").endpoints) == 2


def test_nftables_has_its_real_names_too():
    known = port("ns1", "svc1", "p80")
    assert nftables.chain("service", known) == "service-ULMVA6XW-ns1/svc1/tcp/p80"
    endpoint = Endpoint("10.180.0.1", 80)
    assert nftables.chain("endpoint", known, endpoint) == "endpoint-5OJB2KTY-ns1/svc1/tcp/p80__10.180.0.1/80"
