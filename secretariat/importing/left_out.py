"""Name the amounts of an imported file that are not recorded, with their lines and their sum."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list, format_money

_MAX_DETAILED_LINES = 5


class LeftOutAmount(NamedTuple):
    """Hold money that a line of a file says was paid, and that the accounts will not have after the import.

    ``amount`` is None if the line gives none that can be read. ``shared_reason`` is a translated sentence for money
    that this import never records, such as a column of gifts; without it, the line has a problem of its own.
    """

    line: int
    name: str
    amount: Decimal | None
    shared_reason: str = ""


def format_left_out(amounts: Iterable[LeftOutAmount], currency: str, *, is_complete: bool = False) -> list[str]:
    """Return one text for each shared reason, after that of the amounts that have none.

    Unless ``is_complete``, a long list gives only the numbers of its lines.
    """
    by_reason: dict[str, list[LeftOutAmount]] = defaultdict(list)
    for amount in sorted(amounts, key=lambda amount: (amount.shared_reason, amount.line)):
        by_reason[amount.shared_reason].append(amount)

    texts = []
    for reason, group in by_reason.items():
        if is_complete or len(group) <= _MAX_DETAILED_LINES:
            lines = format_list([_format_line(amount, currency) for amount in group])
        else:
            lines = _format_line_numbers(sorted({amount.line for amount in group}))
        texts.append(f"{reason} {_format_sum(group, currency)} {lines}.".strip())
    return texts


def _format_sum(amounts: Sequence[LeftOutAmount], currency: str) -> str:
    total = sum((amount.amount for amount in amounts if amount.amount), Decimal(0))
    if not total:
        return ngettext("{count} payment is not imported:", "{count} payments are not imported:", len(amounts))

    total_text = format_money(total, currency)
    if any(amount.amount is None for amount in amounts):
        total_text = _("at least {amount}", amount=total_text)
    return ngettext(
        "{count} payment of {total} is not imported:",
        "{count} payments are not imported, for a total of {total}:",
        len(amounts),
        total=total_text,
    )


def _format_line(amount: LeftOutAmount, currency: str) -> str:
    money = _("amount unknown") if amount.amount is None else format_money(amount.amount, currency)
    return _("line {line} ({detail})", line=amount.line, detail=", ".join(filter(None, (amount.name, money))))


def _format_line_numbers(numbers: Sequence[int]) -> str:
    """Format sorted numbers, with consecutive ones as a range: « lignes 2–40, 43 »."""
    runs: list[list[int]] = []
    for number in numbers:
        if runs and runs[-1][-1] == number - 1:
            runs[-1].append(number)
        else:
            runs.append([number])

    texts = [f"{run[0]}–{run[-1]}" if len(run) > 1 else str(run[0]) for run in runs]
    return _("lines {numbers}", numbers=", ".join(texts))
