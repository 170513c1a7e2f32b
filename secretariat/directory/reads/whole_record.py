"""A record as it is shown: the sheet of a member, what was noted of it, its journal."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.records import Association
from secretariat.directory.reads.journal import journal_of
from secretariat.directory.reads.sheets import member_sheet
from secretariat.directory.rows import JournalLine, NewPhone, WholeRecord
from secretariat.members.rows import MemberDetail
from secretariat.notes.reads import tasks
from secretariat.notes.rules.signatures import is_mobile, signed_phones


def whole_record(session: Session, party_id: int, on: date) -> WholeRecord:
    """Everything that the record of a member shows on a day. Raises ``NotFound``."""
    sheet, association = member_sheet(session, party_id, on), session.scalars(select(Association)).one()
    zone = ZoneInfo(association.time_zone)
    journal = journal_of(session, sheet, on, zone, association.currency)
    dropped = [each for each in journal if each.files and each.files[0].added_at.astimezone(zone).date() == on]
    return WholeRecord(
        sheet=sheet,
        tasks=tasks(session, party_id),
        journal=journal,
        new_phone=_new_phone(dropped, sheet.detail, association, on),
    )


def _new_phone(dropped: Sequence[JournalLine], detail: MemberDetail, of: Association, on: date) -> NewPhone | None:
    """A number in the signature of one of these e-mails that neither the member, its people nor the office have."""
    known = {of.phone, detail.phone, detail.mobile}.union(*((each.phone, each.mobile) for each in detail.contacts))
    present = {each.person_id: each for each in detail.contacts if each.is_present(on)}
    for note in (line.note for line in dropped):
        if note is not None and note.person_id in present:
            for number in signed_phones(note.text, of.territory.value):
                if number not in known:
                    return NewPhone(contact=present[note.person_id], number=number, is_mobile=is_mobile(number))
    return None
