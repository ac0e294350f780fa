"""Tests of reasons on the sequences of kubectl commands, waits and faults that `tests/sequences/` generates.

`python -m tests.explain.walkthrough.rules.sequences 0 100` checks the seeds 0 to 99, and counts the steps that have no
decision. With one number, it prints that sequence and its walkthrough.
"""

import sys
from collections import Counter

import msgspec

from k8slab import Lab
from k8slab.explain.walkthrough import walkthrough
from tests.explain.walkthrough.rules.harness import false_reasons, steps_without_decision
from tests.sequences.generator import generate_scenario
from tests.sequences.placeholders import fill
from tests.sequences.steps import Fault, Kubectl, Wait


class Sequence:
    """A lab that plays a generated scenario.

    Attributes:
        steps: what was done, as lines for a failure's message.
    """

    def __init__(self, seed):
        self.scenario = generate_scenario(seed)
        self.lab = Lab(workers=2, seed=seed, cloud=self.scenario.has_cloud)
        self.steps = []

    def play(self):
        """Take the steps, and yield after each wait."""
        if self.scenario.namespace != self.lab.namespace:
            self.kubectl(f"create namespace {self.scenario.namespace}")
            self.lab.namespace = self.scenario.namespace
        for step in self.scenario.steps:
            match step:
                case Kubectl(command, stdin):
                    self.kubectl(self._fill(command), self._fill(stdin))
                case Fault(verb, targets):
                    self._fault(Fault(verb, tuple(map(self._fill, targets))))
                case Wait(duration):
                    self.steps.append(str(step))
                    self.lab.run(duration)
                    yield

    def kubectl(self, command, stdin=""):
        self.steps.append(str(Kubectl(command, stdin)))
        self.lab.kubectl(command, stdin, echo=False)

    def _fault(self, fault):
        if fault.verb == "fail_probe" and not self._can_fail_probe(*fault.targets):
            return
        self.steps.append(str(fault))
        self.lab.faults.apply(fault.verb, *fault.targets)

    def _can_fail_probe(self, target, probe):
        for pod in self.lab.list("pods", self.lab.namespace):
            if target == f"{self.lab.namespace}/{pod.metadata.name}":
                return pod.status.phase == "Running" and getattr(pod.spec.containers[0], f"{probe}Probe") is not None
        return False

    def _fill(self, text):
        return fill(text, self.lab.namespace, self._pods_and_volumes)

    def _pods_and_volumes(self):
        objects = [*self.lab.list("pods", self.lab.namespace), *self.lab.list("persistentvolumes")]
        return msgspec.json.decode(msgspec.json.encode(objects))


def check(seed):
    """Play a sequence, and return it with its false reasons and its whole walkthrough.

    The walkthrough of the last command is checked after each wait, because a hold may be wrong only for a while.
    """
    sequence, problems = Sequence(seed), []
    lab = sequence.lab
    for _ in sequence.play():
        with lab.lock:
            problems += false_reasons(lab.cluster, walkthrough(lab.cluster))
    with lab.lock:
        whole = walkthrough(lab.cluster, 0)
        problems += false_reasons(lab.cluster, whole)
    return sequence, list(dict.fromkeys(problems)), whole


def main(first, end=None):
    """Print the false reasons of the seeds from `first` up to `end`, and the steps without a decision."""
    missing, examples, failed, total = Counter(), {}, 0, 0
    for seed in range(first, end or first + 1):
        sequence, problems, whole = check(seed)
        if end is None:
            print(*sequence.steps, *(f"{one.time:8.3f} {one.text} [{one.reason}]" for one in whole.entries), sep="\n")
        for problem in problems:
            print(f"seed {seed}: {problem}")
        steps = steps_without_decision(whole)
        missing.update(steps)
        examples = dict.fromkeys(steps, seed) | examples
        failed, total = failed + bool(problems), total + len(whole.entries)
    for step, count in missing.most_common():
        print(f"no decision: {count:5} {' '.join(step)} (seed {examples[step]})")
    print(f"{failed} sequences have a false reason; {missing.total()} of {total} entries have no decision")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
