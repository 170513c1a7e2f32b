"""Keep one enrolment per member and season when two records are merged, and when they are separated again."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import exists, func, select

from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.dues.models import ActivityChange, Campaign, Due, Enrolment, EnrolmentActivity, StoredShare
from secretariat.features.dues.queries.due_shares import load_priced_amounts
from secretariat.features.dues.queries.due_states import load_due_states
from secretariat.features.dues.queries.merged_enrolments import (
    EnrolmentPair,
    load_carried_activities,
    load_carried_shares,
    load_ended_activities,
    load_enrolment_pairs,
    load_stopped_activities,
    load_stopped_shares,
)
from secretariat.features.dues.rules.shares import DueShare, ShareKey, sum_shares
from secretariat.features.dues.service.due_changes import (
    announce_change_date,
    change_price,
    delete_enrolment,
    release_excess,
    set_amount_by_hand,
    use_credits,
)
from secretariat.features.dues.service.due_merging import merge_dues
from secretariat.features.dues.service.stored_shares import add_shares, replace_shares
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import Category, MemberActivity


def combine_activities(unit: WriteUnit, kept_id: int, absorbed_id: int, chosen_due_ids: Collection[int]) -> None:
    """Give the enrolment that a merge keeps the activities of the other, and its due what they cost.

    An activity that either record has stopped ends on both. Call it before the duplicate dues are cancelled, so that
    their payments find room on those that stay.
    """
    stopped_ids = load_stopped_activities(unit.session, kept_id, absorbed_id)
    _drop_earlier_choices(unit, kept_id, absorbed_id)
    of_records = select(MemberActivity).where(MemberActivity.party_id.in_((kept_id, absorbed_id)))
    for recorded in unit.session.scalars(of_records.where(MemberActivity.activity_id.in_(stopped_ids))).all():
        unit.delete(recorded)

    for pair in load_enrolment_pairs(unit.session, kept_id, absorbed_id, chosen_due_ids):
        shares = load_carried_shares(unit.session, pair)
        _end_stopped_activities(unit, pair)
        if shares:
            _carry_shares(unit, pair, shares)
        _carry_changes(unit, pair)
        for link in load_carried_activities(unit.session, pair):
            link.enrolment_id = pair.staying.id
        unit.session.flush()


def _drop_earlier_choices(unit: WriteUnit, kept_id: int, absorbed_id: int) -> None:
    """Let the renewal start from the activities of the record that was enrolled for the later season."""
    query = select(Enrolment.party_id, func.max(Enrolment.year)).where(Enrolment.party_id.in_((kept_id, absorbed_id)))
    last_years = dict(unit.session.execute(query.group_by(Enrolment.party_id)).all())
    if len(set(last_years.values())) == 2:
        for recorded in load_records_by(
            unit.session, MemberActivity.party_id, min(last_years, key=last_years.__getitem__)
        ):
            unit.delete(recorded)


def _carry_changes(unit: WriteUnit, pair: EnrolmentPair) -> None:
    """Give the staying enrolment the stops and changes of the classes whose lines come from the other."""
    if pair.dropped.due_id is not None and pair.dropped_due is None:
        return

    own = load_records_by(unit.session, EnrolmentActivity.enrolment_id, pair.staying.id)
    changed = load_records_by(unit.session, ActivityChange.enrolment_id, pair.staying.id)
    own_ids = {link.activity_id for link in own} | {row.activity_id for row in changed}
    for row in load_records_by(unit.session, ActivityChange.enrolment_id, pair.dropped.id):
        if row.activity_id not in own_ids:
            row.enrolment_id = pair.staying.id


def _end_stopped_activities(unit: WriteUnit, pair: EnrolmentPair) -> None:
    for share in load_stopped_shares(unit.session, pair):
        assert pair.staying_due is not None
        assert share.activity_id is not None
        priced = load_priced_amounts(unit.session, pair.staying_due.id)
        _add_lines(unit, pair.staying_due, [share], priced, -1, pair.stopped_on[share.activity_id])

    for link in load_ended_activities(unit.session, pair):
        for row in load_records_by(unit.session, ActivityChange.enrolment_id, pair.staying.id):
            if row.activity_id == link.activity_id:
                unit.delete(row)
        unit.delete(link)


def _carry_shares(unit: WriteUnit, pair: EnrolmentPair, shares: Sequence[DueShare]) -> None:
    assert pair.staying_due is not None
    assert pair.dropped_due is not None
    on = announce_change_date(unit, pair.dropped_due, date.min)
    priced = load_priced_amounts(unit.session, pair.dropped_due.id)
    _add_lines(unit, pair.staying_due, shares, priced, 1, on)

    # A housemate's due is not cancelled, so it must stop charging for these activities.
    if pair.dropped_due.party_id not in pair.party_ids:
        _add_lines(unit, pair.dropped_due, shares, priced, -1, on)
        use_credits(unit, {pair.staying_due.id: [pair.dropped_due.party_id, *pair.party_ids]}, is_automatic=False)


def _add_lines(
    unit: WriteUnit,
    due: Due,
    shares: Sequence[DueShare],
    priced: Sequence[tuple[ShareKey, Decimal]],
    sign: int,
    on: date,
) -> None:
    """Add lines to a due or, if ``sign`` is -1, take them off. What differs from ``priced`` stays set by hand."""
    at_price = []
    by_hand = {}
    for share in shares:
        key = ShareKey(share.party_id, share.activity_id)
        prices = [amount for priced_key, amount in priced if priced_key == key]
        at_price += [replace(share, amount=sign * price) for price in prices]
        by_hand[key] = sign * (share.amount - sum(prices, ZERO))

    add_shares(unit, due.id, at_price)
    on = announce_change_date(unit, due, on)
    state = load_due_states(unit.session, load_today(unit), Due.id == due.id)[due.id]
    # Treat the due as called, so that it changes by a line dated when the other due stops asking for this money.
    state.is_called = True
    change_price(unit, state, sum_shares(at_price), on)

    total = state.total
    for key, change in by_hand.items():
        total += change
        set_amount_by_hand(unit, due, total, on, key)


def merge_enrolments(unit: WriteUnit, kept_id: int, absorbed_id: int) -> None:
    """Give the kept record one enrolment for each season of either record. Call it before their dues are moved."""
    session = unit.session
    for pair in load_enrolment_pairs(session, kept_id, absorbed_id):
        staying_id = pair.staying.due_id
        due = None if pair.dropped.due_id is None else session.get(Due, pair.dropped.due_id)
        delete_enrolment(unit, pair.dropped)
        if due is None or due.party_id not in pair.party_ids or staying_id is None or staying_id == due.id:
            continue

        if due.cancelled_on is None:
            merge_dues(unit, unit.get(Due, staying_id), due)
        for sharer in load_records_by(session, Enrolment.due_id, due.id):
            sharer.due_id = staying_id

    for enrolment in load_records_by(session, Enrolment.party_id, absorbed_id):
        enrolment.party_id = kept_id
    session.flush()


def repair_dues(unit: WriteUnit, party_ids: Collection[int]) -> None:
    """Repair the lines and payments of two separated records' dues, so that they agree with the restored amounts."""
    today = load_today(unit)
    due_ids = select(Enrolment.due_id).where(Enrolment.party_id.in_(party_ids)).correlate(None)
    for state in load_due_states(unit.session, today, Due.id.in_(due_ids)).values():
        release_excess(unit, state.due, state.total, today)

        rows = [row for row in load_records_by(unit.session, StoredShare.due_id, state.due.id) if not row.is_by_hand]
        named_ids = {row.party_id for row in rows if row.party_id is not None}
        price = state.price - sum(member.surcharge for member in state.enrollees)
        if sum(row.amount for row in rows) != price or named_ids - {member.party_id for member in state.enrollees}:
            # The due was priced again since the merge. Without stored lines, its enrolments give them.
            replace_shares(unit, state.due.id, ())


def repair_enrolments(unit: WriteUnit) -> None:
    """Match enrolments with dues after records were separated, which restores only what is unchanged since."""
    session = unit.session
    for enrolment in session.scalars(select(Enrolment).join(Due).where(Due.is_withdrawn)).all():
        delete_enrolment(unit, enrolment)

    has_holder = exists().where(Enrolment.due_id == Due.id, Enrolment.party_id == Due.party_id)
    orphans = select(Due, Campaign.year).join(Campaign).where(Due.cancelled_on.is_(None), ~has_holder)
    for due, year in session.execute(orphans).all():
        # The kept record may still be enrolled on this due, which only a household can share.
        if not unit.get(Category, due.category_id).is_per_household:
            for other in load_records_by(session, Enrolment.due_id, due.id):
                delete_enrolment(unit, other)

        holder_enrolment = session.scalar(select(Enrolment).filter_by(party_id=due.party_id, year=year))
        holder_enrolment = holder_enrolment or Enrolment(party_id=due.party_id, year=year)
        holder_enrolment.category_id = due.category_id
        holder_enrolment.due_id = due.id
        unit.add(holder_enrolment)
