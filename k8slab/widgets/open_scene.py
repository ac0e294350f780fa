"""The kernel's side of a scene that is open: the answer to its question, and the requests of **What if…?**."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from k8slab.explain.walkthrough import Walkthrough


class OpenScene:
    """One walkthrough of a lab while a widget shows it. `frontend/src/scene/steps.ts` describes its data."""

    def __init__(
        self,
        lab: Any,
        found: Walkthrough,
        *,
        offer: tuple[int, str, str] | None = None,
        on_alternative: Callable[[dict[str, Any]], object] | None = None,
        question: dict[str, Any] | None = None,
        on_answer: Callable[[int], object] | None = None,
    ) -> None:
        self._lab, self._found = lab, found
        self._offer, self._on_alternative = offer, on_alternative
        self._question, self._on_answer = question, on_answer

    def data(self) -> dict[str, Any]:
        """Return what the scene needs besides its steps and drawings."""
        data: dict[str, Any] = {}
        if self._question is not None:
            data["question"] = self._question
        if self._offer is not None:
            data["offer"] = dict(zip(("step", "target", "value"), self._offer, strict=True))
        return data

    def answer(self, choice: object) -> None:
        """Pass on the index of the choice that the learner has made. A question takes only one answer."""
        if self._question is not None and type(choice) is int and 0 <= choice < len(self._question["choices"]):
            self._question = None
            if self._on_answer is not None:
                self._on_answer(choice)
