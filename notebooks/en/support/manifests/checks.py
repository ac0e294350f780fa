"""The challenge: fix a manifest with three mistakes."""

from k8slab.course import check, observe


@check(
    "Four replicas of api are running",
    answers=("journal",),
    hint="Run the YAML cell and read the error. It names one mistake at a time.\n"
    "Compare the cell with the first manifest in this lesson.\n"
    "Look at the quotes around 4, the field name `container`, and the label `ap1`.",
)
def four_copies(case):
    lab = case.replay()
    api = observe.find(lab, "deployments", "api")
    case.expect(api, "there is no Deployment named api yet")
    case.expect(
        api.spec.replicas == 4,
        f"api has `replicas: {api.spec.replicas}`, but needs 4",
        hint="Set `replicas: 4`, without quotes, and run the YAML cell again.",
    )
    ready = len(observe.deployed(lab, "api"))
    case.expect(ready == 4, f"{ready} of 4 replicas are ready", hint="Run `kubectl get pods` to see their status.")
