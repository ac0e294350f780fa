"""The life cycle of a Pod on its node: admission, start, status and termination."""
