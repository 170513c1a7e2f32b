"""Build the papers of a project and the letters to its lead."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from secretariat.core.i18n import _, document_language
from secretariat.core.locale_formatting import format_date, format_list, format_money, join_details
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import Stationery
from secretariat.features.committees.rows import MandateRow
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee, MailAttachment
from secretariat.features.projects import text as projects_text
from secretariat.features.projects.rows import ProjectRow
from secretariat.features.projects.rules import RAPPORTEUR_COUNT, Opinion, find_disputed_criteria
from secretariat.pdf.accessibility_tags import TITLE
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, gap, paragraph
from secretariat.pdf.fonts import Face
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import write_block_pages
from secretariat.pdf.sectioned_summary import SectionedSummaryContent, SummarySection
from secretariat.pdf.signature_blocks import DocumentSignatory, build_signature_strips
from secretariat.pdf.styles import MARGIN, TEXT_WIDTH
from secretariat.pdf.table_layout import Align, PdfColumn
from secretariat.pdf.writer import create_pdf

ATTESTATION = "attestation"  # the key of the label certificate among a letter's enclosures
_INSET = 8.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Attestation:
    """Hold an attestation's content. ``facts`` are (title, text) pairs; the first is its subject, printed larger."""

    letterhead: Letterhead
    title: str
    number: str
    statement: str
    facts: tuple[tuple[str, str], ...]
    terms: tuple[str, ...]
    place_and_date: str
    signatories: tuple[DocumentSignatory, ...]


def write_attestation(target: Target, attestation: Attestation) -> int:
    """Write the attestation as a PDF and return its page count. Raises ``PdfWriteError``."""
    letterhead = attestation.letterhead
    title = f"{attestation.title} · {attestation.number}"
    strips = [
        *paragraph(attestation.title, size=22.0, pitch=14.0, face=Face.BOLD, mark=TITLE),
        *paragraph(attestation.number, size=14.0, pitch=7.0, face=Face.SEMIBOLD),
        gap(8.0),
        *paragraph(attestation.statement, size=11.0, pitch=5.6),
        gap(6.0),
    ]

    x = MARGIN + _INSET
    wide = TEXT_WIDTH - 2 * _INSET
    for rank, (name, text) in enumerate(attestation.facts):
        size = 11.0 if rank else 16.0
        strips += paragraph(name, x=x, wide=wide, size=8.5, pitch=4.4, keeps_with_next=True)
        strips += [*paragraph(text, x=x, wide=wide, size=size, pitch=size * 0.48, face=Face.SEMIBOLD), gap(3.5)]

    strips.append(gap(3.0))
    for text in attestation.terms:
        strips += [*paragraph(text, size=9.5, pitch=4.8), gap(1.5)]

    with create_pdf(target, title=title, author=letterhead.name) as pdf:
        strips += [gap(6.0), *paragraph(attestation.place_and_date, x=120.0, wide=70.0, keeps_with_next=True)]
        strips += build_signature_strips(pdf, attestation.signatories, signing_height=18.0)
        return write_block_pages(pdf, letterhead, title, (Block(tuple(strips)),))


def build_label_attestation(stationery: Stationery, project: ProjectRow) -> Attestation:
    """Build the certificate of a numbered label; it shows neither scores nor reasons."""
    label = project.label
    association = stationery.association
    assert label is not None
    assert label.opinion is not None

    facts = (
        (_("Project"), project.title),
        (_("Project leader"), project.carrier),
        (_("Partners"), format_list(project.partners)),
        (_("Call for projects"), projects_text.format_project_call(project)),
        (_("Examined by"), _("{body}, meeting of {date}", body=label.body, date=format_date(label.given_on))),
        (_("Opinion"), _(label.opinion.label)),
    )

    terms = []
    if label.opinion is Opinion.RESERVES:
        terms.append(_("The project leader was notified of the committee’s reservations."))
    if project.call_title:
        only_this_call = _(
            "The label expresses the network’s support for this call only. Any other submission requires a new review."
        )
        terms.append(only_this_call)
    terms.append(
        _(
            "The project leader may mention the label and use the association’s logo in the project’s documents, "
            "unless the label is withdrawn."
        )
    )

    return Attestation(
        letterhead=build_letterhead(association, stationery.logo),
        title=_("Label certificate"),
        number=_("No. {number}", number=label.number),
        statement=_(
            "The association {name} certifies that it awarded its label to this project.", name=association.name
        ),
        facts=tuple((title, text) for title, text in facts if text),
        terms=tuple(terms),
        place_and_date=_("{city}, {date}", city=association.city, date=format_date(label.issued_on or stationery.on)),
        signatories=tuple(
            DocumentSignatory(role=signatory.title, name=signatory.name, image=signatory.signature)
            for signatory in stationery.signatories
            if signatory.is_default
        ),
    )


def build_score_document(stationery: Stationery, project: ProjectRow) -> SectionedSummaryContent:
    """Build the committee's document on a project: summary, marks, comments and recusals."""
    current = project.current_opinion
    parts = (
        _build_description_section(project, stationery.association.currency),
        _build_grid_section(project),
        *(SummarySection(title=review.name, texts=(review.comment,)) for review in project.reviews if review.comment),
        SummarySection(
            title=_("Who steps aside"),
            texts=tuple(map(projects_text.format_recusal, current.recused if current else ())),
        ),
    )

    return SectionedSummaryContent(
        letterhead=build_letterhead(stationery.association, stationery.logo),
        title=_("Project “{title}”", title=project.title),
        notes=(
            join_details(project.carrier, projects_text.format_project_call(project)),
            _("Confidential: for the committee only."),
        ),
        parts=parts,
    )


