"""Commands that depend on the platform. Each function runs in an empty folder, and prints only portable text."""

import contextlib
import io
import json
import shutil
import signal
import socket
import threading
from pathlib import Path

from k8slab.cli import main

ROOT = Path(__file__).parents[2]


def k8slab(*arguments, expected=0):
    """Run a command that must exit with the expected code, and return its output."""
    with contextlib.redirect_stdout(io.StringIO()) as output, contextlib.redirect_stderr(io.StringIO()) as errors:
        code = main([str(one) for one in arguments])
    assert code == expected, output.getvalue() + errors.getvalue()
    return output.getvalue()


def doctor():
    print(k8slab("doctor").splitlines()[-1])


def demo():
    print(k8slab("demo"))


def chaos():
    """Test a single replica, which loses requests when its Pod is deleted."""
    manifests = """
    - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "nginx:1.29"}]}}
    """
    Path("web.yaml").write_text(f"apiVersion: v1\nkind: List\nitems:{manifests}", newline="\r\n")
    print(k8slab("chaos", "-f", "web.yaml", "--experiments", "delete-pod", "--html", "web.html", expected=1))


def files():
    """Use real files by this platform's relative and absolute paths, and save a lab."""
    from k8slab import Lab

    contents = {
        "base/kustomization.yaml": "resources: [objects/a.yaml]",
        "base/objects/a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {text: 你好}\n",
        "my overlays/prod/kustomization.yaml": "resources: [../../base]\nnamePrefix: prod-",
    }
    for name, text in contents.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text, encoding="utf-8")
    lab = Lab(workers=1)
    for form in (Path, Path.absolute, lambda path: path.absolute().as_posix()):
        manifest, overlay = form(Path("base/objects/a.yaml")), form(Path("my overlays/prod"))
        lab.apply(str(manifest))
        for shell in ("", " && true"):
            lab.kubectl(f"create -k '{overlay}' --dry-run=client -o yaml{shell}")
            lab.kubectl(f"create -Rf '{form(Path('base/objects'))}' --dry-run=client{shell}")
            lab.kubectl(f"create configmap c --from-file='{manifest}' --dry-run=client -o name{shell}")
    lab.save("saved.k8slab")
    print(Lab.load("saved.k8slab").get("configmap/a").data["text"])


def serve():
    """Serve a cluster, import it through its kubeconfig, which has embedded certificates, and press Ctrl-C."""
    from k8slab import Lab
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.engine.serve import command

    def connect():
        try:
            with contextlib.redirect_stdout(io.StringIO()):
                twin = Lab.from_cluster("kubeconfig")
            twin.kubectl("get nodes -o name")
            print("A second server on the same port:", second_server())
        finally:
            # Windows runs the handler of Ctrl-C on another thread too.
            signal.raise_signal(signal.SIGINT)

    def second_server():
        from k8slab.engine.serve.server import ServeError, Server

        try:
            Server(Cluster(workers=1), port=port).stop()
        except ServeError:
            return "ServeError"
        return "no error"

    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    Path("policy.yaml").write_text("{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}")
    options = {"kubeconfig": "kubeconfig", "audit_log_path": "audit.log", "audit_policy_file": "policy.yaml"}
    client = threading.Thread(target=connect)
    code = command.serve(Cluster(workers=1), lambda line: "Ctrl-C" in line and client.start(), port=port, **options)
    client.join()
    print("Exit code", code, "with an audit log of", json.loads(Path("audit.log").read_text().splitlines()[0])["kind"])


def course_check():
    k8slab("course", "new", "mine")
    print(k8slab("course", "check", "mine"))


def course_import():
    k8slab("course", "new", "mine")
    Path("pods.md").write_text("# Pods 你好\n\n```sh\nkubectl get pods\n```\n", encoding="utf-8", newline="\r\n")
    k8slab("course", "import", "pods.md", "--course", "mine", "--name", "imported")
    (lesson,) = Path("mine").rglob("imported.ipynb")
    print([cell["source"] for cell in json.loads(lesson.read_text(encoding="utf-8"))["cells"]])


def exercise_check():
    print(k8slab("exercise", "check", ROOT / "exercises/find-the-leader", "--rubrics", ROOT / "grading"))


def grade():
    """Grade a reference solution whose controller the hidden checks call, and one whose checks replay the journal."""
    Path("submissions").mkdir()
    for name in ("open-doors", "quota"):
        shutil.copyfile(ROOT / "exercises" / name / "exercise.ipynb", f"submissions/{name}.ipynb")
    sources = "--exercises", ROOT / "exercises", "--rubrics", ROOT / "grading"
    k8slab("grade", "submissions", "--out", "grades", "--any-exercise", "--trust", *sources)
    print(Path("grades/grades.csv").read_text(encoding="utf-8-sig"))


def export():
    """Record a demo that reads a file by its absolute path, and export it in each format."""
    from k8slab import Lab

    Path("my pod.yaml").write_text(
        "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: a, image: nginx}]}\n",
        newline="\r\n",
    )
    lab = Lab(workers=1)
    lab.kubectl(["apply", "-f", str(Path("my pod.yaml").resolve())], echo=False)
    lab.run("10s")
    print(lab.export("demo.yaml").read_text(encoding="utf-8"))
    for suffix in ("html", "png", "gif", "mp4"):
        k8slab("export", "demo.yaml", "-o", f"demo.{suffix}")
        print(Path(f"demo.{suffix}").read_bytes()[:8])


COMMANDS = {
    one.__name__.replace("_", "-"): one
    for one in (doctor, demo, chaos, files, serve, course_check, course_import, exercise_check, grade, export)
}
