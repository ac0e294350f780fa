"""Lessons and exercises in a running notebook: predictions, short tasks, feedback and the next step."""
