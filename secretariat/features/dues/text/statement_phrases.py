"""Format a statement of account, in the same words for the screen, the letter and the command line."""

from decimal import Decimal

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.features.dues.rows.account_statements import AccountStatement, AccountStatementSection

StatementCells = tuple[str, str, str, str, str]


def list_statement_titles() -> StatementCells:
    """List the titles of the columns of a section."""
    return (
        _("Date"),
        _("Detail"),
        pgettext("statement of account", "Requested"),
        pgettext("statement of account", "Paid"),
        _("Refunded"),
    )


def format_section_lines(section: AccountStatementSection, currency: str) -> list[StatementCells]:
    """Format the cells of each line of a section."""
    return [
        (format_short_date(line.on), line.label, *_format_sums(line.asked, line.paid, line.refunded, currency))
        for line in section.lines
    ]


def format_section_total(section: AccountStatementSection, currency: str) -> StatementCells:
    """Format the last row of a section: its balance in words, then its totals."""
    sums = _format_sums(section.asked, section.paid, section.refunded, currency)
    return (_("Total"), format_balance(section.balance, currency), *sums)


def _format_sums(asked: Decimal, paid: Decimal, refunded: Decimal, currency: str) -> tuple[str, str, str]:
    def format_sum(amount: Decimal) -> str:
        return format_money(amount, currency) if amount else ""

    return format_sum(asked), format_sum(paid), format_sum(refunded)


def format_balance(balance: Decimal, currency: str) -> str:
    """Say who owes a balance, which a sign would leave unclear."""
    amount = format_money(abs(balance), currency)
    if balance > 0:
        return _("{amount} left to pay", amount=amount)
    return _("{amount} as credit", amount=amount) if balance else _("Nothing to pay")


def list_balance_notes(statement: AccountStatement) -> list[str]:
    """List the sentences that explain why a balance is not simply what must be handed in today."""
    notes = []
    if statement.credit and statement.credit != -statement.balance:
        amount = format_money(statement.credit, statement.currency)
        notes.append(_("This balance deducts a credit of {amount}.", amount=amount))
    if statement.held:
        amount = format_money(statement.held, statement.currency)
        notes.append(_("Deferred cheques for {amount} are counted as paid. They will be banked later.", amount=amount))
    if statement.coming > 0:
        amount = format_money(statement.coming, statement.currency)
        notes.append(_("It includes {amount} for a season that has not begun.", amount=amount))
    return notes
