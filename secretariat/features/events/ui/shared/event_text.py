"""Format events and their participants for the events page, in the user's language."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from decimal import Decimal
from functools import partial

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import join_details
from secretariat.core.money import get_currency
from secretariat.core.text_normalization import matches_search_key, search_key
from secretariat.core.tones import Tone
from secretariat.features.events.rows.events import EventDetail, EventRow, RegistrationRow
from secretariat.features.events.rules.events import (
    CLUB_KINDS,
    EventGroup,
    EventKind,
    EventMode,
    EventStatus,
    RegistrationState,
)
from secretariat.features.ledger.rules.invoice_tax import format_price
from secretariat.ui.indicator_painting import PillSpec

ASSEMBLY = "assembly"
# An event that lasts this many hours is shown as all-day, without a start time.
WHOLE_DAY_HOURS = 7
_MAX_PILL_LENGTH = 18

MODES = {
    EventMode.ON_SITE: N_("On site"),
    EventMode.REMOTE: N_("Remote"),
    EventMode.HYBRID: N_("On site and remote"),
}
GROUP_TONES: dict[str, Tone] = {
    EventGroup.GATHERING: "info",
    EventGroup.CLUB: "ok",
    EventGroup.TRAINING: "warn",
    EventGroup.BODY: "plum",
    ASSEMBLY: "accent",
}


def format_kind_label(row: EventRow, *, has_families: bool) -> str:
    """Return an event's pill text: a club's kind, a custom kind if short enough, otherwise its family."""
    is_named = row.kind in CLUB_KINDS or (row.kind_id is not None and len(row.kind_name) <= _MAX_PILL_LENGTH)
    return row.kind_name if is_named or not has_families else format_group_label(row.group)


def format_group_label(group: str) -> str:
    """Return the singular label of an event family, such as « Rencontre »."""
    groups: dict[str, str] = {
        EventGroup.GATHERING: pgettext("event", "Gathering"),
        EventGroup.CLUB: pgettext("event", "Club"),
        EventGroup.TRAINING: pgettext("event", "Training"),
        EventGroup.BODY: _("Meeting"),
        ASSEMBLY: pgettext("event", "Assembly"),
    }
    return groups[group]


def list_group_filters() -> tuple[tuple[str, str], ...]:
    """Return (key, plural label) for each event family that can be filtered on."""
    return (
        (EventGroup.GATHERING, pgettext("events", "Gatherings")),
        (EventGroup.TRAINING, pgettext("events", "Courses")),
        (EventGroup.CLUB, pgettext("events", "Clubs")),
        (EventGroup.BODY, pgettext("events", "Meetings")),
    )


def list_legend_items() -> tuple[tuple[str, str], ...]:
    """Return (family key, label) for each entry of the month's colour legend."""
    return (
        (EventGroup.GATHERING, pgettext("events", "Gatherings")),
        (EventGroup.CLUB, pgettext("events", "Clubs and visits")),
        (EventGroup.TRAINING, pgettext("events", "Courses")),
        (EventGroup.BODY, pgettext("events", "Meetings")),
        (ASSEMBLY, pgettext("event", "Assembly")),
    )


def build_event_status_pill(status: EventStatus) -> PillSpec:
    """Return the text, colour and sign that display an event status."""
    states: dict[EventStatus, tuple[str, Tone, str]] = {
        EventStatus.DRAFT: (pgettext("event", "To prepare"), "neutral", "none"),
        EventStatus.OPEN: (pgettext("event", "Open"), "ok", "done"),
        EventStatus.FULL: (pgettext("event", "Full"), "warn", "part"),
        EventStatus.CLOSED: (pgettext("event", "Closed"), "neutral", "none"),
        EventStatus.RUNNING: (pgettext("event", "In progress"), "warn", "part"),
        EventStatus.HELD: (pgettext("event", "Held"), "ok", "done"),
        EventStatus.POSTPONED: (pgettext("event", "Postponed"), "warn", "act"),
        EventStatus.CANCELLED: (pgettext("event", "Cancelled"), "bad", "none"),
    }
    text, tone, sign = states[status]
    return PillSpec(text=text, tone=tone, sign=sign)


