"""Events on paper: the sheet that people sign at the door."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from secretariat.association.printing import letterhead
from secretariat.association.rows import AssociationSheet
from secretariat.base.formats import day_month, long_date, money, time_range, time_text
from secretariat.base.i18n import _, pgettext
from secretariat.documents.attendance_sheet import MOST_COLUMNS, AttendanceRow, AttendanceSheet
from secretariat.events.rows import EventRow, EventSheet, RegistrationRow
from secretariat.events.rows.order import family_first
from secretariat.events.rules import TAKES_A_PLACE
from secretariat.events.rules.half_days import Hours, day_count

# For those who come without having registered.
SPARE_LINES = 6
FIRST_PAGE = 11


def attendance_sheet(
    association: AssociationSheet, logo: bytes | None, sheet: EventSheet, half_days: Sequence[Hours] = ()
) -> AttendanceSheet:
    """Everybody who has a place, in order of family names, with the hour at which they came, then lines to fill in by
    hand (domain 10.3). Who leads signs for each of the ``half_days`` too."""
    event, signing = sheet.row, _columns_to_sign(sheet.row, half_days)
    hours = f"{time_text(event.starts_at.time())} – {time_text(event.ends_at.time())}"
    days = long_date(event.starts_on)
    if event.ends_on != event.starts_on:
        days = f"{days} – {long_date(event.ends_on)}"
    place = place_text(sheet)
    people = sorted((row for row in sheet.registrations if row.state in TAKES_A_PLACE), key=family_first)
    return AttendanceSheet(
        letterhead=letterhead(association, logo),
        title=_("Attendance sheet: {meeting}", meeting=event.title),
        facts=tuple(fact for fact in (f"{days}, {hours}", place) if fact),
        rows=tuple(
            _row(at, row, money(row.price, sheet.currency) if row.price else "", has_room=not signing)
            for at, row in enumerate(people, start=1)
        ),
        spare_line_count=max(SPARE_LINES, FIRST_PAGE - len(people)),
        totals=(
            (pgettext("events", "Registered"), str(len(people))),
            (pgettext("events", "Present"), str(event.counts.present or "")),
        ),
        headings=(_("Name and organisation"), "", _("Signature")),
        signing=signing,
        leader=_("Trainer") if half_days else "",
    )


def _row(at: int, row: RegistrationRow, price: str, *, has_room: bool) -> AttendanceRow:
    """A person, with what is paid at the door, and the hour of who was checked in where there is one place to sign."""
    arrival = time_text(row.arrived_at.time()) if row.arrived_at is not None and has_room else ""
    detail = " · ".join(filter(None, (row.organisation_name, price)))
    return AttendanceRow(number=str(at), name=row.name, detail=detail, note=arrival)


def _columns_to_sign(event: EventRow, half_days: Sequence[Hours]) -> tuple[str, ...]:
    """A column for each of several half-days, as funders ask; else for each day of an event of several."""
    if len(half_days) > 1:
        first = event.starts_on
        return tuple(f"{day_month(each.on(first))}\n{time_range(each.starts, each.ends)}" for each in half_days)
    days = [event.starts_on + timedelta(days=at) for at in range(day_count(event.starts_at, event.ends_at))]
    return tuple(day_month(day) for day in days) if 1 < len(days) <= MOST_COLUMNS else ()


def day_text(event: EventRow) -> str:
    """« le jeudi 14 janvier 2027 », « du jeudi 14 au … »."""
    if event.starts_on == event.ends_on:
        return _("on {day}", day=long_date(event.starts_on))
    return _("from {first} to {last}", first=long_date(event.starts_on), last=long_date(event.ends_on))


def when_text(event: EventRow) -> str:
    """« le jeudi 14 janvier 2027, de 8 h 30 à 10 h »."""
    starts, ends = time_text(event.starts_at.time()), time_text(event.ends_at.time())
    if event.starts_on == event.ends_on:
        return _("on {day}, from {start} to {end}", day=long_date(event.starts_on), start=starts, end=ends)
    return _(
        "from {first} at {start} to {last} at {end}",
        first=long_date(event.starts_on),
        last=long_date(event.ends_on),
        start=starts,
        end=ends,
    )


def place_text(sheet: EventSheet) -> str:
    """« Amphi Cassin, 2 allée des Tilleuls, 79000 Clairvent »."""
    town = f"{sheet.postcode} {sheet.row.city}".strip()
    return ", ".join(part for part in (sheet.row.place, sheet.address, town) if part)
