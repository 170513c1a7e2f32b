"""Renew members, change one season's enrolment, and price activities."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, for_screen
from secretariat.core.questions import answering
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.queries import has_automatic_dues
from secretariat.features.association.rules.statutory_dates import MembershipPeriod
from secretariat.features.dues.commands import MergeActivities, SaveEnrolment
from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.queries.campaigns import load_campaign_rows
from secretariat.features.dues.queries.class_pupils import load_season_pupils
from secretariat.features.dues.queries.due_balances import load_due_rows
from secretariat.features.dues.queries.enrolment_form import load_enrolment_draft, load_renewal_draft
from secretariat.features.dues.queries.rates import load_activities
from secretariat.features.dues.queries.season_periods import find_open_next_season, load_period, load_season
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.enrolment_form import EnrolmentDraft, EnrolmentQuote
from secretariat.features.dues.rows.enrolment_plans import EnrolmentPlan
from secretariat.features.dues.rules.class_changes import LoweringChoice
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.service.activities import write_activities
from secretariat.features.dues.service.activity_merging import merge_activities
from secretariat.features.dues.service.class_schedules import mark_class_stopped
from secretariat.features.dues.service.credit_use import offer_credits_to_relatives
from secretariat.features.dues.service.enrolment_saving import save_enrolment
from secretariat.features.dues.service.freed_money_quotes import PaymentsSnapshot
from secretariat.features.dues.service.full_classes import ask_wait_plan
from secretariat.features.dues.service.new_member_enrolment import enrol_new_member
from secretariat.features.dues.service.price_following import following_prices
from secretariat.features.dues.service.rates import find_season_to_keep, load_season_to_price
from secretariat.features.dues.service.renewals import renew_members
from secretariat.features.dues.service.waiting_pupils import add_waits, offer_to_empty_lists
from secretariat.features.members.commands import AddMember
from secretariat.features.members.models import Activity, Party
from secretariat.features.members.mutations.bulk_insert import insert_members
from secretariat.features.members.mutations.family_ties import link_relatives


class EnrolmentActions(BaseService):
    """Enrol members for a season, given by its starting ``year``; None means the running one."""

    def next_season(self) -> MembershipPeriod | None:
        """Load the next season if the user has opened it, else None."""
        with self._store.read() as unit:
            return find_open_next_season(unit.session, self._today(unit))

    def enrol(
        self,
        party_ids: Collection[int] | None = None,
        year: int | None = None,
        *,
        with_household: bool = True,
        on: date | None = None,
    ) -> EnrolmentPlan:
        """Enrol members as :func:`renew_members` does; ``with_household`` adds those who share their household rate."""
        with self._store.write() as unit:
            plan = renew_members(unit, party_ids, year, on, with_household=with_household)
            offer_credits_to_relatives(unit, plan.party_ids)
            return for_screen(plan)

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

    def enrolment_draft(
        self, party_ids: Sequence[int] = (), year: int | None = None, *, is_year_chosen: bool = False
    ) -> EnrolmentDraft:
        """Load what the form of an enrolment starts from; without ``party_ids``, for a new member.

        ``year`` is the starting year of the season on screen. Unless ``is_year_chosen``, the form may ask for another.
        """
        with self._store.read() as unit:
            return load_enrolment_draft(unit.session, self._today(unit), party_ids, year, is_year_chosen=is_year_chosen)

    def renewal_draft(self, party_ids: Sequence[int], year: int | None = None) -> EnrolmentDraft:
        """Load the form that renews members, as :func:`load_renewal_draft` does."""
        with self._store.read() as unit:
            return load_renewal_draft(unit.session, self._today(unit), party_ids, year)

    @contextmanager
    def _rehearse(self) -> Iterator[WriteUnit]:
        """Open a unit that is rolled back. Its questions wait for the real action, and take the likelier answer."""
        with answering(lambda question: question.highlights_alternative), self._store.rehearse() as unit:
            yield unit

    def quote_enrolment(self, command: SaveEnrolment) -> EnrolmentQuote:
        """Compute the amounts that :meth:`save_enrolment` would give, without saving. Answers may be missing."""
        with self._rehearse() as unit:
            snapshot = PaymentsSnapshot(unit, command.year, command.party_ids)
            # The form offers the refund from this quote, which therefore cannot depend on it.
            unrefunded = replace(command, seen_amount=None, refund_method=None, refunded_on=None)
            if LoweringChoice.WEEKS in command.lowerings.values():
                unrefunded = replace(unrefunded, changed_on=command.changed_on or command.refunded_on)
            quote = save_enrolment(unit, unrefunded, {}, is_draft=True)
            freed = snapshot.trace_freed_money(self._store.pipeline, lambda: _offer_credits(unit, command, quote))
            return replace(quote, freed=freed)

    def quote_new_member(self, command: AddMember) -> EnrolmentQuote:
        """Compute the amounts that adding a member would give, without saving."""
        with self._rehearse() as unit:
            today = self._today(unit)
            (party_id,) = insert_members(unit, [command], today)
            link_relatives(unit, party_id, command)
            year = command.season_year or load_period(unit.session, today).year
            snapshot = PaymentsSnapshot(unit, year, [party_id])
            quote = enrol_new_member(unit, party_id, year, command.amount)
            return replace(quote, freed=snapshot.trace_freed_money(self._store.pipeline))

    def save_enrolment(self, command: SaveEnrolment) -> EnrolmentQuote:
        """Enrol members, change their enrolments or save their choices, with any refund, and return the amounts.

        The user is asked about full classes. Raises ``ValidationError``, or ``UserError`` if the season is closed or
        the rate has no price.
        """
        with self._store.read() as reading:
            today = self._today(reading)
            plan = ask_wait_plan(reading.session, today, command)

        refundable: Mapping[int, Decimal] = {}
        if plan.enrolment is not None and command.refund_method is not None:
            refundable = self.quote_enrolment(plan.enrolment).freed.refundable

        with self._store.write() as unit:
            quote = EnrolmentQuote()
            if plan.choices is not None:
                save_enrolment(unit, plan.choices, {})
            if plan.enrolment is not None:
                quote = save_enrolment(unit, plan.enrolment, refundable)
                _offer_credits(unit, plan.enrolment, quote)
                offer_to_empty_lists(unit, command.year, plan.enrolment.edits.values())
            if command.closed_id is not None and not command.is_mistake:
                stopped_on = command.changed_on or command.refunded_on or today
                mark_class_stopped(unit, command.closed_id, command.year, stopped_on)
            if plan.waits:
                add_waits(unit, command.year, plan.waits, min(command.changed_on or today, today))
                if quote.after == quote.before:
                    unit.label(N_("Waiting list changed"))
            return quote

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

    def list_takers(self, activity_id: int, year: int) -> tuple[int, ...]:
        """Load the party ids of the members who take an activity in a season. Raises ``UserError`` if there is none."""
        with self._store.read() as unit:
            pupils = load_season_pupils(unit.session, self._today(unit), year).get(activity_id)
            if pupils is None or not pupils.enrolled_ids:
                raise UserError(N_("Nobody is enrolled for “{name}”."), name=unit.get(Activity, activity_id).name)
            return tuple(sorted(pupils.enrolled_ids))

    def merge_activities(self, command: MergeActivities) -> None:
        """Merge two activities, as :func:`merge_activities` does."""
        with self._store.write() as unit:
            absorbed = unit.get(Activity, command.absorbed_id)
            kept = unit.get(Activity, command.kept_id)
            season = load_season(unit.session, command.year)
            label = N_("“{absorbed}” merged into “{kept}” from {year} on")
            unit.label(label, absorbed=absorbed.name, kept=kept.name, year=season.label)
            merge_activities(unit, absorbed, kept, command.year)


def _offer_credits(unit: WriteUnit, command: SaveEnrolment, quote: EnrolmentQuote) -> None:
    if quote.after != quote.before:
        offer_credits_to_relatives(unit, command.party_ids)
