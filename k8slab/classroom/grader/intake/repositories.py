"""Recognition of learners' repositories, and of the logins in their names."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence

from k8slab.classroom.grader.intake.archives import is_archive
from k8slab.classroom.grader.intake.entries import Broken, Entry, Unpacking
from k8slab.classroom.grader.intake.file_names import SETTINGS_FILE, is_notebook, is_yaml, why_no_work, without_branch
from k8slab.classroom.grader.model.submission import Unreadable, read_bytes

ROOT_FILES = frozenset({".git", SETTINGS_FILE})
#: The files that a project has in its top folder, and that the folder of a class rarely has.
_PROJECT_FILES = frozenset({".git", ".github", ".k8s", "dockerfile", "kustomization.yaml", "chart.yaml"})
#: The usual names of a project's folder of manifests, which no learner has.
_MANIFEST_FOLDERS = frozenset({"k8s", "kube", "kubernetes", "manifests", "deploy", "k8s-manifests"})
#: The words in the names of a project's files and folders.
_PROJECT_WORD = re.compile(
    r"(k8s|kube|kubernetes|manifest|ya?ml|txt|src|doc|base|overlay|chart|helm|kustomize|kustomization|docker|compose"
    r"|deploy|deployment|service|svc|ingress|config|configmap|secret|statefulset|daemonset|namespace|(cron)?job|pod"
    r"|pvc?|hpa|pdb|solution|answer|all|main|app|web|api|db|shop|frontend|backend|nginx|redis|mysql|postgres)s?\d*"
)
#: The name of an assignment at the start of a repository's name, such as `hw1-` or `cs101-k8s-lab-2-`.
_ASSIGNMENT = re.compile(
    r"([a-z]{2,4}-?\d{3,4}-)?((k8s|kubernetes)-)?"
    r"((hw|homework|assignment|exercise|lab|task|project|week|sheet|pset|ex)[-_]?\d{1,2}[a-z]?-"
    r"|(hw|homework|assignment|exercise|(final-)?project)-|(?<=s-)(lab-)?)",
    re.IGNORECASE,
)
#: The topics that may follow it. A login may begin with a word such as `web`, so only clear ones are listed.
_TOPICS = r"((k8s|kubernetes|intro(-to)?|basics|(cron)?jobs?|pods|deployments?|services|ingress|volumes|networking)-)*"


def is_project_name(name: str) -> bool:
    """Return whether a file or folder is named after a part of a project, and not after a learner.

    >>> [is_project_name(one) for one in ("web-service.yaml", "01-job.yml", "k8s", "ada-job.yaml", "20231234.yaml")]
    [True, True, True, False, False]
    """
    stem = re.sub(r"\.ya?ml(\.txt)?$", "", name.lower())
    words = [word for word in re.findall(r"[^\W_]+", stem) if not re.fullmatch(r"\d{1,2}", word)]
    return bool(words) and all(map(_PROJECT_WORD.fullmatch, words))


def is_assignment_name(name: str) -> bool:
    """Return whether a name is that of an assignment, such as `hw1`."""
    return bool(_ASSIGNMENT.fullmatch(f"{name}-"))


def differ_beyond_numbers(names: Iterable[str]) -> bool:
    """Return whether names differ in more than a short number, as learners do and weeks or versions do not."""
    return len({re.sub(r"(?<!\d)\d{1,2}(?!\d)", "", name) for name in names}) > 1


def is_one_repository(
    entries: Sequence[Entry], name: str, unpacking: Unpacking | None = None, *, is_learner: bool = False
) -> bool:
    """Return whether a folder or archive with this name is one learner's repository, and not the work of a class.

    With ``unpacking``, the objects in loose YAML files count too, and not only the names of the files.
    ``is_learner`` means that the name is a known learner's ID.
    """
    paths = [entry.path.lower().split("/") for entry in entries]
    if not any(is_yaml(parts[-1]) for parts in paths) or any(ROOT_FILES & set(parts[1:2]) for parts in paths):
        return False
    tops = {parts[0] for parts in paths}
    if SETTINGS_FILE in tops:
        return True
    notebooks = {parts[0] for parts in paths if is_notebook(parts[-1]) and not why_no_work(parts[0])}
    if not all(map(is_project_name, notebooks)):
        return False
    if without_branch(name) != name:
        return True
    if any(map(is_archive, tops)):
        return False
    with_yaml = {parts[0] for parts in paths if is_yaml(parts[-1]) and not why_no_work(parts[0])}
    others = [top for top in with_yaml if not is_project_name(top)]
    if tops & _PROJECT_FILES:
        return True
    is_likely = unpacking is not None and (is_learner or not _MANIFEST_FOLDERS.isdisjoint(with_yaml))
    if not is_likely and (not all(map(is_yaml, others)) or 2 * len(others) > len(with_yaml)):
        return False
    return not (others and unpacking and _repeats_an_object(others, entries, unpacking))


def _repeats_an_object(names: list[str], entries: Sequence[Entry], unpacking: Unpacking) -> bool:
    """Return whether a named file or folder defines an object of another file, as a second answer to a task does."""
    manifests = [entry for entry in entries if is_yaml(entry.path) and not why_no_work(entry.path)]
    with unpacking.limits():
        objects = {entry.path.lower(): _objects_in(entry, unpacking) for entry in manifests}
    often = Counter(one for some in objects.values() for one in some)
    return any(often[one] > 1 for path, some in objects.items() if path.partition("/")[0] in names for one in some)


def _objects_in(entry: Entry, unpacking: Unpacking) -> set[tuple[bytes, bytes]]:
    """Return the kinds and names at the start of a file. This searches the text, because only the jail parses YAML."""
    try:
        text = read_bytes(unpacking.path(entry), 2**16).replace(b"\0", b"")
    except (Broken, Unreadable):
        return set()
    found = set()
    for document in text.split(b"\n---"):
        kind = re.search(rb"(?m)^kind:\W+(\w+)", document)
        name = re.search(rb"[\s{,]name:\W+([\w.-]+)", document.partition(b"metadata:")[2])
        if kind and name:
            found.add((kind[1], name[1]))
    return found


def is_repository(name: str, files: Iterable[str]) -> bool:
    """Return whether a hand-in with this name and these files is a clone, or a download from GitHub or GitLab."""
    return without_branch(name) != name or any(file.rpartition("/")[2] in ROOT_FILES for file in files)


def endings(name: str) -> list[str]:
    """Return what follows each dash in a repository's name. An unusual name of the assignment may precede the login.

    >>> endings("my-shop-ada")
    ['shop-ada', 'ada']
    """
    return [name[dash.end() :] for dash in re.finditer("-", name)]


def login_in(name: str, titles: Iterable[str] = (), *, has_topics: bool = True) -> str:
    """Return the login in a repository's name. ``titles`` are further names that its assignment may have.

    >>> login_in("hw-1-bo-b-main"), login_in("lab2-sidecar-ada", ["sidecar"]), login_in("team-a")
    ('bo-b', 'ada', 'team-a')
    >>> login_in("lab2-jobs-ada"), login_in("hw1-k8s-ada", has_topics=False), login_in("project-team-1")
    ('ada', 'k8s-ada', 'project-team-1')
    """
    name = without_branch(name)
    usual = found[0] if (found := re.match(_ASSIGNMENT.pattern + _TOPICS * has_topics, name, re.IGNORECASE)) else ""
    prefixes = [usual, *(f"{start}{title}-" for title in titles if title for start in ("", usual))]
    login = name[max(len(one) for one in prefixes if name.lower().startswith(one.lower())) :]
    return name if re.fullmatch(r"\d{0,2}|(team|group)-\d+", login) else login
