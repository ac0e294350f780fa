"""Hidden checks: they replay a learner's input and compute the score, isolated from the notebook's process."""
