"""Build the printable minutes of a meeting, their extracts and the table of votes."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import NamedTuple

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_date, format_long_date
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.documents.printed_record import build_minutes_document
from secretariat.features.meetings.minutes.rules.attendance_text import format_attendance_counts
from secretariat.features.meetings.minutes.rules.fact_placeholders import add_signing_line
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    ElectionFact,
    MeetingFacts,
    ResolutionFact,
    RoundFact,
)
from secretariat.features.meetings.minutes.rules.minutes_generator import is_linked_to_facts, render_minutes
from secretariat.features.meetings.minutes.rules.vote_text import format_short_result
from secretariat.features.meetings.pdf.minutes import Attendee, AttendeeGroup, MinutesContent
from secretariat.features.meetings.rows import MinutesDraft
from secretariat.features.meetings.rules.states import LOCKED_MINUTES
from secretariat.features.meetings.rules.vote_enums import BallotChoice
from secretariat.features.meetings.text.name_formatting import FormattedName
from secretariat.features.members.rules.members import Gender
from secretariat.formats.table_writer import build_csv_bytes
from secretariat.pdf.archive_metadata import EmbeddedFile
from secretariat.pdf.printed_list import PdfColumn, PrintedList
from secretariat.pdf.signature_blocks import DocumentSignatory

# How generated minutes began in earlier versions, which stored them as plain text.
_GENERATED_OPENING = re.compile(
    r"L’an deux mille|In the year |^Le \d\w*\s\w+\s\d{4}[^,]*, les membres d.+ se sont réunis", re.MULTILINE
)

VoteLine = tuple[str | int | None, ...]
"""A line of the statement of votes: number, subject, round, candidate, choice, votes and result."""


class _Count(NamedTuple):
    """Hold the votes for one ``choice`` on a candidate (``option``), or overall."""

    round: int | None
    option: str
    choice: str
    votes: int | None
    result: str = ""


def list_vote_lines(resolutions: Sequence[ResolutionFact], elections: Sequence[ElectionFact]) -> tuple[VoteLine, ...]:
    """List the totals of some votes, one line for each choice or candidate."""
    lines: list[VoteLine] = []
    for resolution in resolutions:
        for count in _iter_resolution_counts(resolution):
            result = count.result or _(resolution.state.label)
            lines.append((resolution.number, resolution.title, *count._replace(result=result)))
    for election in elections:
        for round_ in election.rounds:
            lines += [(None, election.title, *count) for count in _iter_round_counts(round_)]
    return tuple(lines)


def build_votes_csv(reference: str, held_on: date, lines: Sequence[VoteLine]) -> EmbeddedFile | None:
    """Build a CSV attachment of vote totals, without individual choices; None if there are none."""
    if not lines:
        return None
    headers = (
        _("Meeting"),
        _("Date"),
        _("No."),
        pgettext("statement", "Subject"),
        pgettext("statement", "Round"),
        _("Proposal or candidate"),
        pgettext("statement", "Choice"),
        _("Votes"),
        _("Result of the vote"),
    )
    rows = [(reference, held_on, *line) for line in lines]
    return EmbeddedFile("votes.csv", "text/csv", _("Statement of votes"), build_csv_bytes(headers, rows))


def _iter_resolution_counts(fact: ResolutionFact) -> Iterator[_Count]:
    if fact.tally is None:
        yield _Count(None, "", "", None, fact.result_text)
        return
    for choice in BallotChoice:
        votes = fact.tally.get_votes(choice)
        is_unknown = choice in fact.empty_boxes and not votes
        yield _Count(1, "", _(choice.label), None if is_unknown else votes)


def _iter_round_counts(round_: RoundFact) -> Iterator[_Count]:
    for candidate in round_.candidates:
        result = pgettext("statement", "Obtains a seat") if candidate.is_elected else ""
        yield _Count(round_.number, candidate.who.text, _(BallotChoice.FOR.label), candidate.votes, result)
        if round_.is_approved:
            yield _Count(round_.number, candidate.who.text, _(BallotChoice.AGAINST.label), candidate.against, result)
    yield _Count(round_.number, "", _(BallotChoice.BLANK.label), round_.blank_count)
    yield _Count(round_.number, "", _(BallotChoice.NULL.label), round_.null_count)
    yield _Count(round_.number, "", pgettext("statement", "All ballots"), round_.ballot_count)


def build_full_minutes(draft: MinutesDraft, facts: MeetingFacts, *, is_generated: bool = False) -> MinutesContent:
    """Build the printable minutes. Only a free text gets the key facts and the agenda above it.

    Pass ``is_generated`` for a text that came from the facts, but whose references were expanded for signing.
    """
    meeting = draft.meeting
    stored = draft.meeting.minutes.body
    body = render_minutes(facts, stored)
    document = build_minutes_document(draft)

    is_generated = is_generated or is_linked_to_facts(facts, stored) or has_generated_opening(body)
    if is_generated:
        document = replace(document, facts=(), agenda=(), subtitle=_format_subtitle(draft))
    elif facts.attendance.is_recorded and (meeting.totals or not meeting.prints_attendees):
        counts = (_("Attendance"), format_attendance_counts(facts.attendance))
        document = replace(document, facts=(*document.facts, counts))

    if is_generated and meeting.kind not in ASSEMBLIES:
        document = replace(document, attendees=())
    else:
        document = replace(document, attendees=(*document.attendees, *_iter_advance_attendees(facts)))

    if meeting.minutes_state not in LOCKED_MINUTES:
        body = add_signing_line(body, _("Done in {city}, on {date}.", city="…" * 10, date="…" * 8).removesuffix("."))

    elections = [election for item in facts.all_items for election in item.elections]
    votes = build_votes_csv(meeting.reference, facts.held_on, list_vote_lines(facts.resolutions, elections))
    return replace(document, body=body, signatories=build_minutes_signatories(facts), votes=votes)


def has_generated_opening(text: str) -> bool:
    """Return whether a text without references opens like generated minutes, and so needs no table of facts."""
    return _GENERATED_OPENING.search(text) is not None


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


def build_decisions_listing(draft: MinutesDraft, facts: MeetingFacts) -> PrintedList:
    """Build a meeting's list of decisions: number, text, vote result, person in charge, due date (CA-7)."""
    meeting = draft.meeting
    resolutions = [resolution for item in facts.all_items for resolution in item.resolutions]
    rows = [
        (str(resolution.number), resolution.title or resolution.text, format_short_result(resolution), "", "")
        for resolution in sorted(resolutions, key=lambda resolution: resolution.number)
    ]
    for decision in facts.decisions:
        due_on = format_date(decision.due_on) if decision.due_on else ""
        rows.append((decision.reference, decision.text, "", decision.responsible, due_on))

    return PrintedList(
        letterhead=build_letterhead(draft.association, draft.logo),
        title=_("List of decisions"),
        columns=(
            PdfColumn(title=_("No."), width=26.0),
            PdfColumn(title=_("Decision"), width=62.0),
            PdfColumn(title=_("Result of the vote"), width=38.0),
            PdfColumn(title=_("In charge"), width=26.0),
            PdfColumn(title=pgettext("decision", "Due"), width=20.0),
        ),
        rows=tuple(rows),
        notes=(f"{meeting.title} · {format_date(meeting.held_on)}",),
    )
