"""The annotations, fields and configuration keys that each add-on reads. An Event names all others."""

from __future__ import annotations

from k8slab.programs.runtime.addon_settings import ALL, AddonSettings, below

_INGRESSES = "ingresses.networking.k8s.io"

INGRESS_NGINX = AddonSettings(
    "ingress-nginx",
    annotated=(_INGRESSES,),
    prefixes=("nginx.ingress.kubernetes.io/",),
    annotations="""
        rewrite-target use-regex ssl-redirect force-ssl-redirect=false backend-protocol=HTTP backend-protocol=HTTPS
        canary canary-weight canary-weight-total
    """,
    keys="allow-snippet-annotations",
)

TRAEFIK = AddonSettings(
    "Traefik",
    annotated=(_INGRESSES, "services"),
    prefixes=("traefik.ingress.kubernetes.io/",),
    groups=("traefik.io", "traefik.containo.us"),
)

# The table of simulated fields (`field_table`) has the fields of Gateways and HTTPRoutes.
GATEWAY = AddonSettings(
    "Gateway API",
    groups=("gateway.networking.k8s.io",),
    fields={"GatewayClass": "controllerName description", "Gateway": ALL, "HTTPRoute": ALL, "ReferenceGrant": ALL},
)

CERT_MANAGER = AddonSettings(
    "cert-manager",
    annotated=(_INGRESSES,),
    prefixes=("cert-manager.io/", "acme.cert-manager.io/"),
    annotations="issuer cluster-issuer issuer-kind issuer-group=cert-manager.io",
    groups=("cert-manager.io", "acme.cert-manager.io"),
    fields={
        "Certificate": "secretName commonName dnsNames ipAddresses isCA privateKey.algorithm=ECDSA"
        + below("issuerRef", "name kind group=cert-manager.io"),
        "Issuer": "selfSigned ca.secretName",
        "ClusterIssuer": "selfSigned ca.secretName",
    },
)

METALLB = AddonSettings(
    "MetalLB",
    annotated=("services",),
    prefixes=("metallb.io/", "metallb.universe.tf/"),
    annotations="address-pool allow-shared-ip loadBalancerIPs",
    groups=("metallb.io",),
    fields={
        "IPAddressPool": "addresses autoAssign",
        "AddressPool": "addresses autoAssign protocol=layer2",
        "L2Advertisement": "ipAddressPools",
    },
)

_ANALYSIS = "args templates" + below("metrics", "name count interval initialDelay failureLimit provider.job")
# Argo CD and Argo Rollouts share an API group, so they have one declaration.
ARGO = AddonSettings(
    "Argo",
    prefixes=("notifications.argoproj.io/",),
    groups=("argoproj.io",),
    fields={
        "Rollout": "replicas selector template"
        + below("workloadRef", "apiVersion kind name")
        + below("strategy.canary", "canaryService stableService analysis steps.setWeight steps.pause steps.analysis")
        + below("strategy.blueGreen", "activeService previewService prePromotionAnalysis scaleDownDelaySeconds")
        + below("strategy.blueGreen", "autoPromotionEnabled autoPromotionSeconds postPromotionAnalysis"),
        "AnalysisTemplate": _ANALYSIS,
        "ClusterAnalysisTemplate": _ANALYSIS,
    },
)

_SERVER = """
    replicas paused image version resources retention routePrefix serviceName podMetadata containers initContainers
    volumes volumeMounts storage.emptyDir storage.volumeClaimTemplate portName=web affinity dnsPolicy hostNetwork
    imagePullSecrets nodeSelector priorityClassName securityContext serviceAccountName tolerations
    topologySpreadConstraints
"""
_MONITOR = "selector namespaceSelector jobLabel"
_ENDPOINT = "port targetPort path scheme interval scrapeTimeout honorLabels relabelings"
PROMETHEUS_OPERATOR = AddonSettings(
    "Prometheus Operator",
    groups=("monitoring.coreos.com",),
    fields={
        "Prometheus": f"""{_SERVER}
            serviceMonitorSelector serviceMonitorNamespaceSelector podMonitorSelector podMonitorNamespaceSelector
            additionalScrapeConfigs externalLabels externalUrl scrapeInterval evaluationInterval
        """,
        "Alertmanager": f"{_SERVER} configSecret",
        "ServiceMonitor": _MONITOR + below("endpoints", _ENDPOINT),
        "PodMonitor": _MONITOR + below("podMetricsEndpoints", _ENDPOINT),
    },
)
