"""What a saved lab says of itself, and what is said of files that are none."""

from __future__ import annotations

import json

import pytest

from k8slab import Lab
from k8slab.engine.cluster.persistence.formats import FORMAT, SIMULATION, FormatError


def test_a_saved_lab_names_its_format_and_simulation(tmp_path):
    path = tmp_path / "lab.k8slab"
    Lab(workers=1).save(path)
    found = json.loads(path.read_text().partition("\n")[0])
    assert (found["kind"], found["format"], found["simulation"]) == ("lab", FORMAT, SIMULATION)


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("", "lab.k8slab is empty"),
        ("\n\n", "lab.k8slab is empty"),
        ('{"kind":"lab","format":99,"simulation":7}\n', "lab.k8slab has format 99, and this version of k8slab reads"),
        ('{"kind":"lab"}\n', "lab.k8slab has format None"),
    ],
)
def test_files_that_cannot_be_read_say_so_in_one_line(tmp_path, text, message):
    path = tmp_path / "lab.k8slab"
    path.write_text(text)
    with pytest.raises(FormatError, match=message) as error:
        Lab.load(path)
    assert "\n" not in str(error.value)


def test_save_keeps_a_version_that_another_lab_has_saved_meanwhile(tmp_path, caplog):
    path = tmp_path / "lab.k8slab"
    Lab(workers=1).save(path)
    Lab(workers=1).save(path)
    mine, theirs = Lab.load(path), Lab.load(path)
    for lab, seconds in ((theirs, 1), (theirs, 1), (mine, 5), (mine, 5)):
        lab.run(seconds)
        lab.save(path)
    assert {file.name: Lab.load(file).now for file in tmp_path.iterdir()} == {
        "lab.k8slab": 10,
        "lab.conflict.k8slab": 2,
    }
    assert caplog.text.count("kept as lab.conflict.k8slab") == 1


def test_a_lab_of_an_earlier_simulation_is_replayed_if_its_history_is_unchanged(tmp_path, monkeypatch, caplog):
    lab = Lab(workers=1)
    lab.fail_node("worker-1")
    lab.run("5s")
    lab.save(tmp_path / "lab.k8slab")
    monkeypatch.setattr("k8slab.engine.cluster.persistence.savedlab.SIMULATION", SIMULATION + 1)
    assert "worker-1 loses power" in str(Lab.load(tmp_path / "lab.k8slab").walkthrough())
    assert "saved state is restored" not in caplog.text


def test_a_lab_that_opens_from_its_state_does_not_say_that_its_controllers_were_stopped(tmp_path, monkeypatch):
    lab = Lab(workers=1)
    lab.kubectl("create deployment web --image=nginx:1.29", echo=False)
    lab.run("5s")
    lab.save(tmp_path / "lab.k8slab")
    monkeypatch.setattr("k8slab.engine.cluster.persistence.savedlab.SIMULATION", 0)
    text = str(Lab.load(tmp_path / "lab.k8slab").walkthrough(since="0s"))
    assert "creates Deployment web" in text and "not running" not in text
