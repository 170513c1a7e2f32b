"""Hold the text of minutes in the form that copies and extracts quote."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from datetime import date
from typing import Any

from secretariat.core.i18n import _
from secretariat.core.rich_text import escape_markdown_inline
from secretariat.core.structs import Struct
from secretariat.features.meetings.minutes.rows import MinutesBlock, MinutesPage, join_opening
from secretariat.features.meetings.minutes.rules.marked_lines import read_decisions
from secretariat.features.meetings.minutes.rules.paragraphs import format_markdown_heading
from secretariat.features.meetings.minutes.rules.signing_line import remove_signing_line
from secretariat.features.meetings.pdf.minutes import Attendee, AttendeeGroup, MinutesContent, format_attendee_groups
from secretariat.features.meetings.rules.minutes_text import find_block_headings, find_text_above, join_paragraphs
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.signature_blocks import DocumentSignatory

# An extract says only on request who held whose proxy at an assembly, or who came late: a bank need not know.
_QUOTED_ATTENDANCE = ("attendance", "minors", "non_voters", "online", "guests", "excused_guests", "overruled", "quorum")


class VotePassage(Struct, frozen=True, kw_only=True):
    """Hold the Markdown ``text`` of resolution ``number``, or of an election if that is None.

    The text is empty if it cannot be found in the minutes. ``heading`` is the one above it, if any.
    """

    number: int | None
    title: str
    heading: str
    text: str

    @property
    def is_election(self) -> bool:
        return self.number is None


class QuotableMinutes(Struct, frozen=True, kw_only=True):
    """Hold printed minutes, with the Markdown passages of which an extract is made.

    ``of_meeting`` reads « de l’assemblée générale ordinaire ». Only earlier versions have ``rules``, on how all
    the resolutions were voted. ``typed_text`` is the user's own text, which a version seals in its record.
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
    decisions: tuple[str, ...] = ()  # those taken without a vote, as plain text
    typed_text: str = ""

    def select_votes(self, numbers: Sequence[int], *, with_elections: bool) -> list[VotePassage]:
        """Return the resolutions that have these numbers, and the elections if asked, in the order of the minutes."""
        return [vote for vote in self.votes if vote.number in numbers or (with_elections and vote.is_election)]

    def with_pictures(self, pictures: Mapping[str, bytes]) -> QuotableMinutes:
        return replace(self, document=replace(self.document, pictures=pictures))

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
            "votes": [(vote.number, vote.title, vote.heading, vote.text) for vote in self.votes],
            "decisions": self.decisions,
        }

    @classmethod
    def from_json(cls, data: Mapping[str, Any], logo: bytes | None, typed_text: str = "") -> QuotableMinutes:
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
            VotePassage(number=number, title=title, heading=heading, text=text)
            for number, title, heading, text, *_counts in data["votes"]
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
            decisions=tuple(data.get("decisions", ())),
            typed_text=typed_text,
        )


def build_quotable_minutes(
    page: MinutesPage, letterhead: Letterhead, reference: str, of_meeting: str
) -> QuotableMinutes:
    """Build the document of a draft page, and collect its passages."""
    headings = find_block_headings(page.text)
    votes = [page.blocks[key] for key in headings if not key.startswith("annex")]
    return QuotableMinutes(
        document=MinutesContent(
            letterhead=letterhead,
            title=page.title,
            subtitle=page.subtitle,
            state=page.state_line,
            held_on=page.header.held_on,
            body=page.printed_text,
            signatories=page.signatories,
        ),
        reference=reference,
        of_meeting=of_meeting,
        held_on=page.header.held_on,
        secretary=page.header.secretary,
        opening=join_opening(sentence for sentence in page.opening if sentence.key in ("meeting", "place")),
        attendance=join_opening(sentence for sentence in page.opening if sentence.key in _QUOTED_ATTENDANCE),
        votes=tuple(
            VotePassage(
                number=block.number, title=block.title, heading=headings[block.key], text=_quote_block(page, block)
            )
            for block in votes
        ),
        decisions=tuple(read_decisions(page.text)),
        typed_text=page.text,
    )


def _quote_block(page: MinutesPage, block: MinutesBlock) -> str:
    if not block.lacks_text:
        return block.text
    above = find_text_above(remove_signing_line(page.text), block.key)
    return "\n\n".join((*above, block.text))


def format_whole_text(document: MinutesContent) -> str:
    """Return as Markdown all that a version printed. Earlier ones had facts, an agenda and names beside their text."""
    escape = escape_markdown_inline
    facts = [_("**{title}**: {counts}.", title=escape(label), counts=escape(text)) for label, text in document.facts]
    agenda = "\n".join(f"{number}. {escape(title)}" for number, title in enumerate(document.agenda, start=1))
    start = [*facts, agenda and format_markdown_heading(_("Agenda")), agenda]

    names = format_attendee_groups(document.attendees)
    body = document.body.strip()
    return join_paragraphs((*start, names, body) if facts else (*start, body, names))
