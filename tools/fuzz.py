"""Fuzz a reader of untrusted input with atheris (`pip install atheris`).

    python tools/fuzz.py {savedlab,shell,protobuf,spdy} FOLDER [--seconds 600]

A reader may refuse its input with its own error. Any other exception is a crash, and so is an input that takes too much
CPU time. The run continues after a crash: FOLDER gets the input and the traceback of each distinct one, and the corpus.
"""

from __future__ import annotations

import argparse
import contextlib
import hashlib
import json
import logging
import random
import signal
import sys
import traceback
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import atheris

ROOT = Path(__file__).resolve().parents[1]
#: CPU seconds after which an input counts as a hang.
HANG = 10
#: What replaces a value in a saved lab.
VALUES = (None, True, -1, 0, 7, 10**30, 1.5, "", "x", "\ud800", "worker-1", [], [None], [[]], {}, {"x": None})
Target = tuple[Callable[[bytes], object], type[Exception], list[bytes]]


def shell(_folder: Path) -> Target:
    """The shell's parser; the first byte selects the dialect."""
    from k8slab.programs.shell import syntax

    def read(data: bytes) -> None:
        text, dialect = data[1:].decode(errors="replace"), (syntax.ASH, syntax.DASH, syntax.BASH)[sum(data[:1]) % 3]
        syntax.script(text, dialect)
        syntax.parse(text, dialect, typed=True)

    lines = (ROOT / "tests/programs/shell/recordings/scripts.txt").read_bytes().splitlines()
    nested = [part * 300 for part in (b"(", b"$(", b"{ ", b"${a:-", b"$((", b"! ", b"[[ ( ", b'"$(', b"if ")]
    return read, syntax.ShellSyntaxError, [bytes([index % 3]) + line for index, line in enumerate(lines + nested)]


def protobuf(_folder: Path) -> Target:
    """Request bodies in protobuf form; the first byte selects the kind, and 255 leaves the envelope to the fuzzer."""
    from k8slab.engine.serve.protobuf import MAGIC, decode, layout_of
    from k8slab.errors import ApiError
    from k8slab.kube.api.decoding import contents
    from k8slab.kube.api.scheme import SCHEME
    from tests.engine.serve.go_encoding import body, message

    kinds, visited = SCHEME.all_resources(), set()

    def read(data: bytes) -> None:
        first, rest = sum(data[:1]), data[1:]
        kind = kinds[first % len(kinds)]
        json.dumps(decode(MAGIC + rest if first == 255 else body(kind.api_version, kind.kind, rest)))

    def samples(cls: Any) -> Iterator[bytes]:
        """A message for each field of each type that can be reached from this one."""
        visited.add(cls)
        for number, name in layout_of(cls).items():
            content = contents(cls)[name] if isinstance(name, str) else None
            inner = content and (content.element or content).cls
            values = samples(inner) if inner and inner not in visited else [1, b"\x08\x01", message((1, "[" * 1500))]
            yield from (message((number, value)) for value in values)

    return read, ApiError, [bytes([index]) + seed for index, kind in enumerate(kinds) for seed in samples(kind.cls)]


def spdy(_folder: Path) -> Target:
    """SPDY frames, on a connection that has an open stream; the first byte is the size of the chunks."""
    from k8slab.engine.serve.spdy import Connection, SpdyError

    def read(data: bytes) -> None:
        server, size = Connection(), sum(data[:1]) + 1
        server.send(server.open({}), b"x" * 70_000)
        for at in range(1, len(data), size):
            for event in server.receive(data[at : at + size]):
                server.send(getattr(event, "stream", 1), b"reply", fin=size % 2 == 0)

    client = Connection(client=True)
    client.send(client.open({"streamtype": "stdin"}), b"hello", fin=True)
    client.reply(2, {"a": "b"})
    client.settings({7: 10})
    client.consumed(client.open({}), 1 << 16)
    client.ping(1)
    client.reset(3)
    client.go_away()
    return read, SpdyError, [b"\xff" + client.data_to_send()]


