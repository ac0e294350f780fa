"""Test records in databases. They are written and read with each database's own client, through ``kubectl exec``."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from shlex import quote
from typing import TYPE_CHECKING, NamedTuple

from k8slab.explain.analysis.behaviour.requests import worker_of
from k8slab.explain.analysis.behaviour.stored_data import processes
from k8slab.explain.analysis.observer import Subject
from k8slab.explain.analysis.volumes import Mounted, covering
from k8slab.programs.containers.images import Image
from k8slab.programs.containers.images.state import state_of
from k8slab.programs.containers.images.variables import variables
from k8slab.programs.runtime.mounts import mount_of

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.kube.api.core_v1 import Container, Pod
    from k8slab.programs.containers.process import Process


class Client(NamedTuple):
    """A database's client command, its arguments that write ``RECORD`` and read all records, and the data directory.

    The simulated server stores a record ``depth`` levels below that directory.
    """

    command: str
    write: str
    read: str
    directory: str
    depth: int = 1


_CLIENTS = {
    "redis": Client("redis-cli -c", "sadd k8slab_chaos RECORD", "smembers k8slab_chaos", "/data"),
    "postgres": Client(
        'U="${POSTGRES_USER:-${POSTGRESQL_USERNAME:-postgres}}"; '
        'PGPASSWORD="${POSTGRES_PASSWORD:-$POSTGRESQL_PASSWORD}" '
        'psql -U "$U" -d "${POSTGRES_DB:-${POSTGRES_DATABASE:-${POSTGRESQL_DATABASE:-postgres}}}"',
        """-c "create table if not exists k8slab_chaos (id text); insert into k8slab_chaos values ('RECORD')" """,
        '-c "select id from k8slab_chaos"',
        "/var/lib/postgresql/data",
        depth=2,
    ),
    "mysql": Client(
        'D="${MYSQL_DATABASE:-${MARIADB_DATABASE:-k8slab}}"; U=root; '
        'P="${MYSQL_ROOT_PASSWORD:-$MARIADB_ROOT_PASSWORD}"; '
        '[ -n "$P" ] || { U="${MYSQL_USER:-${MARIADB_USER:-root}}"; P="${MYSQL_PASSWORD:-$MARIADB_PASSWORD}"; }; '
        'MYSQL_PWD="$P" $(command -v mariadb || echo mysql) -u "$U"',
        '-e "create database if not exists $D; use $D; create table if not exists k8slab_chaos (id text); '
        """insert into k8slab_chaos values ('RECORD')" """,
        '-e "select id from $D.k8slab_chaos"',
        "/var/lib/mysql",
        depth=2,
    ),
    "mongo": Client(
        '[ -z "$MONGO_INITDB_ROOT_USERNAME" ] || set -- -u "$MONGO_INITDB_ROOT_USERNAME" '
        '-p "$MONGO_INITDB_ROOT_PASSWORD" --authenticationDatabase admin; '
        '$(command -v mongosh || echo mongo) --quiet "$@"',
        """--eval 'db.k8slab_chaos.insertOne({id: "RECORD"})'""",
        "--eval 'db.k8slab_chaos.find()'",
        "/data/db",
    ),
    "cassandra": Client(
        "cqlsh",
        """-e "create keyspace if not exists k8slab with replication = {'class': 'SimpleStrategy', """
        "'replication_factor': 3}; create table if not exists k8slab.chaos (id text primary key); "
        """insert into k8slab.chaos (id) values ('RECORD')" """,
        '-e "select id from k8slab.chaos"',
        "/var/lib/cassandra",
        depth=2,
    ),
}
#: The settings of a data directory that the simulated servers ignore.
_DIRECTORY = re.compile(r"""(?im)(?:^\s*|[ -])(?:datadir|dbpath|data_directory|(?-i:-D))[\s=:"']+([/$][^\s"';]*)""")
_RECORD = re.compile(r"chaos-record-\d+")


