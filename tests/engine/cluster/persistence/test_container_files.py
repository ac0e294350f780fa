"""What was written into a server's container is there when its lab is opened from the state."""

import pytest

from k8slab import Lab
from tests.programs.containers.scenes import Scene, container, mounts

PAGES = "/usr/share/nginx/html"
SITE = 'echo "server { listen 81; return 200 moved; }" > /etc/nginx/conf.d/default.conf'
PSQL, MYSQL = "psql -U postgres -qtAc", "MYSQL_PWD=x mysql -Ne"


def database(image, variable, **more):
    return container(image, env=[{"name": variable, "value": "x"}], **more)


CASES = {
    "page": (container("nginx"), f"echo hello > {PAGES}/index.html", "curl -s localhost", "hello\n"),
    "page in a volume": (
        container("nginx", **mounts(pages=PAGES)), f"echo hello > {PAGES}/index.html", "curl -s localhost", "hello\n",
    ),
    "removed page": (container("nginx"), f"rm {PAGES}/index.html", f"ls {PAGES}", "50x.html\n"),
    "mode": (container("nginx"), "touch /a; chmod 600 /a", "stat -c %a /a", "600\n"),
    "reloaded": (container("nginx"), f"{SITE}; nginx -s reload", "curl -s localhost:81", "moved"),
    "not reloaded": (container("nginx"), SITE, "curl -s localhost:81; echo $?", "7\n"),
    "keys": (container("redis"), "redis-cli set a 1", "redis-cli get a", "1\n"),
    "rows": (
        database("postgres", "POSTGRES_PASSWORD"),
        f'{PSQL} "create table t(a int); insert into t values (4)"', f'{PSQL} "select a from t"', "4\n",
    ),
    "rows in a volume": (
        database("mysql:8", "MYSQL_ROOT_PASSWORD", **mounts(data="/var/lib/mysql")),
        f'{MYSQL} "create database s; create table s.t(a int); insert into s.t values (5)"',
        f'{MYSQL} "select a from s.t"', "5\n",
    ),
}  # fmt: skip


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize("name", CASES)
def test_it_is_there_after_each_of_two_openings(name, tmp_path, monkeypatch):
    described, writing, reading, expected = CASES[name]
    scene = Scene(described)
    scene.lab.run("1m")
    scene.sh(writing)
    monkeypatch.setattr("k8slab.engine.cluster.persistence.savedlab.SIMULATION", 0)  # as a later release opens it
    for _ in range(2):
        scene.lab.save(tmp_path / "lab")
        scene.lab = Lab.load(tmp_path / "lab")
        assert scene.sh(reading) == expected
        scene.lab.run("5s")
    assert scene.restarts() == "0"
