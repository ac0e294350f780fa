"""Images are described in `k8slab.programs.containers.images`."""

from k8slab.programs.containers.images import Image as Image
