"""Simulate the events of `Alert.replay`, and store their metrics: ``python tools/record_alert_metrics.py``.

`tests/course/alerts/test_replays.py` fails if the stored metrics differ from the simulation.
"""

from __future__ import annotations

import json
import re
from pathlib import Path

from k8slab.course.alerts.replays import METRICS_FILE, REPLAYS, simulate

TARGET = Path(__file__).parents[1] / "k8slab/course/alerts" / METRICS_FILE


def main() -> None:
    """Write the file, with one line for each time series so that a diff shows which ones have changed."""
    text = json.dumps({name: simulate(name) for name in REPLAYS}, indent=1)
    text = re.sub(r'\{\s+"-?\d+":[^}]*\}', lambda series: "".join(series[0].split()), text)
    TARGET.write_text(f"{text}\n", encoding="utf-8", newline="\n")
    print(f"wrote {TARGET}")


if __name__ == "__main__":
    main()
