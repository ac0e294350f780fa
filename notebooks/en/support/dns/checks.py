"""The challenge of lesson 13: a short name for a Service of another namespace."""

from k8slab.course import check, observe

STOCK = """
apiVersion: v1
kind: Service
metadata: {name: stock, namespace: warehouse}
spec: {selector: {app: stock}, ports: [{port: 80}]}
"""


def gets_answer(lab):
    """Whether page, as it runs, is answered at http://stock by the Pods in warehouse: these say a word of their own."""
    for pod in observe.pods(lab, "app=stock", "warehouse"):
        write = "echo 42 hats > /usr/share/nginx/html/index.html"
        lab.kubectl(["-n", "warehouse", "exec", pod.metadata.name, "--", "sh", "-c", write], echo=False)
    return "42 hats" in lab.kubectl("exec deploy/page -- curl -sS -m 3 http://stock", echo=False).stdout


def stays(case):
    """The lab as the learner left it, with stock where it was."""
    lab = case.replay()
    lab.run("30s")
    case.expect(observe.pods(lab, "app=stock", "warehouse"), "stock no longer runs in warehouse")
    case.expect(observe.find(lab, "services", "stock", "warehouse"), "warehouse has no Service called stock any more")
    return lab


@check(
    "page gets its answer from http://stock",
    answers=("journal",),
    hint="lab.packet('deployment/page', 'http://stock') shows for which names it asks.\n"
    "The first is stock.default.svc.cluster.local: a Service called stock in default would be found. "
    "It has to lead to the one in warehouse, so the type ExternalName fits.\n"
    "kubectl create service externalname stock --external-name=stock.warehouse.svc.cluster.local",
)
def answered(case):
    case.expect(gets_answer(stays(case)), "the stock in warehouse does not answer it")


@check(
    "Also when the Service in warehouse has another address",
    answers=("journal",),
    hint="An address that you have written down is old as soon as the Service is made anew: lead to its name.",
)
def follows(case):
    lab = stays(case)
    case.expect(gets_answer(lab), "the stock in warehouse does not answer it yet")
    lab.kubectl("-n warehouse delete service stock", echo=False)
    lab.apply(STOCK, echo=False)
    lab.kubectl("-n warehouse rollout restart deployment stock", echo=False)
    lab.run("1m")
    case.expect(gets_answer(lab), "the Service was made anew, and page no longer finds it")
