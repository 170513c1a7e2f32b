"""Format the dates and the venue of an event for its documents."""

from __future__ import annotations

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import (
    format_long_date,
    format_money,
    format_time,
)
from secretariat.features.events.rows.events import EventDetail, EventRow, RegistrationRow


def format_event_dates(event: EventRow) -> str:
    """Format an event's date or date range, such as « le jeudi 14 janvier 2027 »."""
    if event.starts_on == event.ends_on:
        return _("on {day}", day=format_long_date(event.starts_on))
    return _("from {first} to {last}", first=format_long_date(event.starts_on), last=format_long_date(event.ends_on))


def format_event_schedule(event: EventRow) -> str:
    """Format an event's dates and times, such as « le jeudi 14 janvier 2027, de 8 h 30 à 10 h »."""
    starts = format_time(event.starts_at.time())
    ends = format_time(event.ends_at.time())
    if event.starts_on == event.ends_on:
        return _("on {day}, from {start} to {end}", day=format_long_date(event.starts_on), start=starts, end=ends)
    return _(
        "from {first} at {start} to {last} at {end}",
        first=format_long_date(event.starts_on),
        last=format_long_date(event.ends_on),
        start=starts,
        end=ends,
    )


def format_event_venue(detail: EventDetail) -> str:
    """Format an event's venue and address on one line."""
    town = f"{detail.postcode} {detail.row.city}".strip()
    return ", ".join(part for part in (detail.row.place, detail.address, town) if part)


def format_event_prices(detail: EventDetail) -> str:
    """Format the prices per person of members, guests and each ticket type; empty if the event is free."""
    member = format_money(detail.member_price, detail.currency)
    guest = format_money(detail.guest_price, detail.currency)

    prices = []
    if detail.guest_price and member == guest:
        prices.append(member)
    elif detail.guest_price:
        prices.append(_("{price} for members", price=member) if detail.member_price else _("free for members"))
        prices.append(_("{price} for guests", price=guest))
    elif detail.member_price:
        prices.append(_("{price} for members", price=member))

    prices += [
        f"{format_money(ticket_type.price, detail.currency)} ({ticket_type.name})"
        for ticket_type in detail.prices.ticket_types
    ]
    return ", ".join(prices)


def format_place_payment(row: RegistrationRow, currency: str) -> str:
    """Say « payé » or « 18,00 € à payer » of a place; nothing if it is free. A held cheque counts as paid."""
    if row.uncovered > 0:
        return _("{amount} to pay", amount=format_money(row.uncovered, currency))
    return pgettext("place", "paid") if row.paid or row.held else ""
