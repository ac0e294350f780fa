"""Only a path that the user typed reaches the real disk."""

import base64
from pathlib import Path

import pytest

from k8slab import K8sLabError, Lab
from k8slab.cli import main
from k8slab.explain.analysis import observer
from k8slab.notebook.lab.scenario.lines import run_line
from k8slab.notebook.terminal.command_line import run_script
from k8slab.notebook.terminal.host_disk import NOT_TYPED

SECRET = "canary-text"
MANIFEST = "apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {}}}\n"
GENERATOR = f"configMapGenerator: [{{name: private, literals: [a={SECRET}]}}]\n"
SHOW = "--dry-run=client -o yaml"
IN_SHELL = pytest.mark.parametrize("shell", ["", " && true"], ids=["plain", "shell"])


def write(files):
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text, encoding="utf-8")


def leaks(text):
    return SECRET in text or base64.b64encode(SECRET.encode()).decode()[:12] in text


@pytest.fixture
def private(tmp_path, monkeypatch):
    """A directory that no command names. The working directory is far from it."""
    folder, work = tmp_path / "private", tmp_path / "a/b/work"
    work.mkdir(parents=True)
    monkeypatch.chdir(work)
    monkeypatch.setenv("CANARY", SECRET)
    write(
        {folder / "text": SECRET, folder / "x.yaml": MANIFEST.format(SECRET), folder / "kustomization.yaml": GENERATOR}
    )
    return folder


@pytest.fixture
def lab():
    return Lab(workers=1)


@pytest.mark.parametrize(
    "line",
    [
        "kubectl get pods && kubectl get nodes",
        "kubectl get pods; ls {private} / .; echo {private}/text",
        "kubectl exec web -- grep -f {private}/text /etc/hosts; kubectl get pods",
        "kubectl logs -f {private}; helm status {private}; kubectl cp web:/a {private}",
        "alias ls='kubectl apply -f'; kubectl get pods; ls {private}",
        "kubectl get pods; cat > notes <<EOF\nkubectl apply -f {private}\nEOF",
    ],
)
def test_a_script_on_the_node_reads_no_real_file(lab, private, line):
    wrapper = (
        f"#!/bin/sh\necho wrapper\n/usr/bin/kubectl create configmap a --from-file={private}/text {SHOW}\n"
        f"/usr/bin/kubectl create -f {private} {SHOW}\n/usr/bin/kubectl kustomize {private}\n"
    )
    lab.node("control-plane-1").run("cat > /usr/local/bin/kubectl; chmod +x /usr/local/bin/kubectl", wrapper)
    text = run_script(lab, line.format(private=private)).text
    assert "wrapper" in text
    assert not leaks(text)


@pytest.mark.parametrize("argument", ["$(cat list)", "$F", "$G"])
def test_a_path_from_a_file_on_the_node_is_not_typed(lab, private, argument):
    run_script(lab, f"echo {private}/x.yaml > list; echo G={private}/x.yaml > variables")
    output = run_script(lab, f"F=$(cat list); . variables; kubectl create -f {argument} {SHOW}")
    assert output.stderr == f'error: the path "{private}/x.yaml" does not exist\n'


@IN_SHELL
@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("create -f app/one.yaml", "name: one"),
        ("create -fapp/one.yaml", "name: one"),
        ("create --filename=app/one.yaml,app/deep/two.yaml", "name: two"),
        ("create -Rf app", "name: two"),
        ("--request-timeout 5s -v 0 create -f app", "name: one"),
        ("create -f 'with space.yaml'", "name: spaced"),
        ("create -k overlays/prod", "name: prod-based"),
        ("create configmap c --from-file=app", "one.yaml: |"),
        ("create configmap c --from-file key=values.env", "key: |"),
        ("create configmap c --from-env-file values.env", "COLOR: red"),
        ("patch node worker-1 --patch-file patch.json", "patched: here"),
    ],
)
def test_typed_paths_are_read(lab, private, command, expected, shell):
    write(
        {
            "app/one.yaml": MANIFEST.format("one"),
            "app/deep/two.yaml": MANIFEST.format("two"),
            "with space.yaml": MANIFEST.format("spaced"),
            "base/kustomization.yaml": "resources: [objects/a.yaml]",
            "base/objects/a.yaml": MANIFEST.format("based"),
            "overlays/prod/kustomization.yaml": "resources: [../../base]\nnamePrefix: prod-",
            "values.env": "COLOR=red\n",
            "patch.json": '{"metadata": {"labels": {"patched": "here"}}}',
        }
    )
    assert expected in lab.kubectl(f"{command} {SHOW}{shell}", echo=False).text