def _build_description_section(project: ProjectRow, currency: str) -> SummarySection:
    facts = [(_("Partners"), format_list(project.partners))]
    for title, amount in ((_("Budget"), project.budget), (_("Aid requested"), project.asked)):
        if amount:
            facts.append((title, format_money(amount, currency)))

    texts = [_("{title}: {text}", title=title, text=text) for title, text in facts if text]
    if project.summary:
        texts.append(project.summary)
    return SummarySection(title=_("The project"), texts=tuple(texts))


def _build_grid_section(project: ProjectRow) -> SummarySection:
    """Build the table of marks, with a column per rapporteur. Until they are named, their columns are blank."""
    grid = project.grid
    names = [review.name for review in project.reviews] or [_("Rapporteur")] * RAPPORTEUR_COUNT
    mark_sets = [review.marks for review in project.reviews] or [()] * RAPPORTEUR_COUNT
    disputed_indexes = find_disputed_criteria(project.mark_sets)

    rows = []
    for rank, (name, weight) in enumerate(grid.criteria):
        cells = [str(marks[rank]) if marks else "" for marks in mark_sets]
        rows.append((name, str(weight), *cells, _("To discuss") if rank in disputed_indexes else ""))

    total_weight = sum(weight for _name, weight in grid.criteria)
    scores = [projects_text.format_score(grid.compute_score(marks)) if marks else "" for marks in mark_sets]
    rows.append((_("Score out of 5"), str(total_weight), *scores, ""))

    columns = (
        PdfColumn(title=_("Criterion"), width=3),
        PdfColumn(title=_("Weight"), align=Align.RIGHT),
        *(PdfColumn(title=name, width=2, align=Align.RIGHT) for name in names),
        PdfColumn(title="", width=1.6),
    )
    return SummarySection(
        title=_("Scoring grid"), columns=columns, rows=rows, leads=(projects_text.format_grid_proposal(project),)
    )


def build_confidentiality_undertaking(
    stationery: Stationery, meeting: str, held_on: date, projects: Sequence[ProjectRow], seats: Sequence[MandateRow]
) -> SectionedSummaryContent:
    """Build the confidentiality form: a meeting's projects and a signature line per member."""
    terms = _(
        "By signing, each member agrees to keep the applications, scores and discussions of this meeting "
        "confidential, to use them for no other purpose, and to withdraw from any project of which they are a leader,"
        " partner or direct competitor."
    )
    return SectionedSummaryContent(
        letterhead=build_letterhead(stationery.association, stationery.logo),
        title=_("Confidentiality agreement"),
        notes=(_("{meeting} of {date}", meeting=meeting, date=format_date(held_on)), terms),
        parts=(
            SummarySection(
                title=_("Projects"),
                columns=(
                    PdfColumn(title=_("Project")),
                    PdfColumn(title=_("Project leader")),
                    PdfColumn(title=_("Partners")),
                ),
                rows=[(project.title, project.carrier, ", ".join(project.partners)) for project in projects],
            ),
            SummarySection(
                title=_("Signatures"),
                columns=(
                    PdfColumn(title=_("Name")),
                    PdfColumn(title=_("Organisation")),
                    PdfColumn(title=_("Signature")),
                ),
                rows=[(seat.person, seat.organisation, "\u00a0\n\u00a0") for seat in seats],
            ),
        ),
    )


@dataclass(frozen=True, kw_only=True)
class ProjectLeadLetters(LetterCorrespondence):
    """Hold letters to carriers; ``projects`` maps carrier ids to projects with a voted opinion."""

    projects: Mapping[int, ProjectRow]

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Return the merge values of the addressee's project and of the committee's opinion on it."""
        project = self.projects[addressee.party_id]
        current = project.current_opinion
        values = {
            "project": project.title,
            "project_call": project.call_title,
            "project_closing": format_date(project.closes_on) if project.closes_on else "",
        }

        if current is None:  # The label was only noted, without a vote.
            assert project.granted_on is not None
            empty = dict.fromkeys(
                ("opinion_reasons", "opinion_advice", "label_number", "has_reserves", "is_adjourned"), ""
            )
            opinion = _(Opinion.LABELLED.label).lower()
            return {**values, **empty, "committee_day": format_date(project.granted_on), "opinion": opinion}

        return {
            **values,
            "committee_day": format_date(current.given_on),
            "opinion": _(current.opinion.label).lower() if current.opinion is not None and current.is_given else "",
            "opinion_reasons": current.reasons,
            "opinion_advice": current.advice,
            "label_number": (current.number or "") if current.is_label else "",
            "has_reserves": current.opinion is Opinion.RESERVES,
            "is_adjourned": current.opinion is Opinion.ADJOURNED,
        }

    @document_language()
    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Add the label certificate to the enclosures, if requested and the label has a number."""
        files = super().build_enclosures(addressee, keys)
        project = self.projects[addressee.party_id]
        if ATTESTATION not in keys or project.label is None or not project.label.number:
            return files

        pages = io.BytesIO()
        write_attestation(pages, build_label_attestation(self.stationery, project))
        name = _("Attestation {number}", number=project.label.number)
        return *files, MailAttachment(name=f"{name}.pdf", content=pages.getvalue())
