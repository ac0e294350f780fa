"""What redis keeps over restarts, and what ends a database at its start, as in redis 8, PostgreSQL 17, MySQL 9."""

import json

import pytest

from k8slab import Lab

PASSWORDS = [{"name": name, "value": "pw"} for name in ("POSTGRES_PASSWORD", "MYSQL_ROOT_PASSWORD")]
SCRIPTS = "/docker-entrypoint-initdb.d"


@pytest.fixture
def lab():
    return Lab(workers=1)


def start(lab, image, folder="/data", files=None, name="p", **container):
    """A new Pod on the directory of the one before; `files` are mounted at their paths."""
    lab.kubectl(f"delete pod {name} --ignore-not-found", echo=False)
    texts = {path.rpartition("/")[2]: text for path, text in (files or {}).items()}
    mounts = [{"name": "files", "mountPath": path, "subPath": path.rpartition("/")[2]} for path in files or ()]
    mounts += [{"name": "kept", "mountPath": folder}]
    volumes = [{"name": "files", "configMap": {"name": name}}, {"name": "kept", "hostPath": {"path": f"/{name}"}}]
    spec = {"containers": [{"name": "c", "image": image, "env": PASSWORDS, "volumeMounts": mounts, **container}]}
    for kind, more in (("ConfigMap", {"data": texts}), ("Pod", {"spec": {**spec, "volumes": volumes}})):
        lab.apply(json.dumps({"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, **more}), echo=False)
    lab.run("60s")


def run(lab, script, name="p"):
    return lab.kubectl(f"exec {name} -- sh -c '{script}'", echo=False).stdout


def test_keys_outlast_several_restarts_of_a_redis_with_arguments(lab):
    for count in (1, 2, 3, 4):
        start(lab, "redis:8", args=["--appendonly", "yes"])
        assert run(lab, "redis-cli incr starts; ls /data") == f"{count}\nappendonlydir\n"
    assert "DB loaded from append only file" in lab.kubectl("logs p", echo=False).stdout


def test_without_save_points_only_what_was_saved_is_kept(lab):
    start(lab, "redis:8", args=["--save", ""])
    assert run(lab, "redis-cli set a 1; redis-cli save; ls /data; redis-cli set a 2") == "OK\nOK\ndump.rdb\nOK\n"
    start(lab, "redis:8")
    assert run(lab, "redis-cli get a") == "1\n"
    assert "keys loaded: 1," in lab.kubectl("logs p", echo=False).stdout


def test_shutdown_nosave_forgets_the_changes(lab):
    start(lab, "redis:8")
    run(lab, "redis-cli set a 1; redis-cli save; redis-cli set a 2; redis-cli shutdown nosave")
    lab.run("30s")
    assert run(lab, "redis-cli get a") == "1\n"


def test_a_read_only_root_takes_no_snapshot(lab):
    start(lab, "redis:8", "/elsewhere", securityContext={"readOnlyRootFilesystem": True})
    assert run(lab, "redis-cli set a 1; redis-cli save; redis-cli get a; ls /data") == "OK\nERR\n\n1\n"
    assert run(lab, "redis-cli bgsave; redis-cli set a 2").startswith("Background saving started\nMISCONF Redis is")
    assert "for saving: Read-only file system" in lab.kubectl("logs p", echo=False).stdout


@pytest.mark.parametrize(
    ("text", "line", "said"),
    [
        ('rename-command FLUSHALL ""', "redis-cli flushall", "ERR unknown command 'flushall'"),
        ("user default off", "redis-cli ping", "NOAUTH"),
        ("user a on >b ~a:* +@all", "redis-cli --user a --pass b get c", "NOPERM No permissions to access a key"),
        ("", "redis-cli config set dir /tmp", "ERR CONFIG SET failed (possibly related to argument 'dir') - can't"),
        ("", "redis-cli config set timeout 5 hz 20; redis-cli config get timeout", "OK\ntimeout\n5\n"),
        ("", "redis-cli -e get; echo $?; redis-cli --host a ping; echo $?", "1\n1\n"),
    ],
)
def test_redis_obeys_its_configuration(lab, text, line, said):
    start(lab, "redis:8", files={"/etc/redis.conf": text + "\n"}, args=["/etc/redis.conf"])
    assert run(lab, line).startswith(said)


@pytest.mark.parametrize(
    ("option", "said"), [(["--bind", "127.0.0.1"], "1\n"), (["--protected-mode", "yes"], "DENIED")]
)
def test_redis_that_is_for_its_own_pod_alone(lab, option, said):
    start(lab, "redis:8", args=option)
    start(lab, "redis:8", name="r")
    assert run(lab, "redis-cli ping") == "PONG\n"
    assert run(lab, f"redis-cli -h {run(lab, 'hostname -i').strip()} ping; echo $?", "r").startswith(said)


def test_a_master_that_comes_back_has_its_replicas(lab):
    script = "[ $HOSTNAME = r-0 ] && exec redis-server; exec redis-server --replicaof r-0.r 6379"
    pods = {"metadata": {"labels": {"app": "r"}}, "spec": {"containers": [{"name": "c", "image": "redis:8"}]}}
    pods["spec"]["containers"][0]["command"] = ["sh", "-c", script]
    spec = {"serviceName": "r", "replicas": 2, "selector": {"matchLabels": {"app": "r"}}, "template": pods}
    lab.kubectl("create service clusterip r --clusterip=None --tcp=6379", echo=False)
    made = {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "r"}, "spec": spec}
    lab.apply(json.dumps(made), echo=False)
    lab.run("60s")
    lab.kubectl("delete pod r-0", echo=False)
    lab.run("30s")
    assert run(lab, "redis-cli info | grep connected_slaves", "r-0") == "connected_slaves:1\r\n"


def test_a_replica_without_the_password_has_nothing(lab):
    start(lab, "redis:8", args=["--requirepass", "pw"])
    address = run(lab, "redis-cli -a pw set a 1 >/dev/null; hostname -i").strip()
    for more, said in (([], "master_link_status:down\r\n\n"), (["--masterauth", "pw"], "master_link_status:up\r\n1\n")):
        start(lab, "redis:8", name="r", args=["--replicaof", address, "6379", *more])
        assert run(lab, "redis-cli info | grep link_status; redis-cli get a", "r") == said


@pytest.mark.parametrize(
    ("image", "folder", "script", "code", "said"),
    [
        ("postgres:17", "/var/lib/postgresql/data", "CREATE TABLE a (id INT AUTO_INCREMENT);", "3",
         f'psql:{SCRIPTS}/a.sql:1: ERROR:  syntax error at or near "AUTO_INCREMENT"'),
        ("mysql:9", "/var/lib/mysql", "CREATE TABLE a (id INT);", "1",
         "ERROR 1046 (3D000) at line 1: No database selected"),
    ],
)  # fmt: skip
def test_a_wrong_script_ends_the_first_start_and_is_not_run_again(lab, image, folder, script, code, said):
    start(lab, image, folder, {f"{SCRIPTS}/a.sql": script})
    status = "{.restartCount} {.ready} {.lastState.terminated.exitCode}".replace("{", "{.status.containerStatuses[0]")
    assert lab.kubectl(f"get pod p -o jsonpath='{status}'", echo=False).stdout == f"1 true {code}"
    assert said in lab.kubectl("logs p --previous", echo=False).stdout


@pytest.mark.parametrize(
    ("image", "container", "said"),
    [
        ("postgres:17", {"command": ["postgres"]}, '"root" execution of the PostgreSQL server is not permitted'),
        ("mysql:9", {"args": ["--ignore-db-dir=lost+found"]}, "unknown variable 'ignore-db-dir=lost+found'"),
        ("mysql:5.7", {"args": ["--ignore-db-dir=lost+found"]}, "ready for connections"),
    ],
)
def test_command_lines_with_which_a_database_does_not_start(lab, image, container, said):
    start(lab, image, **container)
    assert said in lab.kubectl("logs p", echo=False).stdout


def test_only_the_first_start_needs_a_password_and_the_log_tells_who_was_refused(lab):
    start(lab, "postgres:17", "/var/lib/postgresql/data")
    start(lab, "postgres:17", "/var/lib/postgresql/data", env=[])
    assert run(lab, "psql; echo $?") == "2\n"
    assert 'FATAL:  role "root" does not exist' in lab.kubectl("logs p", echo=False).stdout
