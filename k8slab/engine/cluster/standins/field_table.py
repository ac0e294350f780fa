"""The table that says of each field of the main kinds whether the lab simulates it.

A section has the fields of one API type, wherever that type occurs. The section of a custom kind has the paths below
`spec`. `tests/fields/effects.tsv` names a test for each simulated field.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from k8slab.programs.runtime.addon_settings import below


class Section(NamedTuple):
    """The rows of one type. A row that is not simulated, or has nothing to act on, covers all fields below it.

    Attributes:
        simulated: the fields that have their effect, separated by white space.
        nothing_to_act_on: the fields that can have no effect in a lab, each with the reason.
        not_simulated: the other fields, each with what the lab does instead. The row `NAME!=A|B` exempts two values.
    """

    simulated: str = ""
    nothing_to_act_on: Mapping[str, str] = {}
    not_simulated: Mapping[str, str] = {}


def parse_row(row: str) -> tuple[str, list[str]]:
    """Split a row such as `NAME!=A|B` into the field's name and the exempt values."""
    name, sign, values = row.partition("!=")
    return name, values.split("|") if sign else []


def _each(names: str, text: str) -> dict[str, str]:
    return dict.fromkeys(names.split(), text)


GATEWAY, ROUTE = "Gateway.gateway.networking.k8s.io", "HTTPRoute.gateway.networking.k8s.io"
KINDS = (
    *"Pod ReplicationController Deployment ReplicaSet StatefulSet DaemonSet Job CronJob Service Ingress".split(),
    *"NetworkPolicy PersistentVolumeClaim PersistentVolume StorageClass HorizontalPodAutoscaler".split(),
    GATEWAY,
    ROUTE,
)

DROPPED = "its feature gate is off, so the API server drops it"
_UNREAD = "Kubernetes does not act on it either"
_ALIAS = "it is an old name for serviceAccountName, which has the effect"
_SELINUX = "the nodes do not run SELinux"
_WINDOWS = "no node runs Windows"
_NO_BACKEND = "the lab's storage drivers call no storage system"
_NO_DEVICE = {"volumeDevices": "no device appears at the path"}
_NO_ALLOCATION = "the scheduler allocates no device, and a Pod that waits for one stays Pending"
_NO_OPTIONS = {"mountOptions": "the volume is mounted without options"}
_WRITABLE = {"readOnly": "the volume is writable"}
_STORAGE_SYSTEMS = """
    awsElasticBlockStore azureDisk azureFile cephfs cinder fc flexVolume flocker gcePersistentDisk glusterfs iscsi
    photonPersistentDisk portworxVolume quobyte rbd scaleIO storageos vsphereVolume
"""
_PROCESS = """
    args command env envFrom image imagePullPolicy name securityContext stdin stdinOnce terminationMessagePath
    terminationMessagePolicy tty volumeMounts workingDir
"""
_SUPERVISION = "lifecycle livenessProbe ports readinessProbe resizePolicy resources restartPolicy restartPolicyRules"
_SUPERVISION += " startupProbe"
_TERMS = "preferredDuringSchedulingIgnoredDuringExecution requiredDuringSchedulingIgnoredDuringExecution"

_PODS = {
    "Pod": Section("spec"),
    "PodSpec": Section(
        """
        activeDeadlineSeconds affinity automountServiceAccountToken containers dnsConfig dnsPolicy enableServiceLinks
        ephemeralContainers hostAliases hostNetwork hostPID hostUsers hostname hostnameOverride
        imagePullSecrets initContainers nodeName nodeSelector os overhead preemptionPolicy priority priorityClassName
        readinessGates resources restartPolicy runtimeClassName schedulerName schedulingGates securityContext
        serviceAccountName shareProcessNamespace subdomain terminationGracePeriodSeconds tolerations
        topologySpreadConstraints volumes
        """,
        {**_each("evictionResponders schedulingGroup", DROPPED), "serviceAccount": _ALIAS},
        {
            "hostIPC": "the Pod does not see the node's shared memory",
            "resourceClaims": _NO_ALLOCATION,
            "setHostnameAsFQDN": "the host name stays the short one",
        },
    ),
    "HostAlias": Section("hostnames ip"),
    "LocalObjectReference": Section("name"),
    "PodDNSConfig": Section("nameservers options searches"),
    "PodDNSConfigOption": Section("name value"),
    "PodOS": Section("name"),
    "PodReadinessGate": Section("conditionType"),
    "PodSchedulingGate": Section("name"),
    "PodSecurityContext": Section(
        """
        appArmorProfile fsGroup fsGroupChangePolicy runAsGroup runAsNonRoot runAsUser seccompProfile supplementalGroups
        supplementalGroupsPolicy sysctls
        """,
        {**_each("seLinuxChangePolicy seLinuxOptions", _SELINUX), "windowsOptions": _WINDOWS},
    ),
    "AppArmorProfile": Section("localhostProfile type"),
    "SeccompProfile": Section("localhostProfile type"),
    "Sysctl": Section("name value"),
}

