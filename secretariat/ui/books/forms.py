"""What « Comptable » records beside the lock itself: why it is lifted, and the numbers of the accounts."""

from __future__ import annotations

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit

from secretariat.base.formats import short_date
from secretariat.base.i18n import _, pgettext
from secretariat.books.commands import NumberAccounts, Unlock
from secretariat.books.rows import Accounts
from secretariat.books.rules.chart import Account
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page import Page
from secretariat.ui.widgets.form import Form


def open_unlocking(page: Page, accounts: Accounts) -> None:
    """Open the period again, and with it all that follows it."""
    form, first_on = Form(), accounts.span.first_on
    form.add("reason", pgettext("dues", "Reason"), QLineEdit(), required=True, help=_("It stays in the history."))
    FormDialog(
        page,
        form,
        title=_("Unlock the accounts from {date} on", date=short_date(first_on)),
        subtitle=_("The figures may change again: the accountant’s file will have to be sent anew."),
        verb=_("Unlock"),
        make=lambda values: Unlock(first_on=first_on, **values),
        send=page.context.opened.books.unlock,
        size=QSize(600, 280),
        draft_name=f"unlocking:{first_on}",
    ).begin({})


def open_numbers(page: Page, accounts: Accounts) -> None:
    """Every account, under what it is for."""
    form = Form()
    for account in Account:
        form.add(account.value, _(account.label), QLineEdit(), 4)
    FormDialog(
        page,
        form,
        title=_("Numbers of the accounts"),
        subtitle=_("Change them only if your accountant asks you to."),
        verb=_("Save"),
        send=page.context.opened.books.number_accounts,
        size=QSize(760, 600),
        draft_name="accounts",
        make=lambda values: NumberAccounts(
            numbers={Account(key): number for key, number in values.items()}, over=accounts.numbers
        ),
    ).begin({account.value: number for account, number in accounts.numbers.items()})
