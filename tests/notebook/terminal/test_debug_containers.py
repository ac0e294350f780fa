"""The steps of "Debug Running Pods" on kubernetes.io, typed into the terminal."""

import pytest

from k8slab import Lab
from tests.notebook.terminal.terminal_user import User

DEFAULT, WITH_PTRACE, ALL = "00000000a80425fb", "00000000a80c25fb", "000001ffffffffff"


@pytest.fixture
def user():
    lab = Lab(workers=1)
    lab.kubectl("run app --image=busybox -- sleep 1d", echo=False)
    lab.run_until_ready()
    return User(lab)


@pytest.mark.parametrize(("profile", "mask"), [("sysadmin", ALL), ("general", WITH_PTRACE)])
def test_a_debug_container_has_its_own_capabilities(user, profile, mask):
    user.type(f"kubectl debug -it app --image=busybox --target=app --profile={profile}")
    masks = [user.type(f"grep CapEff /proc/{pid}/status").split()[1:] for pid in ("$$", "self", "1")]
    assert masks == [[mask], [mask], [DEFAULT]]


def test_an_exec_shell_has_the_capabilities_of_its_container(user):
    assert DEFAULT in user.type("kubectl exec app -- sh -c 'grep CapEff /proc/$$/status'")


def test_bash_keeps_its_prompt(user):
    user.type("kubectl debug app -it --image=ubuntu --copy-to=copy")
    user.type("cd /tmp")
    assert user.last.prompt == "root@copy:/tmp# "


def test_a_missing_previous_container_is_not_a_typo(user):
    output = user.type("kubectl logs --previous app")
    assert "previous terminated container" in output and "Did you mean" not in output
