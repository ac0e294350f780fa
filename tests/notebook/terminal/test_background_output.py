"""What commands print that go on beside a script, or beside whoever types."""

import pytest

from tests.notebook.terminal.test_interactive_exec import typed
from tests.programs.plugins.commands.test_workshop_commands import start

POLITE = ["sh", "-c", "trap 'echo TERM; sleep 2; echo bye; exit 0' TERM; echo up; while true; do sleep 1; done"]


@pytest.fixture(scope="module")
def polite():
    return start("busybox", command=POLITE)


@pytest.mark.parametrize("deletion", ["kubectl delete pod p", "kubectl delete pod p --wait=false; sleep 9"])
def test_a_followed_log_has_the_last_words_and_ends_with_its_pod(polite, deletion):
    script = f"kubectl logs -f p > /tmp/log &\nsleep 1; ({deletion}) > /dev/null; wait; cat /tmp/log"
    result = polite.fork().node("worker-1").sh(script)
    assert (result.stdout, result.exit_code) == ("up\nTERM\nbye\n", 0)


def test_what_kubectl_writes_in_the_background_stays(polite):
    script = "echo old > /tmp/a; kubectl get pod p -o name > /tmp/b &\necho new >> /tmp/a; sleep 3; cat /tmp/a /tmp/b"
    assert polite.fork().node("worker-1").sh(script).stdout == "old\nnew\npod/p\n"


@pytest.mark.parametrize(
    ("image", "last"), [("nginx", "1#1: exit"), ("redis", "bye bye..."), ("postgres", "database system is shut down")]
)
def test_servers_say_that_they_end(image, last):
    lab = start(
        image, env=[{"name": "POSTGRES_PASSWORD", "value": "x"}], lifecycle={"preStop": {"sleep": {"seconds": 3}}}
    )
    assert last not in lab.kubectl("logs p", echo=False).stdout
    lab.kubectl("delete pod p --wait=false", echo=False)
    assert lab.kubectl("logs -f p", echo=False).stdout.endswith(f"{last}\n")


@pytest.mark.thorough
def test_a_load_generator_goes_on_after_enter():
    lab = start("nginx")
    loop = f"while true; do wget -qO /dev/null {lab.get('pod/p').status.podIP}; echo; done"
    typist, output = typed(lab, f"run load -it --rm --restart=Never --image=busybox -- sh -c '{loop}'", "")
    assert (len(typist.prompts) > 1, output.exit_code) == (True, 130)