_CONTAINERS = {
    "Container": Section(f"{_PROCESS} {_SUPERVISION}", not_simulated=_NO_DEVICE),
    "EphemeralContainer": Section(
        f"{_PROCESS} targetContainerName", _each(_SUPERVISION, "the API server refuses it here"), _NO_DEVICE
    ),
    "ContainerPort": Section("containerPort hostIP hostPort name protocol"),
    "ContainerResizePolicy": Section("resourceName restartPolicy"),
    "ContainerRestartRule": Section("action exitCodes"),
    "ContainerRestartRuleOnExitCodes": Section("operator values"),
    "ResourceRequirements": Section("limits requests", not_simulated={"claims": _NO_ALLOCATION}),
    "SecurityContext": Section(
        """
        allowPrivilegeEscalation appArmorProfile capabilities privileged readOnlyRootFilesystem runAsGroup runAsNonRoot
        runAsUser seccompProfile
        """,
        {"seLinuxOptions": _SELINUX, "windowsOptions": _WINDOWS},
        {"procMount!=Default": "/proc stays masked"},
    ),
    "Capabilities": Section("add drop"),
    "EnvVar": Section("name value valueFrom"),
    "EnvVarSource": Section("configMapKeyRef fieldRef fileKeyRef resourceFieldRef secretKeyRef"),
    "EnvFromSource": Section("configMapRef prefix secretRef"),
    "ConfigMapEnvSource": Section("name optional"),
    "ConfigMapKeySelector": Section("key name optional"),
    "SecretEnvSource": Section("name optional"),
    "SecretKeySelector": Section("key name optional"),
    "FileKeySelector": Section("key optional path volumeName"),
    "ObjectFieldSelector": Section("fieldPath", {"apiVersion": "it has only one valid value"}),
    "ResourceFieldSelector": Section("containerName divisor resource"),
    "Lifecycle": Section("postStart preStop", {"stopSignal": DROPPED}),
    "LifecycleHandler": Section("exec httpGet sleep", not_simulated={"tcpSocket": "the hook does not fail"}),
    "Probe": Section("""
        exec failureThreshold grpc httpGet initialDelaySeconds periodSeconds successThreshold tcpSocket
        terminationGracePeriodSeconds timeoutSeconds
    """),
    "ExecAction": Section("command"),
    "GRPCAction": Section("port", {"mode": DROPPED}, {"service": "the probe asks about the whole server"}),
    "HTTPGetAction": Section("host httpHeaders path port scheme", {"protocol": DROPPED}),
    "HTTPHeader": Section("name value"),
    "SleepAction": Section("seconds"),
    "TCPSocketAction": Section("host port"),
}

_SCHEDULING = {
    "Affinity": Section("nodeAffinity podAffinity podAntiAffinity"),
    "NodeAffinity": Section(_TERMS),
    "PodAffinity": Section(_TERMS),
    "PodAntiAffinity": Section(_TERMS),
    "NodeSelector": Section("nodeSelectorTerms"),
    "NodeSelectorTerm": Section("matchExpressions matchFields"),
    "NodeSelectorRequirement": Section("key operator values"),
    "PreferredSchedulingTerm": Section("preference weight"),
    "PodAffinityTerm": Section(
        "labelSelector matchLabelKeys mismatchLabelKeys namespaceSelector namespaces topologyKey"
    ),
    "WeightedPodAffinityTerm": Section("podAffinityTerm weight"),
    "LabelSelector": Section("matchExpressions matchLabels"),
    "LabelSelectorRequirement": Section("key operator values"),
    "Toleration": Section("effect key operator tolerationSeconds value"),
    "TopologySpreadConstraint": Section("""
        labelSelector matchLabelKeys maxSkew minDomains nodeAffinityPolicy nodeTaintsPolicy topologyKey
        whenUnsatisfiable
    """),
}

