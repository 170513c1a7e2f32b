"""Offer to pay for a payer's family, or group of companies, with money that she does not owe herself."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_today
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.expected_dues import (
    load_expected_charges,
    load_expected_dues,
    load_payment_season,
)
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.open_charges import load_open_charges
from secretariat.features.dues.queries.other_debts import build_charge, load_other_debts
from secretariat.features.dues.rows.enrolment_plans import ExpectedDue
from secretariat.features.dues.rules.family_offers import compute_savings
from secretariat.features.dues.rules.family_totals import split_family_total
from secretariat.features.dues.rules.payment_season import EARLY_PAYMENT
from secretariat.features.dues.rules.settlement import Charge, ExpectedDueId, apply_allocations, split_payment
from secretariat.features.dues.service.payer_debts import load_payer_dues
from secretariat.features.dues.service.payer_enrolment import PayerEnrolment
from secretariat.features.dues.service.payment_resplitting import (
    load_original_excess,
    load_original_splits,
    spend_excess,
)
from secretariat.features.dues.service.payment_saving import save_payment
from secretariat.features.dues.service.sharing_notes import note_sharing
from secretariat.features.ledger.models import Payment, Receivable, Split
from secretariat.features.ledger.queries.allocations import load_held_amounts
from secretariat.features.ledger.rules.kinds import LATEST, ZERO, PaymentSharing
from secretariat.features.members.models import Party
from secretariat.features.members.queries.company_groups import load_company_groups
from secretariat.features.members.queries.households import load_own_relative_ids, load_relative_ids


def save_typed_payment(unit: WriteUnit, command: RecordPayment, corrected: Payment | None = None) -> list[int]:
    """Call ``save_payment``, and ask at most once whether the money also pays for the payer's relatives."""
    today = load_today(unit)
    if command.party_id is None:
        return save_payment(unit, command, today, corrected)

    # This comes before anybody is enrolled: alone, the payer would be charged the price of a first enrolment.
    parts, paid_ids = _find_family_total(unit, command, command.party_id)
    if parts and _confirm_family_total(unit, parts, command.party_id, paid_ids):
        # Those whom the form renews with nothing to pay are in no part.
        renewals = {year: tuple(set(ids) - paid_ids) for year, ids in (command.renewals or {}).items()}
        renewals = {year: ids for year, ids in renewals.items() if ids}
        command = replace(command, allocation=parts, is_allocation_proposed=False, renewals=renewals)

    ids = save_payment(unit, command, today, corrected)
    if not parts and command.keep_credit and command.party_id is not None:
        offer_excess_to_family(unit, command.party_id, ids, command.paid_on)
    return ids


def _find_family_total(unit: WriteUnit, command: RecordPayment, party_id: int) -> tuple[dict[int, Decimal], set[int]]:
    """Return the parts by due id of a family's total, and the ids of those it pays for; both empty if it is not one.

    A payment to all of which the user has given a use is left alone.
    """
    is_chosen = command.allocation is not None and not command.is_allocation_proposed
    if command.rest_category or (is_chosen and sum((command.allocation or {}).values()) == command.amount):
        return {}, set()

    session = unit.session
    relative_ids = load_own_relative_ids(session, party_id)
    if not relative_ids:
        return {}, set()

    party_ids = [party_id, *sorted(relative_ids)]
    season = load_payment_season(session, load_today(unit), command.year, command.paid_on)
    stored = load_open_charges(session, party_ids, with_covered=True, season=season)
    expected = load_expected_charges(session, season, party_ids, with_next=True)
    charges = {id_: (*_deduct_held(session, stored.get(id_, ())), *expected.get(id_, ())) for id_ in party_ids}

    parts = split_family_total(command.amount, party_id, charges, command.year)
    return parts, {id_ for id_, dues in charges.items() if any(due.id in parts for due in dues)}


def _confirm_family_total(
    unit: WriteUnit, parts: Mapping[int, Decimal], payer_id: int, paid_ids: Collection[int]
) -> bool:
    amount = format_money(sum(parts.values(), ZERO), load_currency(unit.session))
    names = format_list(sorted(unit.get(Party, party_id).name for party_id in paid_ids))
    text = _("{amount} is the total to pay for {names}.", amount=amount, names=names)
    if any(isinstance(due_id, ExpectedDueId) for due_id in parts):
        text += " " + _("Those who are to renew will be enrolled.")

    question = ActionQuestion(
        title=_("Is this money for the family’s dues?"),
        text=text,
        proposed=_("Pay these dues"),
        alternative=_("Only for {name}", name=unit.get(Party, payer_id).name),
        needs_consent=True,
    )
    return not chooses_alternative(question)


