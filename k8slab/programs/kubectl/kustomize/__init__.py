"""The kustomize that is built into kubectl, which builds manifests from resources and a kustomization file.

`target` reads directories and orders the steps. Each other module implements one step.
"""

from k8slab.programs.kubectl.kustomize.target import build

__all__ = ["build"]