_VOLUMES = {
    "Volume": Section(
        "configMap downwardAPI emptyDir ephemeral hostPath name nfs persistentVolumeClaim projected secret",
        not_simulated=_each(f"csi gitRepo image {_STORAGE_SYSTEMS}", "the volume is an empty directory of the Pod"),
    ),
    "VolumeMount": Section(
        "mountPath name readOnly subPath subPathExpr",
        {"bindMountOptions": DROPPED},
        _each("mountPropagation!=None recursiveReadOnly!=Disabled", "the volume has no mounts below it"),
    ),
    "ConfigMapVolumeSource": Section("defaultMode items name optional", {"defaultUser": DROPPED}),
    "SecretVolumeSource": Section("defaultMode items optional secretName", {"defaultUser": DROPPED}),
    "KeyToPath": Section("key mode path", {"user": DROPPED}),
    "DownwardAPIVolumeSource": Section("defaultMode items", {"defaultUser": DROPPED}),
    "DownwardAPIVolumeFile": Section("fieldRef mode path resourceFieldRef", {"user": DROPPED}),
    "EmptyDirVolumeSource": Section("medium sizeLimit", {"mode": DROPPED}),
    "EphemeralVolumeSource": Section("volumeClaimTemplate"),
    "PersistentVolumeClaimTemplate": Section("metadata spec"),
    "HostPathVolumeSource": Section("path type"),
    "NFSVolumeSource": Section(
        "path", not_simulated={**_WRITABLE, "server": "no server is contacted, so the mount always succeeds"}
    ),
    "PersistentVolumeClaimVolumeSource": Section("claimName readOnly"),
    "ProjectedVolumeSource": Section("defaultMode sources", {"defaultUser": DROPPED}),
    "VolumeProjection": Section(
        "configMap downwardAPI secret serviceAccountToken",
        not_simulated=_each("clusterTrustBundle podCertificate", "the source adds no file"),
    ),
    "ConfigMapProjection": Section("items name optional"),
    "DownwardAPIProjection": Section("items"),
    "SecretProjection": Section("items name optional"),
    "ServiceAccountTokenProjection": Section("audience expirationSeconds path", {"user": DROPPED}),
}

_STORAGE = {
    "PersistentVolumeClaim": Section("spec"),
    "PersistentVolumeClaimSpec": Section(
        "accessModes resources selector storageClassName volumeAttributesClassName volumeMode volumeName",
        not_simulated=_each("dataSource dataSourceRef", "the new volume is empty"),
    ),
    "VolumeResourceRequirements": Section(
        "requests", {"limits": "the lab's drivers create exactly the requested size"}
    ),
    "PersistentVolume": Section("spec"),
    "PersistentVolumeSpec": Section(
        """
        accessModes capacity claimRef csi hostPath local nfs nodeAffinity persistentVolumeReclaimPolicy storageClassName
        volumeAttributesClassName volumeMode
        """,
        not_simulated={
            **_NO_OPTIONS,
            **_each(_STORAGE_SYSTEMS, "the volume starts empty, and every node can mount it"),
        },
    ),
    "ObjectReference": Section("name namespace uid", _each("apiVersion fieldPath kind resourceVersion", _UNREAD)),
    "CSIPersistentVolumeSource": Section(
        "driver fsType volumeHandle",
        _each(
            """
            controllerExpandSecretRef controllerPublishSecretRef nodeExpandSecretRef nodePublishSecretRef
            nodeStageSecretRef volumeAttributes
            """,
            _NO_BACKEND,
        ),
        _WRITABLE,
    ),
    "LocalVolumeSource": Section("path", {"fsType": "the path is a directory, so nothing is formatted"}),
    "VolumeNodeAffinity": Section("required"),
    "StorageClass": Section(
        "allowVolumeExpansion allowedTopologies parameters provisioner reclaimPolicy volumeBindingMode",
        not_simulated=_NO_OPTIONS,
    ),
    "TopologySelectorTerm": Section("matchLabelExpressions"),
    "TopologySelectorLabelRequirement": Section("key values"),
}

