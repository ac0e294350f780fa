"""Matching of unknown images to official ones by name: `someone/my-nginx` runs as nginx."""

from __future__ import annotations

import re

from k8slab.containers.images.reference import Reference

SERVERS = {"nginx": "nginx", "httpd": "httpd", "apache": "httpd", "apache2": "httpd", "tomcat": "tomcat"}
DATABASES = {
    **dict.fromkeys("postgres postgresql postgis pgvector timescaledb".split(), "postgres"),
    "mysql": "mysql", "percona": "mysql", "mariadb": "mariadb", "mongo": "mongo", "mongodb": "mongo", "redis": "redis",
    "valkey": "redis", "keydb": "redis", "rabbitmq": "rabbitmq", "memcached": "memcached", "cassandra": "cassandra",
    "zookeeper": "zookeeper", "kafka": "apache/kafka",
}  # fmt: skip
"""Their clients speak languages of their own, so that a plain server cannot stand in for them."""
PORTS = {
    5432: "postgres", 3306: "mysql", 33060: "mysql", 27017: "mongo", 6379: "redis", 5672: "rabbitmq", 15672: "rabbitmq",
    11211: "memcached", 9042: "cassandra", 9092: "apache/kafka", 9093: "apache/kafka",
}  # fmt: skip
"""What listens there, whatever its image is called: `shop/catalogue-db` has its tables, and is a MySQL otherwise."""
SYSTEMS = {name: name for name in "alpine busybox centos debian fedora ubuntu".split()}
TOOLS = frozenset("base bash curl fundamental image jq minimal net slim tools utils wget".split())
"""What names of systems say besides: they begin with a shell, and not with a server."""
KINDS = {**SERVERS, **DATABASES}
"""Words of names, and the official image that each means."""
PLAIN = frozenset(
    "my custom curl web webserver server static html site website page welcome hello demo test testing example sample "
    "simple basic plain image img docker k8s kubernetes kube alpine debian ubuntu centos fedora rhel ubi tutorial "
    "course training lab workshop app db database tools debug with plus the a v c s el pg ha community enterprise "
    "stack standalone".split()
)
"""Words beside these that promise nothing else; `nginx-exporter` and `redis-operator` are other programs."""


def meant(reference: Reference) -> str:
    """The full name of the catalogue's image that a name means; empty where it means none.

    >>> from k8slab.containers.images.reference import parse_reference as read
    >>> meant(read("someone/my-nginx:v1")), meant(read("someone/nginx-exporter"))
    ('docker.io/library/nginx', '')
    >>> meant(read("example.com/base-ubuntu:v0.0.11")), meant(read("someone/ubuntu-app"))
    ('docker.io/library/ubuntu', '')
    """
    words = [word for word in re.split(r"[-_.\d]+", reference.path.rpartition("/")[2].lower()) if word]
    words = [
        word.removeprefix("my") if word.removeprefix("my") in KINDS and word not in KINDS else word for word in words
    ]
    if words and all(word in SYSTEMS or word in TOOLS for word in words):
        return next((_full(SYSTEMS[word]) for word in words if word in SYSTEMS), "")
    found = {KINDS[word] for word in words if word in KINDS}
    others = [word for word in words if word not in KINDS and word not in PLAIN]
    return _full(found.pop()) if len(found) == 1 and not others else ""


def by_ports(ports: frozenset[int]) -> str:
    """The full name of the database that listens on just these ports; empty where none does.

    >>> by_ports(frozenset((3306,))), by_ports(frozenset((6379, 8265)))
    ('docker.io/library/mysql', '')
    """
    names = {PORTS.get(port, "") for port in ports}
    return _full(names.pop()) if len(names) == 1 and "" not in names else ""


def _full(name: str) -> str:
    return f"docker.io/{name}" if "/" in name else f"docker.io/library/{name}"


def is_database(name: str) -> bool:
    """Whether an official image holds a database or something like it, by its full name."""
    return name in map(_full, DATABASES.values())
