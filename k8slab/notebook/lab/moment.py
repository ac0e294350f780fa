"""A snapshot of the cluster at one time, as a notebook shows it."""

from __future__ import annotations

from typing import Any, Self

from k8slab.engine.cluster.history import Snapshot


class Moment(Snapshot):
    """A cluster snapshot that a notebook displays as a picture of nodes and Pods. `list` and `get` read its objects."""

    @classmethod
    def of(cls, snapshot: Snapshot) -> Self:
        """Create a Moment from a snapshot."""
        moment = cls(snapshot._store, snapshot._scheme, snapshot.time, snapshot.revision, snapshot._gate)
        moment._usage, moment._powered_off = snapshot._usage, snapshot._powered_off
        return moment

    def _repr_mimebundle_(self, **_: Any) -> dict[str, str]:
        from k8slab.explain.views.board import board_html, board_model, board_text

        board = board_model(self)
        return {"text/plain": board_text(board), "text/html": board_html(board)}
