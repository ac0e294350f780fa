"""`flask`, the web framework that tutorials use for small Python applications."""

from __future__ import annotations

import json
import posixpath
import re
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Any
from urllib.parse import parse_qsl, quote, unquote, urlencode

from k8slab.programs.plugins.apps.common.static_files import below, content_type
from k8slab.programs.plugins.apps.python.limits import Unfollowed, ordinary
from k8slab.programs.plugins.apps.python.pypi.jinja import Template
from k8slab.programs.plugins.apps.python.stdlib.class_helpers import Managed
from k8slab.programs.plugins.apps.python.stdlib.http_server import access_line
from k8slab.programs.plugins.apps.python.tracebacks import told
from k8slab.programs.plugins.apps.python.values import Module, ScriptInterrupt, Walked
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, responses
from k8slab.programs.runtime.origin import own_address

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

PAGE = "<!doctype html>\n<html lang=en>\n<title>{0} {1}</title>\n<h1>{1}</h1>\n<p>{2}</p>\n"
WORDS = {
    400: "The browser (or proxy) sent a request that this server could not understand.",
    415: "Did not attempt to load JSON data because the request Content-Type was not &#39;application/json&#39;.",
    404: "The requested URL was not found on the server. If you entered the URL manually please check your spelling "
    "and try again.",
    405: "The method is not allowed for the requested URL.",
    503: "The server is temporarily unable to service your request due to maintenance downtime or capacity problems. "
    "Please try again later.",
    500: "The server encountered an internal error and was unable to complete your request. Either the server is "
    "overloaded or there is an error in the application.",
}
LINE = "[%(asctime)s] %(levelname)s in %(module)s: %(message)s"
VARIABLE = re.compile(r"<(?:(\w+):)?(\w+)>")
METHODS = ("get", "post", "put", "delete", "patch")


class Abort(Exception):
    """The exception that `abort(404)` raises."""

    code = property(lambda self: int(self.args[0]))
    description = property(lambda self: self.args[1] if len(self.args) > 1 else WORDS.get(self.code, ""))

    def __str__(self) -> str:
        return f"{self.code} {responses.get(self.code, '')}: {self.description}"


class BuildError(LookupError):
    """The exception that `url_for` raises for an unknown endpoint or a missing value."""


class Space(Walked):
    """Flask's `g`, a namespace for data shared during one request."""

    def get(self, name: str, default: Any = None) -> Any:
        """Return an attribute, or the default."""
        return self.__dict__.get(name, default)

    def pop(self, name: str, default: Any = None) -> Any:
        """Remove and return an attribute, or return the default."""
        return self.__dict__.pop(name, default)

    def __contains__(self, name: str) -> bool:
        return name in self.__dict__


class Response:
    """Flask's `Response(body, status, headers)`."""

    STATIC = ()
    ATTRIBUTES = frozenset(("status_code", "headers", "data", "get_data"))

    def __init__(self, body: Any = "", status: int = 200, headers: Any = None, mimetype: str = "",
                 content_type: str = "", **more: Any) -> None:  # fmt: skip
        self.data, self.status_code, self.headers = body, status, dict(headers or {})
        self.headers.setdefault("Content-Type", content_type or mimetype or "text/html; charset=utf-8")

    def get_data(self, as_text: bool = False) -> Any:
        """Return the body."""
        return self.data


class Values(dict[str, str]):
    """The dict type of `request.args` and `request.form`."""

    ATTRIBUTES = frozenset(("to_dict",))

    def get(self, name: str, default: Any = None, type: Any = str) -> Any:
        """Return a value converted to `type`, or the default if it is missing or invalid."""
        try:
            return type(self[name]) if name in self else default
        except ValueError:
            return default

    def to_dict(self) -> dict[str, str]:
        """Return the values as a plain dict."""
        return dict(self)

    def __missing__(self, name: str) -> str:
        raise Abort(400)


