"""What the fork server of `forked_kernel.py` imports: the state of a spare kernel process."""

import gc

from k8slab.kernel import spare_kernel

spare_kernel.preload()
# A garbage collection in a fork would copy the memory pages of these objects.
gc.freeze()
