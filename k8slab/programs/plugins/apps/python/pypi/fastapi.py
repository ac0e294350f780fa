"""`fastapi`, `pydantic` and `uvicorn`: web applications whose handlers declare parameters with type hints."""

from __future__ import annotations

import ast
import json
import re
from collections.abc import Callable
from typing import TYPE_CHECKING, Any
from urllib.parse import parse_qsl, unquote

from k8slab.programs.plugins.apps.python.attributes import attribute, set_attribute
from k8slab.programs.plugins.apps.python.limits import ordinary
from k8slab.programs.plugins.apps.python.stdlib.asyncio_module import done
from k8slab.programs.plugins.apps.python.stdlib.class_helpers import FIELDS
from k8slab.programs.plugins.apps.python.tracebacks import told
from k8slab.programs.plugins.apps.python.values import Function, Module, Walked, private_class
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, responses
from k8slab.programs.runtime.outcome import FOREVER

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session
    from k8slab.programs.runtime.context import Context

METHODS = ("get", "post", "put", "delete", "patch", "head", "options")
JSON, TEXT, HTML = "application/json", "text/plain; charset=utf-8", "text/html; charset=utf-8"
NUMBERS: dict[str, tuple[Callable[[str], Any], str]] = {
    "int": (int, "integer"), "float": (float, "number"),
    "bool": (lambda text: {"true": True, "1": True, "false": False, "0": False}[text.lower()], "boolean"),
}  # fmt: skip
DOCS = """\
<!DOCTYPE html>
<html>
<head>
<title>{0} - Swagger UI</title>
</head>
<body>
<div id="swagger-ui">
</div>
</body>
</html>
"""


class HTTPException(Exception):
    """The exception that a handler raises to return an HTTP error."""

    def __init__(self, status_code: int, detail: Any = None, headers: Any = None) -> None:
        super().__init__(status_code, detail)
        self.status_code, self.detail = status_code, detail or responses.get(status_code, "")


class Invalid(Exception):
    """A request failed validation. The argument holds the details for the response."""


class BaseModel(Walked):
    """`pydantic.BaseModel`: an object whose fields are declared in its class."""

    def __init__(self, **given: Any) -> None:
        for kind in reversed(type(self).__mro__):
            for name, wanted in vars(kind).get(FIELDS, {}).items():
                if name not in given and not hasattr(type(self), name):
                    raise Invalid({"type": "missing", "loc": ["body", name], "msg": "Field required", "input": given})
                value = given[name] if name in given else attribute(type(self), name)
                if isinstance(value, str) or (type(value) is int and "float" in wanted):
                    value = _typed(value, wanted, "body", name)
                set_attribute(self, name, value)

    def model_dump(self, **options: Any) -> dict[str, Any]:
        """Return the fields as a dict."""
        return {name: plain(value) for name, value in vars(self).items()}

    dict = model_dump

    def model_dump_json(self, **options: Any) -> str:
        """Return the fields as JSON."""
        return json.dumps(self.model_dump(), separators=(",", ":"))

    def __repr__(self) -> str:
        return f"{type(self).__name__}({', '.join(f'{name}={value!r}' for name, value in vars(self).items())})"


def plain(value: Any) -> Any:
    """Convert a value to JSON-compatible data."""
    if isinstance(value, BaseModel):
        return value.model_dump()
    if isinstance(value, dict):
        return {str(name): plain(each) for name, each in value.items()}
    if isinstance(value, (list, tuple, set)):
        return [plain(each) for each in value]
    return value if isinstance(value, (str, int, float, bool, type(None))) else str(value)


class Reply:
    """FastAPI's `Response` and its subclasses."""

    STATIC = ()
    ATTRIBUTES = frozenset("status_code headers body".split())

    def __init__(self, content: Any = "", status_code: int = 200, headers: Any = None, media_type: str = TEXT) -> None:
        self.body = json.dumps(plain(content), separators=(",", ":")) if media_type == JSON else content
        self.status_code, self.headers = status_code, {"content-type": media_type, **(headers or {})}


def _reply(kind: str) -> Callable[..., Reply]:
    return lambda content=None, status_code=200, headers=None, **more: Reply(content, status_code, headers, kind)


class Request:
    """`fastapi.Request`, the incoming HTTP request."""

    STATIC = ()
    ATTRIBUTES = frozenset("method url headers query_params path_params client json body".split())

    def __init__(self, request: HTTPRequest) -> None:
        path, _, query = request.path.partition("?")
        self.method, self.query_params = request.method, dict(parse_qsl(query))
        self.headers = {name.lower(): value for name, value in request.headers}
        self.url = Module("url", path=path, query=query, hostname=request.host, port=request.port)
        self.client = Module("client", host=request.client, port=request.client_port)
        self._body, self.path_params = request.body, {}  # type: str, dict[str, str]

    def json(self) -> Any:
        """Return the body parsed as JSON."""
        return json.loads(self._body)

    def body(self) -> bytes:
        """Return the body as bytes."""
        return self._body.encode()


