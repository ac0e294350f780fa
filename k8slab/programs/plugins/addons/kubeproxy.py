"""The kube-proxy process: its mode and its log. `k8slab.engine.network.proxy` has its rules."""

from __future__ import annotations

import json
from dataclasses import dataclass

from k8slab.programs.machine.proxy_mode import mode_of
from k8slab.programs.runtime import node_queries, queries
from k8slab.programs.runtime.exchange import OTHER, REFUSED, Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin, klogged
from k8slab.programs.runtime.plugin import Env, Files
from k8slab.programs.runtime.program import Program

CONFIG = "/var/lib/kube-proxy/config.conf"
LOG = """
I0 server_linux.go:53] "Using {mode} proxy"
I100 shared_informer.go:370] "Waiting for caches to sync"
I200 shared_informer.go:377] "Caches are synced"
I200 server.go:218] "Successfully retrieved NodeIPs" NodeIPs=["{address}"]
I205 conntrack.go:57] "Setting nf_conntrack_max" nfConntrackMax=131072
E210 server.go:255] "Kube-proxy configuration may be incomplete or incorrect" err="nodePortAddresses is unset; \
NodePort connections will be accepted on all local IPs. Consider using `--nodeport-addresses primary`"
I230 server.go:264] "kube-proxy running in single-stack mode" ipFamily="IPv4"
I230 server_linux.go:136] "Using {mode} Proxier"
I235 server.go:529] "Version info" version="{version}"
I235 server.go:531] "Golang settings" GOGC="" GOMAXPROCS="" GOTRACEBACK=""
I240 config.go:200] "Starting service config controller"
I240 config.go:106] "Starting endpoint slice config controller"
I240 config.go:403] "Starting serviceCIDR config controller"
I240 config.go:309] "Starting node config controller"
I340 shared_informer.go:356] "Caches are synced" controller="node config"
I340 shared_informer.go:356] "Caches are synced" controller="endpoint slice config"
I340 shared_informer.go:356] "Caches are synced" controller="serviceCIDR config"
I340 shared_informer.go:356] "Caches are synced" controller="service config"
"""
"""The startup log, in the format that `klogged` takes."""


@dataclass(frozen=True)
class KubeProxy:
    """A running kube-proxy.

    Args:
        origin: image and command line.
    """

    origin: Origin

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer an HTTP request with the page from the node's proxy state."""
        if request.protocol != "http":
            return Answer(OTHER)
        answer: Answer = site.ask(queries.ProxyPage(request)) if site.ask is not None else Answer(REFUSED)
        return answer

    def told(self, site: Site) -> list[tuple[int, str]]:
        """Return the log lines since the start, as (Unix microseconds, line)."""
        path = self.origin.option("config") or CONFIG
        text = site.versions(path)[0][1] if site.versions is not None else site.files.get(path)
        facts = json.loads(site.ask(node_queries.NodeFacts())) if site.ask is not None else {}
        values = {
            "mode": mode_of(self.origin.argv, text or ""), "address": facts.get("address", ""),
            "version": self.origin.tag,
        }  # fmt: skip
        return klogged(LOG.strip().format(**values).splitlines(), site.started, site.wall)


def prepare(program: Program, origin: Origin, env: Env, files: Files) -> Program | None:
    """Return the program with its server."""
    return program.but(server=KubeProxy(origin))
