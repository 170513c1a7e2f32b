"""Show a year's activity report: its chapters or its figures, under a bar of status and exports."""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property, partial

from PySide6.QtCore import QEvent, Qt, QTimer
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QApplication, QMenu, QPushButton, QWidget

from secretariat.application import Application
from secretariat.core import locale_formatting
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.core.routes import Route, YearReportRoute
from secretariat.features.annual_report import text as reports_text
from secretariat.features.annual_report.card_sentences import has_outdated_numbers
from secretariat.features.annual_report.rows import AnnualReport, ReportDetail
from secretariat.features.annual_report.ui.chapter_editor import ReportChapterEditor
from secretariat.features.annual_report.ui.drill_down import CHANGED, DrillDownPanel
from secretariat.features.annual_report.ui.figure_cards import ReportCardGrid
from secretariat.features.annual_report.ui.header import FIGURES_VIEW, TEXT_VIEW, ReportHeader, find_assembly_to_attach
from secretariat.features.annual_report.ui.typed_figures_dialog import open_typed_figures_dialog
from secretariat.features.meetings.routes import MeetingRoute
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.double_click_guard import call_unless_busy
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.pdf_output import preview_print
from secretariat.ui.permissions import needs
from secretariat.ui.save_file import save_word_document, write_file
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import column, divider_line, row, wrap_layout
from secretariat.ui.widgets.layout_containers import ScrollColumn


