"""Kubernetes' API objects: their types, the scheme, the codec, quantities and selectors."""
