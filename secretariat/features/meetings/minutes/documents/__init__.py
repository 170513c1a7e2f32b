"""Build a meeting's printable minutes, list of decisions and certified extract."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_date, format_long_date
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.documents.minutes_and_attendance_sheet import build_minutes_document
from secretariat.features.meetings.minutes.documents.votes_csv import build_votes_csv
from secretariat.features.meetings.minutes.rules.election_text import build_election_blocks
from secretariat.features.meetings.minutes.rules.escape_facts_for_markdown import escape_fact
from secretariat.features.meetings.minutes.rules.markdown_escaping import escape_markdown_inline
from secretariat.features.meetings.minutes.rules.meeting_facts import ElectionFact, MeetingFacts, ResolutionFact
from secretariat.features.meetings.minutes.rules.minutes_generator import render_minutes
from secretariat.features.meetings.minutes.rules.name_formatting import FormattedName
from secretariat.features.meetings.minutes.rules.number_spelling import spell_year
from secretariat.features.meetings.minutes.rules.opening_attendance_closing_text import format_markdown_heading
from secretariat.features.meetings.minutes.rules.resolution_text import build_resolution_blocks, format_short_result
from secretariat.features.meetings.pdf.minutes import Attendee, AttendeeGroup, MinutesContent
from secretariat.features.meetings.rows import MinutesDraft
from secretariat.features.meetings.text import OF_MEETING
from secretariat.features.members.rules import Gender
from secretariat.pdf.printed_list import PdfColumn, PrintedList
from secretariat.pdf.signature_blocks import DocumentSignatory


def build_full_minutes(draft: MinutesDraft, facts: MeetingFacts) -> MinutesContent:
    """Build the printable minutes, omitting the header sections that their text already contains."""
    body = render_minutes(facts, draft.meeting.minutes.body)
    document = replace(build_minutes_document(draft), body=body)
    if spell_year(facts.held_on) in body:
        document = replace(document, facts=())
    if format_markdown_heading(_("Agenda")) in body:
        document = replace(document, agenda=())
    if draft.meeting.kind not in ASSEMBLIES and format_markdown_heading(_("Attendance and quorum")) in body:
        document = replace(document, attendees=())
    else:
        document = replace(document, attendees=(*document.attendees, *_iter_advance_attendees(facts)))
    votes = build_votes_csv(
        draft.meeting.reference,
        facts.held_on,
        sorted(
            (resolution for item in facts.all_items for resolution in item.resolutions),
            key=lambda resolution: resolution.number,
        ),
        [election for item in facts.all_items for election in item.elections],
    )
    return replace(document, signatories=build_minutes_signatories(facts), votes=votes)


def _iter_advance_attendees(facts: MeetingFacts) -> Iterator[Attendee]:
    """Yield every voter whose votes were imported, with the proxy holder if there is one."""
    holders = {giver: proxies.holder for proxies in facts.attendance.imported_proxies for giver in proxies.givers}
    for voter in facts.attendance.imported_voters:
        detail = _("by {name}", name=holders[voter].text) if voter in holders else ""
        yield Attendee(name=voter.text, mode=AttendeeGroup.ADVANCE, detail=detail)


def build_minutes_signatories(facts: MeetingFacts) -> tuple[DocumentSignatory, ...]:
    """Return the meeting's chair and secretary as signatories, with a gendered title for the chair."""
    chair, secretary = facts.signing_chair, facts.signing_secretary
    return (
        DocumentSignatory(role=format_chair_title(chair), name=chair.text if chair else ""),
        DocumentSignatory(role=_("Secretary of the meeting"), name=secretary.text if secretary else ""),
    )


def format_chair_title(chair: FormattedName | None) -> str:
    """Return « Président de séance » or « Présidente de séance », according to the chair's gender."""
    if chair is not None and chair.gender is Gender.WOMAN:
        return pgettext("woman", "Chair of the meeting")
    return _("Chair of the meeting")


def build_certified_extract(
    draft: MinutesDraft,
    facts: MeetingFacts,
    resolutions: Sequence[ResolutionFact],
    *,
    elections: Sequence[ElectionFact] = (),
    notes: Sequence[str] = (),
    signed_on: date,
    name: str,
    quality: str,
) -> MinutesContent:
    """Build a certified extract of the minutes with the given resolutions and elections in full (AG-35).

    ``notes`` describe the source; ``name`` and ``quality`` identify the person certifying.
    """
    meeting, association = draft.meeting, draft.association
    blocks = [
        _(
            "Extract of the minutes {of_meeting} of {association}, held on {date}.",
            of_meeting=_(OF_MEETING[meeting.kind]),
            association=escape_markdown_inline(association.name),
            date=format_long_date(meeting.held_on),
        )
    ]
    for item in facts.all_items:  # in the order of the agenda
        for resolution in filter(resolutions.__contains__, item.resolutions):
            fact = escape_fact(replace(resolution, movements=(), has_new_quorum=False))
            blocks += build_resolution_blocks(fact, fact.chair or facts.chair, level="##")
        for election in filter(elections.__contains__, item.elections):
            rounds = tuple(replace(round_, movements=()) for round_ in election.rounds)
            blocks += build_election_blocks(escape_fact(replace(election, rounds=rounds)), level="##")
    blocks += [
        *map(escape_markdown_inline, notes),
        "**{}**".format(_("Certified true extract")),
        _("Done in {city}, on {date}.", city=escape_markdown_inline(association.city), date=format_date(signed_on))
        if association.city
        else _("Done on {date}.", date=format_date(signed_on)),
    ]
    return MinutesContent(
        letterhead=build_letterhead(association, draft.logo),
        title=_("Extract of the minutes {of_meeting}", of_meeting=_(OF_MEETING[meeting.kind])),
        subtitle=f"{capitalise_first(format_long_date(meeting.held_on))} · {meeting.reference}",
        body="\n\n".join(blocks),
        signatories=(DocumentSignatory(role=quality, name=name),),
        votes=build_votes_csv(meeting.reference, facts.held_on, resolutions, elections),
    )


def build_decisions_listing(draft: MinutesDraft, facts: MeetingFacts) -> PrintedList:
    """Build a meeting's list of decisions: number, text, vote result, person in charge, due date (CA-7)."""
    meeting = draft.meeting
    rows = [
        (str(resolution.number), resolution.title or resolution.text, format_short_result(resolution), "", "")
        for item in facts.all_items
        for resolution in item.resolutions
    ]
    rows.sort(key=lambda row: int(row[0]))
    rows += [
        (
            decision.reference,
            decision.text,
            "",
            decision.responsible,
            format_date(decision.due_on) if decision.due_on else "",
        )
        for decision in facts.decisions
    ]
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
        notes=(f"{meeting.title} · {format_date(meeting.held_on)} · {meeting.reference}",),
    )
