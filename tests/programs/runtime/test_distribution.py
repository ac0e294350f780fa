"""What images say of the distribution that they are built on, as the real ones do."""

import pytest

from k8slab.programs.runtime.distribution import files_of


def told(image, busybox=False, apk=False):
    lines = files_of(image, busybox, apk)["/etc/os-release"].splitlines()
    return {name: value.strip('"') for name, _, value in (line.partition("=") for line in lines)}


@pytest.mark.parametrize(
    ("image", "name", "version"),
    [
        ("ubuntu:16.04", "Ubuntu 16.04.7 LTS", "16.04.7 LTS (Xenial Xerus)"),
        ("ubuntu:focal", "Ubuntu 20.04.6 LTS", "20.04.6 LTS (Focal Fossa)"),
        ("ubuntu", "Ubuntu 24.04.3 LTS", "24.04.3 LTS (Noble Numbat)"),
        ("ubuntu:25.04", "Ubuntu 25.04", "25.04 (Plucky Puffin)"),
        ("debian:9", "Debian GNU/Linux 9 (stretch)", "9 (stretch)"),
        ("nginx:1.14.2", "Debian GNU/Linux 9 (stretch)", "9 (stretch)"),
        ("nginx:1.19", "Debian GNU/Linux 10 (buster)", "10 (buster)"),
        ("nginx:1.23", "Debian GNU/Linux 11 (bullseye)", "11 (bullseye)"),
        ("nginx:1.27", "Debian GNU/Linux 12 (bookworm)", "12 (bookworm)"),
        ("nginx", "Debian GNU/Linux 13 (trixie)", "13 (trixie)"),
        ("centos:7", "CentOS Linux 7 (Core)", "7 (Core)"),
        ("centos:8", "CentOS Linux 8", "8"),
        ("rockylinux:9", "Rocky Linux 9.3 (Blue Onyx)", "9.3 (Blue Onyx)"),
        ("fedora", "Fedora Linux 43 (Container Image)", "43 (Forty Three)"),
        ("amazonlinux:2", "Amazon Linux 2", "2"),
    ],
)
def test_its_name_and_version(image, name, version):
    found = told(image)
    assert (found["PRETTY_NAME"], found["VERSION"]) == (name, version)


def test_alpine_tells_its_last_point_release():
    found = told("alpine:3.12", busybox=True, apk=True)
    assert (found["PRETTY_NAME"], found["VERSION_ID"]) == ("Alpine Linux v3.12", "3.12.12")
