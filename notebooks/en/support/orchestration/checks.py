"""The challenge of lesson 1: two copies behind one name."""

from k8slab.course import check


@check(
    "Two copies of nginx run in a Deployment called page",
    answers=("journal",),
    hint="kubectl create deployment --help shows how a Deployment is made in one line.\n"
    "--replicas says how many copies, --image what runs in them.\n"
    "kubectl create deployment page --image=nginx:1.29 --replicas=2 --port=80, then lab.run('1m').",
)
def copies(case):
    lab = case.replay()
    page = next((one for one in lab.list("deployments", namespace="default") if one.metadata.name == "page"), None)
    case.expect(page, "there is no Deployment called page")
    image = page.spec.template.spec.containers[0].image
    case.expect(image.partition(":")[0] == "nginx", f"its copies run {image}, not nginx")
    ready = (page.status.readyReplicas or 0) if page.status else 0
    case.expect(page.spec.replicas == 2, f"it asks for {page.spec.replicas} copies, not 2")
    case.expect(ready == 2, f"2 copies are asked for, {ready} are ready: let some time pass")


@check(
    "Other Pods reach them as http://page",
    answers=("journal",),
    hint="A Service gives Pods one name and one address that stay: kubectl get services.\n"
    "kubectl expose makes a Service for a Deployment; it needs to know the port that the Pods listen on.\n"
    "kubectl expose deployment page --port=80",
)
def found_by_name(case):
    lab = case.replay()
    lab.run("10s")
    lab.kubectl("run visitor --image=busybox:1.37 --restart=Never -- wget -T 5 -qO- http://page", echo=False)
    lab.run("1m")
    phase = lab.get("pod/visitor").status.phase
    said = lab.kubectl("logs visitor", echo=False)
    case.expect(phase == "Succeeded", f"a visitor's wget http://page fails: {str(said).strip() or 'no answer'}")
