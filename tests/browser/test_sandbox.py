"""The sandbox in JupyterLab."""

import random

import pytest
from playwright.sync_api import expect

from k8slab import Lab
from tests.browser import restart
from tests.browser.jupyter import PATIENCE
from tests.browser.sandbox import SandboxPage


@pytest.fixture
def open_sandbox(chromium, server, folder, request):
    """Return a function that opens one folder's sandbox in a new browser."""
    (folder / request.node.name).mkdir()
    pages, errors = [], []

    def launch():
        pages.append(page := chromium.new_page())
        page.set_default_timeout(PATIENCE)
        page.on("pageerror", lambda error: errors.append(error.stack))
        sandbox = SandboxPage(page)
        page.goto(f"{server.url}/lab/workspaces/sandbox{id(page)}")
        page.locator(".jp-LauncherCard", has_text="Sandbox").wait_for()
        page.evaluate("cwd => jupyterapp.commands.execute('k8slab:sandbox', {cwd})", request.node.name)
        return sandbox

    yield launch
    for page in pages:
        page.evaluate("jupyterapp.shell.currentWidget.close()")
        # Other tests share the server, and may have left a sandbox running in their folders.
        page.wait_for_function(
            "folder => ![...jupyterapp.serviceManager.sessions.running()].some(one => one.path.startsWith(folder))",
            arg=f"{request.node.name}/",
        )
        page.close()
    assert errors == []


def test_share_masks_a_password_unless_the_learner_chooses_otherwise(open_sandbox, shot, tmp_path):
    sandbox = open_sandbox()
    sandbox.press("Start")
    dialog = sandbox.root.get_by_role("dialog")

    def shared_value():
        sandbox.download("Download file", tmp_path / "shared.k8slab")
        return Lab.load(tmp_path / "shared.k8slab").get("configmap/first").data["password"]

    sandbox.run("kubectl create configmap first --from-literal=password=dragon", "first created")
    sandbox.press("Share…")
    expect(dialog).to_contain_text("the value of password", timeout=PATIENCE)
    shot(sandbox.page, "sandbox-share-masked")
    assert shared_value().startswith("redacted")
    dialog.get_by_label("Mask them").press("Space")
    assert shared_value() == "dragon"
    sandbox.press("Close")

    sandbox.run("kubectl create configmap second --from-literal=password=second", "second created")
    sandbox.press("Share…")
    expect(dialog).to_contain_text("cannot be masked", timeout=PATIENCE)
    expect(dialog.get_by_role("button", name="Download file")).to_be_hidden()
    shot(sandbox.page, "sandbox-share-refused")
    dialog.get_by_label("Mask secrets").uncheck()
    assert shared_value() == "dragon"
    sandbox.press("Close", "Export…", "Download replay")
    expect(dialog).to_contain_text("the file is not written", timeout=PATIENCE)
    shot(sandbox.page, "sandbox-export-refused")
    dialog.get_by_label("Mask secrets").uncheck()
    sandbox.press("Download replay")
    expect(dialog).to_contain_text("press Download replay again", timeout=PATIENCE)


def test_the_sandbox_is_saved_in_its_folder(open_sandbox, server, folder, request, shot, tmp_path):
    sandbox = open_sandbox()
    sandbox.press("Start")
    expect(sandbox.page.locator("#jp-MainMenu")).to_be_hidden()
    sandbox.run("kubectl scale deploy/shop --replicas=5", "6 Running")
    sandbox.add_folder(tmp_path / "course")
    sandbox.press("Break something…", "Apply")
    sandbox.sees("kubectl delete pod")
    sandbox.wait_until_saved()
    shot(sandbox.page, "sandbox-jupyterlab")
    assert Lab.load(folder / request.node.name / "sandbox.k8slab").get("deployment/shop").spec.replicas == 5
    sandbox.export(tmp_path / "replay.html", "4 of 4 nodes Ready")

    sandbox.root.get_by_role("slider", name="Timeline", disabled=False).press("Home")
    marks = sandbox.root.get_by_text("This pane still shows the present.")
    expect(marks).to_have_count(2)
    shot(sandbox.page, "sandbox-rewound")
    assert "lab." not in sandbox.root.inner_text()
    sandbox.press("Continue from here")
    sandbox.sees("Created the branch")
    expect(sandbox.root.locator(".k8slab-pane-mark:visible")).to_have_count(0, timeout=PATIENCE)
    expect(sandbox.root.locator(".xterm-rows")).not_to_contain_text("scaled")
    sandbox.run("kubectl get deploy/shop -o jsonpath='wants {.spec.replicas}'", "wants 3")
    shot(sandbox.page, "sandbox-continued")

    sandbox.wait_until_saved()
    restart.stop_server(server)
    try:
        sandbox.sees("The connection to the server was lost")
        assert "storage" not in sandbox.root.inner_text()
        shot(sandbox.page, "sandbox-connection-lost")
    finally:
        restart.start_server(server)
    sandbox.page.evaluate("jupyterapp.serviceManager.sessions.refreshRunning()")


@pytest.mark.thorough
def test_a_large_file_is_kept_beside_the_work_of_a_second_writer(open_sandbox, folder, request, tmp_path, shot):
    file = folder / request.node.name / "sandbox.k8slab"
    lab = Lab(workers=1)
    # The file is larger than a websocket message.
    data = random.Random(1).randbytes(8_500_000)
    lab.faults.write_file("control-plane-1", "/root/tool.zip", data.decode(errors="surrogateescape"))
    lab.save(tmp_path / "large.k8slab")
    sandbox = open_sandbox()
    sandbox.press("Start")
    sandbox.sees("Saved")
    sandbox.upload(tmp_path / "large.k8slab")
    sandbox.press("Keep as my sandbox…", "Keep as my sandbox")
    sandbox.sees("Previous sandbox")
    sandbox.sees("Saved")
    sandbox.run("wc -c tool.zip", "8500000 tool.zip")
    sandbox.wait_until_saved()

    other = Lab(workers=2)
    other.kubectl("create namespace theirs", echo=False)
    other.save(file)
    sandbox.run("kubectl create namespace mine", "is saved as sandbox.conflict.k8slab")
    shot(sandbox.page, "sandbox-conflict")
    sandbox.press("Open the other version")
    sandbox.sees("worker-2")
    sandbox.run("kubectl get namespaces -o name", "namespace/theirs")
    assert Lab.load(file.with_name("sandbox.conflict.k8slab")).get("namespace/mine")
    sandbox.press("Previous sandbox")
    sandbox.sees("This is your previous sandbox")
    sandbox.run("kubectl get deployments -o name", "deployment.apps/shop")
    assert Lab.load(file.with_name("sandbox-previous.k8slab")).get("namespace/theirs")


@pytest.mark.thorough
def test_a_reload_and_another_browser_continue_the_work(open_sandbox):
    first = open_sandbox()
    first.press("Start")
    first.run("echo $((6*7))mine > note; kubectl scale deploy/shop --replicas=5", "6 Running")
    first.wait_until_saved()
    first.page.reload()
    first.run("cat note", "42mine")
    second = open_sandbox()
    second.run("kubectl scale deploy/shop --replicas=1", "2 Running")
    second.wait_until_saved()
    first.press("Continue here")
    first.run("true", "2 Running")
