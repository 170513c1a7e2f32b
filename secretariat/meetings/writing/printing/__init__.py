"""From a meeting's facts to its papers: minutes, list of decisions, certified extract."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from secretariat.association.printing import letterhead
from secretariat.association.rules import ASSEMBLIES
from secretariat.base.formats import date_text, long_date
from secretariat.base.i18n import _, pgettext
from secretariat.documents.listing import Column, Listing
from secretariat.documents.minutes import Attendee, Minutes, Mode
from secretariat.documents.signatures import Signatory
from secretariat.meetings.phrases import OF_MEETING, capitalised
from secretariat.meetings.printing.minutes import minutes_document
from secretariat.meetings.rows import MinutesDraft
from secretariat.meetings.writing.printing.statement import statement_of_votes
from secretariat.meetings.writing.rules.elections import election_blocks
from secretariat.meetings.writing.rules.facts import ElectionFact, MeetingFacts, ResolutionFact
from secretariat.meetings.writing.rules.minutes import plain_text
from secretariat.meetings.writing.rules.numbers import year_in_letters
from secretariat.meetings.writing.rules.opening import heading
from secretariat.meetings.writing.rules.people import Named
from secretariat.meetings.writing.rules.plain import inline
from secretariat.meetings.writing.rules.typed import as_typed
from secretariat.meetings.writing.rules.votes import resolution_blocks, short_result
from secretariat.members.rules import Gender


def minutes_paper(draft: MinutesDraft, facts: MeetingFacts) -> Minutes:
    """The minutes; what their text tells already is not printed a second time above it."""
    body = plain_text(facts, draft.meeting.minutes.body)
    paper = replace(minutes_document(draft), body=body)
    if year_in_letters(facts.held_on) in body:
        paper = replace(paper, facts=())
    if heading(_("Agenda")) in body:
        paper = replace(paper, agenda=())
    if draft.meeting.kind not in ASSEMBLIES and heading(_("Attendance and quorum")) in body:
        paper = replace(paper, attendees=())
    else:
        paper = replace(paper, attendees=(*paper.attendees, *_voted_ahead(facts)))
    votes = statement_of_votes(
        draft.meeting.reference,
        facts.held_on,
        sorted((each for item in facts.all_items for each in item.resolutions), key=lambda each: each.number),
        [each for item in facts.all_items for each in item.elections],
    )
    return replace(paper, signatories=signatories(facts), votes=votes)


def _voted_ahead(facts: MeetingFacts) -> Iterator[Attendee]:
    """Everybody whose votes came in a file, with who cast them for another."""
    holders = {giver: each.holder for each in facts.attendance.pouvoirs_ahead for giver in each.givers}
    for each in facts.attendance.voters_ahead:
        detail = _("by {name}", name=holders[each].text) if each in holders else ""
        yield Attendee(name=each.text, mode=Mode.ADVANCE, detail=detail)


def signatories(facts: MeetingFacts) -> tuple[Signatory, ...]:
    """The chair and the secretary of the sitting, who sign, in their gender."""
    chair, secretary = facts.signing_chair, facts.signing_secretary
    return (
        Signatory(role=chair_role(chair), name=chair.text if chair else ""),
        Signatory(role=_("Secretary of the meeting"), name=secretary.text if secretary else ""),
    )


def chair_role(chair: Named | None) -> str:
    """« Président de séance », « Présidente de séance »."""
    if chair is not None and chair.gender is Gender.WOMAN:
        return pgettext("woman", "Chair of the meeting")
    return _("Chair of the meeting")


def extract_paper(
    draft: MinutesDraft,
    facts: MeetingFacts,
    resolutions: Sequence[ResolutionFact],
    *,
    elections: Sequence[ElectionFact] = (),
    notes: Sequence[str] = (),
    signed_on: date,
    name: str,
    quality: str,
) -> Minutes:
    """The certified extract: the chosen resolutions and elections in full, ``notes`` on their source, then place, day,
    name and quality of who certifies (AG-35)."""
    meeting, association = draft.meeting, draft.association
    blocks = [
        _(
            "Extract of the minutes {of_meeting} of {association}, held on {date}.",
            of_meeting=_(OF_MEETING[meeting.kind]),
            association=inline(association.name),
            date=long_date(meeting.held_on),
        )
    ]
    for item in facts.all_items:  # in the order of the agenda
        for each in filter(resolutions.__contains__, item.resolutions):
            fact = as_typed(replace(each, movements=(), has_new_quorum=False))
            blocks += resolution_blocks(fact, fact.chair or facts.chair, level="##")
        for election in filter(elections.__contains__, item.elections):
            rounds = tuple(replace(each, movements=()) for each in election.rounds)
            blocks += election_blocks(as_typed(replace(election, rounds=rounds)), level="##")
    blocks += [
        *map(inline, notes),
        "**{}**".format(_("Certified true extract")),
        _("Done in {city}, on {date}.", city=inline(association.city), date=date_text(signed_on))
        if association.city
        else _("Done on {date}.", date=date_text(signed_on)),
    ]
    return Minutes(
        letterhead=letterhead(association, draft.logo),
        title=_("Extract of the minutes {of_meeting}", of_meeting=_(OF_MEETING[meeting.kind])),
        subtitle=f"{capitalised(long_date(meeting.held_on))} · {meeting.reference}",
        body="\n\n".join(blocks),
        signatories=(Signatory(role=quality, name=name),),
        votes=statement_of_votes(meeting.reference, facts.held_on, resolutions, elections),
    )


def decisions_listing(draft: MinutesDraft, facts: MeetingFacts) -> Listing:
    """The list of decisions, on one page: number, decision, result of the vote, person in charge, day due (CA-7)."""
    meeting = draft.meeting
    rows = [
        (str(each.number), each.title or each.text, short_result(each), "", "")
        for item in facts.all_items
        for each in item.resolutions
    ]
    rows.sort(key=lambda row: int(row[0]))
    rows += [
        (each.reference, each.text, "", each.responsible, date_text(each.due_on) if each.due_on else "")
        for each in facts.decisions
    ]
    return Listing(
        letterhead=letterhead(draft.association, draft.logo),
        title=_("List of decisions"),
        columns=(
            Column(title=_("No."), width=26.0),
            Column(title=_("Decision"), width=62.0),
            Column(title=_("Result of the vote"), width=38.0),
            Column(title=_("In charge"), width=26.0),
            Column(title=pgettext("decision", "Due"), width=20.0),
        ),
        rows=tuple(rows),
        notes=(f"{meeting.title} · {date_text(meeting.held_on)} · {meeting.reference}",),
    )
