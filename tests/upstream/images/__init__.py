"""A plug-in with the programs that only the suite needs. They know a container's files and requests, not the tests."""

from k8slab.programs.runtime import registry


def install() -> None:
    """Add this plug-in to the process. Call it before anything reads the plug-ins or the image catalogue."""
    if registry.manifests.cache_info().currsize:
        raise RuntimeError("the plug-ins have already been loaded")
    registry.PACKAGES = (*registry.PACKAGES, __name__)
