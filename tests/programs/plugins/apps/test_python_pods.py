"""Python in Pods: signals, memory limits, addresses and files, with the values that Python 3.13 gives."""

import json
import shlex

import pytest

from k8slab import Lab

SERVER = """
import http.server, os, signal, sys, time
ready, kept = True, []
def stop(*_):
    global ready
    ready = False
    time.sleep(8)
    sys.exit(0)
signal.signal(signal.SIGTERM, stop)
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == '/leak':
            kept.append(bytearray(30 << 20))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(f"{ready} {os.getenv('COLOR')}".encode())
http.server.HTTPServer((sys.argv[1], 8000), Handler).serve_forever()
"""
HANDLES = "import signal, sys, time\nsignal.signal(signal.SIGTERM, lambda *_: (print('term'), sys.exit(3)))\n"
FLASK = "from flask import Flask\napp = Flask(__name__)\n@app.route('/')\ndef index():\n    return 'hi'\n"


def started(*command, **container):
    lab = Lab(workers=1)
    spec = {"name": "c", "image": "python:3.13", "command": command, **container}
    pod = {"containers": [spec], "restartPolicy": "Never", "terminationGracePeriodSeconds": 10}
    lab.apply(json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": pod}), echo=False)
    lab.run("60s")
    return lab


def shown(lab, path):
    return lab.kubectl(f"get pod p -o jsonpath={{.status.containerStatuses[0].{path}}}", echo=False).stdout


def inside(lab, line):
    return lab.kubectl(f"exec p -- sh -c {shlex.quote(line)}", echo=False)


def stop(lab, time="15s"):
    lab.kubectl("""patch pod p -p '{"spec":{"activeDeadlineSeconds":1}}'""", echo=False)
    lab.run(time)
    return shown(lab, "state.terminated.exitCode"), lab.kubectl("logs p", echo=False).stdout


@pytest.mark.parametrize(
    "wait",
    [
        "time.sleep(3600)",
        "signal.pause()",
        "while True: pass",
        "import queue; queue.Queue().get()",
        "import subprocess; subprocess.run(['sleep', '900'])",
    ],
)
def test_a_handler_runs_at_once(wait):
    assert stop(started("python", "-c", HANDLES + wait)) == ("3", "term\n")


def test_a_shell_that_stays_keeps_the_signal_from_python():
    line = f"python -u -c {shlex.quote(HANDLES + 'time.sleep(3600)')}"
    assert stop(started("sh", "-c", line)) == ("137", "")
    assert stop(started("sh", "-c", f"exec {line}")) == ("3", "term\n")


@pytest.mark.parametrize(
    "script",
    [
        "import signal, threading\nover = threading.Event()\nsignal.signal(15, lambda *_: over.set())\nover.wait(900)",
        "import asyncio\nasync def main():\n    over = asyncio.Event()\n"
        "    asyncio.get_running_loop().add_signal_handler(15, over.set)\n    await over.wait()\nasyncio.run(main())",
        "import http.server as h, signal, threading\ns = h.HTTPServer(('', 80), h.SimpleHTTPRequestHandler)\n"
        "signal.signal(15, lambda *_: threading.Thread(target=s.shutdown).start())\ns.serve_forever()",
    ],
)
def test_a_handler_ends_a_wait(script):
    assert stop(started("python", "-c", script + "\nprint('done')")) == ("0", "done\n")


def test_other_signals_reach_the_first_process():
    script = "import signal, time\nsignal.signal(signal.SIGHUP, lambda n, _: print('reload', n))\ntime.sleep(3600)"
    lab = started("python", "-u", "-c", script)
    inside(lab, "kill -HUP 1")
    lab.run("2s")
    assert lab.kubectl("logs p", echo=False).stdout == "reload 1\n"
    inside(lab, "kill -INT 1")
    lab.run("2s")
    assert lab.kubectl("logs p", echo=False).stdout.endswith("KeyboardInterrupt\n")


def test_requests_see_the_variables_of_the_shell_and_what_a_handler_changes():
    lab = started("sh", "-c", f"export COLOR=blue; exec python -c {shlex.quote(SERVER)} 0.0.0.0")
    assert inside(lab, "curl -s localhost:8000").stdout == "True blue"
    stop(lab, "3s")
    assert inside(lab, "curl -s localhost:8000").stdout == "False blue"


@pytest.mark.parametrize(("host", "ready"), [("0.0.0.0", "true"), ("127.0.0.1", "false")])
def test_a_server_on_the_loopback_fails_its_probe(host, ready):
    lab = started("python", "-c", SERVER, host, readinessProbe={"httpGet": {"port": 8000}})
    assert (shown(lab, "ready"), inside(lab, "curl -s localhost:8000").stdout) == (ready, "True None")


@pytest.mark.parametrize(("limit", "reason"), [("4Mi", "OOMKilled"), ("16Mi", "Completed")])
def test_python_itself_needs_memory(limit, reason):
    line = "for i in 1 2 3 4 5; do python -c 1; timeout 1 python -c 'import time; time.sleep(5)'; done; true"
    lab = started("sh", "-c", line, resources={"limits": {"memory": limit}})
    assert shown(lab, "state.terminated.reason") == reason


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize(
    ("turn", "reason"),
    [
        ("a.append('x' * 1024)", "OOMKilled"),
        ("a.append('x' * 50000); time.sleep(0.02)", "OOMKilled"),
        ("a.append('x' * 50000); a = a[-9:]; time.sleep(0.02)", ""),
    ],
)
def test_small_values_add_up(turn, reason):
    lab = started("python", "-c", f"import time\na = []\nwhile True: {turn}", resources={"limits": {"memory": "32Mi"}})
    assert shown(lab, "state.terminated.reason") == reason


def test_a_plain_socket_serves_as_the_first_process():
    script = "import socket\ns = socket.socket(); s.bind(('', 90)); s.listen()\nwhile True: s.accept()[0].send(b'hi')"
    lab = started("python", "-c", script, readinessProbe={"tcpSocket": {"port": 90}})
    client = """python -c "import socket; print(socket.create_connection(('localhost', 90)).recv(9))" """
    assert (shown(lab, "ready"), inside(lab, client).stdout) == ("true", "b'hi'\n")


def test_a_probe_that_looks_at_the_clock_fails_in_time():
    check = ["python", "-c", "import os, time; assert time.time() - os.path.getmtime('/tmp/beat') < 90"]
    lab = started("sh", "-c", "touch /tmp/beat; sleep 999", readinessProbe={"exec": {"command": check}})
    assert shown(lab, "ready") == "true"
    lab.run("120s")
    assert shown(lab, "ready") == "false"


def test_what_requests_leak_adds_up():
    lab = started("python", "-c", SERVER, "", resources={"limits": {"memory": "100Mi"}})
    assert [inside(lab, "curl -s localhost:8000/leak").stdout for _ in range(2)] == ["True None"] * 2
    inside(lab, "curl -s localhost:8000/leak")
    lab.run("2s")
    assert shown(lab, "state.terminated.reason") == "OOMKilled"


@pytest.mark.parametrize(
    ("context", "said"),
    [
        ({"runAsUser": 1000}, "PermissionError: [Errno 13] Permission denied: '/etc/x'"),
        ({"readOnlyRootFilesystem": True}, "OSError: [Errno 30] Read-only file system: '/etc/x'"),
    ],
)
@pytest.mark.parametrize("call", ["open('/etc/x', 'w')", "os.makedirs('/etc/x')"])
def test_writes_are_refused_for_their_real_reason(context, said, call):
    lab = started("python", "-c", f"import os; {call}", securityContext=context)
    assert lab.kubectl("logs p", echo=False).stdout.splitlines()[-1] == said


@pytest.fixture(scope="module")
def idle():
    return started("sleep", "36000")


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("""python -c "open('/tmp/a', 'w').write('x'); f = open('/tmp/b', 'w'); f.write('y')"; cat /tmp/[ab]""", "xy"),
        ("""python -c "open('/tmp/a', 'wb').write(b'0' * 10**7)"; stat -c %s /tmp/a""", "10000000\n"),
        ("""X=1; python -c "import os; print(os.getenv('X')); os.environ['Y'] = '2'"; echo $Y""", "None\n\n"),
        ("""python -c "import subprocess as s; print(s.run('exit 3', shell=True).returncode)" """, "3\n"),
        ("""echo '{"b":1,"a":2}' | python -m json.tool --sort-keys --compact""", '{"a":2,"b":1}\n'),
        ("""python -c "import os, threading as t, time; t.Timer(1, os._exit, [2]).start(); time.sleep(9)"; echo $?""",
         "2\n"),
        ("""cd /tmp; mkdir -p a/b; touch a/y.txt a/b/x.txt a/.z.txt; python -c "import glob, pathlib
print(sorted(glob.glob('a/**/*.txt', recursive=True)), [p.name for p in pathlib.Path('a').glob('[xy]*.txt')])" """,
         "['a/b/x.txt', 'a/y.txt'] ['y.txt']\n"),
        ("""python -c "import os; os.environ.update(B='2'); os.system('printenv B')" """, "2\n"),
        ("""mkdir /tmp/d; echo hi > /tmp/d/index.html; python -m http.server -d /tmp 2>/dev/null & sleep 1
python -c "import urllib.request as u; print(u.urlopen('http://localhost:8000/d').read())" """, "b'hi\\n'\n"),
        ("""python -c "import time
end = time.time() + 20
while time.time() < end: [i for i in range(2000)]
print('done')" """, "done\n"),
        ("cd /tmp; echo 'print(__name__)' > own.py; python -m own", "__main__\n"),
        ("python -m http.server 2>/dev/null & sleep 1; python -m http.server 2>&1 | tail -1",
         "OSError: [Errno 98] Address already in use\n"),
        ("""python -c "import socket
s = socket.socket(); s.bind(('', 9000)); s.listen()
while True:
    c, _ = s.accept(); c.sendall(c.recv(99).upper()); c.close()" & sleep 1
python -c "import socket; c = socket.create_connection(('localhost', 9000)); c.send(b'hi'); print(c.recv(9))" """,
         "b'HI'\n"),
    ],
)  # fmt: skip
def test_lines_say_what_they_say_with_python(idle, line, said):
    assert inside(idle.fork(), line).stdout == said


@pytest.mark.parametrize(("command", "code"), [("flask run -h 0.0.0.0 -p 80", "137"), ("gunicorn -b :80 app:app", "0")])
def test_only_gunicorn_ends_an_application_at_sigterm(command, code):
    lab = started(
        "sh", "-c", f"cd /tmp; pip install -q flask gunicorn; echo {shlex.quote(FLASK)} >app.py; exec {command}"
    )
    assert inside(lab, "curl -s localhost").stdout == "hi"
    assert stop(lab)[0] == code
