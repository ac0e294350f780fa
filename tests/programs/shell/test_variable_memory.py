"""Scripts whose variables grow until the kernel ends them."""

import pytest

from tests.programs.containers.scenes import Scene, container

REASON = "get pod p -o jsonpath={.status.containerStatuses[0].state.terminated.reason}"


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize(
    ("script", "limit", "reason"),
    (
        ("x=a; while true; do x=$x$x; done", "16Mi", "OOMKilled"),
        ('x=a; while :; do x="${x}${x}"; sleep 0.5; done', "256Mi", "OOMKilled"),
        ("bash -c 'x=a; while true; do x+=$x; done'", "64Mi", "OOMKilled"),
        ('while true; do x="$x$(head -c 1000000 /dev/zero | tr "\\0" a)"; sleep 1; done', "16Mi", "OOMKilled"),
        ("x=a; for i in $(seq 22); do x=$x$x; done", "64Mi", "Completed"),
    ),
)
def test_variables_count_against_the_limit(script, limit, reason):
    scene = Scene(container("debian", script, resources={"limits": {"memory": limit}}), restartPolicy="Never")
    assert scene.kubectl(REASON) == reason
