"""Public checks of the exercise "Create and consume a Secret"."""

from base64 import b64decode

from k8slab.course import check, observe

VALUES = {"password": "green-tea-42", "api-key": "pay-7f3a9c"}
ROTATED = {"password": "black-tea-17", "api-key": "pay-d41e08"}


def rotated(case):
    """Return the learner's lab after the Secret has got new values and the Pod has been replaced."""
    lab = case.replay()
    case.expect(observe.find(lab, "secrets", "billing"), "there is no Secret `billing`")
    # The learner's Secret may be immutable, so it is replaced instead of patched.
    lab.kubectl("delete secret billing", echo=False)
    literals = " ".join(f"--from-literal={key}={value}" for key, value in ROTATED.items())
    lab.kubectl(f"create secret generic billing {literals}", echo=False)
    lab.kubectl("rollout restart deployment billing", echo=False)
    lab.run("1m")
    case.expect(
        observe.rolled_out(lab, "billing") and observe.deployed(lab, "billing"),
        "a new Pod of `billing` does not become ready",
        hint="`kubectl describe pod` reports a wrong Secret name or key. `kubectl logs` reports a missing variable.",
    )
    case.expect(
        observe.runs_default_command(observe.deployed(lab, "billing")[0], "billing:1.4"),
        "the Pod no longer runs the application `billing:1.4`",
        hint="Keep the image, and leave out `command`.",
    )
    return lab


def inside(lab, command):
    """Run a command in the application's container, and return its output."""
    pod = observe.deployed(lab, "billing")[0]
    containers = (*pod.spec.containers, *(pod.spec.initContainers or ()))
    name = next(one.name for one in containers if observe.is_image(one.image, "billing:1.4") and not one.command)
    return lab.kubectl(f"exec {pod.metadata.name} -c {name} -- {command}", echo=False).stdout.strip()


@check(
    "The Secret `billing` has both values",
    task=1,
    answers=("journal",),
    hint="Use `kubectl create secret generic`, or a manifest with `stringData`. To start again, delete the Secret.",
)
def created(case):
    secret = observe.find(case.replay(), "secrets", "billing")
    case.expect(secret, "there is no Secret `billing`")
    for key, value in VALUES.items():
        case.expect(key in (secret.data or {}), f"the Secret has no key `{key}`")
        stored = b64decode(secret.data[key])
        case.expect(
            stored != f"{value}\n".encode(),
            f"the value of `{key}` ends with a newline",
            hint="`echo` adds a newline to its output. Use `echo -n`, or let kubectl do the encoding.",
        )
        case.expect(stored == value.encode(), f"the key `{key}` has the wrong value")


@check(
    "`DB_PASSWORD` comes from the Secret",
    points=2,
    task=2,
    answers=("journal",),
    hint="In `env`, use `valueFrom` with a `secretKeyRef` instead of `value`.",
)
def variable(case):
    lab = case.begin(rotated)
    case.expect(
        inside(lab, "printenv DB_PASSWORD") == ROTATED["password"],
        "after the Secret changed, `DB_PASSWORD` in a new Pod is not the new password",
    )
    spec = lab.kubectl("get deployment billing -o json", echo=False).stdout
    case.expect(not any(value in spec for value in VALUES.values()), "a secret value appears in the Deployment")


@check(
    "`/etc/billing/api.key` comes from the Secret, and is the only file there",
    points=3,
    task=2,
    answers=("journal",),
    hint="Mount a `secret` volume at `/etc/billing`. Its `items` choose the keys and their file names.",
)
def file(case):
    lab = case.begin(rotated)
    # The kubelet keeps its own entries in the volume, whose names start with two dots.
    files = [name for name in inside(lab, "ls -A /etc/billing").split() if not name.startswith("..")]
    case.expect("api.key" in files, "there is no file `/etc/billing/api.key`")
    case.expect(
        inside(lab, "cat /etc/billing/api.key") == ROTATED["api-key"],
        "after the Secret changed, `/etc/billing/api.key` in a new Pod does not hold the new key",
    )
    case.expect(len(files) == 1, f"`/etc/billing` has more than one file: {', '.join(files)}")
