"""Build a project's label certificate, score sheet and confidentiality undertaking."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, format_list, format_money
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import Stationery
from secretariat.features.committees.rows import MandateRow
from secretariat.features.projects import text as projects_text
from secretariat.features.projects.documents.attestation_pdf import Attestation
from secretariat.features.projects.rows import ProjectRow
from secretariat.features.projects.rules import RAPPORTEUR_COUNT, Opinion
from secretariat.features.projects.rules.scoring_grid import find_disputed_criteria
from secretariat.pdf.sectioned_summary import SectionedSummaryContent, SummarySection
from secretariat.pdf.signature_blocks import DocumentSignatory
from secretariat.pdf.table_layout import Align, PdfColumn


def build_label_attestation(stationery: Stationery, project: ProjectRow) -> Attestation:
    """Build the certificate of a numbered label; it shows neither scores nor reasons."""
    label, association = project.label, stationery.association
    assert label is not None
    assert label.opinion is not None
    facts = (
        (_("Project"), project.title),
        (_("Carrier"), project.carrier),
        (_("Partners"), format_list(project.partners)),
        (_("Call for projects"), projects_text.format_project_call(project)),
        (_("Examined by"), _("{body}, sitting of {date}", body=label.body, date=format_date(label.given_on))),
        (_("Opinion"), _(label.opinion.label)),
    )
    terms = [
        _("The label is the support of the network for this call only: another submission needs another examination."),
        _(
            "The carrier may name the label and show the logo of the association in the papers of this project, as long"
            " as the label is not withdrawn."
        ),
    ]
    if label.opinion is Opinion.RESERVES:
        terms.insert(0, _("The reserves of the committee were notified to the carrier."))
    return Attestation(
        letterhead=build_letterhead(association, stationery.logo),
        title=_("Attestation of the label"),
        number=_("No. {number}", number=label.number),
        statement=_(
            "The association {name} attests that it has given its label to this project.", name=association.name
        ),
        facts=tuple(fact for fact in facts if fact[1]),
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
    grid, currency = project.grid, stationery.association.currency
    names = [review.name for review in project.reviews] or [_("Rapporteur")] * RAPPORTEUR_COUNT
    mark_sets = [review.marks for review in project.reviews] or [()] * RAPPORTEUR_COUNT
    disputed_indexes = find_disputed_criteria(project.mark_sets)
    rows = [
        (
            name,
            str(weight),
            *(str(marks[rank]) if marks else "" for marks in mark_sets),
            _("To talk over") if rank in disputed_indexes else "",
        )
        for rank, (name, weight) in enumerate(grid.criteria)
    ]
    weights = str(sum(weight for _name, weight in grid.criteria))
    scores = (projects_text.format_score(grid.compute_score(marks)) if marks else "" for marks in mark_sets)
    rows.append((_("Note out of 5"), weights, *scores, ""))
    columns = (
        PdfColumn(title=_("Criterion"), width=3),
        PdfColumn(title=_("Weight"), align=Align.RIGHT),
        *(PdfColumn(title=name, width=2, align=Align.RIGHT) for name in names),
        PdfColumn(title="", width=1.6),
    )
    facts = [(_("Partners"), format_list(project.partners))]
    facts += [
        (title, format_money(amount, currency))
        for title, amount in ((_("Budget"), project.budget), (_("Aid asked"), project.asked))
        if amount
    ]
    description = (*(_("{title}: {text}", title=title, text=text) for title, text in facts if text), project.summary)
    current = project.current_opinion
    parts = (
        SummarySection(title=_("The project"), texts=tuple(filter(None, description))),
        SummarySection(
            title=_("The grid"), columns=columns, rows=rows, leads=(projects_text.format_grid_proposal(project),)
        ),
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
            f"{project.carrier} · {projects_text.format_project_call(project)}",
            _("Confidential: for the committee only."),
        ),
        parts=parts,
    )


def build_confidentiality_undertaking(
    stationery: Stationery, meeting: str, held_on: date, projects: Sequence[ProjectRow], seats: Sequence[MandateRow]
) -> SectionedSummaryContent:
    """Build the confidentiality form: a meeting's projects and a signature line per member."""
    terms = _(
        "By signing, each member undertakes to keep secret the files, the marks and the debates of this meeting, to"
        " use them for nothing else, and to step aside for a project of which he is a carrier, a partner or a direct"
        " competitor."
    )
    return SectionedSummaryContent(
        letterhead=build_letterhead(stationery.association, stationery.logo),
        title=_("Undertaking of confidentiality"),
        notes=(_("{meeting} of {date}", meeting=meeting, date=format_date(held_on)), terms),
        parts=(
            SummarySection(
                title=_("Projects"),
                columns=(PdfColumn(title=_("Project")), PdfColumn(title=_("Carrier")), PdfColumn(title=_("Partners"))),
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
