"""Create, reprice and withdraw the dues of enrolments, within a unit of work."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import round_half_up
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.remembered_reads import remember_reads
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import Association
from secretariat.features.association.queries import load_currency, load_first_unlocked_date, load_today
from secretariat.features.dues.models import (
    ActivityChange,
    Campaign,
    Due,
    DueRise,
    Enrolment,
    EnrolmentActivity,
    Instalment,
    Scale,
    StoredShare,
)
from secretariat.features.dues.queries.due_states import DueState, compute_new_total, load_due_states
from secretariat.features.dues.rows.enrolment_plans import PlannedDue, SeasonTerms
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.dues.rules.shares import ShareKey
from secretariat.features.dues.service.allocations import apply_credit
from secretariat.features.dues.service.stored_shares import add_share_by_hand, insert_shares
from secretariat.features.ledger.corrections import (
    announce_correction_date,
    is_in_same_financial_year,
    load_amount_dates,
    load_first_changeable_dates,
)
from secretariat.features.ledger.invoicing import credit_active_invoice
from secretariat.features.ledger.models import InvoiceItem, Reallocation, ReceivableAdjustment, Split, Transaction
from secretariat.features.ledger.mutations import delete_transaction, reassign_to_party
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.allocations import (
    list_usable_credits,
    load_allocations,
    load_credits,
    load_held_amounts,
)
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.reallocations import reallocate
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind, CategoryKey, ReceivableKind
from secretariat.features.ledger.rules.numbering import format_serial_number
from secretariat.features.members.rules.discounts import Discount

_DUES_PER_STEP = 5_000  # inserted between two updates of the progress


def lock_due_creation(unit: WriteUnit) -> None:
    """Make another workstation wait until this action commits, so that no due is created twice."""
    unit.session.execute(select(Association.id).with_for_update())
    remember_reads(unit.session)  # the lock keeps the settings from changing


def insert_dues(
    unit: WriteUnit, terms: SeasonTerms, dues: Sequence[PlannedDue], progress: Progress | None = None
) -> list[int]:
    """Insert planned dues with new references, and return their ids."""
    if not dues:
        return []

    # The date of a call is typed by the user, who is told if it is locked.
    open_on = date.min if terms.origin is DuesOrigin.CALL else load_first_unlocked_date(unit.session)
    campaign = _get_or_create_campaign(unit, terms, open_on)
    common = {
        "kind": ReceivableKind.DUE,
        "finance_category_id": load_category_id(unit.session, CategoryKey.DUES),
        "campaign_id": campaign.id,
        "taxation": unit.session.scalar(select(Scale.taxation).filter_by(id=campaign.scale_id)),
        "origin": terms.origin,
        "renewed_on": terms.renewed_on,
    }

    series = f"COT-{terms.year}"
    first_number = unit.take_number(series, len(dues))

    def build_row(due: PlannedDue, number: int) -> dict[str, object]:
        return {
            "party_id": due.party_id,
            "amount": due.amount,
            "starts_on": due.starts_on,
            "ends_on": due.ends_on,
            "bracket": collapse_spaces(due.bracket),
            "full_amount": due.full_amount,
            "headcount": due.headcount,
            "turnover": due.turnover,
            "reduction_percent": due.reduction_percent,
            **common,
            "membership_id": due.holder.membership_id,
            "category_id": due.holder.category_id,
            "called_on": _get_called_on(due, terms, open_on),
            "due_on": max(due.due_on, open_on),
            "reference": format_serial_number(series, number),
        }

    if terms.ends_on < open_on:
        announce_correction_date(unit, terms.ends_on)  # the whole season is locked

    ids: list[int] = []
    for start in range(0, len(dues), _DUES_PER_STEP):
        if progress is not None:
            progress.update(start, len(dues))
        block = enumerate(dues[start : start + _DUES_PER_STEP], start=first_number + start)
        ids += unit.insert_rows(Due, [build_row(due, number) for number, due in block])

    unit.insert_rows(ReceivableAdjustment, _build_reduction_rows(zip(dues, ids, strict=True), terms, open_on))
    insert_shares(unit, {due_id: due.shares for due, due_id in zip(dues, ids, strict=True)})

    if progress is not None:
        progress.update(len(ids), len(ids))
    return ids


def _build_reduction_rows(
    dues_with_ids: Iterable[tuple[PlannedDue, int]], terms: SeasonTerms, open_on: date
) -> list[dict[str, object]]:
    """Build the column values of the adjustments that record the reductions of new dues."""
    # As a line of its due, a reduction needs no special case in invoices and accounts (docs/design/money.md#scales).
    return [
        {
            "receivable_id": due_id,
            "kind": AdjustmentKind.REDUCTION,
            "amount": -due.taken_off,
            "reason": due.reduction,
            "noted_on": min(_get_called_on(due, terms, open_on), max(terms.renewed_on or terms.today, open_on)),
            "is_automatic": True,
        }
        for due, due_id in dues_with_ids
        if due.taken_off
    ]


def _get_called_on(due: PlannedDue, terms: SeasonTerms, open_on: date) -> date:
    called_on = due.due_on if terms.origin is DuesOrigin.AUTOMATIC else terms.called_on
    return max(called_on, open_on)


def _get_or_create_campaign(unit: WriteUnit, terms: SeasonTerms, open_on: date) -> Campaign:
    campaign = unit.session.scalar(select(Campaign).where(Campaign.year == terms.year))
    if campaign is None:
        campaign = Campaign(
            **Campaign.column_values(
                terms, skipped=("today", "is_closed", "last_day_to_pay", "renewed_on", "listed_on", "members_on")
            )
        )
        if terms.origin is DuesOrigin.AUTOMATIC:
            campaign.called_on = campaign.due_on = terms.starts_on
        campaign.called_on = max(campaign.called_on, open_on)
    elif campaign.origin is DuesOrigin.UNCALLED and terms.origin is DuesOrigin.AUTOMATIC:
        campaign.origin = DuesOrigin.AUTOMATIC
    return unit.add(campaign)


def use_credits(unit: WriteUnit, party_ids_by_due: Mapping[int, Collection[int]], *, is_automatic: bool = True) -> None:
    """Pay dues from the credit of their members, and tell the user how much was used.

    ``redo_allocations`` dates an automatic use. Any other counts as the user's choice, which corrections leave alone.
    """
    member_ids = {party_id for party_ids in party_ids_by_due.values() for party_id in party_ids}
    credits = load_credits(unit.session, member_ids) if member_ids else {}
    used = ZERO
    for due_id, party_ids in party_ids_by_due.items():
        if not credits.keys().isdisjoint(party_ids):
            due = unit.get(Due, due_id)
            available = list_usable_credits(credits, party_ids, unit.get(Campaign, due.campaign_id).year)
            on = min(due.called_on, due.renewed_on or load_today(unit))

            amount, paid = load_amount_and_paid(unit.session, due_id)
            held = load_held_amounts(unit.session, Split.receivable_id == due_id).get(due_id, ZERO)
            part = min(max(amount - paid - held, ZERO), sum((credit.amount for credit in available), ZERO))
            on = max(on, load_first_unlocked_date(unit.session))
            apply_credit(unit, available, due_id, part, on, is_automatic=is_automatic)
            used += part

    if used:
        amount_text = format_money(used, load_currency(unit.session))
        unit.notices.append(_("{amount} paid in advance went to these dues.", amount=amount_text))


def load_change_dates(unit: WriteUnit, dues: Collection[Due], on: date | None) -> dict[int, date]:
    """Load by due id the date nearest to ``on`` on which it can change, locks aside; without ``on``, a correction's."""
    if on is None:
        return load_amount_dates(unit, dues)
    if on >= (today := load_today(unit)):
        return {due.id: today for due in dues}
    return {due_id: max(on, first_on) for due_id, first_on in load_first_changeable_dates(unit, dues).items()}


