"""Chaos experiments (`lab.chaos`). `suite.py` runs them, and is the place to start reading."""
