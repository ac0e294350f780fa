"""Chaos experiments: ``suite`` disrupts forks of an application, and reports how it fares.

``application`` finds the entry points and writes test data, ``measurement`` judges one run, and ``weaknesses`` explains
the failed runs: it repeats them with one change from ``causes``.
"""
