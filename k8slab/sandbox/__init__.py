"""The sandbox and the site's playground: a saved cluster without a notebook. Its page is ``frontend/src/sandbox/``."""