class Fields(Values):
    """The case-insensitive dict type of `request.headers`."""

    def __contains__(self, name: object) -> bool:
        return super().__contains__(str(name).title())

    def __getitem__(self, name: str) -> str:
        return super().__getitem__(name.title())


class Asked:
    """Flask's `request` object for the current request."""

    ATTRIBUTES = frozenset(
        "method path url args form json headers data remote_addr host get_json get_data values is_json scheme "
        "query_string user_agent".split()
    )

    def __init__(self, request: HTTPRequest | None) -> None:
        request = request or HTTPRequest()
        path, _, query = request.path.partition("?")
        self.method, self.path, self.host = request.method, path, request.header("Host", request.host)
        self.url, self.remote_addr = f"http://{self.host}{request.path}", request.client
        self.scheme, self.query_string, self.user_agent = "http", query.encode(), request.header("User-Agent")
        self.args, self.headers = (
            Values(parse_qsl(query)),
            Fields((name.title(), value) for name, value in request.headers),
        )
        self.data, kind = request.body.encode(), request.header("Content-Type")
        self.is_json = "json" in kind
        self.form = Values(() if self.is_json else parse_qsl(request.body))
        self.values = Values({**self.args, **self.form})

    @property
    def json(self) -> Any:
        """The body parsed as JSON."""
        return self.get_json()

    def get_json(self, force: bool = False, silent: bool = False) -> Any:
        """Return the body parsed as JSON. A request without valid JSON is aborted unless `silent` is set."""
        try:
            return json.loads(self.data if self.is_json or force else "")
        except ValueError:
            if silent:
                return None
            raise Abort(400 if self.is_json or force else 415) from None

    def get_data(self, as_text: bool = False) -> Any:
        """Return the body as bytes or text."""
        return self.data.decode() if as_text else self.data


