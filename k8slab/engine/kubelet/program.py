"""Compatibility module; the program model is in `k8slab.programs.runtime.program`."""

from k8slab.programs.runtime.program import Program as Program
