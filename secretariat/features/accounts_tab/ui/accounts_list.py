"""Show and edit the accounts with their opening balances."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from functools import partial

from PySide6.QtWidgets import QLineEdit

from secretariat.application import Application
from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, for_document, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.accounts_tab.transaction_rows import BookLine
from secretariat.features.accounts_tab.ui.book_list import BookList
from secretariat.features.ledger.commands import SaveAccount
from secretariat.features.ledger.routes import TransactionsRoute
from secretariat.features.ledger.rows.book import AccountRow, TransactionFilter
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind
from secretariat.ui.actions import act
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.menus import MenuItem
from secretariat.ui.kit.record_inspector import RecordSummary
from secretariat.ui.widgets.basic_controls import button, wrap_layout
from secretariat.ui.widgets.basic_controls import row as build_row
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import MoneyEdit


def add_ledger_number(form: FormWidget, number: str) -> Callable[[], str]:
    """Add the number that the accountant uses, behind a link.

    Returns a function that reads the number, or gives an empty text if it is unchanged.
    """
    read = form.add_text("ledger_number", _("Number in the accountant’s file"), number)
    field = form.fields["ledger_number"]

    def reveal() -> None:
        field.show()
        more.hide()

    more = button(_("More options"), "link", on=reveal)
    form.add_widget(wrap_layout(build_row(more, None)))
    field.hide()
    form.get_control("ledger_number", QLineEdit).textChanged.connect(reveal)  # a draft was restored
    return lambda: "" if read() == number else read()


def _build_account_command(row: AccountRow) -> SaveAccount:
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

        text = _("Reopen the account") if row.is_closed else _("Close the account")
        return [*actions, (text, partial(self._toggle_closed, row), self.permission), self.get_delete_action(row)]

    def _toggle_closed(self, row: AccountRow) -> None:
        if row.balance and not row.is_closed:
            message = _("This account still holds {amount}. Record a transfer to empty it first.")
            self.context.notify(message.format(amount=self.format_amount(row.balance)), kind="refused")
            return
        command = replace(_build_account_command(row), is_closed=not row.is_closed)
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


def open_opening_balances_form(beside: BookList[BookLine], first_on: date) -> None:
    """Ask what each account held at the start, and what a savings account held if there is none yet."""
    book = beside.host.book
    ledger = beside.context.opened.ledger
    form = FormWidget(beside.context, "opening_balances", None)
    opened_on = form.add_date("opened_on", _("Date of the balances"), first_on, required=True, tense=DateTense.PAST)

    accounts = [row for row in book.accounts if not row.is_closed and row.kind is not AccountKind.CHEQUES]
    commands = {f"balance_{row.id}": _build_account_command(row) for row in accounts if row.opened_on is None}
    if book.find_account(AccountKind.SAVINGS) is None:
        commands["savings"] = SaveAccount(name=for_document(_(AccountKind.SAVINGS.label)), kind=AccountKind.SAVINGS)
    for key, command in commands.items():
        hint = "" if command.id else _("Leave empty if you do not have this account.")
        form.add(key, command.name, MoneyEdit(currency=book.currency), help=hint)

    def build_commands() -> tuple[SaveAccount, ...]:
        amounts = {key: form.value(key) for key in commands}
        if all(amount is None for amount in amounts.values()):
            first_key = next(iter(commands))
            raise ValidationError({first_key: UserError(N_("Enter the amount."))})

        filled = []
        for key, command in commands.items():
            amount = amounts[key]
            # A savings account is not created for a balance of zero.
            if amount is not None and (command.id or amount):
                filled.append(replace(command, opening_balance=amount, opened_on=opened_on()))
        return tuple(filled)

    hint = _("Choose the date on which your books start, then enter the balances on that morning.")
    beside.pane.edit_beside(form, _("Opening balances"), build_commands, ledger.save_accounts, hint=hint)
