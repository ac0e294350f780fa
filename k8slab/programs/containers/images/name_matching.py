"""Matching of unknown images to official ones by name: `someone/my-nginx` runs as nginx."""

from __future__ import annotations

import re

from k8slab.programs.containers.images.reference import Reference
from k8slab.programs.runtime.registry import plugins

SERVERS = {"nginx": "nginx", "httpd": "httpd", "apache": "httpd", "apache2": "httpd", "tomcat": "tomcat"}
SYSTEMS = {name: name for name in "alpine busybox centos debian fedora ubuntu".split()}
TOOLS = frozenset("base bash curl fundamental image jq minimal net slim tools utils wget".split())
"""Extra words in the name of an OS image that still imply a shell, not a server."""
PLAIN = frozenset(
    "my custom curl web webserver server static html site website page welcome hello demo test testing example sample "
    "simple basic plain image img docker k8s kubernetes kube alpine debian ubuntu centos fedora rhel ubi tutorial "
    "course training lab workshop app db database tools debug with plus the a v c s el pg ha community enterprise "
    "stack standalone".split()
)
"""Extra words that do not change the program; `nginx-exporter` and `redis-operator` are different programs."""


def meant(reference: Reference) -> str:
    """Return the full name of the catalogue image that a name suggests, or an empty string.

    >>> from k8slab.programs.containers.images.reference import parse_reference as read
    >>> meant(read("someone/my-nginx:v1")), meant(read("someone/nginx-exporter"))
    ('docker.io/library/nginx', '')
    >>> meant(read("example.com/base-ubuntu:v0.0.11")), meant(read("someone/ubuntu-app"))
    ('docker.io/library/ubuntu', '')
    """
    kinds = {**SERVERS, **plugins().image_words}
    words = [word for word in re.split(r"[-_.\d]+", reference.path.rpartition("/")[2].lower()) if word]
    words = [
        word.removeprefix("my") if word.removeprefix("my") in kinds and word not in kinds else word for word in words
    ]
    if words and all(word in SYSTEMS or word in TOOLS for word in words):
        return next((_full(SYSTEMS[word]) for word in words if word in SYSTEMS), "")
    found = {kinds[word] for word in words if word in kinds}
    others = [word for word in words if word not in kinds and word not in PLAIN]
    return _full(found.pop()) if len(found) == 1 and not others else ""


def by_ports(ports: frozenset[int]) -> str:
    """Return the full name of the database that listens on exactly these ports, or an empty string.

    >>> by_ports(frozenset((3306,))), by_ports(frozenset((6379, 8265)))
    ('docker.io/library/mysql', '')
    """
    names = {plugins().image_ports.get(port, "") for port in ports}
    return _full(names.pop()) if len(names) == 1 and "" not in names else ""


def _full(name: str) -> str:
    return f"docker.io/{name}" if "/" in name else f"docker.io/library/{name}"


def is_database(name: str) -> bool:
    """Return whether an official image, given by its full name, is a database or similar service."""
    return name in map(_full, plugins().image_words.values())
