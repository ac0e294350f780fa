"""Find the Pods that use the most CPU and memory."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab
from k8slab.programs.runtime.program import Program

TITLE = "Find the heaviest Pods"
DOMAINS = {"cka": "troubleshooting", "ckad": "observability"}
LESSONS = ("debugging",)
TASK = """
Look at the current resource usage of the Pods in the namespace `{ns}`. Write only the Pod's name to each file.

- Among the Pods with the label `team={app}`, which uses the most CPU? Write it to `/root/cpu.txt`.
- Among all Pods in the namespace, which uses the most memory? Write it to `/root/memory.txt`.
"""
SOLUTION = """
kubectl -n {ns} top pods -l team={app} --sort-by=cpu
echo {cpu} > /root/cpu.txt
kubectl -n {ns} top pods --sort-by=memory
echo {memory} > /root/memory.txt
"""
EXPLANATION = """
`kubectl top pods` shows measured usage, which is not the same as requests or limits. It takes a label selector and
`--sort-by`. The Pod that uses the most CPU overall belongs to another team, so the selector matters.
"""
#: The team, CPU usage in millicores, and memory usage of each Pod.
USAGE = (
    ("{app}", 310, "40Mi"),
    ("{app2}", 90, "420Mi"),
    ("{app2}", 540, "60Mi"),
    ("{app}", 120, "250Mi"),
    ("{app}", 45, "90Mi"),
)


def own(random: Random) -> Own:
    pods = [f"task-{number}" for number in random.sample(range(10, 100), len(USAGE))]
    return values(random, pods=pods, cpu=pods[0], memory=pods[1])


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    for name, (team, cpu, memory) in sorted(zip(own["pods"], USAGE, strict=True)):
        setup.lab.images[f"example/{name}:1.0"] = Program(cpu=cpu, memory=memory)
        setup.pod(name, f"example/{name}:1.0", labels=f"team: {team}")
    return setup.done("1m")


@check("The Pod that uses the most CPU", points=2, answers=("journal",))
def cpu(case: Case) -> None:
    state = State(case)
    state.answer("/root/cpu.txt", "{cpu}", "pod/{cpu}")


@check("The Pod that uses the most memory", points=2, answers=("journal",))
def memory(case: Case) -> None:
    state = State(case)
    state.answer("/root/memory.txt", "{memory}", "pod/{memory}")