class ReportPage(Page):
    """Show a year's report. A draft follows the data; a frozen version only flags figures that differ."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "window")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.context = context
        self.detail: ReportDetail | None = None
        self.key = ""  # of the figure shown in the drill-down panel; empty while that is closed
        self._opener: QWidget | None = None
        self._live = LiveQuery(self, context)

        self.head: ReportHeader = ReportHeader(lambda: self._open_menu(self.head.export_button, self.build_export_menu))
        self.cards = ReportCardGrid(context)
        self._scroller = ScrollColumn(self.cards)
        self._edge = divider_line(vertical=True)
        self._scroller.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._body = row((self._scroller, 1), self._edge, spacing=0)
        self._figures = wrap_layout(self._body)
        self.editor = ReportChapterEditor(context)

        self.setLayout(column(self.head, self.head.view_bar, (self.editor, 1), (self._figures, 1), spacing=0))
        self._figures.hide()
        self._edge.hide()

        self._connect_header()
        self.show_year(None)
        self.cards.opened.connect(self.open_drill_down)
        self.cards.reached.connect(self._on_figure_reached)

    def _connect_header(self) -> None:
        head = self.head
        for pressed, call in (
            (head.changed_button, lambda: self.open_drill_down(CHANGED)),
            (head.years_button, lambda: self._open_menu(head.years_button, self.build_years_menu)),
            (head.more_button, lambda: self._open_menu(head.more_button, self.build_more_menu)),
            (head.typing_button, self.type_figures),
            (head.pdf_button, self.show_pdf),
            (head.attach_button, self.attach_to_assembly),
        ):
            pressed.clicked.connect(lambda _checked=False, pressed=pressed, call=call: call_unless_busy(pressed, call))
        head.compared_combo.activated.connect(self._on_compared_year_chosen)
        head.views.chosen.connect(self._on_view_chosen)

    @cached_property
    def panel(self) -> DrillDownPanel:
        """Return the drill-down panel, building it on first use."""
        panel = DrillDownPanel(self.context)
        self._body.addWidget(panel)
        panel.closed.connect(self.close_panel)
        panel.key_requested.connect(self.open_drill_down)
        return panel

    @property
    def _is_panel_open(self) -> bool:
        return bool(self.key)

    @property
    def _shows_figures(self) -> bool:
        return self.editor.isHidden()

    # Page interface called by the window

    def go_to(self, route: Route) -> None:
        """Show the report of the route's year."""
        if isinstance(route, YearReportRoute):
            self.show_year(route.year, meeting_id=route.meeting_id)
            self.head.views.choose(TEXT_VIEW)
            self.editor.chapter_list.setFocus()

    def activate(self) -> None:
        """Give the focus back to the page's last focused widget, or to the start of the view."""
        if not self.isAncestorOf(QApplication.focusWidget() or self.window()):
            first = self.cards.tiles["members"] if self._shows_figures else self.editor.chapter_list
            (self.focusWidget() or first).setFocus()

    @needs(Permission.COMMON)
    def new_record(self) -> None:
        self.head.views.choose(TEXT_VIEW)
        self.editor.add_chapter()

    def edit_record(self) -> None:
        """Handle F2 by editing the current chapter, or the sentence of the focused card."""
        if not self._shows_figures:
            self.editor.text.setFocus()
        elif (card := self.cards.find_containing_card(self.focusWidget())) is not None:
            card.sentence.start_editing()

    def on_escape(self) -> None:
        self.close_panel()

    def focus_areas(self) -> list[QWidget]:
        areas: list[QWidget] = [self.head, self.head.view_bar, self.cards if self._shows_figures else self.editor]
        if self._is_panel_open:
            areas.append(self.panel)
        return areas

    def export_rows(self) -> None:
        """Export the rows of the drill-down panel if it is open, or else the whole report."""
        if self._is_panel_open:
            super().export_rows()
        else:
            self.write_workbook()

    def print_rows(self) -> None:
        """Print the rows of the drill-down panel if it is open, or else the whole report."""
        if self._is_panel_open:
            super().print_rows()
        else:
            self.show_pdf()

    # Display

    def show_year(
        self, year: int | None, *, compared: int | None = None, number: int | None = None, meeting_id: int | None = None
    ) -> None:
        """Load and show the report of the season starting in ``year``, by default the one being reported on.

        The year is resolved once, so later changes to assemblies do not switch it.

        Args:
            compared: Year to compare with.
            number: Version of the report.
            meeting_id: Assembly that determines the default year.
        """
        resolved_year = year

        def read(app: Application) -> ReportDetail:
            nonlocal resolved_year
            resolved_year = resolved_year or app.annual_report.reporting_year(meeting_id)
            return app.annual_report.detail(resolved_year, compared_year=compared, number=number)

        self._live.set_query(read, self._show, on_refused=partial(self._on_load_failed, year, number))

    def _on_load_failed(self, year: int | None, number: int | None, error: UserError) -> None:
        if number is None:
            self.context.notify(str(error), kind="refused")
        else:  # the creation of that version was undone
            self.show_year(year)

    def _show(self, detail: ReportDetail) -> None:
        if self.detail is not None and self.detail.report.year != detail.report.year:
            self._scroller.verticalScrollBar().setValue(0)
        self.detail = detail
        self.head.show_detail(detail)
        self.cards.show_detail(detail)
        self.editor.show_report(detail.report)
        if self._is_panel_open and not self.panel.show_key(detail, self.key):
            self.close_panel()

    def _on_view_chosen(self, view: str) -> None:
        self.close_panel()
        self.editor.setVisible(view == TEXT_VIEW)
        self._figures.setVisible(view == FIGURES_VIEW)
        self.head.figure_tools.setVisible(view == FIGURES_VIEW)

    def _on_compared_year_chosen(self) -> None:
        if self.detail is not None:
            self.show_year(self.detail.report.year, compared=self.head.compared_combo.value())

    def _on_figure_reached(self, key: str) -> None:
        """Make an open drill-down panel follow the arrow keys."""
        if self._is_panel_open:
            self.open_drill_down(key)

    def open_drill_down(self, key: str) -> None:
        """Show a figure's underlying rows; move the focus there only if they were already shown."""
        self.head.views.choose(FIGURES_VIEW)
        focus = QApplication.focusWidget()
        if self.detail is not None and self.panel.show_key(self.detail, key):
            if focus is not None and self.isAncestorOf(focus) and not self.panel.isAncestorOf(focus):
                self._opener = focus
            if key == self.key and self.panel.table is not None:
                self.panel.table.setFocus()
            self._set_key(key)
        self.cards.set_chosen(self.key)

    def close_panel(self) -> None:
        """Close the drill-down panel and return the focus to the figure."""
        if self._is_panel_open:
            if self.panel.isAncestorOf(QApplication.focusWidget() or self) and self._opener is not None:
                self._opener.setFocus()
            self._set_key("")
            self.cards.set_chosen("")

    def _set_key(self, key: str) -> None:
        is_toggled = bool(key) != self._is_panel_open
        self.key = key
        self.panel.setVisible(bool(key))
        self._edge.setVisible(bool(key))
        if is_toggled:  # the cards are rearranged in a narrow window
            QTimer.singleShot(0, self, self._scroll_to_opener)

    def _scroll_to_opener(self) -> None:
        QApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
        if self._opener is not None and self.cards.isAncestorOf(self._opener):
            self._scroller.ensureWidgetVisible(self._opener)

    # Menus

    def _open_menu(self, anchor: QPushButton, build_menu: Callable[[ReportDetail], QMenu]) -> None:
        if self.detail is not None:
            menu = build_menu(self.detail)
            menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
            menu.popup(anchor.mapToGlobal(anchor.rect().bottomLeft()))

    def build_years_menu(self, detail: ReportDetail) -> QMenu:
        """Build the menu of report years and of this year's versions."""
        menu = PlainMenu(self)
        report = detail.report
        for year, name in detail.years:
            _add_checkable_action(menu, name, year == report.year, partial(self.show_year, year))

        menu.addSeparator()
        if len(detail.versions) > 1:
            for number, frozen_on in detail.versions:
                if frozen_on is None:
                    text = _("Version {number}, draft", number=number)
                else:
                    day = locale_formatting.format_date(frozen_on)
                    text = _("Version {number}, frozen on {day}", number=number, day=day)
                show_version = partial(self.show_year, report.year, number=number)
                _add_checkable_action(menu, text, number == report.number, show_version)
        return menu

    def build_export_menu(self, _detail: ReportDetail) -> QMenu:
        menu = PlainMenu(self)
        menu.addAction(_("The report, for Word"), self.write_docx)
        menu.addAction(_("The figures, for Excel"), self.write_workbook)
        return menu

    def build_more_menu(self, detail: ReportDetail) -> QMenu:
        """Build the menu of report options, freezing and new versions."""
        menu = PlainMenu(self)
        report = detail.report
        service = self.context.opened.annual_report
        year = report.year
        is_draft = report.frozen_on is None

        def add_option(text: str, is_on: bool, toggle: Callable[[], object]) -> None:
            _add_checkable_action(menu, text, is_on, partial(self._run, toggle)).setVisible(is_draft)

        if report.member_kind.has_organisations:
            add_option(
                _("Name the most active companies in the PDF"),
                report.names_firms,
                partial(service.set_options, year, names_firms=not report.names_firms),
            )
            add_option(
                _("Count one job for a member without employees"),
                report.counts_managers,
                partial(service.set_options, year, counts_managers=not report.counts_managers),
            )

        menu.addSeparator()
        if (meeting_id := report.meeting_id) is not None:
            menu.addAction(_("See the assembly"), lambda: self.context.go_to(MeetingRoute(meeting_id)))
        if is_draft:
            menu.addAction(_("Freeze the report"), self.freeze)
        elif detail.is_latest:
            menu.addAction(
                _("Create a new version"),
                lambda: self._run(partial(service.start_new_version, year), reload_year=year),
                needs=Permission.COMMON,
            )
        return menu

    # Actions

    @needs(Permission.COMMON)
    def _run(self, call: Callable[[], object], reload_year: int | None = None) -> None:
        """Save what was typed, then run a service call; afterwards, show the latest version of any ``reload_year``."""

        def on_done(_result: object) -> None:
            if reload_year:
                self.show_year(reload_year)

        self.editor.save_pending()
        act(self.context, lambda _progress: call(), owner=self, on_done=on_done)

    def type_figures(self) -> None:
        if self.detail is not None:
            open_typed_figures_dialog(self, self.detail)

    def _confirm_freeze(self, report: AnnualReport, verb: str) -> bool:
        """Ask for confirmation if the year is not over or a sentence quotes outdated figures."""
        outdated = [sentence.text for card, sentence in report.sentences.items() if has_outdated_numbers(report, card)]
        if outdated:
            title = _("The figures have changed since this was written")
            if not self.context.ask(self, title, "\n".join(outdated), verb=verb, is_final=False):
                return False

        if report.is_whole or report.frozen_on is not None:
            return True
        text = _(
            "The figures will stop on {day}. You can add the rest of the year later with “Create a new version”.",
            day=locale_formatting.format_date(report.span.last_on),
        )
        return self.context.ask(self, _("{year} is not over", year=report.label), text, verb=verb, is_final=False)

    @needs(Permission.COMMON)
    def freeze(self) -> None:
        """Freeze the report's text and figures, after confirmation if needed."""
        if self.detail is None:
            return
        report = self.detail.report
        if self._confirm_freeze(report, _("Freeze the report")):
            self._run(
                partial(self.context.opened.annual_report.freeze, report.year, compared_year=report.compared_year)
            )

    @needs(Permission.COMMON)
    def attach_to_assembly(self) -> None:
        """Freeze the report and add its PDF to the documents of the general assembly."""
        if self.detail is None:
            return
        report = self.detail.report
        assembly = find_assembly_to_attach(self.detail)
        if assembly is None:
            return

        if assembly.other_file and not self._confirm_replacement(assembly.other_file):
            return
        if self._confirm_freeze(report, _("Freeze and attach")):
            service = self.context.opened.annual_report
            self._run(partial(service.attach_to_assembly, report.year, assembly.id, compared_year=report.compared_year))

    def _confirm_replacement(self, file_name: str) -> bool:
        return self.context.ask(
            self,
            _("Replace “{name}”?", name=file_name),
            _("This file is currently attached to the assembly as its activity report."),
            verb=_("Replace"),
            is_final=False,
        )

    def _with_reloaded_report(self, call: Callable[[AnnualReport], object]) -> None:
        """Pass a reloaded report to ``call``, so that it includes what was just typed."""
        if self.detail is not None:
            self.editor.save_pending()
            report = self.detail.report
            service = self.context.opened.annual_report
            read = partial(service.report, report.year, compared_year=report.compared_year, number=report.number)
            act(self.context, lambda _progress: read(), on_done=call, owner=self)

    def _preview(self, report: AnnualReport) -> None:
        name = reports_text.format_report_file_name(report)
        service = self.context.opened.annual_report
        preview_print(
            self.context,
            self,
            lambda target, _progress: service.write_pdf(report, target),
            title=name.removesuffix(".pdf"),
            file_name=name,
            progress_title=_("Creating the report"),
        )

    def show_pdf(self) -> None:
        """Open the print preview of the full report."""
        self._with_reloaded_report(self._preview)

    def write_docx(self) -> None:
        """Ask for a file, then export the report for Word."""

        def save(report: AnnualReport) -> None:
            write = partial(self.context.opened.annual_report.write_docx, report)
            save_word_document(self.context, self, reports_text.format_report_file_name(report, ""), write)

        self._with_reloaded_report(save)

    def write_workbook(self) -> None:
        """Ask for a file, then export one worksheet per card and one with all participations."""
        if self.detail is None:
            return
        context = self.context
        name = reports_text.format_report_file_name(self.detail.report, ".xlsx")
        target = context.ask_save(self, _("Save as"), name, [(_("Excel workbook"), "*.xlsx")])
        if target is None:
            return

        def save(report: AnnualReport) -> None:
            write_file(
                context,
                target,
                lambda progress: context.opened.annual_report.write_workbook(report, target, progress),
                title=_("Creating the report"),
                owner=self,
                format_message=lambda _nothing: _("“{name}” saved", name=target.name),
            )

        self._with_reloaded_report(save)


def _add_checkable_action(menu: PlainMenu, text: str, is_on: bool, call: Callable[[], object]) -> QAction:
    action = menu.addAction(text, call, needs=Permission.COMMON)
    action.setCheckable(True)
    action.setChecked(is_on)
    return action
