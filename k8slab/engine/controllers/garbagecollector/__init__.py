"""The garbage collector, which deletes objects whose owners are gone."""

from k8slab.engine.controllers.garbagecollector.garbagecollector import GarbageCollector

__all__ = ["GarbageCollector"]
