"""What CoreDNS answers with kubeadm's Corefile, and with others. Expected values: the DNS specification of Kubernetes
and outputs of the real server."""

import pytest

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.addons.coredns.command import prepare
from k8slab.programs.plugins.addons.coredns.configuration import configure
from k8slab.programs.plugins.addons.coredns.corefile import Mistake
from k8slab.programs.plugins.addons.coredns.digest import running_configuration
from k8slab.programs.plugins.addons.coredns.server import CoreDNS
from k8slab.programs.runtime import dns, queries
from k8slab.programs.runtime.dns import Question
from k8slab.programs.runtime.exchange import NO_ANSWER, REFUSED, Answer, Site
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.program import Program
from tests.engine.network.cluster import view

USUAL = """.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30
    loop
    reload
    loadbalance
}
"""
PATH = "/etc/coredns/Corefile"
START = 1_800_000_000 * SECOND


class Server:
    """CoreDNS with a Corefile, a cluster and one server outside."""

    def __init__(self, corefile=USUAL, cluster=None, outside=dns.public):
        self.cluster, self.outside = cluster or view(), outside
        self.versions, self.memory, self.now, self.served = [(START, corefile)], {}, START + SECOND, 0
        self.asked = []

    def ask(self, query):
        if isinstance(query, queries.ClusterView):
            return self.cluster
        self.asked.append((query.server, query.request.path))
        return self.outside(query.request)

    def site(self):
        files = {"/etc/resolv.conf": "nameserver 192.168.0.1\n", PATH: self.versions[-1][1]}
        return Site({}, files, self.now, START, self.served, self.ask, self.memory, self.until_now)

    def until_now(self, path):
        return [each for each in self.versions if each[0] <= self.now]

    def answer(self, name, kind="A"):
        answer = CoreDNS(PATH).answer(dns.request(Question(name, kind)), self.site())
        self.served += 1
        self.log = answer.log
        return dns.reply_of(answer)

    def data(self, name, kind="A"):
        reply = self.answer(name, kind)
        return [record.data for record in reply.answers] or reply.status


@pytest.mark.parametrize(
    ("name", "kind", "data"),
    [
        ("web.shop.svc.cluster.local", "A", ["10.96.4.7"]),
        ("WEB.Shop.svc.cluster.local.", "A", ["10.96.4.7"]),
        ("web.shop.svc.cluster.local", "AAAA", "NOERROR"),
        ("nope.shop.svc.cluster.local", "A", "NXDOMAIN"),
        ("web.nowhere.svc.cluster.local", "A", "NXDOMAIN"),
        ("shop.svc.cluster.local", "A", "NOERROR"),
        ("nowhere.svc.cluster.local", "A", "NXDOMAIN"),
        ("svc.cluster.local", "A", "NOERROR"),
        ("web.shop", "A", "NXDOMAIN"),
        ("a.b.c.web.shop.svc.cluster.local", "A", "NXDOMAIN"),
        ("db.shop.svc.cluster.local", "A", ["10.244.1.5", "10.244.2.5", "10.244.1.6"]),
        ("db-1.db.shop.svc.cluster.local", "A", ["10.244.2.5"]),
        ("db-2.db.shop.svc.cluster.local", "A", "NXDOMAIN"),
        ("10-244-1-6.db.shop.svc.cluster.local", "A", ["10.244.1.6"]),
        ("empty.shop.svc.cluster.local", "A", "NXDOMAIN"),
        ("_sql._tcp.db.shop.svc.cluster.local", "SRV", [
            "0 33 5432 db-0.db.shop.svc.cluster.local.", "0 33 5432 db-1.db.shop.svc.cluster.local.",
            "0 33 5432 10-244-1-6.db.shop.svc.cluster.local.",
        ]),
        ("_http._tcp.web.shop.svc.cluster.local", "SRV", ["0 100 80 web.shop.svc.cluster.local."]),
        ("_ftp._tcp.web.shop.svc.cluster.local", "SRV", "NXDOMAIN"),
        ("10-244-9-9.shop.pod.cluster.local", "A", ["10.244.9.9"]),
        ("7.4.96.10.in-addr.arpa", "PTR", ["web.shop.svc.cluster.local."]),
        ("5.1.244.10.in-addr.arpa", "PTR", ["db-0.db.shop.svc.cluster.local."]),
        ("9.9.244.10.in-addr.arpa", "PTR", "NXDOMAIN"),
        ("pay.shop.svc.cluster.local", "A", ["www.example.com.", "93.184.215.14"]),
        ("pay.shop.svc.cluster.local", "CNAME", ["www.example.com."]),
        ("alias.shop.svc.cluster.local", "A", ["web.shop.svc.cluster.local.", "10.96.4.7"]),
        ("dns-version.cluster.local", "TXT", ['"1.1.0"']),
        ("example.com", "A", ["93.184.215.14"]),
        ("nothing.internal", "A", "NXDOMAIN"),
    ],
)  # fmt: skip
def test_names_have_the_records_of_the_specification(name, kind, data):
    assert Server().data(name, kind) == data


