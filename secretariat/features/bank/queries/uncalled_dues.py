"""Load the dues that a bank line may pay although they do not exist yet."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy.orm import Session

from secretariat.features.bank.rules.line_text_parsing import ParsedBankLine
from secretariat.features.bank.rules.matching_types import (
    BankMovement,
    UncalledDue,
)
from secretariat.features.dues.queries.enrolment_plan import plan_enrolments
from secretariat.features.dues.queries.expected_dues import (
    iter_past_expected_dues,
    load_expected_dues,
    load_payment_season,
)
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.dues.rows.enrolment_plans import ExpectedDue
from secretariat.features.dues.rules.payment_season import PaymentSeason
from secretariat.features.dues.rules.scale_brackets import format_bracket

_MAX_PAST_SEASONS = 10


def iter_uncalled_dues(
    session: Session, since: date, today: date, lines: Sequence[BankMovement]
) -> Iterator[UncalledDue]:
    """Yield the dues expected from the lines' seasons to the next one, then those of members without a known price."""
    oldest = load_payment_season(session, today, paid_on=since)
    for year in _list_past_years(lines, oldest):
        for expected, last_on in iter_past_expected_dues(session, today, year):
            if expected.charge.balance:
                yield _build_uncalled_due(expected, last_on)

    current = replace(oldest, paid_on=today, running_year=oldest.current_year)
    for expected in load_expected_dues(session, current, with_next=True):
        if expected.charge.balance:
            yield _build_uncalled_due(expected)

    terms = load_season_terms(session, today)
    if terms.scale_id is None:
        return

    plan = plan_enrolments(session, terms)
    starts_on = terms.starts_on
    for member in plan.left_out:
        yield UncalledDue(member.party_id, terms.year, None, label=terms.label, starts_on=starts_on)
    for (party_id, price), due in plan.by_price.items():
        yield UncalledDue(party_id, terms.year, due.owed, price, format_bracket(due.bracket), terms.label, starts_on)


def _list_past_years(lines: Sequence[BankMovement], season: PaymentSeason) -> list[int]:
    """List the past seasons since that of the oldest line, and the one before it if a line may be for that one."""
    years = list(range(season.running_year, season.current_year))
    previous = season.running_year - 1
    named = (ParsedBankLine(line).dues_year for line in lines if str(previous) in line.text)
    if season.is_rolling or previous in named:
        years.insert(0, previous)
    return years[-_MAX_PAST_SEASONS:]


def _build_uncalled_due(expected: ExpectedDue, last_on: date = date.max) -> UncalledDue:
    due = expected.plan
    party_id, *covered_ids = due.party_ids
    return UncalledDue(
        party_id,
        due.year,
        expected.charge.balance,
        label=due.label,
        starts_on=due.starts_on,
        covered_ids=tuple(covered_ids),
        last_on=last_on,
        family_offer=due.family_offer,
        precedes_joining=last_on < due.ends_on,
    )
