"""Load a member's full record: overview, tasks and journal."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association.models import Association
from secretariat.features.dues.models import Enrolment
from secretariat.features.dues.queries import load_dues_statuses, load_member_dues
from secretariat.features.dues.queries.listed_season import load_listed_day
from secretariat.features.dues.queries.season_periods import load_period, load_season
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.mail.queries.messages import load_party_messages
from secretariat.features.members.queries.dues_options import load_activity_names, load_rate_names
from secretariat.features.members.queries.family_directory import load_family_contact
from secretariat.features.members.queries.member_detail import load_member_detail
from secretariat.features.members.queries.photos import load_photos
from secretariat.features.members.queries.required_papers import load_missing_papers
from secretariat.features.members.queries.season_members import load_members_on, load_season_members
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules.family_mail import NO_FAMILY_CONTACT
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members.season_rows import SeasonMember
from secretariat.features.members_tab.member_display_status import compute_member_status
from secretariat.features.members_tab.queries.member_attendance import load_party_attendance
from secretariat.features.members_tab.queries.member_change_history import load_member_history
from secretariat.features.members_tab.queries.member_timeline import load_member_journal
from secretariat.features.members_tab.rows import (
    FullMemberRecord,
    MemberOverview,
    MemberTimelineEntry,
    NextEnrolment,
    PhoneSuggestion,
)
from secretariat.features.tasks.queries import load_tasks
from secretariat.features.tasks.rules.email_signature_phones import extract_signature_phones, is_mobile


def load_member_overview(session: Session, party_id: int, on: date, year: int | None = None) -> MemberOverview:
    """Load a member with its dues, attendance, mail and history, in a constant number of queries.

    ``year`` is the starting year of the season to show, if not that of the date. Raises ``NotFoundError`` for an
    unknown party.
    """
    detail = load_member_detail(session, party_id, on)
    day = load_listed_day(session, on, year)
    members = load_members_on(session, day, [party_id], with_coming=True)
    member = members.get(party_id)
    dues_status = load_dues_statuses(session, day, [party_id], known_members=members)[party_id]
    dues = load_member_dues(session, party_id, on)

    # By starting year, for each season in which she is enrolled.
    family_reductions = dict(
        session.execute(select(Enrolment.year, Enrolment.family_reduction).filter_by(party_id=party_id)).all()
    )
    family_reduction = ZERO
    next_enrolment = None
    if family_reductions:
        listed_year = load_period(session, day).year
        family_reduction = family_reductions.get(listed_year, ZERO)
        if listed_year + 1 in family_reductions:
            next_enrolment = _load_next_enrolment(session, party_id, listed_year + 1, dues)

    membership = detail.membership
    headcount = next((row for row in detail.headcounts if row.counted_on <= on), None)
    is_person = detail.kind is PartyKind.PERSON
    return MemberOverview(
        detail=detail,
        rate=load_rate_names(session)[member.category_id] if member else "",
        activities=_name_activities(session, member),
        discount=member.discount if member else None,
        family_reduction=family_reduction,
        is_enrolled=member is not None and member.is_enrolled,
        next_enrolment=next_enrolment,
        family_contact=load_family_contact(session, party_id, on) if is_person else NO_FAMILY_CONTACT,
        missing_papers=load_missing_papers(session, on, [party_id], listed_on=day).get(party_id, ()),
        dues_status=dues_status,
        status=compute_member_status(membership.state, dues_status.standing) if membership else None,
        headcount=headcount.count if headcount else None,
        headcount_on=headcount.counted_on if headcount else None,
        dues=dues,
        attended=load_party_attendance(session, party_id),
        messages=load_party_messages(session, party_id, on),
        history=load_member_history(session, party_id),
    )


def _name_activities(session: Session, member: SeasonMember | None) -> tuple[str, ...]:
    if member is None or not member.activity_ids:
        return ()
    return tuple(member.name_activities(load_activity_names(session)).values())


def _load_next_enrolment(session: Session, party_id: int, year: int, dues: Sequence[DueRow]) -> NextEnrolment | None:
    """Load a member's enrolment for the season that starts in ``year``, unless cancelled. ``dues`` are all hers."""
    member = load_season_members(session, year, [party_id]).get(party_id)
    if member is None or not member.is_enrolled:
        return None
    return NextEnrolment(
        season=load_season(session, year).label,
        rate=load_rate_names(session)[member.category_id],
        activities=_name_activities(session, member),
        unpaid=sum((due.unpaid for due in dues if due.year == year and not due.is_cancelled), ZERO),
    )


def load_member_record(session: Session, party_id: int, on: date, year: int | None = None) -> FullMemberRecord:
    """Load a member's overview, open tasks and journal as of a date.

    ``year`` is the starting year of the season to show. Raises ``NotFoundError`` for an unknown party.
    """
    overview = load_member_overview(session, party_id, on, year)
    association = session.scalars(select(Association)).one()
    zone = ZoneInfo(association.time_zone)
    journal = load_member_journal(session, overview, on, zone, association.currency)
    added_today = [line for line in journal if _has_file_added_on(line, on, zone)]
    return FullMemberRecord(
        overview=overview,
        tasks=load_tasks(session, party_id),
        journal=journal,
        photo=load_photos(session, [party_id]).get(party_id),
        new_phone=_find_new_phone(added_today, overview.detail, association, on),
    )


def _has_file_added_on(line: MemberTimelineEntry, day: date, zone: ZoneInfo) -> bool:
    return line.main_file is not None and line.main_file.added_at.astimezone(zone).date() == day


def _find_new_phone(
    lines: Sequence[MemberTimelineEntry], detail: MemberDetail, association: Association, on: date
) -> PhoneSuggestion | None:
    """Find a phone number in these e-mails' signatures that is not the member's, a contact's or the office's."""
    known_numbers = {association.phone, detail.phone, detail.mobile}
    for contact in detail.contacts:
        known_numbers.update((contact.phone, contact.mobile))
    present = {contact.person_id: contact for contact in detail.contacts if contact.is_present(on)}

    for line in lines:
        note = line.note
        if note is None or note.person_id not in present:
            continue
        for number in extract_signature_phones(note.text, association.territory.value):
            if number not in known_numbers:
                return PhoneSuggestion(contact=present[note.person_id], number=number, is_mobile=is_mobile(number))
    return None
