"""The commands that compile and run programs. For unsupported code they print a notice and exit with 1."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.otherlang.compiled.languages import BY_ENDING, CSHARP, GO, JAVA, RUST, C, Language
from k8slab.programs.plugins.apps.otherlang.compiled.translation import translate
from k8slab.programs.plugins.apps.python.interpreter import run
from k8slab.programs.plugins.apps.python.limits import Unfollowed
from k8slab.programs.plugins.apps.python.session import Session
from k8slab.programs.runtime.filesystem import BINARY, COMPILED
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.versions import TOLD, version_told

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
COMPILING = 400 * MILLISECOND
CLASS_PATH = ("-cp", "-classpath", "--class-path")
JVM_OPTION = re.compile(r"-(?:[XD]|server$|ea$|javaagent:|agentlib:|-add-\w+=|-enable-)")
JVM = Program(ready_after="8s", stop_code=143, memory="180Mi", cpu=10, startup_cpu=1200, grpc=True)
MAIN_RS = 'fn main() {\n    println!("Hello, world!");\n}\n'
PROGRAM_CS = '// See https://aka.ms/new-console-template for more information\nConsole.WriteLine("Hello, World!");\n'
VERSIONS = {"GOLANG_VERSION": "1.24.4", "GCC_VERSION": "14.2.0", "JAVA_VERSION": "21.0.9+10", "RUST_VERSION": "1.85.0"}
"""The versions of Debian's packages, used if the image specifies none."""


def unfollowed(shell: Context, argv: Argv) -> int:
    """Run an installed command of which only the version output is simulated."""
    name = argv[0].rpartition("/")[2]
    known = {told.variable for told in TOLD.get(name, ())} & VERSIONS.keys()
    told = version_told(name, argv, {each: VERSIONS[each] for each in known})
    if told is not None:
        shell.write(*told)
        return 0
    shell.complain(
        not_simulated(f"k8slab: `{' '.join([name, *argv[1:]])[:80]}` is not simulated, so it exits with code 1")
    )
    return 1


def _start(shell: JobContext, python: str, language: Language, words: Argv) -> int:
    return run(Session(shell, words[0], words, not language.held), python)


def _compile(shell: Context, path: str, language: Language) -> str | None:
    """Translate a source file to Python. On failure, print an error and return None."""
    shell.sleep(COMPILING)
    try:
        return translate(str(shell.files[shell.path(path)]), language)
    except Unfollowed as error:
        said = " ".join(str(error).split())
        shell.complain(not_simulated(f"k8slab: `{said}` in {path} is invalid {language.name}, or is not simulated"))
        return None


def _build(shell: Context, source: str, language: Language, target: str, binary: bool = True) -> int:
    python = _compile(shell, source, language)
    if python is None:
        return 1
    path = shell.path(target)
    shell.store(path, f"{BINARY}{COMPILED}\0{language.name}\n{python}")
    if binary:
        shell.describe(path, shell.files.stat(path)._replace(mode=0o755))
    return 0


def _project(shell: Context, place: str, files: dict[str, str]) -> None:
    """Write the files of a new project, creating its directory if needed."""
    for name, text in files.items():
        path = shell.path(f"{place}/{name}")
        folder = path.rpartition("/")[0]
        for above in (folder.rpartition("/")[0], folder):
            if above and not shell.files.is_directory(above):
                shell.store(f"{above}/", "")
        shell.store(path, text)


def compiled(shell: JobContext, argv: Argv) -> int:
    """Run a file that a compiler produced."""
    name, _, python = str(shell.files[shell.path(argv[0])])[len(BINARY) :].partition("\0")[2].partition("\n")
    return _start(shell, python, next(each for each in BY_ENDING.values() if each.name == name), argv)


def _sources(shell: Context, words: Argv, ending: str) -> Argv:
    """Return the source files in the arguments, or those in the given directory."""
    named = [word for word in words if word.endswith(ending)]
    folder = next((word for word in words if not word.startswith("-")), ".")
    if named:
        return named
    return [f"{folder}/{name}" for name in shell.files.names(shell.path(folder).rstrip("/")) if name.endswith(ending)]


