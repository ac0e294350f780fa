"""The challenge: join a third control plane node."""

from k8slab.course import check, observe


@check("control-plane-3 has joined, and the cluster survives the loss of control-plane-1", answers=("journal",))
def tolerates_a_failure(case):
    lab = case.replay()
    case.expect(
        observe.find(lab, "nodes", "control-plane-3", None),
        "control-plane-3 is not a node of the cluster",
        hint="Run the printed command on the new machine: `ssh control-plane-3 kubeadm join ...`. "
        "It needs `--control-plane` and the key from the latest upload.",
    )
    lab.fail_node("control-plane-1")
    lab.run("30s")
    case.expect(
        lab.kubectl("create configmap proof", server="control-plane-3", echo=False).exit_code == 0,
        "without control-plane-1, the API server on control-plane-3 does not accept writes",
        hint="etcd must have three running members. Reset the cluster to start again.",
    )
