"""Milestone 4: version 2 runs, and updates lose no request."""

# i18n: results

from __future__ import annotations

from k8slab.course.checks.check import Case, check
from k8slab.course.project.experiments import expect_survival
from k8slab.course.project.files import ANSWER
from k8slab.course.project.milestones.run import running, with_order

_HINT = "A new Pod needs a readiness probe, and a terminating Pod needs a `preStop` pause until its traffic has ended."


@check("The front end and the API run version 2", points=2, answers=(ANSWER,))
def version(case: Case) -> None:
    """Ask every replica for its version."""
    shop = with_order(case)
    hint = "Set the environment variable `VERSION`. Its value is a string, so it needs quotes."
    case.expect(shop.shows("version 2,"), "the front end does not run version 2", hint)
    case.expect(all('"version": "2"' in one for one in shop.responses("api")), "the API does not run version 2", hint)
    for text in ("version 2,", "version 2<br>"):
        shop.expect_visible(text)


@check("Updates lose no request, even if the new version cannot start", points=10, answers=(ANSWER,), hint=_HINT)
def rollouts(case: Case) -> None:
    """Roll out a working and a broken version of each workload."""
    expect_survival(running(case), "rollout", "bad-rollout")


@check("Deleting a Pod loses no request", points=5, answers=(ANSWER,))
def deleted_pod(case: Case) -> None:
    """Delete one Pod of each workload."""
    expect_survival(running(case), "delete-pod")
