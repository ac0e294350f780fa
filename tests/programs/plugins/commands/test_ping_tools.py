"""What mtr, fping, nping and curl's telnet say of hosts and ports that answer, refuse or are not there."""

import pytest

from k8slab.programs.plugins.commands.network.curl import curl
from k8slab.programs.plugins.commands.network.mtr import fping, mtr, nping
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.packages import commands_of, packages_of
from tests.programs.runtime.sandbox import Sandbox


def world(query):
    """`web` listens on port 80, `lost` answers nothing."""
    names = {"web": "10.96.0.7", "lost": "10.96.0.8"}
    if isinstance(query, queries.AddressOf):
        return names.get(query.host, query.host if query.host in names.values() else "")
    host, port = query.host, query.port
    return (-2 if host in ("lost", "10.96.0.8") else 200 if port == 80 else 0), ""


def said(command, line):
    return Sandbox(world=world).run(command, *line.split())


def test_mtr_reports_the_way():
    code, output = said(mtr, "mtr -r -c 5 web")
    lines = output.splitlines()
    assert code == 0
    assert lines[1] == "HOST: web-1                       Loss%   Snt   Last   Avg  Best  Wrst StDev"
    assert lines[-1] == "  2.|-- 10.96.0.7                  0.0%     5    0.1   0.1   0.1   0.1   0.0"
    assert said(mtr, "mtr --report -c 5 lost")[1].splitlines()[-1] == (
        "  2.|-- ???                       100.0     5    0.0   0.0   0.0   0.0   0.0"
    )


def test_fping_tells_who_is_alive():
    assert said(fping, "fping web lost") == (1, "web is alive\nlost is unreachable\n")
    assert said(fping, "fping -a web lost") == (1, "web\n")
    assert said(fping, "fping nosuch") == (2, "nosuch: Name does not resolve\n")
    assert said(fping, "fping -q -c 2 web")[1].startswith("web : xmt/rcv/%loss = 2/2/0%, min/avg/max = ")


@pytest.mark.parametrize(("port", "reached"), [(80, 2), (81, 0)])
def test_nping_counts_connections(port, reached):
    output = said(nping, f"nping --tcp-connect -c 2 -p {port} web")[1]
    assert f"TCP connection attempts: 2 | Successful connections: {reached} | Failed: {2 - reached}" in output
    assert output.count("completed") == reached and output.count("Connection refused") == 2 - reached


def test_curl_connects_to_a_port():
    resolved = "* Host web:80 was resolved.\n* IPv4: 10.96.0.7\n"
    connected = resolved + "*   Trying 10.96.0.7:80...\n* Connected to web (10.96.0.7) port 80\n"
    assert said(curl, "curl -v telnet://web:80") == (None, connected)
    assert said(curl, "curl -v -m 3 telnet://web:80") == (28, connected + "curl: (28) Time-out\n")
    code, output = said(curl, "curl telnet://web:81")
    assert code == 7 and output.startswith("curl: (7) Failed to connect to web port 81")
    assert said(curl, "curl telnet://nosuch:80") == (6, "curl: (6) Could not resolve host: nosuch\n")


def test_netshoot_has_them():
    assert {"mtr", "fping", "nping"} <= commands_of(packages_of("docker.io/nicolaka/netshoot")).keys()
