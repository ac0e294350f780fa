"""The plugin manifest of Ruby, Perl and the compiled languages."""

from k8slab.programs.runtime.plugin import Loader, Plugin, ProcessSpec

load = Loader(__package__)

PLUGIN = Plugin(
    commands=load.commands({"perl": "perl"}),
    packages={
        "perl": load.commands({"perl": "perl"}),
        "compiled": load.commands({"compiled.command": "compiled"}),
        "go": load.commands({"compiled.command": "go gofmt=unfollowed"}),
        "gcc": load.commands({"compiled.command": "gcc g++=gcc cc=gcc c++=gcc make=unfollowed"}),
        "jre": load.commands({"compiled.command": "java"}),
        "jdk": load.commands({"compiled.command": "java javac jar=unfollowed jshell=unfollowed"}),
        "maven": load.commands({"compiled.command": "mvn=unfollowed"}),
        "gradle": load.commands({"compiled.command": "gradle=unfollowed"}),
        "rust": load.commands({"compiled.command": "cargo rustc rustup=unfollowed"}),
        "dotnet": load.commands({"compiled.command": "dotnet"}),
        "ruby": load.commands(
            {"compiled.command": "gem=unfollowed bundle=unfollowed rake=unfollowed", "irb": "irb", "ruby": "ruby"}
        ),
    },
    package_aliases={
        "golang": "go",
        "golang-go": "go",
        "g++": "gcc",
        "make": "gcc",
        "build-essential": "gcc",
        "build-base": "gcc",
        "default-jdk": "jdk",
        "default-jdk-headless": "jdk",
        "default-jre": "jre",
        "cargo": "rust",
        "default-jre-headless": "jre",
        "rustc": "rust",
    },
    image_packages={
        "golang": ("full", "go", "gcc"),
        "openjdk": ("debian", "jdk"),
        "eclipse-temurin": ("debian", "jdk"),
        "amazoncorretto": ("debian", "jdk"),
        "maven": ("debian", "jdk", "maven", "curl", "git"),
        "gradle": ("debian", "jdk", "gradle", "curl", "git"),
        "rust": ("full", "rust", "gcc"),
        "gcc": ("full", "gcc"),
        "ruby": ("full", "ruby"),
    },
    processes={"java": ProcessSpec(runs_source=load("compiled:brings_source"))},
)