class Flask:
    """A Flask application or blueprint."""

    ATTRIBUTES = frozenset(
        "route run serve config name logger add_url_rule debug secret_key before_request after_request errorhandler "
        "json teardown_appcontext teardown_request register_blueprint app_context url_map get post put delete "
        "patch".split()
    )

    HELD = ("config",)

    def __init__(self, session: Session, name: str, templates: str = "templates") -> None:
        self.session, self.name, self.config = session, name, {}  # type: Session, str, dict[str, Any]
        self.routes: list[tuple[str, tuple[str, ...], Any, str]] = []
        """The path, methods, view and endpoint of each route."""
        default_file = session.name if name == "__main__" else ""
        file = session.spaces.get(name, {}).get("__file__", default_file)
        self.root = posixpath.dirname(session.shell.path(file)) if file.endswith(".py") else session.shell.cwd
        self.templates, self.endpoint = posixpath.join(self.root, templates), ""
        self.debug, self.secret_key, self.json = False, "", Module("json", sort_keys=True)
        self.before: list[tuple[str, Any]] = []
        self.after: list[tuple[str, Any]] = []
        """The request hooks, each with the prefix of the endpoints that it applies to."""
        self.last: list[Any] = []
        self.handlers: dict[Any, Any] = {}
        self.server, self.logs = f"Werkzeug/3.1.4 Python/{session.version}", True

    @property
    def logger(self) -> Any:
        """`app.logger`, which uses Flask's own format unless the script has configured logging."""
        logging = self.session.load("logging").names
        found = logging["getLogger"](self.title)
        if self.debug and not found.level:
            found.setLevel("DEBUG")
        if not found.hasHandlers():
            found.addHandler(logging["StreamHandler"]())
            found.handlers[0].setFormatter(logging["Formatter"](LINE))
        return found

    @property
    def title(self) -> str:
        """The application's name in logs."""
        return _file(self.session.name) if self.name == "__main__" else self.name

    def route(self, path: str, methods: Any = ("GET",), **options: Any) -> Callable[[Any], Any]:
        """Return the decorator for `@app.route("/path/<name>")`."""

        def add(action: Any) -> Any:
            name = options.get("endpoint") or action.__name__
            if any(name == endpoint and action is not view for _, _, view, endpoint in self.routes):
                raise AssertionError(f"View function mapping is overwriting an existing endpoint function: {name}")
            self.routes.append((path, tuple(method.upper() for method in methods), action, name))
            return action

        return add

    def add_url_rule(self, path: str, endpoint: Any = None, view_func: Any = None, **options: Any) -> None:
        """Add a route without a decorator."""
        self.route(path, endpoint=endpoint, **options)(view_func)

    def before_request(self, action: Any) -> Any:
        """Register a function to run before each request. A value that it returns becomes the response."""
        self.before.append(("", action))
        return action

    def after_request(self, action: Any) -> Any:
        """Register a function that can modify each response."""
        self.after.append(("", action))
        return action

    def teardown_appcontext(self, action: Any) -> Any:
        """Register a function to run when a request ends."""
        self.last.append(action)
        return action

    teardown_request = teardown_appcontext

    def errorhandler(self, what: Any) -> Callable[[Any], Any]:
        """Return the decorator that registers a handler for a status code or an exception class."""

        def add(action: Any) -> Any:
            self.handlers[what] = action
            return action

        return add

    def register_blueprint(self, other: Flask, url_prefix: str = "", **_: object) -> None:
        """Add the routes and request hooks of a blueprint."""
        if other.handlers:
            raise Unfollowed("the error handler of a blueprint")
        prefix, own = (url_prefix or other.config.get("url_prefix") or "").rstrip("/"), f"{other.name}."
        for path, methods, view, name in other.routes:
            self.routes.append((f"{prefix}/{path.lstrip('/')}" if path else prefix, methods, view, own + name))
        self.before += [(own + scope, action) for scope, action in other.before]
        self.after += [(own + scope, action) for scope, action in other.after]

    def send(self, folder: str, path: str) -> Response:
        """Return a file of a directory, as `send_from_directory` does."""
        file = below(posixpath.normpath(posixpath.join(self.root, str(folder))), path)
        if file not in self.session.shell.files or ".." in path.split("/"):
            raise Abort(404)
        return Response(self.session.read(file), content_type=content_type(file))

    def url_for(self, endpoint: str, values: dict[str, Any]) -> str:
        """Return the URL of an endpoint. Values that its path does not use become the query."""
        if options := [name for name in values if name.startswith("_")]:
            raise Unfollowed(f"url_for() with {options[0]}")
        if endpoint.startswith("."):
            endpoint = (self.endpoint.rpartition(".")[0] + endpoint).lstrip(".")
        values = {name: value for name, value in values.items() if value is not None}
        paths = (path for path, _, _, name in self.routes if name == endpoint)
        for path in sorted(paths, key=lambda path: -path.count("<")):
            if all(name in values for _, name in VARIABLE.findall(path)):
                url = VARIABLE.sub(lambda found: quote(str(values.pop(found[2])), "!$&'()*+,/:;=@"), path)
                separator = "?" if values else ""
                return url + separator + urlencode(values, True, "!$'()*,/:;?@")
        raise BuildError(f"Could not build url for endpoint '{endpoint}'.")

    def app_context(self) -> Any:
        """Return the context manager for `with app.app_context():`."""
        return Managed(iter([self]))

    def _only(self, method: str) -> Callable[..., Any]:
        return lambda path, **options: self.route(path, (method,), **options)

    get = property(lambda self: self._only("GET"))
    post = property(lambda self: self._only("POST"))
    put = property(lambda self: self._only("PUT"))
    delete = property(lambda self: self._only("DELETE"))
    patch = property(lambda self: self._only("PATCH"))

    def run(self, host: str = "127.0.0.1", port: Any = 5000, debug: Any = False, **options: Any) -> None:
        """Start the development server. To answer a request, the script is replayed up to this call."""
        session, shell = self.session, self.session.shell
        own = own_address(shell.files)
        everywhere = host == "0.0.0.0"
        places = ["127.0.0.1", own] if everywhere else [host]
        self.debug, called = debug or self.debug, options.get("called", self.title)
        session.stdout.write(f" * Serving Flask app '{called}'\n" * bool(called))
        session.stdout.write(f" * Debug mode: {'on' if self.debug else 'off'}\n")
        session.stdout.flush()
        session.stderr.write("WARNING: This is a development server. Do not use it in a production deployment. "
                             "Use a production "
                             "WSGI server instead.\n" + " * Running on all addresses (0.0.0.0)\n" * everywhere
                             + "".join(f" * Running on http://{place}:{port}\n" for place in places)
                             + "Press CTRL+C to quit\n")  # fmt: skip
        with suppress(ScriptInterrupt):
            session.listen(int(port), self, memory=28, host=host)

    def serve(self, host: str, port: int, logs: bool) -> None:
        """Serve the application under gunicorn."""
        self.server, self.logs = "gunicorn", logs
        self.session.listen(port, self, memory=40, host=host)

    def answer(self, request: HTTPRequest) -> Answer:
        """Handle a request, and return the response."""
        asked = self.session.load("flask").names["request"]
        asked.__dict__.update(Asked(request).__dict__)
        self.session.load("flask").names["g"].__dict__.clear()
        self.endpoint, view = self._found(request)
        try:
            hooks = (each for scope, each in sorted(self.before, key=_depth) if self.endpoint.startswith(scope))
            early = next((found for each in hooks if (found := each()) is not None), None)
            response = _response(view() if early is None else early)
        except Abort as abort:
            code = abort.code
            response = Response(PAGE.format(code, responses.get(code, ""), abort.description), code)
            if code in self.handlers:
                response = _response(self.handlers[code](abort))
        except Exception as error:
            if not ordinary(error):
                raise
            response = self._failed(request, error)
        for scope, each in sorted(self.after, key=_depth)[::-1]:
            response = _response(each(response)) if self.endpoint.startswith(scope) else response
        for each in self.last:
            each(None)
        log = self.session.load("logging").names["getLogger"]("werkzeug")
        if self.logs and log.level <= 20 and not log.disabled:
            self.session.stderr.write(access_line(request, response.status_code, self.session.wall) + "\n")
        body = response.data.decode("utf-8", "replace") if isinstance(response.data, bytes) else str(response.data)
        fields = {"Server": self.server, **response.headers}
        return Answer(response.status_code, body, tuple((name, str(value)) for name, value in fields.items()))

    def _failed(self, request: HTTPRequest, error: Exception) -> Response:
        """Return the response for an exception that a view raised."""
        kinds = [each for each in self.handlers if isinstance(each, type) and isinstance(error, each)]
        if kinds:
            return _response(self.handlers[kinds[0]](error))
        said = told(self.session, error, above="").rstrip("\n")
        self.logger.error(f"Exception on {request.route} [{request.method}]\n{said}")
        if 500 in self.handlers:
            return _response(self.handlers[500](error))
        return Response(PAGE.format(500, responses[500], WORDS[500]), 500)

    def _found(self, request: HTTPRequest) -> tuple[str, Callable[[], Any]]:
        """Return the endpoint for a request, and a function that returns its response."""
        other: Callable[[], Any] = partial(abort, 404)
        asked = unquote(request.route)
        # A fixed part of a path takes precedence over a variable, regardless of the order of the routes.
        for path, methods, action, endpoint in sorted(self.routes, key=lambda route: _weights(route[0])):
            pattern = re.compile(VARIABLE.sub(_part, re.escape(path)))
            found = pattern.fullmatch(asked)
            if found and (request.method in methods or (request.method == "HEAD" and "GET" in methods)):
                parts = ((*name.split("_", 1), part) for name, part in found.groupdict().items())
                values = {name: {"int": int, "float": float}.get(kind, str)(part) for kind, name, part in parts}
                return endpoint, partial(action, **values)
            if found:
                other = partial(abort, 405)
            elif path.endswith("/") and pattern.fullmatch(asked + "/"):
                url = f"http://{request.header('Host', request.host)}{request.route}/"
                other = partial(redirect, url + request.path[len(request.route) :], 308)
        return "", other


