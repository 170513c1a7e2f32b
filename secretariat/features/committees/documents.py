"""Build and write the list of officers sent to the prefecture (AG-38)."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, format_long_date, format_short_date, join_details
from secretariat.core.progress import Progress
from secretariat.core.structs import Struct
from secretariat.features.association.letterhead_data import (
    build_letterhead,
    build_paper_signatories,
    format_registered_address,
)
from secretariat.features.association.rows import AssociationDetail, SignerRow
from secretariat.features.committees.rows import OfficerRow, OfficersDiff
from secretariat.features.committees.rules import compute_declaration_deadline
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, Strip, gap, keep_last_lines_with_next, paragraph
from secretariat.pdf.fonts import Face
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import build_heading_strips, write_block_pages
from secretariat.pdf.signature_blocks import DocumentSignatory, build_signature_strips
from secretariat.pdf.styles import MARGIN, PANEL
from secretariat.pdf.table_layout import PdfColumn, PdfTableLayout, add_background
from secretariat.pdf.text_wrapping import break_lines
from secretariat.pdf.writer import create_pdf

__all__ = ["PdfColumn", "OfficersList", "OfficersSection", "write_officers"]

_TABLE_FONT_SIZE = 8.5


class OfficersSection(Struct, frozen=True, kw_only=True):
    """Hold one titled section, with one formatted text per cell. ``empty`` is printed if there is no row."""

    title: str
    rows: Sequence[Sequence[str]]
    empty: str = ""


class OfficersList(Struct, frozen=True, kw_only=True):
    """Hold the list's content: ``facts`` go under the title, ``closing`` before the signatures."""

    letterhead: Letterhead
    title: str
    facts: tuple[str, ...]
    columns: tuple[PdfColumn, ...]
    parts: tuple[OfficersSection, ...]
    closing: tuple[str, ...] = ()
    signatories: tuple[DocumentSignatory, ...] = ()


def write_officers(
    target: Target, document: OfficersList, *, progress: Progress | None = None, invariant: bool = False
) -> int:
    """Write the list of officers as a PDF and return its page count.

    Raises ``PdfWriteError``; can be cancelled through ``progress``.
    """
    letterhead = document.letterhead
    with create_pdf(
        target, title=document.title, author=letterhead.name, invariant=invariant, is_landscape=True
    ) as pdf:
        page = pdf.new_canvas()
        wide = page.width - 2 * MARGIN
        columns = (PdfColumn(title=_("Situation"), width=2.5), *document.columns)
        layout = PdfTableLayout(columns, wide=wide, size=_TABLE_FONT_SIZE, tallest=page.height - 80)
        header = add_background(layout.build_header(columns), left=MARGIN, wide=wide, fill=PANEL)
        blocks = [Block(tuple(build_heading_strips(document.title, document.facts, wide=wide)))]

        # One table for all the sections, so that a usual board fits on the page that is signed.
        rows: list[Strip] = []
        for part in document.parts:
            for index, cells in enumerate(part.rows):
                # Any row may start a page, where somebody who left must not pass for an officer.
                face = Face.SEMIBOLD if index == 0 else Face.REGULAR
                title = break_lines(part.title, _TABLE_FONT_SIZE, wide, face)
                rows += layout.build_row((title, *cells))
        if rows:
            blocks.append(Block(tuple(rows), header=header))

        for part in document.parts:
            if not part.rows and part.empty:
                blocks.append(Block((gap(2.0), *paragraph(part.empty, wide=wide, size=9.5))))

        ending: list[Strip] = [gap(3.0)]
        for text in document.closing:
            ending += paragraph(text, wide=wide, size=9.5, keeps_with_next=True)
        ending += build_signature_strips(pdf, document.signatories, signing_height=16.0)

        # The page that is signed always carries names.
        blocks = [*keep_last_lines_with_next(blocks, 3), Block(tuple(ending))]
        return write_block_pages(pdf, letterhead, document.title, blocks, progress=progress)


