"""The ways to drive a cluster. What a notebook or a command calls, and what needs no course, belongs here.

- `sandbox`, `demo`: the sandbox's file and share links; `k8slab demo`
- `lab`: `Lab`, a `Cluster` with what a notebook needs, and its scenarios
- `export`: replays and pictures of a lab, and the scan for secrets
- `terminal`: the one way to run a command line: kubectl in a cell, a script on a node, the interactive shell
- `desired_state`: the objects that a user has declared, from a lab's journal
- `self_applying`: the base class of a manifest that applies itself

It may import `course_files` and every folder below that.
"""
