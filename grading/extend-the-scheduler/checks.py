"""Hidden checks: the public ones, including the stress test, on clusters with another seed."""

from public_checks import room, selector, tolerations, survives  # noqa: F401, I001 (the slowest check is last)
