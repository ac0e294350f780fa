"""Prometheus alerting rules that a learner tests against replays of outages and of harmless events."""
