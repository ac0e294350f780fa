"""The manifest of the suite's programs."""

from k8slab.programs.runtime.plugin import Loader, Plugin, ServerSpec

load, samples = Loader("tests.upstream.images"), Loader("k8slab.programs.plugins.apps.samples")

PLUGIN = Plugin(
    packages={
        "e2e-agnhost": load.aliases("agnhost:agnhost", "agnhost agnhost-2"),
        "nonewprivs": load.commands({"nonewprivs": "nnp"}),
    },
    servers={
        "e2e-agnhost": ServerSpec(
            samples("startup:create_agnhost"),
            prepare=load("agnhost:prepare"),
            is_restless=samples("startup:is_liveness_test"),
        ),
    },
)
