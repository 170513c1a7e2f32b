"""Let family reductions follow who is enrolled and who is in which family (docs/design/money.md#enrolments)."""

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import replace

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.dues.models import Campaign, Due, Enrolment, Scale
from secretariat.features.dues.queries.record_changes import load_record_changes
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.members.models import HouseholdMember


def remember_left_families(unit: WriteUnit, household_ids: Mapping[int, int]) -> None:
    """Let those who have left a family, given by party id, still count in it for the seasons that have begun."""
    years = _list_discounted_years(unit.session) if household_ids else []
    if not years:
        return

    running_year = load_period(unit.session, load_today(unit)).year
    query = select(Enrolment).where(Enrolment.year.in_(years), Enrolment.year <= running_year)
    for enrolment in unit.session.scalars(query.where(Enrolment.party_id.in_(household_ids))).all():
        if enrolment.year == running_year or enrolment.former_household_id is None:
            enrolment.former_household_id = household_ids[enrolment.party_id]
    unit.session.flush()


def follow_families(unit: WriteUnit) -> None:
    """Reprice the families in which an action has changed the members, or has ended or redated an enrolment."""
    session = unit.session
    session.flush()
    years = _list_discounted_years(session)
    if not years:
        return

    changes = load_record_changes(session, unit.row_changes)
    is_left = HouseholdMember.household_id.in_(changes.left_household_ids.values())
    housemate_ids = set(session.scalars(select(HouseholdMember.party_id).where(is_left)))
    corrected_ids = _list_corrected_ids(unit)
    running_year = load_period(session, load_today(unit)).year
    moved_ids = changes.household_ids | changes.leaver_ids | changes.staying_ids | changes.new_ids

    for year in years:
        if corrected_ids[year]:
            # A deleted or merged record has left its family too.
            repricing = Repricing(unit, year, corrected_ids[year] | moved_ids | housemate_ids, is_mistake=True)
            repricing.follow_family(repricing.members.keys())
        elif moved_ids and year >= running_year:
            if year == running_year and changes.left_household_ids:
                _offer_to_forget_left_families(unit, year, changes.left_household_ids.keys())
            repricing = Repricing(unit, year, moved_ids | housemate_ids)
            repricing.follow_family(repricing.list_ids_ranked_from(moved_ids))


def _offer_to_forget_left_families(unit: WriteUnit, year: int, party_ids: Collection[int]) -> None:
    """Ask whether those who left a family were in it by mistake, if a discount depends on it; if so, take it back."""
    repricing = Repricing(unit, year, party_ids)
    together = repricing.members
    apart = together | {id_: replace(together[id_], former_household_id=None) for id_ in together.keys() & party_ids}
    kept = repricing.prices.compute_family_reductions(together.values(), {})
    corrected = repricing.prices.compute_family_reductions(apart.values(), {})

    losers = [together[id_] for id_ in kept if corrected[id_].amount < kept[id_].amount]
    names = [member.name for member in losers if member.family_reduction and not member.is_family_reduction_fixed]
    if not names:
        return

    question = ActionQuestion(
        title=_("Keep the family discount?"),
        text=_(
            "The family discount of {names} still applies for {season}. If this family was a mistake, the dues are "
            "calculated again.",
            names=format_list(sorted(names)),
            season=repricing.terms.label,
        ),
        proposed=_("Keep the discount"),
        alternative=_("Entry mistake"),
    )
    if not chooses_alternative(question):
        return

    query = select(Enrolment).where(Enrolment.year == year, Enrolment.party_id.in_(party_ids))
    for enrolment in unit.session.scalars(query).all():
        enrolment.former_household_id = None
    unit.session.flush()
    Repricing(unit, year, together.keys(), is_mistake=True).follow_family(together.keys())


def _list_discounted_years(session: Session) -> list[int]:
    """List the starting years of the seasons that have dues and a family discount, and are not closed."""
    has_discount = Scale.family_percent.is_not(None) | Scale.family_amount.is_not(None)
    has_discount |= Scale.family_third_percent.is_not(None) | Scale.family_third_amount.is_not(None)
    query = select(Campaign.year).join(Scale).where(has_discount, Campaign.closed_on.is_(None))
    return list(session.scalars(query.order_by(Campaign.year)))


def _list_corrected_ids(unit: WriteUnit) -> dict[int, set[int]]:
    """List by season the parties whose enrolment an action deleted or redated, or whose due it cancelled."""
    party_ids: dict[int, set[int]] = defaultdict(set)
    for change in unit.find_deleted_rows(Enrolment):
        party_ids[change.before["year"]].add(change.before["party_id"])

    redated_ids = [id_ for id_, (before, _after) in unit.find_changed_rows(Enrolment, "enrolled_on").items() if before]
    cancelled_ids = [id_ for id_, (before, _after) in unit.find_changed_rows(Due, "cancelled_on").items() if before]
    is_changed = Enrolment.id.in_(redated_ids) | Enrolment.due_id.in_(cancelled_ids)
    for year, party_id in unit.session.execute(select(Enrolment.year, Enrolment.party_id).where(is_changed)):
        party_ids[year].add(party_id)
    return party_ids
