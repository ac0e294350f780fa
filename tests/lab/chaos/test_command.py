"""`k8slab chaos`, and the panel of the dock and the sandbox."""

import json

import pytest
import yaml

from k8slab import Lab
from k8slab.cli import main
from k8slab.widgets.chaos import ChaosPanel
from tests.lab.chaos.applications import server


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


@pytest.mark.parametrize("text", ["", "a: [", yaml.safe_dump_all(server(replica=1))])
def test_an_invalid_manifest_is_named(tmp_path, capsys, text):
    (tmp_path / "app.yaml").write_text(text)
    assert main(["chaos", "-f", str(tmp_path / "app.yaml")]) == 2
    assert "app.yaml" in capsys.readouterr().err


def test_the_panel_shows_progress_and_then_the_report():
    panel, shown = ChaosPanel(Lab()), []
    panel.chart.observe(lambda change: shown.append(change["new"]), "html")
    panel.run()
    panel.close()
    assert "<progress" in shown[0]
    assert "no entry point" in shown[-1]
    assert "data-start" in shown[-1]
