"""`python -m lite FOLDER`: builds the site. `k8slab site` and `lite/build` set up its environment."""

from __future__ import annotations

import argparse
import json
import shutil
import subprocess
import sys
from hashlib import sha256
from pathlib import Path

from k8slab.base.i18n.editions import editions
from k8slab.kernel.launch import SETTINGS
from k8slab.kernel.locales import language_pack
from k8slab.widgets.frontend_bundles import BUNDLES
from lite import branding, course, dot_files, https_notice, offline, packages, preview, runtime, stamp, start
from lite.inline import add_script

HERE = Path(__file__).parent
KERNEL = "@jupyterlite/pyodide-kernel-extension:kernel"
#: The site's folder with Python.
PYTHON = "static/pyodide"
#: JupyterLite's pages, and the scripts that each begins with: those with notebooks start a kernel before all else.
PAGES = {"lab": ("fresh", "early"), "notebooks": ("fresh", "early"), "tree": ("fresh",), "edit": ("fresh",)}
#: What the kernel need not install.
THERE = ["micropip", "piplite", "ipykernel", "comm", "pyodide-kernel", "jedi", "ipython"]
#: A learner's own settings count more.
PREFERENCES = {"@jupyterlab/apputils-extension:themes": {"adaptive-theme": True}}
#: The site has no language server, but this plugin would still track each cell's editor for one.
UNUSED_PLUGINS = ["@jupyterlab/notebook-extension:language-server"]
#: localForage's names for IndexedDB, and for the page's memory, which is used if the browser blocks IndexedDB.
STORAGE_DRIVERS = ["asyncStorage", "memoryStorageDriver"]
EXTENSIONS = (SETTINGS / "labextensions", HERE / "extensions")


def main() -> None:
    """Build the site; what was downloaded or compiled before is used again."""
    parser = argparse.ArgumentParser(prog="python -m lite", description="Build the lab that runs in a browser.")
    parser.add_argument("out", type=Path, help="folder for the site; what is in it is replaced")
    parser.add_argument("--cache", type=Path, default=Path(sys.prefix, "lite"), help="folder for downloads")
    parser.add_argument("--course", type=Path, help="a course folder (default: the bundled course)")
    parser.add_argument("--url", default="", help="the public address of the site, for link previews")
    arguments = parser.parse_args()
    build(arguments.out.resolve(), arguments.cache.resolve(), arguments.course, arguments.url)


def build(out: Path, cache: Path, source: Path | None = None, url: str = "") -> None:
    """Build the site of the course in `source` (by default the bundled one) into a folder."""
    work = cache / "work"
    shutil.rmtree(work, ignore_errors=True)
    work.mkdir(parents=True)
    pyodide = runtime.fetch(cache / "npm")
    course.write(work / "course", source)
    # The tour runs bundled lessons, which this course may leave out.
    course.write(work / "tour")
    python = work / "python"
    runtime.assemble(pyodide, archives(pyodide, cache, work), python, course=work / "tour", out=work / "out")
    (work / "jupyter-lite.json").write_text(json.dumps(settings()), encoding="utf-8")
    (work / "jupyter_lite_config.json").write_text(json.dumps(options(out)), encoding="utf-8")
    (work / "overrides.json").write_text(json.dumps(PREFERENCES), encoding="utf-8")
    shutil.rmtree(out, ignore_errors=True)
    command = [sys.executable, "-W", "ignore:install libarchive-c", "-m", "jupyterlite_core", "build"]
    subprocess.run(command, cwd=work, check=True, stdout=subprocess.DEVNULL)
    course.compact_listings(out)
    shutil.copytree(HERE / "embed", out / "static/embed", ignore=shutil.ignore_patterns("__pycache__"))
    shutil.copy(BUNDLES / "site-embed.js", out / "static/embed/stage.js")
    shutil.move(out / "static/embed/k8slab.js", out)
    shutil.copytree(python, out / PYTHON)
    for side in ("page", "worker"):
        shutil.copy(BUNDLES / f"site-drive-{side}.js", out / PYTHON / f"drive-{side}.js")
    add_scripts(out, list(editions(work / "course")))
    branding.write(out, PAGES)
    runtime.finish(out / PYTHON, worker(out))
    start.write(work / "course", out, url)
    preview.write(work / "course", out)
    https_notice.write(out, PAGES, editions(work / "course"))
    dot_files.publish(out, PAGES)
    # Without this file, GitHub Pages leaves out the manual's folders that begin with "_".
    (out / ".nojekyll").touch()
    offline.add_scripts(out, PAGES)
    offline.write_manifest(out, stamp.write(out))


