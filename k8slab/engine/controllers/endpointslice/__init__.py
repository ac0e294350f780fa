"""Controllers for a Service's endpoints: EndpointSlices, legacy Endpoints and EndpointSlice mirroring."""

from k8slab.engine.controllers.endpointslice.endpoints import EndpointsController
from k8slab.engine.controllers.endpointslice.endpointslice import EndpointSliceController
from k8slab.engine.controllers.endpointslice.mirroring import EndpointSliceMirroringController

__all__ = ["EndpointSliceController", "EndpointSliceMirroringController", "EndpointsController"]
