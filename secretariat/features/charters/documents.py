"""Lay out the signing forms of a charter and the poster of its signatories."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple

from secretariat.core.french_wording import add_non_breaking_spaces
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, format_short_date, join_details
from secretariat.features.charters.rows import CharterDetail, CharterRow, SignatoryLine
from secretariat.features.charters.rules import CharterKind
from secretariat.features.charters.text import (
    format_edition,
    format_public_signer,
    format_signatory_count,
    format_unnamed_count,
)
from secretariat.pdf.accessibility_tags import PARAGRAPH, TITLE
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, PlacedBox, PlacedText, Strip, gap, paragraph, sum_strip_heights
from secretariat.pdf.canvas import PdfCanvas
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import paginate_document, write_block_pages
from secretariat.pdf.styles import BORDER, HAIRLINE, INK, MARGIN, MM, RIGHT, TEXT_WIDTH
from secretariat.pdf.writer import NothingToPrintError, PdfWriter, create_pdf

_TEXT_SIZES = (13.0, 12.0, 11.0, 10.0, 9.0)
# (columns, font size), largest first
_POSTER_LAYOUTS = ((2, 14.0), (2, 12.0), (3, 10.0), (3, 9.0), (3, 8.0), (3, 7.0))
_DENSE_FONT_SIZE = 8.0  # At this size and below, entries have almost no space between them.
_GUTTER = 6.0
_FIRST_PAGE_HEIGHT = 236.0
_NEXT_PAGE_HEIGHT = 248.0


@dataclass(frozen=True, slots=True, kw_only=True)
class CharterSigningForm:
    """Hold a form for one signatory, named in ``undertaking``.

    ``blanks`` are filled in and ``choices`` ticked by hand.
    """

    title: str
    subtitle: str
    text: str
    undertaking: str
    blanks: tuple[str, ...]
    choices: tuple[str, ...]


class PosterEntry(NamedTuple):
    name: str
    signed_on: str
    signer: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SignatoryPoster:
    """Hold a poster of signatories; ``note`` ends the list."""

    title: str
    subtitle: str
    count: str
    names: Sequence[PosterEntry]
    note: str = ""


def write_signing_forms(target: Target, head: Letterhead, forms: Sequence[CharterSigningForm]) -> None:
    """Write charter signing forms as a PDF, shrinking the text to fit each on one page if possible.

    Raises ``NothingToPrintError`` or ``PdfWriteError``.
    """
    if not forms:
        raise NothingToPrintError

    with create_pdf(target, title=forms[0].title, author=head.name) as pdf:
        for form in forms:
            for size in _TEXT_SIZES:
                blocks = (
                    _build_heading(form.title, form.subtitle),
                    _build_text(form.text, size),
                    _build_signing_area(form),
                )
                if len(paginate_document(pdf, blocks)) == 1:
                    break
            write_block_pages(pdf, head, form.title, blocks)
            pdf.end_section()


def write_signatory_poster(target: Target, head: Letterhead, poster: SignatoryPoster) -> int:
    """Write the signatories in two or three columns, as large as the fewest pages allow; return the page count."""
    with create_pdf(target, title=poster.title, author=head.name) as pdf:
        tries = (_lay_out_poster(poster, columns, size) for columns, size in _POSTER_LAYOUTS)
        return write_block_pages(pdf, head, poster.title, min(tries, key=partial(_count_pages, pdf)))


def _count_pages(pdf: PdfWriter, blocks: Sequence[Block]) -> int:
    return len(paginate_document(pdf, blocks))


def _build_heading(title: str, subtitle: str) -> Block:
    return Block(
        (
            *paragraph(add_non_breaking_spaces(title), size=22.0, pitch=10.0, face=Face.BOLD, mark=TITLE),
            *paragraph(subtitle, size=10.5, pitch=6.0),
            Strip(5.0, boxes=(PlacedBox(MARGIN, 3.0, TEXT_WIDTH, 0.3, fill=HAIRLINE),)),
        )
    )


def _build_text(text: str, size: float) -> Block:
    strips: list[Strip] = []
    for line in add_non_breaking_spaces(text).splitlines():
        if line.strip():
            strips += [gap(size * 0.25), *paragraph(line, size=size, pitch=size / 2)]
    return Block(tuple(strips))


def _build_signing_area(form: CharterSigningForm) -> Block:
    """Build the undertaking, the boxes to tick, the blanks and the frame for the signature, kept on one page."""
    strips = [Strip(9.0, boxes=(PlacedBox(MARGIN, 6.0, TEXT_WIDTH, 0.3, fill=HAIRLINE),))]
    strips += paragraph(form.undertaking, size=10.5, pitch=5.4, face=Face.SEMIBOLD)

    for choice in form.choices:
        lines = paragraph(choice, x=MARGIN + 6.5, wide=TEXT_WIDTH - 6.5, size=9.7)
        strips += [Strip(2.0), lines[0]._replace(boxes=(PlacedBox(MARGIN, 0.6, 3.6, 3.6, stroke=INK),)), *lines[1:]]

    for label in form.blanks:
        left = MARGIN + measure_text(label, Face.REGULAR, 9.7) / MM + 3.0
        label_text = PlacedText(MARGIN, 7.0, ((Face.REGULAR, label),), 9.7, PARAGRAPH)
        strips.append(Strip(9.0, (label_text,), boxes=(PlacedBox(left, 8.0, RIGHT - left, 0.2, fill=BORDER),)))

    caption = PlacedText(MARGIN + 3.0, 9.0, ((Face.REGULAR, _("Signature")),), 9.0, PARAGRAPH)
    strips.append(Strip(32.0, (caption,), boxes=(PlacedBox(MARGIN, 4.0, 90.0, 28.0, stroke=BORDER),)))
    return Block((*(strip._replace(keeps_with_next=True) for strip in strips[:-1]), strips[-1]))


def _lay_out_poster(poster: SignatoryPoster, columns: int, size: float) -> tuple[Block, ...]:
    """Lay out a poster, filling each page's columns from top to bottom. A column always takes at least one entry."""
    heading = _build_heading(poster.title, poster.subtitle)
    count = Block((*paragraph(poster.count, size=15.0, pitch=8.0, face=Face.BOLD), Strip(3.0)))
    note = Block((gap(3.0), *paragraph(poster.note, size=9.0, pitch=4.5)) if poster.note else ())

    wide = (TEXT_WIDTH - _GUTTER * (columns - 1)) / columns
    heights = [sum_strip_heights(_lay_out_entry(entry, MARGIN, wide, size)) for entry in poster.names]
    available = _FIRST_PAGE_HEIGHT - sum_strip_heights((*heading.strips, *count.strips))

    pages = []
    start = 0
    while start < len(heights):
        # The last page has columns of about the same height.
        even_height = sum(heights[start:]) / columns + max(heights[start:])
        placed: list[tuple[float, Strip]] = []
        for rank in range(columns):
            top = 0.0
            x = MARGIN + rank * (wide + _GUTTER)
            while start < len(heights):
                is_column_full = top + heights[start] > min(available, even_height - 0.01)
                if top and is_column_full:
                    break
                for strip in _lay_out_entry(poster.names[start], x, wide, size):
                    placed.append((top, strip))
                    top += strip.height
                start += 1

        page_height = max(top + strip.height for top, strip in placed)
        pages.append(Block((Strip(page_height, draws=partial(_draw, placed)),)))
        available = _NEXT_PAGE_HEIGHT
    return heading, count, *pages, note


