"""Format the sentences about tickets that several screens and commands share."""

from __future__ import annotations

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_long_date, format_money
from secretariat.features.events.rows.events import RegistrationBalanceRow
from secretariat.features.events.rows.participant_import import ParticipantImportDetail
from secretariat.features.events.rules.participant_import.plan_types import ParticipantImportPlan
from secretariat.importing.left_out import format_left_out


def format_ticket_balance(registration: RegistrationBalanceRow) -> str:
    """Format the amount owed or to refund on a registration, naming the person and the event."""
    values = {
        "amount": format_money(abs(registration.left), registration.currency),
        "name": registration.name,
        "title": registration.title,
    }
    if registration.left > 0:
        return _("{name} owes {amount} for “{title}”", **values)
    return _("{amount} to refund to {name} for “{title}”", **values)


def format_import_warnings(preview: ParticipantImportDetail) -> str:
    """Return what the user should check before importing a participant list; empty if nothing."""
    full = ""
    capacity = preview.event.capacity
    if capacity is not None and preview.after.places > max(capacity, preview.before.places):
        full = _(
            "This list exceeds the number of places: {count} registered for {capacity}.",
            count=preview.after.places,
            capacity=capacity,
        )
    return f"{format_wrong_event_warning(preview)} {full}".strip()


def format_import_totals(preview: ParticipantImportDetail) -> str:
    """Format what the event has once a participant list is imported; empty if no money is involved."""
    places, asked, received = preview.after
    if not (asked or received):
        return ""
    return ngettext(
        "With this list: {count} place, {asked} asked, {received} received",
        "With this list: {count} places, {asked} asked, {received} received",
        places,
        asked=format_money(asked, preview.currency),
        received=format_money(received, preview.currency),
    )


def format_import_losses(plan: ParticipantImportPlan, currency: str, *, is_complete: bool = False) -> list[str]:
    """Return the sentences that name the sums and the places of a list that are not imported."""
    texts = format_left_out(plan.left_out, currency, is_complete=is_complete)
    if count := plan.nameless_places:
        texts.append(
            ngettext(
                "{count} place has no name and is not imported.",
                "{count} places have no name and are not imported.",
                count,
            )
        )
    return texts


def format_wrong_event_warning(preview: ParticipantImportDetail) -> str:
    """Return a warning if an imported participant list seems to be for another event; else empty."""
    if preview.elsewhere:
        return _(
            "Some of these tickets are already recorded for “{title}”. Check the event, or the payments will be "
            "counted twice.",
            title=preview.elsewhere,
        )
    if preview.named_event:
        return _(
            "This file seems to be for “{title}”, on {day}. Did you choose the right event?",
            title=preview.named_event.title,
            day=format_long_date(preview.named_event.starts_on),
        )
    return ""
