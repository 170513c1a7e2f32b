"""Give a family's dues the right amount on each day, when an enrolment is changed as of a date before other changes."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import date
from decimal import Decimal
from itertools import chain

from secretariat.core.structs import Struct
from secretariat.db.statement_cache import load_record_groups
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.queries.due_states import DueState
from secretariat.features.dues.service.price_backdating import (
    compute_family_price,
    has_one_price,
    load_enrollees_on,
    shift_amount,
)
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.ledger.corrections import load_first_changeable_dates
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import FormerChoice
from secretariat.features.members.season_rows import SeasonChoice


class _DueHistory(Struct, frozen=True, kw_only=True):
    """For each day on which a family's dues changed, how far one of them was from the price of that day's choices."""

    state: DueState
    party_ids: frozenset[int]
    gaps: dict[date, Decimal]


@contextmanager
def backdating_choices(
    unit: WriteUnit, repricing: Repricing, choices: Mapping[int, SeasonChoice], on: date | None
) -> Iterator[None]:
    """Spread what the block adds to dues among the later changes of the family, which have dates of their own.

    The block gives members the ``choices``, by party id, from the date ``on``; None for a mistake.
    """
    year = repricing.terms.year
    first_on = on or _find_mistake_date(unit, repricing, choices)
    days = _list_days(unit, repricing, first_on)
    before = _load_histories(unit, repricing, days)
    yield
    if not before:
        return

    unit.session.flush()
    member_ids = {party_id for history in before.values() for party_id in history.party_ids}
    for due_id, after in _load_histories(unit, Repricing(unit, year, member_ids, is_mistake=True), days).items():
        if due_id in before:
            _restore_gaps(unit, before[due_id], after)


def _find_mistake_date(unit: WriteUnit, repricing: Repricing, choices: Mapping[int, SeasonChoice]) -> date:
    """Return the day since which members have all had the rate, activities or discount that ``choices`` replace."""
    formers = load_record_groups(unit.session, FormerChoice.party_id, choices.keys() & repricing.members.keys())
    days = [date.min]
    for former in chain(*formers.values()):
        if former.year != repricing.terms.year:
            continue
        member = repricing.members[former.party_id]
        choice = choices[former.party_id]
        has_other_rate = member.category_id not in (choice.category_id, former.choice.category_id)
        has_other_discount = member.discount not in (choice.discount, former.choice.discount)
        toggled_ids = member.activities.keys() ^ choice.activity_ids
        has_other_activities = not toggled_ids.isdisjoint(member.activities.keys() ^ former.choice.activity_ids)
        if has_other_rate or has_other_discount or has_other_activities:
            days.append(former.changed_on)
    return max(days)


def _list_days(unit: WriteUnit, repricing: Repricing, first_on: date) -> dict[int, list[date]]:
    """List by due id the days from ``first_on`` on which its family's dues changed, if there are several."""
    first_on = max(first_on, load_first_unlocked_date(unit.session))
    changed_ids = {party_id for party_id in repricing.members if _list_change_days(repricing, [party_id], first_on)}

    states = repricing.list_states(repricing.members) if changed_ids else []
    changeable_dates = load_first_changeable_dates(unit, [state.due for state in states])

    days = {}
    for state in states:
        family_ids = [member.party_id for member in (*state.enrollees, *repricing.list_relatives(state))]
        if state.tax or state.is_invoiced or changed_ids.isdisjoint(family_ids):
            continue

        due_first_on = max(first_on, changeable_dates[state.due.id])
        if later_days := _list_change_days(repricing, family_ids, due_first_on):
            days[state.due.id] = [due_first_on, *later_days]
    return days


def _list_change_days(repricing: Repricing, party_ids: Sequence[int], after: date) -> list[date]:
    lines = (line for state in repricing.list_states(party_ids) for line in state.lines)
    return sorted({line.noted_on for line in lines if line.noted_on > after and not line.is_replacement})


def _load_histories(
    unit: WriteUnit, repricing: Repricing, days: Mapping[int, Sequence[date]]
) -> dict[int, _DueHistory]:
    prices = repricing.prices
    histories = {}
    for state in repricing.list_states(repricing.members):
        gaps = {}
        for day in days.get(state.due.id, ()):
            # Choices that are made before the season count from its first day.
            chosen_on = max(day, prices.terms.starts_on)
            members = load_enrollees_on(unit, state.enrollees, prices.terms.year, chosen_on)
            if members and has_one_price(prices, members[0]):
                others = load_enrollees_on(unit, repricing.list_relatives(state), prices.terms.year, chosen_on)
                amount = sum((line.amount for line in state.lines if line.noted_on <= day), state.due.amount)
                gaps[day] = amount - compute_family_price(prices, members, others)

        if gaps and len(gaps) == len(days[state.due.id]):
            party_ids = frozenset(member.party_id for member in state.enrollees)
            histories[state.due.id] = _DueHistory(state=state, party_ids=party_ids, gaps=gaps)
    return histories


def _restore_gaps(unit: WriteUnit, before: _DueHistory, after: _DueHistory) -> None:
    """Add the lines by which a due keeps on each day what was set by hand. Its final amount does not change."""
    last_on = max(before.gaps)
    if before.party_ids != after.party_ids or before.gaps[last_on] != after.gaps[last_on]:
        return  # the amount did not simply follow the prices

    added = ZERO
    for day, gap in before.gaps.items():
        if part := gap - after.gaps[day] - added:
            shift_amount(unit, after.state.due, part, day)
            added += part