def _lay_out_entry(entry: PosterEntry, x: float, wide: float, size: float) -> list[Strip]:
    """Lay out a name with the date at the right of its last line, and the signer below."""
    name, day, signer = entry
    small = max(size * 0.68, 6.0)
    date_width = measure_text(day, Face.REGULAR, small) / MM
    lines = paragraph(name, x=x, wide=wide - date_width - 1.5, size=size, pitch=size * 0.42, face=Face.SEMIBOLD)
    dated = PlacedText(x + wide - date_width, lines[-1].texts[0].baseline, ((Face.REGULAR, day),), small, PARAGRAPH)
    lines[-1] = lines[-1]._replace(texts=(*lines[-1].texts, dated))

    if signer:
        lines += paragraph(signer, x=x, wide=wide, size=small, pitch=small * 0.44)
    return [*lines, Strip(size * (0.14 if size > _DENSE_FONT_SIZE else 0.02))]


def _draw(placed: Sequence[tuple[float, Strip]], canvas: PdfCanvas, top: float) -> None:
    for below, strip in placed:
        strip.draw(canvas, top + below)


def _format_subtitle(charter: CharterRow) -> str:
    return join_details(format_edition(charter.edition), charter.edition.adopted_by)


def build_signing_form(charter: CharterRow, line: SignatoryLine | None) -> CharterSigningForm:
    """Build the charter's signing form in a signatory's name, or a blank one if ``line`` is None."""
    edition = charter.edition
    is_person = line is not None and line.is_person
    is_manifesto = charter.kind is CharterKind.MANIFESTO

    name = line.name if line else _("The signatory named below")
    if line is not None and line.representative and not is_person:
        person = ", ".join(filter(None, (line.representative, line.function)))
        name = _("{name}, represented by {person},", name=name, person=person)
    if is_manifesto:
        undertaking = _("{name} supports this manifesto, version {number} of {date}.")
    else:
        undertaking = _("{name} agrees to abide by this charter, version {number} of {date}.")

    choices = [] if is_person else [_("I agree to the publication of my organisation’s name.")]
    choices.append(_("I agree to the publication of my name and position."))
    if is_manifesto and (is_person or line is None):
        choices.append(
            _("I sign in my own name and expressly consent to the association keeping a record of my support.")
        )

    blanks = [] if line else [_("Organisation or person"), _("E-mail")]
    if not is_person:
        if line and line.representative:
            blanks.append(_("Name and position, if another person signs"))
        else:
            blanks.append(_("Name and position of the signer"))

    return CharterSigningForm(
        title=charter.title,
        subtitle=_format_subtitle(charter),
        text=edition.text,
        choices=tuple(choices),
        undertaking=undertaking.format(name=name, number=edition.number, date=format_date(edition.dated_on)),
        blanks=(*blanks, _("Place and date")),
    )


def build_signatory_poster(detail: CharterDetail) -> SignatoryPoster:
    """Build the public list of consenting signatories; the others are only counted (NET-43)."""
    names = [
        PosterEntry(line.name, format_short_date(line.latest_signature.signed_on), format_public_signer(line))
        for line in detail.published
    ]
    return SignatoryPoster(
        title=detail.charter.title,
        subtitle=_format_subtitle(detail.charter),
        names=names,
        count=format_signatory_count(detail),
        note=format_unnamed_count(detail),
    )
