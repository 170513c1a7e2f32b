"""Offer to pay the dues of a payer's family, or group of companies, with money that she does not owe herself."""

from collections.abc import Collection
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
from secretariat.features.members.queries.company_groups import load_company_groups
from secretariat.features.members.queries.households import load_housemates, load_wards


def ask_family_dues(unit: WriteUnit, party_id: int, amount: Decimal, on: date) -> list[Charge]:
    """Ask whether an amount pays what a payer's relatives owe up to a date's season, and list it if so.

    A person's relatives are her housemates and wards. A company's are the other companies of its group.
    """
    if amount <= 0:
        return []

    if relative_ids := _load_group_company_ids(unit.session, party_id):
        title = _("Is this money for the group’s dues?")
    else:
        relatives = (*load_housemates(unit.session, party_id, on), *load_wards(unit.session, party_id, on))
        relative_ids = [relative.party_id for relative in relatives]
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


def _load_group_company_ids(session: Session, party_id: int) -> list[int]:
    """Load the ids of the other companies of a party's group; none if it has no group."""
    groups = load_company_groups(session)
    if party_id not in groups:
        return []
    return [id_ for id_, group in groups.items() if group.id == groups[party_id].id and id_ != party_id]


def _lock_family_dues(session: Session, party_id: int, relative_ids: Collection[int], on: date) -> tuple[Charge, ...]:
    """Lock and load the open dues of a payer's relatives, less what held cheques cover."""
    query = select(Due.id).where(
        is_due_of(relative_ids),
        Due.id.not_in(select(Due.id).where(is_due_of([party_id])).correlate(None)),
        Due.starts_on <= on + EARLY_PAYMENT,
    )
    due_ids = session.scalars(query.order_by(Due.id).with_for_update()).all()

    dues = [due for charges in load_open_charges(session, (), due_ids).values() for due in charges]
    return apply_allocations(dues, load_held_amounts(session, Split.receivable_id.in_(due_ids)))
