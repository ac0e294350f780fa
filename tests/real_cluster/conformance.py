"""`make conformance`: run the lessons' manifests and kubectl lines on a real control plane and in a lab, and compare.

Both sides have an API server, a controller manager and the lesson's Node objects. Neither has a scheduler or kubelets,
so Pods stay Pending. The real side uses the real kubectl. `differences.yaml` lists the accepted differences.

It then applies the download of "Take it to a real cluster" (`download.py`), which has the name `download`.

    python -m tests.real_cluster.conformance [LESSON ... | download]
"""

import contextlib
import difflib
import json
import re
import shlex
import shutil
import sys
import tempfile
import time
from collections import Counter
from itertools import groupby
from pathlib import Path

from k8slab import Lab
from k8slab.course.checks.prepared import prepare
from k8slab.kernel.cells import is_manifest
from tests.notebooks.lessons import COURSE, NAMES, STAGES, cells, source, tags
from tests.real_cluster import accepted, download
from tests.real_cluster.control_plane import MISSING, VERSION, ControlPlane, eventually

#: Stages need the learner's Python components. Outages need kubelets, traffic and `lab.fork`.
LESSONS = [name for name in NAMES if name not in STAGES and not name.startswith("outage-")]
#: A lesson that differs runs again, up to this many times in all.
RUNS = 3
READS = frozenset("get describe explain auth diff kustomize api-resources api-versions events".split())
WRITES = frozenset(
    "annotate apply autoscale certificate cordon create delete drain expose label patch replace rollout run scale set "
    "taint uncordon".split()
)
#: What needs a kubelet, or would make kubectl or the API server connect to another address.
NOT_RUN = re.compile(
    r"rollout status|\s(-i|-it|-w|--rm|--stdin|--watch\S*|--raw|--server|-s|--kubeconfig|--context)(\s|=|$)"
    r"|(\s-f|\s-k|--filename|kustomize)[ =]\S*(://|github)|\$[({\w]|`|<<|&"
    r"|WebhookConfiguration|APIService"
)
CALLS_OUT = re.compile("WebhookConfiguration|APIService|conversionReviewVersions")
SUFFIX = "[bcdfghjklmnpqrstvwxz2456789]"
MASKS = [
    (r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UID"),
    (r"\d{4}-\d\d-\d\dT[\d:.]+Z|\w{3}, \d\d \w{3} \d{4} [\d:]+ \+0000|\d{4}-\d\d-\d\d [\d:.]+ \+0000 UTC", "TIME"),
    (r"(?<![\w.=/-])(\d+[smhd]){1,2}(?= |$)(?! *\n? *(cpu|memory))", "AGE"),
    (rf"(?<=[-= \"]){SUFFIX}{{8,10}}\b", "HASH"),
    (rf"(?<=[-=]){SUFFIX}{{6,7}}\b", "HASH"),
    (rf"(?<=-){SUFFIX}{{5}}\b", "ID"),
    (r" \(x\d+ over \w+\)|\(combined from similar events\): ", ""),  # how often an Event recurs depends on time
    (r"^ca\.crt: +\d+ bytes", "ca.crt: SIZE"),
    (r"(resourceVersion\"?: )\"\d+\"", r"\1VERSION"),
    (r"\b10\.(9[6-9]|10\d|11[01])\.\d+\.\d+\b", "CLUSTER-IP"),
    (r"(?<=[: ])3[0-2]\d{3}\b", "NODE-PORT"),
    (r"/\S*/(LIVE|MERGED)(-\d+)?", r"\1"),
    (r"\d{4}-\d\d-\d\d [\d:.]+ [+-]\d{4}", "TIME"),
    (r"eyJ[\w-]+\.[\w-]+\.[\w-]+", "TOKEN"),
    (r"(?<=\S)[ \t]+", " "),
]


def steps(name):
    """Yield ("lab", workers, objects), ("file", path, text) or ("kubectl", line, input) for each step."""
    for cell in cells(name):
        text = source(cell)
        if cell["cell_type"] != "code":
            text = text.split("```")[1] if "terminal" in tags(cell) else ""
        if found := re.match(r"%%writefile (\S+)\n", text):
            yield "file", found[1], text[found.end() :]
        elif is_manifest(text):
            yield "kubectl", "kubectl apply -f -", text
        else:
            for line in text.replace("\\\n", " ").splitlines():
                if line.startswith("lab = Lab("):
                    yield "lab", int(workers[1]) if (workers := re.search(r"workers=(\d)\b", line)) else 3, []
                elif line.startswith("lab = lesson.lab("):
                    yield "lab", *prepared(name)
                elif line.startswith("kubectl "):
                    yield "kubectl", line, ""


def prepared(name):
    """Return the number of workers in a lesson's prepared lab, and the objects that its scenario creates."""
    lab = prepare((COURSE.entry(name).support / "scenario.py").read_text(encoding="utf-8"), 7)
    requests = [entry.data for entry in lab.cluster.journal if entry.kind == "request"]
    created = [each for each in requests if each["verb"] == "create" and not each.get("subresource")]
    objects = [
        each["body"] | {"metadata": each["body"]["metadata"] | {"namespace": each.get("namespace")}} for each in created
    ]
    return sum(node.startswith("worker") for node in lab.cluster.kubelets), [
        obj for obj in objects if not CALLS_OUT.search(json.dumps(obj))
    ]


def parse(line, stdin, folder):
    """Return a line's kubectl commands and the file that it writes, or None if it cannot run here.

    A filter such as `| grep` is left out, so that the whole output is compared.
    """
    if NOT_RUN.search(line) or CALLS_OUT.search(stdin):
        return None
    if any(not (folder / path).exists() for path in re.findall(r"(?:\s-[fk]|kustomize) ([\w./][\w./-]*)", line)):
        return None  # a shell command has written this file
    lexer = shlex.shlex(line, posix=True, punctuation_chars="|>;")
    lexer.whitespace_split = True
    words, commands = list(lexer), [[]]
    target = words.pop() if words[-2:-1] == [">"] and words.pop(-2) else None
    for word in words:
        commands.append([]) if word == "|" else commands[-1].append(word)
    own = [command[1:] for command in commands if command[0] == "kubectl"]
    is_filtered = len(own) < len(commands)
    if ";" in words or ">" in words or (is_filtered and (target or len(own) > 1)):
        return None
    return (own, target) if all(verb(command) in READS | WRITES for command in own) else None


def verb(words):
    return words[2] if words[0] in ("-n", "--namespace") else words[0]


def masked(code, output):
    """Return the lines of a result without IDs and times. They are sorted, because random names decide their order."""
    for pattern, replacement in MASKS:
        output = re.sub(pattern, replacement, output, flags=re.M)
    lines = [line.rstrip() for line in output.splitlines() if line.strip()]
    retried = {line for line in lines if re.search("Error creating: |Created pod: ", line)}
    return [f"exit code {code}", *sorted([*retried, *(line for line in lines if line not in retried)])]


def node(name):
    size = {"cpu": "8", "memory": "16Gi", "pods": "110"}
    role = "node-role.kubernetes.io/control-plane"
    times = dict.fromkeys(("lastHeartbeatTime", "lastTransitionTime"), "2026-01-01T00:00:00Z")
    ready, address = {"type": "Ready", "status": "True", **times}, {"type": "Hostname", "address": name}
    is_worker = name.startswith("worker")
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name, **({} if is_worker else {role: ""})}},
        "spec": {} if is_worker else {"taints": [{"key": role, "effect": "NoSchedule"}]},
        "status": {"capacity": size, "allocatable": size, "conditions": [ready], "addresses": [address]},
    }


