"""Probes and hooks that lead out of their container take the way of all requests."""

import pytest

from k8slab import Lab

TIMED_OUT = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
PODS = """
apiVersion: v1
kind: Pod
metadata: {{name: {name}}}
spec:
  hostNetwork: {machine}
  containers:
  - name: quiet
    image: busybox:1.37
    command: [sleep, infinity]
    readinessProbe: {probe}
    lifecycle: {hooks}
  {others}
---
"""
WEB = "- {name: web, image: 'nginx:1.29'}"
CASES = {
    "sidecar": ("httpGet: {port: 80}", WEB, "false", ""),
    "service": ("tcpSocket: {host: 10.96.0.10, port: 53}", "", "false", ""),
    "own-machine": ("httpGet: {host: 127.0.0.1, port: 10256, path: /healthz}", "", "true", ""),
    # The kubelet asks, and its loopback is the machine's.
    "loopback": (
        *("httpGet: {host: 127.0.0.1, port: 80}", WEB, "false"),
        'Get "http://127.0.0.1:80/": dial tcp 127.0.0.1:80: connect: connection refused',
    ),
    "nobody": ("httpGet: {host: 10.96.0.99, port: 80}", WEB, "false", f'Get "http://10.96.0.99:80/": {TIMED_OUT}'),
    "nobody-tcp": ("tcpSocket: {host: 10.96.0.99, port: 80}", WEB, "false", "dial tcp 10.96.0.99:80: i/o timeout"),
    "no-name": (
        *("httpGet: {host: web.nowhere, port: 80}", WEB, "false"),
        'Get "http://web.nowhere:80/": dial tcp: lookup web.nowhere on 192.168.0.1:53: no such host',
    ),
}


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    for name, (probe, others, machine, _) in CASES.items():
        text = f"{{{probe}, periodSeconds: 2}}"
        lab.apply(PODS.format(name=name, probe=text, others=others, machine=machine, hooks="{}"), echo=False)
    lab.run("20s")
    return lab


@pytest.mark.parametrize("name", CASES)
def test_a_probe_asks_whom_it_names(lab, name):
    trouble = CASES[name][-1]
    (status,) = [one for one in lab.get(f"pod/{name}").status.containerStatuses if one.name == "quiet"]
    assert status.ready == (not trouble)
    events = [event.message for event in lab.list("events") if event.involvedObject.name == name]
    assert not trouble or f"Readiness probe failed: {trouble}" in events


def test_a_probe_notices_that_others_have_changed(lab):
    lab.kubectl("-n kube-system scale deployment coredns --replicas=0", echo=False)
    lab.run("40s")
    assert not lab.get("pod/service").status.containerStatuses[0].ready
    lab.kubectl("-n kube-system scale deployment coredns --replicas=1", echo=False)
    lab.run("40s")
    assert lab.get("pod/service").status.containerStatuses[0].ready


def test_a_hook_asks_whom_it_names(lab):
    hooks = "{{postStart: {{httpGet: {{host: {}, port: 9153, path: /metrics}}}}}}"
    for name, host in (("told", "10.96.0.10"), ("untold", "10.96.0.99")):
        text = PODS.format(name=name, probe="null", others="", machine="false", hooks=hooks.format(host))
        lab.apply(text, echo=False)

    def failed():
        events = [event for event in lab.list("events") if event.reason == "FailedPostStartHook"]
        return [event.involvedObject.name for event in events]

    lab.run("10s")
    assert lab.get("pod/told").status.containerStatuses[0].ready
    assert failed() == []
    lab.run("30s")
    assert failed() == ["untold"]
