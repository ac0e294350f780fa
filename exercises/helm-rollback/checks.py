"""Public checks of this exercise. You can run them as often as you like."""

import yaml

from k8slab.course import check, observe

PAGE = "Welcome to the shop"
#: The chart's defaults for the values that the last working revision does not set.
DEFAULTS = {"service": {"type": "ClusterIP", "port": 80}, "resources": {}}
#: The number of revisions that Helm keeps.
HISTORY_MAX = 10


def finished(case, name):
    """Return the learner's lab, once the rollout of a release has had time to finish."""
    lab = case.replay()
    case.expect(observe.find(lab, "deployments", name, name), f"there is no Deployment {name} in the namespace {name}")
    observe.eventually(lab, lambda: observe.rolled_out(lab, name, name), 60)
    return lab


def helm(case, lab, command, name):
    output = lab.node("control-plane-1").run(f"helm {command} {name} -n {name}")
    case.expect(output.exit_code == 0, f"Helm does not find the release {name} in the namespace {name}")
    return output.stdout


def expect_chart(case, lab, name):
    """Expect that the newest revision has deployed web-1.1.0, and return the numbers of all revisions."""
    rows = [line.split("\t") for line in helm(case, lab, "history", name).splitlines() if line.count("\t") >= 5]
    _, _, status, chart, *_ = (cell.strip() for cell in rows[-1])
    case.expect(
        status == "deployed",
        f"the newest revision has the status {status}",
        "Helm does not overwrite a field that kubectl has changed. "
        "If it reported a conflict, run the set-up cell to start again.",
    )
    case.expect(chart == "web-1.1.0", f"the newest revision uses the chart {chart}")
    return [int(row[0]) for row in rows if row[0].strip().isdecimal()]


def expect_values(case, lab, name, replicas, page):
    """Expect a release to have these replicas, this page and the chart's image tag, and return its values."""
    values = yaml.safe_load(helm(case, lab, "get values", name).partition("\n")[2]) or {}
    case.expect(str(values.get("replicaCount")) == str(replicas), "the release does not have the right `replicaCount`")
    case.expect(str(values.get("message")).strip() == page, "the release does not have the right `message`")
    tag = (values.get("image") or {}).get("tag")
    case.expect(tag in (None, "", "1.28.0"), "the release does not have the right `image.tag`")
    return values


def expect_serving(case, lab, name, replicas, page):
    case.expect(observe.rolled_out(lab, name, name), "the rollout does not finish")
    pods = observe.deployed(lab, name, name)
    case.expect(len(pods) == replicas, f"expected {replicas} ready replicas, found {len(pods)}")
    if observe.fetch(lab, f"http://{name}", name).strip() != page:
        lab.run("2m")  # The kubelet takes a while to update the ConfigMap's file in a running Pod.
    text = observe.fetch(lab, f"http://{name}", name).strip()
    case.expect(text == page, f'the page says "{text}"' if text else f"the Service {name} does not answer")


@check(
    "`bad_revision` is the first revision whose Pods could not start",
    task=1,
    answers=("bad_revision",),
    hint="Run `helm history shop -n shop`. Which revision's app version do the running Pods have?\n"
    "Those Pods belong to the last revision that worked. The bad revision is the next one.",
)
def bad_revision(case):
    revision = case.answer("bad_revision", int)
    case.expect(revision == 4, f"revision {revision} is not the first bad one")


@check(
    "The shop runs as it did in the last working revision",
    points=2,
    task=2,
    answers=("journal",),
    hint="Give `helm rollback` the revision before the bad one. Without a number, it goes back only one revision.",
)
def shop_runs(case):
    lab = case.begin(finished, "shop")
    expect_serving(case, lab, "shop", 3, PAGE)
    has_image = all(observe.uses(pod, "nginx:1.28.0") for pod in observe.deployed(lab, "shop", "shop"))
    case.expect(has_image, "the Pods do not have the image of the last working revision")


@check(
    "Helm has that chart version and those values, and keeps its history",
    points=2,
    task=2,
    answers=("journal",),
    hint="Use `helm rollback`. Helm does not record changes made with kubectl, and uninstalling deletes the history.",
)
def shop_release(case):
    lab = case.begin(finished, "shop")
    revisions = expect_chart(case, lab, "shop")
    is_complete = revisions[-1] > 5 and len(revisions) >= min(revisions[-1], HISTORY_MAX)
    case.expect(is_complete, "the release has lost its history")
    values = expect_values(case, lab, "shop", 3, PAGE)
    for key, default in DEFAULTS.items():
        given = values.get(key) or {}
        is_same = isinstance(given, dict) and default | given == default
        case.expect(is_same, f"the value `{key}` differs from that of the last working revision")


@check(
    "The release `preview` uses chart version 1.1.0, in the namespace `preview`",
    task=3,
    answers=("journal",),
    hint="Use `helm install` with `--version`, `-n` and `--create-namespace`.",
)
def preview_release(case):
    expect_chart(case, case.begin(finished, "preview"), "preview")


@check(
    "Its values give it two replicas that say `Coming soon`",
    points=2,
    task=3,
    answers=("journal",),
    hint="Set `replicaCount` and `message` in the same command. An upgrade with `--set` drops the earlier values.",
)
def preview_values(case):
    lab = case.begin(finished, "preview")
    expect_serving(case, lab, "preview", 2, "Coming soon")
    expect_values(case, lab, "preview", 2, "Coming soon")
