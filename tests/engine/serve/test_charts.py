"""What Helm finds when a chart brings what every lab has."""

PATH = "/apis/apiregistration.k8s.io/v1/apiservices"
NAME = "v1beta1.metrics.k8s.io"
HELM = {"User-Agent": "Helm/4.2.3"}


def test_releases_can_bring_their_own_metrics_server(call):
    assert call("GET", f"{PATH}/{NAME}").code == 200
    message = f'apiservices.apiregistration.k8s.io "{NAME}" not found'
    assert call("GET", f"{PATH}/{NAME}", headers=HELM).message == message
    spec = {"group": "metrics.k8s.io", "version": "v1beta1", "groupPriorityMinimum": 100, "versionPriority": 100}
    service = {"namespace": "tools", "name": "metrics"}
    metadata = {"name": NAME, "labels": {"app.kubernetes.io/managed-by": "Helm"}}
    body = {"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService", "metadata": metadata}
    body["spec"] = {**spec, "insecureSkipTLSVerify": True, "service": service}
    assert call("POST", f"{PATH}?dryRun=All", body, HELM).code == 409
    assert call("POST", PATH, body).code == 409
    assert call("POST", PATH, body, HELM).code == 201
    assert call("GET", f"{PATH}/{NAME}", headers=HELM).body["spec"]["service"]["name"] == "metrics"
    assert call("POST", PATH, body, HELM).code == 409, "it belongs to a release now"
    assert call("GET", "/apis/metrics.k8s.io/v1beta1/nodes").code == 200


def test_releases_can_bring_the_roles_of_addons(call):
    path, name = "/apis/rbac.authorization.k8s.io/v1/clusterroles", "system:aggregated-metrics-reader"
    assert call("GET", f"{path}/{name}").code == 200
    assert call("GET", f"{path}/{name}", headers=HELM).code == 404
    assert call("GET", f"{path}/view", headers=HELM).code == 200
    body = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "rules": []}
    body["metadata"] = {"name": name, "labels": {"app.kubernetes.io/managed-by": "Helm"}}
    assert call("POST", path, body, HELM).code == 201
    assert call("GET", f"{path}/{name}", headers=HELM).code == 200