def _depth(hook: tuple[str, Any]) -> int:
    return hook[0].count(".")


def _weights(path: str) -> list[float]:
    weights = []
    for part in path.split("/"):
        weight = 1.0 if "<" in part else 0.0
        if "<path:" in part:
            weight += 1
        if "<int:" in part:
            weight -= 0.5
        weights.append(weight)
    return weights


def _part(found: re.Match[str]) -> str:
    kind, name = found[1] or "string", found[2]
    pattern = {"int": r"\d+", "float": r"\d+\.\d+", "path": ".+"}.get(kind, "[^/]+")
    return f"(?P<{kind}_{name}>{pattern})"


def _file(name: str) -> str:
    return name.rpartition("/")[2].removesuffix(".py")


def _response(value: Any) -> Response:
    """Convert a view's return value to a Response."""
    rest: tuple[Any, ...] = ()
    if isinstance(value, tuple):
        value, *more = value
        rest = tuple(more)
    if value is None or isinstance(value, int | float):
        raise TypeError("The view function did not return a valid response.")
    response = (
        value if isinstance(value, Response) else jsonify(value) if isinstance(value, (dict, list)) else Response(value)
    )
    for each in rest:
        if isinstance(each, int):
            response.status_code = each
        else:
            response.headers.update(each)
    return response