def go(shell: JobContext, argv: Argv) -> int:
    """Run `go run FILE`, `go build` or `go mod init`."""
    task, words, target = argv[1:2], argv[2:], ""
    if task == ["mod"] and words[:1] == ["init"] and len(words) == 2:
        version = shell.vars.get("GOLANG_VERSION") or VERSIONS["GOLANG_VERSION"]
        shell.store(shell.path("go.mod"), f"module {words[1]}\n\ngo {version}\n")
        shell.complain(f"go: creating new go.mod: module {words[1]}")
        return 0
    if task not in (["run"], ["build"]):
        return unfollowed(shell, argv)
    if words[:1] == ["-o"] and len(words) > 1:
        target, words = words[1], words[2:]
    sources = _sources(shell, words, ".go")
    if len(sources) != 1 or (words and words[0].startswith("-")):
        if sources:
            return unfollowed(shell, argv)
        shell.complain(f"no Go files in {shell.path('.').rstrip('/') or '/'}")
        return 1
    if shell.path(sources[0]) not in shell.files:
        shell.complain(f"stat {sources[0]}: no such file or directory")
        return 1
    if task == ["build"]:
        module = re.match(r"module\s+(\S+)", str(shell.files.get(shell.path("go.mod"), "")))
        usual = module[1].rpartition("/")[2] if module and not words else sources[0].rpartition("/")[2][:-3]
        return _build(shell, sources[0], GO, target or usual)
    python = _compile(shell, sources[0], GO)
    if python is None:
        return 1
    code = _start(shell, python, GO, [sources[0], *words[1:]])
    if code:
        shell.complain(f"exit status {code}")
    return int(code != 0)


def java(shell: JobContext, argv: Argv) -> int:
    """Run `java FILE.java`, or `java CLASS` for a class that `javac` compiled. A placeholder runs for other code."""
    words, classes = argv[1:], shell.vars.get("CLASSPATH", ".")
    while len(words) > 1 and (words[0] in CLASS_PATH or JVM_OPTION.match(words[0])):
        classes, words = (words[1], words[2:]) if words[0] in CLASS_PATH else (classes, words[1:])
    if words[:1] == ["-jar"] and len(words) > 1:
        if shell.path(words[1]) in shell.files:
            return _placeholder(shell, words[1], argv)
        shell.complain(f"Error: Unable to access jarfile {words[1]}")
        return 1
    if not words or words[0].startswith("-"):
        return unfollowed(shell, argv)
    if words[0].endswith(".java"):
        if shell.path(words[0]) not in shell.files:
            shell.complain(f"error: file not found: {words[0]}")
            return 1
        python = _compile(shell, words[0], JAVA)
        return 1 if python is None else _start(shell, python, JAVA, words)
    for entry in map(shell.path, classes.split(":")):
        path = f"{entry.rstrip('/')}/{words[0].replace('.', '/')}.class"
        if str(shell.files.get(path, "")).startswith(f"{BINARY}{COMPILED}"):
            return compiled(shell, [path, *words[1:]])
        has_jars = entry.endswith("/*") and shell.files.names(entry[:-2])
        if path in shell.files or has_jars or (entry.endswith(".jar") and entry in shell.files):
            return _placeholder(shell, words[0], argv)
    shell.complain(
        f"Error: Could not find or load main class {words[0]}\nCaused by: java.lang.ClassNotFoundException: {words[0]}"
    )
    return 1


def _placeholder(shell: JobContext, name: str, argv: Argv) -> int:
    """Run a placeholder server instead of Java bytecode."""
    shell.complain(
        not_simulated(
            f"k8slab: running bytecode with java is not simulated: a placeholder server runs instead of {name}",
            "placeholder",
        )
    )
    shell.emit("serve", JVM, argv)
    shell.block()
    return 0


def javac(shell: Context, argv: Argv) -> int:
    """Run `javac [-d FOLDER] FILE.java`."""
    words, folder = argv[1:], ""
    if len(words) > 1 and words[0] == "-d":
        folder, words = words[1], words[2:]
    if len(words) != 1 or words[0].startswith("-"):
        return unfollowed(shell, argv)
    if shell.path(words[0]) not in shell.files:
        shell.complain(f"error: file not found: {words[0]}\nUsage: javac <options> <source files>")
        return 2
    name = re.search(r"\bclass\s+(\w+)", str(shell.files[shell.path(words[0])]))
    place, file = folder or words[0].rpartition("/")[0] or ".", words[0].rpartition("/")[2]
    if name and re.search(r"\bpublic\s+(final\s+)?class\b", name.string) and file != f"{name[1]}.java":
        shell.complain(f"{file}: error: class {name[1]} is public, should be declared in a file named {name[1]}.java")
        return 1
    return _build(shell, words[0], JAVA, f"{place}/{name[1] if name else 'Main'}.class", binary=False)


