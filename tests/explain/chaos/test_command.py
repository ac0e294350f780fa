"""`k8slab chaos`, and the panel of the dock and the sandbox."""

import json
from types import SimpleNamespace

import pytest
import yaml

from k8slab import Lab
from k8slab.cli import chaos_processes, main
from k8slab.widgets.chaos import ChaosPanel
from tests.explain.chaos.applications import database, server


def test_a_chart_gets_json_html_and_an_exit_code(tmp_path, capsys):
    chart, page = tmp_path / "my chart", tmp_path / "report.html"
    (chart / "templates").mkdir(parents=True)
    (chart / "Chart.yaml").write_text("apiVersion: v2\nname: web\nversion: 1.0.0\n")
    (chart / "templates/web.yaml").write_text(yaml.safe_dump_all(server(replicas=1, container={"lifecycle": None})))
    command = ["chaos", "-f", str(chart), "--experiments=delete-pod", "--no-fixes"]
    assert main([*command, "-o", "json", "--html", str(page)]) == 1
    assert json.loads(capsys.readouterr().out)["rows"][0]["lost"] > 0
    assert "has one replica" in page.read_text()
    assert main([*command, "--objective", "deployment/web:downtime=1m"]) == 0
    assert main(["diagnose", "-f", str(chart)]) == 0


@pytest.mark.thorough(keep_every=2)
@pytest.mark.parametrize("is_kustomization", [False, True])
def test_the_patch_applies_to_the_users_files_and_passes(tmp_path, capsys, is_kustomization):
    source, patch = tmp_path / "app", tmp_path / "hardened"
    source.mkdir()
    text = yaml.safe_dump_all(server(kind="Pod", container={"lifecycle": None}) + database(volume=None))
    (source / "shop.yaml").write_text(text)
    if is_kustomization:
        (source / "kustomization.yaml").write_text("resources: [shop.yaml]\nnamespace: shop\nnamePrefix: my-\n")
    options = ["--experiments=delete-pod", "--rps=10", "--objective=databases:downtime=1m"]
    assert main(["chaos", "-f", str(source), "--patch", str(patch), *options]) == 1
    assert capsys.readouterr().err.count("\n") == 1
    assert (source / "shop.yaml").read_text() == text and (patch / "base").exists() != is_kustomization
    assert main(["chaos", "-f", str(patch), *options]) == 0
    assert main(["chaos", "-f", str(source), "--patch", str(source)]) == 2


@pytest.mark.thorough(keep_every=2)
@pytest.mark.parametrize("platform", ["linux", "win32"])
def test_all_cores_give_the_result_of_one(tmp_path, capsys, monkeypatch, platform):
    (tmp_path / "app.yaml").write_text(yaml.safe_dump_all(server(replicas=1) + database(volume=None)))
    command = ["chaos", "-f", str(tmp_path / "app.yaml"), "--experiments=delete-pod", "--no-fixes", "-o", "json"]
    monkeypatch.setattr(chaos_processes, "RUNS_PER_PROCESS", 1)
    monkeypatch.setattr(chaos_processes, "cores", lambda: 1)
    main(command)
    expected = capsys.readouterr().out
    monkeypatch.setattr(chaos_processes, "cores", lambda: 2)
    monkeypatch.setattr(chaos_processes, "sys", SimpleNamespace(platform=platform))
    monkeypatch.setattr(chaos_processes, "in_turn", lambda _app, runs: pytest.fail("no process") if runs else ())
    main(command)
    assert capsys.readouterr().out == expected


@pytest.mark.parametrize("text", ["", "a: [", yaml.safe_dump_all(server(replica=1))])
def test_an_invalid_manifest_is_named(tmp_path, capsys, text):
    (tmp_path / "app.yaml").write_text(text)
    assert main(["chaos", "-f", str(tmp_path / "app.yaml")]) == 2
    assert "app.yaml" in capsys.readouterr().err


def test_an_application_that_does_not_start_is_told_what_was_made_up(tmp_path, capsys):
    objects = database("postgres:16", env=[], envFrom=[{"configMapRef": {"name": "settings"}}])
    (tmp_path / "app.yaml").write_text(yaml.safe_dump_all(objects))
    assert main(["chaos", "-f", str(tmp_path / "app.yaml"), "--no-fixes"]) == 1
    assert "the manifests use but lack them: settings" in capsys.readouterr().out


def test_the_panel_shows_progress_and_then_the_report():
    panel, shown = ChaosPanel(Lab()), []
    panel.chart.observe(lambda change: shown.append(change["new"]), "html")
    panel.run()
    panel.close()
    assert "<progress" in shown[0]
    assert "no entry point" in shown[-1]
    assert "data-start" in shown[-1]
