"""How programs find addresses: /etc/hosts, search domains and ndots, servers that refuse or are silent."""

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime import dns, resolver
from k8slab.programs.runtime.dns import Record, Reply
from k8slab.programs.runtime.exchange import NO_ANSWER, REFUSED, Answer

CONF = "search shop.svc.cluster.local svc.cluster.local cluster.local\nnameserver 10.96.0.10\noptions ndots:5\n"
HOSTS = "127.0.0.1\tlocalhost\n10.244.1.5\tweb-0.web.shop.svc.cluster.local\tweb-0\n"
KNOWN = {
    "web.shop.svc.cluster.local.": "10.96.4.7",
    "api.prod.svc.cluster.local.": "10.96.5.5",
    "example.com.": "1.2.3.4",
}


def server(address, sent):
    question = dns.question_of(sent)
    found = KNOWN.get(question.name)
    if found is None:
        return dns.answer(Reply(dns.NXDOMAIN))
    records = (Record(question.name, "A", 30, found),) if question.type == "A" else ()
    return dns.answer(Reply(dns.NOERROR, records))


def look_up(host, conf=CONF, send=server):
    return resolver.look_up(host, {"/etc/hosts": HOSTS, "/etc/resolv.conf": conf}, send)


def asked(lookup):
    return [query.question.name for query in lookup.queries if query.question.type == "A"]


def test_domains_are_tried_behind_names_with_fewer_dots_than_ndots():
    found = look_up("web")
    assert (found.name, found.addresses, asked(found)) == (
        "web.shop.svc.cluster.local", ("10.96.4.7",), ["web.shop.svc.cluster.local."],
    )  # fmt: skip
    assert asked(look_up("api.prod")) == ["api.prod.shop.svc.cluster.local.", "api.prod.svc.cluster.local."]
    outside = look_up("example.com")
    assert len(outside.queries) == 8 and outside.addresses == ("1.2.3.4",)  # four names, A and AAAA
    assert asked(look_up("example.com.")) == ["example.com."]
    few = CONF.replace("ndots:5", "ndots:1")
    assert asked(look_up("example.com", few)) == ["example.com."]
    assert asked(look_up("api.prod", few)) == [
        "api.prod.",
        "api.prod.shop.svc.cluster.local.",
        "api.prod.svc.cluster.local.",
    ]


def test_hosts_come_first_and_addresses_are_themselves():
    assert look_up("web-0")[:3] == ("web-0", "web-0.web.shop.svc.cluster.local", ("10.244.1.5",))
    assert look_up("10.1.2.3").addresses == ("10.1.2.3",)


def test_nobody_goes_on_to_the_next_domain_without_a_server():
    silent = look_up("web", send=lambda *_: Answer(NO_ANSWER))
    assert (silent.error, silent.took, set(asked(silent))) == (
        resolver.LATER, 10 * SECOND, {"web.shop.svc.cluster.local."},
    )  # fmt: skip
    refused = look_up("web", send=lambda *_: Answer(REFUSED))
    assert (refused.error, refused.took, len(refused.queries)) == (resolver.LATER, 0, 2)
    assert look_up("nope").error == resolver.UNKNOWN


def test_numbers_are_an_address_where_they_fit_into_one():
    assert look_up("127.1").addresses == ("127.0.0.1",)
    found = look_up("300.1")
    assert (found.addresses, found.error) == ((), resolver.UNKNOWN)
