"""Show the financial report of a year, with its budget."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QPlainTextEdit, QWidget

from secretariat.application import Application
from secretariat.core.i18n import _, for_document
from secretariat.core.locale_formatting import format_short_day_month
from secretariat.core.roles import Permission
from secretariat.core.routes import Route
from secretariat.features.accounts_tab.report_service import (
    AccountsAssembly,
    FinancialReportDetail,
    FinancialReportService,
)
from secretariat.features.accounts_tab.ui.accountant_cards import ClosingIssuesCard
from secretariat.features.accounts_tab.ui.report_tables_card import BudgetEdit, ReportTablesCard
from secretariat.features.closing.text import format_closing_issue
from secretariat.features.ledger.commands import SaveTreasurerComment
from secretariat.features.ledger.report_tables import build_balance_tables, build_breakdown_tables, build_result_tables
from secretariat.features.ledger.report_text import describe_basis, format_report_dates, format_report_title
from secretariat.features.ledger.routes import FinancialReportRoute
from secretariat.features.ledger.rows.financial_report import FinancialReport
from secretariat.features.ledger.rules.kinds import BudgetSource
from secretariat.features.meetings.routes import MeetingRoute
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.icons import set_icon
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.pdf_output import preview_print
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.save_file import write_file
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    label,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.layout_containers import ScrollColumn
from secretariat.ui.widgets.page_header import PageHeader
from secretariat.ui.widgets.validated_form_grid import FormWidget

_SIDE_BY_SIDE_WIDTH = 1200


def open_treasurer_comment_dialog(page: Page, report: FinancialReport) -> None:
    """Open the dialog that edits the text printed under a year's tables."""
    text = QPlainTextEdit()
    text.setFixedHeight(200)
    form = FormWidget()
    form.add("text", _("Treasurer’s comment"), text, value=report.comment, help=_("It is printed under the tables."))
    FormDialog(
        page,
        form,
        title=format_report_title(report),
        verb=_("Save"),
        make=lambda values: SaveTreasurerComment(year=report.year, text=values["text"], over=report.comment),
        send=page.context.opened.ledger.save_report_comment,
        draft_name=f"treasurer_comment:{report.year}",
    ).begin()


