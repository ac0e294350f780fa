"""Imitations of programs outside Kubernetes: commands, node tools, add-ons and applications."""