def ask_family_dues(
    unit: WriteUnit, party_id: int, amount: Decimal, on: date, renewals: Sequence[ExpectedDue] = ()
) -> list[Charge]:
    """Ask whether an amount pays what a payer's relatives owe up to a date's season, and list it if so.

    A company's relatives are the other companies of its group. A place, a sale or a renewal must be paid in full.
    """
    if amount <= 0:
        return []

    session = unit.session
    group_ids = _load_group_company_ids(session, party_id)
    relative_ids = group_ids or load_own_relative_ids(session, party_id)
    if not relative_ids:
        return []

    dues = _lock_family_dues(session, party_id, relative_ids, on)
    others = load_other_debts(session, LATEST, Receivable.party_id.in_(relative_ids))
    extras = [*_deduct_held(session, [build_charge(other) for other in others]), *(due.charge for due in renewals)]

    parts = split_payment(amount, [*dues, *(debt for debt in extras if debt.balance <= amount)]).parts
    debts = [due for due in dues if due.id in parts] + [debt for debt in extras if parts.get(debt.id) == debt.balance]
    if not debts:
        return []

    debtor_ids = {unit.get(Receivable, debt.id).party_id for debt in debts if debt.is_stored}
    debtor_ids.update(member.party_id for due in renewals if due.charge in debts for member in due.plan.enrollees)
    names = format_list(sorted(unit.get(Party, debtor_id).name for debtor_id in debtor_ids if debtor_id))
    total = format_money(sum((parts[debt.id] for debt in debts), ZERO), load_currency(session))

    question = ActionQuestion(
        title=_("Is this money for the group’s dues?") if group_ids else _("Is this money for the family’s dues?"),
        text=_("{amount} of the credit can pay the dues of {names}.", amount=total, names=names),
        proposed=_("Keep the credit"),
        alternative=_("Pay these dues"),
        highlights_alternative=True,
    )
    if not all(debt.is_due for debt in debts):
        text = _("{amount} of the credit can pay what is owed by {names}.", amount=total, names=names)
        question = replace(
            question, title=_("Does this money pay what is owed?"), text=text, alternative=_("Pay what is owed")
        )
    return debts if chooses_alternative(question) else []


def load_ids_with_owing_relatives(session: Session, party_ids: Collection[int], on: date) -> set[int]:
    """Load those of some parties for whom :func:`ask_family_dues` may find a debt, renewals aside."""
    groups = load_company_groups(session)
    relative_ids = load_relative_ids(session)
    family_ids = {id_ for party_id in party_ids for id_ in relative_ids.get(party_id, ())}

    season = load_payment_season(session, on)
    owing_ids: set[int | None] = set()
    for ids in chunk_ids(family_ids):
        owing_ids.update(load_open_charges(session, ids, with_covered=True, season=season))
        owing_ids.update(debt.party_id for debt in load_other_debts(session, LATEST, Receivable.party_id.in_(ids)))
    return {id_ for id_ in party_ids if id_ in groups or not owing_ids.isdisjoint(relative_ids.get(id_, ()))}


def offer_excess_to_family(unit: WriteUnit, party_id: int, payment_ids: Sequence[int], paid_on: date) -> None:
    """Ask whether the excess of a member's new payments pays for her relatives, and spend it if so."""
    payments = [unit.get(Payment, payment_id) for payment_id in payment_ids]
    excess = sum((load_original_excess(unit, payment) for payment in payments), ZERO)

    # The excess pays her own open dues first, even those that were not ticked.
    spare = split_payment(excess, _deduct_held(unit.session, load_payer_dues(unit, party_id))).rest
    offer_amount_to_family(unit, party_id, payments, spare, paid_on)


