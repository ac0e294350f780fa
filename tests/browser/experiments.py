"""A curious learner's way through the first lesson, which the tests take in JupyterLab and in the site."""

from playwright.sync_api import expect


def type_command(page, command):
    page.locator(".k8slab-dock-terminal .xterm-screen").click()
    page.keyboard.type(command + "\n")


def confirm(page, name):
    page.locator(".jp-Dialog").get_by_role("button", name=name, exact=True).click()


def solve_and_break(learner):
    """Solve two tasks in the terminal, with an experiment between them. End in that experiment, reopened."""
    page = learner.page
    bar, screen = page.locator(".k8slab-experiment"), page.locator(".k8slab-dock-terminal .xterm-rows")
    learner.press("Start")
    page.locator(".k8slab-dock-toggle").click()
    expect(screen).to_contain_text("root@")
    type_command(page, "kubectl create deployment hello --image=nginx:1.29 --replicas=3")
    expect(learner.cell("task-create")).to_contain_text("✓ Correct")
    expect(learner.cell("task-create").locator(".cm-content")).to_contain_text("--replicas=3")
    expect(bar).to_be_hidden()
    # The terminal still has the keyboard, and its 80 columns.
    page.keyboard.type("printf '%080d\\n' 1\n")
    expect(screen.locator("> div", has_text=f"{1:080}")).to_be_in_viewport(ratio=1)
    learner.press("Continue")
    learner.read()
    learner.cell("predict-dead-node").get_by_role("radio").first.click()
    learner.press("Continue")

    type_command(page, "kubectl delete deployment hello")
    expect(bar).to_contain_text("delete deployments/hello")
    learner.look("experiment")
    bar.get_by_role("button", name="What happened?").click()
    confirm(page, "Let a minute pass")
    expect(page.locator(".k8slab-reactions", has_text="change: 1m")).to_contain_text("garbage-collector")
    learner.look("what-happened")
    confirm(page, "Close")
    learner.read()
    learner.press("Run")
    expect(learner.cell("fail")).to_contain_text("Your experiment (delete deployments/hello) was set aside.")
    assert learner.cell("fail").inner_text().count("Running") == 3
    expect(screen).to_contain_text('"hello" deleted')
    # With the open terminal, these steps are taller than the screen.
    page.locator(".k8slab-dock-toggle").click()
    learner.play(until="task-nodes")
    page.locator(".k8slab-dock-toggle").click()
    type_command(page, "k get no")
    expect(learner.cell("task-nodes")).to_contain_text("✓ Correct")

    page.get_by_role("button", name="Reopen an experiment…").click()
    learner.look("reopen")
    confirm(page, "Reopen")
    expect(bar).to_contain_text("delete deployments/hello")
