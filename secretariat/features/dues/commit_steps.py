"""Declare what follows an action for enrolments, dues and automatic allocations.

Every start imports this module, so the modules that do the work are imported on demand.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date

from secretariat.db.change_journal import RowChange
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import Association
from secretariat.features.association.queries import load_today
from secretariat.features.dues import FEATURE
from secretariat.features.dues.models import (
    ActivityChange,
    ActivityPrice,
    Due,
    Enrolment,
    EnrolmentActivity,
    Scale,
    ScaleLine,
    ScaleReduction,
    WaitingPupil,
)
from secretariat.features.ledger.models import Invoice, Payment, ReceivableAdjustment, Split, Transaction
from secretariat.features.ledger.rules.kinds import TransactionKind
from secretariat.features.ledger.rules.periods import DAY
from secretariat.features.members.models import (
    Headcount,
    HouseholdMember,
    MemberActivity,
    MemberDiscount,
    Membership,
    Party,
    PartyMerge,
    Turnover,
)
from secretariat.hookspecs.database import check, effect, notice

_ADVANCE_COLUMNS = frozenset(
    column.key
    for column in (
        Due.amount,
        Due.party_id,
        Due.called_on,
        Due.cancelled_on,
        Payment.booked_on,
        Payment.reserved_on,
        Payment.reserved_year,
    )
)
_WAIT_ENDING_MODELS = (Enrolment, EnrolmentActivity, WaitingPupil)
_RANKING_COLUMNS = {
    Enrolment.__tablename__: Enrolment.enrolled_on.key,
    Due.__tablename__: Due.cancelled_on.key,
    Membership.__tablename__: Membership.left_on.key,
}


@effect(FEATURE, follows=(Payment,), after=("ledger.update_bank_matches",))
def follow_payment_dates(unit: WriteUnit) -> None:
    """Move with a payment the renewals that it made, also when a bank line gives it another date."""
    for payment_id, (before, _after) in unit.find_changed_rows(Payment, "paid_on").items():
        payment = unit.session.get(Transaction, payment_id) if unit.kind == "do" and before else None
        if isinstance(payment, Payment):
            from secretariat.features.dues.service.renewal_dates import redate_own_dues

            redate_own_dues(unit, payment, date.fromisoformat(str(before["paid_on"])))


@effect(FEATURE, follows=(Payment, Split), after=("dues.follow_payment_dates",))
def end_unpaid_enrolments(unit: WriteUnit) -> None:
    if any(map(_may_take_payment_back, unit.row_changes)):
        from secretariat.features.dues.service import enrolment_upkeep

        enrolment_upkeep.end_unpaid_enrolments(unit)


@effect(
    FEATURE,
    follows=(Membership, Headcount, Turnover, HouseholdMember, MemberActivity, MemberDiscount),
    after=("dues.end_unpaid_enrolments",),
)
def follow_records(unit: WriteUnit) -> None:
    """Let enrolments follow an action on members' records."""
    tables = {change.table for change in unit.row_changes}
    # An undo restores enrolments together with records, and a merge has its own rules.
    if unit.kind != "do" or PartyMerge.__tablename__ in tables:
        return

    from secretariat.features.dues.service.record_following import follow_record_changes

    if Membership.__tablename__ in tables:
        from secretariat.features.dues.service.departures import follow_departures, take_back_moved_write_offs

        # This comes first, or an enrolment whose payment the wrong departure freed would end as unpaid.
        take_back_moved_write_offs(unit)
        follow_record_changes(unit)
        follow_departures(unit)
    else:
        follow_record_changes(unit)


@effect(
    FEATURE, follows=(HouseholdMember, Membership, Enrolment, Due, ReceivableAdjustment), after=("dues.follow_records",)
)
def follow_families(unit: WriteUnit) -> None:
    if unit.kind == "do" and any(map(_may_change_family_ranks, unit.row_changes)):
        from secretariat.features.dues.service import family_following

        family_following.follow_families(unit)


@effect(FEATURE, follows=(Association,), after=("dues.follow_families",))
def follow_season_dates(unit: WriteUnit) -> None:
    year_settings = unit.find_changed_rows(Association, "year_kind", "year_start_month")
    if unit.kind == "do" and any(before for before, _after in year_settings.values()):
        from secretariat.features.dues.service import season_dates

        season_dates.follow_season_dates(unit)


@effect(
    FEATURE,
    follows=(Due, ReceivableAdjustment, Payment, Split),
    after=("dues.follow_season_dates", "events.update_tickets"),  # the steps that change debts or move money
)
def use_advances(unit: WriteUnit) -> None:
    """Redo the marks and the automatic allocations of the members whose dues or payments an action changed."""
    from secretariat.features.dues.service.mark_replacement import replace_marks

    may_move_advance = any(map(_may_move_advance, unit.row_changes))
    if may_move_advance:
        replace_marks(unit, gives_back=False)
        _resplit_after_correction(unit)

    replace_marks(unit, gives_back=True)
    if may_move_advance:
        _redo_allocations(unit)


@effect(FEATURE, follows=(Due, ReceivableAdjustment), after=("dues.use_advances",))
def record_rises(unit: WriteUnit) -> None:
    """Give their own due date to the sums that an action added to dues. An undo or a redo restores those it had."""
    if unit.kind == "do":
        from secretariat.features.dues.service import rises

        rises.record_rises(unit)


@effect(FEATURE, follows=_WAIT_ENDING_MODELS, after=("dues.record_rises",))
def end_waits(unit: WriteUnit) -> None:
    if {change.table for change in unit.row_changes} & {model.__tablename__ for model in _WAIT_ENDING_MODELS}:
        from secretariat.features.dues.service.waiting_pupils import end_served_waits

        end_served_waits(unit)


