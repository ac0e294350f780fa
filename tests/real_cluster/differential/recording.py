"""What one side answered to a sequence, and the files that store it."""

import re
from pathlib import Path

import msgspec
from msgspec import Struct

from tests.sequences.steps import Kubectl, Manifest

#: The characters of the names that Kubernetes generates.
GENERATED = "[bcdfghjklmnpqrstvwxz2456789]"
TEMPLATE_HASH = re.compile(rf"(?:web|db|agent)-({GENERATED}{{6,10}})\b")


class Answer(Struct, frozen=True):
    """A command's exit code, and its standard output followed by its standard error."""

    step: Kubectl
    exit_code: int
    output: str


class Recording(Struct):
    """One run of a sequence, with `NS` in place of its namespace.

    Attributes:
        hashes: the hashes of Pod templates, in the order in which they appeared.
        objects: the sequence's objects at the end.
    """

    answers: list[Answer] = []
    hashes: list[str] = []
    objects: list[Manifest] = []

    @property
    def steps(self) -> tuple[Kubectl, ...]:
        return tuple(answer.step for answer in self.answers)

    def note_hashes(self, objects: list[Manifest]) -> None:
        """Add the hashes that are new. Events name the revisions that were deleted at once."""
        revisions = [obj for obj in objects if obj["kind"] in ("ReplicaSet", "ControllerRevision")]
        names = [obj["metadata"]["name"] for obj in sorted(revisions, key=_revision)]
        names += [obj["involvedObject"].get("name", "") for obj in objects if obj["kind"] == "Event"]
        for found in TEMPLATE_HASH.findall(" ".join(names)):
            if found not in self.hashes:
                self.hashes.append(found)

    def finish(self, objects: list[Manifest], namespace: str) -> "Recording":
        """Return a copy with the objects at the end, without what is too large to store and is never compared."""
        kept = []
        for obj in objects:
            if obj["metadata"]["name"] == "kube-root-ca.crt":
                continue
            metadata = {key: value for key, value in obj["metadata"].items() if key != "managedFields"}
            kept.append(obj | {"metadata": metadata})
        encoded = msgspec.json.encode(Recording(self.answers, self.hashes, kept))
        return msgspec.json.decode(encoded.replace(namespace.encode(), b"NS"), type=Recording)


def _revision(obj: Manifest) -> int:
    annotations = obj["metadata"].get("annotations", {})
    return int(obj.get("revision") or annotations.get("deployment.kubernetes.io/revision", 0))


def file_of(folder: Path, seed: int, run: int) -> Path:
    return folder / f"{seed}-{run}.json"


def save(recording: Recording, file: Path) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(msgspec.json.encode(recording) + b"\n")


def load(file: Path) -> Recording:
    return msgspec.json.decode(file.read_bytes(), type=Recording)
