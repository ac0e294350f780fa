"""The challenge: one Service for the Pods of two Deployments."""

from k8slab.course import check, observe

COMPARE = "Compare the label columns above. Which label do the Pods of old and new share that stock does not have?"


@check("The Service page sends requests to old and new, and to no other Pods", answers=("journal",))
def both(case):
    lab = case.replay()
    lab.run("5s")
    case.expect(
        observe.find(lab, "namespaces", "trial", None),
        "this cluster has no namespace named trial",
        hint="Run the step that starts a new cluster again, and then your YAML.",
    )
    case.expect(
        observe.find(lab, "services", "page", "trial"),
        "there is no Service named page in the namespace trial",
        hint="Fix any error above. The manifest needs `name: page` and `namespace: trial` under `metadata`.",
    )
    found = observe.sent_to(lab, "page", "trial")
    wanted = {pod.metadata.name for pod in observe.pods(lab, "app in (old, new)", "trial")}
    case.expect(found, "its selector matches no Pods", hint=COMPARE)
    case.expect(not found - wanted, f"it also sends requests to {', '.join(sorted(found - wanted))}", hint=COMPARE)
    case.expect(found == wanted, f"it leaves out {', '.join(sorted(wanted - found))}", hint=COMPARE)
    case.expect(
        observe.fetch(lab, "http://page", "trial"),
        "a request to port 80 of the Service gets no response",
        hint="Set both `port` and `targetPort` to 80.",
    )
