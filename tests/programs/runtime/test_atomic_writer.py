"""The links that the kubelet makes in volumes of ConfigMaps and Secrets, as `ls` shows them."""

import re

import pytest

from k8slab import Lab

POD = """
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - name: web
    image: busybox
    command: [sleep, infinity]
    volumeMounts:
    - {name: config, mountPath: /etc/config}
    - {name: config, mountPath: /etc/one, subPath: size}
  volumes:
  - {name: config, configMap: {name: web}}
"""


@pytest.fixture(scope="module")
def lab():
    lab = Lab()
    lab.kubectl("create configmap web --from-literal=colour=blue --from-literal=size=3", echo=False)
    lab.apply(POD)
    assert lab.run_until_ready("1m")
    return lab


def said(lab, script):
    return lab.kubectl(f"exec web -- sh -c '{script}'", echo=False).text


def rows(text):
    """Rights, size and name of each row."""
    return [(row.split()[0], row.split()[4], " ".join(row.split()[8:])) for row in text.splitlines()[1:]]


def test_keys_are_links_into_a_directory_with_a_date(lab):
    hidden = rows(said(lab, "ls -la /etc/config"))
    made = hidden[2][2]
    assert re.fullmatch(r"\.\.2026_01_01_00_00_\d\d\.\d+", made)
    assert hidden[2:] == [
        ("drwxr-xr-x", "4096", made),
        ("lrwxrwxrwx", str(len(made)), f"..data -> {made}"),
        ("lrwxrwxrwx", "13", "colour -> ..data/colour"),
        ("lrwxrwxrwx", "11", "size -> ..data/size"),
    ]
    assert rows(said(lab, "ls -l /etc/config")) == hidden[4:]
    assert said(lab, "ls /etc/config").split() == ["colour", "size"]


def test_files_are_read_through_the_links(lab):
    assert rows(said(lab, "ls -l /etc/config/..data/")) == [("-rw-r--r--", "4", "colour"), ("-rw-r--r--", "1", "size")]
    assert said(lab, "cat /etc/config/..data/colour /etc/config/colour") == "blueblue"


def test_a_single_file_is_no_link(lab):
    assert said(lab, "ls -l /etc/one").startswith("-rw-r--r--")


def test_another_directory_holds_what_was_changed(lab):
    before = said(lab, "ls -a /etc/config").split()[2]
    lab.kubectl("""patch configmap web -p '{"data":{"size":"4"}}'""", echo=False)
    lab.run("3m")
    after = said(lab, "ls -a /etc/config").split()[2]
    assert after > before
    assert said(lab, f"cat /etc/config/{after}/size") == "4"
