"""Public checks of this exercise. You can run them as often as you like."""

from itertools import pairwise

from k8slab.course import check, observe


def started(case):
    """Return a new cluster with an Ingress controller and the learner's objects."""
    lab = case.lab(workers=2)
    lab.install("traefik", echo=False)
    case.apply(lab)
    lab.run("30s")
    return lab


def reaches_shop(lab, host, path):
    request = f"wget -T 3 -qO- --header 'Host: {host}' http://traefik.traefik{path}"
    output = lab.kubectl(f"run visitor --rm -i --restart=Never --image=busybox:1.37 -- {request}", echo=False)
    return output.stdout.startswith("shop")


def expect_routes(case, below, other_path, other_host):
    lab = case.begin(started)
    case.expect(observe.find(lab, "ingresses", "shop"), "there is no Ingress shop")
    for path in ("/store", below):
        case.expect(reaches_shop(lab, "shop.example.com", path), f"shop.example.com{path} does not reach the shop")
    named = [one for one in observe.routed_paths(lab) if not f"{one[0]}{one[1]}/".startswith("shop.example.com/store/")]
    for host, path in (("shop.example.com", other_path), (other_host, "/store"), *named):
        case.expect(not reaches_shop(lab, host, path), f"{host}{path} reaches the shop, but should not")


@check(
    "The Deployment runs two replicas behind the Service",
    points=2,
    answers=("manifest",),
    hint="Deployments are in `apps/v1`, which requires a `selector` that matches the Pod template's labels.",
)
def deployment(case):
    lab = case.begin(started)
    pods = {pod.metadata.name for pod in observe.deployed(lab, "shop")}
    case.expect(len(pods) == 2, f"expected 2 ready replicas, found {len(pods)}")
    is_served = observe.sent_to(lab, "shop") == pods and observe.serves(lab, "shop")
    case.expect(is_served, "the Service shop does not reach the replicas")


@check(
    "The Ingress routes `shop.example.com/store` and the paths below it, and nothing else",
    points=3,
    answers=("manifest",),
    hint="In `networking.k8s.io/v1`, each path needs a `pathType`. `Prefix` includes the paths below it.\n"
    "The backend is now `service`, with `name` and `port.number`.",
)
def ingress(case):
    expect_routes(case, "/store/cart", "/admin", "other.example.com")


@check(
    "The CronJob runs every five minutes",
    answers=("manifest",),
    hint="CronJobs are in `batch/v1`. Their fields have not changed.",
)
def cron_job(case):
    lab = case.begin(started)
    case.expect(observe.find(lab, "cronjobs", "report"), "there is no CronJob report")
    lab.run("15m")
    jobs = [job for job in lab.list("jobs", namespace="default") if job.metadata.name.startswith("report-")]
    # A Job's name ends with the minute for which it was scheduled.
    minutes = sorted(
        int(job.metadata.name[7:]) for job in jobs if job.status.succeeded and job.metadata.name[7:].isdigit()
    )
    gaps = [later - earlier for earlier, later in pairwise(minutes)]
    case.expect(gaps == [5, 5], "the report does not succeed once every five minutes")
    case.expect(
        lab.kubectl(f"logs job/report-{minutes[-1]}", echo=False).stdout.strip(),
        "the report's Job prints nothing",
        hint="Keep the container's image and `args`. Only the CronJob's `apiVersion` changes.",
    )
    is_complete = observe.runs_all_year(lab.get("cronjob/report").spec.schedule)
    case.expect(is_complete, "the schedule leaves out some hours, days or months")
