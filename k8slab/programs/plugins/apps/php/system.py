"""PHP's functions for the environment, headers, output, sessions and settings."""

from __future__ import annotations

import json
import math
from typing import Any

from k8slab.programs.plugins.apps.php import var_dump
from k8slab.programs.plugins.apps.php.settings import places
from k8slab.programs.plugins.apps.php.state import Library, Machine
from k8slab.programs.plugins.apps.php.strings import formatted
from k8slab.programs.plugins.apps.php.values import Array, Thing, from_json, listed, text, to_json

MEGABYTE = 2 * 1024 * 1024
CONSTANTS: dict[str, Any] = {
    "PHP_EOL": "\n", "PHP_OS": "Linux", "PHP_OS_FAMILY": "Linux", "PHP_INT_MAX": 2**63 - 1, "PHP_INT_MIN": -(2**63),
    "PHP_INT_SIZE": 8, "PHP_FLOAT_EPSILON": 2.220446049250313e-16, "M_PI": math.pi, "NAN": math.nan, "INF": math.inf,
    "DIRECTORY_SEPARATOR": "/", "E_ALL": 32767, "E_ERROR": 1, "E_WARNING": 2, "E_NOTICE": 8, "E_USER_ERROR": 256,
    "E_USER_WARNING": 512, "E_USER_NOTICE": 1024, "E_STRICT": 2048, "E_DEPRECATED": 8192, "JSON_PRETTY_PRINT": 128,
    "JSON_UNESCAPED_SLASHES": 64, "JSON_UNESCAPED_UNICODE": 256, "JSON_THROW_ON_ERROR": 4194304, "JSON_ERROR_NONE": 0,
    "JSON_NUMERIC_CHECK": 32, "ENT_QUOTES": 3, "ENT_HTML5": 48, "ENT_COMPAT": 2, "LOCK_EX": 2, "FILE_APPEND": 8,
    "FILE_IGNORE_NEW_LINES": 2, "FILE_SKIP_EMPTY_LINES": 4, "STR_PAD_RIGHT": 1, "STR_PAD_LEFT": 0, "STR_PAD_BOTH": 2,
    "COUNT_RECURSIVE": 1, "ARRAY_FILTER_USE_KEY": 2, "ARRAY_FILTER_USE_BOTH": 1, "SORT_REGULAR": 0, "SORT_NUMERIC": 1,
    "SORT_STRING": 2, "PHP_URL_HOST": 1, "PHP_URL_PORT": 2, "PHP_URL_PATH": 5, "PHP_URL_QUERY": 6, "SIGTERM": 15,
    "SIGINT": 2, "FILTER_VALIDATE_INT": 257, "FILTER_VALIDATE_EMAIL": 274, "FILTER_DEFAULT": 516,
    "FILTER_VALIDATE_BOOLEAN": 258, "FILTER_VALIDATE_IP": 275, "PHP_MAJOR_VERSION": 8, "PHP_MINOR_VERSION": 3,
}  # fmt: skip


def _getenv(machine: Machine, name: Any = None, *_: Any) -> Any:
    variables = {key: value for key, value in machine.shell.vars.items() if key != "_"}
    return Array(variables) if name is None else variables.get(text(name), False)


def _putenv(machine: Machine, setting: str) -> bool:
    name, _, value = setting.partition("=")
    machine.shell.vars[name] = value
    return True


def _header(machine: Machine, line: str, _: Any = True, status: int = 0) -> None:
    if line.startswith("HTTP/"):
        machine.status = int(line.split()[1])
        return
    name, _sign, value = line.partition(":")
    machine.headers = [each for each in machine.headers if each[0].lower() != name.lower() or name == "Set-Cookie"]
    machine.headers.append((name, value.strip()))
    if name.lower() == "location" and machine.status < 300:
        machine.status = 302
    machine.status = status or machine.status


def _status(machine: Machine, code: int = 0) -> Any:
    before = machine.status
    machine.status = code or before
    return before if machine.page else True


def _cookie(machine: Machine, name: str, value: Any = "", *_: Any) -> bool:
    machine.headers.append(("Set-Cookie", f"{name}={text(value)}; path=/"))
    return True


def _session(machine: Machine, *_: Any) -> bool:
    """Implement `session_start()`. Each session is stored in a file."""
    cookies = machine.page.fields["_COOKIE"] if machine.page else Array()
    name = text(cookies.get("PHPSESSID", ""))
    if not name:
        name = f"{machine.state['random'].getrandbits(128):032x}"[:26]
        machine.headers.append(("Set-Cookie", f"PHPSESSID={name}; path=/"))
    machine.state["session"] = name
    held = str(machine.shell.files.get(f"/tmp/sess_{name}", "")) or "{}"
    found = from_json(json.loads(held), None)
    machine.globals["_SESSION"] = [found if isinstance(found, Array) and found else Array()]
    return True


