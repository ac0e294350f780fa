"""Chaos experiments: ``suite`` disrupts forks of an ``application``, and ``weaknesses`` explains the failed runs."""
