"""Write a meeting's minutes as the PDF that is signed and archived (AG-34), or as a Word document."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from enum import Enum

import msgspec

from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_date
from secretariat.core.progress import Progress
from secretariat.core.rich_text import escape_markdown_inline
from secretariat.core.structs import Struct
from secretariat.features.meetings.rules.minutes_text import split_annexes
from secretariat.pdf.accessibility_tags import FIRST_ITEM, ITEM_BODY, NEXT_ITEM
from secretariat.pdf.archive_metadata import EmbeddedFile
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, PlacedText, Strip, gap, keep_last_lines_with_next, paragraph
from secretariat.pdf.docx_writer import WordColumns, WordDocument, write_docx
from secretariat.pdf.fonts import Face
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.markdown_layout import lay_out_markdown
from secretariat.pdf.multipage_document import build_heading_strips, write_block_pages
from secretariat.pdf.signature_blocks import DocumentSignatory, build_signature_strips
from secretariat.pdf.styles import MARGIN, TEXT_WIDTH
from secretariat.pdf.text_wrapping import break_lines
from secretariat.pdf.writer import PdfWriter, create_pdf

_LABEL_WIDTH = 42.0
_LIST_TEXT_SIZE = 9.5  # of the facts
_LIST_PITCH = 4.9
_LINES_KEPT_WITH_OUTCOME = 2


class AttendeeGroup(Enum):
    """List the ways of attending that earlier versions sealed by name; each value is the heading of that group."""

    PRESENT = N_("Attending in the room")
    REMOTE = N_("Attending remotely")
    REPRESENTED = N_("Attending by proxy")
    NON_VOTING = N_("Attending without a vote")
    ADVANCE = N_("Voted online or by post")
    EXCUSED = N_("Sent apologies")
    ABSENT = N_("Did not attend")


class Attendee(Struct, frozen=True, kw_only=True):
    """Hold one name of the attendance list; ``detail`` is the organisation, the office or « par … »."""

    name: str
    mode: AttendeeGroup
    detail: str = ""


class MinutesContent(Struct, frozen=True, kw_only=True):
    """Hold the content of printed minutes.

    Attributes:
        body: Markdown text, which shows ``pictures`` by name.
        state: Line under the title, such as « Projet soumis à approbation ».
        facts: (label, text) pairs: date, place, chair, secretary, quorum…
        agenda, attendees: Only in the Word copy of minutes that an earlier version finished, whose PDF is archived.
        mark: Line in the last footer of a PDF (its fingerprint), or in each footer of a Word document.
    """

    letterhead: Letterhead
    title: str
    body: str
    pictures: Mapping[str, bytes] = msgspec.field(default_factory=dict)
    subtitle: str = ""
    held_on: date | None = None  # for the running head
    state: str = ""
    facts: tuple[tuple[str, str], ...] = ()
    agenda: tuple[str, ...] = ()
    attendees: tuple[Attendee, ...] = ()
    signatories: tuple[DocumentSignatory, ...] = ()
    mark: str = ""
    annexes: tuple[EmbeddedFile, ...] = ()  # embedded in the PDF


def write_minutes(
    target: Target, minutes: MinutesContent, *, progress: Progress | None = None, invariant: bool = False
) -> int:
    """Write the minutes as a PDF and return the page count.

    Raises ``PdfWriteError``; can be cancelled through ``progress``.
    """
    with create_pdf(
        target,
        title=minutes.title,
        author=minutes.letterhead.name,
        invariant=invariant,
        annexes=minutes.annexes,
    ) as pdf:
        blocks = _lay_out_minutes(pdf, minutes)
        head = minutes.title
        if minutes.held_on is not None:
            head = _("{meeting} of {date}", meeting=head, date=format_date(minutes.held_on))
        return write_block_pages(pdf, minutes.letterhead, head, blocks, progress=progress, last_mark=minutes.mark)


def _lay_out_minutes(pdf: PdfWriter, minutes: MinutesContent) -> list[Block]:
    lines = tuple(text for text in (minutes.subtitle, minutes.state) if text)
    start = build_heading_strips(minutes.title, lines, wide=TEXT_WIDTH)
    start += _lay_out_facts(minutes.facts)

    signatures = build_signature_strips(pdf, minutes.signatories, signing_height=22.0)
    body_text, annexes_text = split_annexes(minutes.body)
    body = [_keep_results_with_resolutions(block) for block in lay_out_markdown(body_text, pdf, minutes.pictures)]
    annexes = lay_out_markdown(annexes_text, pdf, minutes.pictures)

    # The signatures stay together, on the same page as the last lines of the text.
    if signatures and body:
        body = keep_last_lines_with_next(body)
        signatures = [*(strip._replace(keeps_with_next=True) for strip in signatures[:-1]), signatures[-1]]

    return [Block(tuple(start)), *body, Block(tuple(signatures)), *annexes]


def write_minutes_docx(target: Target, minutes: MinutesContent) -> None:
    """Write the minutes as a Word document, in the order of the PDF and without its embedded files.

    Raises ``InfrastructureError`` on a disk error.
    """
    escape = escape_markdown_inline
    facts = tuple((escape(label), escape(text)) for label, text in minutes.facts)
    start: list[str | WordColumns] = [WordColumns(rows=facts, widths=(_LABEL_WIDTH, TEXT_WIDTH - _LABEL_WIDTH))]
    if minutes.agenda:
        items = (f"{number}. {escape(text)}" for number, text in enumerate(minutes.agenda, start=1))
        start.append("\n".join(("## " + _("Agenda"), *items)))

    body, annexes = split_annexes(minutes.body)
    appendix = [annexes]
    names = format_attendee_groups(minutes.attendees)
    if minutes.facts:
        start.append(names)
    else:
        appendix.append(names)

    document = WordDocument(
        letterhead=minutes.letterhead,
        title=minutes.title,
        lines=tuple(text for text in (minutes.subtitle, minutes.state) if text),
        body=(*start, body),
        images=minutes.pictures,
        signatories=minutes.signatories,
        appendix=tuple(appendix),
        mark=minutes.mark,
    )
    write_docx(target, document)


def _keep_results_with_resolutions(block: Block) -> Block:
    """Keep the outcome of a vote with the lines above it: alone, a rejected text reads as a decision."""
    outcomes = {(Face.SEMIBOLD, pgettext("resolution", "adopted")), (Face.SEMIBOLD, pgettext("resolution", "rejected"))}
    result = Block(())
    for strip in block.strips:
        if any((face, words.strip()) in outcomes for text in strip.texts for face, words in text.line):
            (result,) = keep_last_lines_with_next([result], _LINES_KEPT_WITH_OUTCOME)
        result = Block((*result.strips, strip))
    return replace(block, strips=result.strips)


def _lay_out_facts(facts: Sequence[tuple[str, str]]) -> list[Strip]:
    size = _LIST_TEXT_SIZE
    pitch = _LIST_PITCH
    baseline = pitch / 2 + size * 0.12
    text_width = TEXT_WIDTH - _LABEL_WIDTH

    strips: list[Strip] = []
    for index, (label, text) in enumerate(facts):
        rows = paragraph(text, x=MARGIN + _LABEL_WIDTH, wide=text_width, size=size, pitch=pitch, mark=ITEM_BODY)
        label_lines = break_lines(label, size, _LABEL_WIDTH - 3)
        while len(rows) < len(label_lines):
            rows.append(Strip(pitch))

        # Screen readers must get the whole label before its text.
        item_tag = NEXT_ITEM if index else FIRST_ITEM
        label_texts = [
            PlacedText(MARGIN, baseline + rank * pitch, line, size, None if rank else item_tag)
            for rank, line in enumerate(label_lines)
        ]
        keeps_with_next = rows[0].keeps_with_next or len(label_lines) > 1
        rows[0] = Strip(pitch, (*label_texts, *rows[0].texts), keeps_with_next=keeps_with_next)
        strips += [*rows, gap(0.6)]
    return strips


def format_attendee_groups(attendees: Sequence[Attendee]) -> str:
    """Format the attendance list as Markdown: one paragraph for each group, with its count and its names."""
    paragraphs = []
    for mode in AttendeeGroup:
        names = [
            escape_markdown_inline(f"{person.name} ({person.detail})" if person.detail else person.name)
            for person in attendees
            if person.mode is mode
        ]
        if names:
            paragraphs.append(
                _("**{label}** ({count}): {names}", label=_(mode.value), count=len(names), names=", ".join(names))
            )
    return "\n\n".join(paragraphs)
