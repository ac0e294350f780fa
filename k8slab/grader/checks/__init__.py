"""Hidden checks: they replay a learner's input and compute the score, out of the worker's reach."""
