"""Host ports, which the CNI plugin portmap maps by address, port and protocol."""

import json

from k8slab import Lab


def test_pods_share_a_host_port_on_different_addresses_and_protocols():
    lab = Lab(workers=1)
    address = lab.get("node/worker-1").status.addresses[0].address
    ports = {"udp": {"protocol": "UDP"}, "inner": {"hostIP": "127.0.0.1"}, "outer": {"hostIP": address}}
    for name, port in ports.items():
        container = {"name": name, "image": "traefik/whoami", "ports": [{"containerPort": 80, "hostPort": 81, **port}]}
        overrides = json.dumps({"spec": {"containers": [container]}})
        lab.kubectl(["run", name, "--image=traefik/whoami", "--overrides", overrides], echo=False)
    lab.run("20s")
    for node, host, pod in (
        ("worker-1", "localhost", "inner"),
        ("worker-1", address, "outer"),
        ("control-plane-1", address, "outer"),
    ):
        assert f"Hostname: {pod}" in lab.node(node).sh(f"curl -s {host}:81", echo=False).stdout