def test_a_negative_answer_has_the_zone_and_is_authoritative():
    reply = Server().answer("nope.shop.svc.cluster.local")
    assert reply.authoritative
    assert [str(record) for record in reply.authority] == [
        "cluster.local. 30 IN SOA ns.dns.cluster.local. hostmaster.cluster.local. 1800000000 7200 1800 86400 30"
    ]


def test_a_silent_server_outside_gives_servfail_and_a_line_in_the_log():
    server = Server(outside=lambda sent: Answer(NO_ANSWER))
    assert server.data("example.com") == "SERVFAIL"
    assert server.log == (
        "[ERROR] plugin/errors: 2 example.com. A: read udp 127.0.0.1:5353->192.168.0.1:53: i/o timeout",
    )
    server = Server(outside=lambda sent: Answer(REFUSED))
    assert server.data("example.com") == "SERVFAIL"
    assert server.data("web.shop.svc.cluster.local") == ["10.96.4.7"]


def test_answers_are_remembered_unless_their_zone_is_left_out():
    for corefile, later in (
        (USUAL, "NXDOMAIN"),
        (USUAL.replace("cache 30", "cache 30 {\n disable success cluster.local\n disable denial cluster.local\n}"), []),
    ):
        server = Server(corefile, cluster=view("{apiVersion: v1, kind: Namespace, metadata: {name: shop}}"))
        assert server.data("web.shop.svc.cluster.local") == "NXDOMAIN"
        server.cluster = view()
        server.now += 10 * SECOND
        assert server.data("web.shop.svc.cluster.local") == (later or ["10.96.4.7"])
        server.now += 21 * SECOND
        assert server.data("web.shop.svc.cluster.local") == ["10.96.4.7"]
    server.answer("example.com")
    server.now += 7 * SECOND
    assert server.answer("example.com").answers[0].ttl == 300 - 7
    assert [name for _, name in server.asked].count("example.com.") == 1


def test_stub_domains_hosts_rewrites_and_templates():
    corefile = """
corp.internal:53 {
    errors
    forward . 10.0.0.53
}
.:53 {
    rewrite name shop.example.com web.shop.svc.cluster.local
    rewrite stop {
        name regex (.*)\\.old\\.test {1}.shop.svc.cluster.local
        answer name (.*)\\.shop\\.svc\\.cluster\\.local {1}.old.test
    }
    hosts {
        10.1.2.3 printer.lan
        fallthrough
    }
    template IN A nip.test {
        match ^ip-(?P<a>[0-9]+)-(?P<b>[0-9]+)\\.nip\\.test\\.$
        answer "{{ .Name }} 60 IN A 10.9.{{ .Group.a }}.{{ .Group.b }}"
        fallthrough
    }
    kubernetes cluster.local
    forward . 192.168.0.1
}
"""
    server = Server(corefile)
    server.answer("git.corp.internal")
    assert server.asked == [("10.0.0.53", "git.corp.internal.")]
    assert [str(record) for record in server.answer("shop.example.com").answers] == [
        "shop.example.com. 5 IN A 10.96.4.7"
    ]
    assert [str(record) for record in server.answer("web.old.test").answers] == ["web.old.test. 5 IN A 10.96.4.7"]
    assert server.data("printer.lan") == ["10.1.2.3"]
    assert server.data("ip-7-8.nip.test") == ["10.9.7.8"]
    assert server.data("10-244-9-9.shop.pod.cluster.local") == "NXDOMAIN"  # `pods` is disabled unless it is named


def test_addresses_change_their_order():
    server = Server()
    first = [server.data("db.shop.svc.cluster.local") for _ in range(3)]
    assert sorted(map(sorted, first)) == [sorted(first[0])] * 3
    assert len({each[0] for each in first}) == 3


def changed(old, new):
    assert old in USUAL
    return USUAL.replace(old, new, 1)


