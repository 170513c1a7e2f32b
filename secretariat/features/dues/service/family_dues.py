"""Offer to pay the dues of a payer's family, or group of companies, with money that she does not owe herself."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.open_charges import load_open_charges
from secretariat.features.dues.rules.payment_season import EARLY_PAYMENT
from secretariat.features.dues.rules.settlement import Charge, apply_allocations, split_payment
from secretariat.features.dues.service.payer_debts import load_payer_dues
from secretariat.features.dues.service.payment_resplitting import load_original_excess, spend_excess
from secretariat.features.ledger.models import Payment, Split
from secretariat.features.ledger.queries.allocations import load_held_amounts
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import Party
from secretariat.features.members.queries.company_groups import load_company_groups
from secretariat.features.members.queries.households import load_relative_ids


def ask_family_dues(unit: WriteUnit, party_id: int, amount: Decimal, on: date) -> list[Charge]:
    """Ask whether an amount pays what a payer's relatives owe up to a date's season, and list it if so.

    A company's relatives are the other companies of its group.
    """
    if amount <= 0:
        return []

    if relative_ids := _load_group_company_ids(unit.session, party_id):
        title = _("Is this money for the group’s dues?")
    else:
        relative_ids = load_relative_ids(unit.session, on).get(party_id, set())
        title = _("Is this money for the family’s dues?")

    dues = _lock_family_dues(unit.session, party_id, relative_ids, on)
    split = split_payment(amount, dues)
    if not split.parts:
        return []

    names = {unit.get(Party, unit.get(Due, due_id).party_id).name for due_id in split.parts}
    question = ActionQuestion(
        title=title,
        text=_(
            "{amount} of the credit can pay the dues of {names}.",
            amount=format_money(amount - split.rest, load_currency(unit.session)),
            names=format_list(sorted(names)),
        ),
        proposed=_("Keep the credit"),
        alternative=_("Pay these dues"),
        highlights_alternative=True,
    )
    if not chooses_alternative(question):
        return []
    return [due for due in dues if due.id in split.parts]


def offer_excess_to_family(unit: WriteUnit, party_id: int, payment_ids: Sequence[int], paid_on: date) -> None:
    """Ask whether the excess of a member's new payments pays the dues of her relatives, and spend it if so."""
    payments = [unit.get(Payment, payment_id) for payment_id in payment_ids]
    excesses = {payment.id: load_original_excess(unit, payment) for payment in payments}

    # The excess pays her own open dues first, even those that were not ticked.
    own_dues = load_payer_dues(unit, party_id)
    held = load_held_amounts(unit.session, Split.receivable_id.in_([due.id for due in own_dues]))
    spare = split_payment(sum(excesses.values(), ZERO), apply_allocations(own_dues, held)).rest

    dues = tuple(ask_family_dues(unit, party_id, spare, paid_on))
    for payment in payments:
        parts = split_payment(min(excesses[payment.id], spare), dues).parts
        if parts:
            spend_excess(unit, payment, parts)
            dues = apply_allocations(dues, parts)
            spare -= sum(parts.values(), ZERO)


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
    dues = [due if due.ends_on >= on else replace(due, mark=ZERO) for due in dues]
    return apply_allocations(dues, load_held_amounts(session, Split.receivable_id.in_(due_ids)))
