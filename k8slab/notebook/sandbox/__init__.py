"""The sandbox: a saved cluster without a notebook. Its page is ``frontend/src/sandbox/``."""
