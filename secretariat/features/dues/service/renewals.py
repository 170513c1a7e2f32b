"""Enrol the members whom a user names, from the form of an enrolment or from the command line."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.dues.queries.class_places import load_waiting_rows
from secretariat.features.dues.queries.enrolment_plan import load_renewals
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.dues.rows.enrolment_plans import EnrolmentPlan, SeasonTerms
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.service.enrolling import check_can_enrol, enrol
from secretariat.features.dues.service.waiting_pupils import admit_waiting_newcomers
from secretariat.features.ledger.corrections import announce_correction_date


class NobodyToEnrolError(UserError):
    """Raised when the chosen members are all enrolled already, or cannot be."""


def renew_members(
    unit: WriteUnit,
    party_ids: Collection[int] | None,
    year: int | None,
    on: date | None,
    *,
    with_household: bool,
    edits: Mapping[int, EnrolmentEdit] | None = None,
) -> EnrolmentPlan:
    """Enrol members, by default all who are to renew and do not wait; label the action and return what was done.

    ``year`` is the season's starting year, by default the running one. They are enrolled on the date ``on``: by default
    today, or the first day of a season that is over. The cancelled due of a member who is named is asked again.
    Raises ``NobodyToEnrolError``, or ``UserError`` for a season that is closed or too far ahead.
    """
    terms = load_season_terms(unit.session, load_today(unit), year)
    check_can_enrol(unit.session, terms)
    if on is not None or terms.ends_on < terms.today:
        on = announce_correction_date(unit, on or terms.starts_on)
        terms = load_season_terms(unit.session, terms.today, year, on)

    admit_waiting_newcomers(unit, party_ids or (), terms, on or terms.today)
    plans = [
        enrol(unit, season, ids, with_household=with_household, with_cancelled=party_ids is not None, edits=edits)
        for season, ids in _choose_members(unit.session, terms, party_ids)
    ]
    dues = tuple(due for plan in plans for due in plan.dues)
    free = tuple(due for plan in plans for due in plan.free)
    plan = replace(plans[0], dues=dues, free=free)

    names = [member.name for due in (*dues, *free) for member in due.enrollees]
    if not names and plan.left_out:
        raise plan.left_out[0].problem
    if not names:
        message = N_("There is nobody to enrol for {year}. Choose active members who are not enrolled yet.")
        raise NobodyToEnrolError(message, year=terms.label)

    label_enrolments(unit, names, terms.label)
    return plan


def label_enrolments(unit: WriteUnit, names: list[str], season: str) -> None:
    """Name an action after the members whom it enrols for the season with this label."""
    if len(names) == 1:
        unit.label(N_("Enrolment of {name} for {year} recorded"), name=names[0], year=season)
    else:
        unit.label(N_("{count} members enrolled for {year}"), count=len(names), year=season)


def _choose_members(
    session: Session, terms: SeasonTerms, party_ids: Collection[int] | None
) -> list[tuple[SeasonTerms, set[int]]]:
    """List whom to enrol on which terms. A member's own rolling year may have begun in the previous season."""
    renewals = load_renewals(session, terms, party_ids)
    if party_ids is None:
        party_ids = renewals.keys() - {row.party_id for row in load_waiting_rows(session, terms.year)}
    chosen_ids = set(party_ids)
    earlier_ids = {party_id for party_id, due in renewals.items() if due.year < terms.year} & chosen_ids
    seasons = [(terms, chosen_ids - earlier_ids)]
    if earlier_ids:
        seasons.append((load_season_terms(session, terms.today, terms.year - 1), earlier_ids))
    return seasons
