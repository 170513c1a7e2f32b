"""Build the column values of the registrations and payments that a participant import inserts in bulk."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from secretariat.core.text_normalization import name_key
from secretariat.features.dues.rules import PaymentMethod
from secretariat.features.events.commands import BulkEvent
from secretariat.features.events.models import Registration


def build_registration_values(event_id: int, bulk: BulkEvent, event: dict[str, Any]) -> list[dict[str, Any]]:
    """Build the column values of imported registrations; directory parties pay the member price."""
    return [
        {
            **Registration.column_values(row),
            "event_id": event_id,
            "folded_name": name_key(row.name),
            "price": event["member_price"] if row.organisation_id or row.person_id else event["guest_price"],
        }
        for row in bulk.registrations
    ]


def build_payment_values(events: Sequence[BulkEvent], people: Sequence[dict[str, Any]]) -> list[dict[str, Any]]:
    """Build the column values of the payments of imported registrations.

    ``people`` holds the inserted registration rows, in the same order as in ``events``.
    """
    return [
        {
            "registration_id": row["id"],
            "amount": row["price"],
            "paid_on": imported.paid_on,
            "method": PaymentMethod.CARD,
        }
        for imported, row in zip(
            (registration for bulk in events for registration in bulk.registrations), people, strict=True
        )
        if imported.paid_on is not None and row["price"]
    ]
