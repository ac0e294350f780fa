"""Showing a lab to others."""

from __future__ import annotations

import json
from pathlib import Path
from typing import TYPE_CHECKING, Any

from k8slab.lab.explanation import Explanation
from k8slab.lab.naming import CommandError
from k8slab.lazy import lazy_imports
from k8slab.views.display import Display

with lazy_imports(globals()):
    from k8slab.views.theme import Theme

if TYPE_CHECKING:
    from k8slab.lab.scenario import Performance
    from k8slab.widgets.forms import Form, Palette, Sliders
    from k8slab.widgets.present import Presentation


class Charts(Display):
    """Charts of a run; ``figure`` is the plotly figure, None where plotly is not installed."""

    def __init__(self, charts: list[Any], theme: Theme) -> None:
        from k8slab.views.charts.still import charts_html, charts_text

        super().__init__(charts_text(charts), charts_html(charts, theme), charts)
        self._theme = theme

    @property
    def figure(self) -> Any:
        """A ``plotly.graph_objects.Figure``, to change and to save."""
        try:
            from k8slab.views.charts.figure import figure
        except ImportError:
            return None
        return figure(self.graph, self._theme)

    def _repr_mimebundle_(self, **options: Any) -> dict[str, Any]:
        figure = self.figure if self.graph else None
        # Plain numbers, which JupyterLab draws with what plotly installs there; elsewhere the still pictures are shown.
        drawn = {"application/vnd.plotly.v1+json": json.loads(figure.to_json())} if figure is not None else {}
        return {**super()._repr_mimebundle_(**options), **drawn}


class Stage(Explanation):
    """A cluster that can be presented."""

    def charts(self, *names: str, theme: Theme = "auto") -> Charts:
        """Charts of the run so far: ``lab.charts()``, or some of them by name, such as ``lab.charts("copies")``.

        ``copies`` wanted and ready, how long ``requests`` took and which failed, CPU of ``nodes`` that is asked for,
        how long Pods were ``pending``, and the scheduler's last ``scores``. ``.figure`` is a plotly figure. Raises
        CommandError.
        """
        from k8slab.views.charts import CHARTS, charts_of

        for name in names:
            if name not in CHARTS:
                raise CommandError(f"there is no chart {name!r}: choose from {', '.join(CHARTS)}")
        if theme not in ("auto", "light", "dark"):
            raise CommandError(f"theme must be auto, light or dark, not {theme!r}")
        with self.lock:
            return Charts(charts_of(self.cluster, names), theme)

    def present(self, scenario: str | Path, theme: str = "auto") -> Presentation | Performance:
        """Play a scenario for an audience, in this lab: big type, the board below, next and back on keys.

        ``scenario`` is the name of one that comes along (``"self-healing"``, ``"worker-dies"``, ...) or a file of your
        own (its form: ``k8slab.lab.scenario.script``). → and ← turn the pages, with the cluster as it was before each;
        N shows the presenter's notes, R begins again, F fills the screen. Without widgets a ``Performance`` is
        returned, whose ``next()`` and ``back()`` do the same. Raises ScenarioError where there is no such scenario.
        """
        from k8slab.lab.scenario import Performance, find

        performance = Performance(self, find(scenario))
        try:
            from k8slab.widgets.present import Presentation
        except ImportError:
            return performance
        return Presentation(performance, theme)

    def form(self, kind: str = "deployment") -> Form:
        """A form that makes a Deployment, Service or Job; its YAML and its kubectl line follow what is filled in."""
        forms = _forms()
        known = {name.lower(): name for name in forms.FIELDS}
        if kind.lower() not in known:
            raise CommandError(f"there is no form for {kind!r}: choose from {', '.join(known)}")
        return forms.Form(self, known[kind.lower()])

    def sliders(self, target: str, namespace: str | None = None) -> Sliders:
        """Sliders for a Deployment's copies, and for requests to the Service of its name: ``"deployment/web"``."""
        found = self.get(target, namespace=namespace)
        if found.kind != "Deployment":
            raise CommandError(f"sliders are for deployments, not for {target!r}")
        return _forms().Sliders(self, found.metadata.name, found.spec.replicas, found.metadata.namespace)

    def palette(self) -> Palette:
        """Faults to choose and do, each with its line of Python."""
        return _forms().Palette(self)


def _forms() -> Any:
    """The module of forms. Raises CommandError where there are no widgets."""
    try:
        from k8slab.widgets import forms
    except ImportError:
        raise CommandError("this needs widgets: pip install 'k8slab[widgets]'") from None
    return forms
