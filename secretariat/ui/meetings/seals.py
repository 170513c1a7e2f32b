"""The register of minutes: what was sealed, in order, whether it still holds, and the archived papers."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from PySide6.QtCore import QPoint
from PySide6.QtGui import QGuiApplication, QResizeEvent
from PySide6.QtWidgets import QWidget

from secretariat.base.errors import Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.base.progress import Progress
from secretariat.base.text import search_key
from secretariat.directory.places import OneMeeting
from secretariat.meetings.register.rows import SealRow, Verification
from secretariat.meetings.register.rules import KIND_LABELS, SealKind, grouped
from secretariat.meetings.register.rules.witnesses import SHORTEST
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.meetings.part import MeetingPart
from secretariat.ui.printing import preview_print, show_pdf, window_over
from secretariat.ui.widgets.basics import button, fill, named_line, row, stacked
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import EmptyState, centred, framed
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

_ROOMY = 780


def _columns(zone: Callable[[], ZoneInfo]) -> tuple[Column, ...]:
    return (
        Column(
            key="number",
            title=lambda: pgettext("column", "No."),
            text=lambda row: f"{row.number}",
            width=60,
            sort=lambda row: row.number,
            kind="number",
        ),
        Column(
            key="sealed",
            title=lambda: _("Sealed on"),
            width=100,
            sort=lambda row: row.sealed_at,
            text=lambda row: short_date(row.sealed_at.astimezone(zone()).date()),
        ),
        Column(
            key="meeting",
            title=lambda: _("Meeting"),
            text=lambda row: row.title,
            kind="two_lines",
            width=240,
            stretch=2,
            second=_held,
        ),
        Column(
            key="kind",
            title=lambda: pgettext("register", "Kind"),
            text=lambda row: _(KIND_LABELS[row.kind]),
            kind="pill",
            width=128,
            tone=lambda row: "warn" if row.kind is SealKind.ERRATUM else "info",
        ),
        Column(
            key="fingerprint",
            title=lambda: _("Fingerprint"),
            text=lambda row: grouped(row.printed[:SHORTEST]),
            second=lambda row: _("seal: {fingerprint}", fingerprint=grouped(row.fingerprint[:SHORTEST])),
            width=196,
            kind="two_lines",
            tip=lambda row: grouped(row.printed),
            is_sortable=False,
        ),
    )


def _held(row: SealRow) -> str:
    return _("{reference}, held on {date}", reference=row.reference, date=short_date(row.held_on))


def open_archived(context: UiContext, owner: QWidget, seal: SealRow) -> None:
    """Show the archived PDF of a line of the register."""
    app, window = context.opened, window_over(owner)
    name = _("Register no. {number}", number=seal.number)
    act(
        context,
        lambda _p: app.register.archived_pdf(seal.id),
        owner=owner,
        on_done=lambda content: show_pdf(context, window, name, f"{seal.reference}-{seal.number:04d}.pdf", content),
    )


class SealsView(MeetingPart):
    """One line for everything sealed; the file is compared with itself, and with papers that left it."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._context, self._app = context, context.opened
        self.print_button = button(_("Print the register"), icon="printer", on=self.print_register)
        self.check = button(_("Verify"), "primary", icon="checkcircle", on=self.verify)
        super().__init__(_("Register of minutes"), self.print_button, self.check, parent=parent)
        self._live = Live(self, context, lambda app: (app.register.entries(), app.zone), self._show)
        self.result = ResultStrip()
        self.forget = button(_("Forget it…"), "link", compact=True, on=self._forget)
        self.result.add_action(self.forget)
        self.forget.hide()
        self.compare = button(_("Compare with a paper…"), icon="upload", on=self.choose_paper)
        self.typed = named_line(_("or type its fingerprint, then Enter"), most=280)
        self.typed.returnPressed.connect(lambda: self.verify(self.typed.text()))
        self.search = SearchField(_("Meeting, number, fingerprint…"), widths=(248, 280))
        self.model = RowsModel(
            _columns(lambda: self._zone),
            search=lambda row: search_key(str(row.number), row.title, row.reference, row.printed, row.fingerprint),
        )
        self.table = RowsView(self.model, row_height=46, name=_("Register of minutes"))
        nothing = EmptyState("lock", _("Nothing is sealed yet"), _("Signed minutes are entered here when sealed."))
        self._stack = stacked(self.table, centred(nothing))
        card = framed(self._stack)
        self.open_button = button(_("Open the archived PDF"), icon="file", on=self.open_pdf)
        below = row(self.compare, (self.typed, 9), None)
        fill(self.body, self.result, row(self.search, None, self.open_button), (card, 1), below)
        self.search.serve(self.table)
        self.table.activated_row.connect(lambda _line: self.open_pdf())
        self.table.current_changed.connect(lambda line: self.open_button.setEnabled(line is not None))
        self.table.menu_asked.connect(self._menu)

    def verify(self, *papers: Path | str) -> None:
        """Compare the file with itself, with what this computer saw of it, and with ``papers``."""
        act(
            self._context,
            lambda progress: self._app.register.compare(papers, progress),
            on_done=self._verified,
            on_refused=self._refused,
            owner=self,
            title=_("Verifying the register"),
        )

    def choose_paper(self) -> None:
        """Ask for a paper that left, and compare with it."""
        kinds = ((_("Minutes, convocation, extract or e-mail"), "*.pdf *.eml *.tsr"),)
        if (paper := self._context.ask_open(self, _("Compare with a paper"), kinds)) is not None:
            self.verify(paper)

    def print_register(self) -> None:
        """Show the list of all that is sealed, to print or to keep."""
        app = self._app

        def work(target: Path, _progress: Progress) -> None:
            app.register.print_register(target)

        preview_print(
            self._context,
            self,
            work,
            title=_("Register of minutes"),
            file_name=f"{self._context.today().isoformat()} " + _("Register of minutes") + ".pdf",
            waiting=_("Writing the list"),
        )

    def open_pdf(self) -> None:
        """Show the archived paper of the current line."""
        seal = self.table.row_in_hand()
        if seal is not None:
            open_archived(self._context, self, seal)

    def _show(self, found: Any) -> None:
        rows, self._zone = found
        self.result.set_result("info", "")  # what was verified before may hold no longer
        self.model.replace(rows)
        if rows and self.table.current_row() is None:
            self.table.select_id(rows[-1].id)
        self._stack.setCurrentIndex(0 if rows else 1)
        self.print_button.setEnabled(bool(rows))
        self.open_button.setEnabled(self.table.current_row() is not None)
        self.header.set_texts(
            _("Register of minutes"), ngettext("{count} paper sealed", "{count} papers sealed", len(rows))
        )

    def _verified(self, found: Verification) -> None:
        agreeing = [each.text for each in found.testimonies if each.agrees]
        if found.faults:
            self.result.set_result("bad", found.verdict, " ".join((*found.faults[1:], found.meaning)))
        elif found.has_paper:
            self.result.set_result("ok", agreeing[0], " ".join((found.verdict, *agreeing[1:], found.meaning)))
        else:
            self.result.set_result("info", found.verdict, " ".join((*agreeing, found.meaning)))
        self.forget.setVisible(any(each.is_seat and not each.agrees for each in found.testimonies))
        line = next((each for each in self.model.rows if found.broken and each.number == found.broken.number), None)
        if line is not None:
            self.table.select_id(line.id)

    def _refused(self, refusal: Refusal) -> None:
        self.forget.hide()
        self.result.set_result("warn", str(refusal))

    def _forget(self) -> None:
        said = _(
            "Only if you know why, for example because a backup was put back on purpose. This computer will no longer "
            "tell of it; the papers that left still will."
        )
        if self._context.ask(self, _("Forget what this computer saw?"), said, verb=_("Forget it")):
            register = self._app.register
            act(self._context, lambda _p: register.forget_seen(), on_done=lambda _done: self.verify(), owner=self)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        for key in ("sealed", "kind"):
            self.table.layout_of_columns.set_shown(key, self.width() >= _ROOMY)

    def _menu(self, place: QPoint, lines: Any) -> None:
        if not lines:
            return
        seal: SealRow = lines[0]
        menu = PlainMenu(self)
        menu.addAction(_("Open the archived PDF"), self.open_pdf)
        menu.addAction(_("Copy the fingerprint"), lambda: QGuiApplication.clipboard().setText(seal.printed))
        menu.addAction(_("Show the meeting"), lambda: self._context.go_to(OneMeeting(seal.meeting_id)))
        menu.popup(place)
