"""KYAML as kubectl v1.37.3 writes it, and the order in which it leaves equal elements."""

from __future__ import annotations

from k8slab.programs.kubectl import kyaml
from k8slab.programs.kubectl.gosort import sorted_as_go

OBJECT = {
    "a": "one\ntwo",
    "c": "one\n\n  three\n",
    "d": 'tab\tq"uote\\ é \x01',
    "f": "\n",
    "1a": [{"x": 1}, {"b": ["y"]}],
    "1": [[1], []],
    "y": [{"a": 1.5}, None, True],
    "a_b/c.d": {},
    "_a": [],
    "a b": "",
}
WRITTEN = r"""---
{
  "1": [[
    1,
  ], []],
  1a: [{
    x: 1,
  }, {
    b: [
      "y",
    ],
  }],
  _a: [],
  a: "\
     one\n\
     two\
    ",
  "a b": "",
  a_b/c.d: {},
  c: "\
     one\n\
     \n\
    \  three\n\
    ",
  d: "tab	q\"uote\\ é \x01",
  "f": "\
     \n\
    ",
  "y": [
    {
      a: 1.5,
    },
    null,
    true,
  ],
}
"""


def test_documents():
    assert kyaml.dump(OBJECT) == WRITTEN


def test_equal_elements_come_out_as_go_leaves_them():
    """`kubectl get pods --sort-by=.spec.restartPolicy`: two of 15 Pods, the 8th and 9th by name, never restart."""
    never = {7, 8}
    order = sorted_as_go(range(15), lambda one, other: one not in never and other in never)
    assert order == [6, 10, 2, 3, 4, 5, 1, 14, 0, 9, 13, 11, 12, 7, 8]
