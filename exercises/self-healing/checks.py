"""Public checks of the exercise "Self-healing"."""

from k8slab.course import check, observe


def replicas(lab):
    """Return the ready Pods of the Deployment web that have the required label."""
    return [pod for pod in observe.deployed(lab, "web") if (pod.metadata.labels or {}).get("app") == "web"]


def is_nginx(pod):
    return any(one.image.split(":")[0].split("/")[-1] == "nginx" for one in pod.spec.containers)


def started(case, name, workers):
    """Return a lab on which the manifest of this name runs three ready replicas."""
    lab = case.applied(name, workers=workers)
    case.expect(observe.find(lab, "deployments", "web"), "there is no Deployment named web")
    lab.run_until(lambda lab: len(replicas(lab)) >= 3, "3m")
    lab.run("5s")
    found = replicas(lab)
    case.expect(len(found) == 3, f"expected 3 ready replicas with the label `app: web`, but found {len(found)}")
    case.expect(all(map(is_nginx, found)), "the replicas do not run nginx")
    return lab


def replacement_delay(case, lab):
    """Cut the power of a replica's node, and return the seconds until a replacement Pod is created."""

    def existing(lab):
        return {pod.metadata.uid for pod in observe.deployed(lab, "web", ready=False)}

    known, power_cut = existing(lab), lab.now
    lab.fail_node(replicas(lab)[0].spec.nodeName)
    replaced = lab.run_until(lambda lab: existing(lab) - known, "10m")
    case.expect(replaced, "10 minutes after a node failed, its Pod had not been replaced")
    return lab.now - power_cut


def expect_fast_replacement(case):
    """Cut the power at the worst moment between two heartbeats."""

    def delay_after(wait):
        lab = started(case, "fast_manifest", 4)
        lab.run(wait)
        return replacement_delay(case, lab)

    # The extra second is for the controllers, which need a moment to create the Pod.
    delay = observe.longest_delay(delay_after, period=15, limit=101)
    hint = "If the power is cut just after a heartbeat, the node gets its taint up to a minute later."
    reason = "the replacement was created more than 100 seconds after the power cut"
    if delay >= 300:
        # The default delay is the answer to task 2, and the lab's picture would show it.
        case.labs.clear()
    case.expect(delay <= 101, reason, hint if delay < 300 else "")
    case.labs[-1].run("45s")
    is_ready = len(replicas(case.labs[-1])) == 3
    case.expect(is_ready, "a replacement Pod was created, but it does not become ready on another node")


def eviction_delays(case):
    """Measure the delay with the default settings. It depends on how long ago the last heartbeat was."""
    delays = []
    for seconds in (31, 39):
        lab = case.lab(workers=3)
        lab.kubectl("create deployment web --image=nginx:1.29 --replicas=3", echo=False)
        lab.run(f"{seconds}s")
        delays.append(replacement_delay(case, lab))
    return delays


@check(
    "The Deployment web runs 3 replicas of nginx",
    task=1,
    answers=("manifest",),
    hint="`spec.replicas` sets the number. The selector and the Pod template both need the label `app: web`.\n"
    "`kubectl create deployment web --image=nginx:1.29 --replicas=3 --dry-run=client -o yaml` prints the "
    "manifest.",
)
def accepted(case):
    case.begin(started, "manifest", 3)


@check(
    "Lost Pods are replaced",
    task=1,
    answers=("manifest",),
    hint="A Deployment replaces its Pods, as long as they can be scheduled on another node.",
)
def comes_back(case):
    lab = case.begin(started, "manifest", 3)
    deleted = {pod.metadata.uid for pod in replicas(lab)}
    lab.kubectl("delete pods -l app=web --wait=false", echo=False)
    lab.run("45s")
    new = [pod for pod in replicas(lab) if pod.metadata.uid not in deleted]
    case.expect(len(new) == 3, f"45 seconds after the Pods were deleted, {len(new)} of 3 replacements are ready")
    failed = replicas(lab)[0].spec.nodeName
    lab.fail_node(failed)
    lab.run("8m")
    left = [pod for pod in replicas(lab) if pod.spec.nodeName != failed]
    case.expect(len(left) == 3, f"8 minutes after {failed} failed, {len(left)} of 3 replicas are ready on other nodes")


@check(
    "`eviction_seconds` is the time until the replacement",
    task=2,
    answers=("eviction_seconds",),
    hint="Count from the power cut until the new Pod is created.\n"
    "The node becomes NotReady after about 50 seconds. Its Pods then tolerate that for 300 seconds.",
)
def measured(case):
    seconds = case.answer("eviction_seconds", (int, float))
    delays = case.measured(eviction_delays)
    case.expect(
        min(delays) - 15 <= seconds <= max(delays) + 15,
        f"with the default settings, it does not take {seconds:g} seconds",
        hint="That is only the toleration. First the node has to become NotReady." if 285 <= seconds <= 315 else "",
    )


@check(
    "The second manifest recovers within 100 seconds",
    task=3,
    answers=("fast_manifest",),
    hint="A node without power gets the taint `node.kubernetes.io/unreachable`, which a Pod tolerates for a "
    "while by default.\n"
    "Add a toleration for that key to the Pod template, with `operator: Exists`, `effect: NoExecute` and "
    "`tolerationSeconds: 20`.",
)
def impatient(case):
    expect_fast_replacement(case)


@check(
    "Your cluster runs 5 replicas of web",
    task=4,
    answers=("journal",),
    hint="Run `kubectl scale deployment web --replicas=5`. Running a YAML cell again sets the number back to 3.",
)
def scaled(case):
    lab = case.replay()
    web = observe.find(lab, "deployments", "web")
    case.expect(web, "there is no Deployment named web in your cluster")
    case.expect(web.spec.replicas == 5, f"web ends with {web.spec.replicas} replicas, not 5")
    case.expect(len(replicas(lab)) == 5, f"{len(replicas(lab))} of 5 replicas of web are ready")
