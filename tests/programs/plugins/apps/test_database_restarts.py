"""Databases that are started again find what they have kept."""

import re

import pytest

from k8slab import Lab

SERVER = """
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: NAME}
spec:
  serviceName: NAME
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      containers:
      - {name: db, image: IMAGE, env: [{name: VARIABLE, value: pw}], volumeMounts: [{name: kept, mountPath: FOLDER}]}
  volumeClaimTemplates:
  - {metadata: {name: kept}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
"""
SERVERS = {
    "mysql": ("mysql:8.0", "MYSQL_ROOT_PASSWORD", "/var/lib/mysql"),
    "maria": ("mariadb:11.4", "MARIADB_ROOT_PASSWORD", "/var/lib/mysql"),
    "postgres": ("postgres:16", "POSTGRES_PASSWORD", "/var/lib/postgresql/data"),
}


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    text = ""
    for name, (image, variable, folder) in SERVERS.items():
        given = {"NAME": name, "IMAGE": image, "VARIABLE": variable, "FOLDER": folder}
        text += re.sub("NAME|IMAGE|VARIABLE|FOLDER", lambda found, given=given: given[found[0]], SERVER)
    lab.apply(text, echo=False)
    assert lab.run_until_ready("3m")
    lab.run("15s")
    return lab


@pytest.mark.parametrize(
    ("name", "mark", "client", "first", "again"),
    [
        ("mysql", "ibdata1", "mysql -uroot -ppw -e", "Initializing database files", r"(?s)^(?!.*Initializ).*ready for"),
        ("maria", "ibdata1", "mariadb -uroot -ppw -e", "init process done", r"(?s)^(?!.*init process).*ready for"),
        ("postgres", "PG_VERSION", "psql -U postgres -c", "init process complete",
         r"\n\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n\n"),
    ],
)  # fmt: skip
def test_a_new_pod_goes_on_with_the_old_data(lab, name, mark, client, first, again):
    def said(command):
        return lab.kubectl(command, echo=False).stdout

    assert first in said(f"logs {name}-0")
    assert mark in said(f"exec {name}-0 -- ls {SERVERS[name][2]}").split()  # though nobody has asked it anything
    said(f"exec {name}-0 -- {client} 'create database kept'")
    said(f"delete pod {name}-0")
    assert lab.run_until_ready("1m")
    lab.run("4s")  # it need not begin anew
    assert re.search(again, "\n" + said(f"logs {name}-0"))
    assert lab.kubectl(f"exec {name}-0 -- {client} 'drop database kept'", echo=False).exit_code == 0