@check(FEATURE, follows=(Due,))
def keep_one_due_a_season(unit: WriteUnit) -> None:
    from secretariat.features.dues.undo_checks import check_no_duplicate_due

    check_no_duplicate_due(unit)


@check(FEATURE, follows=(Scale, ScaleLine, ScaleReduction, ActivityPrice))
def keep_used_prices(unit: WriteUnit) -> None:
    from secretariat.features.dues.undo_checks import check_prices_unused_since

    check_prices_unused_since(unit)


@notice(FEATURE, follows=(Party, Invoice, Payment, Split), after=("ledger.report_credit_notes",))
def report_dues(unit: WriteUnit) -> Iterable[str]:
    from secretariat.features.dues.action_notices import build_dues_notices

    return build_dues_notices(unit)


@notice(FEATURE, follows=(EnrolmentActivity,), after=("dues.report_dues",))
def report_overfull_classes(unit: WriteUnit) -> Iterable[str]:
    from secretariat.features.dues.service.waiting_pupils import iter_overfull_notices

    return iter_overfull_notices(unit)


def _redo_allocations(unit: WriteUnit) -> None:
    from secretariat.features.dues.queries.advances import load_advance_holder_ids
    from secretariat.features.dues.service.advances import redo_allocations, release_held_excess, warn_of_held_surpluses
    from secretariat.features.dues.service.freed_advances import file_freed_advances
    from secretariat.features.dues.service.freed_money import complete_other_debts

    new_holder_ids = set[int]()
    if unit.kind == "do":
        release_held_excess(unit)
        complete_other_debts(unit, unit.list_changed_ids(ReceivableAdjustment))
        # This reads the credit of every outside payer, which a new payment does not free.
        if not all(map(_leaves_earlier_money, unit.row_changes)):
            new_holder_ids = file_freed_advances(unit)

    due_ids = unit.list_changed_ids(Due)
    payment_ids = unit.list_changed_ids(Payment)
    redo_allocations(unit, new_holder_ids | load_advance_holder_ids(unit.session, due_ids, payment_ids))
    if unit.find_changed_rows(ReceivableAdjustment, "amount"):
        warn_of_held_surpluses(unit)


def _resplit_after_correction(unit: WriteUnit) -> None:
    """Split again the payments made since the date from which an action changes a debt or cancels a payment."""
    if unit.kind != "do":
        return

    adjustment_ids = unit.find_changed_rows(ReceivableAdjustment, "amount")
    adjustments = unit.load_existing(ReceivableAdjustment, adjustment_ids)
    days = [adjustment.noted_on for adjustment in adjustments if not adjustment.is_replacement]

    party_ids = set[int]()
    changed = unit.find_changed_rows(Payment, "cancelled_on")
    for payment in unit.load_existing(Payment, changed):
        before, _after = changed[payment.id]
        if not before:
            return  # a new payment keeps the split that its form showed
        if payment.ending is None and payment.party_id is not None:
            days.append(payment.paid_on)
            party_ids.add(payment.party_id)

    if not days:
        return

    # A class that stops, like any change of today, comes after the payments already entered for its day.
    today = load_today(unit)
    since = min(days)
    is_new_fact = not party_ids and (since >= today or unit.find_changed_rows(ActivityChange, "changed_on"))
    if is_new_fact and not _raises_shared_due(unit, adjustments, min(since, today)):
        if since >= today:
            return
        since += DAY

    from secretariat.features.dues.queries.advances import load_debtor_ids
    from secretariat.features.dues.service.later_payments import resplit_payments

    party_ids |= load_debtor_ids(unit.session, unit.list_changed_ids(Due))
    resplit_payments(unit, party_ids, since)
    unit.session.flush()


def _raises_shared_due(unit: WriteUnit, adjustments: Sequence[ReceivableAdjustment | None], since: date) -> bool:
    """Return whether adjustments raise a due that was paid together with other debts, on a day or later."""
    from secretariat.features.dues.queries.shared_payments import has_shared_payment

    raised_ids = {line.receivable_id for line in adjustments if line is not None and line.amount > 0}
    return has_shared_payment(unit.session, raised_ids, since)


def _may_move_advance(change: RowChange) -> bool:
    """Return whether a change may matter to an advance.

    Even a payment without any excess may: if it is older than its due, advances can pay that due from its day.
    """
    if change.table == ReceivableAdjustment.__tablename__:
        return True
    if change.table == Split.__tablename__:
        return bool(change.before)
    if change.table not in (Due.__tablename__, Payment.__tablename__):
        return False
    return change.operation != "update" or not _ADVANCE_COLUMNS.isdisjoint(change.after)


def _leaves_earlier_money(change: RowChange) -> bool:
    """Return whether a change leaves recorded money as it was: it adds a payment, or concerns another table."""
    if change.table == Payment.__tablename__:
        return change.operation == "insert" and change.after["kind"] == TransactionKind.PAYMENT
    return change.table != Split.__tablename__ or change.operation == "insert"


def _may_change_family_ranks(change: RowChange) -> bool:
    """Return whether a change concerns a family, or ends or redates an enrolment. ``enrol`` follows the new ones."""
    if change.table == ReceivableAdjustment.__tablename__:
        return bool((change.after or {}).get(ReceivableAdjustment.is_for_departure.key))
    if change.table == HouseholdMember.__tablename__:
        return True
    return change.table in _RANKING_COLUMNS and _RANKING_COLUMNS[change.table] in (change.before or ())


def _may_take_payment_back(change: RowChange) -> bool:
    """Return whether a change edits or deletes a payment or a split, or reallocates a payment."""
    if change.table not in (Payment.__tablename__, Split.__tablename__):
        return False
    return bool(change.before) or (change.after or {}).get("kind") == TransactionKind.REALLOCATION
