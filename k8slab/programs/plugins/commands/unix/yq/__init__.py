"""`yq`, the YAML processor (mikefarah/yq, version 4)."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.kube.api import yaml_reader
from k8slab.programs.plugins.commands.unix.jq.values import JqFault
from k8slab.programs.plugins.commands.unix.yq.evaluator import Evaluator, is_true
from k8slab.programs.plugins.commands.unix.yq.functions import FUNCTIONS, check
from k8slab.programs.plugins.commands.unix.yq.nodes import MAP, NULL, SEQ, Node, Unsimulated, YqError, read
from k8slab.programs.plugins.commands.unix.yq.parser import parse as parse_expression
from k8slab.programs.plugins.commands.unix.yq.printer import as_json, as_yaml
from k8slab.programs.runtime.options import Options, parse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

VERSION = "yq (https://github.com/mikefarah/yq/) version v4.50.1"
_LONG = {
    "inplace": "i", "output-format": "o", "prettyPrint": "P", "unwrapScalar": "r", "input-format": "p",
    "null-input": "n", "no-doc": "N", "exit-status": "e", "tojson": "j", "version": "V", "indent": "I",
    "no-colors": "M", "colors": "C", "help": "h",
}  # fmt: skip
_FORMATS = {"yaml": "yaml", "yml": "yaml", "y": "yaml", "json": "json", "j": "json", "auto": "", "a": "", "": ""}
_OLD_BOOLEANS = re.compile("y|yes|n|no|on|off", re.IGNORECASE)


def yq(shell: JobContext, argv: list[str]) -> int:
    """Run `yq [eval] [FLAGS] [EXPRESSION] [FILE...]`."""
    try:
        for word in argv[1:]:
            if re.match(r"-[^-iPrNnejVCMopI]|--(?!$)", word) and word[2:].partition("=")[0] not in _LONG.keys() - {
                "help"
            }:
                raise Unsimulated(f"the flag {word}")
        options = parse(shell, [re.sub(r"^-r=", "--unwrapScalar=", word) for word in argv], "io:PrNp:nejVCMI:", _LONG)
        if "V" in options:
            shell.write(f"{VERSION}\n")
        else:
            _evaluate(shell, options)
    except Unsimulated as error:
        shell.complain(not_simulated(f"k8slab: {error} is not simulated in yq"))
    except (YqError, JqFault, ValueError, TypeError, OverflowError) as error:
        shell.complain(f"Error: {error}")
    except RecursionError:
        shell.complain("Error: the document or the expression is nested too deeply")
    else:
        return 0
    return 1


def _evaluate(shell: JobContext, options: Options) -> None:
    words = options.words
    is_all = words[:1] in (["ea"], ["eval-all"])
    words = words[1:] if is_all or words[:1] in (["e"], ["eval"]) else words
    is_file = (
        not words
        or words[0] == "-"
        or (shell.path(words[0]) in shell.files and not shell.files.is_directory(shell.path(words[0])))
    )
    text, *names = [".", *words] if is_file else words
    check(tree := parse_expression(text))
    if (
        is_all
        and re.search(r"(?<![\w\])\"'.])[\[{]|\bas\b|\s[*+]\s", text)
        and not text.lstrip().startswith((".", "select", "del"))
    ):
        raise Unsimulated("combining documents with eval-all")
    if "i" in options and names[:1] in ([], ["-"]):
        raise YqError("write in place flag only applicable when giving an expression and at least one file")
    source, target = _formats(options, names)
    evaluator = Evaluator({name: shell.vars.get(name, "") for name in shell.exported}, shell.budget, FUNCTIONS)
    outputs, is_matched = [], False
    for document in (
        [Node(NULL)] if "n" in options else [each for name in names or ["-"] for each in _read(shell, name)]
    ):
        if source == "json":
            _restyle(document, keeps_quotes=False)
        results = evaluator.run(tree, document)
        is_matched |= any(map(is_true, results))
        outputs.append("".join(_format(shell, result, target, options) for result in results))
    separator = "" if "N" in options or target == "json" else "---\n"
    output = ""
    for each in filter(None, outputs):
        output += each if not output or each.startswith("---\n") else separator + each
    if "i" not in options:
        shell.write(output)
    if "e" in options and not is_matched:
        raise YqError("no matches found")
    if "i" in options:
        if denial := shell.denial(shell.path(names[0]), False):
            raise YqError(f"open {names[0]}: {denial.lower()}")
        shell.save(shell.path(names[0]), output, False)


def _formats(options: Options, names: list[str]) -> tuple[str, str]:
    """Return the input and output formats, which default to the extension of the first file."""
    given = [options.get(letter).removeprefix("=") for letter in "po"]
    extension = names[0].rpartition(".")[2] if names else ""
    for name in (*given, extension if extension in ("xml", "csv", "tsv", "toml", "properties") else ""):
        if name not in _FORMATS:
            raise Unsimulated(f"the format {name}")
    default = "json" if extension == "json" and not _FORMATS[given[0]] else "yaml"
    return _FORMATS[given[0]] or default, "json" if "j" in options else _FORMATS[given[1]] or default


def _read(shell: JobContext, name: str) -> list[Node]:
    path = shell.path(name)
    if name != "-" and path not in shell.files:
        raise YqError(f"open {name}: no such file or directory")
    if name != "-" and not shell.check("-r", path):
        raise YqError(f"open {name}: permission denied")
    try:
        return read(shell.slurp() if name == "-" else str(shell.files[path]), shell.budget)
    except yaml_reader.YamlError as error:
        raise YqError(f"bad file '{name}': {error.reason}") from None


def _restyle(node: Node, keeps_quotes: bool = True) -> None:
    """Reset all styles. `-P` keeps the quotes of words that YAML 1.1 reads as booleans."""
    node.style = node.style if keeps_quotes and _OLD_BOOLEANS.fullmatch(node.value) else ""
    for child in (*node.keys, *node.items):
        _restyle(child, keeps_quotes)


def _format(shell: JobContext, node: Node, target: str, options: Options) -> str:
    indent = min(int(options.get("I", "2").removeprefix("=")), 9)
    unwraps = options.get("r") != "false" and ("r" in options or target == "yaml")
    header = "" if target == "json" else node.header.replace("---\n", "") if "N" in options else node.header
    if unwraps and node.tag not in (MAP, SEQ) and not node.alias:
        return header if header and not node.value else f"{header}{node.value}\n"
    if target == "json":
        return as_json(node, indent, shell.budget)
    if "P" in options:
        _restyle(node)
    return header + as_yaml(node, max(indent, 2) if indent else 4, shell.budget)
