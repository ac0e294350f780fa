"""Version output of programs that are not simulated otherwise: `java -version`, `go version`.

Images store their version in an environment variable, so the output matches the image's tag.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.registry import plugins


class Told(NamedTuple):
    """The version output of one program, and the arguments that request it.

    Args:
        words: the arguments that request the version.
        variable: the image's environment variable that holds the version; "" to use the image's tag.
        text: the output, with `{}` for the version.
        fd: the output stream: 1 is standard output, 2 is standard error.
    """

    words: tuple[str, ...]
    variable: str
    text: str
    fd: int = 1


_APACHE = "Server version: Apache/{{}} ({})\nServer built:   {}\n"
_JAVA = (
    "openjdk {0} 2025-10-21 LTS\nOpenJDK Runtime Environment Temurin-{1} (build {1}-LTS)\n"
    "OpenJDK 64-Bit Server VM Temurin-{1} (build {1}-LTS, mixed mode, sharing)\n"
)
_JENKINS_JAVA = _JAVA.format('version "21.0.9"', "21.0.9+10")
_MYSQL = "/usr/sbin/mysqld  Ver {2} for Linux on x86_64 (MySQL Community Server - GPL)\n"
_GRADLE = "\n" + "-" * 60 + "\nGradle {}\n" + "-" * 60 + "\n\nLauncher JVM:  21.0.9 (Eclipse Adoptium 21.0.9+10-LTS)\n"
_HELM = (
    'version.BuildInfo{{Version:"v{}", GitCommit:"8766e718a0119851f10ddbe4577593a45fadf544", '
    'GitTreeState:"clean", GoVersion:"go1.24.9"}}\n'
)
_MAVEN = "Apache Maven {}\nMaven home: /usr/share/maven\nJava version: 21.0.9, vendor: Eclipse Adoptium\n"
_TRAEFIK = "Version:      {}\nCodename:     ramequin\nGo version:   go1.25.4\nOS/Arch:      linux/amd64\n"
_ETCD = "etcd Version: {}\nGit SHA: d2809cf\nGo Version: go1.24.10\nGo OS/Arch: linux/amd64\n"
_APACHE_MODULES = "Compiled in modules:\n  core.c\n  mod_so.c\n  http_core.c\n"
_APACHE_LOADED = "Loaded Modules:\n" + "".join(
    f" {name}_module ({'static' if name in ('core', 'so', 'http') else 'shared'})\n"
    for name in (
        "core so http mpm_event authn_file authn_core authz_host authz_groupfile authz_user authz_core access_compat "
        "auth_basic reqtimeout filter mime log_config env headers setenvif version unixd status autoindex dir alias"
    ).split()
)
_CHECKED = (Told(("-t", "configtest"), "HTTPD_VERSION", "Syntax OK\n", 2),)
_HTTPD = Told(("-v",), "HTTPD_VERSION", _APACHE.format("Unix", "Dec  8 2025 23:05:28"))
TOLD: dict[str, tuple[Told, ...]] = {
    "aws": (Told(("--version",), "AWSCLI_VERSION", "aws-cli/{} Python/3.13.9 Linux/6.1.0 docker/x86_64.amzn.2023\n"),),
    "etcd": (Told(("--version",), "", _ETCD),),
    **dict.fromkeys(
        "kube-apiserver kube-controller-manager kube-scheduler kube-proxy".split(),
        (Told(("--version",), "", "Kubernetes v{}\n"),),
    ),
    "dotnet": (Told(("--version",), "DOTNET_SDK_VERSION", "{}\n"),),
    "gcc": (Told(("--version",), "GCC_VERSION", "gcc (GCC) {}\nCopyright (C) 2025 Free Software Foundation, Inc.\n"),),
    "helm": (Told(("version",), "HELM_VERSION", _HELM),),
    "terraform": (Told(("version", "--version", "-v"), "TERRAFORM_VERSION", "Terraform v{}\non linux_amd64\n"),),
    "yq": (Told(("--version", "-V"), "YQ_VERSION", "yq (https://github.com/mikefarah/yq/) version v{}\n"),),
    "apache2": (Told(("-v",), "APACHE_VERSION", _APACHE.format("Debian", "2025-12-05T09:05:19")),),
    "caddy": (Told(("version", "--version"), "CADDY_VERSION", "{}\n"),),
    "cassandra": (Told(("-v",), "CASSANDRA_VERSION", "{}\n"),),
    "cargo": (Told(("--version", "-V"), "RUST_VERSION", "cargo {} (ea2d97820 2025-10-10)\n"),),
    "consul": (Told(("version", "--version"), "CONSUL_VERSION", "Consul v{}\nRevision 1eb42ad1\n"),),
    "go": (Told(("version",), "GOLANG_VERSION", "go version go{} linux/amd64\n"),),
    "gradle": (Told(("-v", "--version"), "GRADLE_VERSION", _GRADLE),),
    "haproxy": (Told(("-v",), "HAPROXY_VERSION", "HAProxy version {} - https://haproxy.org/\n"),),
    "apachectl": (_HTTPD, *_CHECKED),
    "httpd": (_HTTPD, Told(("-l",), "HTTPD_VERSION", _APACHE_MODULES), Told(("-M",), "HTTPD_VERSION", _APACHE_LOADED),
              *_CHECKED),
    "java": (Told(("-version",), "JAVA_VERSION", _JAVA, 2), Told(("--version",), "JAVA_VERSION", _JAVA),
             Told(("-version",), "JENKINS_VERSION", _JENKINS_JAVA, 2)),
    "javac": (Told(("-version", "--version"), "JAVA_VERSION", "javac {2}\n"),),
    "memcached": (Told(("-V", "--version"), "MEMCACHED_VERSION", "memcached {}\n"),),
    "mongod": (Told(("--version",), "MONGO_VERSION", "db version v{}\n"),),
    "mysqld": (Told(("--version", "-V"), "MYSQL_VERSION", _MYSQL),),
    "mvn": (Told(("-v", "--version"), "MAVEN_VERSION", _MAVEN),),
    "nats-server": (Told(("-v", "--version"), "NATS_SERVER", "nats-server: v{}\n"),),
    "postgres": (Told(("--version", "-V"), "PG_VERSION", "postgres (PostgreSQL) {2}\n"),),
    "rustc": (Told(("--version", "-V"), "RUST_VERSION", "rustc {} (ed61e7d7e 2025-11-07)\n"),),
    "traefik": (Told(("version",), "TRAEFIK_VERSION", _TRAEFIK),),
    "vault": (Told(("version", "--version", "-v"), "VAULT_VERSION", "Vault v{} (2af2fe3d9), built "
    "2025-10-22T17:34:41Z\n"),),
    "rabbitmqctl": (Told(("version",), "RABBITMQ_VERSION", "{}\n"),),
}  # fmt: skip
"""The version outputs of each program, by program name."""


def version_told(name: str, argv: list[str], env: Mapping[str, str], image: str = "") -> tuple[str, int] | None:
    """Return a program's version output and file descriptor, or None if `argv` does not ask for it.

    >>> version_told("go", ["go", "version"], {"GOLANG_VERSION": "1.25.5"})
    ('go version go1.25.5 linux/amd64\\n', 1)
    >>> version_told("httpd", ["httpd", "-M"], {"HTTPD_VERSION": "2.4.66"})[0].splitlines()[1:5:3]
    [' core_module (static)', ' mpm_event_module (shared)']
    """
    if name == "go" and argv[1:2] == ["env"] and env.get("GOLANG_VERSION"):
        return _go_settings([word for word in argv[2:] if not word.startswith("-")], env), 1
    if len(argv) != 2:
        return None
    for help_of in plugins().help_texts.values() if argv[1] in ("-h", "--help") else ():
        if text := help_of(name):
            return text, 1
    for told in TOLD.get(name, ()):
        tag = Origin(image).tag.removeprefix("v").partition("-")[0]
        version = env.get(told.variable) if told.variable else tag if tag[:1].isdigit() else ""
        if argv[1] in told.words and version:
            release = version.removeprefix("jdk-").removeprefix("jdk")
            plain = release.partition("+")[0].partition("-")[0]
            # Java prints the word `version` and quotes on standard error, but neither on standard output.
            first = f'version "{plain}"' if told.fd == 2 else plain
            java = told.variable == "JAVA_VERSION"
            return told.text.format(first if java else version, release, plain), told.fd
    return None


def _go_settings(names: list[str], env: Mapping[str, str]) -> str:
    """Return the output of `go env`.

    With names, print one value per line (empty if unknown); without, print all settings as shell assignments.
    """
    home = env.get("HOME") or "/root"
    path = env.get("GOPATH") or f"{home}/go"
    usual = {
        "GO111MODULE": "", "GOARCH": "amd64", "GOBIN": "", "GOCACHE": f"{home}/.cache/go-build",
        "GOENV": f"{home}/.config/go/env", "GOFLAGS": "", "GOHOSTARCH": "amd64", "GOHOSTOS": "linux",
        "GOMODCACHE": f"{path}/pkg/mod", "GOOS": "linux", "GOPATH": path, "GOPRIVATE": "", "GOROOT": "/usr/local/go",
        "GOTOOLCHAIN": "auto", "GOVERSION": f"go{env['GOLANG_VERSION']}",
    }  # fmt: skip
    found = {name: env.get(name) or value for name, value in usual.items()}
    if names:
        return "".join(found.get(name, "") + "\n" for name in names)
    return "".join(f"{name}='{value}'\n" for name, value in found.items())
