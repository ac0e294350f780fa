"""A server without `allow_hidden` serves a course's records, and no other hidden file."""

import base64

import pytest

from tests.classroom.hub.real_hub import new_session

HIDDEN = (".other/a.json", ".other/.k8slab/a.json", ".k8slab/.a.json", ".k8slab/course.yaml", ".k8slab/more/a.json")
TEXT = {"type": "file", "format": "text", "content": "new"}


@pytest.fixture
def ask(server, folder):
    for name in (*HIDDEN, ".k8slab/track.json"):
        (path := folder / "records" / name).parent.mkdir(parents=True, exist_ok=True)
        path.write_text("old")
    with new_session() as http:
        yield lambda method, path, body=None: http.request(
            method, f"{server.url}/k8slab/contents/records/{path}", json=body
        )


def test_a_record_is_listed_written_read_and_deleted(ask):
    assert [one["name"] for one in ask("GET", "").json()["content"]] == [".k8slab"]
    assert ask("PUT", ".k8slab/track.json", TEXT).ok
    assert base64.b64decode(ask("GET", ".k8slab/track.json").json()["content"]) == b"new"
    assert ask("DELETE", ".k8slab/track.json").status_code == 204
    assert ask("GET", ".k8slab/track.json").status_code == 404


@pytest.mark.parametrize("path", [*HIDDEN, ".other", ".k8slab%2F..%2F.other%2Fa.json"])
def test_other_hidden_files_stay_hidden(ask, folder, path):
    assert [one.status_code for one in (ask("GET", path), ask("PUT", path, TEXT), ask("DELETE", path))] == [404] * 3
    assert {(folder / "records" / name).read_text() for name in HIDDEN} == {"old"}
