"""The challenge: one alert that catches every outage, and nothing else."""

from k8slab import K8sLabError
from k8slab.course import Alert, Failed, NotChecked, RuleFile, check


def outcomes_of(case):
    alert = case.answer("alert", (RuleFile, Alert))
    is_file = isinstance(alert, RuleFile)
    if is_file and not alert.is_simulated:
        raise NotChecked("Not checked. The lab cannot evaluate this rule. The message above says what to change.")
    try:
        outcomes = alert.replay().graph
    except K8sLabError:
        raise Failed("the rule file is invalid", hint="Fix the line that the error message names.") from None
    if is_file and len(alert.rules) > 1:
        raise Failed("the file has several rules", hint="Keep only one rule in the file.")
    return outcomes


@check(
    "The alert catches every outage within 2 minutes, without a false alarm",
    answers=("alert",),
    hint="Compare the failed requests in `burst` and `connections`. Which is higher, and which lasts longer?",
)
def catches_only_outages(case):
    for name, outcome in outcomes_of(case).items():
        seconds = outcome.fires_after
        if outcome.is_outage:
            case.expect(seconds is not None, f"the alert does not fire in `{name}`")
            case.expect(seconds <= 120, f"in `{name}`, the alert fires only after {seconds} seconds")
        else:
            case.expect(seconds is None, f"the alert raises a false alarm in `{name}`")
