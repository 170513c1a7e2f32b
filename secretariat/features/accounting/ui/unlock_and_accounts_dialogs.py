"""Open the accounting dialogs that unlock a period and edit the account numbers."""

from __future__ import annotations

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.accounting.commands import SetAccountNumbers, UnlockAccounts
from secretariat.features.accounting.rows import PeriodAccounts
from secretariat.features.accounting.rules.chart_of_accounts import LedgerAccount
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.validated_form_grid import FormWidget


def open_unlock_dialog(page: Page, accounts: PeriodAccounts) -> None:
    """Ask for a reason, then unlock the displayed period and all later ones."""
    form, first_on = FormWidget(), accounts.span.first_on
    form.add("reason", pgettext("dues", "Reason"), QLineEdit(), required=True, help=_("It stays in the history."))
    FormDialog(
        page,
        form,
        title=_("Unlock the accounts from {date} on", date=format_short_date(first_on)),
        subtitle=_("The figures may change again: the accountant’s file will have to be sent anew."),
        verb=_("Unlock"),
        make=lambda values: UnlockAccounts(first_on=first_on, **values),
        send=page.context.opened.accounting.unlock,
        size=QSize(600, 280),
        draft_name=f"unlocking:{first_on}",
    ).begin({})


def open_account_numbers_dialog(page: Page, accounts: PeriodAccounts) -> None:
    """Open the dialog that edits the number of each ledger account."""
    form = FormWidget()
    for account in LedgerAccount:
        form.add(account.value, _(account.label), QLineEdit(), 4)
    FormDialog(
        page,
        form,
        title=_("Numbers of the accounts"),
        subtitle=_("Change them only if your accountant asks you to."),
        verb=_("Save"),
        send=page.context.opened.accounting.set_account_numbers,
        size=QSize(760, 600),
        draft_name="accounts",
        make=lambda values: SetAccountNumbers(
            numbers={LedgerAccount(key): number for key, number in values.items()}, over=accounts.numbers
        ),
    ).begin({account.value: number for account, number in accounts.numbers.items()})