class Real:
    """The real side. It is reset by deleting what a lesson has created, which is faster than a restart."""

    def __init__(self, plane):
        self.plane = plane
        eventually(lambda: len(plane.items("/api/v1/configmaps?fieldSelector=metadata.name=kube-root-ca.crt")) == 4)
        self.settle()
        groups = plane.http.get("/apis").json()["groups"]
        roots = ["/api/v1", *(f"/apis/{group['preferredVersion']['groupVersion']}" for group in groups)]
        listed = ((root, each) for root in roots for each in plane.http.get(root).json()["resources"])
        self._resources = [(root, each["name"]) for root, each in listed if {"list", "delete"} <= {*each["verbs"]}]
        self._initial = self._objects()

    def _objects(self):
        found = {}
        for root, plural in self._resources:
            for metadata in (obj["metadata"] for obj in self.plane.items(f"{root}/{plural}")):
                scope = f"/namespaces/{metadata['namespace']}" if "namespace" in metadata else ""
                found[f"{root}{scope}/{plural}/{metadata['name']}"] = metadata
        return found

    def reset(self, nodes):
        eventually(self._is_clean)
        self.plane.admin = self.plane.kubeconfig("kubernetes-admin")
        for each in nodes:
            self.plane.add_node(each)

    def _is_clean(self):
        found = self._objects()
        added = [path for path in found if path not in self._initial and "/kube-system/serviceaccounts/" not in path]
        for path in added:
            self.plane.http.delete(path, params={"gracePeriodSeconds": 0, "propagationPolicy": "Background"})
            if found[path].get("finalizers"):
                self.plane.patch(path, {"metadata": {"finalizers": None}})
            if re.fullmatch("/api/v1/namespaces/[^/]+", path) and not any(f"{path[7:]}/" in each for each in added):
                body = {"metadata": {"name": found[path]["name"]}, "spec": {"finalizers": []}}
                self.plane.http.put(f"{path}/finalize", json=body)
        default = "/api/v1/namespaces/default"
        labels = dict.fromkeys(found[default]["labels"]) | self._initial[default]["labels"]
        self.plane.patch(default, {"metadata": {"labels": labels}})
        return not added

    def settle(self):
        """Wait until the controllers have stopped writing."""
        before, deadline = None, time.monotonic() + 5
        while (now := self.plane.http.get("/api/v1/events?limit=1").json()["metadata"]["resourceVersion"]) != before:
            before = now
            time.sleep(0.25 if time.monotonic() < deadline else 0)

    def run(self, words, stdin):
        done = self.plane.run(words, stdin)
        if verb(words) in WRITES and "admissionpolicy" in done.stdout:
            # The API server reloads its admission policies every second, and no status says when it has.
            time.sleep(2)
        return done.returncode, done.stdout, done.stderr


