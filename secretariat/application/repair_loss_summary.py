"""Describe the data lost in a file repair in the user's terms (55 payments, rather than 110 rows)."""

from __future__ import annotations

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date_and_time, format_list, format_number
from secretariat.db.repair import RepairResult
from secretariat.features.committees.models import Mandate
from secretariat.features.dues.models import DepositSlip, Due, Invoice, Payment
from secretariat.features.events.models import Event, Registration
from secretariat.features.mail.models import Message
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.models import Meeting, MeetingMinutes
from secretariat.features.meetings.proxies.models import Proxy
from secretariat.features.meetings.voting.models import Election, Resolution
from secretariat.features.members.models import Membership

_MODEL_LABELS = {
    Membership: N_("Members"),
    Due: N_("Dues"),
    Payment: N_("Payments"),
    Event: N_("Events"),
    Registration: N_("Registrations"),
    Meeting: N_("Meetings"),
    Proxy: N_("Proxies"),
    Resolution: N_("Resolutions"),
    MeetingMinutes: N_("Minutes"),
    MeetingDecision: N_("Decisions"),
    Election: N_("Elections"),
    Mandate: N_("Mandates"),
    Message: N_("Mail"),
    Invoice: N_("Invoices"),
    DepositSlip: N_("Slips"),
}


def format_repair_losses(repaired: RepairResult) -> str:
    """Describe what a repair may have lost; empty when nothing is missing."""
    lost, backup_at = repaired.lost, repaired.copied_at
    if not repaired.read and backup_at is not None:
        return _(
            "Nothing could be recovered from the damaged file. Anything entered after the backup of {when} is missing.",
            when=format_date_and_time(backup_at.date(), backup_at.time().replace(second=0, microsecond=0)),
        )
    if not lost:
        return ""
    counts = {
        _(label): lost[model.__tablename__] for model, label in _MODEL_LABELS.items() if model.__tablename__ in lost
    }
    labels = format_list([f"{label} ({format_number(count)})" if count else label for label, count in counts.items()])
    if all(lost.values()):
        summary = _("Lines lost, at most: {count}", count=format_number(sum(lost.values())))
    else:
        summary = _("Lines may be missing, and they could not be counted")
    return (
        _("{said}. To be checked against your papers: {named}.", said=summary, named=labels)
        if labels
        else f"{summary}."
    )
