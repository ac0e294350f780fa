"""Showing a lab to others."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

from k8slab.lab.explanation import Explanation
from k8slab.lab.naming import CommandError
from k8slab.lazy import lazy_imports

with lazy_imports(globals()):
    from k8slab.views.theme import Theme

if TYPE_CHECKING:
    from k8slab.lab.scenario import Performance
    from k8slab.views.charts.still import Charts
    from k8slab.widgets.forms import Form, Palette, Sliders
    from k8slab.widgets.present import Presentation


class Stage(Explanation):
    """A cluster that can be presented."""

    def charts(self, *names: str, theme: Theme = "auto") -> Charts:
        """Chart the lab's history: ``lab.charts()``, or some charts by name, such as ``lab.charts("replicas")``.

        The charts are desired and ready ``replicas``, ``requests`` (of ``traffic`` and of Pods), CPU requests on
        ``nodes``, how long Pods were ``pending``, and the scheduler's latest ``scores``. Commands and faults are marked
        on the time axis. ``.figure`` is a plotly figure. Raises CommandError.
        """
        from k8slab.lab.composable import composable

        return composable("ChartsView", self, self._charts(names, theme), names=names, theme=theme)

    def _charts(self, names: tuple[str, ...], theme: Theme, namespace: str = "", cursor: float | None = None) -> Charts:
        from k8slab.views.charts.series import ALIASES, CHARTS, charts_of
        from k8slab.views.charts.still import Charts

        for name in names:
            if name not in CHARTS and name not in ALIASES:
                raise CommandError(f"there is no chart {name!r}: choose from {', '.join(CHARTS)}")
        if theme not in ("auto", "light", "dark"):
            raise CommandError(f"theme must be auto, light or dark, not {theme!r}")
        with self.lock:
            return Charts(charts_of(self.cluster, names, namespace), theme, cursor)

    def present(self, scenario: str | Path, theme: str = "auto", notes: bool = True) -> Presentation | Performance:
        """Present a scenario in this lab, as slides above the live board.

        ``scenario`` is a built-in name (``"self-healing"``, ``"worker-dies"``, ...) or your own file, in the format
        that ``k8slab.lab.scenario.script`` describes. → and ← change the slide, and the cluster goes back with it.
        F enters full screen, R restarts, and N shows the presenter's notes unless ``notes`` is False. Without widgets
        this returns a ``Performance`` with ``next()`` and ``back()``. Raises ScenarioError for an unknown scenario.
        """
        from k8slab.lab.scenario import Performance, find

        performance = Performance(self, find(scenario))
        try:
            from k8slab.widgets.present import Presentation
        except ImportError:
            return performance
        return Presentation(performance, theme, notes)

    def form(self, kind: str = "deployment") -> Form:
        """Show a form that creates a Deployment, Service or Job, with the matching YAML and kubectl command."""
        forms = _forms()
        known = {name.lower(): name for name in forms.FIELDS}
        if kind.lower() not in known:
            raise CommandError(f"there is no form for {kind!r}: choose from {', '.join(known)}")
        return forms.Form(self, known[kind.lower()])

    def sliders(self, target: str, namespace: str | None = None) -> Sliders:
        """Show sliders for a Deployment's replicas and for load on its Service: ``"deployment/web"``."""
        found = self.get(target, namespace=namespace)
        if found.kind != "Deployment":
            raise CommandError(f"sliders are for deployments, not for {target!r}")
        return _forms().Sliders(self, found.metadata.name, found.spec.replicas, found.metadata.namespace)

    def palette(self) -> Palette:
        """Show a menu of faults to inject, each with its Python call."""
        return _forms().Palette(self)


def _forms() -> Any:
    """The module of forms. Raises CommandError where there are no widgets."""
    try:
        from k8slab.widgets import forms
    except ImportError:
        raise CommandError("this needs widgets: pip install 'k8slab[widgets]'") from None
    return forms
