"""kubectl inside a Pod."""

from k8slab import Lab


def test_a_write_is_attributed_to_the_pod():
    lab = Lab(workers=1)
    lab.kubectl("create rolebinding edit --clusterrole=edit --serviceaccount=default:default")
    lab.kubectl("run writer --image=bitnami/kubectl --restart=Never -- create configmap note --from-literal=a=b")
    lab.run("20s")
    assert lab.cluster.trace.write(int(lab.get("configmap", "note").metadata.resourceVersion)).actor == "pod/writer"
    assert "manager: kubectl-create" in lab.kubectl("get configmap note -o yaml --show-managed-fields").stdout