_WORKLOADS = {
    "PodTemplateSpec": Section("metadata spec"),
    "ReplicationController": Section("spec"),
    "ReplicationControllerSpec": Section("minReadySeconds replicas selector template"),
    "ReplicaSet": Section("spec"),
    "ReplicaSetSpec": Section("minReadySeconds replicas selector template"),
    "Deployment": Section("spec"),
    "DeploymentSpec": Section(
        "minReadySeconds paused progressDeadlineSeconds replicas revisionHistoryLimit selector strategy template"
    ),
    "DeploymentStrategy": Section("rollingUpdate type"),
    "RollingUpdateDeployment": Section("maxSurge maxUnavailable"),
    "DaemonSet": Section("spec"),
    "DaemonSetSpec": Section("minReadySeconds revisionHistoryLimit selector template updateStrategy"),
    "DaemonSetUpdateStrategy": Section("rollingUpdate type"),
    "RollingUpdateDaemonSet": Section("maxSurge maxUnavailable"),
    "StatefulSet": Section("spec"),
    "StatefulSetSpec": Section("""
        minReadySeconds ordinals persistentVolumeClaimRetentionPolicy podManagementPolicy replicas revisionHistoryLimit
        selector serviceName template updateStrategy volumeClaimTemplates
    """),
    "StatefulSetOrdinals": Section("start"),
    "StatefulSetPersistentVolumeClaimRetentionPolicy": Section("whenDeleted whenScaled"),
    "StatefulSetUpdateStrategy": Section("rollingUpdate type"),
    "RollingUpdateStatefulSetStrategy": Section(
        "partition", not_simulated={"maxUnavailable!=1": "the controller replaces one Pod at a time"}
    ),
    "Job": Section("spec"),
    "JobSpec": Section(
        """
        activeDeadlineSeconds backoffLimit backoffLimitPerIndex completionMode completions managedBy manualSelector
        maxFailedIndexes parallelism podFailurePolicy podReplacementPolicy selector successPolicy suspend template
        ttlSecondsAfterFinished
        """,
        {"scheduling": DROPPED},
    ),
    "PodFailurePolicy": Section("rules"),
    "PodFailurePolicyRule": Section("action onExitCodes onPodConditions"),
    "PodFailurePolicyOnExitCodesRequirement": Section("containerName operator values"),
    "PodFailurePolicyOnPodConditionsPattern": Section("status type"),
    "SuccessPolicy": Section("rules"),
    "SuccessPolicyRule": Section("succeededCount succeededIndexes"),
    "CronJob": Section("spec"),
    "CronJobSpec": Section("""
        concurrencyPolicy failedJobsHistoryLimit jobTemplate schedule startingDeadlineSeconds
        successfulJobsHistoryLimit suspend timeZone
    """),
    "JobTemplateSpec": Section("metadata spec"),
}

_AUTOSCALING = {
    "HorizontalPodAutoscaler": Section("spec"),
    "HorizontalPodAutoscalerSpec": Section("behavior maxReplicas metrics minReplicas scaleTargetRef"),
    "CrossVersionObjectReference": Section("apiVersion kind name"),
    "HorizontalPodAutoscalerBehavior": Section("scaleDown scaleUp"),
    "HPAScalingRules": Section("policies selectPolicy stabilizationWindowSeconds tolerance"),
    "HPAScalingPolicy": Section("periodSeconds type value"),
    "MetricSpec": Section("containerResource external object pods resource type"),
    "ContainerResourceMetricSource": Section("container name target"),
    "ExternalMetricSource": Section("metric target"),
    "ObjectMetricSource": Section("describedObject metric target"),
    "PodsMetricSource": Section("metric target"),
    "ResourceMetricSource": Section("name target"),
    "MetricIdentifier": Section("name selector"),
    "MetricTarget": Section("averageUtilization averageValue value", {"type": "the value that is set implies it"}),
}

