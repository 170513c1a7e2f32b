"""Build the papers of the label committee: a project's scores, and the confidentiality agreement."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, format_list, format_money, join_details
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import Stationery
from secretariat.features.committees.rows import MandateRow
from secretariat.features.projects import text as projects_text
from secretariat.features.projects.rows import ProjectRow
from secretariat.features.projects.rules import RAPPORTEUR_COUNT, find_disputed_criteria
from secretariat.pdf.sectioned_summary import SectionedSummaryContent, SummarySection
from secretariat.pdf.table_layout import Align, PdfColumn

_ROOM_TO_SIGN = "\u00a0\n\u00a0"  # two blank lines


def build_score_document(stationery: Stationery, project: ProjectRow) -> SectionedSummaryContent:
    """Build the committee's document on a project: summary, marks, comments and recusals."""
    opinion = project.current_opinion
    parts = (
        _build_description_section(project, stationery.association.currency),
        _build_grid_section(project),
        *(SummarySection(title=review.name, texts=(review.comment,)) for review in project.reviews if review.comment),
        SummarySection(
            title=_("Who steps aside"),
            texts=tuple(map(projects_text.format_recusal, opinion.recused if opinion else ())),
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
                rows=[(seat.person, seat.organisation, _ROOM_TO_SIGN) for seat in seats],
            ),
        ),
    )