def offer_amount_to_family(
    unit: WriteUnit, party_id: int, payments: Sequence[Payment], amount: Decimal, paid_on: date
) -> bool:
    """Ask whether an amount of some payments' excess pays or renews the payer's relatives; return whether it did."""
    if amount <= 0:
        return False

    # The family's total counts the discount of renewing together, which may go to a due that was just paid in full.
    renewals = _load_family_renewals(unit, party_id, paid_on)
    savings = compute_savings({due.charge.id: due.charge.family_offer for due in renewals})
    together = [replace(due, charge=due.charge.lower(savings.get(due.charge.id, ZERO))) for due in renewals]
    overpaid = _find_overpaid_parts(unit, payments, savings)
    with_overpaid = amount + sum((part for _payment, _due_id, part in overpaid), ZERO)
    relative_ids = load_own_relative_ids(unit.session, party_id)
    arrears = sum(due.balance for due in _lock_family_dues(unit.session, party_id, relative_ids, paid_on))
    is_family_total = with_overpaid - sum(due.charge.balance for due in together) in (0, arrears)
    if is_family_total:
        renewals = together
        amount = with_overpaid

    chosen = ask_family_dues(unit, party_id, amount, paid_on, renewals)
    if is_family_total and chosen:
        for payment, due_id, part in overpaid:
            spend_excess(unit, payment, {due_id: -part})

    enrolment = PayerEnrolment(unit, paid_on)
    new_ids = enrolment.create_dues({debt.id: debt.balance for debt in chosen if debt.is_expected})
    new_dues = [due for dues in load_open_charges(unit.session, (), new_ids).values() for due in dues]
    debts = (*(debt for debt in chosen if debt.is_stored), *_deduct_held(unit.session, new_dues))

    for payment in payments:
        parts = split_payment(min(load_original_excess(unit, payment), amount), debts).parts
        if parts:
            spend_excess(unit, payment, parts)
            debts = apply_allocations(debts, parts)
            amount -= sum(parts.values(), ZERO)

    if chosen:
        note_sharing(unit, payments, is_typed=any(payment.sharing is PaymentSharing.TYPED for payment in payments))
    enrolment.link_payments([payment.id for payment in payments])
    return bool(chosen)


def _find_overpaid_parts(
    unit: WriteUnit, payments: Sequence[Payment], savings: Mapping[int, Decimal]
) -> list[tuple[Payment, int, Decimal]]:
    """List as (payment, due id, amount) what payments put on dues that savings, given by due id, would lower."""
    parts = []
    left = dict(savings)
    for payment in reversed(payments):
        for split in load_original_splits(unit, payment):
            if split.receivable_id is not None and left.get(split.receivable_id, ZERO) > 0:
                part = min(split.amount, left[split.receivable_id])
                parts.append((payment, split.receivable_id, part))
                left[split.receivable_id] -= part
    return parts


def _load_family_renewals(unit: WriteUnit, party_id: int, on: date) -> list[ExpectedDue]:
    """Load the relatives' renewals up to a date's season, except in a season that the payer has yet to renew."""
    relative_ids = _load_group_company_ids(unit.session, party_id) or load_own_relative_ids(unit.session, party_id)
    if not relative_ids:
        return []

    season = load_payment_season(unit.session, load_today(unit), paid_on=on)
    renewals = load_expected_dues(unit.session, season, [party_id, *relative_ids], with_next=True)
    own_years = {due.plan.year for due in renewals if any(member.party_id == party_id for member in due.plan.enrollees)}
    return [due for due in renewals if due.plan.year not in own_years and due.plan.starts_on <= on + EARLY_PAYMENT]


def _deduct_held(session: Session, debts: Sequence[Charge]) -> tuple[Charge, ...]:
    return apply_allocations(debts, load_held_amounts(session, Split.receivable_id.in_([debt.id for debt in debts])))


def _load_group_company_ids(session: Session, party_id: int) -> set[int]:
    """Load the ids of the other companies of a party's group; none if it has no group."""
    groups = load_company_groups(session)
    if party_id not in groups:
        return set()
    return {id_ for id_, group in groups.items() if group.id == groups[party_id].id and id_ != party_id}


def _lock_family_dues(session: Session, party_id: int, relative_ids: Collection[int], on: date) -> tuple[Charge, ...]:
    """Lock and load the open dues of a payer's relatives, less what held cheques cover."""
    query = select(Due.id).where(
        is_due_of(relative_ids),
        Due.id.not_in(select(Due.id).where(is_due_of([party_id])).correlate(None)),
        Due.starts_on <= on + EARLY_PAYMENT,
    )
    due_ids = session.scalars(query.order_by(Due.id).with_for_update()).all()

    dues = [due for charges in load_open_charges(session, (), due_ids).values() for due in charges]
    return _deduct_held(session, [due if due.ends_on >= on else replace(due, mark=ZERO) for due in dues])
