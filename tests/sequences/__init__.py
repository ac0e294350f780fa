"""Seeded sequences of kubectl commands, as a curious learner would type them. `generator.generate` makes one.

The comparison with a real control plane (`tests/real_cluster/differential/`) and the tests of reasons
(`tests/explain/walkthrough/rules/sequences.py`) both use them.
"""
