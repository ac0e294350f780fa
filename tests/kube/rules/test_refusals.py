"""What the API server of v1.36 says of objects that it refuses (`pkg/apis/*/validation`)."""

import pytest

from k8slab.kube.api.codec import from_dict
from k8slab.kube.rules.defaults import set_defaults
from k8slab.kube.rules.validation import names, validate_create, validate_update

BOX = {"name": "c", "image": "nginx:1"}
LABELS = {"a": "b"}
TEMPLATE = {"metadata": {"labels": LABELS}, "spec": {"containers": [BOX]}}
WORKLOAD = {"selector": {"matchLabels": LABELS}, "template": TEMPLATE}
LABEL = names.dns_label("A_")[0]
SUBDOMAIN = names.dns_subdomain("A_")[0]
CONTAINER = "spec.containers[0]"


def made(kind, version, spec):
    metadata = {"name": "x", "namespace": "d", "uid": "u", "resourceVersion": "1"}
    body = {"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}
    return set_defaults(from_dict(body))


def refused(kind, version, spec):
    return [str(error) for error in validate_create(made(kind, version, spec))]


def pod(container=None, **spec):
    return refused("Pod", "v1", {"containers": [BOX | (container or {})], "serviceAccountName": "default", **spec})


def rules(*items, **more):
    return {"restartPolicyRules": list(items), **more}


CODES = {"operator": "In", "values": [1]}


@pytest.mark.parametrize(
    ("container", "expected"),
    [
        (rules({"action": "Restart", "exitCodes": CODES}, restartPolicy="Never"), []),
        (
            rules({"action": "Restart", "exitCodes": CODES}),
            [f"{CONTAINER}.restartPolicy: Required value: must specify restartPolicy when restart rules are used"],
        ),
        (
            rules({"action": "Stop", "exitCodes": {"operator": "Is"}}, restartPolicy="Never"),
            [
                f'{CONTAINER}.restartPolicyRules[0].action: Unsupported value: "Stop": '
                'supported values: "Restart", "RestartAllContainers"',
                f'{CONTAINER}.restartPolicyRules[0].exitCodes.operator: Unsupported value: "Is": '
                'supported values: "In", "NotIn"',
            ],
        ),
        (
            rules({"action": "Restart"}, restartPolicy="Never"),
            [f"{CONTAINER}.restartPolicyRules[0].exitCodes: Required value: must be specified"],
        ),
        (
            rules(*[{"action": "Restart", "exitCodes": CODES}] * 21, restartPolicy="Never"),
            [f"{CONTAINER}.restartPolicyRules: Too many: 21: must have at most 20 items"],
        ),
    ],
)
def test_restart_rules_of_containers(container, expected):
    assert pod(container) == expected


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        (
            {"hostnameOverride": "A_", "setHostnameAsFQDN": True},
            [
                "spec.hostnameOverride: Forbidden: may not be specified when setHostnameAsFQDN is true",
                f'spec.hostnameOverride: Invalid value: "A_": {SUBDOMAIN}',
            ],
        ),
        ({"hostnameOverride": "a" * 65}, ["spec.hostnameOverride: Too long: may not be more than 64 bytes"]),
        ({"hostUsers": False, "hostPID": True}, ["spec.HostPID: Forbidden: when `hostUsers` is false"]),
        (
            {"tolerations": [{"key": "a", "operator": "Exists", "value": "b"}]},
            ["spec.tolerations[0].operator: Invalid value: \"b\": value must be empty when `operator` is 'Exists'"],
        ),
        (
            {"tolerations": [{"key": "a", "operator": "Gt", "value": "1"}]},
            ['spec.tolerations[0].operator: Unsupported value: "Gt": supported values: "Equal", "Exists", "Lt", "Gt"'],
        ),
        (
            {"hostAliases": [{"ip": "010.0.0.1"}, {"ip": "::ffff:1.1.1.1"}, {"ip": "10.0.0.1"}]},
            [
                'spec.hostAliases[0].ip: Invalid value: "010.0.0.1": must not have leading 0s',
                'spec.hostAliases[1].ip: Invalid value: "::ffff:1.1.1.1": must not be an IPv4-mapped IPv6 address',
            ],
        ),
    ],
)
def test_pods(spec, expected):
    assert pod(**spec) == expected