def has_hour(starts_at: datetime, ends_at: datetime) -> bool:
    """Return whether an entry has a time of day; a meeting without one ends when it starts."""
    return starts_at != ends_at


def is_whole_day(starts_at: datetime, ends_at: datetime) -> bool:
    """Return whether an event lasts at least ``WHOLE_DAY_HOURS``."""
    return (ends_at - starts_at).total_seconds() >= WHOLE_DAY_HOURS * 3600


def compute_last_date(starts_at: datetime, ends_at: datetime) -> date:
    """Return an event's last date; ending at midnight does not count as the next day."""
    return max(starts_at.date(), (ends_at - timedelta(seconds=1)).date())


def format_short_day(day: date) -> str:
    """Format a date as an abbreviated weekday and day number, such as « mar. 1er »."""
    day_number, _space, _rest = locale_formatting.format_date(day).partition(" ")
    return f"{locale_formatting.format_weekday(day)[:3]}. {day_number}"


def format_short_schedule(starts_at: datetime, ends_at: datetime) -> str:
    """Format an event's dates briefly, such as « mar. 1er · 8 h 30 » or « mar. 9 – jeu. 11 »."""
    last_on = compute_last_date(starts_at, ends_at)
    if last_on != starts_at.date():
        return f"{format_short_day(starts_at.date())} – {format_short_day(last_on)}"
    if not has_hour(starts_at, ends_at):
        return format_short_day(starts_at.date())
    hour = _("day") if is_whole_day(starts_at, ends_at) else locale_formatting.format_time(starts_at.time())
    return f"{format_short_day(starts_at.date())} · {hour}"


def format_long_schedule(starts_at: datetime, ends_at: datetime) -> str:
    """Format an event's dates and hours in full, such as « mardi 1er juin 2027, 8 h 30 – 10 h »."""
    if not has_hour(starts_at, ends_at):
        return locale_formatting.format_long_date(starts_at.date())
    first = locale_formatting.format_time(starts_at.time())
    last = locale_formatting.format_time(ends_at.time())
    start = f"{locale_formatting.format_long_date(starts_at.date())}, {first}"
    if starts_at.date() == ends_at.date():
        return f"{start} – {last}"
    return f"{start} – {locale_formatting.format_long_date(ends_at.date())}, {last}"


def format_venue(detail: EventDetail) -> str:
    """Format an event's venue, address and capacity, such as « Salle Lavande, Clairvent · 60 places »."""
    row = detail.row
    town = " ".join(part for part in (detail.postcode if detail.address else "", row.city) if part)
    venue = ", ".join(part for part in (row.place, detail.address, town) if part)
    if row.mode is EventMode.REMOTE and not venue:
        venue = _("Video conference")
    places = "" if row.capacity is None else ngettext("{count} place", "{count} places", row.capacity)
    return join_details(venue, places)


def format_prices(detail: EventDetail) -> str:
    """Format an event's prices, its income, then its expenses and result, on a line each; empty if it has no money."""
    lines = (_format_rates(detail), _format_income(detail), _format_spending(detail))
    return "\n".join(filter(None, lines))


def _format_rates(detail: EventDetail) -> str:
    if not (detail.member_price or detail.guest_price):
        return ""
    member = format_price(detail.member_price, detail.taxation, get_currency(detail.currency))
    guest = format_price(detail.guest_price, detail.taxation, get_currency(detail.currency))
    return member if member == guest else _("{member} for members, {guest} for guests", member=member, guest=guest)


def _format_income(detail: EventDetail) -> str:
    to_refund = -sum((row.left for row in detail.registrations if row.left < 0), Decimal(0))
    totals = (
        (_("{amount} received"), detail.money.received),
        (_("{amount} to receive"), detail.money.owed),
        (_("{amount} to refund"), to_refund),
    )
    format_amount = partial(locale_formatting.format_money, currency=detail.currency)
    return " · ".join(template.format(amount=format_amount(total)) for template, total in totals if total)


