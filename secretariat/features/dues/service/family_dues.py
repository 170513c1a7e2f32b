"""Offer to pay the dues of a payer's family with money that she does not owe herself."""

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
from secretariat.features.ledger.models import Split
from secretariat.features.ledger.queries.allocations import load_held_amounts
from secretariat.features.members.models import Party
from secretariat.features.members.queries.households import load_housemates, load_wards


def ask_family_dues(unit: WriteUnit, party_id: int, amount: Decimal, on: date) -> list[Charge]:
    """Ask whether an amount pays what a payer's housemates and wards owe up to a date's season, and list it if so."""
    if amount <= 0:
        return []
    dues = _lock_family_dues(unit.session, party_id, on)
    split = split_payment(amount, dues)
    if not split.parts:
        return []

    names = {unit.get(Party, unit.get(Due, due_id).party_id).name for due_id in split.parts}
    question = ActionQuestion(
        title=_("Is this money for the family’s dues?"),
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


def _lock_family_dues(session: Session, party_id: int, on: date) -> tuple[Charge, ...]:
    """Lock and load the open dues of a payer's relatives, less what held cheques cover."""
    relatives = (*load_housemates(session, party_id, on), *load_wards(session, party_id, on))
    query = select(Due.id).where(
        is_due_of([relative.party_id for relative in relatives]),
        Due.id.not_in(select(Due.id).where(is_due_of([party_id])).correlate(None)),
        Due.starts_on <= on + EARLY_PAYMENT,
    )
    due_ids = session.scalars(query.order_by(Due.id).with_for_update()).all()

    dues = [due for charges in load_open_charges(session, (), due_ids).values() for due in charges]
    return apply_allocations(dues, load_held_amounts(session, Split.receivable_id.in_(due_ids)))
