"""The challenge: two replicas behind one Service."""

from k8slab.course import check, observe


# Learners' progress files refer to checks by function name, so these names must not change.
@check("The Deployment page runs two replicas of nginx", answers=("journal",))
def copies(case):
    lab = case.replay()
    page = observe.find(lab, "deployments", "page")
    case.expect(
        page,
        "there is no Deployment named page",
        hint="Use `kubectl create deployment` with the `--image` and `--replicas` flags, as you did for the shop.",
    )
    image = page.spec.template.spec.containers[0].image
    start_over = "Run `kubectl delete deployment page`, then create it again with `--image=nginx:1.29`."
    case.expect(image.partition(":")[0] == "nginx", f"page runs {image} instead of nginx", hint=start_over)
    case.expect(
        page.spec.replicas == 2,
        f"page has `replicas: {page.spec.replicas}`, but needs 2",
        hint="Use `kubectl scale deployment page` with the `--replicas` flag.",
    )
    ready = len(observe.deployed(lab, "page"))
    case.expect(ready == 2, f"{ready} of 2 replicas are ready", hint=start_over)


@check("Other Pods can reach it at http://page", answers=("journal",))
def found_by_name(case):
    lab = case.replay()
    case.expect(
        observe.find(lab, "services", "page"),
        "there is no Service named page",
        hint="Use `kubectl expose` with the `--port` flag, as you did for the database.",
    )
    case.expect(
        observe.fetch(lab, "http://page"),
        "a request to http://page gets no response",
        hint="The Service must use port 80. Run `kubectl delete service page`, then expose the Deployment again.",
    )
