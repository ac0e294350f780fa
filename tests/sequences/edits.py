"""Commands that change or read the workload, its Pods, or any object that the sequence has made."""

from tests.sequences import jobs
from tests.sequences.draft import IMAGE, MISSING_IMAGE, OTHER_IMAGE, Draft
from tests.sequences.steps import Kubectl, Step, manifest, patch, send, with_field
from tests.sequences.workloads import setting, workload

FINALIZER = "example.com/hold"
EVICT = send("create --raw /api/v1/namespaces/NS/pods/POD/eviction", manifest("policy/v1", "Eviction", "POD"))


def change_workload(draft: Draft) -> None:
    draft.pick(*[_use_subcommand] * 5, _submit_mistake, _resubmit, _patch_setting, _patch_setting)(draft)


def _resubmit(draft: Draft) -> None:
    obj = workload(draft)
    if draft.kind == "Job":
        # A Job keeps its resources, for the reason that `Draft.may_be_suspended` gives.
        (before,), (after,) = (
            each["spec"]["template"]["spec"]["containers"] for each in (draft.made[draft.target], obj)
        )
        after.pop("resources", None)
        if "resources" in before:
            after["resources"] = before["resources"]
    draft.submit(obj)


def _patch_setting(draft: Draft) -> None:
    draft.patch(draft.target, {"spec": setting(draft)})


def _use_subcommand(draft: Draft) -> None:
    target, image = draft.target, draft.pick(IMAGE, OTHER_IMAGE, OTHER_IMAGE, MISSING_IMAGE)
    set_image = f"set image {target} {draft.pick('c', 'c', 'c', '*', 'nginx')}={image}"
    set_env = f"set env {target} {draft.pick('A=1', 'A=2', 'A-')}"
    set_resources = f"set resources {target} {draft.pick('--requests=cpu=30m', '--limits=cpu=40m,memory=64Mi')}"
    choices: list[Step | str] = [set_image, set_image, set_env]
    choices += [set_env if draft.may_be_suspended else set_resources, _json_patch(draft, image)]
    scale = f"scale {target} --replicas={draft.pick(0, 1, 2, 3, 5)}"
    if draft.chance(0.25):
        scale += " --current-replicas=2"
    choices += [scale] * (3 if draft.kind in ("Deployment", "ReplicaSet", "StatefulSet") else 1)
    rollouts = [f"rollout {verb} {target}" for verb in ("undo", "undo", "restart", "pause", "resume")]
    rollouts.append(f"rollout undo {target} --to-revision={draft.pick(1, 2, 7)}")
    choices += rollouts if draft.kind in ("Deployment", "StatefulSet", "DaemonSet") else [draft.pick(*rollouts)]
    draft.add(*choices)


def _json_patch(draft: Draft, image: str) -> Kubectl:
    container = f"/{draft.pod_prefix.replace('.', '/')}spec/containers/0"
    operation = draft.pick(
        {"op": "replace", "path": f"{container}/image", "value": image},
        {"op": "remove", "path": f"{container}/ports"},
        {"op": "add", "path": f"{container}/env/-", "value": {"name": "A", "value": "1"}},
        {"op": "remove", "path": "/spec/replicas"},
        {"op": "test", "path": "/spec/replicas", "value": 2},
        {"op": "replace", "path": "/spec/replica", "value": 2},
    )
    return patch(draft.target, [operation], "--type=json")


def _submit_mistake(draft: Draft) -> None:
    mistakes = _common_mistakes(draft)
    if draft.may_be_suspended:
        mistakes = [each for each in mistakes if not each[0].endswith((".resources", ".nodeSelector", ".labels"))]
    if "Job" in draft.kind and draft.chance(0.5):
        job = draft.pod_prefix.removesuffix("template.")
        mistakes = [(job + field, value) for field, value in jobs.job_mistakes(draft)]
        if draft.kind == "CronJob":
            mistakes += jobs.cron_job_mistakes(draft)
    wrong = with_field(draft.made[draft.target], *draft.pick(*mistakes))
    draft.add(send(draft.pick("apply", "apply", "apply --server-side", "replace", "create"), wrong))


