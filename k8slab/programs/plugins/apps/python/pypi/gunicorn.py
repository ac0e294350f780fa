"""`gunicorn` and `flask run`, which serve Python web applications once `pip` has installed them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.python.packages import VERSIONS
from k8slab.programs.runtime.options import parse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

VERSION = VERSIONS["gunicorn"]
VALUED = ("-b", "--bind", "-w", "--workers", "-t", "--timeout", "-k", "--worker-class", "--threads", "--log-level")
PORT = "8000"
SERVE = """import os, signal, sys, time
def say(text, after=0):
    print(time.strftime('[%Y-%m-%d %H:%M:%S +0000]'), f'[{{os.getpid() + after}}] [INFO]', text, file=sys.stderr)
def stop(*_):
    say('Handling signal: term')
    for number in workers:
        say(f'Worker exiting (pid: {{os.getpid() + number}})', number)
    say('Shutting down: Master')
    sys.exit(0)
workers = range(6, 6 + {workers})
say('Starting gunicorn {version}')
say(f'Listening at: http://{host}:{port} ({{os.getpid()}})')
say('Using worker: sync')
for number in workers:
    say(f'Booting worker with pid: {{os.getpid() + number}}', number)
try:
    import {module} as own
    application = own.{name}
except Exception:
    import traceback
    traceback.print_exc()
    sys.exit(3)
signal.signal(signal.SIGTERM, stop)
application.serve({host!r}, {port}, {logs})
"""
UNFOUND = (
    "Could not locate a Flask application. Use the 'flask --app' option, 'FLASK_APP' environment variable, or a "
    "'wsgi.py' or 'app.py' file in the current directory."
)


def gunicorn(shell: Context, argv: list[str]) -> int:
    """Run `gunicorn -b 0.0.0.0:5000 module:application`."""
    words, options, target = list(argv[1:]), {}, ""
    while words:
        name, sign, value = words.pop(0).partition("=")
        if not name.startswith("-"):
            target = name
        elif name[:2] == "-b" and len(name) > 2 and name[1] != "-":
            options["-b"] = name[2:]
        else:
            options[name] = value if sign else words.pop(0) if name in VALUED and words else ""
    if "--version" in options or "-v" in options:
        shell.write(f"gunicorn (version {VERSION})\n")
        return 0
    if not target:
        shell.complain("usage: gunicorn [OPTIONS] [APP_MODULE]\ngunicorn: error: No application module specified.")
        return 2
    module, _, application = target.partition(":")
    path = shell.path(module.replace(".", "/") + ".py")
    if path not in shell.files:
        shell.complain(f"ModuleNotFoundError: No module named {module!r}")
        return 3
    usual = f"0.0.0.0:{shell.vars['PORT']}" if "PORT" in shell.vars else f"127.0.0.1:{PORT}"
    host, _, port = (options.get("-b") or options.get("--bind") or usual).rpartition(":")
    workers = options.get("-w") or options.get("--workers") or "1"
    facts = {"module": module, "name": application or "application", "host": host or "0.0.0.0", "port": port}
    code = SERVE.format(version=VERSION, workers=workers, logs="--access-logfile" in options, **facts)
    return shell.command(["python", "-c", code])


def flask(shell: Context, argv: list[str]) -> int:
    """Run `flask --app NAME run --host HOST --port PORT`."""
    options = parse(shell, argv, "A:h:p:dv", {"app": "A", "host": "h", "port": "p", "debug": "d", "version": "v"})
    if options.words != ["run"]:
        shell.complain(not_simulated("k8slab: only `flask run` is simulated"))
        return 1
    named = options.get("A") or shell.vars.get("FLASK_APP", "")
    target, _, name = (named or "app").partition(":")
    folder, _, module = target.removesuffix(".py").rpartition("/")
    if shell.path(f"{target.removesuffix('.py')}.py") not in shell.files:
        said = f"Could not import '{module}'." if named else UNFOUND
        shell.complain(f"Usage: flask run [OPTIONS]\nTry 'flask run --help' for help.\n\nError: {said}")
        return 2
    host = options.get("h") or shell.vars.get("FLASK_RUN_HOST", "127.0.0.1")
    port = options.get("p") or shell.vars.get("FLASK_RUN_PORT", "5000")
    code = f"import sys\nsys.path.append({folder!r})\nimport {module} as own\n"
    code += f"own.{name or 'app'}.run({host!r}, {port!r}, {'d' in options}, called={named!r})"
    return shell.command(["python", "-c", code])
