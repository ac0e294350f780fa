"""The output of `kubectl describe`, with one module for each family of kinds."""
