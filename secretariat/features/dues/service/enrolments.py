"""Renew members, change one season's enrolment, and price activities."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, for_screen
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.queries import has_automatic_dues
from secretariat.features.association.rules.statutory_dates import MembershipPeriod
from secretariat.features.dues.commands import SaveEnrolment, SetDiscount
from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.queries.campaigns import load_campaign_rows
from secretariat.features.dues.queries.due_balances import load_due_rows
from secretariat.features.dues.queries.enrolment_form import load_enrolment_draft
from secretariat.features.dues.queries.enrolment_plan import load_renewals, plan_enrolments
from secretariat.features.dues.queries.enrolments import load_enrollees
from secretariat.features.dues.queries.rates import load_activities
from secretariat.features.dues.queries.season_periods import find_open_next_season, load_period
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.enrolment_form import EnrolmentDraft, EnrolmentQuote
from secretariat.features.dues.rows.enrolment_plans import EnrolmentPlan, SeasonTerms
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.service.activities import write_activities
from secretariat.features.dues.service.enrolling import check_can_enrol, enrol
from secretariat.features.dues.service.enrolment_saving import label_enrolments, save_enrolment
from secretariat.features.dues.service.new_member_enrolment import enrol_new_member
from secretariat.features.dues.service.price_following import following_prices
from secretariat.features.dues.service.rates import find_season_to_keep, load_season_to_price
from secretariat.features.ledger.corrections import find_correction_date
from secretariat.features.members.commands import AddMember
from secretariat.features.members.models import Party
from secretariat.features.members.mutations.bulk_insert import insert_members
from secretariat.features.members.mutations.family_ties import link_relatives


class NobodyToEnrolError(UserError):
    """Raised when the chosen members are all enrolled already, or cannot be."""


class EnrolmentActions(BaseService):
    """Enrol members for a season, given by its starting ``year``; None means the running one."""

    def next_season(self) -> MembershipPeriod | None:
        """Load the next season if the user has opened it, else None."""
        with self._store.read() as unit:
            return find_open_next_season(unit.session, self._today(unit))

    def unenrolled_ids(self, year: int) -> list[int]:
        """Load the party ids of the members of the season that starts in ``year`` who have no enrolment for it."""
        with self._store.read() as unit:
            plan = plan_enrolments(unit.session, load_season_terms(unit.session, self._today(unit), year))
            return [*plan.by_party, *(member.party_id for member in plan.unpriced)]

    def preview_enrolment(
        self, party_ids: Collection[int] | None = None, year: int | None = None, *, with_household: bool = True
    ) -> EnrolmentPlan:
        """Compute what :meth:`enrol` would do for the season that starts in ``year``, without saving."""
        with self._store.read() as unit:
            terms = load_season_terms(unit.session, self._today(unit), year)
            with_cancelled = party_ids is not None
            plans = [
                plan_enrolments(
                    unit.session, season, chosen_ids, with_household=with_household, with_cancelled=with_cancelled
                )
                for season, chosen_ids in _choose_members(unit.session, terms, party_ids)
            ]
            return _combine(plans)

    def enrol(
        self,
        party_ids: Collection[int] | None = None,
        year: int | None = None,
        *,
        with_household: bool = True,
        on: date | None = None,
    ) -> EnrolmentPlan:
        """Enrol members for the season that starts in ``year``, by default all who are to renew; return what was done.

        They are enrolled on the date ``on``: by default today, or the first day of a season that is over.
        The cancelled due of a member who is named is asked again. ``with_household`` adds those who share a household
        rate with them. Raises ``NobodyToEnrolError``, or ``UserError`` for a season that is closed or too far ahead.
        """
        with self._store.write() as unit:
            terms = load_season_terms(unit.session, self._today(unit), year)
            check_can_enrol(unit.session, terms)
            if on is not None or terms.ends_on < terms.today:
                on = find_correction_date(unit, on or terms.starts_on)
                terms = load_season_terms(unit.session, terms.today, year, on)

            plans = [
                enrol(unit, season, chosen_ids, with_household=with_household, with_cancelled=party_ids is not None)
                for season, chosen_ids in _choose_members(unit.session, terms, party_ids)
            ]
            plan = _combine(plans)

            names = [member.name for due in (*plan.dues, *plan.free) for member in due.enrollees]
            if not names and plan.left_out:
                raise plan.left_out[0].problem
            if not names:
                message = N_("There is nobody to enrol for {year}. Choose active members who are not enrolled yet.")
                raise NobodyToEnrolError(message, year=terms.label)

            label_enrolments(unit, names, terms.label)
            return for_screen(plan)

    def enrolment(self, party_id: int, year: int) -> Enrollee | None:
        """Load a member's enrolment for the season that starts in ``year``, or None if she is not enrolled."""
        with self._store.read() as unit:
            conditions = (Enrolment.party_id == party_id, Enrolment.year == year)
            return next(iter(load_enrollees(unit.session, self._today(unit), *conditions).values()), None)

    def enrolled_dues(self, year: int | None = None) -> tuple[DueRow, ...]:
        """Load by name the dues of the enrolments of the season that starts in ``year``.

        The default is the running season or, where dues are called, that of the latest call.
        """
        with self._store.read() as unit:
            session = unit.session
            today = self._today(unit)
            if year is None:
                calls = () if has_automatic_dues(session) else load_campaign_rows(session)
                year = calls[0].year if calls else load_period(session, today).year
            due_ids = select(Enrolment.due_id).where(Enrolment.year == year).correlate(None)
            return load_due_rows(session, today, Due.id.in_(due_ids), order_by=(Party.sort_key, Due.id))

    def enrolment_draft(self, party_ids: Sequence[int] = (), year: int | None = None) -> EnrolmentDraft:
        """Load what the form of an enrolment starts from; without ``party_ids``, for a new member.

        ``year`` is the starting year of the season on which it opens.
        """
        with self._store.read() as unit:
            return load_enrolment_draft(unit.session, self._today(unit), party_ids, year)

    def quote_enrolment(self, command: SaveEnrolment) -> EnrolmentQuote:
        """Compute the amounts that :meth:`save_enrolment` would give, without saving. The date may be missing."""
        with self._store.rehearse() as unit:
            # A refund changes no amount of the quote, and its date may be before the day that stands in for the change.
            rehearsed = replace(command, changed_on=self._today(unit), seen_amount=None, refund_method=None)
            return save_enrolment(unit, rehearsed)

    def quote_new_member(self, command: AddMember) -> EnrolmentQuote:
        """Compute the amounts that adding a member would give, without saving."""
        with self._store.rehearse() as unit:
            today = self._today(unit)
            (party_id,) = insert_members(unit, [command], today)
            link_relatives(unit, party_id, command)
            year = command.season_year or load_period(unit.session, today).year
            return enrol_new_member(unit, party_id, year, command.amount)

    def save_enrolment(self, command: SaveEnrolment) -> EnrolmentQuote:
        """Enrol members, change their enrolments or save their choices, with any refund, and return the amounts.

        Raises ``ValidationError``, or ``UserError`` if the season is closed or the rate has no price.
        """
        with self._store.write() as unit:
            return save_enrolment(unit, command)

    def set_discount(self, command: SetDiscount) -> None:
        """Give members a discount, or remove theirs, without enrolling them. Raises like :meth:`save_enrolment`."""
        year = command.year
        if command.discount is not None and command.discount.year is not None:
            year = command.discount.year
        edit = EnrolmentEdit(discount=command.discount)
        self.save_enrolment(SaveEnrolment(party_ids=command.party_ids, year=year, edit=edit, is_choice_only=True))

    def activities(self, year: int | None = None) -> tuple[PricedActivity, ...]:
        """Load the activities offered in the season that starts in ``year``, with their prices."""
        with self._store.read() as unit:
            return load_activities(unit.session, year or load_period(unit.session, self._today(unit)).year)

    def save_activities(self, activities: Sequence[PricedActivity], year: int | None = None) -> None:
        """Replace the activities of the season that starts in ``year``; dues follow.

        Raises like :func:`write_activities`.
        """
        with self._store.write() as unit, following_prices(unit, year):
            season = load_season_to_price(unit, year)
            unit.label(N_("Activities of {year} saved"), year=season.label)
            write_activities(unit, activities, season.year, find_season_to_keep(unit, season))


def _choose_members(
    session: Session, terms: SeasonTerms, party_ids: Collection[int] | None
) -> list[tuple[SeasonTerms, set[int]]]:
    """List whom to enrol on which terms. A member's own rolling year may have begun in the previous season."""
    renewals = load_renewals(session, terms, party_ids)
    chosen_ids = set(renewals if party_ids is None else party_ids)
    earlier_ids = {party_id for party_id, due in renewals.items() if due.year < terms.year} & chosen_ids
    seasons = [(terms, chosen_ids - earlier_ids)]
    if earlier_ids:
        seasons.append((load_season_terms(session, terms.today, terms.year - 1), earlier_ids))
    return seasons


def _combine(plans: Sequence[EnrolmentPlan]) -> EnrolmentPlan:
    dues = tuple(due for plan in plans for due in plan.dues)
    free = tuple(due for plan in plans for due in plan.free)
    return replace(plans[0], dues=dues, free=free)