def gcc(shell: Context, argv: Argv) -> int:
    """Run `gcc [-o PROGRAM] FILE.c` or `g++`."""
    words, target = [word for word in argv[1:] if not re.match(r"-(W|O|g|std=)", word)], "a.out"
    if "-o" in words[:-1]:
        at = words.index("-o")
        target = words[at + 1]
        del words[at : at + 2]
    name = argv[0].rpartition("/")[2]
    if not words:
        shell.complain(f"{name}: fatal error: no input files\ncompilation terminated.")
        return 1
    if len(words) > 1 or words[0].startswith("-"):
        return unfollowed(shell, argv)
    if shell.path(words[0]) not in shell.files:
        shell.complain(
            f"{name}: error: {words[0]}: No such file or directory\n{name}: fatal error: no input files\n"
            "compilation terminated."
        )
        return 1
    return _build(shell, words[0], C, target)


def rustc(shell: Context, argv: Argv) -> int:
    """Run `rustc [-o PROGRAM] FILE.rs`."""
    words, target = argv[1:], ""
    if "-o" in words[:-1]:
        at = words.index("-o")
        target = words[at + 1]
        del words[at : at + 2]
    if len(words) != 1 or words[0].startswith("-"):
        return unfollowed(shell, argv)
    if shell.path(words[0]) not in shell.files:
        shell.complain(f"error: couldn't read `{words[0]}`: No such file or directory (os error 2)")
        return 1
    return _build(shell, words[0], RUST, target or words[0].rpartition("/")[2].removesuffix(".rs"))


def cargo(shell: JobContext, argv: Argv) -> int:
    """Run `cargo new NAME` or `cargo run`."""
    if argv[1:2] == ["new"] and len(argv) == 3:
        name = argv[2]
        package = f'[package]\nname = "{name}"\nversion = "0.1.0"\nedition = "2024"\n\n[dependencies]\n'
        if shell.files.is_directory(shell.path(name)):
            shell.complain(f"error: destination `{shell.path(name)}` already exists")
            return 101
        _project(shell, name, {"Cargo.toml": package, "src/main.rs": MAIN_RS})
        shell.complain(f"    Creating binary (application) `{name}` package")
        return 0
    if argv[1:] not in (["run"], ["run", "-q"], ["run", "--quiet"]):
        return unfollowed(shell, argv)
    if shell.path("Cargo.toml") not in shell.files:
        place = shell.path(".").rstrip("/") or "/"
        shell.complain(f"error: could not find `Cargo.toml` in `{place}` or any parent directory")
        return 101
    if shell.path("src/main.rs") not in shell.files:
        return unfollowed(shell, argv)
    python = _compile(shell, "src/main.rs", RUST)
    return 1 if python is None else _start(shell, python, RUST, ["src/main.rs"])


def dotnet(shell: JobContext, argv: Argv) -> int:
    """Run `dotnet new console` or `dotnet run`."""
    if argv[1:3] == ["new", "console"] and (len(argv) == 3 or (len(argv) == 5 and argv[3] in ("-o", "-n"))):
        place = argv[4] if len(argv) == 5 else "."
        name = shell.path(place).rstrip("/").rpartition("/")[2] or "app"
        project = '<Project Sdk="Microsoft.NET.Sdk">\n\n  <PropertyGroup>\n    <OutputType>Exe</OutputType>\n'
        project += "  </PropertyGroup>\n\n</Project>\n"
        _project(shell, place, {f"{name}.csproj": project, "Program.cs": PROGRAM_CS})
        shell.write('The template "Console App" was created successfully.\n')
        return 0
    if argv[1:] != ["run"]:
        return unfollowed(shell, argv)
    names = shell.files.names(shell.path(".").rstrip("/"))
    if not any(name.endswith(".csproj") for name in names):
        place = shell.path(".").rstrip("/") or "/"
        shell.complain(
            f"Couldn't find a project to run. Ensure a project exists in {place}, or pass the path to the project "
            "using --project."
        )
        return 1
    sources = [name for name in names if name.endswith(".cs")]
    if len(sources) != 1:
        return unfollowed(shell, argv)
    python = _compile(shell, sources[0], CSHARP)
    return 1 if python is None else _start(shell, python, CSHARP, sources)
