"""Set the activities and the discount on a member's record, within a unit of work."""

from collections.abc import Collection, Mapping

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.members.models import Activity, MemberActivity, MemberDiscount, Party
from secretariat.features.members.queries.dues_options import build_discount
from secretariat.features.members.rules.discounts import Discount


def set_activities(unit: WriteUnit, party_id: int, activity_ids: Collection[int]) -> None:
    """Replace a member's activities. Raises ``NotFoundError`` if one of them was deleted."""
    links = load_records_by(unit.session, MemberActivity.party_id, party_id)
    if {link.activity_id for link in links} == set(activity_ids):
        return

    _touch_record(unit, party_id)
    for link in links:
        if link.activity_id not in activity_ids:
            unit.delete(link)
    for activity_id in sorted(set(activity_ids) - {link.activity_id for link in links}):
        unit.add(MemberActivity(party_id=party_id, activity_id=unit.get(Activity, activity_id).id))


def set_first_activities(unit: WriteUnit, activity_ids: Mapping[int, Collection[int]]) -> None:
    """Give their activities, by party id, to many members whom this action has added."""
    pairs = ((party_id, id_) for party_id, ids in activity_ids.items() for id_ in sorted(ids))
    unit.add_all([MemberActivity(party_id=party_id, activity_id=id_) for party_id, id_ in pairs])


def build_discount_values(party_id: int, discount: Discount) -> dict[str, object]:
    """Build the column values of a member's discount."""
    return {
        "party_id": party_id,
        "percent": discount.percent,
        "amount": discount.amount,
        "reason": collapse_spaces(discount.reason),
        "year": discount.year,
    }


def set_discount(unit: WriteUnit, party_id: int, discount: Discount | None, *, is_from_list: bool = False) -> None:
    """Replace a member's discount, or remove it with None. Raises like :func:`check_discount`."""
    row = unit.session.scalar(select(MemberDiscount).filter_by(party_id=party_id))
    current = None if row is None else build_discount(row)
    if discount == current:
        return

    _touch_record(unit, party_id)
    # The row is replaced rather than updated, so that the journal holds both discounts whole for the history.
    if row is not None:
        unit.delete(row)
    if discount is not None:
        check_discount(unit.session, discount)
        unit.add(MemberDiscount(**build_discount_values(party_id, discount), is_from_list=is_from_list))


def _touch_record(unit: WriteUnit, party_id: int) -> None:
    """Put the action in the member's history, and let another user's open form notice it."""
    unit.touch(unit.get(Party, party_id))


def check_discount(session: Session, discount: Discount) -> None:
    """Raise ``ValidationError`` on the field ``discount`` unless it is 1 to 100 % or a positive amount."""
    try:
        discount.check(load_currency(session))
    except UserError as error:
        raise ValidationError({"discount": error}) from error