class FinancialReportPage(Page):
    """Show a year's income, expenses and balances. Each figure opens its transactions."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "window")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.context = context
        self.detail: FinancialReportDetail | None = None
        self._shown_ids: set[int] = set()  # a category stays on the page while its budget is being retyped
        self._live = LiveQuery(self, context)

        self.years = with_accessible_name(ComboField(), _("Year"))
        self.years.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToContents)
        self.dates = label("", "small")
        self.warnings = ClosingIssuesCard()
        self.comment = label("", wrap=True)
        self.comment_button = button("", "link", icon="edit", on=self.edit_comment, compact=True)
        self.attach_button = button("", "primary", icon="link", on=self.attach_to_assembly)
        self.all_button = button(_("Show all categories"), "link", on=self.show_all_categories, compact=True)

        self.results = ReportTablesCard(context)
        self.balances = ReportTablesCard(context)
        self.breakdown = ReportTablesCard(context)
        self.results.add(row(self.all_button, None))
        self.balances.add(12, self.comment, row(self.comment_button, None), None)
        self.budget_links = {
            (is_next, source): button("", "link", on=partial(self.start_budget, source, is_next=is_next), compact=True)
            for is_next in (False, True)
            for source in BudgetSource
        }
        links = column(*(row(link, None) for link in self.budget_links.values()), spacing=0)
        self.results.add(links)
        restrict(Permission.MONEY, *self.budget_links.values())

        self.header = PageHeader(_("Financial report"), export=self.export_rows)
        self.header.add_filters(self.years)
        self.header.add_note(self.dates)
        self.header.add_actions(button("PDF", icon="file", on=self.print_rows))
        self.header.add_main_action(self.attach_button)

        self._cards = row((column(self.results, self.breakdown, None, spacing=16), 5), (self.balances, 3), spacing=16)
        scroller = ScrollColumn(wrap_layout(column(self.warnings, self._cards, None, spacing=16, margins=(16, 12))))
        self.setLayout(column(self.header, (scroller, 1), spacing=0))

        self.attach_button.hide()
        self.warnings.hide()
        self.breakdown.hide()
        self.warnings.remedy_requested.connect(self._open_remedy)
        self.years.activated.connect(self._on_year_chosen)
        self.show_year(None)

    def go_to(self, route: Route) -> None:
        if isinstance(route, FinancialReportRoute) and route.year is not None:
            self.show_year(route.year)
        self.activate()

    def activate(self) -> None:
        (self.focusWidget() or self.years).setFocus()

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Put the balances under the result in a narrow window."""
        is_wide = self.width() >= theme.current().px(_SIDE_BY_SIDE_WIDTH)
        directions = self._cards.Direction
        self._cards.setDirection(directions.LeftToRight if is_wide else directions.TopToBottom)

    def show_year(self, year: int | None) -> None:
        """Load and show the financial year whose key is ``year``.

        The default one is chosen once, so that later changes do not switch it.
        """

        def read(app: Application) -> FinancialReportDetail:
            nonlocal year
            service = app.service(FinancialReportService)
            year = year or service.choose_year()
            return service.detail(year)

        self._live.set_query(read, self._show)

    def _on_year_chosen(self) -> None:
        self.show_year(self.years.value())

    def _show(self, detail: FinancialReportDetail) -> None:
        report = detail.report
        if self.detail is None or self.detail.report.year != report.year:
            self._shown_ids.clear()
        elif isinstance(self.focusWidget(), BudgetEdit):
            self._shown_ids |= {category.id for category in self.detail.report.categories if category.is_used}
        self.detail = detail

        self.years.set_options([(year.key, year.title) for year in detail.years])
        self.years.set_value(report.year)
        self.dates.setText(format_report_dates(report))
        self.warnings.show_warnings(detail.warnings, report.currency)
        self.comment.setText(report.comment)
        self.comment.setVisible(bool(report.comment))
        self.comment_button.setText(_("Edit the comment") if report.comment else _("Add a comment"))

        self.results.show_tables(build_result_tables(report, self._shown_ids), report.currency, describe_basis(report))
        self.balances.show_tables(build_balance_tables(report), report.currency)
        if breakdown := build_breakdown_tables(report):
            self.breakdown.show_tables(breakdown, report.currency, breakdown[0].note)
        self.breakdown.setVisible(bool(breakdown))
        self._show_budget_links(report)
        has_more = any(
            not (category.is_used or category.is_hidden or category.id in self._shown_ids)
            for category in report.categories
        )
        self.all_button.setVisible(has_more)
        self._show_assembly(detail.assembly)

    def _show_budget_links(self, report: FinancialReport) -> None:
        """Offer to start each budget that is still empty from the year before it."""
        for (is_next, source), link in self.budget_links.items():
            year = report.next_year if is_next else report.financial_year
            previous = report.financial_year if is_next else report.previous_year
            if source is BudgetSource.BUDGET:
                link.setText(_("Budget {year}: copy the budget {previous}", year=year.label, previous=previous.label))
            else:
                link.setText(_("Budget {year}: copy the actual {previous}", year=year.label, previous=previous.label))

            is_empty = not any(row.next_budget if is_next else row.budget for row in report.categories)
            link.setVisible(is_empty and bool(report.propose_budget(source, is_next=is_next)))

    @needs(Permission.MONEY)
    def start_budget(self, source: BudgetSource, *, is_next: bool) -> None:
        """Fill the budget of the year on screen, or of the next, from the year before it."""
        if self.detail is not None:
            self._commit_typing()
            report = self.detail.report
            year = report.next_year.key if is_next else report.year
            ledger = self.context.opened.ledger
            act(self.context, lambda _progress: ledger.start_budget(year, source), owner=self)

    def _show_assembly(self, assembly: AccountsAssembly | None) -> None:
        self.attach_button.setVisible(assembly is not None)
        if assembly is None:
            return

        day = format_short_day_month(assembly.held_on)
        if assembly.is_up_to_date:
            self.attach_button.setText(_("Attached to the assembly of {day}", day=day))
        elif assembly.file_name:
            self.attach_button.setText(_("Update for the assembly of {day}", day=day))
        else:
            self.attach_button.setText(_("Attach to the assembly of {day}", day=day))
        set_prop(self.attach_button, kind="link" if assembly.is_up_to_date else "primary")
        set_icon(self.attach_button, "link")

    def show_all_categories(self) -> None:
        """Add the categories that are not in use, so that they can be given a budget."""
        if self.detail is not None:
            self._shown_ids |= {category.id for category in self.detail.report.categories if not category.is_hidden}
            self._show(self.detail)

    @needs(Permission.MONEY)
    def edit_comment(self) -> None:
        if self.detail is not None:
            open_treasurer_comment_dialog(self, self.detail.report)

    def _open_remedy(self, route: Route) -> None:
        self.context.go_to(route)

    @needs(Permission.COMMON)
    def attach_to_assembly(self) -> None:
        """Add the PDF to the documents of the coming assembly; once it is there, open that assembly."""
        if self.detail is None or self.detail.assembly is None:
            return
        assembly = self.detail.assembly
        report = self.detail.report
        if assembly.is_up_to_date:
            self.context.go_to(MeetingRoute(assembly.id))
            return
        if not (self._confirm_attachment(report, assembly) and self._confirm_warnings(_("Attach anyway"))):
            return

        self._commit_typing()
        service = self.context.opened.service(FinancialReportService)
        act(self.context, lambda _progress: service.attach_to_assembly(report.year, assembly.id), owner=self)

    def _confirm_attachment(self, report: FinancialReport, assembly: AccountsAssembly) -> bool:
        """Ask before attaching another year than the one to approve, or replacing a file that has another name."""
        if not assembly.file_name and assembly.year.key != report.year:
            years = {"shown": report.financial_year.label, "approved": assembly.year.label}
            return self.context.ask(
                self,
                _("Attach the report of {shown}?", shown=years["shown"]),
                _("This assembly approves the accounts of {approved}, not those of {shown}.", **years),
                verb=_("Attach anyway"),
                is_final=False,
            )

        if assembly.file_name not in ("", f"{for_document(format_report_title(report))}.pdf"):
            return self.context.ask(
                self,
                _("Replace “{name}”?", name=assembly.file_name),
                _("That file is the financial report of this assembly for now."),
                verb=_("Replace"),
                is_final=False,
            )
        return True

    def _confirm_warnings(self, verb: str) -> bool:
        """Ask before making the PDF of a report that has warnings, which the PDF does not show."""
        if self.detail is None or not self.detail.warnings:
            return True

        issues = (format_closing_issue(issue, self.detail.report.currency) for issue in self.detail.warnings)
        text = "\n".join(f"• {title}" for title, _effect in issues)
        return self.context.ask(self, _("This report may be wrong"), text, verb=verb, is_final=False)

    def print_rows(self) -> None:
        """Open the print preview of the report."""
        if self._confirm_warnings(_("Open anyway")):
            self._with_reloaded_report(self._preview)

    def export_rows(self) -> None:
        """Ask for a file, then write the report as a workbook."""
        self._with_reloaded_report(self._save_workbook)

    def _commit_typing(self) -> None:
        if isinstance(typing := self.focusWidget(), BudgetEdit):
            typing.commit()

    def _with_reloaded_report(self, call: Callable[[FinancialReport], object]) -> None:
        """Pass a reloaded report to ``call``, so that it includes the budget just typed."""
        if self.detail is not None:
            self._commit_typing()
            service = self.context.opened.ledger
            year = self.detail.report.year
            act(self.context, lambda _progress: service.report(year), on_done=call, owner=self)

    def _preview(self, report: FinancialReport) -> None:
        service = self.context.opened.ledger
        title = format_report_title(report)
        preview_print(
            self.context,
            self,
            lambda target, _progress: service.write_report_pdf(report, target),
            title=title,
            file_name=f"{for_document(title)}.pdf",
            progress_title=_("Creating the report"),
        )

    def _save_workbook(self, report: FinancialReport) -> None:
        context = self.context
        name = f"{for_document(format_report_title(report))}.xlsx"
        target = context.ask_save(self, _("Save as"), name, [(_("Excel workbook"), "*.xlsx")])
        if target is not None:
            service = context.opened.ledger
            write_file(
                context,
                target,
                lambda _progress: service.write_report_workbook(report, target),
                title=_("Creating the report"),
                owner=self,
                format_message=lambda _nothing: _("“{name}” saved", name=target.name),
            )
