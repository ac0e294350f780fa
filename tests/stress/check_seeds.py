"""The long check of lab.stress: `python -m tests.stress.check_seeds [SEEDS]` repeats the tests on several seeds.

Correct controllers must pass every run, and each typical bug must fail its kind of disturbance. The built-in
controllers are tested on the first seed.
"""

import sys
from unittest.mock import patch

from k8slab import Lab
from k8slab.notebook.lab.stress import plan
from tests.stress.built_in import SCENARIOS
from tests.stress.controllers import BUGS, CORRECT, stress


def main(seeds):
    wrong = 0
    for controller, kind in (*((one, "") for one in CORRECT), *BUGS.values()):
        with patch.object(plan, "KINDS", (kind,) if kind else plan.KINDS):
            reports = [stress(controller, seed) for seed in range(seeds)]
        wrong += sum(report.kind != kind for report in reports)
        print(controller.__name__, [report.kind or "passed" for report in reports], flush=True)
    for name, scenario in SCENARIOS.items():
        report = Lab(workers=2, network="builtin", seed=0).stress(scenario, components=name)
        wrong += not report.passed
        print(name, report.summary, flush=True)
    return wrong


if __name__ == "__main__":
    sys.exit(1 if main(int(sys.argv[1]) if sys.argv[1:] else 10) else 0)