def savedlab(folder: Path) -> Target:
    """Saved labs. The input seeds a mutation of a valid file, because random bytes never pass its checksum."""
    from k8slab import Lab
    from k8slab.engine.cluster.persistence.packing import pack, unpack
    from k8slab.errors import K8sLabError

    path, lab = folder / "input.k8slab", Lab(workers=2)
    lab.kubectl("create deployment web --image nginx", echo=False)
    lab.kubectl("expose deployment web --port 80", echo=False)
    lab.run("10s")
    lab.kubectl("exec deploy/web -- touch /tmp/a", echo=False)
    lab.faults.crash("kube-scheduler")
    lab.fail_node("worker-2")
    lab.run("2s")
    lab.save(path)
    saved = path.read_text()

    def read(data: bytes) -> None:
        chance = random.Random(data)
        head, *journal, state = map(json.loads, saved.splitlines())
        part = chance.choice(["bytes", "header", "journal", "journal", "format 1", "records", "records", "records"])
        if part == "records":
            records = list(unpack(state["records"]))
            kind = chance.choice(sorted({record["kind"] for record in records}))
            mutate(chance.choice([record for record in records if record["kind"] == kind]), chance)
            head["simulation"], state["records"] = 0, pack(json.dumps(record).encode() for record in records)
        elif part in ("journal", "format 1"):
            mutate(chance.choice([*journal, state]), chance)
        body = "\n".join(map(json.dumps, journal if part == "format 1" else [*journal, state]))
        head["sha256"] = hashlib.sha256(body.encode()).hexdigest()
        if part == "header":
            mutate(head, chance)
        content = (body if part == "format 1" else f"{json.dumps(head)}\n{body}").encode()
        at = chance.randrange(400)
        path.write_bytes(content[:at] + data + content[at + chance.randrange(9) :] if part == "bytes" else content)
        Lab.load(path)

    return read, K8sLabError, [b"seed"]


def mutate(value: Any, chance: random.Random) -> None:
    """Replace or delete one value somewhere in JSON data."""
    key = chance.choice(list(value) if isinstance(value, dict) else range(len(value)))
    if isinstance(value[key], dict | list) and value[key] and chance.random() < 0.7:
        mutate(value[key], chance)
    elif chance.random() < 0.2:
        del value[key]
    else:
        value[key] = chance.choice(VALUES)


class Hang(BaseException):
    """An input took more than `HANG` seconds of CPU time."""


def hang(*_: object) -> None:
    """Interrupt the reader."""
    raise Hang


@contextlib.contextmanager
def collecting(folder: Path, data: bytes, refusal: type[Exception]) -> Iterator[None]:
    """Store a crash, unless one of the same type has happened at the same line."""
    signal.setitimer(signal.ITIMER_PROF, HANG)
    try:
        yield
    except refusal:
        pass
    except (Exception, Hang) as error:
        signal.setitimer(signal.ITIMER_PROF, 0)
        last = [frame for frame in traceback.extract_tb(error.__traceback__) if str(ROOT) in frame.filename][-1]
        place = "" if isinstance(error, RecursionError) else f"-{Path(last.filename).stem}-{last.lineno}"
        crash = folder / f"crash-{type(error).__name__}{place}"
        if not crash.exists():
            crash.write_bytes(data)
            crash.with_suffix(".txt").write_text(traceback.format_exc(-12), errors="backslashreplace")
    finally:
        signal.setitimer(signal.ITIMER_PROF, 0)


def main() -> None:
    """Run one target."""
    targets = {target.__name__: target for target in (savedlab, shell, protobuf, spdy)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("target", choices=targets)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--seconds", type=int, default=600)
    options = parser.parse_args()
    corpus = options.folder / "corpus"
    corpus.mkdir(parents=True, exist_ok=True)
    logging.disable()
    signal.signal(signal.SIGPROF, hang)
    readers = ("syntax", "words", "tokens", "compounds", "expressions", "protobuf", "wireformat", "spdy", "savedlab")
    read, refusal, seeds = targets[options.target](options.folder)
    for name, module in list(sys.modules.items()):
        if name.startswith("k8slab.") and name.rpartition(".")[2] in readers:
            for member in [one for one in vars(module).values() if getattr(one, "__module__", "") == name]:
                for function in vars(member).values() if isinstance(member, type) else [member]:
                    if hasattr(function, "__code__"):
                        atheris.instrument_func(function)
    for number, seed in enumerate(seeds):
        (corpus / f"seed-{number}").write_bytes(seed)

    def one(data: bytes) -> None:
        with collecting(options.folder, data, refusal):
            read(data)

    flags = [f"-max_total_time={options.seconds}", "-max_len=4096", "-print_final_stats=1", "-rss_limit_mb=0"]
    atheris.Setup([sys.argv[0], str(corpus), f"-artifact_prefix={options.folder}/", *flags], one)
    atheris.Fuzz()


if __name__ == "__main__":
    main()
