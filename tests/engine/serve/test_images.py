"""Bringing images into a served cluster over HTTP."""

from __future__ import annotations

import pytest

pytest.importorskip("uvicorn", reason="the extra `serve` is not installed")

from k8slab import Lab
from k8slab.base.sim.journal import Journal
from k8slab.engine.cluster.cluster import replay
from tests.engine.serve.conftest import Caller


def test_images_are_brought_listed_and_kept():
    lab = Lab(workers=1)
    with lab.serve(port=0) as server:
        call = Caller(server)
        assert call("GET", "/images").body == {}
        image = {"size": 9_000_000, "program": {"ready_after": 2.0}}
        answer = call("POST", "/images", {"shop:v2": image})
        assert answer.code == 200
        assert answer.body == call("GET", "/images").body
        assert answer.body == {"docker.io/library/shop:v2": {**image, "any_command": True}}
        refused = call("POST", "/images", {"shop:v3": {"siez": 1}})
        assert (refused.code, refused.body["reason"]) == (400, "BadRequest")
        assert "did you mean size?" in refused.body["message"]
        assert call("DELETE", "/images").code == 405
    again = replay(Journal.loads(lab.cluster.dump_journal()))
    assert again.images.own == lab.images.own
