"""Find the members who may have belonged to a past season although their joining date is later."""

from datetime import UTC, datetime, time

from sqlalchemy import ColumnElement, exists, false, select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import alias
from secretariat.features.association.models import Association
from secretariat.features.association.rules import MembershipYearKind
from secretariat.features.dues.models import Enrolment
from secretariat.features.dues.rows.enrolment_plans import SeasonTerms
from secretariat.features.members.models import Category, HouseholdMember, Membership
from secretariat.features.members.queries.membership_history_completeness import load_member_coverage


def may_have_joined_earlier(session: Session, terms: SeasonTerms) -> ColumnElement[bool]:
    """Build the SQL condition that a membership dated after a club's past season may have run in it all the same.

    Its date may be that on which the record was typed, or that of a renewal.
    """
    if not terms.is_past_club_season:
        return false()
    entered_on = load_member_coverage(session, datetime.combine(terms.today, time(12), UTC)).entered_on
    if entered_on <= terms.ends_on:
        return false()

    former = alias(Membership, "former")
    return (
        (Membership.joined_on > terms.ends_on)
        & exists().where(Association.year_kind != MembershipYearKind.ROLLING)
        & exists().where(Enrolment.party_id == Membership.party_id, Enrolment.year > terms.year)
        & ~exists().where(former.party_id == Membership.party_id, former.id != Membership.id)
        # A household's payment enrols all of it, so a date that was chosen for its newcomer is believed.
        & ((Membership.joined_on >= entered_on) | ~_joined_after_household())
    )


def _joined_after_household() -> ColumnElement[bool]:
    member = alias(HouseholdMember, "own")
    housemate = alias(HouseholdMember, "housemate")
    older = alias(Membership, "older")
    return (
        select(member.id)
        .join(housemate, housemate.household_id == member.household_id)
        .join(older, older.party_id == housemate.party_id)
        .join(Category, Category.id == older.category_id)
        .where(member.party_id == Membership.party_id, older.joined_on < Membership.joined_on)
        .where(Category.is_per_household, Category.id == Membership.category_id)
        .correlate(Membership)
        .exists()
    )
