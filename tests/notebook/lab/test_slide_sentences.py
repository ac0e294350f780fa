"""The sentences that slides show in place of Python."""

import inspect

from k8slab import Lab
from k8slab.engine.cluster.faults.injection import VERBS, Faults
from k8slab.notebook.lab.scenario import rehearse
from k8slab.notebook.lab.scenario.script import read
from k8slab.notebook.lab.scenario.sentences import fault_sentence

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


def test_each_fault_has_a_sentence_without_the_content_of_a_file():
    for verb in VERBS:
        arguments = {name: f"<{name}>" for name in inspect.signature(getattr(Faults, verb)).parameters}
        sentence = fault_sentence(verb, arguments)
        assert not any(content in sentence for content in ("<text>", "<backup>", "<body>", "<tls>"))
