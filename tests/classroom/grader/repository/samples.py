"""Repositories for the exercise "Run a task once"."""

import gzip
import io
import tarfile
import zipfile

JOB = """apiVersion: batch/v1
kind: Job
metadata:
  name: report
spec:
  template:
    spec:
      restartPolicy: OnFailure
      containers:
      - name: report
        image: report:1.0
"""
POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: report}\nspec: {containers: [{name: a, image: 'report:1.0'}]}\n"
#: YAML that a project has beside its manifests.
OTHER = {
    ".github/workflows/ci.yml": "jobs:\n  a:\n    steps:\n    - run: |\n        apiVersion: v1\n        kind: Pod\n",
    "compose.yaml": "services:\n  report:\n    image: report:1.0\n",
    "kind.yaml": "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n",
    "grafana/sources.yml": "apiVersion: 1\ndatasources: []\n",
    "node_modules/a/pod.yaml": POD,
    ".git/pod.yaml": POD,
    ".history/k8s/job_1.yaml": POD,
}
KUSTOMIZED = {
    "deploy/base/kustomization.yaml": "resources: [job.yaml]\n",
    "deploy/base/job.yaml": "# The report\n" + JOB.replace("1.0", "0.1"),
    "deploy/prod/kustomization.yaml": "resources: [../base]\nnamePrefix: prod-\npatches: [{path: image.yaml}]\n"
    "secretGenerator: [{name: keys, envs: [.env]}]\n",
    "deploy/prod/image.yaml": "apiVersion: batch/v1\nkind: Job\nmetadata: {name: report}\n"
    "spec: {template: {spec: {containers: [{name: report, image: 'report:1.0'}]}}}\n",
    "deploy/prod/.env": "KEY=1\n",
}
CHART = {
    "helm/report/Chart.yaml": "apiVersion: v2\nname: report\nversion: 0.1.0\n",
    "helm/report/values.yaml": "tag: '1.0'\n",
    "helm/report/templates/job.yaml": "{{/* The report */}}\n" + JOB.replace("1.0", "{{ .Values.tag }}"),
    "helm/report/templates/tests/pod.yaml": POD.replace(
        "{name: report}", "{name: t, annotations: {helm.sh/hook: test}}"
    ),
}


def write(folder, files):
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content if isinstance(content, bytes) else content.encode())
    return folder


def tarred(files):
    with tarfile.open(fileobj=(buffer := io.BytesIO()), mode="w") as archive:
        for name, content in files.items():
            data = content if isinstance(content, bytes) else content.encode()
            info = tarfile.TarInfo(name)
            info.size = len(data)
            archive.addfile(info, io.BytesIO(data))
    return gzip.compress(buffer.getvalue(), mtime=0)


def zipped(files, compression=zipfile.ZIP_STORED):
    with zipfile.ZipFile(buffer := io.BytesIO(), "w", compression) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return buffer.getvalue()


def below(folder, files):
    return {f"{folder}/{name}": content for name, content in files.items()}
