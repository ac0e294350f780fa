"""`etcdctl txn`: an atomic transaction with comparisons, success requests and failure requests."""

from __future__ import annotations

import re
import shlex
from typing import Any

from k8slab.kube.etcd.transactions import SIGNS
from k8slab.programs.plugins.nodetools.etcd.client import Argv, Client, compact_json, header
from k8slab.programs.plugins.nodetools.etcd.flags import GLOBAL, FlagError, Line
from k8slab.programs.plugins.nodetools.etcd.output import NAMES, answered, as_json
from k8slab.programs.plugins.nodetools.etcd.ranges import meant

PROMPTS = ("compares:", "success requests (get, put, del):", "failure requests (get, put, del):")
TARGETS = {"value": "value", "val": "value", "version": "version", "ver": "version", "mod": "mod", "m": "mod",
           "create": "create", "c": "create", "lease": "lease"}  # fmt: skip
INVALID = 3
"""The exit code for a transaction that cannot be parsed."""


def command(client: Client, words: Argv) -> int:
    """Read the three parts of a transaction, each ended by an empty line, and run it."""
    shell = client.shell
    if words:
        shell.complain("Error: txn command does not accept argument")
        return 128
    parts: list[list[str]] = [[], [], []]
    part = 0
    for line in shell.slurp().splitlines():
        if not line.strip():
            part += 1
        elif part < len(parts):
            parts[part].append(line.strip())
    if "interactive" in client.options:
        shell.write("".join(f"{prompt}\n" for prompt in PROMPTS))
    try:
        compared = [_comparison(line) for line in parts[0]]
        branches = [[_request(line) for line in part] for part in parts[1:]]
    except ValueError as error:
        shell.complain(f"Error: {error}")
        return INVALID
    asked = [[{"verb": verb, **more} for verb, more, _ in branch] for branch in branches]
    found = client.ask(client.places[0], "txn", compared=compared, branches=asked)
    code = client.told(found)
    if found is None or code:
        return code
    held = found["succeeded"]
    done = list(zip(branches[0 if held else 1], found["responses"], strict=True))
    if client.form == "json":
        told = [{"Response": {NAMES[verb]: as_json(verb, reply, options, {"revision": reply["revision"]})}}
                for (verb, _, options), reply in done]  # fmt: skip
        more = {"succeeded": True} if held else {}
        shell.write(compact_json({"header": header(found), **more, **({"responses": told} if told else {})}))
        return 0
    shell.write("SUCCESS\n" if held else "FAILURE\n")
    shell.write("".join("\n" + answered(client, verb, reply, options) for (verb, _, options), reply in done))
    return 0


def _comparison(line: str) -> list[str]:
    """Parse a comparison such as `value("a") = "b"` into target, key, operator and value. Raises ValueError."""
    found = re.match(r"([^()]*)\(([^()]*)\)", line)
    if found is None:
        raise ValueError(f"malformed comparison: {line}")
    whole = re.fullmatch(r'(\w+)\("([^"]*)"\)\s*(\S+)\s+"([^"]*)"', line)
    if whole is None:
        raise ValueError(f'malformed comparison: {line}; got {found[1]}("")  ""')
    target, key, sign, wanted = whole.groups()
    if target.lower() not in TARGETS:
        raise ValueError(f"malformed comparison: {line} (unknown target {target})")
    if sign not in SIGNS:
        raise ValueError(f"malformed comparison: {line} (unknown operator {sign})")
    target = TARGETS[target.lower()]
    if target != "value" and not re.fullmatch(r"[+-]?[0-9]+", wanted):
        raise ValueError(f'invalid txn compare request: strconv.ParseInt: parsing "{wanted}": invalid syntax')
    return [target, key, sign, wanted]


def _request(line: str) -> tuple[str, dict[str, Any], dict[str, str]]:
    """Parse a request such as `put a 1` into its verb, parameters and flags. Raises ValueError."""
    try:
        taken = Line(shlex.split(line), GLOBAL)
    except FlagError as error:
        raise ValueError(f"{error}") from None
    except ValueError:
        raise ValueError(f"invalid txn request: {line}") from None
    verb, *words = taken.words or [""]
    words += taken.behind
    if verb not in NAMES or not words or (verb == "put" and len(words) < 2):
        raise ValueError(f"invalid txn request: {line}")
    if verb == "put":
        return verb, {"key": words[0], "value": words[1], "lease": ""}, taken.given
    limit, rev = int(taken.given.get("limit", "0")), taken.given.get("rev", "0")
    more = {"limit": limit, "rev": rev, "keys": "keys-only" in taken.given} if verb == "get" else {}
    return verb, {**meant(words, taken.given), **more}, taken.given
