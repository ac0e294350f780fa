"""The sandbox: the jail, and the worker that runs a learner's cells. Nothing that comes out of it is trusted."""