_NETWORKING = {
    "Service": Section("spec"),
    "ServiceSpec": Section(
        """
        allocateLoadBalancerNodePorts clusterIP externalIPs externalName externalTrafficPolicy healthCheckNodePort
        internalTrafficPolicy loadBalancerClass loadBalancerIP loadBalancerSourceRanges ports publishNotReadyAddresses
        selector sessionAffinity sessionAffinityConfig trafficDistribution type
        """,
        _each(
            "clusterIPs ipFamilies ipFamilyPolicy", "the cluster has only IPv4, and refuses a Service that needs IPv6"
        ),
    ),
    "ServicePort": Section("appProtocol name nodePort port protocol targetPort"),
    "SessionAffinityConfig": Section("clientIP"),
    "ClientIPConfig": Section("timeoutSeconds"),
    "Ingress": Section("spec"),
    "IngressSpec": Section("defaultBackend ingressClassName rules tls"),
    "IngressRule": Section("host http"),
    "HTTPIngressRuleValue": Section("paths"),
    "HTTPIngressPath": Section("backend path pathType"),
    "IngressBackend": Section("service", not_simulated={"resource": "no request reaches the backend"}),
    "IngressServiceBackend": Section("name port"),
    "ServiceBackendPort": Section("name number"),
    "IngressTLS": Section("hosts secretName"),
    "NetworkPolicy": Section("spec"),
    "NetworkPolicySpec": Section("egress ingress podSelector policyTypes"),
    "NetworkPolicyEgressRule": Section("ports to"),
    "NetworkPolicyIngressRule": Section("from ports"),
    "NetworkPolicyPeer": Section("ipBlock namespaceSelector podSelector"),
    "NetworkPolicyPort": Section("endPort port protocol"),
    "IPBlock": Section("cidr except"),
}

_SELECTOR = "matchLabels" + below("matchExpressions", "key operator values")
_FILTERS = "rules.filters rules.backendRefs.filters"
_FILTER = (
    "type requestRedirect.port requestRedirect.scheme requestRedirect.statusCode"
    + below("requestRedirect urlRewrite", "hostname path.type path.replaceFullPath path.replacePrefixMatch")
    + below("requestHeaderModifier responseHeaderModifier", "add.name add.value set.name set.value remove")
)
_GATEWAY_API = {
    GATEWAY: Section(
        "gatewayClassName"
        + below("listeners", "hostname name port allowedRoutes.kinds.group allowedRoutes.namespaces.from")
        + below("listeners.allowedRoutes.namespaces.selector", _SELECTOR)
        + below("listeners.tls.certificateRefs", "group kind name namespace"),
        not_simulated={
            "addresses": "the Gateway has the address of its controller's Service",
            **_each(below("allowedListeners.namespaces", "from!=None selector"), "the lab has no ListenerSets"),
            "infrastructure": "no objects are created for the Gateway, and one with parameters is not accepted",
            "listeners.allowedRoutes.kinds.kind!=HTTPRoute": "only HTTPRoutes attach",
            **_each("listeners.protocol!=HTTP|HTTPS listeners.tls.mode!=Terminate", "the listener serves nothing"),
            **_each("listeners.tls.options tls", "TLS has its default settings, without client certificates"),
        },
    ),
    ROUTE: Section(
        "hostnames"
        + below("parentRefs", "group kind name namespace port sectionName")
        + below("rules.backendRefs", "group name namespace port weight")
        + below("rules.matches", "method path.type path.value" + below("headers queryParams", "name type value"))
        + below(_FILTERS, _FILTER),
        {"rules.name": "only policies refer to it, and the lab has none"},
        {
            "rules.backendRefs.kind!=Service": "the backend does not resolve",
            "rules.timeouts": "requests have no time limit",
            **_each(below(_FILTERS, "cors extensionRef requestMirror"), "the filter is not applied"),
        },
    ),
}

TABLE = _PODS | _CONTAINERS | _SCHEDULING | _VOLUMES | _STORAGE | _WORKLOADS | _AUTOSCALING | _NETWORKING | _GATEWAY_API
