"""« Le bilan »: the report of a year, drawn from the data; each figure opens its rows (design 39)."""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property, partial
from pathlib import Path
from typing import Any

from PySide6.QtCore import QEvent, Qt, QTimer
from PySide6.QtWidgets import QApplication, QMenu, QPushButton, QWidget

from secretariat.application import Application
from secretariat.base import formats
from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.directory.places import Home, OneMeeting, Place, YearPortrait, YearReport
from secretariat.reports import phrases
from secretariat.reports.phrases.sentences import is_outdated
from secretariat.reports.rows import Report, ReportSheet
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.gestures import press
from secretariat.ui.live import Live
from secretariat.ui.page import Page
from secretariat.ui.printing import preview_print
from secretariat.ui.reports.behind import CHANGED, BehindPanel
from secretariat.ui.reports.cards import Cards
from secretariat.ui.reports.head import ReportHead, to_join
from secretariat.ui.widgets.basics import column, line, row
from secretariat.ui.widgets.panels import ScrollColumn
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.written import write_file


class ReportPage(Page):
    """A draft follows every change of the association; a frozen version only says which figures would differ."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "window")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.context = context
        self.sheet: ReportSheet | None = None
        self.key = ""  # of what the panel shows
        self._opener: QWidget | None = None
        self._live = Live(self, context)
        head = self.head = ReportHead()
        self.cards = Cards(context)
        self._scroller, self._edge = ScrollColumn(self.cards), line(vertical=True)
        self._scroller.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._body = row((self._scroller, 1), self._edge, spacing=0)
        self.setLayout(column(head, (self._body, 1), spacing=0))
        self._edge.hide()
        for pressed, call in (
            (head.back, lambda: context.go_to(Home())),
            (head.changed, lambda: self.open(CHANGED)),
            (head.years, lambda: self._drop(head.years, self.years_menu)),
            (head.excel, self.write_workbook),
            (head.more, lambda: self._drop(head.more, self.more_menu)),
            (head.pdf, self.show_pdf),
            (head.join, self.join),
        ):
            pressed.clicked.connect(lambda _checked=False, pressed=pressed, call=call: press(pressed, call))
        head.compared.activated.connect(self._compare)
        self.cards.opened.connect(self.open)
        self.cards.reached.connect(lambda key: self.open(key) if self.key else None)

    @cached_property
    def panel(self) -> BehindPanel:
        made = BehindPanel(self.context)
        self._body.addWidget(made)
        made.closed.connect(self.close_panel)
        made.key_asked.connect(self.open)
        return made

    # What the window asks for

    def go_to(self, place: Place) -> None:
        if isinstance(place, YearReport):
            self.choose(place.year, meeting_id=place.meeting_id)
            self.cards.tiles["members"].setFocus()
            if isinstance(place, YearPortrait):
                self._live.when_shown(self.show_portrait)

    def activate(self) -> None:
        if not self.isAncestorOf(QApplication.focusWidget() or self.window()):
            (self.focusWidget() or self.cards.tiles["members"]).setFocus()

    def edit_record(self) -> None:
        """F2: the sentence of the card that holds the cursor."""
        if (card := self.cards.card_of(self.focusWidget())) is not None:
            card.sentence.open()

    def step_back(self) -> None:
        self.close_panel()

    def areas(self) -> list[QWidget]:
        return [self.head, self.cards, *([self.panel] if self.key else [])]

    def export_rows(self) -> None:
        """The rows of the panel while it is open; else all the figures."""
        (super().export_rows if self.key else self.write_workbook)()

    def print_rows(self) -> None:
        (super().print_rows if self.key else self.show_pdf)()

    # Looking

    def choose(
        self, year: int | None, *, compared: int | None = None, number: int | None = None, meeting_id: int | None = None
    ) -> None:
        """Show a year, the one in hand without any; it stays the one shown whatever becomes of the assemblies."""
        chosen = [year]

        def read(app: Application) -> ReportSheet:
            chosen[0] = chosen[0] or app.reports.year_in_hand(meeting_id)
            return app.reports.sheet(chosen[0], compared_year=compared, number=number)

        self._live.ask(read, self._show, on_refused=partial(self._refused, year, number))

    def _refused(self, year: int | None, number: int | None, refusal: Refusal) -> None:
        if number is None:
            self.context.notify(str(refusal), kind="refused")
        else:  # the making of that version was undone
            self.choose(year)

    def _show(self, sheet: ReportSheet) -> None:
        if self.sheet is not None and self.sheet.report.year != sheet.report.year:
            self._scroller.verticalScrollBar().setValue(0)
        self.sheet = sheet
        self.head.show_sheet(sheet)
        self.cards.show_sheet(sheet)
        if self.key and not self.panel.show_key(sheet, self.key):
            self.close_panel()

    def _compare(self) -> None:
        if self.sheet is not None:
            self.choose(self.sheet.report.year, compared=self.head.compared.value())

    def open(self, key: str) -> None:
        """Show the rows behind a figure. The cursor stays; asked again, it goes to them."""
        focus = QApplication.focusWidget()
        if self.sheet is not None and self.panel.show_key(self.sheet, key):
            if focus is not None and self.isAncestorOf(focus) and not self.panel.isAncestorOf(focus):
                self._opener = focus
            if key == self.key and self.panel.table is not None:
                self.panel.table.setFocus()
            self._set_key(key)
        self.cards.set_chosen(self.key)

    def close_panel(self) -> None:
        """The cursor goes back to the figure."""
        if self.key:
            if self.panel.isAncestorOf(QApplication.focusWidget() or self) and self._opener is not None:
                self._opener.setFocus()
            self._set_key("")
            self.cards.set_chosen("")

    def _set_key(self, key: str) -> None:
        moves, self.key = bool(key) != bool(self.key), key
        self.panel.setVisible(bool(key))
        self._edge.setVisible(bool(key))
        if moves:  # in a narrow window the cards change their places
            QTimer.singleShot(0, self, self._keep_in_sight)

    def _keep_in_sight(self) -> None:
        QApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
        if self._opener is not None and self.cards.isAncestorOf(self._opener):
            self._scroller.ensureWidgetVisible(self._opener)

    # Menus

    def _drop(self, under: QPushButton, make: Callable[[ReportSheet], QMenu]) -> None:
        if self.sheet is not None:
            menu = make(self.sheet)
            menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
            menu.popup(under.mapToGlobal(under.rect().bottomLeft()))

    def years_menu(self, sheet: ReportSheet) -> QMenu:
        """The other years, and the versions of this one."""
        menu, report = PlainMenu(self), sheet.report
        for year, name in sheet.years:
            _option(menu, name, year == report.year, partial(self.choose, year))
        menu.addSeparator()
        for number, frozen_on in sheet.versions if len(sheet.versions) > 1 else ():
            said = _("Version {number}, a draft", number=number)
            if frozen_on is not None:
                said = _("Version {number}, frozen on {day}", number=number, day=formats.date_text(frozen_on))
            _option(menu, said, number == report.number, partial(self.choose, report.year, number=number))
        return menu

    def show_member_pages(self, year: int) -> None:
        """« Votre année avec nous » of every member, in the order of the envelopes."""
        service, title = self.context.opened.member_years, _("Your year with us")
        preview_print(
            self.context,
            self,
            lambda target, progress: service.print_pages(target, year, progress=progress),
            title=title,
            file_name=f"{title} {year}.pdf",
            waiting=_("One page for each member"),
        )

    def more_menu(self, sheet: ReportSheet) -> QMenu:
        """The other papers, what is set, freezing without an assembly, another version."""
        menu, report, service = PlainMenu(self), sheet.report, self.context.opened.reports
        year, is_draft = report.year, report.frozen_on is None
        menu.addAction(_("One-page portrait, for the press and the region"), self.show_portrait)
        menu.addAction(_("One page for each member"), lambda: self.show_member_pages(year))
        menu.addSeparator()
        for name, said in (
            ("names_firms", _("Name in the PDF the firms that come most")),
            ("counts_managers", _("Count one job for a member without employees")),
        ):
            is_on: bool = getattr(report, name)
            change = partial(service.set_options, year, **{name: not is_on})
            _option(menu, said, is_on, partial(self._act, change)).setEnabled(is_draft)
        menu.addSeparator()
        if (meeting_id := report.meeting_id) is not None:
            menu.addAction(_("See the assembly"), lambda: self.context.go_to(OneMeeting(meeting_id)))
        if is_draft:
            menu.addAction(_("Freeze the figures"), self.freeze)
        elif sheet.is_latest:
            menu.addAction(_("Make the report again"), lambda: self._act(partial(service.make_again, year), year))
        return menu

    # Actions

    def _act(self, call: Callable[[], object], then_latest_of: int | None = None) -> None:
        act(
            self.context,
            lambda _progress: call(),
            owner=self,
            on_done=lambda _done: self.choose(then_latest_of) if then_latest_of else None,
        )

    def _may_freeze(self, report: Report, verb: str) -> bool:
        """A year that runs, or a sentence with former figures, is frozen on purpose only."""
        old = [said.text for card, said in report.sentences.items() if is_outdated(report, card)]
        if old and not self.context.ask(
            self, _("The figures have changed since this was written"), "\n".join(old), verb=verb, is_final=False
        ):
            return False
        if report.is_whole or report.frozen_on is not None:
            return True
        said = _(
            "Its figures will stop on {day}. “Make the report again” will take in the rest of the year.",
            day=formats.date_text(report.span.last_on),
        )
        return self.context.ask(self, _("{year} is not over", year=report.label), said, verb=verb, is_final=False)

    def freeze(self) -> None:
        """Keep the figures and the sentences as they are."""
        if self.sheet is not None and self._may_freeze(report := self.sheet.report, _("Freeze the figures")):
            self._act(partial(self.context.opened.reports.freeze, report.year, compared_year=report.compared_year))

    def join(self) -> None:
        """Make the PDF, put it among the documents of the assembly, freeze the figures."""
        if self.sheet is None or (assembly := to_join(self.sheet)) is None:
            return
        report, context = self.sheet.report, self.context
        if assembly.other_file and not context.ask(
            self,
            _("Replace “{name}”?", name=assembly.other_file),
            _("That file is the activity report of this assembly for now."),
            verb=_("Replace"),
            is_final=False,
        ):
            return
        if self._may_freeze(report, _("Freeze and join")):
            service = context.opened.reports
            self._act(partial(service.join, report.year, assembly.id, compared_year=report.compared_year))

    def _with_report(self, call: Callable[[Report], object]) -> None:
        """With what is shown, read behind the sentence that was being typed a moment ago."""
        if self.sheet is not None:
            shown, service = self.sheet.report, self.context.opened.reports
            read = partial(service.report, shown.year, compared_year=shown.compared_year, number=shown.number)
            act(self.context, lambda _progress: read(), on_done=call, owner=self)

    def _preview(self, write: Callable[[Report, Path], object], name: str, report: Report) -> None:
        name = name or phrases.file_name(report)
        preview_print(
            self.context,
            self,
            lambda target, _progress: write(report, target),
            title=name.removesuffix(".pdf"),
            file_name=name,
            waiting=_("Writing the report"),
        )

    def show_pdf(self) -> None:
        """The report for the assembly, to print or to keep."""
        self._with_report(partial(self._preview, self.context.opened.reports.write_pdf, ""))

    def show_portrait(self) -> None:
        """The one page for the press and the region."""
        if self.sheet is not None:
            name = _("The network in {year}", year=self.sheet.report.label) + ".pdf"
            self._with_report(partial(self._preview, self.context.opened.reports.write_portrait, name))

    def write_workbook(self) -> None:
        """Ask where, then write a sheet for each card and one with every participation."""
        if self.sheet is None:
            return
        context, name = self.context, phrases.file_name(self.sheet.report, ".xlsx")
        target = context.ask_save(self, _("Save as"), name, [(_("Excel workbook"), "*.xlsx")])

        def write(report: Report, file: Path, progress: Progress) -> None:
            context.opened.reports.write_workbook(report, file, progress)

        if target is not None:
            self._with_report(
                lambda report: write_file(
                    context,
                    target,
                    partial(write, report, target),
                    title=_("Writing the report"),
                    owner=self,
                    said=lambda _nothing: _("“{name}” saved", name=target.name),
                )
            )


def _option(menu: QMenu, said: str, is_on: bool, call: Callable[[], object]) -> Any:
    action = menu.addAction(said)
    action.setCheckable(True)
    action.setChecked(is_on)
    action.triggered.connect(lambda _checked=False: call())
    return action
