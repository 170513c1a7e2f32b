"""What a repair could not save, in the words of the office: « 55 paiements », not « 110 lignes »."""

from __future__ import annotations

from secretariat.base.formats import date_and_time, enumeration, number
from secretariat.base.i18n import N_, _
from secretariat.bodies.records import Mandate
from secretariat.dues.records import Due, Invoice, Payment, Slip
from secretariat.events.records import Event, Registration
from secretariat.mailing.records import Message
from secretariat.meetings.decisions.records import Decision
from secretariat.meetings.proxies.records import Proxy
from secretariat.meetings.records import Meeting, Minutes
from secretariat.meetings.voting.records import Election, Resolution
from secretariat.members.records import Membership
from secretariat.store.repair import Repaired

_CALLED = {
    Membership: N_("Members"),
    Due: N_("Dues"),
    Payment: N_("Payments"),
    Event: N_("Events"),
    Registration: N_("Registrations"),
    Meeting: N_("Meetings"),
    Proxy: N_("Proxies"),
    Resolution: N_("Resolutions"),
    Minutes: N_("Minutes"),
    Decision: N_("Decisions"),
    Election: N_("Elections"),
    Mandate: N_("Mandates"),
    Message: N_("Mail"),
    Invoice: N_("Invoices"),
    Slip: N_("Slips"),
}


def losses_text(repaired: Repaired) -> str:
    """Describe what a repair may have lost; empty when nothing is missing."""
    lost, backup_at = repaired.lost, repaired.copied_at
    if not repaired.read and backup_at is not None:
        return _(
            "Nothing could be recovered from the damaged file. Anything entered after the backup of {when} is missing.",
            when=date_and_time(backup_at.date(), backup_at.time().replace(second=0, microsecond=0)),
        )
    if not lost:
        return ""
    counts = {_(called): lost[kind.__tablename__] for kind, called in _CALLED.items() if kind.__tablename__ in lost}
    named = enumeration([f"{called} ({number(count)})" if count else called for called, count in counts.items()])
    if all(lost.values()):
        said = _("Lines lost, at most: {count}", count=number(sum(lost.values())))
    else:
        said = _("Lines may be missing, and they could not be counted")
    return _("{said}. To be checked against your papers: {named}.", said=said, named=named) if named else f"{said}."
