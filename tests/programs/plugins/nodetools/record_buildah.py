"""Record what buildah makes of `buildah_cases.yaml`: `python -m tests.programs.plugins.nodetools.record_buildah`.

It needs root, Debian's buildah and busybox-static, and no registry.
"""

import json
import re
import shlex
import shutil
import subprocess
import tempfile
from pathlib import Path

import yaml

CASES = yaml.safe_load((Path(__file__).parent / "buildah_cases.yaml").read_text(encoding="utf-8"))
RECORDING = Path(__file__).parent / "buildah_recording.json"
BASE = """FROM scratch
COPY busybox /bin/
RUN ["/bin/busybox", "--install", "-s", "/bin"]
RUN mkdir -p /etc && echo root:x:0:0:root:/root:/bin/sh > /etc/passwd && echo root:x:0: > /etc/group
CMD ["sh"]
"""
BUILD = "bud --isolation chroot --layers --pull-never --format docker"


def buildah(folder, line):
    storage = ["--root", f"{folder}/root", "--runroot", f"{folder}/run", "--storage-driver", "vfs"]
    return subprocess.run(
        ["buildah", *storage, *shlex.split(line)], cwd=folder, text=True, capture_output=True, check=False
    )


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(text.encode())


def described(path):
    status = path.lstat()
    text = str(path.readlink()) if path.is_symlink() else "" if path.is_dir() else path.read_text()
    return f"{status.st_mode & 0o7777:o} {status.st_uid}:{status.st_gid} {text}"


def result(folder, options):
    done = buildah(folder, f"{BUILD} {options} -t app:1 app")
    if done.returncode:
        return "fails"
    config = json.loads(buildah(folder, "inspect --type image app:1").stdout)["Docker"]["config"]
    root = Path(buildah(folder, "mount " + buildah(folder, "from --pull-never app:1").stdout).stdout.strip())
    return {
        "config": {
            "entrypoint": config["Entrypoint"] or [], "cmd": config["Cmd"] or [], "user": config["User"],
            "env": dict(each.split("=", 1) for each in config["Env"]), "workdir": config["WorkingDir"],
            "ports": sorted(config.get("ExposedPorts") or ()), "volumes": sorted(config["Volumes"] or ()),
            "labels": {name: text for name, text in config["Labels"].items() if name != "io.buildah.version"},
            "stop_signal": config.get("StopSignal", ""), "healthcheck": config.get("Healthcheck", {}).get("Test", []),
        },
        "files": {f"/{path.relative_to(root)}": described(path) for path in sorted(root.glob("out/**/*"))},
        "cached": re.findall(r"STEP \S+ ((?:RUN|COPY|ADD) .*)\n--> Using cache", done.stdout),
    }  # fmt: skip


def record(builds):
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        write(folder / "base", {"Dockerfile": BASE})
        shutil.copy(shutil.which("busybox"), folder / "base")
        buildah(folder, f"{BUILD} -t docker.io/library/busybox:1.37 base").check_returncode()
        for build in builds:
            write(folder / "app", build.get("files", {}))
            yield result(folder, build.get("options", ""))


if __name__ == "__main__":
    version = subprocess.check_output(["buildah", "--version"], text=True).strip()
    results = {name: list(record(builds)) for name, builds in CASES.items()}
    RECORDING.write_text(json.dumps({"version": version, "results": results}, indent=1) + "\n")
