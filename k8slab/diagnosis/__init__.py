"""Cluster diagnosis: rules that trace a symptom to its cause, and fixes tested on a lab copy.

``graph`` has the references between objects, ``observer`` everything that rules may read, and ``engine`` runs the
rules, which are in one module for each area. ``behaviour`` tests what works, ``trial`` judges fixes by that, and
``help_policy`` decides what a learner sees.
"""
