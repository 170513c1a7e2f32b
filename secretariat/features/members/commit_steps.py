"""Declare what follows an action on members' records."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members import FEATURE
from secretariat.features.members.models import ContactRole, Guardianship, MemberActivity, MemberDiscount, Membership
from secretariat.hookspecs.database import effect, notice


@effect(FEATURE, follows=(Membership, MemberActivity, MemberDiscount), after=("dues.follow_season_dates",))
def keep_former_choices(unit: WriteUnit) -> None:
    from secretariat.features.members.mutations.former_choices import keep_former_records

    if unit.kind == "do":
        keep_former_records(unit)


@notice(FEATURE, follows=(Membership, Guardianship, ContactRole))
def report_linked_persons(unit: WriteUnit) -> Iterable[str]:
    from secretariat.features.members.action_notices import build_members_notices

    return build_members_notices(unit)
