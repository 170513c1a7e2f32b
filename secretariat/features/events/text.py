"""Format the sentences about tickets that several screens and commands share."""

from __future__ import annotations

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_long_date, format_money
from secretariat.features.events.rows.events import RegistrationBalanceRow
from secretariat.features.events.rows.participant_import import ParticipantImportDetail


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
    money = ""
    if preview.unread_money:
        money = _(
            "The column “{column}” was not understood: its amounts are not recorded as payments. Check the columns.",
            column=preview.unread_money,
        )
    return f"{format_wrong_event_warning(preview)} {money}".strip()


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
