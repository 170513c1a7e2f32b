"""Enter facts late, with mistakes, or in another order. Each step is logged, so a failure shows the whole story."""

import re
from collections.abc import Callable, Mapping, Sequence
from datetime import date, timedelta
from functools import partial
from random import Random

from secretariat.core.errors import UserError
from secretariat.features.closing.rules.errors import LockedDateError
from secretariat.features.ledger.rows.invoices import InvoiceRow
from tests.helpers.histories.facts import Fact
from tests.helpers.histories.files import AcceptProposals, Reconcile, match_corrected_slips
from tests.helpers.histories.invoices import Bill, CancelInvoice
from tests.helpers.histories.locks import unlock_if_told
from tests.helpers.histories.mistakes import Mistake, draw_mistake, find_misfiled_payment
from tests.helpers.histories.treasurer import READING_DAY, Debt, Treasurer, UnexpectedScreenError, find_season


def enter_on(treasurer: Treasurer, day: date, fact: Fact) -> None:
    treasurer.go_to(day)
    treasurer.note(fact)
    fact.enter(treasurer)


def enter_late(random: Random, treasurer: Treasurer, facts: Sequence[Fact]) -> None:
    """Enter the first facts on time, and the others in order: a year later, after each season, or all at the end."""
    on_time_count = random.choice((0, random.randrange(len(facts) // 2)))
    habit = random.choice(("a year later", "after each season", "at the end"))

    for rank, fact in enumerate(facts):
        if rank < on_time_count:
            typed_on = fact.day
        elif habit == "a year later":
            typed_on = min(fact.day + timedelta(days=365), READING_DAY)
        elif habit == "after each season":
            typed_on = READING_DAY.replace(year=find_season(fact.day) + 1)
        else:
            typed_on = READING_DAY

        treasurer.go_to(typed_on)
        _enter_around_credit_notes(treasurer, fact)


def invoice_at_the_end(facts: Sequence[Fact], invoices: Mapping[Debt, InvoiceRow]) -> list[Fact]:
    """Replace the invoices and credit notes among some facts by the valid ``invoices``, issued on the last day."""
    others = [fact for fact in facts if not isinstance(fact, Bill | CancelInvoice)]
    return [*others, *(Bill(READING_DAY, debt, invoice.taxation) for debt, invoice in invoices.items())]


def enter_with_mistakes(
    random: Random,
    treasurer: Treasurer,
    facts: Sequence[Fact],
    draw: Callable[[Random, Treasurer, Fact], Mistake | None] = draw_mistake,
) -> None:
    """Mistype some facts. Correct each at once, months later, at the end, or when it keeps another from being typed."""
    delay = timedelta(days=random.choice((0, 0, 40)))
    pending: list[tuple[date, Mistake]] = []
    today = facts[0].day

    for fact in facts:
        today = min(max(today, fact.day + delay), READING_DAY)
        pending = [(min(day, today) if made.is_revealed_by(fact) else day, made) for day, made in pending]
        _correct_until(treasurer, pending, today)
        treasurer.go_to(today)
        for _day, made in pending:
            made.witness(fact)

        mistake = draw(random, treasurer, fact)
        if mistake is not None and _make(treasurer, mistake):
            noticed_on = today + timedelta(days=random.choice((0, 150, 1000, 1000)))
            pending.append((max(today, min(noticed_on, mistake.last_day)), mistake))
            continue

        _enter_among_mistakes(treasurer, fact, pending)

    _correct_until(treasurer, pending, READING_DAY)

    # A line whose transaction was mistyped has been waiting.
    lines = []
    for fact in facts:
        if isinstance(fact, Reconcile):
            lines += [line for line in fact.lines if line.confirms]
    treasurer.go_to(READING_DAY)
    Reconcile(READING_DAY, tuple(lines)).enter(treasurer)
    if treasurer.locked_figures:
        match_corrected_slips(treasurer, lines)


def enter_with_one_mistake(treasurer: Treasurer, facts: Sequence[Fact], mistake: Mistake) -> None:
    """Enter the facts on time, one of them wrongly, and correct it on the last day."""
    for fact in facts:
        treasurer.go_to(fact.day)
        treasurer.note(fact)
        if fact is mistake.fact:
            mistake.make(treasurer)
        else:
            mistake.witness(fact)
            fact.enter(treasurer)

    _correct_until(treasurer, [(READING_DAY, mistake)], READING_DAY)


def enter_payments_as_income(treasurer: Treasurer, facts: Sequence[Fact]) -> int:
    """File as an income each payment that lends itself to it, correct it as late as possible, and count them."""
    pending: list[tuple[date, Mistake]] = []
    count = 0

    for fact in facts:
        treasurer.go_to(fact.day)
        if mistake := find_misfiled_payment(treasurer, fact, [made for _day, made in pending]):
            treasurer.note(mistake)
            mistake.make(treasurer)
            pending.append((mistake.last_day, mistake))
            count += 1
        else:
            _enter_among_mistakes(treasurer, fact, pending)

    _correct_until(treasurer, pending, READING_DAY)
    return count


def import_files(treasurer: Treasurer, typed: Sequence[Fact], files: Sequence[Fact]) -> None:
    for fact in (*typed, *files, AcceptProposals(files[0].day)):
        enter_on(treasurer, fact.day, fact)


def shuffle_files(random: Random, files: Sequence[Fact]) -> list[Fact]:
    """Shuffle files, with one of them twice, and sometimes accept the proposals before the others have come."""
    steps = [*files, random.choice(files)]
    steps += [AcceptProposals(files[0].day)] * random.choice((0, 1, 3))
    random.shuffle(steps)
    return steps


def _enter_among_mistakes(treasurer: Treasurer, fact: Fact, pending: list[tuple[date, Mistake]]) -> None:
    """Enter a fact. If a screen does not allow it, first correct the ``pending`` mistakes."""
    today = treasurer.app.today
    treasurer.has_pending_mistakes = bool(pending)
    try:
        _enter_as_told(treasurer, fact)
    except (UnexpectedScreenError, UserError) as error:
        treasurer.note(f"refused: {error}")
        pending[:] = [(today, earlier) for _day, earlier in pending]
        _correct_until(treasurer, pending, today)
        treasurer.has_pending_mistakes = False
        _enter_around_credit_notes(treasurer, fact)


def _enter_around_credit_notes(treasurer: Treasurer, fact: Fact) -> None:
    """Enter a fact in a file without mistakes, where a late credit note may have delayed the change of a debt.

    The member then has the same balance, but perhaps on other debts or payments
    (docs/design/money.md#sharing-payments).
    """
    entries = fact.fit_to_balances(treasurer) if _has_credit_notes(treasurer) else [fact]
    for entry in entries:
        _enter_as_told(treasurer, entry)


def _enter_as_told(treasurer: Treasurer, fact: Fact) -> None:
    """Enter a fact. If its date is refused, because of a lock or of a credit note, type the one that is proposed."""
    treasurer.note(fact)
    try:
        unlock_if_told(treasurer, partial(fact.enter, treasurer))
    except UserError as error:
        day = _read_proposed_day(treasurer, error)
        if day <= fact.day:
            raise
        treasurer.typed_days[fact.day] = day
        _enter_as_told(treasurer, fact.move_to(day))


def _correct_as_told(treasurer: Treasurer, mistake: Mistake) -> None:
    """Correct a mistake, with the date that is proposed if that of its fact is refused."""
    try:
        unlock_if_told(treasurer, partial(mistake.correct, treasurer))
    except UserError as error:
        mistake.fact = mistake.fact.move_to(_read_proposed_day(treasurer, error))
        unlock_if_told(treasurer, partial(mistake.correct, treasurer))


def _read_proposed_day(treasurer: Treasurer, error: UserError) -> date:
    """Return the first date that a refusal allows. Raises ``error`` unless a lock or a credit note can explain it."""
    treasurer.note(f"refused: {error}")
    found = re.search(r"(?:Saisissez le|à partir du|date du|datée du|reçu le) (\d\d)/(\d\d)/(\d{4})", str(error))
    if not found or not (treasurer.locked_figures or _has_credit_notes(treasurer)):
        raise error
    return date(*map(int, reversed(found.groups())))


def _has_credit_notes(treasurer: Treasurer) -> bool:
    return any(invoice.is_credit_note for invoice in treasurer.invoices.invoices().rows)


def _make(treasurer: Treasurer, mistake: Mistake) -> bool:
    """Make a mistake, and return whether it could be made."""
    treasurer.note(mistake)
    try:
        mistake.make(treasurer)
    except (LockedDateError, UnexpectedScreenError) as error:
        treasurer.note(f"refused: {error}")
        return False
    return True


def _correct_until(treasurer: Treasurer, pending: list[tuple[date, Mistake]], last_day: date) -> None:
    """Correct the mistakes that are noticed by a day, and remove them from ``pending``."""
    pending.sort(key=lambda item: item[0])
    while pending and pending[0][0] <= last_day:
        day, mistake = pending.pop(0)
        treasurer.go_to(day)
        treasurer.note(f"corrects {mistake}")
        invoices = treasurer.list_invoices()
        _correct_as_told(treasurer, mistake)

        # What the correction has credited is invoiced again.
        for debt, invoice in invoices.items():
            if not treasurer.find_invoice(debt):
                enter_on(treasurer, day, Bill(day, debt, invoice.taxation))