@IN_SHELL
@pytest.mark.parametrize("flags", ["-o jsonpath-file=t", "--output=jsonpath-file --template t", "-ojsonpath-file=t"])
def test_typed_templates_are_read(lab, private, flags, shell):
    write({"t": "{.kind}"})
    assert lab.kubectl(f"get node worker-1 {flags}{shell}", echo=False).text == "Node"


@pytest.mark.parametrize(
    "script",
    [
        "F=one.yaml; kubectl apply -f $F",
        'export D=.; kubectl apply -f "$D/one.yaml"',
        "for name in one; do kubectl apply -f ${name}.yaml; done",
        "echo $(sudo kubectl apply -f one.yaml)",
        "true; /usr/bin/kubectl apply -f one.yaml",
        "bash -c 'kubectl apply -f one.yaml'",
        "flags='--grace-period 0 --overwrite'; kubectl apply -f one.yaml $flags $UNSET",
        "names='one'; for name in $names; do kubectl apply -f $name.yaml; done",
    ],
)
def test_paths_that_the_cell_spells_out_are_read(lab, private, script):
    write({"one.yaml": MANIFEST.format("one")})
    assert run_script(lab, script).text == "configmap/one created\n"


@IN_SHELL
@pytest.mark.parametrize(
    "command", [f"create -f app {SHOW}", f"create configmap c --from-file=app {SHOW}", "kustomize app", "cp app web:/a"]
)
def test_a_link_out_of_a_named_folder_is_refused(lab, private, command, shell):
    write({"app/kustomization.yaml": "resources: [link.yaml]"})
    Path("app/link.yaml").symlink_to(private / "x.yaml")
    lab.kubectl("run web --image=nginx", echo=False)
    lab.run("10s")
    output = lab.kubectl(command + shell, echo=False)
    assert NOT_TYPED in output.stderr
    assert not leaks(output.text + lab.kubectl("exec web -- cat /a/link.yaml", echo=False).text)


def test_apply_follows_no_link_out_of_a_folder(lab, private):
    Path("app").mkdir()
    Path("app/link.yaml").symlink_to(private / "x.yaml")
    for path in ("app", Path("app")):
        with pytest.raises(K8sLabError, match=NOT_TYPED):
            lab.apply(path)
    assert lab.apply("app/link.yaml", echo=False)[0].metadata.name == SECRET


@IN_SHELL
@pytest.mark.parametrize("flag", ["", "--load-restrictor=LoadRestrictionsNone"])
@pytest.mark.parametrize(
    "content",
    [
        "resources: [{private}]",
        "resources: [../../../../private]",
        "components: [../../../../private]",
        "resources: [link]",
        "resources: [{private}/x.yaml]",
        "configMapGenerator: [{{name: c, files: [{private}/text]}}]",
        "configMapGenerator: [{{name: c, files: [link/text]}}]",
    ],
)
def test_a_kustomization_stays_in_its_project(lab, private, content, flag, shell):
    write({"app/kustomization.yaml": content.format(private=private)})
    Path("app/link").symlink_to(private)
    output = lab.kubectl(f"kustomize app {flag}{shell}", echo=False)
    assert (output.stdout, output.exit_code) == ("", 1)
    assert NOT_TYPED in output.stderr or "security; file" in output.stderr


def test_a_base_must_not_be_absolute_on_a_node_either(lab):
    script = (
        "mkdir a b; echo 'namePrefix: a' > a/kustomization.yaml; echo 'resources: [/root/a]' > b/kustomization.yaml"
    )
    assert "new root '/root/a' cannot be absolute" in run_script(lab, f"{script}; kubectl kustomize b").stderr


@IN_SHELL
@pytest.mark.parametrize("command", ["kustomize app", f"create configmap c --from-env-file=app/a.env {SHOW}"])
def test_an_env_file_reads_no_real_variable(lab, private, command, shell):
    write({"app/kustomization.yaml": "configMapGenerator: [{name: c, envs: [a.env]}]", "app/a.env": "CANARY\n"})
    assert 'CANARY: ""' in lab.kubectl(command + shell, echo=False).stdout


