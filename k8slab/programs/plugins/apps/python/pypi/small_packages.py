"""Small packages for scripts: `yaml`, `dotenv`, and no-op versions of `flask_cors` and `urllib3`."""

from __future__ import annotations

from collections.abc import Callable
from typing import IO, TYPE_CHECKING, Any

import yaml

from k8slab.base import textfile
from k8slab.kube.api import yaml_reader
from k8slab.programs.plugins.apps.python.limits import bearable
from k8slab.programs.plugins.apps.python.values import Module

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session


def _loaded(load: Callable[[str], Any], source: str | bytes | IO[str] | IO[bytes]) -> Any:
    """Read a string, bytes or a file. A script gets PyYAML's own error, because it may catch or print it."""
    content = source if isinstance(source, (str, bytes)) else source.read()
    try:
        found = load(content if isinstance(content, str) else textfile.decode(content))
    except (yaml_reader.YamlError, textfile.EncodingError) as error:
        raise error.__cause__ or yaml.YAMLError(str(error)) from None
    bearable(found)
    return found


def _yaml(session: Session) -> Module:
    def load_yaml(source: Any, *more: Any, **options: Any) -> Any:
        return _loaded(yaml_reader.load, source)

    def load_all_yaml(source: Any, *more: Any) -> list[Any]:
        return _loaded(yaml_reader.load_all, source)

    def dump_yaml(value: Any, stream: Any = None, *more: Any, **options: Any) -> Any:
        text = yaml.safe_dump(value, **{name: each for name, each in options.items() if name != "Dumper"})
        return text if stream is None else stream.write(text)

    return Module(
        "yaml", safe_load=load_yaml, load=load_yaml, full_load=load_yaml, safe_load_all=load_all_yaml,
        dump=dump_yaml, safe_dump=dump_yaml,
        YAMLError=yaml.YAMLError, SafeLoader=None, FullLoader=None, Loader=None,
    )  # fmt: skip


def _dotenv(session: Session) -> Module:
    def load(path: str = ".env", *more: Any, **options: Any) -> bool:
        if not session.exists(path):
            return False
        environment = session.load("os").names["environ"]
        for line in session.read(path).splitlines():
            name, sign, value = line.partition("=")
            if sign and not name.startswith("#") and name.strip() not in environment:
                environment[name.strip()] = value.strip().strip("\"'")
        return True

    return Module("dotenv", load_dotenv=load)


def _nothing(*_: Any, **__: Any) -> None:
    return None


MODULES: dict[str, Callable[[Session], Module]] = {
    "yaml": _yaml, "dotenv": _dotenv, "flask_cors": lambda _: Module("flask_cors", CORS=_nothing),
    "urllib3": lambda _: Module("urllib3", disable_warnings=_nothing),
}  # fmt: skip
