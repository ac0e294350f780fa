"""Handing in on JupyterHub: sends a rehearsed notebook to the hub's service, and shows the receipt."""

from __future__ import annotations

from html import escape

from k8slab.course.lessons.feedback import Feedback
from k8slab.course.lessons.predict import marked
from k8slab.hub_client.client import Client, Unavailable
from k8slab.hub_client.protocol import MAX_NOTEBOOK_BYTES, Receipt, Refused
from k8slab.i18n import N_, _
from k8slab.views.result_box import block, result_box

NOT_REHEARSED = N_("The notebook cannot be sent as it is. The reason is below.")
NO_ANSWER = N_("The hub's service does not answer, so there is no receipt. Try again in a minute.")
#: The explanation of a refusal, by its HTTP status.
_REFUSALS = {
    403: N_("The hub does not permit your server to hand in. Tell your instructor."),
    404: N_("This exercise is not part of the hub's course."),
    409: N_("Your submissions have reached their limit of disk space. Tell your instructor."),
    413: N_("The notebook is larger than {size} MiB. Choose Edit > Clear Outputs of All Cells, and try again."),
    429: N_("You have handed in too often. Try again in a minute."),
    507: N_("The hub's disk is full. Tell your instructor."),
}


class HandIn:
    """The result of handing in. ``receipt`` is None if there is none, and ``feedback`` has the rehearsal's results."""

    def __init__(self, feedback: Feedback, receipt: Receipt | None = None, problem: str = "") -> None:
        self.feedback, self.receipt, self._problem = feedback, receipt, problem

    def _lines(self) -> list[tuple[str, str]]:
        """Return each line with its style."""
        if self.receipt is None:
            instead = _("You can also download the notebook, and give it to your instructor in another way.")
            return [("title", _("Not handed in")), ("row", self._problem), ("row", instead)]
        receipt, verdicts = self.receipt, self.feedback.verdicts
        time = f"{receipt.time.astimezone():%Y-%m-%d %H:%M:%S %Z}"
        lines = [
            ("title", _("Handed in: version {number}").format(number=receipt.version)),
            ("row", _("The hub received it from {login} at {time}.").format(login=receipt.login, time=time)),
        ]
        if failed := sum(not one.passed for one in verdicts):
            warning = _("Checks that failed in this version: {failed} of {total}. You can fix them and hand in again.")
            lines.append(("row strong", warning.format(failed=failed, total=len(verdicts))))
        return [*lines, ("row muted small", f"SHA-256: {receipt.sha256}")]

    def __repr__(self) -> str:
        return "\n".join([*(text for _style, text in self._lines()), "", repr(self.feedback)]).rstrip()

    def _repr_html_(self) -> str:
        parts = [block(style, marked(text)) for style, text in self._lines()]
        if self.receipt is None:
            # The JupyterLab extension handles a click on this class.
            label = escape(_("Download notebook"))
            parts.append(block("row", f'<button class="k8slab-download jp-mod-styled jp-mod-accept">{label}</button>'))
        # A receipt for failed checks is not green, so that nobody takes it for full points.
        passed = False if self.receipt is None else self.feedback.passed or None
        has_feedback = self.feedback.verdicts or self.feedback.notes or self.feedback.warning
        return result_box("receipt", passed, *parts) + (self.feedback._repr_html_() if has_feedback else "")


def send(client: Client, exercise: str, feedback: Feedback) -> HandIn:
    """Send the notebook of a rehearsal, exactly as it was rehearsed."""
    feedback.next_step = None
    if feedback.submission is None:
        return HandIn(feedback, problem=_(NOT_REHEARSED))
    try:
        return HandIn(feedback, client.hand_in(exercise, feedback.submission))
    except Unavailable:
        return HandIn(feedback, problem=_(NO_ANSWER))
    except Refused as refusal:
        text = _(_REFUSALS[refusal.status]) if refusal.status in _REFUSALS else _("The hub refused it: {reason}.")
        return HandIn(feedback, problem=text.format(size=MAX_NOTEBOOK_BYTES >> 20, reason=refusal))
