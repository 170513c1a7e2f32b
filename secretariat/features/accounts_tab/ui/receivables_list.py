"""Show what is to be received and paid: dues, places, subsidies, sales, bills, expense claims and VAT."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from decimal import Decimal
from functools import partial
from pathlib import Path

from secretariat.application import Application
from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import format_short_date, join_details
from secretariat.core.roles import Permission
from secretariat.core.routes import EventRoute, Route
from secretariat.features.accounts_tab.transaction_list import read_receipt_file
from secretariat.features.accounts_tab.ui.book_form import FormSetting
from secretariat.features.accounts_tab.ui.book_list import BookHost, BookList
from secretariat.features.accounts_tab.ui.claim_waiver_form import ClaimWaiverForm
from secretariat.features.accounts_tab.ui.receivable_form import ReceivableForm
from secretariat.features.dues.routes import MemberDuesRoute, SendReceivableRemindersRoute, SendRemindersRoute
from secretariat.features.ledger.commands import SaveReceivable
from secretariat.features.ledger.routes import InvoiceReceivablesRoute, TransactionsRoute
from secretariat.features.ledger.rows.book import ReceivableFilter, ReceivableRow, TransactionFilter
from secretariat.features.ledger.rules.invoice_tax import format_price
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKind, ReceivableKind
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.menus import MenuItem
from secretariat.ui.kit.record_inspector import RecordSummary
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.validated_form_grid import FormWidget


def _format_label(row: ReceivableRow) -> str:
    return join_details(row.label, _("Deferred cheques") if row.is_covered_by_cheques else "")


class ReceivablesList(BookList[ReceivableRow]):
    title = N_("To receive and to pay")

    def __init__(self, host: BookHost) -> None:
        super().__init__(host)
        self._is_filtered = False
        self._chip = self.list.chips.add_field("other", _("Filter"))
        self._chip.clicked.connect(self._remove_filter)
        self._chip.removed.connect(self._remove_filter)
        self.list.chips.show_field("other", False)
        self.list.table.activated_row.disconnect()
        self.list.table.activated_row.connect(self._run_first_action)

    def set_filter(self, chosen: ReceivableFilter, title: str = "") -> None:
        """Show the receivables that match a filter; without one, those of the page's overview."""
        self._is_filtered = chosen != ReceivableFilter()
        self._chip.set_value(title or (format_short_date(chosen.on) if chosen.on else _("Selection")))
        self.list.chips.show_field("other", self._is_filtered)
        self.list.clear_filters()
        if self._is_filtered:
            self.live.set_query(lambda app: app.ledger.receivables(chosen), self.show_rows)
        else:
            self.live.clear()
            self.show_book()

    def _remove_filter(self) -> None:
        self.set_filter(ReceivableFilter())

    def show_book(self) -> None:
        if not self._is_filtered:
            # A club's dues for the next season can be paid already, but are not owed before it starts.
            today = self.context.today()
            owed = self.host.book.owed
            self.show_rows([row for row in owed if row.kind is not ReceivableKind.DUE or row.called_on <= today])

    def list_filters(self) -> list[tuple[str, str, Callable[[ReceivableRow], bool]]]:
        return [
            ("receivable", pgettext("book", "To receive"), lambda row: row.balance > 0),
            ("payable", pgettext("book", "To pay"), lambda row: row.balance < 0),
        ]

    def get_all_label(self) -> str:
        return pgettext("transactions", "All")

    def add_columns(self, columns: Columns[ReceivableRow]) -> None:
        columns.add_name("name", _("Name"), lambda row: row.name, width=180, min_width=110)
        columns.add_text("label", pgettext("book", "Label"), _format_label, width=200, min_width=100, stretch=4)
        columns.add_text("category", _("Category"), lambda row: row.category, width=150, min_width=80, stretch=2)
        columns.add_date("due_on", _("Payment deadline"), lambda row: row.due_on, width=112)
        self.add_amount_column(columns, "in", pgettext("book", "To receive"), _get_amount_to_receive)
        self.add_amount_column(columns, "out", pgettext("book", "To pay"), _get_amount_to_pay)

    def format_footer(self, rows: Sequence[ReceivableRow]) -> str:
        to_receive = self.format_amount(sum((_get_amount_to_receive(row) or ZERO for row in rows), ZERO))
        to_pay = self.format_amount(sum((_get_amount_to_pay(row) or ZERO for row in rows), ZERO))
        totals = _("To receive: {to_receive} · To pay: {to_pay}", to_receive=to_receive, to_pay=to_pay)
        return join_details(ngettext("{count} line", "{count} lines", len(rows)), totals)

    def summarize(self, row: ReceivableRow) -> RecordSummary:
        sections = {
            _("Owed by") if row.amount > 0 else _("Owed to"): row.name,
            _("Amount"): format_price(abs(row.amount), row.taxation, self.host.book.currency),
            _("Paid already"): self.format_amount(abs(row.paid)) if row.paid else "",
            _("Deferred cheques"): self.format_amount(row.held) if row.held else "",
            _("Category"): row.category,
            _("Event") if row.event_id else _("Class"): dict(self.host.choices.parts).get(row.part, ""),
            _("Grant"): dict(self.host.choices.grants).get(row.grant_id or 0, "") if row.amount < 0 else "",
            _("Supporting document"): row.receipt_name,
        }
        return RecordSummary(row.label, [format_short_date(row.called_on), row.reference], sections)

    def list_actions(self, row: ReceivableRow) -> list[MenuItem]:
        actions: list[MenuItem] = []
        if row.balance:
            kind = CategoryKind.INCOME if row.balance > 0 else CategoryKind.EXPENSE
            actions.append((_("Record a payment…"), partial(self.host.start_transaction, kind, row), Permission.MONEY))
        if _is_edited_here(row):
            actions.append(self.get_edit_action(row))
        elif row.kind is ReceivableKind.DUE and row.party_id is not None:
            actions.append(self._build_link(_("See the dues"), MemberDuesRoute(row.party_id)))

        if _is_edited_here(row) and row.amount < 0:
            actions += self.list_receipt_actions(row)
            if row.balance < 0:
                # A name that is not in the directory may be a supplier's, and a company may give up its bill too.
                text = _("The volunteer waives it…") if row.is_person else _("Turn into a gift…")
                actions.append((text, partial(self.start_waiver, row), Permission.MONEY))

        if row.event_id is not None:
            actions.append(self._build_link(_("See the event"), EventRoute(row.event_id)))
        if row.amount > 0 and row.kind is not ReceivableKind.GRANT and not row.is_cancelled:
            actions += self._list_request_actions(row)

        if row.paid:
            route = TransactionsRoute(TransactionFilter(receivable_id=row.id), row.reference)
            actions.append(self._build_link(_("See the payments"), route))
        if _is_edited_here(row) and row.balance:
            actions.append((_("No longer owed…"), partial(self.start_cancellation, row), Permission.MONEY))
        return actions

    def _list_request_actions(self, row: ReceivableRow) -> list[MenuItem]:
        """List the ways to ask a debtor for the money: an invoice and a reminder."""
        actions = []
        if "invoices" in self.context.features:
            actions.append(self._build_link(_("Invoice…"), InvoiceReceivablesRoute((row.id,))))
        if row.balance <= 0:
            return actions

        if row.kind is ReceivableKind.DUE and row.party_id is not None:
            reminder: Route = SendRemindersRoute((row.party_id,))
        else:
            reminder = SendReceivableRemindersRoute((row.id,))
        return [*actions, self._build_link(_("Send a reminder…"), reminder)]

    def _build_link(self, text: str, route: Route) -> MenuItem:
        return text, partial(self.context.go_to, route), True

    def _run_first_action(self, row: ReceivableRow) -> None:
        if actions := self.list_actions(row):
            _text, call, is_possible = actions[0]
            if is_possible:
                call()

    @needs(Permission.MONEY)
    def new_record(self) -> None:
        self.start(CategoryKind.EXPENSE)

    @needs(Permission.MONEY)
    def start(self, kind: CategoryKind, edited: ReceivableRow | None = None) -> None:
        """Open the form of a sale or a promise (income), or of a bill or an expense claim (expense)."""

        def show_form(setting: FormSetting) -> None:
            form = ReceivableForm(setting, kind, edited)
            if kind is CategoryKind.INCOME:
                title = _("Amount to receive")
                hint = _("For example a sale, a room let or a sponsor’s promise.")
            else:
                title = _("Amount to pay")
                hint = _("For example a supplier’s bill or a volunteer’s expense claim.")

            ledger = self.context.opened.ledger
            # The form is read in the GUI thread, and the file outside it.
            path: Path | None = None

            def build_command() -> SaveReceivable:
                nonlocal path
                path = form.receipt_path
                return form.build_command()

            def save(command: SaveReceivable) -> int:
                return ledger.save_receivable(replace(command, receipt=read_receipt_file(path)) if path else command)

            self.open_form(form, title, build_command, save, hint=hint)

        self.host.prepare_form(show_form)

    @needs(Permission.MONEY)
    def start_waiver(self, claim: ReceivableRow) -> None:
        form = ClaimWaiverForm(self, claim)
        hint = _(
            "{name} waives the refund of {amount}. This sum will count as an expense and as a gift. Keep the "
            "written waiver with the receipts.",
            name=claim.name,
            amount=self.format_amount(-claim.balance),
        )
        waive = self.context.opened.ledger.waive_claim
        self.pane.edit_beside(form, _("Expenses waived"), form.build_command, waive, hint=hint)

    @needs(Permission.MONEY)
    def start_cancellation(self, row: ReceivableRow) -> None:
        """Open the form that asks since when an amount is no longer owed."""
        form = FormWidget(self.context, "receivable-cancelled", row)
        hint = _("Leave empty to correct a mistake.")
        changed_on = form.add_date("changed_on", _("Given up on"), tense=DateTense.PAST, help=hint)

        ledger = self.context.opened.ledger
        self.pane.edit_beside(
            form,
            _("No longer owed"),
            lambda: (row.id, changed_on()),
            lambda arguments: ledger.cancel_receivable(*arguments),
            hint=join_details(row.label, self.format_amount(abs(row.balance))),
        )

    def edit(self, row: ReceivableRow | None) -> None:
        if row is not None and _is_edited_here(row):
            self.start(CategoryKind.INCOME if row.amount > 0 else CategoryKind.EXPENSE, row)
        else:
            message = _("To change this amount, open its due, event or grant.")
            self.context.notify(message, kind="refused")

    def delete(self, app: Application, row: ReceivableRow) -> None:
        if row.kind is ReceivableKind.VAT:
            raise UserError(N_("VAT is calculated from your invoices. It cannot be deleted."))
        app.ledger.cancel_receivable(row.id)


def _is_edited_here(row: ReceivableRow) -> bool:
    """Return whether a row is a sale, a promise, a bill or a claim, which no other feature owns."""
    return row.kind is ReceivableKind.OTHER


def _get_amount_to_receive(row: ReceivableRow) -> Decimal | None:
    return row.balance if row.balance > 0 else None


def _get_amount_to_pay(row: ReceivableRow) -> Decimal | None:
    return -row.balance if row.balance < 0 else None