class FastAPI:
    """A FastAPI application or router."""

    ATTRIBUTES = frozenset(
        (*METHODS, "on_event", "middleware", "add_middleware", "include_router", "mount", "state", "exception_handler")
    )

    def __init__(
        self, session: Session, title: str = "FastAPI", prefix: str = "", lifespan: Any = None, **more: Any
    ) -> None:
        self.session, self.title, self.prefix, self.lifespan = session, title, prefix, lifespan
        self.routes: list[tuple[str, re.Pattern[str], Any, int]] = []
        self.starts: list[Any] = []
        self.state = private_class("State", Walked)()
        for method in METHODS:
            setattr(self, method, self._adder(method.upper()))

    def _adder(self, method: str) -> Callable[..., Any]:
        def route(path: str, status_code: int = 200, **options: Any) -> Any:
            pattern = re.sub(r"\\\{(\w+)(?::path)?\\\}", r"(?P<\1>[^/]+)", re.escape(self.prefix + path))

            def add(action: Any) -> Any:
                self.routes.append((method, re.compile(pattern), action, status_code))
                return action

            return add

        return route

    def on_event(self, name: str) -> Any:
        """Return a decorator that registers a startup or shutdown handler."""

        def add(action: Any) -> Any:
            self.starts.extend([action] if name == "startup" else [])
            return action

        return add

    def middleware(self, *kind: Any) -> Any:
        """Return a decorator that accepts a middleware function. The middleware is never called."""
        return lambda action: action

    exception_handler = middleware

    def add_middleware(self, *given: Any, **options: Any) -> None:
        """Accept and ignore a middleware, which does not affect simulated responses."""

    mount = add_middleware

    def include_router(self, router: FastAPI, prefix: str = "", **options: Any) -> None:
        """Add the routes of a router."""
        for method, pattern, action, status in router.routes:
            self.routes.append((method, re.compile(re.escape(prefix) + pattern.pattern), action, status))

    def begin(self) -> None:
        """Run the startup handlers and enter the lifespan context."""
        for action in self.starts:
            done(_called(action))
        if self.lifespan is not None:
            self.lifespan(self).__enter__()

    def answer(self, request: HTTPRequest) -> Answer:
        """Handle a request, and return the response."""
        asked = Request(request)
        try:
            reply = self._found(request, asked)
        except HTTPException as error:
            reply = Reply({"detail": error.detail}, error.status_code, None, JSON)
        except Invalid as error:
            reply = Reply({"detail": [error.args[0]]}, 422, None, JSON)
        except Exception as error:
            if not ordinary(error):
                raise
            self.session.stderr.write("ERROR:    Exception in ASGI application\n" + told(self.session, error, above=""))
            reply = Reply("Internal Server Error", 500)
        status = f"{reply.status_code} {responses.get(reply.status_code, '')}"
        line = f'INFO:     {request.peer} - "{request.method} {request.path} HTTP/1.1" {status}'
        self.session.stdout.write(line + "\n")
        body = reply.body.decode() if isinstance(reply.body, bytes) else str(reply.body)
        return Answer(reply.status_code, body, tuple((name, str(value)) for name, value in reply.headers.items()))

    def _found(self, request: HTTPRequest, asked: Request) -> Reply:
        fits = [(method, found, action, status) for method, pattern, action, status in self.routes
                if (found := pattern.fullmatch(unquote(request.route)))]  # fmt: skip
        for method, found, action, status in fits:
            if method in (request.method, "GET" if request.method == "HEAD" else ""):
                asked.path_params = found.groupdict()
                value = done(_called(action, asked, found.groupdict(), self.session))
                return value if isinstance(value, Reply) else Reply(value, status, None, JSON)
        if request.route == "/docs":
            return Reply(DOCS.format(self.title), 200, None, HTML)
        raise HTTPException(405 if fits else 404)


def _called(action: Any, asked: Any = None, parts: Any = None, session: Any = None) -> Any:
    """Call a handler with its parameters taken from the path, the query or the body."""
    if not isinstance(action, Function):
        return action()
    spec, given = action.node.args, {}
    names = [*spec.posonlyargs, *spec.args, *spec.kwonlyargs]
    defaults = dict(zip([each.arg for each in spec.args][::-1], action.defaults[0][::-1], strict=False))
    defaults |= dict(zip([each.arg for each in spec.kwonlyargs], action.defaults[1], strict=False))
    for each in names:
        kind, usual = ast.unparse(each.annotation) if each.annotation else "", defaults.get(each.arg, Ellipsis)
        if isinstance(usual, Depends):
            given[each.arg] = done(_called(usual.action, asked, parts, session))
        elif kind == "Request" or each.arg == "request":
            given[each.arg] = asked
        elif (
            (model := action.scope.module.names.get(kind)) and isinstance(model, type) and issubclass(model, BaseModel)
        ):
            given[each.arg] = _body(asked, model)
        elif kind.startswith(("dict", "Dict", "list", "List")) or isinstance(usual, Body):
            given[each.arg] = _body(asked, None)
        else:
            place = "path" if each.arg in parts else "query"
            text = parts.get(each.arg, asked.query_params.get(each.arg))
            if text is None and usual is Ellipsis:
                about = {"type": "missing", "loc": [place, each.arg], "msg": "Field required", "input": None}
                raise Invalid(about)
            given[each.arg] = usual if text is None else _typed(text, kind, place, each.arg)
    return action(**given)


