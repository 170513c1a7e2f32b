"""Date each part of a corrected price from the change of the enrolment that it concerns."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from itertools import pairwise

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.due_states import DueState
from secretariat.features.dues.queries.season_prices import SeasonPrices
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.service.due_changes import get_adjustment_kind
from secretariat.features.ledger.corrections import load_amount_date, load_first_changeable_date
from secretariat.features.ledger.models import ReceivableAdjustment
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.ledger.rules.periods import DAY
from secretariat.features.members.models import FormerChoice


def backdate_price_change(
    unit: WriteUnit, state: DueState, relatives: Sequence[Enrollee], former: SeasonPrices, prices: SeasonPrices
) -> None:
    """Split the price correction just added to a due among the dates on which its enrolment changed.

    ``relatives`` are the other enrollees of its family, on whom the family discount depends.
    """
    *earlier_lines, correction = state.lines
    if state.tax or not earlier_lines:
        return

    moved = _add_earlier_parts(unit, state, relatives, former, prices, correction)
    if moved == correction.amount:
        unit.delete(correction)
    else:
        correction.amount -= moved
        correction.kind = get_adjustment_kind(correction.amount)


def backdate_offsetting_changes(
    unit: WriteUnit, state: DueState, relatives: Sequence[Enrollee], former: SeasonPrices, prices: SeasonPrices
) -> None:
    """Correct what a due asked before its last change, although new prices leave its total as it is."""
    last_line = max(state.lines, key=lambda line: line.noted_on)
    if not state.tax and (moved := _add_earlier_parts(unit, state, relatives, former, prices, last_line)):
        shift_amount(unit, state.due, -moved, last_line.noted_on)


def backdate_agreed_changes(unit: WriteUnit, state: DueState, changes: Mapping[date, Decimal]) -> None:
    """Correct what a partly agreed due asked before its last change. ``changes`` gives by day how much more it asks."""
    if state.tax or not state.lines:
        return

    first_on = max(load_first_changeable_date(unit, state.due), load_first_unlocked_date(unit.session))
    last_on = load_amount_date(unit, state.due)
    moved = ZERO
    for day, change in {max(day, first_on): change for day, change in changes.items()}.items():
        if day < last_on and change != moved:
            shift_amount(unit, state.due, change - moved, day)
            moved = change
    if moved:
        shift_amount(unit, state.due, -moved, last_on)


def _add_earlier_parts(
    unit: WriteUnit,
    state: DueState,
    relatives: Sequence[Enrollee],
    former: SeasonPrices,
    prices: SeasonPrices,
    correction: ReceivableAdjustment,
) -> Decimal:
    """Add what new prices change on the days before a due's last line, and return the sum."""
    first_on = max(load_first_changeable_date(unit, state.due), load_first_unlocked_date(unit.session))
    days = {first_on, *(line.noted_on for line in state.lines if first_on < line.noted_on <= correction.noted_on)}

    moved = ZERO
    for day, next_day in pairwise(sorted(days)):
        last_day = max(next_day - DAY, prices.terms.starts_on)
        members = load_enrollees_on(unit, state.enrollees, prices.terms.year, last_day)
        if not members or not all(has_one_price(season, members[0]) for season in (former, prices)):
            continue

        others = load_enrollees_on(unit, relatives, prices.terms.year, last_day)
        part = compute_family_price(prices, members, others, former) - moved
        part -= compute_family_price(former, members, others, prices)
        if part:
            line = ReceivableAdjustment(
                receivable_id=state.due.id,
                kind=get_adjustment_kind(part),
                amount=part,
                reason=correction.reason,
                noted_on=day,
                is_automatic=True,
            )
            unit.add(line)
            moved += part
    return moved


def shift_amount(unit: WriteUnit, due: Due, amount: Decimal, day: date) -> None:
    """Add a signed amount to a due from a day on, or remove the opposite line that this action has just added."""
    query = select(ReceivableAdjustment).filter_by(
        receivable_id=due.id, noted_on=day, amount=-amount, is_automatic=True
    )
    unit.session.flush()
    new_ids = unit.list_changed_ids(ReceivableAdjustment)
    unit.touch(due)
    if (opposite := unit.session.scalar(query.where(ReceivableAdjustment.id.in_(new_ids)))) is not None:
        unit.delete(opposite)
        return

    line = ReceivableAdjustment(
        receivable_id=due.id,
        kind=get_adjustment_kind(amount),
        amount=amount,
        reason=_("Enrolment changed"),
        noted_on=day,
        is_automatic=True,
    )
    unit.add(line)


def load_enrollees_on(unit: WriteUnit, enrollees: Sequence[Enrollee], season: int, day: date) -> list[Enrollee]:
    """Load those who had joined by a day, with the choices that they had then. An activity erased since is free."""
    members = []
    for member in enrollees:
        if (member.joined_on or day) > day:
            continue

        query = select(FormerChoice).filter_by(party_id=member.party_id, year=season)
        query = query.where(FormerChoice.changed_on > day).order_by(FormerChoice.changed_on, FormerChoice.id)
        if (before := unit.session.scalar(query.limit(1))) is None:
            members.append(member)
        else:
            choice = before.choice
            activities = {id_: member.charged_activities.get(id_, ZERO) for id_ in choice.activity_ids}
            changes = tuple(change for change in member.changes if change.changed_on <= day)
            members.append(
                replace(
                    member,
                    category_id=choice.category_id,
                    activities=activities,
                    changes=changes,
                    discount=choice.discount,
                )
            )
    return members


def has_one_price(prices: SeasonPrices, member: Enrollee) -> bool:
    lines = prices.lines.get(member.category_id, ())
    return len(lines) == 1 and lines[0].is_flat


def compute_family_price(
    prices: SeasonPrices, members: Sequence[Enrollee], relatives: Sequence[Enrollee], other: SeasonPrices | None = None
) -> Decimal:
    """Return the price of the due of some members, with the discount that their relatives give them.

    An activity costs what its pupil is charged, as after a merge, unless the list ``other`` has another price for it.
    """

    def find_price(activity_id: int, charged: Decimal) -> Decimal:
        listed = prices.activities.get(activity_id, charged)
        is_changed = other is not None and other.activities.get(activity_id, listed) != listed
        return listed if is_changed or not charged else charged

    family = [member.reprice_activities(find_price) for member in (*members, *relatives)]
    reductions = prices.compute_family_reductions(family, {})

    priced = family[: len(members)]
    for index, member in enumerate(priced):
        if member.party_id in reductions and not member.is_family_reduction_fixed:
            priced[index] = replace(member, family_reduction=reductions[member.party_id].amount)
    return prices.plan_due(priced).owed
