"""List and edit the grants."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from decimal import Decimal
from functools import partial

from secretariat.application import Application
from secretariat.core.date_parsing import DateTense
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import N_, _, for_document, ngettext, pgettext
from secretariat.core.locale_formatting import NOTHING, format_short_date, format_short_money, join_details
from secretariat.core.money import get_currency
from secretariat.core.roles import Permission
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.dues.ui.shared.payment_dialog import open_payment_form
from secretariat.features.grants.rows import GrantDeadline, GrantRow
from secretariat.features.grants.rules import AidType, GrantState
from secretariat.features.grants.service import GrantsService
from secretariat.features.grants.statement import GrantStatement
from secretariat.features.grants.ui.files_dialog import GrantFilesDialog
from secretariat.features.grants.ui.grant_form import GrantForm
from secretariat.features.ledger.routes import TransactionsRoute
from secretariat.features.ledger.rows.book import ReceivableFilter, ReceivableRow
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod, ReceivableKind
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.indicator_painting import PillSpec
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.list_page import ListPage
from secretariat.ui.kit.menus import MenuItem
from secretariat.ui.kit.record_inspector import RecordSummary
from secretariat.ui.pdf_output import preview_print
from secretariat.ui.permissions import needs
from secretariat.ui.save_file import write_file
from secretariat.ui.widgets.validated_form_grid import FormWidget


class GrantList(ListPage[GrantRow]):
    """The list of grants. ``show_payment`` selects a row in the list of payments."""

    permission = Permission.MONEY
    title = N_("Grants")
    new_label = N_("New grant")
    search_hint = N_("Funder, purpose")
    empty_icon = "folder"
    empty_title = N_("No grants yet")
    empty_hint = N_("Add each grant that you apply for or obtain. Its payments will go into your accounts.")

    def __init__(self, context: UiContext, show_payment: Callable[[int], object]) -> None:
        super().__init__(context)
        self._show_payment = show_payment

    @property
    def service(self) -> GrantsService:
        return self.context.opened.service(GrantsService)

    def load(self, app: Application) -> Sequence[GrantRow]:
        return app.service(GrantsService).grants()

    def delete(self, app: Application, row: GrantRow) -> None:
        app.service(GrantsService).remove_grant(row.id)

    def add_columns(self, columns: Columns[GrantRow]) -> None:
        def add_amount(key: str, title: str, get: Callable[[GrantRow], Decimal | None], *, is_hidden: bool) -> None:
            columns.add_number(
                key, title, get, lambda row: _format_amount(row, get(row)) or NOTHING, width=112, is_hidden=is_hidden
            )

        columns.add_name("purpose", _("Purpose of the grant"), lambda row: row.purpose, width=200, min_width=120)
        columns.add_text("funder", _("Funder"), lambda row: row.funder, width=170, min_width=90, stretch=3)
        columns.add_text("years", _("Year"), lambda row: row.period.label, width=88, is_brief=True)
        add_amount("asked", pgettext("grant", "Requested"), lambda row: row.asked, is_hidden=True)
        add_amount("granted", _("Granted"), lambda row: row.granted, is_hidden=False)
        add_amount("received", _("Received"), lambda row: row.received or None, is_hidden=False)
        add_amount("awaited", _("Still to receive"), lambda row: row.awaited or None, is_hidden=True)
        columns.add_date("deadline", _("Deadline"), _get_next_due_date)
        columns.add_status("state", _("State"), _build_status, width=148)
        columns.add_text("aid", _("Type of aid"), lambda row: _(row.aid.label), width=160, is_hidden=True)
        columns.add_text("note", _("Note"), lambda row: row.note, width=240, is_hidden=True)

    def list_filters(self) -> list[tuple[str, str, Callable[[GrantRow], bool]]]:
        return [
            ("open", _("In progress"), lambda row: row.is_open),
            ("awaited", pgettext("book", "To receive"), lambda row: bool(row.awaited)),
        ]

    def get_all_label(self) -> str:
        return pgettext("transactions", "All")

    def format_footer(self, rows: Sequence[GrantRow]) -> str:
        count = ngettext("{count} grant", "{count} grants", len(rows))
        if not rows:
            return count

        received = format_short_money(sum((row.received for row in rows), ZERO), rows[0].currency)
        awaited = format_short_money(sum((row.awaited for row in rows), ZERO), rows[0].currency)
        return join_details(count, _("{received} received · {awaited} to receive", received=received, awaited=awaited))

    def summarize(self, row: GrantRow) -> RecordSummary:
        payments = (_format_dated(payment.paid_on, _format_amount(row, payment.amount)) for payment in row.payments)
        sections = {
            _("Amount requested"): _format_amount(row, row.asked),
            _("Amount granted"): _format_dated(row.decided_on, _format_amount(row, row.granted)),
            _("Grant payments"): "\n".join(payments),
            _("Already settled"): _format_amount(row, row.settled),
            _("Still to receive"): _format_amount(row, row.awaited),
            _("Remainder given up"): _format_dated(row.given_up_on, _format_amount(row, row.given_up)),
            _("Deadlines"): "\n".join(_format_dated(deadline.due_on, deadline.task) for deadline in row.deadlines),
            _("Report sent on"): format_short_date(row.reported_on) if row.reported_on else "",
            _("Attached files"): "\n".join(file.name for file in row.files),
            _("Note"): row.note,
        }
        aid = "" if row.aid is AidType.MONEY else _(row.aid.label)
        return RecordSummary(row.title, [row.funder, aid], sections, _build_status(row))

    def list_actions(self, row: GrantRow) -> list[MenuItem]:
        actions: list[MenuItem] = []
        if row.awaited:
            actions.append((_("Record a grant payment…"), partial(self.record_payment, row), self.permission))
        actions += [self.get_edit_action(row), (_("Files…"), partial(self.open_files, row), True)]
        if not row.is_refused:
            actions.append((_("Financial statement (PDF)…"), partial(self.print_statement, row), True))
            actions.append((_("Financial statement (Excel)…"), partial(self.export_statement, row), True))
        if "accounts_tab" in self.context.features and not row.is_refused:
            actions.append((_("See the expenses"), partial(self._show_expenses, row), True))

        for deadline in row.deadlines:
            text = _("Done: {task}", task=deadline.task)
            actions.append((text, partial(self._complete_deadline, row, deadline), self.permission))
        if row.payments:
            actions.append((_("Correct a payment"), partial(self._show_payment, row.payments[-1].id), True))
        if row.awaited:
            actions.append((_("Give up the remainder…"), partial(self.give_up_remainder, row), self.permission))
        if row.given_up:
            actions.append((_("Await the remainder again"), partial(self._await_remainder, row), self.permission))
        return [*actions, self.get_delete_action(row)]

    def edit(self, row: GrantRow | None) -> None:
        def show_form(association: AssociationDetail) -> None:
            year = association.financial_years.find(self.context.today()).starts_on.year
            form = GrantForm(self.context, row, self.rows, year, get_currency(association.currency))
            title = _("Edit the grant") if row else _("New grant")
            self.open_form(form, title, form.build_command, self.service.save_grant)

        app = self.context.opened
        act(self.context, lambda _progress: app.association.detail(), on_done=show_form, owner=self)

    @needs(Permission.MONEY)
    def record_payment(self, row: GrantRow) -> None:
        """Open the payment form on the oldest year that a grant's funder still owes."""

        def show_form(owed: Sequence[ReceivableRow]) -> None:
            if not owed:
                self.context.notify(_("There is nothing left to pay."), kind="refused")
                return
            first = min(owed, key=lambda receivable: receivable.id)
            open_payment_form(
                self, self.context, receivable_id=first.id, amount=first.balance, method=PaymentMethod.TRANSFER
            )

        ledger = self.context.opened.ledger
        of_grant = ReceivableFilter(grant_id=row.id, kinds=(ReceivableKind.GRANT,))
        act(self.context, lambda _progress: ledger.receivables(of_grant), on_done=show_form, owner=self)

    @needs(Permission.MONEY)
    def give_up_remainder(self, row: GrantRow) -> None:
        """Open the form that asks since when the rest of a grant is no longer awaited."""
        form = FormWidget(self.context, "subsidy-given-up", row)
        given_up_on = form.add_date(
            "given_up_on", _("Given up on"), self.context.today(), required=True, tense=DateTense.PAST
        )

        service = self.service
        self.open_form(
            form,
            _("Give up the remainder"),
            given_up_on,
            lambda day: service.give_up_remainder(row.id, day),
            hint=_("The remaining {amount} will no longer be awaited.", amount=_format_amount(row, row.awaited)),
        )

    def _await_remainder(self, row: GrantRow) -> None:
        service = self.service
        act(self.context, lambda _progress: service.await_remainder(row.id), owner=self)

    def _complete_deadline(self, row: GrantRow, deadline: GrantDeadline) -> None:
        service = self.service
        act(self.context, lambda _progress: service.complete_deadline(row.id, deadline), owner=self)

    def print_statement(self, row: GrantRow) -> None:
        """Open the print preview of a grant's statement for its funder."""
        service = self.service
        preview_print(
            self.context,
            self,
            lambda target, _progress: service.write_statement_pdf(row.id, target),
            title=_("Financial statement"),
            file_name=_name_statement_file(row, "pdf"),
            progress_title=_("Creating the report"),
        )

    def export_statement(self, row: GrantRow) -> None:
        """Ask for a file, then write a grant's statement as a workbook."""
        service = self.service
        name = _name_statement_file(row, "xlsx")
        if target := self.context.ask_save(self, _("Save as"), name, [(_("Excel workbook"), "*.xlsx")]):
            write_file(
                self.context,
                target,
                lambda _progress: service.write_statement_workbook(row.id, target),
                title=_("Creating the report"),
                owner=self,
                format_message=lambda _nothing: _("“{name}” saved", name=target.name),
            )

    def _show_expenses(self, row: GrantRow) -> None:
        def show(statement: GrantStatement) -> None:
            self.context.go_to(TransactionsRoute(statement.expense_filter, row.title))

        service = self.service
        act(self.context, lambda _progress: service.statement(row.id), on_done=show, owner=self)

    def open_files(self, row: GrantRow) -> None:
        GrantFilesDialog(self, self.context, row).open()


def _name_statement_file(row: GrantRow, ending: str) -> str:
    title = for_document(_("Financial statement"))
    return safe_file_name(f"{title} {row.title}.{ending}")


def _format_amount(row: GrantRow, amount: Decimal | None) -> str:
    return format_short_money(amount, row.currency) if amount else ""


def _format_dated(day: date | None, text: str) -> str:
    """Put a date before a text; empty without the text."""
    return join_details(format_short_date(day), text) if day and text else text


def _get_next_due_date(row: GrantRow) -> date | None:
    return min((deadline.due_on for deadline in row.deadlines), default=None)


def _build_status(row: GrantRow) -> PillSpec:
    text = _(row.state.label)
    if row.awaited:
        return PillSpec(text=text, tone="warn", sign="part" if row.received else "wait")
    if row.granted:
        return PillSpec(text=text, tone="ok", sign="done")
    return PillSpec(text=text, sign="none" if row.state is GrantState.REFUSED else "wait")