def build_officers_list(
    association: AssociationDetail, logo: bytes | None, change: OfficersDiff, signers: Sequence[SignerRow]
) -> OfficersList:
    """Build the document listing the officers after a change, then those who left.

    Missing details are left blank, to be completed by hand.
    """
    is_without_change = change.is_empty and change.first_changed_on is None
    deadline = compute_declaration_deadline(change.first_changed_on or change.changed_on, association.territory)
    if is_without_change:
        period = _("Situation on {date}", date=format_date(change.changed_on))
        reminder = ""
    else:
        period = _format_change_period(change)
        reminder = _(
            "To be declared to the registry of associations by {date} (law of 1 July 1901, article 5).",
            date=format_date(deadline.target),
        )
    facts = (period, _format_identifiers(association), reminder)

    return OfficersList(
        letterhead=build_letterhead(association, logo),
        title=_("Persons in charge of the administration"),
        facts=tuple(text for text in facts if text),
        columns=(
            PdfColumn(title=_("Family name and first names"), width=2.4),
            PdfColumn(title=_("Position in the association"), width=2.6),
            PdfColumn(title=_("Profession"), width=1.8),
            PdfColumn(title=_("Nationality"), width=1.3),
            PdfColumn(title=_("Born on"), width=1.3),
            PdfColumn(title=_("Domicile"), width=3.0),
        ),
        parts=_build_sections(change, is_without_change=is_without_change),
        closing=(_("Certified true, in {city}, on", city=association.city) if association.city else "",),
        signatories=build_paper_signatories(signers),
    )


def _format_change_period(change: OfficersDiff) -> str:
    if change.first_changed_on is None:
        return _("Change of {date}", date=format_long_date(change.changed_on))
    return _(
        "Changes from {first} to {last}",
        first=format_date(change.first_changed_on),
        last=format_date(change.changed_on),
    )


def _format_identifiers(association: AssociationDetail) -> str:
    identifiers = []
    if association.rna:
        identifiers.append(_("RNA {number}", number=association.rna))
    if registered_address := format_registered_address(association):
        identifiers.append(_("Registered office: {address}", address=registered_address))
    return join_details(*identifiers)


def _build_sections(change: OfficersDiff, *, is_without_change: bool) -> tuple[OfficersSection, ...]:
    """Build the sections of the current officers that have rows, then the section of those who left."""
    current = (
        OfficersSection(
            title=_("Incoming officers"),
            rows=[_build_cells(officer) for officer in change.incoming],
            empty=_("Nobody took office."),
        ),
        OfficersSection(
            title=_("Changed position"),
            rows=[_build_cells(officer) for officer in change.changed],
            empty=_("Nobody."),
        ),
        OfficersSection(
            title=_("In office") if is_without_change else _("Unchanged officers"),
            rows=[_build_cells(officer) for officer in change.unchanged],
            empty=_("Nobody."),
        ),
    )
    sections = [section for section in current if section.rows]

    # Somebody whose position changed may have left an office.
    is_known_that_all_stay = change.has_former_officers and not change.changed
    outgoing = OfficersSection(
        title=_("Outgoing officers"),
        rows=[_build_cells(officer) for officer in change.outgoing],
        empty=_("Nobody left office.") if is_known_that_all_stay and not is_without_change else "",
    )
    return (*sections, outgoing)


def _format_signing_power(officer: OfficerRow) -> str:
    """Return the label of an officer's signing power, e.g. « signe seul » (CA-2)."""
    assert officer.signature is not None
    return _(officer.signature.label).lower()


def _build_cells(officer: OfficerRow) -> tuple[str, ...]:
    name = f"{officer.last_name.upper()} {officer.first_name}".strip()
    positions = ", ".join(officer.functions)
    if officer.signature:
        positions += f" ({_format_signing_power(officer)})"
    if officer.organisation:
        positions = _("{position}, representing {organisation}", position=positions, organisation=officer.organisation)

    return (
        f"{officer.civility} {name}".strip(),
        positions,
        officer.profession,
        officer.nationality,
        format_short_date(officer.born_on) if officer.born_on else "",
        officer.domicile,
    )
