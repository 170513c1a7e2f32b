"""Ask about the amounts of an OFX, CAMT or CFONB statement when nothing shows that its signs can be trusted."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping

from secretariat.core.i18n import _
from secretariat.formats.statements.statement_types import (
    AmbiguousStatementError,
    ParsedTransaction,
    StatementEnd,
    StatementEvent,
    StatementQuestion,
    StatementStart,
)

_SAMPLE_LINES = 3


def confirm_signs(
    events: Callable[[], Iterator[StatementEvent]], answers: Mapping[str, str]
) -> Callable[[], Iterator[StatementEvent]]:
    """Return the events with the signs that the user confirms. Raises ``AmbiguousStatementError`` if she must."""
    doubted = dict(_iter_doubted_accounts(events()))
    answer = answers.get("direction") or answers.get("sign")
    if not doubted or answer == "in":
        return events
    if answer == "out":
        return lambda: _reverse_signs(events(), doubted)

    lines = next(iter(doubted.values()))
    sample = "\n".join(f"{line.booked_on:%d/%m/%Y} · {line.text} · {_format_cents(line.amount)}" for line in lines)
    choices = (("in", _("Money received")), ("out", _("Money spent")))
    raise AmbiguousStatementError(StatementQuestion("direction", choices, sample))


def _iter_doubted_accounts(events: Iterable[StatementEvent]) -> Iterator[tuple[str, list[ParsedTransaction]]]:
    """Yield (number, first unmarked lines) of the accounts that have no debit and no balances to prove it."""
    unmarked: dict[str, list[ParsedTransaction]] = {}
    trusted: set[str] = set()
    number = ""
    balance = None
    for event in events:
        if isinstance(event, StatementStart):
            number = event.number
            balance = event.opening
        elif isinstance(event, StatementEnd) and balance is not None and balance == event.closing:
            trusted.add(number)
        elif isinstance(event, ParsedTransaction):
            if balance is not None:
                balance += event.amount
            if event.amount < 0 and not event.is_marked_credit:
                trusted.add(number)
            elif event.amount > 0 and not event.is_marked_credit and len(unmarked.get(number, ())) < _SAMPLE_LINES:
                unmarked.setdefault(number, []).append(event)
    return ((number, lines) for number, lines in unmarked.items() if number not in trusted)


def _reverse_signs(events: Iterable[StatementEvent], numbers: Mapping[str, object]) -> Iterator[StatementEvent]:
    number = ""
    for event in events:
        if isinstance(event, StatementStart):
            number = event.number
        if isinstance(event, ParsedTransaction) and number in numbers:
            yield event._replace(amount=abs(event.amount) if event.is_marked_credit else -event.amount)
        else:
            yield event


def _format_cents(amount: int) -> str:
    return f"{amount // 100},{amount % 100:02d}"
