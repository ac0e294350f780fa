"""Programs are described in `k8slab.runtime.program`."""

from k8slab.runtime.program import Program as Program
