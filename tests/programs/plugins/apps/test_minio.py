"""MinIO with its client: buckets, objects, users and what is public."""

import pytest

from k8slab.programs.plugins.apps.nosql.minio.mc import command
from k8slab.programs.runtime.admin_protocol import Administered
from k8slab.programs.runtime.exchange import HTTPRequest
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.program import Program
from tests.programs.runtime.sandbox import Sandbox


@pytest.fixture
def box():
    found = Sandbox(env={"MINIO_ROOT_USER": "root", "MINIO_ROOT_PASSWORD": "password", "HOME": "/root"})
    origin = Origin("minio/minio", ("minio", "server", "/data"))
    found.served = Program(ports=(9000, 9001), server=Administered("minio", origin))
    assert mc(found, "alias set local http://localhost:9000 root password")[1].endswith("Added `local` successfully.\n")
    assert mc(found, "mb local/books") == (0, "Bucket created successfully `local/books`.\n")
    return found


def mc(box, line, stdin=""):
    return box.run(command, "mc", *line.split(), stdin=stdin)


def test_objects_come_and_go(box):
    box.files |= {"/in/a.txt": "hi\n", "/in/deep/b.txt": "b"}
    assert "`/in/a.txt` -> `local/books/a.txt`\n" in mc(box, "cp /in/a.txt local/books/")[1]
    assert mc(box, "mirror /in local/books/copy")[0] == 0
    assert mc(box, "ls local/books")[1].splitlines() == [
        "[2026-12-18 02:55:53 UTC]     3B STANDARD a.txt", "[2026-12-18 02:55:53 UTC]     0B copy/"]  # fmt: skip
    assert mc(box, "cat local/books/copy/deep/b.txt") == (0, "b")
    assert mc(box, "cp local/books/a.txt /out.txt")[0] == 0 and box.files["/out.txt"] == "hi\n"
    assert mc(box, "pipe local/books/c", "typed") == (0, "") and mc(box, "cat local/books/c") == (0, "typed")
    assert "is not empty. Retry this command" in mc(box, "rb local/books")[1]
    assert mc(box, "rm --recursive --force local/books/copy")[1].count("Removed") == 2
    assert mc(box, "rb --force local/books") == (0, "Removed `local/books` successfully.\n")
    assert mc(box, "ls local") == (0, "")


def test_users_may_do_what_their_policy_says(box):
    assert mc(box, "admin user add local ann secret123") == (0, "Added user `ann` successfully.\n")
    assert mc(box, "alias set ann http://localhost:9000 ann secret123")[0] == 0
    assert mc(box, "ls ann") == (1, "mc: <ERROR> Access Denied.\n")
    assert mc(box, "admin policy attach local readonly --user ann")[0] == 0
    assert "books/" in mc(box, "ls ann")[1]
    assert "Access Denied" in mc(box, "mb ann/more")[1]
    code, said = mc(box, "alias set x http://localhost:9000 root wrong")
    assert code == 1 and "The request signature we calculated does not match" in said


def test_what_is_public_is_served(box):
    mc(box, "pipe local/books/c", "typed")
    request = HTTPRequest("/books/c", port=9000, host="minio")
    assert (box.request(request).status, "<Code>AccessDenied</Code>" in box.request(request).body) == (403, True)
    assert mc(box, "anonymous set download local/books")[0] == 0
    assert box.request(request).body == "typed"
    assert box.request(HTTPRequest("/minio/health/live", port=9000)).status == 200


def test_what_is_wrong_is_said(box):
    assert "already own it" in mc(box, "mb local/books")[1]
    assert mc(box, "mb -p local/books")[0] == 0
    assert "No such alias `other` found." in mc(box, "ls other/x")[1]
    assert "connection refused" in mc(box, "alias set y http://localhost:1 a b")[1]
    assert mc(box, "cp")[0] == 1 and mc(box, "nothing")[0] == 1
