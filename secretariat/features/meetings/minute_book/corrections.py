"""Record the state from which a correction of finished minutes, formal or short, starts."""

from __future__ import annotations

from dataclasses import asdict, replace

from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.features.association.letterhead_data import format_registered_address
from secretariat.features.association.queries import load_association_detail
from secretariat.features.meetings.finished_minutes.queries.former_names import load_association_of_the_day
from secretariat.features.meetings.finished_minutes.queries.meeting_tables import hash_meeting_records
from secretariat.features.meetings.models.meetings import Meeting, MeetingMinutes
from secretariat.features.meetings.rules.association_identity import AssociationIdentity


def begin_correction(session: Session, meeting: Meeting, minutes: MeetingMinutes) -> None:
    """Record the state from which a correction starts, and the name and address that its draft gives."""
    if minutes.is_short:
        # An automatic save starts this correction, so the question waits for « Terminer ».
        association = load_association_of_the_day(session, meeting.id)
        minutes.correction_identity = asdict(AssociationIdentity.from_detail(association))
    else:
        minutes.correction_hash = hash_meeting_records(session, meeting)
        ask_association_identity(session, minutes)


def end_correction(minutes: MeetingMinutes) -> None:
    """Clear what ``begin_correction`` recorded."""
    minutes.correction_hash = None
    minutes.correction_identity = None


def has_changed_records(session: Session, meeting: Meeting, minutes: MeetingMinutes) -> bool:
    """Return whether a correction of formal minutes has changed more than their text so far."""
    return minutes.correction_hash != hash_meeting_records(session, meeting)


def ask_association_identity(session: Session, minutes: MeetingMinutes) -> bool:
    """Ask whether a name or address that changed since the last version fixes a typo, and store the one to print.

    Return whether the user chose to correct either.
    """
    former = load_association_of_the_day(session, minutes.meeting_id)
    current = load_association_detail(session)
    if former == current:
        minutes.correction_identity = None
        return False

    is_name_typo = _ask_whether_typo(_("The association’s name has changed"), former.name, current.name)
    is_address_typo = _ask_whether_typo(
        _("The association’s address has changed"),
        format_registered_address(former),
        format_registered_address(current),
    )
    chosen = replace(current if is_address_typo else former, name=current.name if is_name_typo else former.name)

    minutes.correction_identity = asdict(AssociationIdentity.from_detail(chosen))
    return chosen != former


def _ask_whether_typo(title: str, former: str, current: str) -> bool:
    """Ask whether a changed value fixes a typo. Return False without asking if it is unchanged or now empty."""
    if former == current or not current:
        return False

    question = ActionQuestion(
        title=title,
        text=_(
            "The finished version says “{former}”. The settings now say “{current}”. Was it a typo?",
            former=former,
            current=current,
        ),
        proposed=_("No, keep the text of the time"),
        alternative=_("Yes, correct the typo"),
    )
    return chooses_alternative(question)
