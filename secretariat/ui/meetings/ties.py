"""Ties between the voters of an assembly: facts for the executive committee, to read or to print."""

from __future__ import annotations

from dataclasses import asdict

from PySide6.QtCore import QSize, Qt
from PySide6.QtWidgets import QWidget

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.guard import phrases
from secretariat.guard.commands import SetLimits
from secretariat.guard.rows import Chapter, Findings
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.live import Live
from secretariat.ui.page import Page
from secretariat.ui.printing import preview_print
from secretariat.ui.widgets.basics import Pill, clear, column, label, named, row, show_added
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.panels import Panel, ScrollColumn
from secretariat.ui.widgets.values import CountEdit


class TiesDialog(SheetDialog):
    """Follows the file while it is open: pouvoirs that come in, arrivals."""

    def __init__(self, page: Page, meeting_id: int) -> None:
        super().__init__(page, phrases.title(), phrases.caution(), size=QSize(860, 660))
        self._page, self._meeting_id = page, meeting_id
        self.found: Findings | None = None
        self.basis, self._chapters = label("", "medium", wrap=True), column(spacing=10)
        content = Panel("surface", margins=(0, 0, 8, 0), spacing=10)
        content.add(self.basis, self._chapters, None)
        self.scrolled = named(ScrollColumn(content), phrases.title())
        self.scrolled.setFocusPolicy(Qt.FocusPolicy.StrongFocus)  # it holds no control: arrows scroll it
        self.body.addWidget(self.scrolled, 1)
        self.limits = self.add_button(_("Change the limits…"), "quiet", on=self.ask_limits)
        self.add_button(_("Close"), on=self.reject)
        self.paper = self.add_button(_("Print…"), "primary", icon="printer", on=self.print_page, is_default=True)
        self._live = Live(self, page.context)
        self._live.ask(lambda app: app.guard.findings(meeting_id), self._show, on_refused=self._refused)

    def _refused(self, refusal: Refusal) -> None:
        self._page.context.notify(str(refusal), kind="refused")
        self.reject()

    def _show(self, found: Findings) -> None:
        self.found = found
        self.basis.setText(phrases.basis(found))
        clear(self._chapters)
        for chapter in phrases.chapters(found):
            self._chapters.addWidget(_card(chapter))
        show_added(self._chapters)

    def print_page(self) -> None:
        service, meeting_id, title = self._page.context.opened.guard, self._meeting_id, phrases.title()
        preview_print(
            self._page.context,
            self._page,
            lambda target, _progress: service.print_findings(target, meeting_id),
            title=title,
            file_name=_("Confidential - {title}.pdf", title=title),
            waiting=title,
        )
        self.accept()

    def ask_limits(self) -> None:
        if self.found is None:
            return
        form, limits = Form(), self.found.limits
        for key, text in (
            ("group_percent", _("A group: percent of the votes")),
            ("proxies", _("Pouvoirs in one hand")),
            ("newcomers_percent", _("Newcomers: percent of the voters")),
            ("days", _("Newcomers: days since admission")),
            ("sponsored", _("Newcomers of one sponsor")),
        ):
            form.add(key, text, CountEdit(), 6, required=True)
        FormDialog(
            self._page,
            form,
            title=_("From where on a fact is marked"),
            verb=_("Record"),
            over=self,
            subtitle=_("The same for every member and every assembly."),
            make=lambda values: SetLimits(**values, over=limits),
            send=self._page.context.opened.guard.set_limits,
            draft_name="guard limits",
        ).begin(asdict(limits))


def _card(chapter: Chapter) -> QWidget:
    card = Panel("soft", margins=(16, 12, 16, 14), spacing=8)
    card.add(column(label(chapter.title, "sub"), label(chapter.rule, "small", wrap=True), spacing=2))
    for point in chapter.points:
        head = row((label(point.text, "strong" if point.facts else "", wrap=True), 1))
        if point.is_over_limit:
            head.addWidget(Pill(_("limit reached"), "info", small=True), 0, Qt.AlignmentFlag.AlignTop)
        card.add(column(head, *(label(each, "small", wrap=True) for each in point.facts), spacing=2))
    return card
