"""Commands that walk directories respect permissions, and those that imitate a link or a mount say so."""

import shlex

import pytest

from k8slab import Lab

FILES = "mkdir -p /s/d; echo hidden > /s/d/f; echo hidden > /tmp/p; echo open > /tmp/o; chmod 600 /tmp/p; chmod 700 /s"


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.kubectl("run box --image=ubuntu -- sleep 1d", echo=False)
    lab.run("60s")
    run(lab, FILES)
    return lab


def run(lab, script, user="root"):
    return lab.kubectl(f"exec box -- su {user} -s /bin/sh -c {shlex.quote(script)}", echo=False)


@pytest.mark.parametrize(
    ("script", "code", "output", "error"),
    [
        ("find /s", 1, "/s\n", "find: '/s': Permission denied"),
        ("find /s/d", 1, "", "find: '/s/d': Permission denied"),
        ("find /s -maxdepth 0", 0, "/s\n", ""),
        ("stat -c %s /s/d/f", 1, "", "stat: cannot statx '/s/d/f': Permission denied"),
        ("stat -c %s /tmp/p", 0, "7\n", ""),
        ("test -e /s/d/f", 1, "", ""),
        ("test -d /s && test -f /tmp/p", 0, "", ""),
        ("du /s", 1, "4\t/s\n", "du: cannot read directory '/s': Permission denied"),
        ("tar c /s /tmp/p /tmp/o | tar xO", 0, "open\n", "tar: /tmp/p: Cannot open: Permission denied"),
        ("tar cf /tmp/x.tar /s", 2, "", "tar: /s: Cannot open: Permission denied"),
        ("ln /tmp/p /tmp/q", 1, "", "Operation not permitted"),
    ],
)
def test_a_user_sees_only_what_the_permissions_allow(lab, script, code, output, error):
    result = run(lab.fork(), script, "nobody")
    assert (result.exit_code, result.stdout) == (code, output)
    assert error in result.stderr
    assert run(lab.fork(), script).exit_code == 0


def test_rm_does_not_take_a_file_for_a_directory(lab):
    assert run(lab.fork(), "rm /tmp/o/; rm -rf /tmp/o/; cat /tmp/o").stdout == "open\n"


@pytest.mark.parametrize("command", ["ln", "link", "cp -l"])
def test_a_write_says_that_a_hard_link_misses_it(lab, command):
    lab = lab.fork()
    assert run(lab, f"{command} /tmp/o /tmp/new; cat /tmp/new").text == "open\n"
    assert run(lab.fork(), "rm /tmp/new; echo more >> /tmp/o").text == ""
    assert "this change of /tmp/o does not reach /tmp/new" in run(lab, "echo more >> /tmp/o 2> /dev/null").stderr


def test_cp_does_not_make_a_copy_instead_of_a_symbolic_link(lab):
    assert [each.effect for each in run(lab.fork(), "cp -s /tmp/o /tmp/new").not_simulated] == ["refused"]


def test_df_in_a_container_shows_what_fills_the_nodes_disk(lab):
    lab = lab.fork()
    node = lab.node("worker-1").sh("fallocate -l 50G /big; df -h / | tail -1", echo=False)
    assert run(lab, "df -h / | tail -1").stdout.split()[1:] == node.stdout.split()[1:]


def test_an_entry_in_fstab_is_not_skipped_in_silence(lab):
    lab = lab.fork()
    node = lab.node("worker-1")
    assert node.sh("mount -a", echo=False).text == ""
    result = node.sh("echo '/dev/sdb /data ext4 defaults 0 2' >> /etc/fstab; mount -a", echo=False)
    assert result.exit_code == 1 and "not mounted: /data" in result.stderr
    node.sh("reboot", echo=False)
    lab.run("3m")
    assert "not mounted: /data" in node.sh("journalctl -u kubelet", echo=False).stdout
