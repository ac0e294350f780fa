"""Cards, addresses and connections, as lessons on the network of Pods look for them."""

import json
import re
import shlex

import pytest

from tests.programs.plugins.commands.test_workshop_commands import SLEEP, sh, start

PLAIN = "server { listen 80; %s location / { return 200 ok; } }"


@pytest.fixture(scope="module")
def tools():
    return start("nicolaka/netshoot", command=SLEEP, securityContext={"capabilities": {"add": ["NET_ADMIN"]}})


def test_a_pods_card_names_its_other_end_on_the_machine(tools):
    number = sh(tools, "cat /sys/class/net/eth0/iflink").stdout.strip()
    assert f"eth0@if{number}:" in sh(tools, "ip link").stdout
    assert re.search(rf"^{number}: veth\w+@if2:", tools.node("worker-1").sh("ip link").stdout, re.M)


def test_the_size_of_packets_can_be_set(tools):
    said = sh(tools.fork(), "ip link set lo mtu 1400; ip link show lo; ifconfig lo; cat /sys/class/net/lo/mtu").stdout
    assert said.count("1400") == 3 and "65536" not in said


def test_conntrack_has_the_kubelets_connection_and_tells_of_new_ones(tools):
    lab = tools.fork()
    assert re.search(r"ESTABLISHED .* dport=6443 ", lab.node("worker-1").sh("conntrack -L").stdout)
    lab.kubectl("run web --image=nginx --port=80 --expose", echo=False)
    lab.kubectl("run asks --image=busybox -- sh -c 'while true; do wget -qO- web; sleep 5; done'", echo=False)
    lab.run("30s")
    assert re.search(r"\[NEW\] tcp .* dport=80 ", lab.node("worker-1").sh("conntrack -E").stdout)


@pytest.mark.parametrize(("more", "answer"), [("", ""), ("listen [::]:80;", "ok")])
def test_alpines_wget_asks_localhost_over_ipv6_only(more, answer):
    lab = start("nginx:alpine")
    sh(lab, f'echo "{PLAIN % more}" > /etc/nginx/conf.d/default.conf; nginx -s reload')
    assert [sh(lab, line).stdout for line in ("wget -qO- 127.0.0.1", "curl -s localhost")] == ["ok", "ok"]
    result = sh(lab, "wget -qO- localhost")
    assert (result.stdout, "Connection refused" in result.stderr) == (answer, not answer)
    assert (":::80" in sh(lab, "netstat -lnt").stdout) == bool(more)


def test_redis_hangs_up_on_a_browser(tools):
    lab = tools.fork()
    lab.kubectl("run redis --image=redis --port=6379 --expose", echo=False)
    lab.run("30s")
    assert sh(lab, "curl -s redis:6379").exit_code == 52


def test_the_busybox_of_old_tutorials_uses_the_search_list():
    lab = start("gcr.io/google-containers/busybox", command=SLEEP)
    assert "10.96.0.1 kubernetes.default.svc.cluster.local" in sh(lab, "nslookup kubernetes.default").stdout


def test_a_name_of_coredns_hosts_does_not_fall_through_for_its_other_family(tools):
    lab = tools.fork()
    text = lab.get("configmap/coredns", namespace="kube-system").data["Corefile"]
    text = text.replace("    ready\n", "    ready\n    hosts {\n192.168.1.100 old.internal\nfallthrough\n}\n")
    lab.kubectl(
        "-n kube-system patch cm coredns -p " + shlex.quote(json.dumps({"data": {"Corefile": text}})), echo=False
    )
    lab.run("150s")
    assert sh(lab, "dig +short old.internal").stdout == "192.168.1.100\n"
    assert "status: NOERROR" in sh(lab, "dig AAAA old.internal").stdout


def test_nft_lists_what_is_asked_for(tools):
    machine = tools.node("worker-1")
    lines = machine.sh("nft list chain ip filter OUTPUT").stdout.splitlines()
    assert (lines[:2], lines[-2:]) == (["table ip filter {", "\tchain OUTPUT {"], ["\t}", "}"])
    assert sum("chain " in line for line in lines) == 1
    assert machine.sh("nft list chain ip filter nope").exit_code == 1


def test_dig_shows_each_name_that_it_searches(tools):
    said = sh(tools, "dig +showsearch example.com").stdout
    ends = [".default.svc.cluster.local.", ".svc.cluster.local.", ".cluster.local.", "."]
    assert re.findall(r"^;example.com(\S+)", said, re.M) == ends
    assert sh(tools, "dig +search example.com").stdout.count("QUESTION SECTION") == 1


@pytest.mark.parametrize("policy", ["Local", "Cluster"])
def test_a_pod_keeps_its_address_at_its_machines_port_under_the_policy_local(tools, policy):
    lab = tools.fork()
    lab.kubectl("run who --image=traefik/whoami --port=80 --expose", echo=False)
    ports = [{"port": 80, "nodePort": 30080}]
    lab.patch("service/who", {"spec": {"type": "NodePort", "externalTrafficPolicy": policy, "ports": ports}})
    lab.run("30s")
    own = lab.get("pod/p").status
    seen = own.podIP if policy == "Local" else own.hostIP
    assert f"RemoteAddr: {seen}:" in sh(lab, f"curl -s {own.hostIP}:30080").stdout
