"""Fields of a Pod that need real kubelets, or nodes that no other sequence uses: probes, volumes and placement."""

from tests.sequences.draft import IMAGE, SHELL_IMAGE, Draft
from tests.sequences.steps import Manifest, manifest, send
from tests.sequences.volumes import CLAIM


def add_runtime_fields(draft: Draft, spec: Manifest) -> None:
    """Add some of these fields to a Pod's spec, and steps that create the objects that they name."""
    container = spec["containers"][0]
    # Most disruptions need Pods that run, so a missing image mostly comes later, with a rollout.
    if draft.chance(0.8):
        container["image"] = IMAGE
    container["ports"] = [{"name": "http", "containerPort": 80}]
    if draft.chance(0.9):
        container["resources"] = {"requests": {"cpu": draft.pick("100m", "100m", "100m", "3", "5")}}
    spec["terminationGracePeriodSeconds"] = draft.pick(2, 30)
    if "Job" not in draft.kind:
        _add_probes_or_script(draft, container)
    for extra in draft.random.sample(_extras(draft), draft.pick(0, 0, 1, 2)):
        spec |= extra
    if "volumes" in spec:
        container["volumeMounts"] = [{"name": "files", "mountPath": "/files"}]
        if draft.chance(0.7):
            draft.add("create configmap conf --from-literal=A=1")
            draft.add(send("apply", manifest("v1", "PersistentVolumeClaim", "data", spec=CLAIM)))


def _add_probes_or_script(draft: Draft, container: Manifest) -> None:
    if draft.chance(0.1):
        script = draft.pick("sleep 3", "sleep 3", "sleep 100", "exit 1")
        container |= {"image": SHELL_IMAGE, "command": ["sh", "-c", script]}
        return
    draft.probes = draft.random.sample(("readiness", "liveness", "startup"), draft.pick(0, 1, 1, 2))
    for probe in draft.probes:
        container[f"{probe}Probe"] = {
            "httpGet": {"port": draft.pick(80, 80, 80, 81)},
            "periodSeconds": 5,
            "failureThreshold": draft.pick(1, 3),
        }


def _extras(draft: Draft) -> list[Manifest]:
    init = {"name": "init", "image": SHELL_IMAGE, "command": ["sleep", "2"]}
    apart = {"labelSelector": {"matchLabels": draft.labels}, "topologyKey": "kubernetes.io/hostname"}
    unreachable = {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute"}
    return [
        {"initContainers": [init]},
        {"initContainers": [{**init, "command": ["sleep", "999"], "restartPolicy": "Always"}]},
        {"nodeSelector": {"disk": "ssd"}},
        {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [apart]}}},
        {"topologySpreadConstraints": [{**apart, "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}]},
        {"tolerations": [{**unreachable, "tolerationSeconds": 10}]},
        {"volumes": [{"name": "files", "configMap": {"name": "conf"}}]},
        {"volumes": [{"name": "files", "persistentVolumeClaim": {"claimName": "data"}}]},
    ]
