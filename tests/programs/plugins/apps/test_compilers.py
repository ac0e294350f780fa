"""Compilers in containers: short programs print what the real ones print, all others are refused."""

import shutil
import subprocess

import pytest

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.otherlang.compiled.command import gcc, go, java, javac, rustc
from k8slab.programs.runtime.packages import commands_of, packages_of
from k8slab.programs.shell import Shell, parse
from tests.programs.runtime.sandbox import Sandbox

GO = 'package main\n\nimport (\n\t"fmt"\n)\n\n// says it\'s here\nfunc main() {\n%s\n}\n'
JAVA = "import java.util.*;\npublic class Hello {\n  public static void main(String[] args) {\n%s\n  }\n}\n"
C = "#include <stdio.h>\n#include <stdlib.h>\nint main(void) {\n%s\n}\n"
RUST = "fn main() {\n%s\n}\n"


def ran(source, path, script, *packages):
    """What a script prints beside a source file, and how it ends."""
    commands = commands_of(packages_of("mine", ("debian", *packages)))
    shell = Shell({"PATH": "/usr/bin:/bin"}, {path: source}, 60 * SECOND, commands=commands)
    outcome = shell.run(parse(script))
    return outcome.code, "".join(line + "\n" for _, kind, line, _ in outcome.effects if kind == "log")


@pytest.mark.parametrize(
    ("body", "said"),
    [
        ('fmt.Println("hello", "world", 3)', "hello world 3\n"),
        ('for i := 0; i < 3; i++ {\n\tfmt.Printf("%d: %s\\n", i, "x")\n}', "0: x\n1: x\n2: x\n"),
        ('n := 4\nif n%2 == 0 && n > 3 {\n\tfmt.Println("even")\n} else {\n\tfmt.Println("odd")\n}', "even\n"),
        ('fmt.Print("100% {sure}; it\'s // so\\n")', "100% {sure}; it's // so\n"),
    ],
)
def test_go(body, said):
    assert ran(GO % body, "/src/main.go", "go run /src/main.go", "go") == (0, said)
    assert ran(GO % body, "/main.go", "go build -o /tmp/app main.go && /tmp/app", "go") == (0, said)


def test_go_tells_the_exit_code():
    assert ran(GO.replace("fmt", "os") % "os.Exit(3)", "/a.go", "go run a.go", "go") == (1, "exit status 3\n")


PROGRAMS = {
    "Hello.java": (
        JAVA,
        [
            'System.out.println("hello");',
            'String s = "a"; int n = 2; s += n; System.out.println(n + n + s + n + n * 2); System.out.println();',
            'int n = 3; System.out.println("n is " + n + "!"); System.out.printf("%d%% of %s%n", n, "all");',
            'for (int i = 1; i <= 5; i++) { if (i % 3 == 0) { System.out.println("Fizz"); } else '
            "{ System.out.println(i); } } System.exit(4);",
        ],
    ),
    "a.c": (
        C,
        [
            'printf("hello\\n"); return 0;',
            'int n = -7; printf("%d %s %03d\\n", n % 4, "x", 5); puts("%d"); return 3;',
            'for (int i = 0; i < 3; i++) { printf("%d;", i * 2 - 1); } /* done */ exit(2);',
        ],
    ),
    "a.rs": (
        RUST,
        [
            'println!("Hello, world!");',
            'let name = "you"; let n = 2; println!("{{{}}} {name} {0}", n); std::process::exit(5);',
            'for i in 0..=2 { print!("{i} "); } println!();',
        ],
    ),
}
CASES = [(name, form % body) for name, (form, bodies) in PROGRAMS.items() for body in bodies]
COMPILE = {"java": "javac Hello.java && java -cp . Hello", "c": "gcc a.c && ./a.out", "rs": "rustc a.rs && ./a"}


@pytest.mark.thorough(keep_every=5)
@pytest.mark.parametrize(("name", "source"), CASES)
def test_programs_do_what_they_do_in_reality(name, source, tmp_path):
    script = COMPILE[name.rpartition(".")[2]]
    if shutil.which(script.split()[0]) is None:
        pytest.skip("the compiler is not installed")
    (tmp_path / name).write_text(source)
    real = subprocess.run(["sh", "-c", script], capture_output=True, text=True, cwd=tmp_path, check=False)
    code, output = ran(source, f"/{name}", script, "jdk", "gcc", "rust")
    assert (code, output.splitlines()) == (real.returncode, real.stdout.splitlines()), real.stderr


@pytest.mark.parametrize(
    ("command", "name", "source"),
    [
        (go, "a.go", GO % 'http.ListenAndServe(":80", nil)'),
        (go, "a.go", GO % "fmt.Println(7 / 2)"),
        (go, "a.go", GO % 'fmt.Println("x")' + "func init() { os.Exit(2) }\n"),
        (javac, "Hello.java", JAVA % "System.out.println(7 / 2);"),
        (gcc, "a.c", C % 'int a = 1; if (a == 1) { int a = 2; } printf("%d", a);'),
        (gcc, "a.c", C % 'int i = 9; for (int i = 0; i < 3; i++) { puts("x"); } printf("%d", i);'),
        (gcc, "a.c", C % 'printf("%f", 1.5);'),
        (gcc, "a.c", C % 'printf("%d %d", 1);'),
        (rustc, "a.rs", RUST % 'println!("{:?}", vec![1]);'),
    ],
)
def test_what_is_not_followed_is_said_and_fails(command, name, source):
    words = [command.__name__, *(["run"] if command is go else []), name]
    code, output = Sandbox({f"/{name}": source}).run(command, *words)
    assert code == 1 and output.startswith("k8slab: `") and "or is not simulated" in output


@pytest.mark.parametrize("line", ["go test ./...", "mvn package", "make", "cargo test", "dotnet test", "gem list"])
def test_tools_that_are_there_never_succeed_in_silence(line):
    code, output = ran("", "/x", line, "go", "gcc", "maven", "rust", "dotnet", "ruby")
    assert code == 1 and f"`{line}` is not simulated" in output


def test_new_projects_run():
    hello = (0, "    Creating binary (application) `hi` package\nHello, world!\n")
    assert ran("", "/x", "cargo new hi && cd hi && cargo run", "rust") == hello
    code, output = ran("", "/x", "dotnet new console -o hi && cd hi && dotnet run", "dotnet")
    assert (code, output.splitlines()[-1]) == (0, "Hello, World!")


@pytest.mark.parametrize("line", ["java -Xmx64m -jar nothing.jar", "java -Da=b -cp lib.jar:. com.example.Main"])
def test_java_fails_without_its_code_as_in_reality(line, tmp_path):
    if shutil.which("java") is None:
        pytest.skip("java is not installed")
    real = subprocess.run(line.split(), capture_output=True, text=True, cwd=tmp_path, check=False)
    assert ran("", "/other", line, "jdk") == (real.returncode, real.stderr)


@pytest.mark.parametrize("line", ["java -jar app.jar", "java -cp app.jar Main"])
def test_a_placeholder_runs_instead_of_a_jar(line):
    code, output = Sandbox({"/app.jar": "PK"}).run(java, *line.split())
    assert code is None and output.startswith("k8slab: running bytecode with java is not simulated")
