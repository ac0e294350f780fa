"""kube-state-metrics tells what the cluster is like when it is asked."""

from k8slab import Lab

FIGURES = (
    'kube_deployment_status_replicas_available{namespace="default",deployment="web"} 2',
    'phase="Running"} 1',
    ',container="nginx",node="worker-1",resource="memory",unit="byte"} 2.68435456e+08',
    'kube_node_status_condition{node="worker-1",condition="Ready",status="true"} 1',
    'kube_service_info{namespace="default",service="kubernetes",cluster_ip="10.96.0.1",external_name=""} 1',
    "# TYPE kube_pod_container_status_restarts_total counter",
)


def test_figures_are_those_of_the_cluster():
    lab = Lab(workers=1)
    lab.kubectl("create deployment web --image=nginx --replicas=2", echo=False)
    lab.kubectl("set resources deployment web --requests=cpu=100m,memory=256Mi", echo=False)
    lab.kubectl("run client --image=curlimages/curl -- sleep 1d", echo=False)
    lab.kubectl("run ksm --image=quay.io/coreos/kube-state-metrics:v1.9.7 --port=8080", echo=False)
    assert lab.run_until_ready("2m")
    lab.run("10s")
    address = lab.get("pod/ksm").status.podIP
    assert lab.kubectl(f"exec client -- curl -s {address}:8080/metrics", echo=False).stdout == ""
    assert "failed to list *v1.Pod: pods is forbidden" in lab.kubectl("logs ksm", echo=False).stdout
    lab.kubectl(
        "create clusterrolebinding ksm --clusterrole=cluster-admin --serviceaccount=default:default", echo=False
    )
    said = lab.kubectl(f"exec client -- curl -s {address}:8080/metrics", echo=False).stdout
    assert [figure for figure in FIGURES if figure not in said] == []
    assert lab.kubectl(f"exec client -- curl -s {address}:8080/healthz", echo=False).stdout == "OK"