@pytest.mark.parametrize(
    ("corefile", "message"),
    [
        (changed("loop", "lopp"), f"{PATH}:17 - Error during parsing: Unknown directive 'lopp'"),
        (changed("pods insecure", "pod insecure"),
         f"plugin/kubernetes: {PATH}:8 - Error during parsing: unknown property 'pod'"),
        (changed("pods insecure", "pods open"),
         "plugin/kubernetes: wrong value for pods: open,  must be one of: disabled, verified, insecure"),
        (changed("ttl 30", "ttl"), f"plugin/kubernetes: {PATH}:10 - Error during parsing: "
         "Wrong argument count or unexpected line ending after 'ttl'"),
        (changed("forward . /etc/resolv.conf", "forward ."), f"plugin/forward: {PATH}:13 - Error during parsing: "
         "Wrong argument count or unexpected line ending after '.'"),
        (changed("forward . /etc/resolv.conf", "forward . dns.example.com"),
         'plugin/forward: not an IP address or file: "dns.example.com"'),
        (changed("loop", "cache 5"), "plugin/cache: this plugin can only be used once per Server Block"),
        (changed("cache 30", "cache 0"), "plugin/cache: cache TTL can not be zero or negative: 0"),
        (USUAL.rstrip()[:-1],
         f"{PATH}:19 - Syntax error: Unexpected token 'loadbalance', expecting '}}'"),
        (changed("max_concurrent 1000\n    }", "max_concurrent 1000"),
         f"plugin/forward: {PATH}:15 - Error during parsing: unknown property 'cache'"),
        (changed("loadbalance\n}", "loadbalance {"), f"{PATH}:19 - Error during parsing: Unexpected EOF"),
        (USUAL + USUAL, "cannot serve dns://.:53 - it is already defined"),
    ],
)  # fmt: skip
def test_a_wrong_corefile_is_refused_in_the_words_of_coredns(corefile, message):
    with pytest.raises(Mistake) as caught:
        configure(PATH, {PATH: corefile}, {})
    assert str(caught.value) == message


def test_a_corefile_is_named_as_in_the_logs_of_real_clusters():
    before_1_33 = """.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30
    loop
    reload
    loadbalance
}
"""
    assert "SHA512 = 591cf328cccc12bc490481273e738df59329c62c0b729d94" in running_configuration(before_1_33)


def test_a_changed_corefile_holds_from_the_next_look_on():
    server = Server()
    server.versions.append((START + 100 * SECOND, USUAL.replace("10.0", "").replace("ttl 30", "ttl 7")))
    server.versions.append((START + 300 * SECOND, changed("loop", "lopp")))
    ttl = {}
    for seconds in (99, 101, 140, 340):
        server.now, server.memory = START + seconds * SECOND, {}
        ttl[seconds] = server.answer("web.shop.svc.cluster.local").answers[0].ttl
    assert ttl == {99: 30, 101: 30, 140: 7, 340: 7}
    lines = [line.partition(" = ")[0] for _, line in CoreDNS(PATH).told(server.site())]
    wrong = f"{PATH}:17 - Error during parsing: Unknown directive 'lopp'"
    assert lines == [
        "[INFO] Reloading", "[INFO] plugin/reload: Running configuration SHA512", "[INFO] Reloading complete",
        "[INFO] Reloading", f"[ERROR] Restart failed: {wrong}",
        f"[ERROR] plugin/reload: Corefile changed but reload failed: {wrong}",
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("corefile", "conf", "end"),
    [
        (USUAL, "nameserver 192.168.0.1", None),
        (USUAL, "nameserver 127.0.0.53", 1),  # systemd-resolved's address, taken over from the machine
        (USUAL, "nameserver 10.96.0.10", 1),  # dnsPolicy: ClusterFirst in its own Pod
        (changed("    loop\n", ""), "nameserver 127.0.0.53", None),
        (changed("forward . /etc/resolv.conf", "forward . 127.0.0.1"), "nameserver 192.168.0.1", 1),
        (changed("loop", "lopp"), "nameserver 192.168.0.1", 1),
        (None, "nameserver 192.168.0.1", 1),
    ],
)
def test_who_does_not_start_says_why(corefile, conf, end):
    files = {"/etc/resolv.conf": conf, **({PATH: corefile} if corefile else {})}
    origin = Origin("registry.k8s.io/coredns/coredns:v1.13.1", ("/coredns", "-conf", PATH))
    program = prepare(Program(), origin, {"KUBE_DNS_SERVICE_HOST": "10.96.0.10"}, files)
    said = [line for _, line in program.logs]
    if end is None:
        assert program.runs_for is None and program.stop_after == 5 * SECOND
        assert program.ports == (53, 8080, 8181, 9153) and said[-2:-1] == ["CoreDNS-1.13.1"]
        return
    assert program.runs_for and program.exit_code == 1
    wanted = "loop" if corefile and "lopp" not in corefile else "Unknown directive" if corefile else "no such file"
    assert wanted in said[-1]


def test_snippets_and_imported_files():
    files = {
        PATH: "(usual) {\n errors\n cache 10\n}\n"
        ".:53 {\n import usual\n import custom/*.override\n}\nimport custom/*.server\n",
        "/etc/coredns/custom/a.override": "hosts {\n 10.0.0.9 nine.test\n}\n",
        "/etc/coredns/custom/b.server": "corp.test:5353 {\n forward . 10.0.0.1\n}\n",
    }
    running = configure(PATH, files, {})
    assert running.keys == (".:53", "corp.test.:5353")
    assert [len(part.chain) for part in running.parts] == [2, 1]
