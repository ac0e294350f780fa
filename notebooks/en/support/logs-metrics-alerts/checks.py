"""The challenge: one alert that catches every outage, and nothing else."""

from k8slab.course import Alert, check
from k8slab.course.alerts.rules import RuleFile


@check(
    "The alert catches every outage within 2 minutes, without a false alarm",
    answers=("alert",),
    hint="Compare the failed requests in `burst` and `connections`. Which is higher, and which lasts longer?",
)
def catches_only_outages(case):
    alert = case.answer("alert", (RuleFile, Alert))
    if isinstance(alert, RuleFile):
        case.expect(len(alert.rules) == 1, "the file has several rules, but the challenge asks for one")
    for name, outcome in alert.replay().graph.items():
        seconds = outcome.fires_after
        if outcome.is_outage:
            case.expect(seconds is not None, f"the alert does not fire in `{name}`")
            case.expect(seconds <= 120, f"in `{name}`, the alert fires only after {seconds} seconds")
        else:
            case.expect(seconds is None, f"the alert raises a false alarm in `{name}`")