def announce_change_date(unit: WriteUnit, due: Due, on: date | None, first_on: date | None = None) -> date:
    """Return the date nearest to ``on`` on which a due can change, with a notice if a locked period moves it.

    Without ``on``, return the date of a correction. An action on many dues gives as ``first_on`` what
    :func:`load_change_dates` has loaded for this one.
    """
    today = load_today(unit)
    if on is not None and on >= today:
        return today
    return min(announce_correction_date(unit, first_on or load_change_dates(unit, [due], on)[due.id]), today)


def can_change_in_place(unit: WriteUnit, state: DueState, on: date | None) -> bool:
    """Return whether nothing has happened to a due, so that a change on a day, or a correction, needs no dated line."""
    called_on = state.due.called_on
    is_untouched = not (state.is_protected or state.lines) and called_on >= load_first_unlocked_date(unit.session)
    return is_untouched and (on is None or is_in_same_financial_year(unit, called_on, on))


def change_price(
    unit: WriteUnit,
    state: DueState,
    change: Decimal,
    on: date | None = None,
    typed_reason: str = "",
    *,
    first_on: date | None = None,
) -> None:
    """Raise or lower a due: in place if nothing has happened to it, else by a dated line.

    Without ``on``, it corrects a mistake. Its invoice gets a credit note, which prints ``typed_reason``, and any
    excess paid becomes credit. ``first_on`` is as in :func:`announce_change_date`.

    See docs/design/money.md#corrections.
    """
    due = state.due
    # Nobody entered what was paid before the import, so a lower price lowers that amount and gives no credit.
    unsettled = min(sum_replaced(unit, state) + state.tax - state.total - change, state.settled)
    if unsettled > 0:
        state.lines.append(add_settlement_line(unit, due, -unsettled, announce_change_date(unit, due, on, first_on)))

    change = max(change, state.tax - state.total)
    if not change:
        return

    if can_change_in_place(unit, state, on):
        due.amount += change
        return

    on = announce_change_date(unit, due, on, first_on)
    reason = _("Enrolment changed")
    total = compute_new_total(state, change, load_currency(unit.session))
    if state.is_invoiced:
        credit_active_invoice(unit, due, typed_reason or reason, decrease=state.total - total)

    for line_kind, amount in _list_change_lines(change, total - state.total - change):
        line = ReceivableAdjustment(
            receivable_id=due.id, kind=line_kind, amount=amount, reason=reason, noted_on=on, is_automatic=True
        )
        state.lines.append(unit.add_later(line))

    unit.touch(due)
    release_excess(unit, due, total, on)