def _jsonable(value: Any) -> Any:
    """Convert a value for JSON: dates to the HTTP date format, and others such as Decimal to strings."""
    return value.strftime("%a, %d %b %Y %H:%M:%S GMT") if hasattr(value, "strftime") else str(value)


def jsonify(*values: Any, **named: Any) -> Response:
    """Return a JSON response, as Flask's `jsonify` does."""
    value = named if named and not values else values[0] if len(values) == 1 else list(values)
    text = json.dumps(value, separators=(",", ":"), sort_keys=True, default=_jsonable)
    return Response(text + "\n", mimetype="application/json")


def abort(code: int, *text: Any, description: Any = None) -> None:
    """End a request with an error status."""
    raise Abort(code, *text, *([description] if description is not None else []))


def redirect(place: str, code: int = 302) -> Response:
    """Return a redirect."""
    return Response(PAGE.format(code, "Redirecting...", place), code, {"Location": place})


def module(session: Session) -> Module:
    """Return the `flask` module."""
    made: list[Flask] = []

    def application(name: str, static_url_path: str | None = None, static_folder: str | None = "static",
                    template_folder: str | None = "templates", **_: object) -> Flask:  # fmt: skip
        made.append(app := Flask(session, name, str(template_folder)))
        if static_folder is not None:
            place = "/" + posixpath.basename(str(static_folder)) if static_url_path is None else static_url_path
            app.add_url_rule(f"{place}/<path:filename>", "static", lambda filename: app.send(static_folder, filename))
        return app

    def current() -> Flask:
        return next((app for app in made if app in session.servers.values()), made[-1])

    def url_for(endpoint: str, /, **values: object) -> str:
        return current().url_for(endpoint, values)

    def render(text: str, /, **values: object) -> str:
        names = session.load("flask").names
        known = {name: names[name] for name in ("request", "g", "url_for")}
        return Template(session, text).filled({**known, "config": current().config, **values})

    def blueprint(name: str, *_: Any, url_prefix: str = "", **options: Any) -> Flask:
        if options:
            raise Unfollowed(f"Blueprint() with {next(iter(options))}")
        found = Flask(session, name)
        found.config["url_prefix"] = url_prefix
        return found

    return Module(
        "flask", Flask=application, request=Asked(None), jsonify=jsonify,
        Response=Response, make_response=lambda *value: _response(value if len(value) > 1 else value[0]), abort=abort,
        redirect=redirect, render_template_string=render, g=Space(), url_for=url_for, Blueprint=blueprint,
        render_template=lambda name, /, **values: render(session.read(f"{current().templates}/{name}"), **values),
        send_from_directory=lambda folder, path: current().send(folder, path),
    )  # fmt: skip