def _format_spending(detail: EventDetail) -> str:
    money = detail.money
    if not (money.spent or money.payable):
        return ""

    if money.owed or money.payable:
        template = _("spent {spent} · result so far {result} · expected result {expected}")
    else:
        template = _("spent {spent} · result {result}")
    cash = money.received - money.spent
    format_amount = partial(locale_formatting.format_money, currency=detail.currency)
    return template.format(
        spent=format_amount(money.spent),
        result=format_amount(cash - money.received_tax),
        expected=format_amount(cash + money.owed - money.payable - money.expected_tax),
    )


def format_participant_subtitle(row: RegistrationRow, detail: EventDetail) -> str:
    """Format a participant's organisation and payment, such as « Quai Libre · payé 45,00 € ».

    An amount due comes first so that it is never cut off.
    """
    where = format_affiliation(row.organisation_name, is_member=bool(row.member_number))
    if row.uncovered:
        template = _("{amount} to pay") if row.left > 0 else _("{amount} to refund")
        amount = locale_formatting.format_money(abs(row.uncovered), detail.currency)
        return f"{template.format(amount=amount)} · {where}"
    if row.held:
        return f"{where} · " + _("Deferred cheques")
    if row.paid:
        return f"{where} · " + _("paid {amount}", amount=locale_formatting.format_money(row.paid, detail.currency))
    return f"{where} · {locale_formatting.format_money(row.price, detail.currency)}" if row.price else where


def format_question_with_answer(option: tuple[str, str]) -> str:
    """Format a (question, answer) pair, such as « Repas : végétarien »."""
    question, answer = option
    return _("{question}: {answers}", question=question, answers=answer)


def format_event_subtitle(row: EventRow) -> str:
    """Return the text below an event's title: its host, places left, club or kind."""
    if row.host:
        return _("Led by {name}", name=row.host)

    # The places left are mentioned from the last quarter of the capacity on.
    free = row.free_count
    few_places = max(1, (row.capacity or 0) // 4)
    if free and free <= few_places and row.status is EventStatus.OPEN:
        return ngettext("{count} place left", "{count} places left", free)
    if row.committee and not matches_search_key(row.committee, search_key(row.title)):
        return row.committee
    is_plain = row.kind in CLUB_KINDS or (row.kind is EventKind.OTHER and row.kind_id is None)
    return "" if is_plain else row.kind_name


def format_registered_count(row: EventRow) -> str:
    """Format an event's registration count, excused people included.

    Gives « 9 / 12 » with a capacity; without one, « 22 », or an empty string for zero.
    """
    if row.capacity is not None:
        return f"{row.counts.registered} / {row.capacity}"
    return str(row.counts.registered or "")


def format_registration_state(row: RegistrationRow, is_over: bool) -> str:
    """Return a participant's arrival time, or a gendered state such as « attendue » or « excusé »."""
    if row.state is RegistrationState.PRESENT:
        return locale_formatting.format_time(row.arrived_at.time()) if row.arrived_at else _("here")
    state = row.state
    if state is RegistrationState.CANCELLED:
        return pgettext("she", "withdrawn") if row.is_feminine else pgettext("he", "withdrawn")

    if state in (RegistrationState.REGISTERED, RegistrationState.CONFIRMED):
        state = RegistrationState.ABSENT if is_over else RegistrationState.REGISTERED
    if row.is_feminine:
        return {
            RegistrationState.REGISTERED: pgettext("she", "expected"),
            RegistrationState.WAITING: pgettext("she", "waiting"),
            RegistrationState.EXCUSED: pgettext("she", "excused"),
            RegistrationState.ABSENT: pgettext("she", "absent"),
        }.get(state, "")
    return {
        RegistrationState.REGISTERED: pgettext("he", "expected"),
        RegistrationState.WAITING: pgettext("he", "waiting"),
        RegistrationState.EXCUSED: pgettext("he", "excused"),
        RegistrationState.ABSENT: pgettext("he", "absent"),
    }.get(state, "")


def format_affiliation(organisation_name: str, *, is_member: bool) -> str:
    """Return a participant's organisation, or « Adhérent » or « Invité » if there is none."""
    return organisation_name or (_("Member") if is_member else _("Guest"))
