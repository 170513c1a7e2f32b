"""The cards beside and below the agenda: documents, rules of the statutes, the days that count."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QDragEnterEvent, QDropEvent
from PySide6.QtWidgets import QGridLayout, QPushButton, QSizePolicy, QWidget

from secretariat.base.formats import date_text, weekday
from secretariat.base.i18n import _, ngettext
from secretariat.meetings.phrases import (
    reasons_text,
    sending_sentence,
    sending_steps,
    sending_title,
)
from secretariat.meetings.preparing.phrases import how_steps, how_text, late_sentence, standing_text, step_text
from secretariat.meetings.preparing.rows import MeetingPlan
from secretariat.meetings.preparing.rules import Deadline, Standing, Step
from secretariat.meetings.rows import DocumentRow, MeetingSheet
from secretariat.meetings.rules import DocumentState, MeetingState
from secretariat.meetings.rules.subjects import Subject, subject_of
from secretariat.ui.meetings.words import leaving_text, some_names, to_convene_text
from secretariat.ui.widgets.basics import Picture, Pill, boxed, button, clear, column, label, row, spaced
from secretariat.ui.widgets.panels import Card, SectionTitle
from secretariat.ui.widgets.plain import PlainMenu


class DocumentsCard(Card):
    """Documents of a meeting, attached or expected; a file dropped here is attached."""

    add_asked = Signal()
    announce_asked = Signal()
    attach_asked = Signal(object)
    open_asked = Signal(object)
    report_asked = Signal()
    rename_asked = Signal(object)
    remove_asked = Signal(object)
    dropped = Signal(object)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(16, 10, 16, 12), spacing=6, parent=parent)
        self.setAcceptDrops(True)
        self.add(
            SectionTitle(_("Documents to attach"), link=_("Add"), on_link=self.add_asked.emit, icon="plus", role="sub")
        )
        self._holder = QWidget()
        self._grid = QGridLayout(self._holder)
        spaced(self._grid, spacing=2)
        self._grid.setHorizontalSpacing(32)
        self._documents: tuple[DocumentRow, ...] = ()
        self._is_narrow = False
        self.empty = label(_("None. Add a document, or drop a file here."), "small", wrap=True)
        self.announce = button(_("Announce a document to come"), "link", compact=True, on=self.announce_asked.emit)
        self.add(self._holder, self.empty, row(self.announce, None))

    def show_documents(self, documents: tuple[DocumentRow, ...]) -> None:
        """Show the documents in two columns, read downwards; in one where two have no room."""
        self._documents = documents
        self._lay_out()

    def set_narrow(self, is_narrow: bool) -> None:
        """Say whether there is room for one column only."""
        if is_narrow != self._is_narrow:
            self._is_narrow = is_narrow
            self._lay_out()

    def _lay_out(self) -> None:
        documents = self._documents
        clear(self._grid)
        half = len(documents) if self._is_narrow else (len(documents) + 1) // 2
        for at, document in enumerate(documents):
            self._grid.addWidget(self._line(document), at % half, at // half)
        self._grid.setColumnStretch(0, 1)
        self._grid.setColumnStretch(1, 0 if self._is_narrow else 1)
        self._holder.setVisible(bool(documents))
        self.empty.setVisible(not documents)

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        if event.mimeData().hasUrls():
            event.acceptProposedAction()

    def dropEvent(self, event: QDropEvent) -> None:
        for url in event.mimeData().urls():
            if url.isLocalFile():
                self.dropped.emit(Path(url.toLocalFile()))

    def _line(self, document: DocumentRow) -> QWidget:
        is_attached = document.state is DocumentState.ATTACHED
        name = button(document.title, "quiet", icon="file", compact=True)
        name.setSizePolicy(QSizePolicy.Policy.Minimum, QSizePolicy.Policy.Fixed)
        name.clicked.connect(lambda _checked=False: self._menu(name, document))
        name.setAccessibleDescription(_("Attached") if is_attached else _("Expected"))
        pill = (
            Pill(_("Attached"), "ok", "done", small=True)
            if is_attached
            else Pill(_("Expected"), "warn", "part", small=True)
        )
        return boxed(row(name, None, pill, spacing=4))

    def _menu(self, at: QPushButton, document: DocumentRow) -> None:
        menu = PlainMenu(self)
        if document.digest:
            menu.addAction(_("Open"), lambda: self.open_asked.emit(document))
        if subject_of(document.title) is Subject.ACTIVITY:
            menu.addAction(_("Open the year’s report"), self.report_asked.emit)
        menu.addAction(
            _("Replace the file…") if document.digest else _("Attach a file…"),
            lambda: self.attach_asked.emit(document),
        )
        menu.addAction(_("Rename"), lambda: self.rename_asked.emit(document))
        menu.addAction(_("Remove"), lambda: self.remove_asked.emit(document))
        menu.popup(at.mapToGlobal(at.rect().bottomLeft()))


class RulesCard(Card):
    """What the statutes ask of this meeting, met or not, with the computation in words on demand."""

    statutes_asked = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(16, 10, 16, 12), spacing=8, parent=parent)
        self.heading = SectionTitle(
            _("Rules of the statutes"), link=_("Show the computation"), on_link=self.toggle, role="sub"
        )
        self._holder = QWidget()
        self._lines = column()
        self._holder.setLayout(self._lines)
        self.steps = label("", "small", wrap=True)
        self.steps.hide()
        self.statutes = button(_("Your statutes…"), "link", compact=True, on=self.statutes_asked.emit)
        self.add(self.heading, self._holder, self.steps, row(self.statutes, None))

    def toggle(self) -> None:
        """Show or hide the computation."""
        self.steps.setVisible(self.steps.isHidden())
        if self.heading.link is not None:
            self.heading.link.setText(_("Show the computation") if self.steps.isHidden() else _("Hide the computation"))

    def show_sheet(self, sheet: MeetingSheet, plan: MeetingPlan | None = None) -> None:
        """Judge a meeting; ``plan`` tells what the agenda of a coming one lacks."""
        clear(self._lines)
        for picture, token, title, detail in _judgements(sheet, plan):
            self._lines.addWidget(_rule(picture, token, title, detail))
        steps = sending_steps(sheet.sending, sheet.held_on)
        self.steps.setText("\n".join(f"{at}. {step}" for at, step in enumerate(steps, start=1)))


def _rule(picture: str, token: str, title: str, detail: str) -> QWidget:
    said = label(title, "medium", tone="bad" if token == "bad" else "", wrap=True)
    texts = column(said, spacing=0)
    if detail:
        texts.addWidget(label(detail, "small", wrap=True))
    return boxed(row((Picture(picture, token, 16), Qt.AlignmentFlag.AlignTop), (texts, 1), spacing=10))


def _judgements(sheet: MeetingSheet, plan: MeetingPlan | None) -> list[tuple[str, str, str, str]]:
    """Picture, colour, title and detail of each rule."""
    found: list[tuple[str, str, str, str]] = []
    sending = sheet.sending
    if sheet.leaving is not None:
        then = _("The meeting is convened once all of them have left.") if sheet.state is MeetingState.DRAFT else ""
        found.append(("send", "warn", leaving_text(sheet.leaving), then))
    if (sheet.state is MeetingState.DRAFT or sheet.to_send_count) and sheet.held_on >= sheet.today:
        tone = "bad" if sending.days_left <= 0 else "warn" if sending.days_left <= 3 else "ok"
        picture = "checkcircle" if tone == "ok" else "alert"
        found.append((picture, tone, sending_title(sending), sending_sentence(sending, sheet.held_on)))
    elif sheet.convened_on is not None:
        is_late = (sheet.last_sent_on or sheet.convened_on) > sending.last_on and not sending.is_advised
        title = _("Convened after the last day") if is_late else _("Convened in time")
        found.append(
            (
                "alert" if is_late else "checkcircle",
                "warn" if is_late else "ok",
                title,
                sending_sentence(replace(sending, days_left=0), sheet.held_on) if not is_late else "",
            )  # they left in time
        )
    elif sheet.state is not MeetingState.CANCELLED:
        found.append(
            (
                "alert",
                "bad",
                _("No convocation was sent"),
                sending_sentence(replace(sending, days_left=0), sheet.held_on),
            )
        )
    if sheet.unconvened:
        found.append(("alert", "warn", to_convene_text(len(sheet.unconvened)), some_names(sheet.unconvened)))
    lacks = _lacks(plan) if plan is not None else []
    found += lacks
    if sheet.agenda and not lacks:
        count = ngettext("{count} item.", "{count} items.", len(sheet.agenda))
        found.append(("checkcircle", "ok", _("Agenda complete"), count))
    if sheet.convened_by:
        article = sheet.statutes.articles.get("convening_organ", "")
        found.append(("checkcircle", "ok", _("Convened by {who}", who=sheet.convened_by), article))
    if sheet.video_link and not sheet.statutes.remote_allowed:
        why = _("Who is connected does not count for the quorum, unless your statutes say so.")
        found.append(("alert", "warn", _("Video is not provided for by the recorded rules"), why))
    if sheet.latest_on is not None and sheet.held_on > sheet.latest_on:
        found.append(("alert", "warn", _("The statutes want it held by {date}", date=date_text(sheet.latest_on)), ""))
    if sheet.gaps:
        found.append(
            ("alert", "warn", _("Convocation to complete"), _("Missing: {what}.", what=reasons_text(sheet.gaps)))
        )
    expected = [document.title for document in sheet.documents if document.state is DocumentState.EXPECTED]
    if expected:
        title = ngettext("{count} document expected", "{count} documents expected", len(expected))
        found.append(("clock", "warn", title, ", ".join(expected)))
    return [*found, *_added(sheet)]


def _lacks(plan: MeetingPlan) -> list[tuple[str, str, str, str]]:
    """What is voted and not yet ready for it."""
    found = []
    if plan.to_elect:
        found.append(("alert", "warn", _("Seats and candidates to enter"), some_names(plan.to_elect)))
    if plan.to_write:
        count = len(plan.to_write)
        title = ngettext("{count} resolution without its text", "{count} resolutions without their text", count)
        found.append(("alert", "warn", title, some_names(plan.to_write)))
    return found


def _added(sheet: MeetingSheet) -> list[tuple[str, str, str, str]]:
    """What joined the agenda after the convocations: never announced, announced too late, or in time (AG-10)."""
    last = date_text(sheet.sending.adding_until)
    found = []
    untold = [item.title for item in sheet.agenda if item.is_late and item.told_on is None]
    if untold:
        text = _("It cannot be voted: {items}.", items=", ".join(untold))
        if sheet.state is MeetingState.CONVENED and sheet.today <= sheet.sending.adding_until:
            told = _("A corrected convocation sent to everybody until {date} puts it on the agenda.", date=last)
            text = f"{text} {told}"
        found.append(("alert", "warn", _("Added after the convocations"), text))
    for day in sorted({item.told_on for item in sheet.agenda if item.told_on is not None}):
        titles = ", ".join(item.title for item in sheet.agenda if item.told_on == day)
        if day > sheet.sending.adding_until:
            title = _("Corrected convocation of {date}, too late", date=date_text(day))
            text = _("It had to leave by {last}. It cannot be voted: {items}.", last=last, items=titles)
            found.append(("alert", "warn", title, text))
        else:
            title = _("Announced by the corrected convocation of {date}", date=date_text(day))
            found.append(("checkcircle", "ok", title, titles))
    return found


_LOOKS = {
    Standing.DONE: ("checkcircle", "ok"),
    Standing.LATE: ("alert", "bad"),
    Standing.TODAY: ("alert", "warn"),
    Standing.COMING: ("clock", "text2"),
    Standing.CLOSED: ("checkcircle", "text2"),
}
_SOON_DAYS = 3


class PlanningCard(Card):
    """Every day of a planning on one line; ``calendar_asked`` to take it to another program."""

    calendar_asked = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(16, 10, 16, 12), spacing=6, parent=parent)
        self.add(
            SectionTitle(
                _("Backwards planning"),
                link=_("To my calendar"),
                on_link=self.calendar_asked.emit,
                icon="calendar",
                role="sub",
            )
        )
        self._holder = QWidget()
        self._grid = QGridLayout(self._holder)
        spaced(self._grid, spacing=6)
        self._grid.setHorizontalSpacing(12)
        self._grid.setColumnStretch(1, 1)
        self.add(self._holder)

    def show_plan(self, plan: MeetingPlan | None) -> None:
        """Show another planning; nothing without one."""
        clear(self._grid)
        self.setVisible(plan is not None)
        if plan is None:
            return
        for at, deadline in enumerate(plan.deadlines):
            picture, tone = _look(deadline)
            top = Qt.AlignmentFlag.AlignTop
            self._grid.addWidget(Picture(picture, tone, 16), at, 0, top)
            self._grid.addWidget(_what(deadline, plan), at, 1, top)
            self._grid.addWidget(_when(deadline), at, 2, top)


def _look(deadline: Deadline) -> tuple[str, str]:
    picture, tone = _LOOKS[deadline.standing]
    if deadline.is_advisory and deadline.standing is Standing.LATE:
        return "clock", "text2"
    if deadline.standing is Standing.COMING and deadline.days_left <= _SOON_DAYS:
        return "clock", "warn"
    return ("alert", "warn") if deadline.standing is Standing.DONE and deadline.breaks_rule else (picture, tone)


def _what(deadline: Deadline, plan: MeetingPlan) -> QWidget:
    is_bad = deadline.standing is Standing.LATE and not deadline.is_advisory
    said = column(label(step_text(deadline), "medium", tone="bad" if is_bad else "", wrap=True), spacing=0)
    count = _count(deadline, plan)
    how, warning = " · ".join(filter(None, (how_text(deadline, plan.held_on), count))), late_sentence(deadline)
    if how:
        said.addWidget(label(how, "small", wrap=True))
    if warning:
        said.addWidget(label(warning, "small", tone="bad" if is_bad else "", wrap=True))
    holder = boxed(said)
    holder.setToolTip("\n".join(how_steps(deadline, plan.held_on)))
    return holder


def _count(deadline: Deadline, plan: MeetingPlan) -> str:
    if deadline.step is Step.CANDIDACIES and plan.candidate_count:
        return ngettext("{count} candidate", "{count} candidates", plan.candidate_count)
    if deadline.step is Step.PROXIES and plan.proxy_count:
        return ngettext("{count} proxy", "{count} proxies", plan.proxy_count)
    return ""


def _when(deadline: Deadline) -> QWidget:
    day = label(_("{weekday} {date}", weekday=weekday(deadline.on)[:3] + ".", date=date_text(deadline.on)), "medium")
    is_bad = deadline.standing is Standing.LATE and not deadline.is_advisory
    where = label(standing_text(deadline), "small", tone="bad" if is_bad else "")
    for each in (day, where):
        each.setAlignment(Qt.AlignmentFlag.AlignRight)
    return boxed(row(column(day, where, spacing=0)))
