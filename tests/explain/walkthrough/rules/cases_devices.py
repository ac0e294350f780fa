"""The rules of the controllers of ResourceClaims and device taints."""

from k8slab.engine.controllers import devicetainteviction, resourceclaim
from tests.explain.walkthrough.rules.harness import Case
from tests.explain.walkthrough.rules.labs import small, thing
from tests.explain.walkthrough.situations import pod

API, DRIVER = "resource.k8s.io/v1", "gpu.example.com"
REQUEST = {"devices": {"requests": [{"name": "one", "exactly": {"deviceClassName": DRIVER}}]}}
TEMPLATE = thing("ResourceClaimTemplate", "gpu", API, spec={"spec": REQUEST})
TEMPLATE_NAME, TOLERATIONS = (
    "spec.resourceClaims[0].resourceClaimTemplateName",
    "status.allocation.devices.results[0].tolerations",
)
PROTECTED = ["resource.kubernetes.io/delete-protection"]
MINUTE = [{"key": "broken", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 60}]


def naming(template):
    return small(TEMPLATE, "1s", pod(resourceClaims=[{"name": "card", "resourceClaimTemplateName": template}]), "1s")


def ending(phase):
    lab = naming("gpu")
    lab.kubectl(f"""patch pod app --subresource=status -p '{{"status":{{"phase":"{phase}"}}}}'""", echo=False)
    lab.run("1s")
    return lab


def devices(**device):
    pool = {"name": "worker-1", "generation": 1, "resourceSliceCount": 1}
    spec = {"driver": DRIVER, "nodeName": "worker-1", "pool": pool, "devices": [{"name": "gpu-0", **device}]}
    return thing("ResourceSlice", "cards", API, spec=spec)


def allocated(*lines, tolerations=None):
    def allocate(lab):
        result = {"request": "one", "driver": DRIVER, "pool": "worker-1", "device": "gpu-0", "tolerations": tolerations}
        users = [{"resource": "pods", "name": "app", "uid": lab.get("pod/app").metadata.uid}]
        status = {"allocation": {"devices": {"results": [result]}}, "reservedFor": users}
        lab.cluster.client.patch("resourceclaims", "card", {"status": status}, "default", "status")

    app = pod(nodeName="worker-1", resourceClaims=[{"name": "card", "resourceClaimName": "card"}])
    return small(devices(), thing("ResourceClaim", "card", API, spec=REQUEST), app, allocate, "1s", *lines, "1s")


def deleting(target):
    return allocated(f"delete {target} --force")


def deleting_claim(finalizers):
    claim = thing("ResourceClaim", "card", API, {"finalizers": finalizers}, spec=REQUEST)
    return small(claim, "1s", "delete resourceclaim card --wait=false", "1s")


def tainted(tolerations):
    return allocated(devices(taints=[{"key": "broken", "effect": "NoExecute"}]), tolerations=tolerations)


CASES = [
    Case(
        resourceclaim.FROM_TEMPLATE,
        naming,
        TEMPLATE_NAME,
        "gpu",
        "typo",
        "creates ResourceClaim app-card.*ResourceClaimTemplate gpu",
    ),
    Case(
        resourceclaim.TEMPLATE_MISSING, naming, TEMPLATE_NAME, "typo", "gpu", "no claim for Pod app.*typo did not exist"
    ),
    Case(
        resourceclaim.UNRESERVED,
        deleting,
        "",
        "pod/app",
        "resourceslice/cards",
        "reservation of ResourceClaim card for Pod app",
    ),
    Case(
        resourceclaim.UNUSED,
        deleting_claim,
        "metadata.finalizers",
        PROTECTED,
        None,
        "completes the deletion of ResourceClaim card",
    ),
    Case(resourceclaim.POD_DONE, ending, "", "Failed", "Running", "deletes ResourceClaim.*Pod app"),
    Case(
        devicetainteviction.TAINTED, tainted, TOLERATIONS, None, MINUTE, "deletes Pod app.*gpu-0 has the taint broken"
    ),
    Case(devicetainteviction.TOLERATING, tainted, TOLERATIONS, MINUTE, None, "does not delete Pod app yet.*60s"),
]
