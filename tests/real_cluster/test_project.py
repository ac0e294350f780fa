"""The project's reference solutions on a real control plane."""

import pytest

from k8slab.course.project.files import write_folder
from tests.course.project.test_project import solution
from tests.real_cluster.control_plane import MISSING, ControlPlane, eventually

pytestmark = [pytest.mark.thorough, pytest.mark.skipif(bool(MISSING), reason=MISSING)]


def test_each_milestone_applies_on_top_of_the_previous_one(tmp_path):
    with ControlPlane(tmp_path, scheduler=False) as real:
        for number in range(1, 7):
            if number == 5:
                real.kubectl("label namespace default pod-security.kubernetes.io/warn=restricted")
            write_folder(tmp_path / "shop", solution(number) | {"empty.yaml": ""})
            done = real.run(["apply", "-f", "shop"], cwd=tmp_path)
            assert (done.returncode, done.stderr) == (0, ""), number
        eventually(lambda: len(real.items("/api/v1/namespaces/default/pods")) >= 5)
