"""Hold the text of minutes in the form that copies and extracts quote."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from datetime import date
from typing import Any

from secretariat.features.meetings.minutes.documents.vote_statement import VoteLine, list_vote_lines
from secretariat.features.meetings.minutes.rules.fact_placeholders import apply_rewordings
from secretariat.features.meetings.minutes.rules.meeting_facts import MeetingFacts
from secretariat.features.meetings.minutes.rules.minutes_generator import build_minutes_entries, is_linked_to_facts
from secretariat.features.meetings.pdf.minutes import Attendee, AttendeeGroup, MinutesContent
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind, build_entry_key
from secretariat.features.meetings.text.meeting_phrases import format_of_meeting
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.signature_blocks import DocumentSignatory

# A pattern, because these paragraphs may have been reworded by the user.
_PROXY_HOLDERS = re.compile(r"(détient|a voté avec) les? pouvoirs? d|^Pouvoirs exercés")


@dataclass(frozen=True, slots=True, kw_only=True)
class VotePassage:
    """Hold the Markdown ``text`` of resolution ``number``, or of an election if that is None.

    The text is empty if it cannot be found in the minutes. ``heading`` is the title of its agenda item.
    """

    number: int | None
    title: str
    heading: str
    text: str
    lines: tuple[VoteLine, ...] = ()

    @property
    def is_election(self) -> bool:
        return self.number is None


@dataclass(frozen=True, slots=True, kw_only=True)
class QuotableMinutes:
    """Hold printed minutes, with the Markdown passages of which an extract is made.

    ``of_meeting`` reads « de l’assemblée générale ordinaire ». ``rules`` says how all the resolutions were voted.
    """

    document: MinutesContent
    reference: str
    of_meeting: str
    held_on: date
    secretary: str = ""
    opening: str = ""
    attendance: str = ""
    rules: str = ""
    votes: tuple[VotePassage, ...] = ()

    def select_votes(self, numbers: Sequence[int], *, with_elections: bool) -> list[VotePassage]:
        """Return the resolutions that have these numbers, and the elections if asked, in the order of the minutes."""
        return [vote for vote in self.votes if vote.number in numbers or (with_elections and vote.is_election)]

    def to_json(self) -> dict[str, Any]:
        """Return the text as plain values, without pictures or embedded files. The keys are a file format."""
        document = self.document
        return {
            "letterhead": asdict(replace(document.letterhead, logo=None)),
            "title": document.title,
            "subtitle": document.subtitle,
            "facts": document.facts,
            "agenda": document.agenda,
            "body": document.body,
            "attendees": [(person.name, person.mode.name, person.detail) for person in document.attendees],
            "signatories": [(person.role, person.name, person.must_sign) for person in document.signatories],
            "reference": self.reference,
            "of_meeting": self.of_meeting,
            "held_on": self.held_on.isoformat(),
            "secretary": self.secretary,
            "opening": self.opening,
            "attendance": self.attendance,
            "rules": self.rules,
            "votes": [(vote.number, vote.title, vote.heading, vote.text, vote.lines) for vote in self.votes],
        }

    @classmethod
    def from_json(cls, data: Mapping[str, Any], logo: bytes | None) -> QuotableMinutes:
        """Read the values of ``to_json``, and add a logo to the letterhead."""
        head = data["letterhead"]
        letterhead = Letterhead(
            name=head["name"],
            tagline=head["tagline"],
            address_lines=tuple(head["address_lines"]),
            footer_lines=tuple(head["footer_lines"]),
            accent=head["accent"],
            is_demonstration=head["is_demonstration"],
            logo=logo,
        )

        document = MinutesContent(
            letterhead=letterhead,
            title=data["title"],
            subtitle=data["subtitle"],
            facts=tuple((label, text) for label, text in data["facts"]),
            agenda=tuple(data["agenda"]),
            body=data["body"],
            attendees=tuple(
                Attendee(name=name, mode=AttendeeGroup[mode], detail=detail) for name, mode, detail in data["attendees"]
            ),
            signatories=tuple(
                DocumentSignatory(role=role, name=name, must_sign=must_sign)
                for role, name, must_sign in data["signatories"]
            ),
        )

        votes = tuple(
            VotePassage(number=number, title=title, heading=heading, text=text, lines=tuple(map(tuple, lines)))
            for number, title, heading, text, lines in data["votes"]
        )
        return cls(
            document=document,
            reference=data["reference"],
            of_meeting=data["of_meeting"],
            held_on=date.fromisoformat(data["held_on"]),
            secretary=data["secretary"],
            opening=data["opening"],
            attendance=data["attendance"],
            rules=data["rules"],
            votes=votes,
        )


def build_quotable_minutes(
    document: MinutesContent, reference: str, facts: MeetingFacts, draft: str
) -> QuotableMinutes:
    """Collect the passages of formal minutes; ``draft`` is their text before its references were expanded."""
    blocks: dict[str, tuple[str, ...]] = {}
    if is_linked_to_facts(facts, draft) or not draft.strip():
        blocks = {entry.key: entry.blocks for entry in apply_rewordings(draft, build_minutes_entries(facts))}

    votes = []
    for item in facts.all_items:
        for vote in item.resolutions:
            text = "\n\n".join(blocks.get(build_entry_key(MinutesEntryKind.VOTE, vote.id), ()))
            lines = list_vote_lines([vote], [])
            votes.append(VotePassage(number=vote.number, title=vote.title, heading=item.title, text=text, lines=lines))
        for election in item.elections:
            if election.rounds or election.is_typed_up:
                text = "\n\n".join(blocks.get(election.key, ()))
                lines = list_vote_lines([], [election])
                votes.append(VotePassage(number=None, title=election.title, heading=item.title, text=text, lines=lines))

    return QuotableMinutes(
        document=document,
        reference=reference,
        of_meeting=format_of_meeting(facts.kind, facts.title),
        held_on=facts.held_on,
        secretary=facts.signing_secretary.text if facts.signing_secretary else "",
        opening=next(iter(blocks.get(MinutesEntryKind.OPENING.value, ())), ""),
        attendance=_quote_attendance(blocks.get(MinutesEntryKind.ATTENDANCE.value, ())),
        rules="\n\n".join(blocks.get(MinutesEntryKind.RULES.value, ())),
        votes=tuple(votes),
    )


def _quote_attendance(paragraphs: Sequence[str]) -> str:
    """Join the paragraphs on attendance, except those that say who held whose proxy: a bank need not know."""
    others = [paragraph for paragraph in paragraphs[1:] if not _PROXY_HOLDERS.search(paragraph)]
    return "\n\n".join((*paragraphs[:1], *others))
