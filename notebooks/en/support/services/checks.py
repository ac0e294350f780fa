"""The challenge of lesson 12: a Service for Pods and for customers."""

from k8slab.course import check, observe


@check(
    "Pods reach it as http://till",
    answers=("journal",),
    hint="kubectl describe service till: are there Endpoints, and which TargetPort do they have?\n"
    "http:// asks port 80. That is the Service's port; the program's own, 8080, is the targetPort.\n"
    "selector: {app: till} and ports: [{port: 80, targetPort: 8080}].",
)
def inside(case):
    lab = case.replay()
    lab.run("5s")
    case.expect(observe.find(lab, "services", "till"), "there is no Service called till")
    case.expect(observe.connects(lab, "till", 80), "nobody answers at port 80 of till")


@check(
    "Customers reach it at port 30090 of every machine",
    answers=("journal",),
    hint="kubectl get service till: which type has it, and which ports?\n"
    "Only the types NodePort and LoadBalancer open a port on the machines.\n"
    "type: NodePort, and nodePort: 30090 beside port and targetPort.",
)
def outside(case):
    lab = case.replay()
    lab.run("5s")
    for node in lab.list("nodes", namespace=None):
        address = next(one.address for one in node.status.addresses if one.type == "InternalIP")
        answers = observe.connects(lab, address, 30090)
        case.expect(answers, f"{node.metadata.name} does not answer at port 30090")
