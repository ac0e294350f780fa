"""The components' client library: API client, informers, work queues, events and leader election."""

from k8slab.kube.client.client import Client
from k8slab.kube.client.informer import Informer, Informers
from k8slab.kube.client.leaderelection import LeaderElector
from k8slab.kube.client.reconciler import Loop, Request, Result, Step
from k8slab.kube.client.recorder import Recorder, SeriesRecorder
from k8slab.kube.client.workqueue import RateLimiter, WorkQueue

__all__ = [
    "Client",
    "Informer",
    "Informers",
    "LeaderElector",
    "Loop",
    "RateLimiter",
    "Recorder",
    "Request",
    "Result",
    "SeriesRecorder",
    "Step",
    "WorkQueue",
]
