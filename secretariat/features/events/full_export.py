"""Add the events and their attendance to the full export."""

from collections import defaultdict
from datetime import timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date, format_time
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.events import FEATURE
from secretariat.features.events.documents.event_phrases import format_event_venue
from secretariat.features.events.models import Event, HalfDay, HalfDayAttendance
from secretariat.features.events.queries.events import load_all_event_details
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.events.rules.events import EventState

_UNUSUAL_STATES = {
    EventState.DRAFT: N_("Draft"),
    EventState.POSTPONED: N_("Postponed"),
    EventState.CANCELLED: N_("Called off"),
}


@FULL_EXPORT.implement(FEATURE)
def _export_events(archive: ExportArchive) -> None:
    archive.report_progress(_("Events"))
    events = {event.row.id: event for event in load_all_event_details(archive.session, now=archive.now)}

    # An event's hours are those of its own time zone.
    archive.add_rows(
        (_("Events"), _("Events")),
        events.values(),
        {
            N_("Start"): lambda event: event.row.starts_at.replace(tzinfo=None),
            N_("End"): lambda event: event.row.ends_at.replace(tzinfo=None),
            N_("Event"): lambda event: event.row.title,
            N_("Type"): lambda event: event.row.kind_name,
            N_("State"): lambda event: _format_state(event.row.state),
            N_("Place"): format_event_venue,
            N_("Activity"): lambda event: event.activity,
            N_("Number registered"): lambda event: event.row.counts.registered,
            N_("Number present"): lambda event: event.row.attendance,
            N_("Member price"): lambda event: event.member_price,
            N_("Guest price"): lambda event: event.guest_price,
            N_("Received"): lambda event: event.money.received,
            N_("Expenses"): lambda event: event.money.spent,
            N_("Description"): lambda event: event.description,
        },
    )

    half_days = _load_signed_half_days(archive.session)
    archive.add_rows(
        (_("Events"), _("Registrations and attendance")),
        [row for event in events.values() for row in event.registrations],
        {
            N_("Date"): lambda row: events[row.event_id].row.starts_on,
            N_("Event"): lambda row: events[row.event_id].row.title,
            N_("Name"): lambda row: row.name,
            N_("Member number"): lambda row: row.member_number,
            N_("Organisation"): lambda row: row.organisation_name,
            N_("E-mail"): lambda row: row.email,
            N_("State"): lambda row: row.state,
            N_("Half-days attended"): lambda row: ", ".join(half_days.get(row.id, ())),
            N_("Rate"): lambda row: row.ticket_type,
            N_("Options"): _format_options,
            N_("Price"): lambda row: row.price,
            N_("Paid"): lambda row: row.paid,
            N_("Left to pay"): lambda row: row.left,
            N_("Note"): lambda row: row.note,
        },
    )


def _format_options(row: RegistrationRow) -> str:
    return "\n".join(_("{name}: {value}", name=name, value=value) for name, value in row.options)


def _format_state(state: EventState) -> str:
    return _(_UNUSUAL_STATES[state]) if state in _UNUSUAL_STATES else ""


def _load_signed_half_days(session: Session) -> dict[int, list[str]]:
    """Load by registration id the date and starting time of each half-day attended."""
    query = (
        select(HalfDayAttendance.registration_id, HalfDay, Event)
        .select_from(HalfDayAttendance)
        .join(HalfDay)
        .join(Event)
    )

    signed = defaultdict(list)
    for registration_id, half_day, event in session.execute(query.order_by(HalfDay.days_after, HalfDay.starts)):
        day = event.first_day + timedelta(days=half_day.days_after)
        signed[registration_id].append(f"{format_short_date(day)} {format_time(half_day.starts)}")
    return signed
