"""The challenge of lesson 5: one Service for two Deployments."""

from k8slab.course import check


@check(
    "page sends requests to the Pods of old and new, and to no other",
    answers=("journal",),
    hint="kubectl -n trial get pods --show-labels: which label do old and new share?\n"
    "A Service's spec.selector must find exactly these Pods. shop=hats hangs on stock as well.\n"
    "A Service called page in the namespace trial with selector: {part: page} and port 80.",
)
def both(case):
    lab = case.replay()
    lab.run("5s")
    services = [one for one in lab.list("services", namespace="trial") if one.metadata.name == "page"]
    case.expect(services, "there is no Service called page in the namespace trial")
    slices = lab.list("endpointslices", namespace="trial", selector="kubernetes.io/service-name=page")
    found = {one.targetRef.name for each in slices for one in each.endpoints or () if one.targetRef}
    wanted = {pod.metadata.name for pod in lab.list("pods", namespace="trial", selector="app in (old, new)")}
    case.expect(found, "its selector finds no Pod: kubectl -n trial describe service page")
    case.expect(not found - wanted, f"it also sends requests to {', '.join(sorted(found - wanted))}")
    case.expect(found == wanted, f"it leaves out {', '.join(sorted(wanted - found))}")
