"""Small manifests, at least one for each topic of a quiz."""


def deployment(name="shop", replicas=5, spec="", container="", pod=""):
    """Return a Deployment. The further fields are in YAML's flow style, each with a comma in front."""
    return f"""
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}}}
spec: {{replicas: {replicas}, selector: {{matchLabels: {{app: {name}}}}}{spec}, template: {{
  metadata: {{labels: {{app: {name}}}}},
  spec: {{containers: [{{name: web, image: "nginx:1.29"{container}}}]{pod}}}}}}}
"""


def manifest(version, kind, body, name="shop"):
    return f"\n---\napiVersion: {version}\nkind: {kind}\nmetadata: {{name: {name}}}\n{body}\n"


SERVICE = manifest("v1", "Service", "spec: {selector: {app: shop}, ports: [{port: 8080, targetPort: 80}]}")
REQUESTING = deployment(container=", resources: {requests: {cpu: 200m}}")
_SLEEPING = "{restartPolicy: Never, containers: [{name: work, image: 'busybox:1.37', command: [sleep, '5']}]}"
_RBAC, _NETWORKING = "rbac.authorization.k8s.io/v1", "networking.k8s.io/v1"
_PATH = "{{path: {}, pathType: Prefix, backend: {{service: {{name: {}, port: {{number: 80}}}}}}}}"
_SCHEMA = "{type: object, required: [size], properties: {size: {type: integer, minimum: 1, maximum: 9}}}"

#: A manifest by the idea that it gives questions about.
SAMPLES = {
    "Rolling updates": deployment(replicas=3, spec=", strategy: {rollingUpdate: {maxUnavailable: 1}}"),
    "Labels and selectors": deployment(),
    "Services and labels": deployment() + SERVICE,
    "DNS": deployment() + SERVICE,
    "Ports of Services": deployment(replicas=1) + SERVICE,
    "Routing": manifest(
        _NETWORKING,
        "Ingress",
        f"spec: {{rules: [{{host: shop.example.com, http: {{paths: [{_PATH.format('/api', 'api')}]}}}}]}}",
    ),
    "Configuration": deployment(container=", envFrom: [{configMapRef: {name: shop}}]")
    + manifest("v1", "ConfigMap", "data: {COLOR: blue}"),
    "Probes": deployment(replicas=1, container=", readinessProbe: {httpGet: {port: 80}, periodSeconds: 4}"),
    "Scheduling": REQUESTING,
    "Volumes": deployment(
        replicas=1,
        container=", volumeMounts: [{name: data, mountPath: /data}]",
        pod=", volumes: [{name: data, persistentVolumeClaim: {claimName: shop}}]",
    )
    + manifest(
        "v1", "PersistentVolumeClaim", "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"
    ),
    "Claims and storage classes": manifest(
        "storage.k8s.io/v1", "StorageClass", "provisioner: k8s.io/minikube-hostpath\nreclaimPolicy: Retain"
    ),
    "Disruption budgets": deployment(replicas=7)
    + manifest("policy/v1", "PodDisruptionBudget", "spec: {minAvailable: 50%, selector: {matchLabels: {app: shop}}}"),
    "Autoscaling": REQUESTING
    + manifest(
        "autoscaling/v1",
        "HorizontalPodAutoscaler",
        "spec: {maxReplicas: 20, targetCPUUtilizationPercentage: 50,\n"
        "  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}}",
    ),
    "Restarts": manifest("v1", "Pod", f"spec: {_SLEEPING}"),
    "Jobs": manifest("batch/v1", "Job", f"spec: {{backoffLimit: 2, template: {{spec: {_SLEEPING}}}}}"),
    "CronJobs": manifest(
        "batch/v1",
        "CronJob",
        f"spec: {{schedule: '*/15 * * * *', jobTemplate: {{spec: {{template: {{spec: {_SLEEPING}}}}}}}}}",
    ),
    "Permissions": manifest(_RBAC, "Role", "rules: [{apiGroups: [''], resources: [pods], verbs: [get, list]}]")
    + manifest(
        _RBAC,
        "RoleBinding",
        "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: shop}\n"
        "subjects: [{kind: ServiceAccount, name: reader, namespace: default}]",
    ),
    "Network policies": manifest(
        _NETWORKING,
        "NetworkPolicy",
        "spec: {podSelector: {matchLabels: {app: db}},\n"
        "  ingress: [{from: [{podSelector: {matchLabels: {app: api}}}], ports: [{port: 5432}]}]}",
    ),
    "Quotas and limits": manifest("v1", "ResourceQuota", "spec: {hard: {requests.cpu: '2', pods: '8'}}"),
    "Admission": manifest(
        "apiextensions.k8s.io/v1",
        "CustomResourceDefinition",
        "spec: {group: example.com, scope: Namespaced, names: {kind: Cache, plural: caches}, versions: [{name: v1,\n"
        "  served: true, storage: true,\n"
        f"  schema: {{openAPIV3Schema: {{type: object, properties: {{spec: {_SCHEMA}}}}}}}}}]}}",
        name="caches.example.com",
    ),
}
