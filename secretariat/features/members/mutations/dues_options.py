"""Set the activities and the discount on a member's record, within a unit of work."""

from collections.abc import Collection, Mapping

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.statement_cache import load_record_groups
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.members.models import Activity, MemberActivity, MemberDiscount, Party
from secretariat.features.members.queries.dues_options import build_discount
from secretariat.features.members.rules.discounts import Discount


def set_activities(unit: WriteUnit, party_id: int, activity_ids: Collection[int]) -> None:
    """Replace a member's activities. Raises ``NotFoundError`` if one of them was deleted."""
    unit.defer(_replace_activities, party_id, frozenset(activity_ids))


def _replace_activities(unit: WriteUnit, activity_ids: Mapping[int, frozenset[int]]) -> None:
    lost_links = []
    gained_ids = {}
    for party_id, links in load_record_groups(unit.session, MemberActivity.party_id, activity_ids).items():
        taken_ids = {link.activity_id for link in links}
        if taken_ids != activity_ids[party_id]:
            lost_links += [link for link in links if link.activity_id not in activity_ids[party_id]]
            gained_ids[party_id] = activity_ids[party_id] - taken_ids

    unit.get_all(Activity, set[int]().union(*gained_ids.values()))
    for party in unit.get_all(Party, gained_ids).values():
        unit.touch(party)  # for her history, and for another user's open form
    unit.delete(*lost_links)
    add_activities(unit, gained_ids)


def add_activities(unit: WriteUnit, activity_ids: Mapping[int, Collection[int]]) -> None:
    """Give members, by party id, activities that they do not take yet. Their histories do not show it."""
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

    unit.touch(unit.get(Party, party_id))  # for her history, and for another user's open form
    # The row is replaced rather than updated, so that the journal holds both discounts whole for the history.
    if row is not None:
        unit.delete(row)
    if discount is not None:
        check_discount(unit.session, discount)
        unit.add(MemberDiscount(**build_discount_values(party_id, discount), is_from_list=is_from_list))


def check_discount(session: Session, discount: Discount) -> None:
    """Raise ``ValidationError`` on the field ``discount`` unless it is 1 to 100 % or a positive amount."""
    try:
        discount.check(load_currency(session))
    except UserError as error:
        raise ValidationError({"discount": error}) from error
