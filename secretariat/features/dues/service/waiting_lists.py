"""Read and change the waiting lists of classes."""

from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_
from secretariat.features.association.base_service import BaseService
from secretariat.features.dues.models import WaitingPupil
from secretariat.features.dues.queries.class_places import (
    load_waiting_rows,
)
from secretariat.features.dues.queries.enrolment_form import load_season_offer
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.dues.rows.class_places import WaitingRow
from secretariat.features.dues.service.waiting_pupils import add_waits, end_wait
from secretariat.features.members.models import Activity, Party


class WaitingListActions(BaseService):
    """Keep the waiting lists of a season, given by its starting ``year``; None means the running one."""

    def waiting_pupils(self, year: int | None = None) -> tuple[WaitingRow, ...]:
        """Load who waits, class by class and in turn."""
        with self._store.read() as unit:
            return load_waiting_rows(unit.session, year or load_period(unit.session, self._today(unit)).year)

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
            end_wait(unit, wait)