def _forgotten(machine: Machine, *_: Any) -> bool:
    machine.globals["_SESSION"] = [Array()]
    return True


def _log(machine: Machine, said: Any, *_: Any) -> bool:
    machine.log(text(said))
    return True


def _ini_set(machine: Machine, name: str, value: Any) -> Any:
    before = machine.settings.get(name, False)
    machine.settings[name] = text(value)
    return before


def _triggered(machine: Machine, said: str, level: int = 1024) -> bool:
    machine.warn(said, {256: "Fatal error", 512: "Warning", 8192: "Deprecated"}.get(level, "Notice"))
    return True


def _json(machine: Machine, value: Any, as_array: Any = False, depth: int = 512, options: int = 0) -> Any:
    try:
        found = json.loads(text(value))
    except ValueError:
        machine.state["json"] = 4
        if options & 4194304:
            raise machine.error("JsonException", "Syntax error", 4) from None
        return None
    machine.state["json"] = 0
    return from_json(found, None if as_array else machine.kinds["stdclass"])


def _shown(machine: Machine, way: Any, value: Any, returned: Any = False) -> Any:
    found = way(value)
    if returned:
        return found
    machine.say(found)
    return None if way is var_dump.exported else True


def _dump(machine: Machine, *values: Any) -> None:
    for each in values:
        machine.say(var_dump.dumped(each))


def _printed(machine: Machine, form: str, *values: Any) -> int:
    said = formatted(machine, form, *values)
    machine.say(said)
    return len(said)


def _begin(machine: Machine, *_: Any) -> bool:
    machine.buffers.append([])
    return True


def _end(keeps: bool) -> Any:
    def end(machine: Machine) -> Any:
        if not machine.buffers:
            return False
        found = "".join(machine.buffers.pop())
        if keeps:
            machine.say(found)
        return found

    return end


def _call(machine: Machine, function: Any, *given: Any) -> Any:
    return machine.apply(function, list(given))


def _spread(machine: Machine, function: Any, given: Array) -> Any:
    return machine.apply(function, list(given.values()))


def _define(machine: Machine, name: str, value: Any, *_: Any) -> bool:
    machine.constants[name] = value
    return True


def _kind(machine: Machine, name: Any, *_: Any) -> bool:
    return text(name).rpartition("\\")[2].lower() in machine.kinds


def _version(machine: Machine, one: str, other: str, sign: str = "") -> Any:
    left, right = ([int(part) for part in each.split(".") if part.isdecimal()] for each in (one, other))
    found = (left > right) - (left < right)
    ways = {"<": found < 0, "lt": found < 0, "<=": found <= 0, "le": found <= 0, ">": found > 0, "gt": found > 0,
            ">=": found >= 0, "ge": found >= 0, "==": found == 0, "eq": found == 0}  # fmt: skip
    return ways.get(sign, found != 0) if sign else found


def info(machine: Machine, *_: Any) -> bool:
    """Implement `phpinfo()`, which prints HTML in a web request and plain text on the console."""
    version = machine.version
    facts = {
        "System": f"Linux {_host(machine)} 6.1.0-32-amd64 x86_64",
        "Server API": machine.state["server"],
        "Configuration File (php.ini) Path": machine.shell.vars.get("PHP_INI_DIR", "/etc/php"),
        "Loaded Configuration File": _loaded(machine) or "(none)",
    }
    told = sorted(machine.settings.items())
    variables = sorted((name, value) for name, value in machine.shell.vars.items() if name.isupper() and value)
    if not machine.page:
        lines = [f"{name} => {value}" for name, value in facts.items()]
        lines += ["", "Core", "", "Directive => Local Value => Master Value"]
        lines += [f"{name} => {value or 'no value'} => {value or 'no value'}" for name, value in told]
        lines += ["", "Environment", "", "Variable => Value", *(f"{name} => {value}" for name, value in variables)]
        machine.say("\n".join(["phpinfo()", f"PHP Version => {version}", "", *lines]) + "\n")
        return True

    def row(name: str, value: str) -> str:
        return f'<tr><td class="e">{name} </td><td class="v">{value} </td></tr>\n'

    table = "".join(row(*each) for each in facts.items())
    table += "</table>\n<h2>Core</h2>\n<table>\n" + "".join(row(name, value or "no value") for name, value in told)
    environment = "".join(row(*each) for each in variables)
    machine.say(
        f"<!DOCTYPE html>\n<html><head>\n<title>PHP {version} - phpinfo()</title></head>\n<body>"
        f'<h1 class="p">PHP Version {version}</h1>\n<table>\n{table}</table>\n<h2>Environment</h2>\n<table>\n'
        f"{environment}</table>\n</body></html>"
    )
    return True


