"""Enrol a member who has just been added, for the season chosen on her form."""

from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.queries.enrolment_form import can_choose_first_season
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.dues.rows.enrolment_form import EnrolmentQuote
from secretariat.features.dues.rows.enrolment_plans import SeasonTerms
from secretariat.features.dues.rules.payment_season import EARLY_PAYMENT
from secretariat.features.dues.service.change_approval import keep_protected
from secretariat.features.dues.service.enrolling import check_can_enrol
from secretariat.features.dues.service.enrolment_quotes import DuesSnapshot, quote_unenrolled
from secretariat.features.dues.service.enrolment_saving import set_enrolment_amount
from secretariat.features.dues.service.family_following import follow_families
from secretariat.features.dues.service.record_following import follow_record_changes
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.ledger.field_checks import check_field_amount
from secretariat.features.members.models import Membership
from secretariat.features.members.mutations.edit_member import load_latest_membership
from secretariat.features.members.rules.members import State


def enrol_new_member(unit: WriteUnit, party_id: int, year: int, amount: Decimal | None) -> EnrolmentQuote:
    """Enrol a new member for the season that starts in ``year``, from her joining date, and return the amounts.

    Raises ``UserError`` if the season is closed or too far ahead, or ``ValidationError`` if it ended before she joined.
    """
    unit.find_permission()
    session = unit.session
    membership = load_latest_membership(unit, party_id)
    snapshot = DuesSnapshot(unit, year, [party_id])

    if membership.state is State.ACTIVE and can_choose_first_season(session):
        terms = load_season_terms(session, load_today(unit), year)
        check_can_enrol(session, terms)
        joined_on = membership.joined_on or terms.today
        _fit_joining_date(unit, membership, terms, joined_on)
        follow_record_changes(unit, year=year)
        _date_early_enrolment(unit, party_id, terms, min(joined_on, terms.today))
    else:
        follow_record_changes(unit)

    if session.scalar(select(Enrolment.id).filter_by(party_id=party_id, year=year)) is None:
        return quote_unenrolled(unit, [party_id], year)
    if amount is not None:
        set_enrolment_amount(unit, party_id, year, check_field_amount(unit, "amount", amount), membership.joined_on)
    return snapshot.load_quote()


def _fit_joining_date(unit: WriteUnit, membership: Membership, terms: SeasonTerms, joined_on: date) -> None:
    """Start a newcomer's membership with her season if she came before it, and refuse a season that she missed."""
    if terms.ends_on < min(joined_on, terms.today):
        message = N_("Enter a joining date in {year}, or choose another season.")
        raise ValidationError({"joined_on": UserError(message, year=terms.label)})

    if terms.today < terms.starts_on:
        membership.joined_on = max(joined_on, terms.starts_on)
    elif _came_for_next_season(unit, terms, joined_on):
        membership.joined_on = terms.starts_on
        notice = _("The membership starts with its season, on {date}.", date=format_short_date(terms.starts_on))
        unit.notices.append(notice)


def _is_shortly_before(terms: SeasonTerms, on: date) -> bool:
    return terms.starts_on - EARLY_PAYMENT <= on < terms.starts_on


def _came_for_next_season(unit: WriteUnit, terms: SeasonTerms, joined_on: date) -> bool:
    """Return whether a newcomer came at the end of the previous season, for which she could have been enrolled."""
    if not _is_shortly_before(terms, joined_on):
        return False
    return unit.session.scalar(select(Enrolment.id).filter_by(year=terms.year - 1).limit(1)) is not None


def _date_early_enrolment(unit: WriteUnit, party_id: int, terms: SeasonTerms, on: date) -> None:
    """Let the due of a member who came shortly before her first season be paid and changed from that day."""
    if _is_shortly_before(terms, on):
        own_due_ids = select(Enrolment.due_id).filter_by(party_id=party_id, year=terms.year)
        for due in unit.session.scalars(select(Due).where(Due.id.in_(own_due_ids), Due.renewed_on.is_(None))).all():
            due.renewed_on = on
        for enrolment in unit.session.scalars(select(Enrolment).filter_by(party_id=party_id, year=terms.year)):
            enrolment.enrolled_on = on

        # The date decides who holds a household's due, and the ranks of the family discount.
        repricing = Repricing(unit, terms.year, [party_id], is_mistake=True)
        if party_id in repricing.members and repricing.members[party_id].household_id is not None:
            repricing.regroup(party_id)
            repricing.recompute(party_id)
            repricing.apply(keep_protected, is_quiet=True)
        follow_families(unit)
