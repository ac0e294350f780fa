"""`Browser`: the current page, the history and the cookies of a browser outside the cluster."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

from k8slab.base.i18n import _
from k8slab.errors import CommandError, K8sLabError
from k8slab.explain.views.browser.page import Page, PageAttributes
from k8slab.explain.views.browser.sanitizer import Form
from k8slab.notebook.lab.browser.cookies import CookieJar
from k8slab.notebook.lab.browser.loading import SERVICE, Loader, Request, absolute_url, start_page

if TYPE_CHECKING:
    from k8slab.explain.views.browser.sanitizer import Fields
    from k8slab.notebook.lab.lab import Lab

MAX_HISTORY, MAX_FORM_LENGTH = 50, 100_000
MULTIPART, BOUNDARY = "multipart/form-data", "k8slabFormBoundary7MA4YWxkTrZu0gW"


class Browser(PageAttributes):
    """A web browser outside the cluster. Its methods return the new page, and take no lab time.

    Attributes:
        auto_reload (bool): Whether the page is reloaded as lab time passes.
    """

    def __init__(self, lab: Any) -> None:
        self.lab, self.auto_reload = lab, False
        self.history: deque[str] = deque(maxlen=MAX_HISTORY)
        #: The number of pages that the user has loaded, without automatic reloads.
        self.visits = 0
        #: The latest page. Unlike `page`, reading it never reloads.
        self.loaded = Page()
        self._cookies, self._turn, self._loaded_at = CookieJar(), 0, (-1, -1)

    @property
    def page(self) -> Page:
        """The current page."""
        self.update()
        return self.loaded

    def open(self, url: str) -> Page:
        """Open a URL, or a Service as ``"svc/NAME[.NAMESPACE][:PORT][/PATH]"``. ``""`` lists the entry points."""
        url = str(url).strip()
        if not url or SERVICE.fullmatch(url):
            return self._visit(Request(url))
        has_no_scheme = not url.startswith("/") and not re.match(r"\w+://", url)
        return self.open_link(f"http://{url}" if has_no_scheme else url)

    def open_link(self, reference: str) -> Page:
        """Open the target of a link, which may be relative to the current page."""
        return self._visit(Request(absolute_url(reference, self.loaded.url)))

    def follow(self, text: str) -> Page:
        """Follow the link with this text, or else the first that contains it. Raises CommandError without one."""
        links = self.page.links
        found = text if text in links else next((each for each in links if str(text).lower() in each.lower()), None)
        if found is None:
            raise CommandError(
                _("The page has no link {text}. Its links: {links}").format(text=repr(text), links=_listed(links))
            )
        return self.open_link(links[found])

    def submit(self, fields: Mapping[str, object] | None = None, button: str | None = None) -> Page:
        """Fill in and submit the first form that has these fields and a button with this text.

        Other fields keep their values. Raises CommandError if the page has no such form.
        """
        if not isinstance(fields, Mapping | None):
            raise CommandError(_("Pass the fields as a dict, or a button's text as button=."))
        given, forms = dict(fields or {}), self.page.document.forms
        for form in forms:
            if given.keys() <= set(form.names) and button in (None, *form.buttons):
                pressed = form.buttons[button] if button else next(iter(form.buttons.values()), [])
                kept = [(name, value) for name, value in (*form.values, *pressed) if name not in given]
                return self.send_form(form, [*kept, *((name, str(value)) for name, value in given.items())])
        raise CommandError(
            _("The page has no such form. Its fields: {fields}. Its buttons: {buttons}").format(
                fields=_listed(name for form in forms for name in form.names),
                buttons=_listed(text for form in forms for text in form.buttons),
            )
        )

    def send_form(self, form: Form, fields: Fields) -> Page:
        """Send these names and values to a form's target."""
        url, query = absolute_url(form.action, self.loaded.url), urlencode(fields, errors="replace")
        if len(query) > MAX_FORM_LENGTH:
            raise CommandError(_("The form is too large. It can hold {size} bytes.").format(size=MAX_FORM_LENGTH))
        if form.method.lower() != "post":
            return self.open_link(f"{url.partition('?')[0]}?{query}")
        if form.enctype.lower() != MULTIPART:
            return self._visit(Request(url, "application/x-www-form-urlencoded", query))
        part = '--{}\r\nContent-Disposition: form-data; name="{}"\r\n\r\n{}\r\n'
        body = "".join(part.format(BOUNDARY, name.replace('"', "%22"), value) for name, value in fields)
        return self._visit(Request(url, f"{MULTIPART}; boundary={BOUNDARY}", f"{body}--{BOUNDARY}--\r\n"))

    def reload(self) -> Page:
        """Load the current URL again, with GET: a form is never sent twice."""
        return self._visit(Request(self.loaded.url))

    def back(self) -> Page:
        """Load the previous URL, if there is one."""
        return self._visit(Request(self.history.pop()), is_back=True) if self.history else self.page

    def update(self) -> None:
        """Refresh the entry points, or with `auto_reload` the page, if the lab has changed.

        Even a GET writes logs and draws random numbers, so it goes to a fork. The lab's history then does not depend on
        how long the browser was open.
        """
        with self.lab.lock:
            if not self.loaded.url:
                self.loaded = start_page(self.lab)
            elif self.auto_reload and not self.loaded.is_post and self._moment() != self._loaded_at:
                self._preview(self.loaded.url)

    def _moved_to(self, lab: Lab) -> Browser:
        """Return a browser with this one's address, history and cookies on another branch, which it does not change."""
        moved = Browser(lab)
        moved.auto_reload = self.auto_reload
        moved.history = self.history.copy()
        moved._cookies = CookieJar(self._cookies)
        if self.loaded.url:
            # A lab that cannot be copied, or that lacks the Service, shows its entry points.
            with lab.lock, suppress(K8sLabError):
                moved._preview(self.loaded.url)
        return moved

    def _preview(self, url: str) -> None:
        self._turn += 1
        fork = self.lab.fork()
        with fork.lock:
            loader = Loader(self.lab, fork.cluster, CookieJar(self._cookies), self._turn)
            self.loaded, self._loaded_at = loader.load(Request(url)), self._moment()

    def _moment(self) -> tuple[int, int]:
        return self.lab.cluster.clock.now, len(self.lab.cluster.journal)

    def _visit(self, request: Request, is_back: bool = False) -> Page:
        lab = self.lab
        with lab.lock:
            page = Loader(lab, lab.cluster, self._cookies).load(request) if request.url else start_page(lab)
            if page.url.rstrip("/") != self.loaded.url.rstrip("/") and not (is_back or self.loaded.is_post):
                self.history.append(self.loaded.url)
            self.loaded, self._loaded_at, self.visits = page, self._moment(), self.visits + 1
            return page

    def __repr__(self) -> str:
        return repr(self.page)

    def _repr_html_(self) -> str:
        return self.page._repr_html_()


def _listed(names: Iterable[str]) -> str:
    return ", ".join(map(repr, list(dict.fromkeys(names))[:20])) or _("none")
