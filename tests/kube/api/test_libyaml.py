"""PyYAML's own parser finds what libyaml finds, at the same place and in the same words."""

import pytest
import yaml

from k8slab.kube.api.libyaml import PythonParser, reword

TEXTS = {
    "open-list": "args: [a, b",
    "open-map": "labels: {app: web",
    "nothing-in-list": "data: [",
    "two-colons": "a: b: c",
    "less-indentation": "spec:\n    replicas: 3\n  selector: {}",
    "missing-colon": "metadata:\n  name web\n  labels: {}",
    "list-and-map": "containers:\n- name: a\n  image: b\nimage\n- name: c\n",
    "item-beside-key": "containers:\n  - name: a\n  image: b",
    "list-in-value": "args: - a",
    "tab-after-key": "a: 1\nb:\n\t- d",
    "tab-after-value": "a: 1\nb:\n  c: 2\n\t- d",
    "tab-between": "a:\t1\nb: 2\t# two",
    "open-text": 'a: "web\nb: 1',
    "odd-escape": 'a: "\\w"',
    "sign": "a: @web",
    "template": "image: {{ .Values.image }}",
    "template-line": "{{- if .Values.web }}\na: 1\n{{- end }}",
    "letters-after-text": 'a: "web" b\nc: 1',
    "no-start": "a: 1\n...\n}\n",
    "anchor": "a: &\nb: 1",
    "block": "a: |x\n  b",
}


class Nodes(PythonParser, yaml.resolver.Resolver):
    def __init__(self, text):
        PythonParser.__init__(self, text)
        yaml.resolver.Resolver.__init__(self)

    def dispose(self):
        pass


def mistake(text, loader):
    try:
        list(yaml.compose_all(text, loader))
    except yaml.MarkedYAMLError as error:
        reword(error, text)
        return error.problem, error.problem_mark.line, type(error)
    return None


@pytest.mark.skipif(not yaml.__with_libyaml__, reason="PyYAML works without libyaml here")
@pytest.mark.parametrize("name", TEXTS)
def test_mistakes_are_told_as_libyaml_tells_them(name):
    assert mistake(TEXTS[name], Nodes) == mistake(TEXTS[name], yaml.CSafeLoader)


BLANKS = (
    "a: one\ttwo",
    "a: one \t two\t# note",
    "a\tb: c",
    "[one\ttwo, three\t]",
    "a: one\t\n  \ttwo\n\n  three",
    "a: one\n\ttwo",
    "- one\n -\ttwo\n-\tthree\n---\nfour",
    "a: one\n...\n",
)


def values(text, loader):
    try:
        return list(yaml.load_all(text, loader))
    except yaml.MarkedYAMLError as error:
        reword(error, text)
        return error.problem, error.problem_mark.line


class Values(Nodes, yaml.constructor.SafeConstructor):
    def __init__(self, text):
        Nodes.__init__(self, text)
        yaml.constructor.SafeConstructor.__init__(self)


@pytest.mark.skipif(not yaml.__with_libyaml__, reason="PyYAML works without libyaml here")
@pytest.mark.parametrize("text", BLANKS)
def test_tabs_in_values_are_read_as_libyaml_reads_them(text):
    assert values(text, Values) == values(text, yaml.CSafeLoader)
