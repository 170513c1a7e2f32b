"""Convert what is entered about an event, or imported with it, to column values."""

from __future__ import annotations

from datetime import datetime
from decimal import Decimal
from typing import Any

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.money import check_amount, get_currency
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.events.commands.events import (
    BulkEvent,
    EventFields,
)
from secretariat.features.events.models import (
    CustomEventKind,
    Event,
)
from secretariat.features.events.rules.events import (
    DEFAULT_KIND_BY_GROUP,
    EventKind,
    NonexistentTimeError,
    local_time_to_utc,
)
from secretariat.features.events.rules.place_holders import build_holder_values
from secretariat.features.members.models import Activity


def build_registration_values(event_id: int, bulk: BulkEvent, event: dict[str, Any]) -> list[dict[str, Any]]:
    """Build the column values of imported registrations; directory parties pay the member price."""
    return [
        {
            "person_id": row.person_id,
            "organisation_id": row.organisation_id,
            **build_holder_values(row.name, row.organisation_name, row.email),
            "state": row.state,
            "registered_at": row.registered_at,
            "arrived_at": row.arrived_at,
            "is_walk_in": row.is_walk_in,
            "options": row.options,
            "event_id": event_id,
            "price": event["member_price"] if row.organisation_id or row.person_id else event["guest_price"],
        }
        for row in bulk.registrations
    ]


def resolve_built_in_kind(unit: WriteUnit, kind: EventKind, kind_id: int | None) -> EventKind:
    """Return ``kind``, or the built-in kind for the family of a custom one. Raises ``NotFoundError``."""
    return kind if kind_id is None else DEFAULT_KIND_BY_GROUP[unit.get(CustomEventKind, kind_id).event_group]


def apply_event_details(unit: WriteUnit, event: Event, details: EventFields, zone: str, currency_code: str) -> None:
    for name, value in build_event_values(unit, details, zone, currency_code).items():
        setattr(event, name, value)


def build_event_values(unit: WriteUnit, details: EventFields, zone: str, currency_code: str) -> dict[str, Any]:
    """Convert entered details to column values. Raises ``ValidationError`` for a bad time or amount."""
    errors: dict[str, UserError] = {}
    utc_times: dict[str, datetime] = {}
    for field, on, local_time in (
        ("starts", details.starts_on, details.starts),
        ("ends", details.ends_on, details.ends),
    ):
        try:
            utc_times[field] = local_time_to_utc(on, local_time, zone)
        except NonexistentTimeError as error:
            errors[field] = error

    prices: dict[str, Decimal] = {}
    for field, amount in (("member_price", details.member_price), ("guest_price", details.guest_price)):
        try:
            prices[field] = check_amount(amount, get_currency(currency_code))
        except UserError as error:
            errors[field] = error
    if errors:
        raise ValidationError(errors)

    if details.activity_id is not None:
        unit.get(Activity, details.activity_id)  # a colleague may have deleted it

    return {
        "title": collapse_spaces(details.title),
        "kind": resolve_built_in_kind(unit, details.kind, details.kind_id),
        "starts_at": utc_times["starts"],
        "ends_at": utc_times["ends"],
        "mode": details.mode,
        "place": collapse_spaces(details.place),
        "address": collapse_spaces(details.address),
        "postcode": collapse_spaces(details.postcode),
        "city": collapse_spaces(details.city),
        "link": collapse_spaces(details.link),
        "host": collapse_spaces(details.host),
        "capacity": details.capacity,
        "attendance_total": details.attendance_total,
        "member_price": prices["member_price"],
        "guest_price": prices["guest_price"],
        "taxation": details.taxation,
        "description": details.description.strip(),
        "kind_id": details.kind_id,
        "committee_id": details.committee_id,
        "activity_id": details.activity_id,
    }
