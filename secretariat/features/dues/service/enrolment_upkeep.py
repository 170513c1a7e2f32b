"""Keep one enrolment per member and season when payments are cancelled and records are deleted or merged."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import exists, func, select

from secretariat.core.i18n import _
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.dues.models import Campaign, Due, Enrolment, OrderItem, StoredShare
from secretariat.features.dues.queries.due_shares import load_priced_amounts
from secretariat.features.dues.queries.enrolments import load_due_states, select_received
from secretariat.features.dues.queries.merged_enrolments import (
    EnrolmentPair,
    load_carried_activities,
    load_carried_shares,
    load_enrolment_pairs,
)
from secretariat.features.dues.rules.pricing import put_holder_first
from secretariat.features.dues.rules.shares import DueShare, ShareKey, sum_shares
from secretariat.features.dues.service.due_changes import (
    can_delete_due,
    change_price,
    delete_enrolment,
    find_change_date,
    release_excess,
    set_amount_by_hand,
    set_holder,
    use_credits,
    withdraw_due,
)
from secretariat.features.dues.service.due_merging import merge_dues
from secretariat.features.dues.service.promotion_codes import withdraw_promotion_codes
from secretariat.features.dues.service.repricing import Repricing, accept_changes, keep_protected
from secretariat.features.dues.service.stored_shares import add_shares, replace_shares
from secretariat.features.ledger.models import InvoiceItem, ReceivableAdjustment, Split
from secretariat.features.ledger.queries.allocations import original_payment_id
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import Category


def end_unpaid_enrolments(unit: WriteUnit) -> None:
    """End the enrolments that existed only through a payment that has been cancelled or moved."""
    withdraw_promotion_codes(unit)

    # Older money on the due is credit that enrolling used, or was paid for the rest of the household.
    is_since = original_payment_id() >= func.coalesce(Enrolment.payment_id, 0)
    is_paid = select_received(Split.receivable_id).where(Split.receivable_id == Due.id, is_since).exists()
    is_changed = exists().where(ReceivableAdjustment.receivable_id == Due.id, ~ReceivableAdjustment.is_automatic)
    is_invoiced = exists().where(InvoiceItem.receivable_id == Due.id)
    was_paid = exists().where(Split.receivable_id == Due.id) | (Due.amount > 0)
    query = select(Enrolment).join(Due, Due.id == Enrolment.due_id)
    query = query.where(Enrolment.is_from_payment, Due.cancelled_on.is_(None), was_paid)
    end_enrolments(unit, unit.session.scalars(query.where(~is_paid, ~is_changed, ~is_invoiced)).all())


def end_enrolments(unit: WriteUnit, enrolments: Collection[Enrolment]) -> None:
    """Take back enrolments made by mistake, with their dues or with what they added to their household's."""
    by_due: dict[int, list[Enrolment]] = {}
    for enrolment in enrolments:
        if enrolment.due_id is None:
            delete_enrolment(unit, enrolment)
        else:
            by_due.setdefault(enrolment.due_id, []).append(enrolment)

    for due_id, ending in by_due.items():
        sharers = load_records_by(unit.session, Enrolment.due_id, due_id)
        staying = {sharer: sharer.is_from_payment for sharer in sharers if sharer not in ending}
        if not staying:
            withdraw_due(unit, unit.get(Due, due_id), _("Payment cancelled"))
            continue

        party_ids = [enrolment.party_id for enrolment in ending]
        repricing = Repricing(unit, ending[0].year, party_ids, is_mistake=True)
        for party_id in party_ids:
            repricing.remove(party_id)
        repricing.apply(accept_changes)

        # Unlike a change made by the user, this one does not confirm the enrolments that stay.
        for sharer, is_from_payment in staying.items():
            sharer.is_from_payment = is_from_payment
        unit.session.flush()


def release_enrolments(unit: WriteUnit, party_ids: Collection[int]) -> None:
    """Let parties be deleted: end their enrolments, and hand their dues to the household or delete the unused ones."""
    session = unit.session
    of_parties = select(Enrolment).where(Enrolment.party_id.in_(party_ids))
    for year in sorted({enrolment.year for enrolment in session.scalars(of_parties)}):
        repricing = Repricing(unit, year, party_ids, is_mistake=True)
        for party_id in repricing.members.keys() & party_ids:
            state = repricing.find_state(party_id)
            if state is None or not state.is_protected:
                repricing.remove(party_id)
                continue

            remaining = [member for member in state.enrollees if member.party_id not in party_ids]
            if remaining:
                set_holder(unit, state.due, put_holder_first(remaining, state.due.party_id)[0])
        repricing.apply(keep_protected, is_quiet=True)

    for enrolment in session.scalars(of_parties).all():
        delete_enrolment(unit, enrolment)

    free_items = select(OrderItem).where(OrderItem.party_id.in_(party_ids), OrderItem.amount == ZERO)
    for item in session.scalars(free_items).all():
        unit.delete(item)

    for due in session.scalars(select(Due).where(Due.party_id.in_(party_ids))).all():
        if can_delete_due(session, due):
            withdraw_due(unit, due, "")


def combine_activities(unit: WriteUnit, kept_id: int, absorbed_id: int, chosen_due_ids: Collection[int]) -> None:
    """Give the enrolment that a merge keeps the activities of the other, and its due what they cost.

    Call it before the duplicate dues are cancelled, so that their payments find room on those that stay.
    """
    for pair in load_enrolment_pairs(unit.session, kept_id, absorbed_id, chosen_due_ids):
        if shares := load_carried_shares(unit.session, pair):
            _carry_shares(unit, pair, shares)
        for link in load_carried_activities(unit.session, pair):
            link.enrolment_id = pair.staying.id
        unit.session.flush()


def _carry_shares(unit: WriteUnit, pair: EnrolmentPair, shares: Sequence[DueShare]) -> None:
    assert pair.staying_due is not None
    assert pair.dropped_due is not None
    on = find_change_date(unit, pair.dropped_due, date.min)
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
    on = find_change_date(unit, due, on)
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
        # A merge made before enrolments existed leaves the enrolment with the kept record.
        if not unit.get(Category, due.category_id).is_per_household:
            for other in load_records_by(session, Enrolment.due_id, due.id):
                delete_enrolment(unit, other)

        holder_enrolment = session.scalar(select(Enrolment).filter_by(party_id=due.party_id, year=year))
        holder_enrolment = holder_enrolment or Enrolment(party_id=due.party_id, year=year)
        holder_enrolment.category_id = due.category_id
        holder_enrolment.due_id = due.id
        unit.add(holder_enrolment)
