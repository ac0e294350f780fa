"""`dig`, `host`, `nslookup` and `getent` print what the real ones do: the texts come from real clusters."""

import pytest

from k8slab.programs.plugins.commands.network.dns import dig, getent, host, nslookup
from k8slab.programs.runtime import dns, queries, resolver
from k8slab.programs.runtime.dns import Record, Reply
from k8slab.programs.runtime.exchange import NO_ANSWER, REFUSED, Answer
from tests.programs.runtime.sandbox import Sandbox

FILES = {
    "/etc/resolv.conf": "search default.svc.cluster.local svc.cluster.local cluster.local\n"
    "nameserver 10.96.0.10\noptions ndots:5\n"
}
SOA = Record(
    "cluster.local.", "SOA", 30, "ns.dns.cluster.local. hostmaster.cluster.local. 1754114852 7200 1800 86400 30"
)
KNOWN = {
    ("kubernetes.default.svc.cluster.local.", "A"): "10.96.0.1",
    ("api.team-b.svc.cluster.local.", "A"): "10.107.104.143",
    ("kube-dns.kube-system.svc.cluster.local.", "A"): "10.96.0.10",
    ("db-2.db-headless.default.svc.cluster.local.", "A"): "10.244.0.82",
    ("10.0.96.10.in-addr.arpa.", "PTR"): "kube-dns.kube-system.svc.cluster.local.",
    ("1.0.96.10.in-addr.arpa.", "PTR"): "kubernetes.default.svc.cluster.local.",
    ("_http._tcp.web.default.svc.cluster.local.", "SRV"): "0 100 80 web.default.svc.cluster.local.",
    ("www.example.com.", "A"): "172.217.31.4",
}


def world(query):
    if isinstance(query, queries.DnsQuery):
        return serve(query.server, query.request)
    found = resolver.look_up(query.host, FILES, serve)
    return found if isinstance(query, queries.Resolve) else next(iter(found.addresses), "")


def serve(server, request):
    if server != "10.96.0.10":
        return Answer(NO_ANSWER)
    question = dns.question_of(request)
    data, inside = KNOWN.get(question), "example.com" not in question.name
    if data is not None:
        return dns.answer(Reply(answers=(Record(*question, 30, data),), authoritative=inside))
    exists = any(name == question.name for name, _ in KNOWN)
    return dns.answer(Reply(dns.NOERROR if exists else dns.NXDOMAIN, (), (SOA,), (), inside))


def run(command, *argv, ask=world):
    return Sandbox(FILES, world=ask).run(command, *argv)


def refusing(query):
    return (
        Answer(REFUSED)
        if isinstance(query, queries.DnsQuery)
        else resolver.look_up(query.host, FILES, lambda *_: Answer(REFUSED))
    )


@pytest.mark.parametrize(
    "line",
    [
        "api.team-b.svc.cluster.local. 30 IN\tA\t10.107.104.143\n",
        "kubernetes.default.svc.cluster.local. 30 IN A\t10.96.0.1\n",
        "kube-dns.kube-system.svc.cluster.local.\t30 IN A\t10.96.0.10\n",
        "db-2.db-headless.default.svc.cluster.local. 30 IN A 10.244.0.82\n",
        "www.example.com.\t30\tIN\tA\t172.217.31.4\n",
    ],
)
def test_dig_sets_its_columns(line):
    assert run(dig.dig, "dig", "+noall", "+answer", line.split()[0]) == (0, line)


def test_dig_prints_the_whole_answer():
    code, text = run(dig.dig, "dig", "@10.96.0.10", "kubernetes.default.svc.cluster.local")
    lines = text.splitlines()
    assert code == 0
    assert lines[:9] == [
        "", "; <<>> DiG 9.18.33 <<>> @10.96.0.10 kubernetes.default.svc.cluster.local", "; (1 server found)",
        ";; global options: +cmd", ";; Got answer:", ";; WARNING: .local is reserved for Multicast DNS",
        ";; You are currently testing what happens when an mDNS query is leaked to DNS", lines[7],
        ";; flags: qr aa rd; QUERY: 1, ANSWER: 1, AUTHORITY: 0, ADDITIONAL: 1",
    ]  # fmt: skip
    assert lines[7].startswith(";; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: ")
    assert lines[9:14] == [
        ";; WARNING: recursion requested but not available", "", ";; OPT PSEUDOSECTION:",
        "; EDNS: version: 0, flags:; udp: 1232", lines[13],
    ]  # fmt: skip
    assert lines[14:20] == [
        ";; QUESTION SECTION:", ";kubernetes.default.svc.cluster.local. IN A", "", ";; ANSWER SECTION:",
        "kubernetes.default.svc.cluster.local. 30 IN A\t10.96.0.1", "",
    ]  # fmt: skip
    assert lines[-2:] == [";; MSG SIZE  rcvd: 129", ""]