def test_a_chart_follows_no_link_out_of_its_folder(lab, private):
    write({"chart/Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n", "chart/templates/a.yaml": ""})
    Path("chart/templates/link.yaml").symlink_to(private / "x.yaml")
    assert "links that lead out of a chart" in run_script(lab, "kubectl version; helm template web ./chart").stderr


def test_a_kubeconfig_names_no_real_file(lab, private):
    write({"config": f"apiVersion: v1\nkind: Config\nusers: [{{name: a, user: {{client-key: {private}/text}}}}]\n"})
    assert not leaks(lab.kubectl("config view --flatten --kubeconfig config", echo=False).text)
    # A worker has no kubeconfig, so its scripts change the notebook's.
    lab.node("worker-1").run(f"kubectl config set-credentials a --client-key={private}/text")
    assert not leaks(lab.kubectl("config view --flatten", echo=False).text)
    lab.kubectl(f"config set-credentials a --client-key={private}/text", echo=False)
    assert leaks(lab.kubectl("config view --flatten", echo=False).text)


def test_writes_stay_below_the_typed_path(lab, private):
    write({"app/kustomization.yaml": GENERATOR, "web/keep": ""})
    Path("out").mkdir()
    lab.kubectl("run web --image=nginx", echo=False)
    lab.run("10s")
    lab.kubectl("exec web -- sh -c 'mkdir -p /data/link; echo new > /data/link/text; echo ok > /data/a'", echo=False)
    Path("out/link").symlink_to(private)
    assert NOT_TYPED in lab.kubectl("cp web:/data out", echo=False).stderr
    assert Path("out/a").read_text(encoding="utf-8") == "ok\n"
    Path("out/default").symlink_to(private)
    assert NOT_TYPED in lab.kubectl("cluster-info dump --output-directory out", echo=False).stderr
    assert sorted(path.name for path in private.iterdir()) == ["kustomization.yaml", "text", "x.yaml"]
    assert (private / "text").read_text(encoding="utf-8") == SECRET
    assert lab.kubectl("kustomize app -o built.yaml", echo=False).exit_code == 0
    assert lab.kubectl("config set-context a --kubeconfig new/config", echo=False).exit_code == 0
    assert lab.kubectl("--request-timeout 5s cp web:/data/a copy --retries 3", echo=False).exit_code == 0
    assert Path("copy").exists()
    assert Path("built.yaml").exists()
    assert Path("new/config").exists()


def test_a_node_and_a_line_with_shell_syntax_write_no_real_file(lab, private):
    write({"app/kustomization.yaml": GENERATOR})
    assert lab.kubectl("kustomize app -o built.yaml && kubectl config set-context a --kubeconfig c").exit_code == 0
    assert [path.name for path in Path().iterdir()] == ["app"]
    assert lab.node("control-plane-1").run("kubectl kustomize app").exit_code == 1


def test_a_path_after_another_name_for_kubectl_is_read(lab, private):
    write({"one.yaml": MANIFEST.format("one")})
    run_script(lab, "alias kc=kubectl")
    assert run_script(lab, "kc apply -f one.yaml").text == "configmap/one created\n"


def test_a_real_file_that_was_not_typed_is_explained(lab, private):
    write({"one.yaml": MANIFEST.format("one")})
    run_script(lab, "F=one.yaml; G=missing.yaml")
    assert "one.yaml is on your computer" in run_script(lab, "kubectl apply -f $F").stderr
    assert run_script(lab, "kubectl apply -f $G").stderr == 'error: the path "missing.yaml" does not exist\n'


def test_a_damaged_archive_from_a_container_is_an_error(lab, private):
    lab.kubectl("run web --image=nginx", echo=False)
    lab.run("10s")
    plant = ["exec", "-i", "web", "--", "sh", "-c", "cat > /usr/local/bin/tar; chmod +x /usr/local/bin/tar"]
    for script, error in (
        ("echo short", "unexpected EOF"),
        ("/usr/bin/tar cf - /etc/nginx/nginx.conf | head -c 700", "unexpected EOF"),
        ("seq 1000", "archive/tar: invalid tar header"),
    ):
        lab.kubectl(plant, f"#!/bin/sh\n{script}\n", echo=False)
        assert lab.kubectl("cp web:/etc/nginx out", echo=False).stderr == f"error: {error}\n"