def archives(pyodide: Path, cache: Path, work: Path) -> Path:
    """The packages and the standard library, as bytecode."""
    packages.fetch(cache / "wheels")
    own, source = work / "own", work / "source"
    packages.build_own(own)
    packages.write_wheel("jedi", {}, own)  # the kernel asks for it: 5 MB, which completion does without
    packages.write_wheel("k8slab-profile", packages.profile(), own)
    packages.trim(packages.wheels(cache / "wheels", own), source)
    shutil.copy(pyodide / runtime.LIBRARY, source)
    return compiled(pyodide, source, cache / "bytecode", work)


def compiled(pyodide: Path, source: Path, known: Path, work: Path) -> Path:
    """The archives of a folder with bytecode; what was compiled before is among the known ones, by its digest."""
    program = HERE / "bytecode.py"
    keys = {path.name: sha256(program.read_bytes() + path.read_bytes()).hexdigest() for path in source.iterdir()}
    folders = {"in": work / "in", "out": work / "out"}
    for folder in (*folders.values(), known):
        folder.mkdir(exist_ok=True)
    new = [name for name, key in keys.items() if not (known / key).exists()]
    for name in new:
        shutil.copy(source / name, folders["in"])
    if new:
        runtime.run_inside(pyodide, program, **folders)
    for name in new:
        shutil.copy(folders["out"] / name, known / keys[name])
    for name, key in keys.items():
        shutil.copy(known / key, folders["out"] / name)
    return folders["out"]


def worker(out: Path) -> str:
    """The address of JupyterLite's script for the kernel's worker, as seen from the folder with Python."""
    (found,) = (out / "extensions" / KERNEL.partition(":")[0]).rglob("comlink.worker.*.js")
    return f"../../{found.relative_to(out).as_posix()}"


def add_scripts(out: Path, languages: list[str]) -> None:
    """Put our own scripts before all others of JupyterLite's pages. `languages` are those besides English."""
    locales = json.dumps({code: language_pack(code) for code in languages})
    language = (HERE / "python/language.js").read_text("utf-8").replace("@locales@", locales)
    for app, names in PAGES.items():
        scripts = "".join((HERE / f"python/{name}.js").read_text("utf-8") for name in names)
        page = out / app / "index.html"
        # The first script element of the page holds its settings.
        text = page.read_text("utf-8").replace("</script>", f"</script>\n<script>\n{language}</script>", 1)
        page.write_text(text.replace("<head>", f"<head>\n<script>\n{scripts}</script>", 1), "utf-8")
        add_script(page, "site-storage-fallback")


def settings() -> dict[str, object]:
    """What the page reads when it is opened."""
    kernel = {
        "disablePyPIFallback": True,
        "pyodideUrl": f"./{PYTHON}/pyodide.js?v={stamp.MARK}",
        "loadPyodideOptions": {"packages": THERE},
    }
    page = {
        "appName": branding.NAME,
        "disabledExtensions": [*branding.DISABLED_PLUGINS, *UNUSED_PLUGINS],
        "defaultKernelName": "k8slab",
        "exposeAppInBrowser": "true",
        "litePluginSettings": {KERNEL: kernel},
        "enableMemoryStorage": True,
        **{f"{kind}StorageDrivers": STORAGE_DRIVERS for kind in ("contents", "settings", "workspaces")},
    }
    return {"jupyter-lite-schema-version": 0, "jupyter-config-data": page}


def options(out: Path) -> dict[str, object]:
    """What the build is told."""
    return {
        "LiteBuildConfig": {
            "output_dir": str(out),
            "contents": ["course"],
            "apps": list(PAGES),
            "no_sourcemaps": True,
        },
        "FederatedExtensionAddon": {"extra_labextensions_path": [str(folder) for folder in EXTENSIONS]},
        "ContentsManager": {"allow_hidden": True},
    }


if __name__ == "__main__":
    main()
