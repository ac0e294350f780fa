"""The challenge: a quota that keeps a namespace from using a PriorityClass."""

from k8slab.course import check

POD = """
apiVersion: v1
kind: Pod
metadata: {generateName: report-, namespace: analytics}
spec: {priorityClassName: "CLASS", containers: [{name: report, image: "busybox:1.37"}]}
"""


def admitted(case, priority_class, count):
    """Return whether the namespace accepts this number of Pods of a PriorityClass."""
    lab = case.applied(workers=1)
    if priority_class:
        lab.kubectl(f"create priorityclass {priority_class} --value=1000", echo=False)
    lab.run("5s")
    pods = "---".join([POD.replace("CLASS", priority_class)] * count)
    return not lab.kubectl("create -f -", stdin=pods, echo=False).exit_code


@check(
    "A Pod with the class production is rejected", answers=("manifest",), hint="Select that class, and allow 0 Pods."
)
def production_is_rejected(case):
    case.expect(not admitted(case, "production", 1), "a Pod with the class production was accepted")


@check("Other Pods are not limited", answers=("manifest",), hint="The quota must count only the class `production`.")
def others_are_accepted(case):
    case.expect(admitted(case, "batch", 12), "the quota rejected one of 12 Pods with another class")
    case.expect(admitted(case, "", 12), "the quota rejected one of 12 Pods without a class")