def _loaded(machine: Machine) -> str:
    found = places(machine.shell.vars, machine.shell.files)
    return found[0] if found and found[0].endswith("/php.ini") else ""


def _host(machine: Machine) -> str:
    return str(machine.shell.files.get("/etc/hostname", "")).strip()


def _uname(machine: Machine, part: str = "a") -> str:
    parts = {"s": "Linux", "n": _host(machine), "r": "6.1.0-32-amd64", "v": "#1 SMP", "m": "x86_64"}
    return parts.get(part, " ".join(parts.values()))


def _filtered(machine: Machine, value: Any, way: int = 516, *_: Any) -> Any:
    said = text(value)
    if way == 257:
        return int(said) if said.lstrip("+-").isdecimal() else False
    if way == 258:
        return said.lower() in ("1", "true", "on", "yes")
    if way == 274:
        return said if "@" in said and "." in said.partition("@")[2] else False
    return said


def _ending(machine: Machine, function: Any, *_: Any) -> None:
    machine.endings.append(function)


def _always(value: Any) -> Any:
    return lambda machine, *_: value


SYSTEM: Library = {
    **dict.fromkeys("error_reporting set_error_handler set_exception_handler set_time_limit assert_options "
    "spl_autoload_register ignore_user_abort mb_internal_encoding setlocale gc_collect_cycles session_name "
    "pcntl_async_signals pcntl_signal pcntl_signal_dispatch mysqli_report opcache_reset clearstatcache".split(),
    _always(True)), "getenv": _getenv, "putenv": _putenv, "header": _header, "http_response_code": _status,
    "headers_sent": _always(False), "setcookie": _cookie, "session_start": _session, "session_destroy": _forgotten,
    "session_unset": _forgotten, "session_id": lambda machine, *_: machine.state.get("session", ""),
    "session_write_close": _always(True), "error_log": _log, "trigger_error": _triggered, "json_decode": _json,
    "json_encode": lambda machine, value, options=0, *_: to_json(value, options), "printf": _printed,
    "json_last_error": lambda machine: machine.state.get("json", 0), "json_last_error_msg": lambda machine:
    "Syntax error" if machine.state.get("json") else "No error", "var_dump": _dump, "phpinfo": info,
    "print_r": lambda machine, *given: _shown(machine, var_dump.readable, *given), "gethostname": _host,
    "var_export": lambda machine, *given: _shown(machine, var_dump.exported, *given), "ob_start": _begin,
    "ob_get_clean": _end(False), "ob_end_clean": _end(False), "ob_end_flush": _end(True), "ob_get_flush": _end(True),
    "ob_flush": _always(None), "flush": lambda machine: machine.flush(), "call_user_func": _call,
    "call_user_func_array": _spread, "define": _define, "defined": lambda machine, name: name in machine.constants,
    "constant": lambda machine, name: machine.constants[name], "function_exists": lambda machine, name:
    name.lower() in machine.functions or (name in machine.state["library"]), "class_exists": _kind,
    "extension_loaded": lambda machine, name: machine.has(name) or name in machine.state["builtin"],
    "get_class": lambda machine, value: value.kind.name, "get_object_vars": lambda machine, value: Array(value.items),
    "method_exists": lambda machine, value, name: name.lower() in value.kind.methods, "php_uname": _uname,
    "property_exists": lambda machine, value, name: name in value.items, "version_compare": _version,
    "phpversion": lambda machine, *_: machine.version, "php_sapi_name": lambda machine: machine.state["sapi"],
    "getmypid": _always(17), "memory_get_usage": _always(MEGABYTE // 5),
    "memory_get_peak_usage": _always(MEGABYTE // 5),
    "sys_getloadavg": lambda machine: listed([0.12, 0.08, 0.05]),
    "php_ini_loaded_file": lambda machine: _loaded(machine) or False,
    "ini_set": _ini_set, "ini_get": lambda machine, name: machine.settings.get(name, False),
    "filter_var": _filtered, "register_shutdown_function": _ending, "getmyuid": _always(0),
    "zend_version": lambda machine: f"{int(machine.version[0]) - 4}{machine.version[1:]}",
    "spl_object_id": lambda machine, value: 1, "is_a": lambda machine, value, name, *_: isinstance(
    value, Thing) and name.lower() in value.kind.above, "get_loaded_extensions": lambda machine, *_: listed(
    machine.state["builtin"]), "getallheaders": lambda machine: Array(
    {name[5:].replace("_", "-").title(): value for name, value in (machine.page.server if machine.page else {}).items()
     if name.startswith("HTTP_")}), "func_get_args": lambda machine: listed(cell[0] for cell in machine.scope.values()),
}  # fmt: skip
