"""List and edit the accounts of the book."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from secretariat.application import Application
from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.accounts_tab.ui.book_list import BookList
from secretariat.features.accounts_tab.ui.cash_count_form import open_cash_count_form
from secretariat.features.accounts_tab.ui.ledger_number_field import add_ledger_number
from secretariat.features.ledger.commands import SaveAccount
from secretariat.features.ledger.routes import TransactionsRoute
from secretariat.features.ledger.rows.book import AccountRow, TransactionFilter
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind
from secretariat.ui.actions import act
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.menus import MenuItem
from secretariat.ui.kit.record_inspector import RecordSummary
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import MoneyEdit


def build_account_command(row: AccountRow) -> SaveAccount:
    """Build the command that saves an account as it is, for the caller to change with ``replace``."""
    return SaveAccount(
        id=row.id,
        version=row.version,
        name=row.name,
        kind=row.kind,
        opening_balance=row.opening_balance,
        opened_on=row.opened_on,
        is_closed=row.is_closed,
    )


class AccountsList(BookList[AccountRow]):
    """List the accounts and open their forms."""

    title = N_("Accounts")

    def show_book(self) -> None:
        self.show_rows(self.host.book.accounts)

    def add_columns(self, columns: Columns[AccountRow]) -> None:
        columns.add_name("name", _("Name"), lambda row: row.name, width=200)
        columns.add_text("kind", _("Type"), self._describe, width=200, stretch=2)
        columns.add_date("opened_on", _("Starting date"), lambda row: row.opened_on, width=130)
        columns.add_number(
            "opening",
            _("Opening balance"),
            lambda row: row.opening_balance,
            lambda row: self.format_amount(row.opening_balance) if row.opened_on else "",
            kind="amount",
            width=140,
        )
        columns.add_number(
            "balance",
            pgettext("account", "Balance"),
            lambda row: row.balance,
            lambda row: self.format_amount(row.balance),
            kind="amount",
            width=140,
        )

    @staticmethod
    def _describe(row: AccountRow) -> str:
        return _("Closed account") if row.is_closed else _(row.kind.label)

    def summarize(self, row: AccountRow) -> RecordSummary:
        sections = {pgettext("account", "Balance"): self.format_amount(row.balance)}
        if row.opened_on is not None:
            amount = self.format_amount(row.opening_balance)
            day = format_short_date(row.opened_on)
            sections[_("Opening balance")] = _("{amount} on {date}", amount=amount, date=day)
        return RecordSummary(row.name, [self._describe(row)], sections)

    def list_actions(self, row: AccountRow) -> list[MenuItem]:
        route = TransactionsRoute(TransactionFilter(account_id=row.id))
        actions = [self.get_edit_action(row)]
        actions.append((_("See the transactions"), partial(self.context.go_to, route), True))
        if row.kind is AccountKind.CHEQUES:
            return actions
        if row.kind is AccountKind.CASH:
            actions.append((_("Count the cash box…"), partial(open_cash_count_form, self, row), self.permission))

        text = _("Reopen the account") if row.is_closed else _("Close the account")
        return [*actions, (text, partial(self._toggle_closed, row), self.permission), self.get_delete_action(row)]

    def _toggle_closed(self, row: AccountRow) -> None:
        if row.balance and not row.is_closed:
            message = _("This account still holds {amount}. Record a transfer to empty it first.")
            self.context.notify(message.format(amount=self.format_amount(row.balance)), kind="refused")
            return
        command = replace(build_account_command(row), is_closed=not row.is_closed)
        ledger = self.context.opened.ledger
        act(self.context, lambda _progress: ledger.save_account(command), owner=self)

    def new_record(self) -> None:
        self._request_edit(None)

    def edit(self, row: AccountRow | None) -> None:
        form = FormWidget(self.context, "account", row)
        name = form.add_text("name", _("Name"), row.name if row else "", required=True)

        # The account of the cheques in hand keeps its kind, and no other account can take it.
        is_cheques = row is not None and row.kind is AccountKind.CHEQUES
        kinds = [(kind, _(kind.label)) for kind in AccountKind if (kind is AccountKind.CHEQUES) == is_cheques]
        kind = form.add_choice("kind", _("Type"), row.kind if row else AccountKind.SAVINGS, kinds)

        opening = MoneyEdit(row.opening_balance if row and row.opened_on else None, currency=self.host.book.currency)
        form.add("opening_balance", _("Opening balance"), opening, 6)
        opened_on = form.add_date(
            "opened_on", _("Date of the balances"), row.opened_on if row else None, tense=DateTense.PAST, span=6
        )
        number = add_ledger_number(form, row.ledger_number if row else "")

        self.open_form(
            form,
            _("Account"),
            lambda: SaveAccount(
                id=form.record_id,
                version=form.version,
                name=name(),
                kind=kind(),
                opening_balance=opening.value() or ZERO,
                opened_on=opened_on(),
                ledger_number=number(),
                is_closed=row is not None and row.is_closed,
            ),
            self.context.opened.ledger.save_account,
        )

    def delete(self, app: Application, row: AccountRow) -> None:
        app.ledger.delete_account(row.id)
