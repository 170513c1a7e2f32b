"""Print the financial report under the association's letterhead."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy.orm import Session

from secretariat.core.i18n import document_language
from secretariat.features.association.queries import (
    load_association_detail,
    load_logo,
)
from secretariat.features.ledger.rows.financial_report import FinancialReport

if TYPE_CHECKING:
    from secretariat.pdf.atomic_file_output import Target


@document_language()
def render_financial_report(
    session: Session, report: FinancialReport, target: Target, *, invariant: bool = False
) -> int:
    """Write the financial report under the association's letterhead, and return the page count."""
    from secretariat.features.association.letterhead_data import build_letterhead
    from secretariat.features.ledger.report_documents import write_financial_report_pdf

    letterhead = build_letterhead(load_association_detail(session), load_logo(session))
    return write_financial_report_pdf(target, report, letterhead, invariant=invariant)
