"""Load the activities and the discounts on the members' records."""

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.features.members.models import Activity, MemberActivity, MemberDiscount
from secretariat.features.members.rules.discounts import Discount


def load_activity_names(session: Session) -> dict[int, str]:
    """Load the names of all activities by id, in display order."""
    return dict(session.execute(select(Activity.id, Activity.name).order_by(Activity.position, Activity.id)).all())


def load_member_activity_ids(session: Session) -> dict[int, set[int]]:
    """Load the activity ids by party id; members who take none are omitted."""
    by_party: dict[int, set[int]] = {}
    for party_id, activity_id in session.execute(select(MemberActivity.party_id, MemberActivity.activity_id)):
        by_party.setdefault(party_id, set()).add(activity_id)
    return by_party


def load_discounts(session: Session) -> dict[int, Discount]:
    """Load the discounts by party id, those for a past season included."""
    return {row.party_id: copy_fields(Discount, row) for row in session.scalars(select(MemberDiscount))}
