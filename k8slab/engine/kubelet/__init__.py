"""The node: kubelet, container runtime, images, probes, and the simulated applications in containers."""

from k8slab.engine.kubelet.kubelet import Kubelet
from k8slab.engine.kubelet.node import Machine, NodeSpec
from k8slab.programs.containers.images import Image, ImageRegistry
from k8slab.programs.runtime.program import Program

__all__ = ["Image", "ImageRegistry", "Kubelet", "Machine", "NodeSpec", "Program"]