def sum_replaced(unit: WriteUnit, state: DueState) -> Decimal:
    """Return the money on a due that stands in place of what was marked as settled before the import."""
    replacements = state.replacements
    parts = load_allocations(unit.session, Split.receivable_id == state.due.id) if replacements else []
    return sum((min(part.amount, replacements.get(part.payment_id, ZERO)) for part in parts), ZERO)


def add_settlement_line(
    unit: WriteUnit, due: Due, amount: Decimal, on: date, payment_id: int | None = None
) -> ReceivableAdjustment:
    """Raise what was settled of a due before the import, or lower it by a negative amount, as a payment does."""
    line = ReceivableAdjustment(
        receivable_id=due.id,
        kind=AdjustmentKind.SETTLED,
        amount=-amount,
        reason=_("Replaced by a payment") if payment_id else _("Settled before the import"),
        noted_on=on,
        payment_id=payment_id,
    )
    unit.touch(due)
    return unit.add(line)


def change_price_to_total(
    unit: WriteUnit,
    state: DueState,
    change: Decimal,
    total: Decimal,
    on: date | None,
    changed_line: ShareKey | None,
    reason: str,
) -> None:
    """Record that a due's price changed, while its total is set by hand. Money moves only for that total."""
    due = state.due
    on = announce_change_date(unit, due, on)
    if change:
        _add_line(unit, due, change, on, is_automatic=True)

    # Offsetting the change keeps the invoice of an unchanged total, and the proportion of any tax.
    if change and (total == state.total or state.tax):
        _add_line(unit, due, -change, on, is_automatic=False)
        if changed_line is not None:
            add_share_by_hand(unit, due.id, changed_line, -change)
    set_amount_by_hand(unit, due, total, on, changed_line, reason=reason)


