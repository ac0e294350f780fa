"""Base classes of results that are plain output when shown alone, and widgets inside a container such as ``HBox``."""

from __future__ import annotations

from abc import ABCMeta
from typing import Any

import ipywidgets
import traitlets


class SequenceWithTraits(traitlets.MetaHasTraits, ABCMeta):
    """The metaclass of a widget that is also a sequence."""


class Embeddable(ipywidgets.Widget):
    """A widget that connects to the front end only when it is put into a container."""

    #: Whether a container has asked for `model_id`.
    _wanted = False
    #: The same result as an object that is not a widget.
    _plain: Any

    def _fill(self) -> None:
        """Set the traits that the front end shows."""
        raise NotImplementedError

    def open(self) -> None:
        """Connect to the front end, but only once a container has asked for `model_id`."""
        if self._wanted:
            super().open()

    @property
    def model_id(self) -> str:
        """The ID of the front end's model. Reading it connects the widget."""
        if not self._wanted:
            self._fill()
            self._wanted = True
            self.open()
        return str(self.comm.comm_id)

    def close(self) -> None:
        """Remove the widget from the front end."""
        if self._wanted:
            super().close()

    # Widgets cannot be copied or pickled, so a copy is the plain counterpart.
    __copy__ = __deepcopy__ = None

    def __reduce_ex__(self, protocol: Any) -> Any:
        return object.__new__, (type(self._plain),), vars(self._plain)


class ResultBox(Embeddable, ipywidgets.VBox):
    """A box that has the attributes of a plain result, and whose child is the result's ``widget()``."""

    def __init__(self, plain: Any) -> None:
        self._plain = plain
        self.__dict__.update(vars(plain))
        super().__init__()

    def _fill(self) -> None:
        self.children = (self._plain.widget(),)

    def close(self) -> None:
        """Remove the box and its child from the front end."""
        for child in self.children:
            child.close()
        super().close()
