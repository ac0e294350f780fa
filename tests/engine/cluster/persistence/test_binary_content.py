"""Binary content takes at most 1.5 bytes for each byte in a saved lab, and comes back unchanged."""

import base64
import json
import random

import pytest

from k8slab import Lab
from k8slab.engine.cluster.persistence import savedlab
from k8slab.engine.cluster.persistence.binary_content import Contents, Extractor
from k8slab.engine.cluster.persistence.formats import FormatError

NODE = "control-plane-1"
DATA = random.Random(1).randbytes(50_000)


def upload(lab, data, name="data"):
    lab.faults.write_file(NODE, f"/root/{name}", data.decode(errors="surrogateescape"))


def file_of(lab, name="data"):
    return lab.cluster.kubelets[NODE].files[f"/root/{name}"].encode(errors="surrogateescape")


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize(
    "command",
    [
        "true",
        "cp data copy; mv copy moved",
        "kubectl create secret generic s --from-file=data; kubectl label secret s a=b",
        "kubectl create configmap c --from-file=data",
    ],
)
@pytest.mark.parametrize("simulation", [savedlab.SIMULATION, 0], ids=["replay", "state"])
def test_content_is_stored_once(tmp_path, monkeypatch, command, simulation):
    path, lab = tmp_path / "lab.k8slab", Lab(workers=1)
    monkeypatch.setattr(savedlab, "SIMULATION", simulation)
    sizes = []
    for data in (b"\xff", DATA):
        fork = lab.fork()
        upload(fork, data)
        assert fork.node(NODE).sh(command, echo=False).exit_code == 0
        fork.save(path)
        loaded = Lab.load(path)
        assert (loaded.cluster.origin is None) == bool(simulation)
        loaded.run(1)
        loaded.save(path)
        sizes.append(path.stat().st_size)
    assert len(DATA) < sizes[1] - sizes[0] <= 1.5 * len(DATA)
    again = Lab.load(path)
    assert file_of(again) == file_of(again.fork()) == DATA
    assert [again.list(kind) for kind in ("secrets", "configmaps")] == [
        fork.list(kind) for kind in ("secrets", "configmaps")
    ]


def test_every_string_comes_back_unchanged():
    chance = random.Random(2)
    pieces = ["\0", "A", "=", "é", "大", "\udcc3", "\udca9", "\ud83d", "\ude80", "\n", "\r", "\u2028"]
    texts = ["".join(chance.choices(chance.sample(pieces, 3), k=chance.choice([300, 20_000]))) for _ in range(60)]
    texts += [base64.b64encode(DATA).decode(), "A" * 20_001 + "B==", f"\0k8slab:base64:{'0' * 32}"]
    extractor = Extractor()
    extracted = extractor.extract({"texts": texts})
    assert len(extractor.packed) > 30
    assert Contents(extractor.packed).expand(extracted) == {"texts": texts}


def test_a_lab_without_binary_content_keeps_the_format_that_earlier_releases_read():
    lab = Lab(workers=1)
    formats = [json.loads(savedlab.dumps(lab.cluster).partition("\n")[0])["format"]]
    upload(lab, DATA)
    formats.append(json.loads(savedlab.dumps(lab.cluster).partition("\n")[0])["format"])
    assert formats == [2, 3]


@pytest.mark.parametrize(
    ("damage", "message"),
    [
        (lambda text: text[:-100], "truncated"),
        (lambda text: text[: text.index('{"kind":"content"')], "truncated"),
        (lambda text: text[:-100] + text[-100:-50].swapcase() + text[-50:], "checksum"),
    ],
)
def test_damaged_content_is_refused(tmp_path, damage, message):
    lab = Lab(workers=1)
    upload(lab, DATA)
    (tmp_path / "lab").write_text(damage(savedlab.dumps(lab.cluster)))
    with pytest.raises(FormatError, match=f"lab is damaged: .*{message}"):
        Lab.load(tmp_path / "lab")


def test_other_line_endings_do_not_damage_content(tmp_path):
    lab = Lab(workers=1)
    upload(lab, DATA)
    (tmp_path / "lab").write_text(savedlab.dumps(lab.cluster), encoding="utf-16", newline="\r\n")
    assert file_of(Lab.load(tmp_path / "lab")) == DATA


def test_an_unchanged_file_of_a_rebuilt_image_is_stored_once(tmp_path):
    lab, path, page = Lab(workers=1), tmp_path / "built.k8slab", random.Random(1).randbytes(6000).hex()
    node = lab.node("worker-1")
    node.sh(f"mkdir /s; cd /s; echo {page} > page; printf 'FROM busybox\\nCOPY . /s' > Dockerfile", echo=False)
    sizes = []
    for version in range(4):
        assert node.sh(f"cd /s; echo {version} > version; docker build -t site:{version} .", echo=False).exit_code == 0
        lab.save(path)
        sizes.append(path.stat().st_size)
    assert sizes[-1] - sizes[0] < len(page)
    layers = Lab.load(path).cluster.images.builds.layers.values()
    assert [layer.files["/s/page"] for layer in layers if layer.files] == [f"{page}\n"] * 4
