"""All controllers of kube-controller-manager, in the order in which they are started."""

from __future__ import annotations

from k8slab.engine.controllers.attachdetach import AttachDetachController
from k8slab.engine.controllers.certificates import (
    CertificateApprovingController,
    CertificateCleaner,
    CertificateSigningController,
)
from k8slab.engine.controllers.clusterroleaggregation import ClusterRoleAggregation
from k8slab.engine.controllers.controller import Controller
from k8slab.engine.controllers.cronjob import CronJobController
from k8slab.engine.controllers.daemonset import DaemonSetController
from k8slab.engine.controllers.deployment import DeploymentController
from k8slab.engine.controllers.devicetainteviction import DeviceTaintEvictionController
from k8slab.engine.controllers.disruption import DisruptionController
from k8slab.engine.controllers.endpointslice import (
    EndpointsController,
    EndpointSliceController,
    EndpointSliceMirroringController,
)
from k8slab.engine.controllers.ephemeral import EphemeralVolumeController
from k8slab.engine.controllers.expand import ExpandController
from k8slab.engine.controllers.garbagecollector import GarbageCollector
from k8slab.engine.controllers.job import JobController, TTLAfterFinishedController
from k8slab.engine.controllers.namespace import NamespaceController
from k8slab.engine.controllers.nodeipam import NodeIPAMController
from k8slab.engine.controllers.nodelifecycle import NodeLifecycleController
from k8slab.engine.controllers.persistentvolume import (
    AttributesProtection,
    ClaimProtection,
    PersistentVolumeBinder,
    VolumeProtection,
)
from k8slab.engine.controllers.podautoscaler import HorizontalPodAutoscalerController
from k8slab.engine.controllers.podgc import PodGarbageCollector
from k8slab.engine.controllers.policystatus import PolicyStatusController
from k8slab.engine.controllers.replicaset import ReplicaSetController, ReplicationController
from k8slab.engine.controllers.resourceclaim import ResourceClaimController
from k8slab.engine.controllers.resourcequota import ResourceQuotaController
from k8slab.engine.controllers.rootca import RootCAPublisher
from k8slab.engine.controllers.serviceaccounts import LegacyTokenCleaner, ServiceAccountController, TokensController
from k8slab.engine.controllers.servicecidr import ServiceCIDRController
from k8slab.engine.controllers.statefulset import StatefulSetController
from k8slab.engine.controllers.tainteviction import TaintEvictionController
from k8slab.engine.controllers.ttl import TTLController

CONTROLLERS: tuple[type[Controller], ...] = (
    ServiceAccountController,
    RootCAPublisher,
    ClusterRoleAggregation,
    NamespaceController,
    NodeIPAMController,
    TTLController,
    NodeLifecycleController,
    TaintEvictionController,
    DeploymentController,
    ReplicaSetController,
    ReplicationController,
    StatefulSetController,
    DaemonSetController,
    JobController,
    TTLAfterFinishedController,
    CronJobController,
    EndpointsController,
    EndpointSliceController,
    EndpointSliceMirroringController,
    GarbageCollector,
    PodGarbageCollector,
    DisruptionController,
    HorizontalPodAutoscalerController,
    ResourceQuotaController,
    PersistentVolumeBinder,
    AttachDetachController,
    ExpandController,
    ClaimProtection,
    VolumeProtection,
    AttributesProtection,
    EphemeralVolumeController,
    ResourceClaimController,
    DeviceTaintEvictionController,
    CertificateSigningController,
    CertificateApprovingController,
    CertificateCleaner,
    TokensController,
    LegacyTokenCleaner,
    PolicyStatusController,
    ServiceCIDRController,
)