def _body(asked: Request, model: Any) -> Any:
    try:
        found = asked.json()
    except ValueError:
        raise Invalid({"type": "missing", "loc": ["body"], "msg": "Field required", "input": None}) from None
    return found if model is None else model(**found)


def _typed(text: Any, kind: str, place: str, name: str) -> Any:
    known = next((each for each in NUMBERS if re.search(rf"\b{each}\b", kind)), "")
    if not known or "str" in kind:
        return text
    way, called = NUMBERS[known]
    try:
        return way(text)
    except (ValueError, KeyError):
        said = f"Input should be a valid {called}, unable to parse string as a{'n' * (called[0] == 'i')} {called}"
        raise Invalid({"type": f"{known}_parsing", "loc": [place, name], "msg": said, "input": text}) from None


class Depends:
    """FastAPI's `Depends(function)` marker for a dependency."""

    ATTRIBUTES = STATIC = ()

    def __init__(self, action: Any = None) -> None:
        self.action = action


class Body:
    """FastAPI's `Body(...)` marker for a body parameter."""

    ATTRIBUTES = STATIC = ()

    def __init__(self, *given: Any, **options: Any) -> None:
        self.given = given


def _usual(value: Any = Ellipsis, **options: Any) -> Any:
    return options.get("default", value)


MIDDLEWARE = {"cors": "CORSMiddleware", "gzip": "GZipMiddleware", "trustedhost": "TrustedHostMiddleware",
              "httpsredirect": "HTTPSRedirectMiddleware"}  # fmt: skip
"""The middleware classes by module. They do not affect simulated responses."""


def _fastapi(session: Session) -> Module:
    def application(**options: Any) -> FastAPI:
        return FastAPI(session, **options)

    replies = Module("fastapi.responses", JSONResponse=_reply(JSON), PlainTextResponse=_reply(TEXT),
                     HTMLResponse=_reply(HTML), Response=Reply)  # fmt: skip
    status = Module("fastapi.status", **{
        f"HTTP_{code}_{words.upper().replace(' ', '_').replace('-', '_')}": code for code, words in responses.items()
    })  # fmt: skip
    before = {place: Module(f"fastapi.middleware.{place}", **{name: None}) for place, name in MIDDLEWARE.items()}
    return Module(
        "fastapi", FastAPI=application, APIRouter=application, HTTPException=HTTPException, Response=Reply,
        Request=Request, Depends=Depends, Body=Body, Query=_usual, Path=_usual, Header=_usual, responses=replies,
        status=status,
        middleware=Module("fastapi.middleware", **before),
        **{f"middleware.{place}": each for place, each in before.items()},
    )  # fmt: skip


def _uvicorn(session: Session) -> Module:
    def run(app: Any, host: str = "127.0.0.1", port: Any = 8000, **options: Any) -> None:
        if isinstance(app, str):
            module, _, name = app.partition(":")
            app = session.load(module).names[name or "app"]
        say = session.stderr.write
        say(f"INFO:     Started server process [{session.shell.pid}]\nINFO:     Waiting for application startup.\n")
        app.begin()
        say("INFO:     Application startup complete.\n"
            f"INFO:     Uvicorn running on http://{host}:{port} (Press CTRL+C to quit)\n")  # fmt: skip
        heard = session.signals.heard
        for number in (2, 15):
            session.signals.handle(number, lambda *_: say("INFO:     Shutting down\n"))
        session.listen(int(port), app, lambda: 0 if session.signals.heard > heard else FOREVER, 42, host)
        say("INFO:     Waiting for application shutdown.\nINFO:     Application shutdown complete.\n"
            f"INFO:     Finished server process [{session.shell.pid}]\n")  # fmt: skip

    return Module("uvicorn", run=run)


def uvicorn(shell: Context, argv: list[str]) -> int:
    """Run `uvicorn module:application --host 0.0.0.0 --port 80`."""
    words, options, target = list(argv[1:]), {"--host": "127.0.0.1", "--port": "8000"}, ""
    while words:
        name, sign, value = words.pop(0).partition("=")
        if not name.startswith("-"):
            target = name
        elif name in ("--reload", "--proxy-headers", "--no-access-log"):
            continue
        else:
            options[name] = value if sign or not words else words.pop(0)
    module, _, name = target.partition(":")
    if not target or shell.path(module.replace(".", "/") + ".py") not in shell.files:
        shell.complain(f'ERROR:    Error loading ASGI app. Could not import module "{module}".')
        return 1
    code = f"import uvicorn\nfrom {module} import {name or 'app'} as app\n"
    code += f"uvicorn.run(app, host={options['--host']!r}, port={int(options['--port'])})"
    return shell.command(["python", "-u", "-c", code])


MODULES: dict[str, Callable[[Session], Module]] = {
    "fastapi": _fastapi, "uvicorn": _uvicorn,
    "pydantic": lambda _: Module("pydantic", BaseModel=BaseModel, Field=_usual, ValidationError=Invalid),
}  # fmt: skip
