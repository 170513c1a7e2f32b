"""Ask for the opening balances of all accounts in one form."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, for_document
from secretariat.features.accounts_tab.transaction_rows import BookLine
from secretariat.features.accounts_tab.ui.accounts_list import build_account_command
from secretariat.features.accounts_tab.ui.book_list import BookList
from secretariat.features.ledger.commands import SaveAccount
from secretariat.features.ledger.rules.kinds import AccountKind
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import MoneyEdit


def open_opening_balances_form(beside: BookList[BookLine], first_on: date) -> None:
    """Ask what each account held at the start, and what a savings account held if there is none yet."""
    book = beside.host.book
    ledger = beside.context.opened.ledger
    form = FormWidget(beside.context, "opening_balances", None)
    opened_on = form.add_date("opened_on", _("Date of the balances"), first_on, required=True, tense=DateTense.PAST)

    accounts = [row for row in book.accounts if not row.is_closed and row.kind is not AccountKind.CHEQUES]
    commands = {f"balance_{row.id}": build_account_command(row) for row in accounts if row.opened_on is None}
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
