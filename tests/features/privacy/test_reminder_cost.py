"""Test that the yearly reminder of the home page does not slow down as registrations pile up."""

from __future__ import annotations

from datetime import UTC, date, datetime, time

from sqlalchemy import event

from secretariat.application import Application
from secretariat.features.events.commands.events import BulkEvent, BulkRegistration, EventFields
from secretariat.features.privacy.queries.reminders import load_privacy_reminders
from tests.helpers.services.tickets_sample import prepare_workshop


def test_the_count_of_expired_people_does_not_fetch_each_registration(app: Application) -> None:
    prepare_workshop(app)
    person = next(person for person in app.privacy.people() if person.active_role)
    registration = BulkRegistration(
        name=person.name, person_id=person.id, registered_at=datetime(2010, 1, 1, tzinfo=UTC)
    )
    fetched: list[object] = []

    def record_row(_cursor: object, row: object) -> object:
        fetched.append(row)
        return row

    def count_rows_after_attending(days: range) -> int:
        fields = (
            EventFields(
                title="Atelier", starts_on=date(2010, 3, day), starts=time(9), ends_on=date(2010, 3, day), ends=time(12)
            )
            for day in days
        )
        app.events.add_events_in_bulk([BulkEvent(details=details, registrations=(registration,)) for details in fields])
        fetched.clear()
        assert app.store.query(load_privacy_reminders, app.today).lapsed_count == 0
        return len(fetched)

    event.listen(
        app.store.engine, "checkout", lambda connection, *_more: setattr(connection, "row_factory", record_row)
    )
    assert 0 < count_rows_after_attending(range(1, 3)) == count_rows_after_attending(range(3, 30))
