"""A snapshot of the cluster at one time, as a notebook shows it."""

from __future__ import annotations

from typing import Any, Self

from k8slab.engine.cluster.history import Snapshot


class Moment(Snapshot):
    """A cluster snapshot that a notebook displays as a picture of nodes and Pods. `list` and `get` read its objects."""

    _shows_causes = False

    @classmethod
    def of(cls, snapshot: Snapshot, shows_causes: bool = False) -> Self:
        """Create a Moment from a snapshot. ``shows_causes`` is that of the lab's help policy."""
        moment = cls(snapshot._store, snapshot._scheme, snapshot.time, snapshot.revision, snapshot._gate)
        moment._usage, moment._cluster, moment._shows_causes = snapshot._usage, snapshot._cluster, shows_causes
        return moment

    def _repr_mimebundle_(self, **_: Any) -> dict[str, str]:
        from k8slab.explain.views.board import board_html, board_model, board_text

        board = board_model(self, shows_causes=self._shows_causes)
        return {"text/plain": board_text(board), "text/html": board_html(board)}