class Database(NamedTuple):
    """The database server in a workload's Pods.

    Attributes:
        client: its client. Without one, the database is reported as not tested.
        volumes: the directories that its image declares with `VOLUME`.
        defaults: the values of its image's variables, which can name a data directory inside such a volume.
    """

    container: str
    client: Client | None
    volumes: tuple[str, ...] = ()
    defaults: tuple[str, ...] = ()

    def write(self, lab: Subject, pod: Pod, number: int) -> str:
        """Try to write a record in a Pod, and return the record. A read-only replica refuses it."""
        record = f"chaos-record-{number}"
        if self.client:
            self._run(lab, pod, f"{self.client.command} {self.client.write.replace('RECORD', record)}")
        return record

    def read(self, lab: Subject, pods: list[Pod]) -> Counter[str]:
        """Return the number of Pods that have each record."""
        if self.client is None:
            return Counter()
        outputs = (self._run(lab, pod, f"{self.client.command} {self.client.read}") for pod in pods)
        return Counter(record for text in outputs for record in dict.fromkeys(_RECORD.findall(text)))

    def location(self, cluster: Cluster, pod: Pod) -> tuple[str, str]:
        """Return the file in which a Pod has stored the records, or "" if there is none, and where a volume belongs."""
        own = [process for spec, process in processes(cluster, pod) if spec.name == self.container]
        paths = [path for one in own for _time, path, text in one.outside if _RECORD.search(text or "")]
        if self.client is None or not paths:
            return "", self.client.directory if self.client else ""
        directory = paths[-1].rsplit("/", self.client.depth)[0]
        above = (one for one in self.volumes if directory in self.defaults and directory.startswith(f"{one}/"))
        return paths[-1], next(above, directory)

    def shadowed(self, mounts: list[Mounted], directory: str) -> Mounted | None:
        """Return the mount above a data directory that the image declares as a `VOLUME`, or None.

        containerd mounts an anonymous volume there, which the lab does not simulate.
        """
        mount = covering(mounts, directory) if self.client and directory in self.volumes else None
        return mount if mount and mount.keeps_data and mount.path.rstrip("/") != directory else None

    def _run(self, lab: Subject, pod: Pod, script: str) -> str:
        where = ["-n", pod.metadata.namespace or "", pod.metadata.name or "", "-c", self.container]
        return str(lab.kubectl(["exec", *where, "--", "sh", "-c", script], echo=False).stdout)


def find_database(cluster: Cluster, pod: Pod) -> Database | None:
    """Return the database server that a Pod runs, or None. A container that only uses a client does not count."""
    for spec, process in processes(cluster, pod):
        program, ports = process.program, list(process.bound(cluster.clock.now))
        containers = worker_of(cluster, pod).containers
        image = next((one.image for one in containers if one.name == spec.name), None) or Image()
        name = program.server if isinstance(program.server, str) else ""
        is_serving = (ports or program.stand_in) and ports != [26379]  # 26379 is Redis Sentinel
        if is_serving and state_of(spec.image, image) == "database":
            # Bitnami's images have other clients and data directories than the official ones.
            client = None if program.stand_in or "bitnami" in spec.image else _CLIENTS.get(name)
            client = client._replace(directory=image.volumes[0]) if client and image.volumes else client
            client = None if client and _writes_elsewhere(spec, process, client.directory) else client
            if client and name == "redis":
                login = "".join(f" -a {quote(one)}" for one in [*_redis_passwords(cluster, spec, process)][:1])
                client = client._replace(command=f"{client.command} -p {ports[0]}{login}")
            return Database(spec.name, client, image.volumes, tuple(variables(image, spec.image).values()))
    return None


def _writes_elsewhere(spec: Container, process: Process, directory: str) -> bool:
    """Return whether a setting may put the real server's data on another volume than the simulated server's."""
    line, mounts = " ".join((*(spec.command or ()), *(spec.args or ()))), process.mounts
    files = (str(text) for path, text in process.files.items() if path.endswith((".cnf", ".conf", ".yaml", ".yml")))
    named = (path for text in (line, *files) for path in _DIRECTORY.findall(text))
    return any("$" in path or mount_of(mounts, path) != mount_of(mounts, directory) for path in named)


def _redis_passwords(cluster: Cluster, spec: Container, process: Process) -> Iterator[str]:
    line, files = " ".join((*(spec.command or ()), *(spec.args or ()))), process.files_at(cluster.clock.now)
    for text in (line, *(files.get(word, "") for word in line.split())):
        for word in re.findall(r"""(?m)(?:^|--)requirepass\s+["']?(\$\(cat \S+\)|[^\s"']+)""", text):
            if word.startswith("$(cat "):
                yield files.get(word[6:-1], "").strip()
            else:
                yield re.sub(r"\$[({]?(\w+)[)}]?", lambda found: process.env.get(found[1], found[0]), word)
    yield from filter(None, [process.env.get("REDIS_PASSWORD")])
