"""Keep on a member's record what her renewal will propose: her latest enrolment, unless she chose otherwise."""

from collections.abc import Collection
from dataclasses import replace

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_copying import Unchanged
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import Enrolment
from secretariat.features.dues.queries.rates import load_activity_prices, load_successors
from secretariat.features.dues.rows.enrolment_form import SeasonOffer
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.members.models import Party
from secretariat.features.members.mutations.dues_options import set_activities, set_discount
from secretariat.features.members.queries.dues_options import load_discounts, load_member_activity_ids
from secretariat.features.members.queries.members import load_parties_with_membership
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.season_rows import follow_successors


def save_renewal_choices(
    unit: WriteUnit, offer: SeasonOffer, edit: EnrolmentEdit, waiting_ids: Collection[int]
) -> None:
    """Pass an edit on to the renewals of the members of ``offer``, which was loaded before the edit.

    ``waiting_ids`` are those who stay unenrolled. Raises ``UserError`` if the edit would be lost.
    """
    session = unit.session
    year = offer.period.year
    renewed_ids = set(session.scalars(select(Enrolment.party_id).where(Enrolment.year > year)))
    if renewed_ids.intersection(waiting_ids) == offer.choices.keys():
        raise UserError(N_("There is already an enrolment for a later season. Choose that season."))

    recorded_activity_ids = load_member_activity_ids(session)
    successors = load_successors(session, year)
    next_offered_ids = load_activity_prices(session, year + 1).keys()
    for party, membership in load_parties_with_membership(unit, sorted(offer.choices.keys() - renewed_ids)):
        party_id = party.id
        before = offer.choices[party_id]
        after = edit.apply_to(before)
        activity_ids = follow_successors(recorded_activity_ids.get(party_id, ()), successors)
        if party_id not in offer.enrolled_ids:
            membership.category_id = after.category_id
            set_activities(unit, party_id, (activity_ids | edit.added_ids) - edit.removed_ids)
            continue

        # Where the record differs from the enrolment, it holds a choice for next season.
        if membership.category_id == before.category_id:
            membership.category_id = after.category_id
        if next_offered_ids.isdisjoint(activity_ids ^ before.activity_ids):
            activity_ids |= edit.added_ids
        stopped_ids = before.activity_ids - after.activity_ids
        set_activities(unit, party_id, activity_ids - stopped_ids)

    if not isinstance(edit.discount, Unchanged):
        _save_discounts(unit, offer, edit.discount, waiting_ids)


def drop_from_renewals(unit: WriteUnit, activity_id: int, year: int, party_ids: Collection[int]) -> None:
    """Take a class out of what some members would renew with for the season that starts in ``year``."""
    renewed_ids = set(unit.session.scalars(select(Enrolment.party_id).where(Enrolment.year > year)))
    recorded_activity_ids = load_member_activity_ids(unit.session)
    successors = load_successors(unit.session, year)
    with unit.batch():
        for party_id in sorted(set(party_ids) - renewed_ids):
            activity_ids = follow_successors(recorded_activity_ids.get(party_id, ()), successors)
            set_activities(unit, party_id, activity_ids - {activity_id})


def _save_discounts(
    unit: WriteUnit, offer: SeasonOffer, discount: Discount | None, waiting_ids: Collection[int]
) -> None:
    recorded_discounts = load_discounts(unit.session)
    for party_id, before in offer.choices.items():
        recorded = recorded_discounts.get(party_id)
        is_lasting = recorded is not None and recorded.year is None

        if discount is None:
            if recorded == before.discount:
                set_discount(unit, party_id, None)
        elif discount.year is None:
            set_discount(unit, party_id, discount)
        elif len(offer.choices) == 1 and before.discount == replace(discount, year=None):
            set_discount(unit, party_id, discount)  # only its duration was changed
        elif party_id in waiting_ids and is_lasting:
            message = N_("{name} has a discount for every season. Enrol this member to give another for one season.")
            raise ValidationError({"discount": UserError(message, name=unit.get(Party, party_id).name)})
        elif party_id in waiting_ids or (recorded is not None and recorded.year == discount.year):
            set_discount(unit, party_id, discount)
