"""The kernel's side of the sandbox. The page calls the methods of `Sandbox` by name."""

from __future__ import annotations

import base64
import json
from contextlib import suppress
from typing import Any

from k8slab.base.i18n import _
from k8slab.engine.cluster.persistence import savedlab
from k8slab.errors import K8sLabError
from k8slab.notebook.export.masked_cluster import MaskedCluster, is_twin, masked_cluster
from k8slab.notebook.export.options import ExportError
from k8slab.notebook.export.public_commands import is_public
from k8slab.notebook.lab.lab import Lab
from k8slab.notebook.sandbox import added_files, faults, limits, presets, share_link
from k8slab.notebook.sandbox.saved_file import MAX_FILE, Extras, Opened, open_file, with_extras
from k8slab.widgets.player import player_of
from k8slab.widgets.view import ClusterView
from k8slab.widgets.view_requests import HOSTS


class Sandbox:
    """One cluster with its widgets. Arguments and results are JSON values.

    A method that opens a cluster returns the editor's ``draft`` and a ``notice``, and for a shared cluster the
    sender's ``question``. If it fails, nothing changes.
    """

    lab: Lab
    """The lab that the learner works in. The board shows it, or for a while the run of a chaos experiment."""

    def __init__(self) -> None:
        self._widgets: dict[str, Any] = {}
        #: The names of the board's forks that are runs of experiments.
        self._runs: set[str] = set()
        self._version = ""
        self._is_own = False
        #: The pane that a command such as `minikube service` has asked for.
        self._requested = ""
        #: The version and the parts of each fork's last saved lab, so that only its changes are encoded again.
        self._cache: dict[Lab, tuple[object, savedlab.Parts]] = {}
        #: The version of the lab that was shared last and its masked copy, because each key in the question shares it.
        self._masked: tuple[object, MaskedCluster] | None = None

    def choices(self) -> dict[str, dict[str, str]]:
        """Return the titles of the clusters and sample applications, by name."""
        return {
            "clusters": {name: _(title) for name, (title, _setup) in presets.CLUSTERS.items()},
            "applications": {name: _(title) for name, title in presets.APPLICATIONS.items()},
        }

    def create(self, cluster: str = "standard", application: str = "") -> dict[str, str]:
        """Open a new cluster."""
        self._show(presets.new_lab(cluster, application), {}, is_own=True)
        self._widgets["browser"].open(f"svc/{application}" if application else "")
        notice = _("The application's manifest is {file} in the terminal.").format(file=f"~/{application}.yaml")
        return {"notice": notice if application else ""}

    def restore(self, text: str) -> dict[str, str]:
        """Open the learner's own saved sandbox."""
        return self._restore(open_file(text, is_own=True))

    def _restore(self, opened: Opened) -> dict[str, str]:
        lab, forks, extras, notice = opened
        self._show(lab, forks, is_own=True)
        self._widgets["terminal"]._history.extend(extras.history)
        with suppress(K8sLabError):  # An invalid address must not keep the learner from their cluster.
            self._widgets["browser"].open(extras.url)
        return {"notice": notice, "draft": extras.draft}

    def open_upload(self, content: str) -> dict[str, str]:
        """Open an untrusted file, whose bytes are given in base64."""
        lab, forks, extras, notice = open_file(savedlab.decode(base64.b64decode(content)), is_own=False)
        question = limits.checked_question(extras.question)
        self._show(lab, forks, is_own=False)
        return {"notice": notice, "draft": extras.draft, "question": question}

    def open_link(self, link: str) -> dict[str, str]:
        """Open an untrusted link."""
        lab, notice, question = share_link.open_with_question(link)
        self._show(lab, {}, is_own=False)
        return {"notice": notice, "draft": "", "question": question}

    def _show(self, lab: Lab, forks: dict[str, Lab], is_own: bool) -> None:
        self.close()
        self._is_own = is_own
        for one in (lab, *forks.values()):
            one.downloads, one._has_cells = is_own, False
        board = ClusterView(lab, system=False)
        if lab in forks.values():
            board.branches.clear()
            board.branches.update(forks)
            board.branches.choose(list(forks.values()).index(lab))
            board.branch = board.branches.data()
        self._widgets = {"board": board, "terminal": lab.shell(), "browser": lab.browser(auto_reload=True)}
        self._follow(lab)

    def _follow(self, lab: Lab) -> None:
        """Move the widgets beside the board to a lab."""
        self.lab, HOSTS[lab] = lab, self._request_pane
        self._widgets["browser"]._move_to(lab)
        for name in self._widgets.keys() - {"board", "browser"}:
            self._widgets[name].lab = lab

    def _forks(self) -> dict[str, Lab]:
        """Return the board's forks without the runs of experiments, which the next run replaces."""
        self._runs.update(getattr(self._widgets.get("chaos"), "_labels", ()))
        return {name: lab for name, lab in dict(self._widgets["board"].branches).items() if name not in self._runs}

    def _follow_board(self) -> None:
        """Continue in the fork that the board shows. If it shows a run, bring it back at the learner's next input."""
        board, before = self._widgets["board"], self._version
        shown, names = board.lab, {lab: name for name, lab in self._forks().items()}
        if shown is not self.lab and shown in names:
            shown.namespace, shown.contexts = self.lab.namespace, self.lab.contexts
            self._follow(shown)
        with self.lab.lock:
            inputs = sum(entry.kind != "advance" for entry in self.lab.cluster.journal)
            # Commands that only read a shared cluster are not work that the page must warn about.
            self._version = str(hash((id(self.lab), inputs, self._is_own and repr(self._extras()))))
        if shown is not self.lab and self._version != before:
            board.show_branch(names[self.lab], self.lab)
            self._start_clock()

    def _request_pane(self, name: str, browser: Any) -> None:
        self._requested = name
        if browser is not None:
            self._widgets["browser"].browser = browser

    def close(self) -> None:
        """Stop the clock and close the widgets."""
        if self._widgets:
            self.lab.pause()
        for widget in self._widgets.values():
            widget.close()
        self._widgets, self._cache, self._masked = {}, {}, None

    def status(self, panes: list[str]) -> dict[str, Any]:
        """Return the model IDs of the widgets for some panes, the lab time, and a version that each input changes."""
        self._follow_board()
        lab = self.lab
        requested, self._requested = self._requested, ""
        models = {name: self._widget(name).model_id for name in panes}
        with lab.lock:
            store = lab.cluster.store
            clock = {"time": lab.now, "playing": lab.playing, "writes": store.revision - store.renewal_count}
        branch = next((name for name, one in self._forks().items() if one is lab), "")
        return {"models": models, "version": self._version, **clock, "pane": requested, "branch": branch}

    def _widget(self, name: str) -> Any:
        if name == "chaos" and name not in self._widgets:
            from k8slab.widgets.chaos import ChaosPanel

            self._widgets[name] = ChaosPanel(self.lab, self._widgets["board"])
        return self._widgets[name]

    def _extras(self) -> Extras:
        lab, history = self.lab, list(self._widgets["terminal"]._history)
        kubeconfig, url = json.dumps(lab.contexts.data()), self._widgets["browser"].browser.loaded.url
        return Extras(namespace=lab.namespace, kubeconfig=kubeconfig, url=url, history=history)

    def dump(self, draft: str = "") -> str:
        """Return the sandbox's file, with everything that `restore` needs."""
        shown, forks = self.lab, self._forks()
        with shown.lock:
            extras = self._extras()
        extras.draft = draft
        self._cache = {lab: saved for lab, saved in self._cache.items() if lab is shown or lab in forks.values()}
        others = {name: self._saved_lab(lab) for name, lab in forks.items() if lab is not shown}
        if len(forks) > 1:
            extras.forks = {name: others[name].text if name in others else "" for name in forks}
        return _file(extras, self._saved_lab(shown), *others.values())

    def _saved_lab(self, lab: Lab) -> savedlab.Parts:
        with lab.lock:
            version = _version_of(lab)
            saved_version, parts = self._cache.get(lab, (None, None))
            if parts is None or saved_version != version:
                parts = savedlab.parts(lab.cluster, parts, is_public)
                self._cache[lab] = (version, parts)
        return parts

    def share(self, question: str = "", mask: bool = True) -> dict[str, Any]:
        """Return the link and the file of the cluster, without the editor's text and the command history.

        ``secrets`` describes the values that placeholders replace. With an ``error``, the link and the file are empty.
        A twin has a real cluster's data, so it is masked whatever ``mask`` says.
        """
        lab, question = self.lab, limits.checked_question(question)
        secrets: list[str] = []
        with lab.lock:
            is_real = is_twin(lab.cluster)
            result = {"link": "", "file": "", "secrets": secrets, "isTooLarge": False, "isTwin": is_real, "error": ""}
            if mask or is_real:
                try:
                    masked = self._masked_cluster()
                except ExportError as error:
                    return result | {"error": str(error)}
                question = masked.mask(question)[: limits.MAX_QUESTION]
                secrets += masked.secrets
                if masked.cluster is not lab.cluster:
                    lab = Lab._of(masked.cluster)
                    lab.namespace = self.lab.namespace
            saved = self._saved_lab(lab) if lab is self.lab else savedlab.parts(lab.cluster)
            file = _file(Extras(namespace=lab.namespace, question=question), saved)
            link = share_link.create_link(lab, question)
        return result | {"link": link, "file": file, "isTooLarge": len(file) > MAX_FILE}

    def _masked_cluster(self) -> MaskedCluster:
        version = _version_of(self.lab)
        if self._masked is None or self._masked[0] != version:
            self._masked = version, masked_cluster(self.lab.cluster)
        return self._masked[1]

    def export(self, kind: str, mask: bool = True, title: str = "", start: str = "", end: str = "") -> dict[str, Any]:
        """Return the "replay" or the "scenario" of the board's lab. Empty times mean its whole history."""
        options = {"title": title.strip(), "mask": mask, "start": start.strip() or None, "end": end.strip() or None}
        file: dict[str, Any] = self._widgets["board"]._exported_file(kind, **options)
        return file

    def select_files(self, sizes: dict[str, int]) -> dict[str, int]:
        """Return how many bytes the page must read of each file that the learner has chosen."""
        return added_files.select(sizes)

    def add_files(self, files: list[tuple[str, int, str | None]]) -> str:
        """Copy the selected files into the terminal's home directory, and return a notice."""
        return added_files.add(self.lab, files)

    def fault_menu(self) -> list[dict[str, Any]]:
        """Return the things that can be broken now."""
        return faults.menu(self.lab)

    def inject(self, name: str, target: str) -> str:
        """Inject a fault and start the clock. Return what to look at."""
        advice = faults.inject(self.lab, name, target)
        self._start_clock()
        return advice

    def apply(self, text: str) -> dict[str, str]:
        """Apply a manifest and start the clock. Errors point to their line, as in a notebook."""
        from k8slab.explain.hints import pasted_text
        from k8slab.explain.hints.yaml_errors import pointed

        output = self.lab.kubectl("apply -f -", stdin=text, echo=False)
        if output.stdout:
            self._start_clock()
        errors = pointed(output.stderr, text, self.lab) if output.exit_code else output.stderr
        return {
            "stdout": output.stdout,
            "stderr": errors + ("" if pasted_text.breaks_syntax(text) else pasted_text.hint(text)),
        }

    def _start_clock(self) -> None:
        player = player_of(self.lab)
        player.held = False
        player.use()


def _version_of(lab: Lab) -> object:
    return lab.cluster, lab.now, len(lab.cluster.journal)


def _file(extras: Extras, shown: savedlab.Parts, *forks: savedlab.Parts) -> str:
    """Return a sandbox's file, which holds each binary content of its labs once."""
    packed = {digest: data for one in (shown, *forks) for digest, data in one.extractor.packed.items()}
    return with_extras(shown.text, extras) + savedlab.content_lines(packed)