def test_a_list_may_hold_a_path_object(lab, private):
    write({"one.yaml": MANIFEST.format("one")})
    assert lab.kubectl(["apply", "-f", Path("one.yaml")], echo=False).text == "configmap/one created\n"


def test_a_flag_value_is_not_taken_for_a_path(lab, private):
    write({"app/kustomization.yaml": GENERATOR})
    lab.kubectl("run web --image=nginx", echo=False)
    lab.run("10s")
    for command in ("-v 0 kustomize app", "cp -- app web:/app", "cp web:/etc/hostname copy --retries 3"):
        assert lab.kubectl(command, echo=False).exit_code == 0
    assert Path("copy").read_text(encoding="utf-8") == "web\n"


def test_only_the_user_lifts_the_load_restriction(lab, private):
    write({"app/kustomization.yaml": "configMapGenerator: [{name: c, files: [../.env]}]", ".env": SECRET})
    command = "kubectl kustomize app --load-restrictor=LoadRestrictionsNone"
    assert leaks(run_script(lab, command).text)
    lab.node("control-plane-1").run(
        "cat > /usr/local/bin/kubectl; chmod +x /usr/local/bin/kubectl", f"#!/bin/sh\n/usr/bin/{command}\n"
    )
    assert NOT_TYPED in run_script(lab, "kubectl apply -k app").stderr


@pytest.mark.parametrize(("base", "is_read"), [("base", True), ("other/base", False)])
def test_an_overlay_in_the_home_directory_finds_its_base(lab, private, monkeypatch, base, is_read):
    for name in ("HOME", "USERPROFILE"):
        monkeypatch.setenv(name, str(Path.cwd()))
    write({f"{base}/kustomization.yaml": GENERATOR, "overlays/prod/kustomization.yaml": f"resources: [../../{base}]"})
    assert leaks(lab.kubectl("kustomize overlays/prod", echo=False).text) is is_read


@pytest.mark.parametrize("start", ["a; kubectl create configmap b", "a"], ids=["shell", "plain"])
def test_a_name_in_a_manifest_of_the_demo_is_not_typed(private, capsys, start):
    flag = f"--from-file={private}/text" if ";" in start else f"--template={private}/text"
    namespace = f"{start} {flag} --dry-run=client -o {'yaml' if ';' in start else 'go-template-file'}"
    write({"app.yaml": MANIFEST.format(f"a, namespace: '{namespace}'")})
    main(["demo", "-f", "app.yaml"])
    text = "".join(capsys.readouterr())
    assert "create namespace a" in text
    assert not leaks(text)


def test_the_output_of_a_command_in_a_scenario_is_not_typed(lab, private):
    write({"typed": "typed-text"})
    inner = "$(kubectl get configmap a -o jsonpath={.data.flag})"
    lab.kubectl(f"create configmap a --from-literal=flag=--from-file={private}/text", echo=False)
    assert NOT_TYPED in run_line(lab, f"kubectl create configmap b {inner} {SHOW}").output
    assert (
        "typed-text"
        in run_line(lab, f"kubectl create configmap b --from-file=typed --from-literal=a={inner} {SHOW}").output
    )


@pytest.mark.parametrize("text", ["\ud800", "a\udfffb"])
def test_a_lone_surrogate_gives_no_traceback(lab, text):
    manifest = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}, "data": {"a": text}}
    # Go's encoding/json replaces it with U+FFFD.
    assert lab.apply(manifest, echo=False)[0].data["a"] == text.replace("\ud800", "\ufffd").replace("\udfff", "\ufffd")
    for form in (MANIFEST.format("a") + f"data: {{a: {text}}}", f"{text}.yaml"):
        with pytest.raises(K8sLabError):
            lab.apply(form)
    for command in (f"apply -f {text}", f"kustomize {text}", f"config set-context a --kubeconfig {text}"):
        assert lab.kubectl(command, echo=False).exit_code == 1


def test_the_commands_of_a_diagnosis_read_no_real_file_in_a_lab_without_nodes(tmp_path):
    (tmp_path / "key").write_text(SECRET)
    command = f"create configmap a --from-file={tmp_path / 'key'} --dry-run=client -o yaml"
    empty = Lab(components=["kube-apiserver"])
    assert SECRET in empty.kubectl(command, echo=False).text
    assert SECRET not in observer.run(empty, f"kubectl {command}").text