def test_dig_asks_for_a_name_as_it_is():
    assert "status: NXDOMAIN" in run(dig.dig, "dig", "kubernetes")[1]
    assert run(dig.dig, "dig", "+short", "kubernetes") == (0, "")
    assert run(dig.dig, "dig", "+search", "+short", "kubernetes") == (0, "10.96.0.1\n")
    assert run(dig.dig, "dig", "+short", "-x", "10.96.0.10") == (0, "kube-dns.kube-system.svc.cluster.local.\n")
    assert run(dig.dig, "dig", "+short", "SRV", "_http._tcp.web.default.svc.cluster.local") == (
        0, "0 100 80 web.default.svc.cluster.local.\n",
    )  # fmt: skip


def test_nobody_answers():
    trouble = ";; communications error to 10.96.0.10#53: connection refused\n"
    code, text = run(dig.dig, "dig", "web", ask=refusing)
    assert (code, text.startswith(trouble), text.endswith(";; no servers could be reached\n")) == (9, True, True)
    assert run(nslookup.bind, "nslookup", "web", ask=refusing) == (
        1, trouble * 3 + ";; no servers could be reached\n\n"
    )  # fmt: skip
    assert run(nslookup.busybox, "nslookup", "web", ask=refusing) == (
        1, "nslookup: write to '10.96.0.10': Connection refused\n"
        ";; connection timed out; no servers could be reached\n\n",
    )  # fmt: skip
    assert run(getent.getent, "getent", "hosts", "web", ask=refusing) == (2, "")


SERVER = "Server:\t\t10.96.0.10\nAddress:\t10.96.0.10"
FOUND = "Name:\tkubernetes.default.svc.cluster.local\nAddress: 10.96.0.1\n"
UNOFFERED = ";; Got recursion not available from 10.96.0.10\n"
MISSING = "** server can't find {}: NXDOMAIN\n\n"


@pytest.mark.parametrize(
    ("command", "name", "code", "text"),
    [
        (nslookup.bind, "kubernetes", 0, f"{UNOFFERED}{SERVER}#53\n\n{FOUND}{UNOFFERED}\n"),
        (nslookup.older, "kubernetes.default", 0, f"{SERVER}#53\n\n{FOUND}\n"),
        (nslookup.bind, "10.96.0.10", 0, f"{UNOFFERED}{SERVER}#53\n\n"
         "10.0.96.10.in-addr.arpa\tname = kube-dns.kube-system.svc.cluster.local.\n\n"),
        (nslookup.older, "nope", 1, f"{SERVER}#53\n\n{MISSING.format('nope')}"),
        (nslookup.busybox, "kubernetes.default.svc.cluster.local", 0, f"{SERVER}:53\n\n{FOUND}\n\n"),
        (nslookup.busybox, "kubernetes.default", 1,
         f"{SERVER}:53\n\n" + MISSING.format("kubernetes.default") * 2),
        (nslookup.busybox, "kubernetes", 1, f"{SERVER}:53\n\n{FOUND}\n"
         + MISSING.format("kubernetes.svc.cluster.local") + MISSING.format("kubernetes.cluster.local") + "\n"
         + MISSING.format("kubernetes.svc.cluster.local") + MISSING.format("kubernetes.cluster.local")),
        (nslookup.busybox_1_28, "kubernetes.default", 0,
         "Server:    10.96.0.10\nAddress 1: 10.96.0.10 kube-dns.kube-system.svc.cluster.local\n\n"
         "Name:      kubernetes.default\nAddress 1: 10.96.0.1 kubernetes.default.svc.cluster.local\n"),
        (host.host, "kubernetes", 0, "kubernetes.default.svc.cluster.local has address 10.96.0.1\n"),
        (host.host, "nope", 1, "Host nope not found: 3(NXDOMAIN)\n"),
        (host.host, "10.96.0.10", 0,
         "10.0.96.10.in-addr.arpa domain name pointer kube-dns.kube-system.svc.cluster.local.\n"),
    ],
)  # fmt: skip
def test_what_clients_say(command, name, code, text):
    assert run(command, command.__name__, name) == (code, text)


def test_getent_tells_the_name_in_full():
    assert run(getent.getent, "getent", "hosts", "kubernetes") == (
        0, "10.96.0.1       kubernetes.default.svc.cluster.local\n",
    )  # fmt: skip
