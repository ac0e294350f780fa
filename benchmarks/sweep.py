"""`lab.sweep`: twelve runs of an outage lesson's cluster, and twelve rolling updates of nginx under load."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from benchmarks.measure import Figure, cpu, sized
from k8slab import Lab
from k8slab.course.checks.prepared import prepare

LESSON = Path(__file__).parents[1] / "notebooks/en/support/outage-priority/scenario.py"
VALUES, SEEDS = sized((4, 3), (1, 1))
OUTAGE = """
kubectl create priorityclass production --value={priority}
kubectl patch deployment shop -p '{"spec": {"template": {"spec": {"priorityClassName": "production"}}}}'
wait 15s
kubectl create priorityclass standard --value=100 --global-default
traffic svc/shop rps=20
wait 5s
kubectl create job tonight --from=cronjob/report
wait 10s
"""
UPDATE = """
kubectl patch deployment web -p '{"spec": {"strategy": {"rollingUpdate": {"maxUnavailable": {unavailable}}}}}'
traffic svc/web rps=100
kubectl set image deployment/web nginx=nginx:1.29
wait 30s
"""


def figures() -> Iterator[Figure]:
    """Measure four values with three seeds each, including the HTML."""
    lab = Lab(workers=3)
    lab.kubectl("create deployment web --image=nginx:1.28 --replicas=6", echo=False)
    lab.kubectl("expose deployment web --port=80", echo=False)
    lab.run("30s")
    lesson = prepare(LESSON.read_text(encoding="utf-8"), 1)
    outages = cpu(lambda: lesson.sweep(OUTAGE, priority=[0, 99, 100, 101][:VALUES], seeds=SEEDS))
    yield Figure(f"a sweep of {VALUES * SEEDS} runs of the lesson on priorities", outages, "s CPU")
    updates = cpu(lambda: lab.sweep(UPDATE, unavailable=[0, 1, 3, 6][:VALUES], seeds=SEEDS))
    yield Figure(f"a sweep of {VALUES * SEEDS} rolling updates of nginx, with 3,000 requests each", updates, "s CPU")
