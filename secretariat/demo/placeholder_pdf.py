"""Generate placeholders for the documents that a real association would attach."""

from __future__ import annotations

from io import BytesIO

from secretariat.application import Application
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.pdf.sectioned_summary import SectionedSummaryContent, SummarySection, write_summary


def build_placeholder_pdf(app: Application, title: str) -> bytes:
    """Return a one-page PDF that shows the title."""
    buffer = BytesIO()
    part = SummarySection(title="Document d’exemple", prose=("Ici se range le vrai document de l’association.",))
    head = build_letterhead(app.association.detail(), None)
    write_summary(buffer, SectionedSummaryContent(letterhead=head, title=title, notes=(), parts=(part,)))
    return buffer.getvalue()
