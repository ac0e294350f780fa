"""The challenge: make a Service in another namespace available under its short name."""

from k8slab.course import check, observe

START_OVER = "To start over, run the cell that begins with `lab = lesson.lab()`."


def gets_response(lab):
    """Return whether the Pods in warehouse answer page's request. They serve a marker, so no other server passes."""
    for pod in observe.pods(lab, "app=stock", "warehouse"):
        write = "echo 42 hats > /usr/share/nginx/html/index.html"
        lab.kubectl(["-n", "warehouse", "exec", pod.metadata.name, "--", "sh", "-c", write], echo=False)
    return "42 hats" in lab.kubectl("exec deploy/page -- curl -sS -m 3 http://stock", echo=False).stdout


def working(case):
    """Return the learner's lab, once page reaches the unmoved stock."""
    lab = case.replay()
    lab.run("30s")
    in_place = observe.pods(lab, "app=stock", "warehouse") and observe.find(lab, "services", "stock", "warehouse")
    case.expect(in_place, "the Pods or the Service of stock are missing from warehouse", hint=START_OVER)
    case.expect(
        gets_response(lab),
        "the request does not reach stock in warehouse",
        hint="Create an ExternalName Service named stock in `default`. It must point to the other Service's full "
        "name, which ends in `.svc.cluster.local`. To correct it, delete it and create it again.",
    )
    return lab


@check("page gets a response from http://stock", answers=("journal",))
def answered(case):
    working(case)


@check("It keeps working when the Service in warehouse gets a new cluster IP", answers=("journal",))
def follows(case):
    lab = working(case)
    lab.kubectl("-n warehouse delete service stock", echo=False)
    lab.kubectl("-n warehouse expose deployment stock --port=80", echo=False)
    lab.kubectl("-n warehouse rollout restart deployment stock", echo=False)
    lab.run("1m")
    case.expect(
        gets_response(lab),
        "the request fails after the Service is recreated",
        hint="Point to the Service's DNS name, not to an IP address.",
    )
