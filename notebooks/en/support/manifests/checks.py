"""The challenge of lesson 2: a manifest with three faults."""

from k8slab.course import check


@check(
    "Four copies of api run",
    answers=("journal",),
    hint="Apply the file and read the end of the message: it names a field.\n"
    "kubectl explain deployment.spec.template.spec shows what that field is called; a number has no quotation marks.\n"
    "replicas: 4, containers: in place of container:, and the template's label must be app: api.",
)
def four_copies(case):
    lab = case.replay()
    api = next((one for one in lab.list("deployments", namespace="default") if one.metadata.name == "api"), None)
    case.expect(api, "there is no Deployment called api yet: what does kubectl apply -f api.yaml say?")
    case.expect(api.spec.replicas == 4, f"api asks for {api.spec.replicas} copies, not 4")
    ready = (api.status.readyReplicas or 0) if api.status else 0
    case.expect(ready == 4, f"4 copies are asked for, {ready} are ready: let some time pass")
