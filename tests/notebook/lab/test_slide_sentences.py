"""The sentences that slides show in place of Python."""

from k8slab import Lab
from k8slab.notebook.lab.scenario import rehearse
from k8slab.notebook.lab.scenario.script import read

SCENARIO = """
title: Sentences
steps:
- do:
  - kubectl create service clusterip web --tcp=80
  - traffic svc/web rps=0s=1,5s=1,9s=4 timeout=2s
  - slow_disk control-plane-1
  - stop_traffic 1
  - wait 1s
  wait: 2s
"""


def test_each_line_that_is_not_a_shell_command_has_a_sentence():
    assert [line.sentence for line in rehearse(Lab(workers=0), read(SCENARIO))[1].lines] == [
        "",
        "Start sending up to 4 requests per second to svc/web (timeout: 2s)",
        "Delay the disk of control-plane-1 by 500ms",
        "Stop load 1",
        "Wait 1 second",
        "Wait 2 seconds",
    ]
