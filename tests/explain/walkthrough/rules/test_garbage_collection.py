"""The garbage collector's writes are told as what they are, whatever the kind of the dependent."""

import pytest

from tests.explain.walkthrough.rules.labs import small
from tests.explain.walkthrough.situations import EXPOSE, WEB


@pytest.mark.parametrize(("mode", "verb"), [("background", "deletes"), ("orphan", "releases")])
def test_the_endpointslice_of_a_deleted_service(mode, verb):
    lab = small(WEB, EXPOSE, "10s", f"delete service web --cascade={mode} --wait=false", "1s")
    texts = [entry.text for entry in lab.walkthrough() if entry.actor == "garbage-collector-controller"]
    assert f"{verb} EndpointSlice web-" in texts[0]
    assert not any("Pod" in text for text in texts)
