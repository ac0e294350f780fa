"""A stand-in for kubelets. It runs no container, and writes the status that a Pod of the generator would get."""

import itertools
import time
from collections import defaultdict

from tests.real_cluster.control_plane import ControlPlane
from tests.real_cluster.differential.resources import path_of
from tests.sequences.draft import MISSING_IMAGE
from tests.sequences.jobs import EXIT_WITH_INDEX
from tests.sequences.placeholders import is_ready
from tests.sequences.steps import Manifest, manifest

NODES = ("control-plane-1", "worker-1", "worker-2")
#: A failing container restarts this often, which exceeds each `backoffLimit` that the generator uses.
MOST_RESTARTS = 3
HEADERS = {"Content-Type": "application/strategic-merge-patch+json", "User-Agent": "kubelet"}


def _now() -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())


def node(name: str) -> Manifest:
    """Return a Node like the lab's, but with room for the Pods of many sequences."""
    size = {"cpu": "8", "memory": "16Gi", "pods": "500"}
    ready = {"type": "Ready", "status": "True", "lastHeartbeatTime": _now(), "lastTransitionTime": _now()}
    obj = manifest("v1", "Node", name, spec={}, status={"capacity": size, "allocatable": size, "conditions": [ready]})
    obj["metadata"]["labels"] = {"kubernetes.io/hostname": name, "kubernetes.io/os": "linux"}
    if not name.startswith("worker"):
        role = "node-role.kubernetes.io/control-plane"
        obj["metadata"]["labels"][role] = ""
        obj["spec"]["taints"] = [{"key": role, "effect": "NoSchedule"}]
    return obj


class Kubelets:
    """The kubelets of all nodes."""

    def __init__(self, plane: ControlPlane) -> None:
        self._http = plane.http
        self._numbers: dict[str, int] = defaultdict(itertools.count().__next__)

    def sync(self, pod: Manifest) -> None:
        """Take a Pod one step further. The change of its status brings it here again."""
        if pod["spec"].get("nodeName") not in NODES:
            return
        metadata = pod["metadata"]
        if pod["status"]["phase"] in ("Succeeded", "Failed"):
            if metadata.get("deletionGracePeriodSeconds"):
                options = {"gracePeriodSeconds": 0, "preconditions": {"uid": metadata["uid"]}}
                self._http.request("DELETE", path_of("pods", pod), json=options)
        elif change := _next_state(pod):
            # A real container needs a moment too, in which the controllers see the Pod's previous state.
            time.sleep(0.1)
            self._write(pod, *change)

    def _write(self, pod: Manifest, phase: str, container_status: Manifest) -> None:
        metadata, container = pod["metadata"], pod["spec"]["containers"][0]
        high, low = divmod(self._numbers[metadata["uid"]], 250)
        address = f"10.244.{high % 250}.{low + 2}"
        ready = "running" in container_status["state"]
        identity = {"name": container["name"], "image": container["image"], "imageID": ""}
        status = {
            "phase": phase,
            "podIP": address,
            "podIPs": [{"ip": address}],
            "startTime": metadata["creationTimestamp"],
            "conditions": [
                {"type": name, "status": str(ready), "lastTransitionTime": _now()}
                for name in ("Ready", "ContainersReady")
            ],
            "containerStatuses": [{**identity, "ready": ready, "restartCount": 0, **container_status}],
        }
        body = {"metadata": {"uid": metadata["uid"]}, "status": status}
        self._http.patch(f"{path_of('pods', pod)}/status", json=body, headers=HEADERS)


def _next_state(pod: Manifest) -> tuple[str, Manifest] | None:
    """Return a Pod's next phase and the status of its container, or None if they stay as they are."""
    status, exit_code = pod["status"], _exit_code(pod)
    if "deletionTimestamp" in pod["metadata"]:
        # nginx exits with 0 on its stop signal.
        return _terminated(0 if is_ready(pod) and not exit_code else exit_code or 137)
    if pod["spec"]["containers"][0]["image"] == MISSING_IMAGE:
        has_reported = "podIP" in status and not is_ready(pod)
        return None if has_reported else (status["phase"], {"state": {"waiting": {"reason": "ImagePullBackOff"}}})
    if status["phase"] == "Pending" or (exit_code is None and not is_ready(pod)):
        return "Running", {"state": {"running": {"startedAt": _now()}}}
    if exit_code is None:
        return None
    if exit_code == 0 or pod["spec"]["restartPolicy"] == "Never":
        return _terminated(exit_code)
    restarts = status["containerStatuses"][0]["restartCount"]
    if restarts == MOST_RESTARTS:
        return None
    return "Running", {"state": {"waiting": {"reason": "CrashLoopBackOff"}}, "restartCount": restarts + 1}


def _terminated(exit_code: int) -> tuple[str, Manifest]:
    state = {"exitCode": exit_code, "reason": "Error" if exit_code else "Completed", "finishedAt": _now()}
    return "Failed" if exit_code else "Succeeded", {"state": {"terminated": state}}


def _exit_code(pod: Manifest) -> int | None:
    """Return the exit code of a Pod's script, or None for a server."""
    command = pod["spec"]["containers"][0].get("command")
    if not command:
        return None
    if command[-1] == EXIT_WITH_INDEX:
        return int(pod["metadata"].get("annotations", {}).get("batch.kubernetes.io/job-completion-index", 0))
    return int(command[-1].removeprefix("exit "))
