"""Build the printable minutes of a meeting."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_long_date
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.documents.printed_record import build_minutes_document
from secretariat.features.meetings.minutes.documents.vote_statement import build_votes_csv, list_vote_lines
from secretariat.features.meetings.minutes.rules.attendance_text import format_attendance_counts
from secretariat.features.meetings.minutes.rules.meeting_facts import MeetingFacts
from secretariat.features.meetings.minutes.rules.minutes_generator import is_linked_to_facts, render_minutes
from secretariat.features.meetings.minutes.rules.signing_line import add_signing_line
from secretariat.features.meetings.pdf.minutes import Attendee, AttendeeGroup, MinutesContent
from secretariat.features.meetings.rows import MinutesDraft
from secretariat.features.meetings.rules.states import MinutesState
from secretariat.features.meetings.text.name_formatting import FormattedName
from secretariat.features.members.rules.members import Gender
from secretariat.pdf.signature_blocks import DocumentSignatory

# The usual first words of minutes, which the user may have typed or pasted.
_USUAL_OPENING = re.compile(
    r"L’an deux mille|In the year |^Le \d\w*\s\w+\s\d{4}[^,]*, les membres d.+ se sont réunis", re.MULTILINE
)


def build_full_minutes(draft: MinutesDraft, facts: MeetingFacts, *, is_generated: bool = False) -> MinutesContent:
    """Build the printable minutes. Only a free text gets the key facts and the agenda above it.

    Pass ``is_generated`` for a text that came from the facts, but whose references were expanded for signing.
    """
    meeting = draft.meeting
    stored = draft.meeting.minutes.body
    body = render_minutes(facts, stored)
    document = build_minutes_document(draft)

    is_generated = is_generated or is_linked_to_facts(facts, stored) or _has_usual_opening(body)
    if is_generated:
        document = replace(document, facts=(), agenda=(), subtitle=_format_subtitle(draft))
    elif facts.attendance.is_recorded and (meeting.totals or not meeting.prints_attendees):
        counts = (_("Attendance"), format_attendance_counts(facts.attendance))
        document = replace(document, facts=(*document.facts, counts))

    if is_generated and meeting.kind not in ASSEMBLIES:
        document = replace(document, attendees=())
    else:
        document = replace(document, attendees=(*document.attendees, *_iter_advance_attendees(facts)))

    if meeting.minutes_state is not MinutesState.SEALED:
        # A draft leaves the place and date to be written by hand.
        body = add_signing_line(body, _("Done in {city}, on {date}.", city="…" * 10, date="…" * 8).removesuffix("."))

    elections = [election for item in facts.all_items for election in item.elections]
    votes = build_votes_csv(meeting.reference, facts.held_on, list_vote_lines(facts.resolutions, elections))
    return replace(document, body=body, signatories=build_minutes_signatories(facts), votes=votes)


def _has_usual_opening(text: str) -> bool:
    """Return whether a text without references opens by stating its date, and so needs no table of facts."""
    return _USUAL_OPENING.search(text) is not None


def _format_subtitle(draft: MinutesDraft) -> str:
    return capitalise_first(format_long_date(draft.meeting.held_on))


def _iter_advance_attendees(facts: MeetingFacts) -> Iterator[Attendee]:
    """Yield every voter whose votes were imported, with the proxy holder if there is one."""
    holders = {giver: proxies.holder for proxies in facts.attendance.imported_proxies for giver in proxies.givers}
    for voter in facts.attendance.imported_voters:
        detail = _("by {name}", name=holders[voter].member_text) if voter in holders else ""
        yield Attendee(name=voter.member_text, mode=AttendeeGroup.ADVANCE, detail=detail)


def build_minutes_signatories(facts: MeetingFacts) -> tuple[DocumentSignatory, ...]:
    """Return the meeting's chair and secretary as signatories; the secretary only if one is named."""
    chair = facts.signing_chair
    secretary = facts.signing_secretary
    first = DocumentSignatory(role=format_chair_title(chair), name=_format_signatory(chair) if chair else "")
    if secretary is None:
        return (first,)
    if secretary == chair:
        return (replace(first, role=_("Chair and secretary of the meeting")),)
    return first, DocumentSignatory(role=_("Secretary of the meeting"), name=_format_signatory(secretary))


def _format_signatory(person: FormattedName) -> str:
    # Without a civility the office reads « présidence », which is not a person's title.
    return person.text if person.gender is Gender.NONE else person.text_with_office


def format_chair_title(chair: FormattedName | None) -> str:
    """Return « Président de séance » or « Présidente de séance », according to the chair's gender."""
    if chair is not None and chair.gender is Gender.WOMAN:
        return pgettext("woman", "Chair of the meeting")
    if chair is not None and chair.gender is Gender.NONE:
        return pgettext("any gender", "Chair of the meeting")
    return _("Chair of the meeting")
