"""`print_r()`, `var_dump()` and `var_export()`."""

from __future__ import annotations

from typing import Any

from k8slab.programs.plugins.apps.php.values import Array, Thing, of_number, text


def readable(value: Any, indent: str = "") -> str:
    """Implement `print_r()`."""
    if not isinstance(value, (Array, Thing)):
        return text(value)
    title = f"{value.kind.name} Object" if isinstance(value, Thing) else "Array"
    items = value.items if isinstance(value, Thing) else value
    inner = indent + "        "
    lines = "".join(f"{indent}    [{key}] => {readable(each, inner)}\n" for key, each in items.items())
    return f"{title}\n{indent}(\n{lines}{indent})\n"


def dumped(value: Any, indent: str = "") -> str:
    """Implement `var_dump()`."""
    if isinstance(value, (Array, Thing)):
        items = value.items if isinstance(value, Thing) else value
        kind = f"object({value.kind.name})#1 " if isinstance(value, Thing) else "array"
        size = f"({len(items)})"
        inner = indent + "  "
        lines = "".join(
            f"{inner}[{key if isinstance(key, int) else chr(34) + key + chr(34)}]=>\n{dumped(each, inner)}"
            for key, each in items.items()
        )
        return f"{indent}{kind}{size} {{\n{lines}{indent}}}\n"
    if value is None:
        return f"{indent}NULL\n"
    if isinstance(value, bool):
        return f"{indent}bool({str(value).lower()})\n"
    if isinstance(value, str):
        return f'{indent}string({len(value.encode())}) "{value}"\n'
    said = of_number(value, 17) if isinstance(value, float) else str(value)
    return f"{indent}{'float' if isinstance(value, float) else 'int'}({said})\n"


def exported(value: Any, indent: str = "") -> str:
    """Implement `var_export()`."""
    if isinstance(value, Array):
        inner = indent + "  "
        lines = "".join(
            f"{inner}{exported(key)} => "
            + (f"\n{inner}" if isinstance(each, Array) else "")
            + f"{exported(each, inner)},\n"
            for key, each in value.items()
        )
        return f"array (\n{lines}{indent})"
    if value is None or isinstance(value, bool):
        return "NULL" if value is None else str(value).lower()
    if isinstance(value, str):
        return "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'"
    if isinstance(value, float):
        said = of_number(value, 17)
        return said if "." in said or "E" in said else f"{said}.0"
    return str(value)