def _common_mistakes(draft: Draft) -> list[tuple[str, object]]:
    pod, container = draft.pod_prefix, f"{draft.pod_prefix}spec.containers.0"
    return [
        ("apiVersion", "apps/v2"),
        ("metadata.name", "Web"),
        ("spec.replica", 2),
        ("spec.replicas", "two"),
        ("spec.replicas", -1),
        ("spec.selector", {"matchLabels": {"app": "other"}}),
        ("spec.selector", draft.labels),
        (f"{pod}metadata.labels", {"app": "other"}),
        (f"{pod}metadata.labels", {**draft.labels, "v": 1}),
        (f"{pod}spec.restartPolicy", draft.pick("Never", "Always", "never")),
        (f"{pod}spec.containers", []),
        (f"{pod}spec.containers", [{"name": "c", "image": IMAGE}] * 2),
        (f"{pod}spec.serviceAccountName", "nobody"),
        (f"{pod}spec.priorityClassName", "nothing"),
        (f"{pod}spec.nodeSelector", {"disk": "gold"}),
        (f"{container}.name", "My_App"),
        (f"{container}.image", ""),
        (f"{container}.imagePullPolicy", "always"),
        (f"{container}.ports", [{"containerPort": 70000}]),
        (f"{container}.env", [{"name": "N", "value": 1}]),
        (f"{container}.env", {"N": "1"}),
        (f"{container}.resources", {"requests": {"cpu": "2"}, "limits": {"cpu": "1"}}),
        (f"{container}.resources", {"limits": {"memory": "1GB"}}),
        (f"{container}.resources", {"requests": {"cpu": "500"}}),
        (f"{container}.volumeMounts", [{"name": "none", "mountPath": "/x"}]),
        (f"{container}.livenessProbe", {"periodSeconds": 5}),
    ]


def change_any_object(draft: Draft) -> None:
    """Delete an object, change its metadata, or send its manifest again."""
    target = draft.pick(draft.target, *draft.made)
    if draft.chance(0.33):
        draft.delete(target)
        return
    finalizers = {"metadata": {"finalizers": draft.pick([FINALIZER], [FINALIZER], None, ["hold"])}}
    draft.add(
        f"label {target} {draft.pick('tier=a', 'tier=b --overwrite', 'tier-', 'tier=a/b')}",
        f"annotate {target} {draft.pick('kubernetes.io/change-cause=why --overwrite', 'note=x', 'note-')}",
        patch(target, finalizers, draft.pick("", "--type=merge")),
        send(draft.pick("apply", "create", "replace", "apply --dry-run=server"), draft.made[target]),
    )


def change_pods(draft: Draft) -> None:
    """Change what the workload's controller owns."""
    metadata = {"name": "stray", "labels": draft.labels}
    stray = manifest("v1", "Pod", "stray", metadata=metadata, spec={"containers": [{"name": "c", "image": IMAGE}]})
    patch_type = draft.pick("", "--type=merge")
    revisions = "delete controllerrevisions --all --wait=false"
    if draft.kind == "Deployment":
        revisions = draft.pick("delete rs --all --wait=false", "scale rs --all --replicas=1")
    draft.add(
        f"label pod POD {draft.pick('app-', 'app=other --overwrite', f'app={draft.name} --overwrite')}",
        f"label pods --all app={draft.pick('other', draft.name)} --overwrite",
        f"delete pod {draft.pick('POD', 'POD', '--all', 'POD --force')} --wait=false",
        patch("pod POD", {"metadata": {"finalizers": draft.pick([FINALIZER], None)}}, patch_type),
        patch("pod POD", {"metadata": {"ownerReferences": None}}, patch_type),
        send("apply", stray),
        EVICT,
        revisions,
    )


def read(draft: Draft) -> None:
    target = draft.pick(draft.target, *draft.made)
    describe = f"describe {target} --show-events=false"
    draft.add(
        "get all",
        "get pods --show-labels",
        f"get {target} -o wide",
        f"get {draft.kind.lower()} wbe",
        describe,
        describe,
        f"rollout history {draft.target}",
        f"rollout status {draft.target} --watch=false",
    )
