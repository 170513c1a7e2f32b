"""Word the questions and the result of the import of a bank file."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.i18n import N_, _, ngettext, screen_language
from secretariat.core.locale_formatting import (
    format_date,
    format_short_date,
)
from secretariat.features.bank.rows import (
    BankImportResult,
    StatementImportResult,
)
from secretariat.features.bank.rules.matching_types import BankMovement
from secretariat.features.bank.text.amounts import format_bank_amount
from secretariat.formats.statements.statement_types import StatementQuestion
from secretariat.importing.left_out import format_left_out

QUESTIONS = {
    "column": N_("Which column contains the amounts?"),
    "sign": N_("Are these amounts income or expenses?"),
    "direction": N_("Are these amounts income or expenses?"),
    "days": N_("How are the dates written?"),
    "fees": N_("Do the amounts include the fees?"),
    "state": N_("Were these transactions completed?"),
    "bare": N_("Is this line a balance or a transaction?"),
    "end": N_("The file seems to be cut off. Is its last line complete?"),
    "twins": N_("A transaction with the same date and amount exists under another name. Is it the same one?"),
}
"""Questions asked during an import, by topic."""
PER_FILE_QUESTIONS = frozenset(("bare", "direction", "encoding", "end", "twins"))
"""Topics of the questions whose answers are not remembered for later files."""
ONLINE_ANSWERS = {"days": "dmy"}
"""The answers for a file that is known to come from HelloAsso."""
_MAX_DUPLICATES_SHOWN = 8


@screen_language()
def build_duplicates_question(pairs: Sequence[tuple[BankMovement, str]], currency: str) -> StatementQuestion:
    """Build the question whether new bank lines duplicate stored lines of the same date and amount.

    ``pairs`` holds each new line with the text of the stored one.
    """
    examples = "\n".join(
        _(
            "{day}, {amount}: “{text}” here, “{known}” before",
            day=format_short_date(line.booked_on),
            text=line.text,
            amount=format_bank_amount(line.amount, currency),
            known=stored_text,
        )
        for line, stored_text in pairs[:_MAX_DUPLICATES_SHOWN]
    )

    other = ngettext("Add this transaction", "Add these {count} transactions", len(pairs))
    same = ngettext("It is the same transaction", "They are the same {count} transactions", len(pairs))
    return StatementQuestion("twins", (("other", other), ("same", same)), examples)


def format_bank_import_result(result: BankImportResult) -> str:
    """Summarise how many lines of an imported file were new, with a warning if the file is very old."""
    existing_count = result.line_count - result.added_count
    if not result.line_count:
        return _("This file contains no transactions, only a balance.")
    if not result.added_count:
        return ngettext(
            "This line was already imported.",
            "These {count} lines were already imported.",
            existing_count,
        )

    message = ngettext("{count} new line", "{count} new lines", result.added_count)
    if existing_count:
        message += ngettext(", {count} already imported", ", {count} already imported", existing_count)
    if result.stale_on is not None:
        warning = _(
            "This statement ends on {day}. If it is the wrong file, undo the import.", day=format_date(result.stale_on)
        )
        return f"{message}. {warning}"
    return f"{message}."


def format_skipped_line_notices(statements: Sequence[StatementImportResult]) -> list[str]:
    """Return messages about the lines that an import skipped as pending or in a foreign currency."""
    messages = []
    if pending := sum(statement.pending_count for statement in statements):
        messages.append(
            ngettext(
                "{count} line that is pending, refused, refunded or paid offline was left out.",
                "{count} lines that are pending, refused, refunded or paid offline were left out.",
                pending,
            )
        )

    if foreign := sum(statement.foreign_count for statement in statements):
        messages.append(
            ngettext(
                "{count} line in another currency was left out.",
                "{count} lines in another currency were left out.",
                foreign,
            )
        )

    for statement in statements:
        messages += format_left_out(statement.left_out, statement.currency)
    return messages
