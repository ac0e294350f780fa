"""A subset of PromQL: `parser.py` reads an expression into the nodes of `tree.py`, and `evaluator.py` computes it.

The results are those of Prometheus 2.42, with which `tests/comparison/test_promtool.py` compares them. An expression
outside the subset raises `UnsupportedError`, and never gets an approximate value.
"""
