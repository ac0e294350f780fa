"""Plug-ins that imitate applications, just enough for the manifests of courses to run."""