class Simulated:
    """The lab's side, with the same components."""

    def reset(self, nodes):
        self.lab = Lab(workers=0, control_planes=0, components=["kube-apiserver", "kube-controller-manager"])
        for name in ("node-lifecycle-controller", "node-ipam-controller"):
            self.lab.faults.pause(name)
        for each in nodes:
            self.lab.client.create(each)
            self.lab.patch(f"node/{each['metadata']['name']}", {"spec": {"taints": each["spec"].get("taints")}})

    def settle(self):
        self.lab.run("1s")

    def run(self, words, stdin):
        output = self.lab.kubectl(words, stdin, echo=False)
        return output.exit_code, output.stdout, output.stderr


def result(side, folder, commands, stdin, target):
    with contextlib.chdir(folder):
        for words in commands:
            code, stdin, errors = side.run(words, stdin)
        if target:
            Path(target).write_text(stdin, encoding="utf-8")
    if verb(commands[-1]) in WRITES:
        side.settle()
    return masked(code, stdin + errors)


def explain(line, real, simulated):
    """Return the names of the listed differences that apply to two results, and the lines that none explains."""
    changed = [row for row in list(difflib.unified_diff(real, simulated, n=0))[2:] if not row.startswith("@@")]
    return accepted.explain(line, changed, "lessons")


def compare(name, sides, folders, counts, listed):
    """Run a lesson on both sides, and print each difference that is not listed."""
    for kind, *step in steps(name):
        if kind == "lab":
            for side in sides:
                side.reset([node("control-plane-1"), *(node(f"worker-{n + 1}") for n in range(step[0]))])
                side.settle()
                # A custom resource can be created only after its definition is established.
                for _, group in groupby(step[1], lambda obj: obj["kind"] == "CustomResourceDefinition"):
                    side.run(["create", "-f", "-"], json.dumps({"apiVersion": "v1", "kind": "List", "items": [*group]}))
                    side.settle()
        elif kind == "file":
            for path in (folder / step[0] for folder in folders):
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_text(step[1], encoding="utf-8")
        elif (parsed := parse(*step, folders[0])) is None:
            counts["not run"] += 1
        else:
            (commands, target), (line, stdin) = parsed, step
            # The real controllers may be slow, so a command that only reads gets three tries.
            for attempt in range(3 if verb(commands[-1]) in READS else 1):
                time.sleep(attempt)
                real, simulated = (result(*each, commands, stdin, target) for each in zip(sides, folders, strict=True))
                applied, changed = explain(line, real, simulated)
                if not changed:
                    break
            listed.update(applied)
            is_refused = real[0] != "exit code 0"
            counts["different" if changed else "listed" if applied else "same error" if is_refused else "same"] += 1
            if changed:
                print(f"{name}: {line}   (- real, + lab)", *changed[:30], sep="\n    ", flush=True)


def compare_until_equal(name, sides, root):
    """Return the counts of a lesson's outcomes and listed differences, from its first run without another difference.

    The real control plane is not deterministic: a controller may warn because of a stale cache, or a CronJob's minute
    may begin between two commands. A fault of the lab shows in every run.
    """
    for run in range(RUNS):
        folders = [Path(root, name, str(run), side) for side in ("real", "lab")]
        for folder in folders:
            folder.mkdir(parents=True)
            if (support := COURSE.entry(name).support).exists():
                shutil.copytree(support, folder / "support" / name)
        counts, listed = Counter(), Counter()
        compare(name, sides, folders, counts, listed)
        print(f"{name}: {', '.join(f'{count} {outcome}' for outcome, count in counts.items())}", flush=True)
        if not counts["different"]:
            break
    return counts, listed


def main(names):
    if MISSING:
        return MISSING
    lessons = [name for name in names if name != "download"]
    status = compare_lessons(lessons) if lessons or not names else 0
    if "download" in names or not names:
        with tempfile.TemporaryDirectory() as root:
            print(download.apply_download(Path(root), node("worker-1")))
    return status


def compare_lessons(names):
    counts, listed = Counter(), Counter()
    with tempfile.TemporaryDirectory() as root, ControlPlane(root, scheduler=False) as plane:
        sides = (Real(plane), Simulated())
        for name in names or LESSONS:
            found, applied = compare_until_equal(name, sides, root)
            counts += found
            listed += applied
    for name, count in listed.items():
        print(f"{count:4} × {name}: {accepted.DIFFERENCES[name].reason}")
    print(
        f"Compared {counts.total() - counts['not run']} commands of {len(names or LESSONS)} lessons with v{VERSION}: "
        f"{counts['same']} with the same output, {counts['same error']} with the same error, "
        f"{counts['listed']} with a listed difference, {counts['different']} with another difference. "
        f"Not run: {counts['not run']}."
    )
    return int(bool(counts["different"]))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
