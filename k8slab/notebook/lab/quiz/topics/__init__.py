"""The experiments of a quiz. A topic is a function that draws experiments about one object of a certain kind."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from random import Random

from k8slab.explain.analysis.graph import Key
from k8slab.notebook.lab.quiz.experiment import Experiment
from k8slab.notebook.lab.quiz.topics import (
    admission,
    autoscaling,
    configuration,
    disruptions,
    jobs,
    network_policies,
    permissions,
    probes,
    resource_limits,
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
    (("StatefulSet",), rollouts.of_stateful_set),
    ((*SCALABLE, "DaemonSet"), startup.of_faults),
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
                if any(key in own for key in experiment.shown):
                    yield experiment
