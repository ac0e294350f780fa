"""The strings that Go's `strconv.ParseBool` accepts. Kubernetes uses it to parse flags and labels."""

from __future__ import annotations

TRUE = frozenset({"1", "t", "T", "true", "TRUE", "True"})
FALSE = frozenset({"0", "f", "F", "false", "FALSE", "False"})
