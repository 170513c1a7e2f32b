"""Load the page of a meeting's minutes, from which they are shown, printed and copied to Word.

See docs/design/meetings.md#minutes.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.i18n import _, document_language
from secretariat.core.locale_formatting import format_long_date, format_time, join_details
from secretariat.core.text_normalization import capitalise_first
from secretariat.db.pictures import load_pictures
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.queries import load_logo
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.minutes.book_rows import format_version_line
from secretariat.features.meetings.minutes.documents.earlier_minutes import has_written_opening
from secretariat.features.meetings.minutes.documents.minutes import build_minutes_signatories, format_minutes_title
from secretariat.features.meetings.minutes.documents.quotable_minutes import (
    QuotableMinutes,
    build_quotable_minutes,
    format_whole_text,
)
from secretariat.features.meetings.minutes.queries.attendance_facts import MeetingAttendance
from secretariat.features.meetings.minutes.queries.checks import list_issues
from secretariat.features.meetings.minutes.queries.draft import (
    has_unprepared_votes,
    load_followed_tasks,
    load_stored_header,
    load_text,
    propose_signatories,
)
from secretariat.features.meetings.minutes.queries.last_version import find_finished_text, find_last_content
from secretariat.features.meetings.minutes.queries.minutes import load_meeting_facts
from secretariat.features.meetings.minutes.queries.seals import load_signed_document_rows
from secretariat.features.meetings.minutes.rows import MinutesHeader, MinutesPage, OpeningSentence, join_opening
from secretariat.features.meetings.minutes.rules.attendance_text import format_attendance_counts
from secretariat.features.meetings.minutes.rules.opening_text import build_opening, format_followed_tasks
from secretariat.features.meetings.minutes.rules.signing_line import format_blank_signing_line, has_signing_line
from secretariat.features.meetings.minutes.rules.vote_text import build_blocks
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.meeting_detail import load_meeting_detail
from secretariat.features.meetings.queries.meetings import (
    load_committee_name,
    load_minutes_association,
    load_minutes_record,
    load_minutes_row,
)
from secretariat.features.meetings.queries.signatories import load_usual_signers
from secretariat.features.meetings.rules.agenda_titles import read_heading_titles
from secretariat.features.meetings.rules.minutes_text import find_block_headings, join_paragraphs
from secretariat.features.meetings.rules.states import MinutesKind, MinutesState
from secretariat.features.meetings.text.meeting_phrases import format_meeting_time, format_of_meeting


def load_minutes_page(session: Session, meeting: Meeting, today: date) -> MinutesPage:
    """Load draft minutes from the present records, and finished ones from their last version."""
    if meeting.minutes_state is not MinutesState.SEALED:
        return load_draft_page(session, meeting, today)

    content = find_last_content(session, meeting.id)
    printed = content and content.printed
    document = QuotableMinutes.from_json(printed, None).document if printed else None
    source = document or load_draft_page(session, meeting, today)  # Without a document, the records give the rest.
    versions = load_signed_document_rows(session, meeting)
    with document_language():
        return MinutesPage(
            meeting_id=meeting.id,
            header=load_stored_header(session, meeting),
            title=source.title,
            subtitle=source.subtitle,
            state_line=format_version_line(versions[:-1], versions[-1].signed_on) if versions else "",
            text=_load_only_text(session, source) if isinstance(source, MinutesPage) else format_whole_text(source),
            signatories=source.signatories,
            versions=versions,
            is_started=True,
            is_finished=True,
            is_quotable=document is not None,
        )


def _load_only_text(session: Session, draft: MinutesPage) -> str:
    """Load the text of minutes that were finished without their printed passages."""
    text = find_finished_text(session, draft.meeting_id)
    if text is not None:
        return text
    text = load_minutes_row(session, draft.meeting_id).body  # No PDF says who attended, either.
    return text if has_written_opening(text) else join_paragraphs((join_opening(draft.opening), text.strip()))


def load_draft_page(session: Session, meeting: Meeting, today: date) -> MinutesPage:
    """Write a meeting's minutes from its present records."""
    minutes = load_minutes_record(session, meeting.id)
    detail = load_meeting_detail(session, meeting, today)
    attendance = MeetingAttendance(session, meeting, today)
    officers = load_usual_signers(session, meeting)
    header = propose_signatories(load_stored_header(session, meeting), officers, attendance.present_people)
    text = load_text(session, meeting)
    people = [row.person for row in officers if not attendance.is_absent(row.person)] + attendance.present_people

    with document_language():
        facts = load_meeting_facts(session, meeting, detail, attendance, header)
        followed = load_followed_tasks(session, meeting)
        is_brief = header.kind is MinutesKind.SHORT and meeting.kind not in ASSEMBLIES
        left_out = (minutes and minutes.left_out) or ()
        offers_agenda = bool((minutes and minutes.lists_agenda) or (facts.agenda and not is_brief))
        agenda = (facts.agenda or read_heading_titles(text)) if offers_agenda else ()
        opening = build_opening(facts, agenda, is_brief=is_brief)
        if followed:
            opening.append(OpeningSentence(key="tasks", text=format_followed_tasks(followed, meeting.held_on)))

        page = MinutesPage(
            meeting_id=meeting.id,
            header=replace(header, lists_agenda=offers_agenda and "agenda" not in left_out),
            title=format_minutes_title(header.kind, meeting.kind, detail.committee, meeting.title),
            subtitle=_format_subtitle(header, is_brief=is_brief),
            state_line=_("Draft"),
            text=text,
            signatories=build_minutes_signatories(facts),
            versions=load_signed_document_rows(session, meeting),
            is_started=minutes is not None,
            is_brief=is_brief,
            has_unprepared_votes=has_unprepared_votes(session, meeting),
            people=tuple(dict.fromkeys(filter(None, people))),
            opening=tuple(replace(sentence, is_left_out=sentence.key in left_out) for sentence in opening),
            blocks=build_blocks(facts, find_block_headings(text)),
            closing=_("The meeting is closed at {hour}.", hour=format_time(header.closes)) if header.closes else "",
            signing_line="" if has_signing_line(text) else format_blank_signing_line(),
            followed=followed,
        )

    # These two are not printed, so they are in the language of the screens.
    return replace(
        page,
        attendance=format_attendance_counts(facts.attendance),
        issues=list_issues(session, meeting, detail, attendance, facts, text),
    )


def _format_subtitle(header: MinutesHeader, *, is_brief: bool) -> str:
    if is_brief:  # No sentence of the opening gives the hour and the place.
        return join_details(capitalise_first(format_meeting_time(header.held_on, header.starts)), header.place)
    return capitalise_first(format_long_date(header.held_on))


@document_language()
def load_quotable_page(session: Session, meeting: Meeting, page: MinutesPage) -> QuotableMinutes:
    """Lay a page out under the letterhead, with the passages that extracts quote."""
    letterhead = build_letterhead(load_minutes_association(session, meeting.id), load_logo(session))
    of_meeting = format_of_meeting(meeting.kind, load_committee_name(session, meeting), meeting.title)
    minutes = build_quotable_minutes(page, letterhead, meeting.reference, of_meeting)
    return minutes.with_pictures(load_pictures(session, minutes.document.body))
