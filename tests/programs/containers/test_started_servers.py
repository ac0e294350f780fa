"""Servers that a container's own script starts: they heed what the script gives them."""

import re

import pytest

from k8slab import Lab
from tests.programs.containers.scenes import Scene, container, mounts

SCRIPTS = {
    "postgres": ("postgres:16", "exec docker-entrypoint.sh postgres -c max_connections=200"),
    "own": (
        "postgres:16",
        "mkdir /data; chown postgres /data; gosu postgres bash -c 'initdb -D /data; postgres -D /data'",
    ),
    "mysql": ("mysql:8", "docker-entrypoint.sh mysqld --server-id=7"),
    "nginx": ("nginx", "nginx; tail -f /dev/null"),
    "apache": ("ubuntu", "apt-get update; apt-get install -y apache2; service apache2 start; sleep infinity"),
    "mongo": ("mongo:7", "mongod --replSet rs0 --bind_ip_all"),
}
POD = """
apiVersion: v1
kind: Pod
metadata: {name: NAME}
spec:
  containers:
  - name: a
    image: IMAGE
    command: [bash, -c, "SCRIPT"]
    env: [{name: POSTGRES_PASSWORD, value: pw}, {name: MYSQL_ROOT_PASSWORD, value: pw}]
---
"""


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    pods = [
        POD.replace("NAME", name).replace("IMAGE", image).replace("SCRIPT", script)
        for name, (image, script) in SCRIPTS.items()
    ]
    lab.apply("".join(pods), echo=False)
    lab.run("2m")
    return lab


@pytest.mark.parametrize(
    ("pod", "command", "said"),
    [
        ("postgres", ["psql", "-U", "postgres", "-Atc", "show max_connections"], r"^200$"),
        ("own", ["psql", "-U", "postgres", "-Atc", "show data_directory"], r"^/data$"),
        ("own", ["cat", "/data/PG_VERSION"], r"^16$"),
        ("mysql", ["mysql", "-ppw", "-e", "select @@server_id"], r"^7$"),
        ("mongo", ["mongosh", "--quiet", "--eval", "rs.initiate()"], r"ok: 1"),
    ],
)
def test_what_a_script_gives_counts(lab, pod, command, said):
    output = lab.kubectl(["exec", pod, "--", *command], echo=False)
    assert re.search(said, output.stdout, re.MULTILINE), output.stdout + output.stderr


def test_servers_in_the_background_are_seen_and_stopped(lab):
    def service(pod, *words):
        return lab.kubectl(["exec", pod, "--", "service", *words], echo=False).stdout.strip()

    assert service("nginx", "nginx", "status") == "nginx is running."
    service("nginx", "nginx", "stop")
    assert service("nginx", "nginx", "status") == "nginx is not running ... failed!"
    assert "Welcome" not in lab.kubectl("exec nginx -- curl -s localhost", echo=False).stdout
    assert service("apache", "apache2", "status") == "* apache2 is running"


def test_names_are_small_unless_quoted(lab):
    def asked(sql):
        output = lab.kubectl(["exec", "postgres", "--", "psql", "-U", "postgres", "-c", sql], echo=False)
        return output.stdout + output.stderr

    asked("CREATE TABLE COMPANY(ID INT PRIMARY KEY, \"Mixed\" TEXT); INSERT INTO Company VALUES (1, 'A')")
    assert asked("SELECT * FROM COMPANY").splitlines()[0] == " id | Mixed "
    assert '"public.company"' in asked(r"\d COMPANY")
    assert asked("SELECT NAM FROM COMPANY").startswith('ERROR:  column "nam" does not exist\nLINE 1: SELECT NAM FROM')


NODE_SERVER = """
require('http').createServer((_, answer) => answer.end(`${process.getuid()} ${process.env.WHO}`))
  .listen(process.env.PORT || 3000)
"""


def test_a_request_handler_of_node_has_the_user_and_the_variables_of_its_start():
    more = {"securityContext": {"runAsUser": 1000}, **mounts(files="/app")}
    scene = Scene(container("node:22", "PORT=4000 WHO=me node /app/a.js", **more), files={"a.js": NODE_SERVER})
    assert scene.sh("curl -s localhost:4000") == "1000 me"


def test_npm_does_not_blame_the_package_for_what_is_not_simulated():
    package = '{"scripts": {"dev": "nodemon a.js"}, "devDependencies": {"nodemon": "3"}, "dependencies": {"a": "1"}}'
    scene = Scene(container("node:22", "sleep 999", **mounts(files="/app")), files={"package.json": package})
    scene.sh("cp /app/package.json /tmp")
    said = scene.sh("cd /tmp; npm ci; npm install; npm ci; npm run dev; npx nodemon; npm ls; npm run nosuch")
    assert "k8slab: a program from node_modules/.bin is not simulated" in said
    assert "`npx nodemon` is not simulated" in said and "`npm ls` is not simulated" in said
    assert said.count("only install with an existing package-lock.json") == 1
    assert said.count("Missing script") == 1 and 'Missing script: "nosuch"' in said


def test_a_node_server_on_the_loopback_address_refuses_the_pods_address():
    script = NODE_SERVER.replace("3000)", "3000, '127.0.0.1')")
    scene = Scene(container("node:22", "node /app/a.js", **mounts(files="/app")), files={"a.js": script})
    assert scene.sh("curl -s localhost:3000; curl -s $(hostname -i):3000; echo $?") == "0 undefined7\n"


def test_express_collects_repeated_parameters_and_names_middleware_without_effect():
    script = (
        "const a = require('express')(); a.use(require('cors')()); a.get('/', (q, s) => s.json(q.query)).listen(80)"
    )
    start = container("node:22", "cd /tmp; cp /app/a.js .; npm i express cors; node a.js", **mounts(files="/app"))
    scene = Scene(start, files={"a.js": script})
    assert scene.sh('curl -s "localhost/?a=1&a=2&b="') == '{"a":["1","2"],"b":""}'
    assert "k8slab: the middleware cors has no effect" in scene.log()


def test_a_name_that_a_star_import_may_define_is_not_the_scripts_error():
    files = {"a.py": "from flask import *\nprint(session)", "b.py": "print(session)"}
    script = "pip install -q flask; python /app/a.py; python /app/b.py; sleep 999"
    log = Scene(container("python:3.13", script, **mounts(files="/app")), files=files).log()
    assert "not simulated in Python: session" in log and log.count("NameError") == 1
