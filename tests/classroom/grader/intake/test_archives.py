"""Archives as people pack them, and damaged or huge ones, which cost only their own result."""

import gzip
import io
import random
import tarfile
import zipfile

import pytest

from k8slab.classroom.grader.intake.name_encoding import decode_path
from k8slab.errors import K8sLabError
from tests.classroom.grader.intake.test_systems import collect
from tests.classroom.grader.repository.samples import JOB, tarred, write, zipped


@pytest.mark.parametrize(
    ("encoding", "names"),
    [
        ("gbk", "张伟 郑伟 谢伟 魏伟 毛平 王喆 2023李 hw1作业 李"),
        ("utf-8", "张伟 郑伟 José Müller Ян иван Ελένη محمد Nguyễn 김민 さくら Ü"),
        ("cp437", "Müller Größe José Muñóz"),
    ],
)
def test_each_name_is_decoded_alone(encoding, names):
    assert decode_path(names.replace(" ", "/").encode(encoding)).split("/") == names.split()


def test_gbk_names_give_the_ids_and_a_warning(tmp_path):
    data = zipped({"XXXX/job.yaml": JOB}).replace(b"XXXX", "张伟".encode("gbk"))
    found = collect(tmp_path, write(tmp_path, {"class.zip": data}) / "class.zip")
    assert [one.id for one in found] == ["张伟"] and "GBK" in str(found.warnings[0])


def test_any_damage_stays_with_its_learner(tmp_path):
    chance, files = random.Random(1), {"job.yaml": JOB, "b/作业.yaml": JOB}
    whole = [zipped(files, one) for one in (zipfile.ZIP_DEFLATED, zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA)]
    whole += [tarred(files), gzip.decompress(tarred(files))[:3072]]
    handed = {}
    for number in range(200):
        data = bytearray(chance.choice(whole))
        at = chance.randrange(len(data))
        data[at : at + chance.choice([1, 4, 999])] = chance.randbytes(chance.choice([1, 4]))
        handed[f"s{number:03}.zip"] = bytes(data)
    handed |= {f"whole{number}.tgz": data for number, data in enumerate(whole[:4])}
    found = collect(tmp_path, write(tmp_path / "in", handed))
    assert [one.id for one in found] == [name[:-4] for name in handed]
    assert all(one.files or one.left_out for one in found)
    assert [file.path.read_text() for one in found[200:] for file in one.files] == [JOB] * 8


def test_a_tar_reaches_no_other_file(tmp_path):
    with tarfile.open(fileobj=(buffer := io.BytesIO()), mode="w") as archive:
        link = tarfile.TarInfo("../job.yaml")
        link.type, link.linkname = tarfile.SYMTYPE, str(write(tmp_path, {"secret.yaml": JOB}) / "secret.yaml")
        archive.addfile(link)
    (one,) = collect(tmp_path, write(tmp_path / "in", {"ada.tar": buffer.getvalue()}))
    assert not one.files and "it is a link" in dict(one.left_out)["job.yaml"]


def test_each_hand_in_has_its_own_limits(tmp_path, monkeypatch):
    monkeypatch.setattr("k8slab.classroom.grader.intake.entries.MAX_UNPACKED", 30_000)
    sizes = {"ada": 10_000, "bo": 40_000, "cy": 10_000}
    write(tmp_path / "in", {f"{name}.tar.gz": tarred({"a.yaml": "#" * (size - 1000)}) for name, size in sizes.items()})
    assert [one.has_yaml for one in collect(tmp_path, tmp_path / "in")] == [True, False, True]
    assert all("CPU time" in one.left_out[0].why for one in collect(tmp_path, tmp_path / "in", seconds=-1))


def test_a_very_long_path_is_refused_before_its_name_is_matched(tmp_path):
    (one,) = collect(tmp_path, write(tmp_path / "in", {"ada.zip": zipped({"a_" * 600: ""})}))
    assert "1,024 characters" in one.left_out[0].why


def test_each_archive_is_unpacked_once(tmp_path):
    write(tmp_path, {"class.zip": zipped({"ada.tar.gz": tarred({"job.yaml": JOB})})})
    collect(tmp_path, tmp_path / "class.zip")
    assert sorted(path.name for path in tmp_path.glob("unpacked/*/*")) == ["ada.tar.gz", "files.tar", "job.yaml"]


@pytest.fixture(params=["in", "in.zip"])
def download(request, tmp_path, monkeypatch):
    """Return a function that collects files from a folder or zip, which may have 20 of them."""
    monkeypatch.setattr("k8slab.classroom.grader.intake.entries.MAX_ENTRIES", 20)

    def run(names):
        files = dict.fromkeys(names, JOB)
        write(tmp_path / "in", files)
        return collect(tmp_path, write(tmp_path, {"in.zip": zipped(files)}) / request.param)

    return run


@pytest.mark.parametrize("wrapper", ["", "hw1/"])
def test_a_download_with_too_many_files_is_refused(download, wrapper):
    with pytest.raises(K8sLabError, match="more than 20 files"):
        download(f"{wrapper}s{number}/job.yaml" for number in range(21))


@pytest.mark.parametrize("folder", ["{}", "hw1/{}", "submitted/{}/hw1"])
def test_too_many_files_of_one_learner_cost_only_their_folder(download, folder):
    names = [f"{folder.format('bo')}/data/{number}/a.txt" for number in range(50)]
    found = download([*names, *(f"{folder.format(name)}/job.yaml" for name in ("ada", "bo", "cy"))])
    assert [one.id for one in found if one.has_yaml] == ["ada", "bo", "cy"]
    assert "more than 10 files" in dict(found[1].left_out)["data/*"]
