"""Cluster diagnosis: ``rules`` trace a symptom to its cause, and ``help_policy`` decides what a learner sees."""