def offset_price_change(unit: WriteUnit, due: Due, change: Decimal, on: date | None) -> None:
    """Record a change of a due's price that its total does not follow."""
    on = announce_change_date(unit, due, on)
    _add_line(unit, due, change, on, is_automatic=True)
    _add_line(unit, due, -change, on, is_automatic=False)


def get_adjustment_kind(change: Decimal) -> AdjustmentKind:
    """Return the kind of the line that raises or lowers a due by a signed amount."""
    return AdjustmentKind.COMPLEMENT if change > 0 else AdjustmentKind.REDUCTION


def _list_change_lines(change: Decimal, tax_change: Decimal) -> list[tuple[AdjustmentKind, Decimal]]:
    """List as (kind, amount) the adjustments that record a change of a due and of its tax, leaving out zeros."""
    lines = [(get_adjustment_kind(change), change), (AdjustmentKind.VAT, tax_change)]
    return [(kind, amount) for kind, amount in lines if amount]


def _add_line(unit: WriteUnit, due: Due, amount: Decimal, on: date, *, is_automatic: bool) -> None:
    kind = get_adjustment_kind(amount)
    reason = _("Enrolment changed")
    line = ReceivableAdjustment(
        receivable_id=due.id, kind=kind, amount=amount, reason=reason, noted_on=on, is_automatic=is_automatic
    )
    unit.add(line)


def set_amount_by_hand(
    unit: WriteUnit,
    due: Due,
    total: Decimal,
    on: date,
    changed_line: ShareKey | None = None,
    *,
    reason: str = "",
    is_waiver: bool = False,
    is_for_departure: bool = False,
) -> None:
    """Give an uncancelled due another total, tax included, from a date on.

    The difference goes on ``changed_line``, which may be a stopped activity, or else on « Ajustement ». The invoice
    gets a credit note, and what was paid beyond the total becomes credit. No credit is used for an increase.
    """
    unit.session.flush()
    state = load_due_states(unit.session, on, Due.id == due.id)[due.id]
    if total == state.total:
        return

    tax_change = ZERO
    if state.tax and state.total:
        tax_change = round_half_up(state.tax * total / state.total, load_currency(unit.session)) - state.tax
    change = total - state.total - tax_change

    reason = reason or _("Enrolment changed")
    credit_active_invoice(unit, due, reason, decrease=state.total - total)
    for line_kind, amount in _list_change_lines(change, tax_change):
        line = ReceivableAdjustment(
            receivable_id=due.id,
            kind=line_kind,
            amount=amount,
            reason=reason,
            noted_on=on,
            is_waiver=is_waiver,
            is_for_departure=is_for_departure,
        )
        unit.add(line)

    if changed_line is not None:
        add_share_by_hand(unit, due.id, changed_line, change)

    unit.touch(due)
    release_excess(unit, due, total, on)


def redate_due(unit: WriteUnit, due: Due, former_on: date, on: date) -> None:
    """Move a due that took its date from a payment, with the lines of that day."""
    called_on = max(on, min(due.starts_on, due.called_on))
    due.due_on += called_on - due.called_on
    due.called_on = called_on
    due.renewed_on = on if on < due.starts_on else None
    redate_enrolments(unit, due, former_on, on)

    for line in unit.session.scalars(select(ReceivableAdjustment).filter_by(receivable_id=due.id)):
        line.noted_on = on if line.noted_on == former_on else max(line.noted_on, on)

    # Delete the advances that went to the due before its new date: they would suggest that it already existed.
    paying_ids = select(Split.transaction_id).filter_by(receivable_id=due.id)
    too_early = select(Reallocation).where(
        Reallocation.id.in_(paying_ids),
        Reallocation.is_automatic,
        Reallocation.booked_on >= former_on,
        Reallocation.booked_on < on,
    )
    for reallocation in unit.session.scalars(too_early).all():
        delete_transaction(unit, reallocation)


def redate_enrolments(unit: WriteUnit, due: Due, former_on: date, on: date) -> None:
    """Give another date to those of a due's enrolments that were made on a day."""
    for enrolment in load_records_by(unit.session, Enrolment.due_id, due.id):
        if enrolment.enrolled_on == former_on:
            enrolment.enrolled_on = on


