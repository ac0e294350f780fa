"""Only `api/yaml_reader.py` parses YAML. This is no ruff rule, because several packages are exempt from ruff's bans."""

from __future__ import annotations

import ast
import re
from pathlib import Path

import pytest

PACKAGE = Path(__file__).parents[2] / "k8slab"
#: The reader, and the pure-Python parser that it uses in browsers.
READER = ["kube/api/libyaml.py", "kube/api/yaml_reader.py"]
BANNED = re.compile(
    r"yaml\.(\w+\.)?((\w+_)?(load|compose|parse|scan)(_all)?|\w*(Loader|Parser|Composer|Scanner)|\*)"
    r"|msgspec\.yaml\.decode|ruamel\b.*|k8slab\.kube\.api\.libyaml\.PythonParser"
)


def loaders(code: str) -> list[str]:
    """Return the YAML loaders that some code imports or uses, also under another name or through `getattr`."""
    nodes, imported = list(ast.walk(ast.parse(code))), {}
    for node in nodes:
        if isinstance(node, ast.Import | ast.ImportFrom):
            prefix = f"{node.module}." if isinstance(node, ast.ImportFrom) else ""
            imported |= {each.asname or each.name: prefix + each.name for each in node.names}
    used = [ast.unparse(node) for node in nodes if isinstance(node, ast.Attribute)]
    used += [".".join(found) for found in re.findall(r"getattr\(([\w.]+), [\"'](\w+)", code)]
    names = [f"{imported.get(first, first)}.{rest}" for first, _, rest in (name.partition(".") for name in used)]
    return [name for name in (*imported.values(), *names) if BANNED.fullmatch(name)]


def test_no_other_module_parses_yaml():
    texts = {path.relative_to(PACKAGE).as_posix(): path.read_text(encoding="utf-8") for path in PACKAGE.rglob("*.py")}
    imports_yaml = re.compile(r"^\s*(from|import) .*yaml\b|msgspec\.yaml", re.MULTILINE)
    found = [
        name for name, code in texts.items() if "/frozen/" not in name and imports_yaml.search(code) and loaders(code)
    ]
    assert sorted(found) == READER, "Use k8slab.kube.api.yaml_reader, or k8slab.kube.api.documents for manifests."


@pytest.mark.parametrize(
    "code",
    [
        "import yaml\nyaml.safe_load(text)",
        "import yaml as y\ny.compose_all(text)",
        "from yaml import full_load as read",
        "from yaml.cyaml import CParser",
        "import yaml\ngetattr(yaml, 'CSafeLoader', None)",
        "import msgspec\nmsgspec.yaml.decode(text)",
    ],
)
def test_loaders_are_found(code):
    assert len(loaders(code)) == 1
