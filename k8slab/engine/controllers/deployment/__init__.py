"""The Deployment controller: rolls out a new Pod template through ReplicaSets."""

from k8slab.engine.controllers.deployment.deployment import DeploymentController

__all__ = ["DeploymentController"]
