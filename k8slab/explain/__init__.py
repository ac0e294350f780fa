"""Explanations of a cluster: analysis, diagnosis, chaos experiments, pictures and hints.

Code here reads a cluster or experiments on a fork, and needs no browser. It may import `engine`, `programs`, `kube`
and `base`.
"""
