"""Load a member's full record: overview, tasks and journal."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association.models import Association
from secretariat.features.member_directory.queries.member_inspector_data import load_member_overview
from secretariat.features.member_directory.queries.member_timeline import load_member_journal
from secretariat.features.member_directory.rows import FullMemberRecord, MemberTimelineEntry, PhoneSuggestion
from secretariat.features.members.rows import MemberDetail
from secretariat.features.tasks.queries import load_tasks
from secretariat.features.tasks.rules.email_signature_phones import extract_signature_phones, is_mobile


def load_member_record(session: Session, party_id: int, on: date) -> FullMemberRecord:
    """Load a member's overview, open tasks and journal as of a date, or raise a not-found error."""
    overview, association = load_member_overview(session, party_id, on), session.scalars(select(Association)).one()
    zone = ZoneInfo(association.time_zone)
    journal = load_member_journal(session, overview, on, zone, association.currency)
    added_today = [line for line in journal if line.files and line.files[0].added_at.astimezone(zone).date() == on]
    return FullMemberRecord(
        overview=overview,
        tasks=load_tasks(session, party_id),
        journal=journal,
        new_phone=_find_new_phone(added_today, overview.detail, association, on),
    )


def _find_new_phone(
    lines: Sequence[MemberTimelineEntry], detail: MemberDetail, association: Association, on: date
) -> PhoneSuggestion | None:
    """Find a phone number in these e-mails' signatures that is not the member's, a contact's or the office's."""
    known_numbers = {association.phone, detail.phone, detail.mobile}.union(
        *((contact.phone, contact.mobile) for contact in detail.contacts)
    )
    present = {contact.person_id: contact for contact in detail.contacts if contact.is_present(on)}
    for note in (line.note for line in lines):
        if note is not None and note.person_id in present:
            for number in extract_signature_phones(note.text, association.territory.value):
                if number not in known_numbers:
                    return PhoneSuggestion(contact=present[note.person_id], number=number, is_mobile=is_mobile(number))
    return None
