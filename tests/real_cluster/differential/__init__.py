"""Differential testing: generated kubectl commands run on a real control plane and in a lab, and the results compared.

`python -m tests.real_cluster.differential --help` describes the commands.
"""