def set_holder(unit: WriteUnit, due: Due, holder: Enrollee) -> None:
    """Make one of a due's enrollees the person who is asked to pay it."""
    if due.party_id != holder.party_id:
        reassign_to_party(unit, due, holder.party_id, load_first_unlocked_date(unit.session))
        due.membership_id = holder.membership_id


def build_enrolment_values(member: Enrollee, due_id: int | None) -> dict[str, object]:
    """Build the column values of an enrolment, apart from its season."""
    discount = member.discount or Discount()
    return {
        "party_id": member.party_id,
        "category_id": member.category_id,
        "due_id": due_id,
        "discount_percent": discount.percent,
        "discount_amount": discount.amount,
        "discount_reason": discount.reason,
        "surcharge": member.surcharge,
        "enrolled_on": member.enrolled_on,
        "family_reduction": member.family_reduction,
        "is_family_reduction_fixed": member.is_family_reduction_fixed,
    }


def delete_enrolment(unit: WriteUnit, enrolment: Enrolment) -> None:
    """Delete an enrolment with its activities, and leave its due as it is."""
    for link in load_records_by(unit.session, EnrolmentActivity.enrolment_id, enrolment.id):
        unit.delete(link)
    for change in load_records_by(unit.session, ActivityChange.enrolment_id, enrolment.id):
        unit.delete(change)
    unit.delete(enrolment)


def withdraw_due(unit: WriteUnit, due: Due, reason: str, on: date | None = None) -> None:
    """Remove a due that is not owed after all, with the enrolments that still have it.

    It is cancelled instead of deleted if it left a trace. What was paid becomes credit.
    """
    for enrolment in load_records_by(unit.session, Enrolment.due_id, due.id):
        delete_enrolment(unit, enrolment)
    if can_delete_due(unit.session, due):
        for key in (ReceivableAdjustment.receivable_id, Instalment.due_id, DueRise.due_id, StoredShare.due_id):
            for row in load_records_by(unit.session, key, due.id):
                unit.delete(row)
        unit.delete(due)
    else:
        cancel_unowed_due(unit, due, reason, on)


def cancel_unowed_due(unit: WriteUnit, due: Due, reason: str, on: date | None = None) -> None:
    """Cancel a due from a date, by default from the start. Its invoice gets a credit note, and its money is freed."""
    on = announce_change_date(unit, due, on or date.min)
    credit_active_invoice(unit, due, reason)
    release_excess(unit, due, ZERO, on)
    due.cancelled_on = on
    due.reason = reason
    due.is_withdrawn = True
    unit.session.flush()


def can_delete_due(session: Session, due: Due) -> bool:
    """Return whether a due left no trace: it was never called, paid or invoiced, and its date is not locked."""
    if due.origin is DuesOrigin.CALL or due.called_on < load_first_unlocked_date(session):
        return False
    traces = (select(kind.id).where(kind.receivable_id == due.id) for kind in (Split, InvoiceItem))
    return not any(session.scalar(query.limit(1)) for query in traces)


def release_excess(unit: WriteUnit, due: Due, amount: Decimal, on: date) -> None:
    """Turn into credit what was received or is held for a due beyond an amount, from held and late payments first."""
    unit.defer(_release_excesses, due.id, (amount, on))


def _release_excesses(unit: WriteUnit, limits: Mapping[int, tuple[Decimal, date]]) -> None:
    by_due = defaultdict(list)
    for condition in iter_id_filters(Split.receivable_id, limits):
        for allocation in load_allocations(unit.session, condition):
            by_due[allocation.receivable_id].append(allocation)
    payments = unit.get_all(Transaction, {part.payment_id for parts in by_due.values() for part in parts})

    for due_id, (amount, on) in limits.items():
        # A corrected payment has newer splits than those that followed it, so only the dates give their order.
        for allocation in sorted(by_due[due_id], key=lambda part: (part.is_held, payments[part.payment_id].paid_on)):
            if (part := min(allocation.amount, amount)) < allocation.amount:
                reallocate(unit, allocation, {due_id: part}, on, is_automatic=True)
            amount -= part
