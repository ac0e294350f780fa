"""The server process of ``k8slab lab``: ``python -m jupyterlab``, without the slowest import of its start."""

from __future__ import annotations

import runpy
import sys
from importlib import import_module
from importlib.util import find_spec
from types import ModuleType

#: The package with which jsonschema checks the formats "iri" and "iri-reference". Its import takes seconds.
_IRI_SYNTAX = "rfc3987_syntax"


def import_jsonschema() -> None:
    """Import jsonschema, and defer its parser of IRIs until a schema needs it. Jupyter's own schemas do not."""
    if _IRI_SYNTAX in sys.modules or find_spec(_IRI_SYNTAX) is None:
        return

    def is_valid_syntax(term: str, value: str) -> bool:
        return bool(import_module(_IRI_SYNTAX).is_valid_syntax(term, value))

    proxy = ModuleType(_IRI_SYNTAX)
    vars(proxy).update(is_valid_syntax=is_valid_syntax)
    sys.modules[_IRI_SYNTAX] = proxy
    try:
        import_module("jsonschema")
    finally:
        del sys.modules[_IRI_SYNTAX]


if __name__ == "__main__":
    import_jsonschema()
    runpy.run_module("jupyterlab", run_name="__main__", alter_sys=True)
