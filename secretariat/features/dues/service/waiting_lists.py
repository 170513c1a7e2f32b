"""Read and change the waiting lists of classes."""

from sqlalchemy import select

from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.dues.models import Enrolment, WaitingPupil
from secretariat.features.dues.queries.class_places import (
    load_class_places,
    load_waiting_newcomer_ids,
    load_waiting_rows,
)
from secretariat.features.dues.queries.classes import load_schedules
from secretariat.features.dues.queries.enrolment_form import load_season_offer
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.dues.rows.class_places import ClassPlaces, WaitingRow
from secretariat.features.dues.service.record_following import mark_followed
from secretariat.features.dues.service.waiting_pupils import add_waits
from secretariat.features.members.models import Activity, Party
from secretariat.features.members.mutations.dues_options import set_activities
from secretariat.features.members.queries.dues_options import load_taken_activities


class WaitingListActions(BaseService):
    """Keep the waiting lists of a season, given by its starting ``year``; None means the running one."""

    def waiting_pupils(self, year: int | None = None) -> tuple[WaitingRow, ...]:
        """Load who waits, class by class and in turn."""
        with self._store.read() as unit:
            return load_waiting_rows(unit.session, year or load_period(unit.session, self._today(unit)).year)

    def awaited_places(self) -> list[ClassPlaces]:
        """Load the classes of this season and the next that have not ended, have a free place and are waited for."""
        with self._store.read() as unit:
            session = unit.session
            today = self._today(unit)
            years = session.scalars(select(WaitingPupil.year).distinct().order_by(WaitingPupil.year)).all()

            classes = []
            for year in (year for year in years if year >= load_period(session, today).year):
                schedules = load_schedules(session, year)
                ended_ids = {id_ for id_, schedule in schedules.items() if (schedule.ends_on or today) < today}
                activity_ids = {row.activity_id for row in load_waiting_rows(session, year)} - ended_ids
                classes += load_class_places(session, today, year, activity_ids)
            return [places for places in classes if places.has_free_place]

    def add_to_waiting_list(self, party_id: int, activity_id: int, year: int | None = None) -> None:
        """Put a member at the end of a class's list. Raises ``UserError`` if she takes it, or cannot take it."""
        with self._store.write() as unit:
            today = self._today(unit)
            year = year or load_period(unit.session, today).year
            name = unit.get(Party, party_id).name
            offer = load_season_offer(unit.session, today, [party_id], year)
            if activity_id not in offer.activity_prices or unit.get(Activity, activity_id).is_supplement:
                raise NotFoundError(N_("Something that you chose no longer exists. Check your choices."))
            if party_id in offer.enrolled_ids and activity_id in offer.choices[party_id].activity_ids:
                raise UserError(N_("{name} already takes this class."), name=name)
            if party_id not in offer.enrolled_ids | offer.enrollable_ids:
                raise UserError(N_("{name} cannot be enrolled for {year}."), name=name, year=offer.period.label)

            unit.label(N_("Waiting list changed"))
            add_waits(unit, year, {party_id: [activity_id]}, today)

    def remove_from_waiting_list(self, wait_id: int) -> None:
        """Take somebody off a class's list. A newcomer who waits for nothing else is archived."""
        with self._store.write() as unit:
            wait = unit.get(WaitingPupil, wait_id)
            party = unit.get(Party, wait.party_id)
            class_name = unit.get(Activity, wait.activity_id).name
            unit.label(N_("{name} taken off the waiting list of “{activity}”"), name=party.name, activity=class_name)
            _forget_choice(unit, wait)
            unit.delete(wait)

            others = select(WaitingPupil.id).where(WaitingPupil.party_id == party.id, WaitingPupil.year >= wait.year)
            if load_waiting_newcomer_ids(unit.session, [party.id]) and unit.session.scalar(others.limit(1)) is None:
                party.is_archived = True
                party.archived_on = self._today(unit)
                unit.notices.append(_("The record is archived, since this person is not a member."))


def _forget_choice(unit: WriteUnit, wait: WaitingPupil) -> None:
    """Take the class off the record of somebody who only waited, or her renewal would propose it."""
    enrolments = select(Enrolment.id).where(Enrolment.party_id == wait.party_id, Enrolment.year >= wait.year)
    if unit.session.scalar(enrolments.limit(1)) is None:
        activity_ids = load_taken_activities(unit.session, wait.party_id).get(wait.party_id, {}).keys()
        set_activities(unit, wait.party_id, activity_ids - {wait.activity_id})
        mark_followed(unit)
