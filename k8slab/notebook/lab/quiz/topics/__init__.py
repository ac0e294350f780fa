"""The experiments of a quiz. A topic is a function that draws experiments about one object of a certain kind."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from random import Random

from k8slab.explain.analysis.fields import matches
from k8slab.explain.analysis.graph import Key
from k8slab.notebook.lab.quiz.experiment import Experiment
from k8slab.notebook.lab.quiz.topics import (
    admission,
    autoscaling,
    configuration,
    disruptions,
    jobs,
    network_policies,
    ownership,
    permissions,
    probes,
    resource_limits,
    restarts,
    rollouts,
    routes,
    scheduling,
    services,
    startup,
    storage,
)
from k8slab.notebook.lab.quiz.work import LONG_RUNNING, SCALABLE, Work

Topic = Callable[[Work, Key, Random], Iterator[Experiment]]
#: At most this many of the user's objects are drawn for one question.
_MAX_OBJECTS = 8

TOPICS: tuple[tuple[tuple[str, ...], Topic], ...] = (
    (("Deployment",), rollouts.of_deployment),
    (("Deployment", "ReplicaSet"), ownership.of_labels),
    (("StatefulSet",), rollouts.of_stateful_set),
    (LONG_RUNNING, startup.of_faults),
    (("Pod",), restarts.of_pod),
    (SCALABLE, startup.of_dependencies),
    (("Service",), services.of_endpoints),
    (("Service",), services.of_connections),
    (("Ingress", "HTTPRoute"), routes.of_routes),
    (SCALABLE, configuration.of_settings),
    (LONG_RUNNING, probes.of_probes),
    (LONG_RUNNING, scheduling.of_placement),
    (LONG_RUNNING, storage.of_files),
    (("StatefulSet",), storage.of_claim_templates),
    (("StorageClass",), storage.of_storage_class),
    (("PersistentVolume",), storage.of_volume),
    (("PodDisruptionBudget",), disruptions.of_budget),
    (("HorizontalPodAutoscaler",), autoscaling.of_autoscaler),
    (("Job",), jobs.of_job),
    (("CronJob",), jobs.of_cron_job),
    (("RoleBinding", "ClusterRoleBinding"), permissions.of_binding),
    (("NetworkPolicy",), network_policies.of_policy),
    (("ResourceQuota",), resource_limits.of_quota),
    (("LimitRange",), resource_limits.of_limit_range),
    (("Namespace",), admission.of_pod_security),
    (("ValidatingAdmissionPolicyBinding",), admission.of_policy_binding),
    (("CustomResourceDefinition",), admission.of_definition),
)


def experiments(work: Work, rng: Random) -> Iterator[Experiment]:
    """Yield experiments that show at least one of the user's own objects."""
    own = work.own
    drawn = rng.sample(own, min(len(own), _MAX_OBJECTS))
    for subject in dict.fromkeys(one for key in drawn for one in (key, *work.neighbours(key))):
        for kinds, topic in TOPICS:
            for experiment in topic(work, subject, rng) if subject.kind in kinds else ():
                is_unsafe = any(_shares_claim(work, key) for key in experiment.replicas)
                if any(key in own for key in experiment.shown) and not is_unsafe:
                    yield experiment


def _shares_claim(work: Work, key: Key) -> bool:
    """Return whether further replicas would share a claim, which many real volumes and databases do not allow."""
    return any(matches(work.pod_spec(key), "volumes[].persistentVolumeClaim"))
