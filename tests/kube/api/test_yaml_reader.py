"""The YAML reader gives the values of PyYAML's loaders, and finds pasted text only outside values."""

from __future__ import annotations

import pickle

import pytest
import yaml

from k8slab.kube.api import yaml_pasted, yaml_reader
from k8slab.kube.api.yaml_reader import YamlError

VALID = [
    "",
    "a: [1.10, 007, 1:30, 1e3, no, y, ~, 2027-02-28, !!binary YQ==, !!str 1]\n2: b\n",
    "base: &base {a: 1}\nmore: {<<: *base, b: 2}\n",
    "a: 1\na: 2\n",
    "---\n- a\n...\n",
    "Makefile: |\n  \tmake\n",
    'smile: "\\ud83d\\ude00"\n',
    "a: [b:, c]\n",
    "hints:\n- Note:\u00a0this is text\n",
    "a: " + "[" * 99 + "b" + "]" * 99,
]


@pytest.mark.parametrize("text", VALID, ids=range(len(VALID)))
def test_values_are_those_of_pyyaml(text):
    assert yaml_reader.load(text) == yaml.safe_load(text)
    assert yaml_reader.load_all(text) == list(yaml.safe_load_all(text))
    assert yaml_reader.load(text, as_text=True) == yaml.load(text, yaml.BaseLoader)


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("a: 1\n---\nb: 2\n", "a.yaml, line 3: expected a single document"),
        ("#" * (8 * 2**20 + 1), "a.yaml: the text has 8388609 characters, and the limit is 8388608"),
        (f"- &a {'x' * 2**20}\n" + "- *a\n" * 40, "a.yaml, line 1: document contains excessive aliasing"),
        ("a: " + "[" * 100 + "b" + "]" * 100, "a.yaml, line 1: exceeded max depth of 100"),
        ('a: "\\UFFFFFFFF"\n', "invalid Unicode character escape code"),
        ("a: 1\nb: \udc80\n", "a.yaml, line 2: control characters are not allowed"),
        ("a: &a 1\nb: &a 2\n", "a.yaml, line 2: anchor 'a' is repeated"),
        ("a: 1\nb:2\nc: 3\n", 'a space is missing after "b:" in line 2'),
        ("a:\n  b: c\n\td: e\n", "line 3: found a tab character that violates indentation: YAML is indented with"),
        # The no-break space is not the cause of this error.
        ("a:\n- b:\u00a0c\nd: [\n", "a.yaml, line 4: did not find expected node content"),
    ],
    ids=range(10),
)
def test_errors(text, message):
    with pytest.raises(YamlError) as raised:
        yaml_reader.load(text, "a.yaml")
    assert message in str(raised.value)


@pytest.mark.parametrize("text", ["a: " + "[" * 100_000, "- " * 50_000, "a: &a [*a]"], ids=range(3))
def test_the_parser_of_browsers_has_the_same_limits(monkeypatch, text):
    monkeypatch.setattr(yaml_reader, "_Nodes", yaml_reader._PythonNodes)
    with pytest.raises(YamlError, match=r"max depth|contains itself"):
        yaml_reader.load(text)


def test_events_of_bytes_have_a_depth_limit():
    with pytest.raises(YamlError, match=r"index\.yaml, line 2: exceeded max depth"):
        list(yaml_reader.events(b"a: b\nc: " + b"[" * 100_000, "index.yaml"))


def test_an_error_can_be_sent_to_another_process():
    with pytest.raises(YamlError) as raised:
        yaml_reader.load("a:\n\tb: c\n", "a.yaml")
    assert str(pickle.loads(pickle.dumps(raised.value))) == str(raised.value)


@pytest.mark.parametrize(
    ("text", "places"),
    [
        ("a: b_c # d_", []),
        ("a: Attention_: b", []),
        ("a: \"_b_\"\n'_c': '_d''_'", []),
        ('a: "b\n  _c:_d\n  ```"\ne:_f', [(4, 3)]),
        ("a: |\n  _b:_c\n\n  ```\n  - _\nd:_e", [(6, 3)]),
        ("- a: >-\n    _b\n  _c: d", [(3, 3)]),
        ("- |\n  ~~~\n-_b", [(3, 2)]),
        ("a: |\n__b", [(2, 1), (2, 2)]),
        ("# _```\na: ~~~", []),
        ("a_: _b_", [(1, 2), (1, 5), (1, 7)]),
        ("a: b_# c", [(1, 5)]),
        ('a: {b:_c_d,_e: "_"}', [(1, 7), (1, 12)]),
        ("\ufeffa: b\r\n_\r\n  ````yaml title=a\r\n", [(2, 1), (3, 3)]),
    ],
)
def test_pasted_text_is_found_only_outside_values(text, places):
    """An underscore stands for a no-break space."""
    assert [one[:2] for one in yaml_pasted.find(text.replace("_", "\u00a0"))] == places