def test_variables_from_files_lie_in_an_emptydir():
    file = {"volumeName": "v", "path": "a/../b", "key": "K"}
    container = {"env": [{"name": "K", "valueFrom": {"fileKeyRef": file}}]}
    path = f"{CONTAINER}.env[0].valueFrom.fileKeyRef"
    assert pod(container) == [
        f"{path}.path: Invalid value: \"a/../b\": must not contain '..'",
        f'{path}.volumeName: Not found: "v"',
    ]
    file["path"] = "b"
    assert pod(container, volumes=[{"name": "v", "emptyDir": {}}]) == []
    assert pod(container, volumes=[{"name": "v", "configMap": {"name": "c"}}]) == [
        f'{path}.volumeName: Invalid value: "v": referenced volume must be of type emptyDir'
    ]


def test_statefulsets_check_their_claims_and_service_at_creation_only():
    spec = WORKLOAD | {"serviceName": "A_", "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": {}}]}
    path = "spec.volumeClaimTemplates[0].spec"
    assert refused("StatefulSet", "apps/v1", spec) == [
        f"{path}.accessModes: Required value: at least 1 access mode is required",
        f"{path}.resources[storage]: Required value",
        f'spec.serviceName: Invalid value: "A_": {LABEL}',
    ]
    stored = made("StatefulSet", "apps/v1", spec)
    assert validate_update(stored.replace(spec=stored.spec.replace(replicas=3)), stored) == []


def test_daemonsets_never_end():
    template = TEMPLATE | {"spec": TEMPLATE["spec"] | {"activeDeadlineSeconds": 5}}
    path = "spec.template.spec.activeDeadlineSeconds"
    text = f"{path}: Forbidden: activeDeadlineSeconds in DaemonSet is not Supported"
    assert refused("DaemonSet", "apps/v1", WORKLOAD | {"template": template}) == [text]


BLOCK = "spec.ingress[0].from[0].ipBlock"


def policy(**block):
    return {"podSelector": {}, "ingress": [{"from": [{"ipBlock": block}]}]}


@pytest.mark.parametrize(
    ("cidr", "problem"),
    [
        ("10.0.0.1/8", "must not have bits set beyond the prefix length"),
        ("010.0.0.0/8", "must not have leading 0s in IP or prefix length"),
        ("10.0.0.0/08", "must not have leading 0s in IP or prefix length"),
        ("::ffff:10.0.0.0/104", "must not have an IPv4-mapped IPv6 address"),
        ("10.0.0.0", "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"),
    ],
)
def test_ranges_of_addresses_are_unambiguous(cidr, problem):
    spec = policy(cidr=cidr)
    text = f'{BLOCK}.cidr: Invalid value: "{cidr}": {problem}'
    assert refused("NetworkPolicy", "networking.k8s.io/v1", spec) == [text]


def test_ranges_that_older_releases_accepted_may_stay():
    old = made("NetworkPolicy", "networking.k8s.io/v1", policy(cidr="10.0.0.1/8"))
    assert validate_update(old.replace(metadata=old.metadata.replace(labels=LABELS)), old) == []
    new = made("NetworkPolicy", "networking.k8s.io/v1", policy(cidr="10.0.0.2/8"))
    assert len(validate_update(new, old)) == 1


def test_ingresses_name_secrets_and_any_host():
    tls = [{"hosts": ["1.2.3.4", "*.a.b"], "secretName": "A_"}]
    backend = {"service": {"name": "s", "port": {"number": 80}}}
    spec = {"defaultBackend": backend, "tls": tls}
    text = f'spec.tls[0].secretName: Invalid value: "A_": {SUBDOMAIN}'
    assert refused("Ingress", "networking.k8s.io/v1", spec) == [text]
    stored = made("Ingress", "networking.k8s.io/v1", spec)
    assert validate_update(stored, stored) == []


def test_old_autoscalers_are_checked_as_what_they_become():
    target = {"kind": "Deployment", "name": "w", "apiVersion": "apps/v1"}
    spec = {"scaleTargetRef": target, "maxReplicas": 3, "targetCPUUtilizationPercentage": 0}
    path = "spec.metrics[0].resource.target.averageUtilization"
    text = f"{path}: Invalid value: 0: must be greater than 0"
    assert refused("HorizontalPodAutoscaler", "autoscaling/v1", spec) == [text]
