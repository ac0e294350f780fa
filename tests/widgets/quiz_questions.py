"""Quiz questions of every form about one real lab, for tests that must not depend on what the engine picks."""

from __future__ import annotations

from dataclasses import dataclass

from k8slab import Lab
from k8slab.explain.quiz.model import Edit, Item, Key, Prompt

MANIFEST = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 5
  selector:
    matchLabels: {app: shop}
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers:
      - name: shop
        image: nginx:1.29
"""
LISTING = tuple(MANIFEST.splitlines())
UPDATE = ("You change one line, and then update the image.", "How many Pods are ready at the worst moment?")
COURSE = ((0, 5), (1, 3), (4, 4), (5, 3), (8, 4), (10, 5))
ITEMS = {
    "number": Item(
        Prompt("change", "number", UPDATE, LISTING, Edit(11, 1, ("      maxUnavailable: 50%",)), most=5),
        Key(3, "Rolling updates", ("Kubernetes rounds `maxUnavailable` down.",), course=COURSE),
    ),
    "line": Item(
        Prompt("find", "line", ("Which line forbids a sixth Pod?",), LISTING),
        Key(10, "Rolling updates", ("A surge is a Pod above `replicas`.",)),
    ),
    "seconds": Item(
        Prompt("predict", "seconds", ("A node fails.", "After how many seconds are its Pods replaced?"), LISTING),
        Key(350, "Node failures", ("The Pods tolerate an unreachable node for 300 s.",), low=300, high=400),
    ),
    "choice": Item(
        Prompt("predict", "choice", ("You delete a Pod. What happens?",), LISTING, choices=("Nothing", "A new `Pod`")),
        Key("A new `Pod`", "Self-healing", ("The ReplicaSet counts its Pods.",)),
    ),
    "repair": Item(
        Prompt("repair", "line", ("One line was changed, and now only one Pod runs.", "Find it and fix it."), LISTING),
        Key(5, "Replicas", ("The line said `replicas: 1`.",)),
    ),
}


@dataclass
class Written:
    """A question with the members that the engine's has."""

    item: Item
    lab: Lab

    @property
    def text(self):
        return " ".join(self.item.prompt.sentences)

    @property
    def answer(self):
        return self.item.key.answer

    def scene(self):
        return self.lab.why("deployment/shop") if self.item.prompt.kind == "find" else self.lab.walkthrough()

    def is_repaired(self):
        return self.lab.get("deployment/shop").spec.replicas == 5


def scaled_down():
    lab = Lab(workers=1)
    lab.apply(MANIFEST.replace("replicas: 5", "replicas: 2"), echo=False)
    lab.run("10s")
    lab.kubectl("scale deployment shop --replicas=1", echo=False)
    lab.run("5s")
    return lab


def written(lab, *names):
    """Yield the questions with these keys of `ITEMS`, each with its own fork."""
    for name in names:
        yield Written(ITEMS[name], lab.fork())
