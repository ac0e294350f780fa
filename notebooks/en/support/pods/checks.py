"""The challenge: a second container that prints the first container's log file."""

from k8slab.course import check, observe


@check("The container log prints the application's log as it grows", answers=("manifest",))
def shows_the_log(case):
    lab = case.applied(workers=1)
    lab.run("1m")
    pod = case.only(observe.pods(lab))
    containers = {one.name: one for one in (*(pod.spec.initContainers or ()), *pod.spec.containers)}
    case.expect(
        "log" in containers,
        "the Pod has no container named log",
        hint="Add a second item to `containers`, starting with `- name: log`. Then run the YAML cell again.",
    )
    for name, container in containers.items():
        case.expect(
            container.volumeMounts,
            f"the container {name} does not mount a volume",
            hint="Both containers need `volumeMounts` for the same volume, like the containers of the Pod `site`.",
        )
    command = f"logs {pod.metadata.name} -c log"
    lines = lab.kubectl(command, echo=False).stdout.count("order")
    case.expect(
        lines,
        "the container log prints nothing from app.log",
        hint="Mount the same volume at `/var/log` in both containers, and copy the command from the task.",
    )
    lab.run("30s")
    case.expect(
        lab.kubectl(command, echo=False).stdout.count("order") > lines
        and observe.restarts(lab.get(f"pod/{pod.metadata.name}")) == observe.restarts(pod),
        "the container log does not keep running and printing new lines",
        hint="`tail -F` keeps following the file. `cat` and plain `tail` print it once and exit.",
    )
