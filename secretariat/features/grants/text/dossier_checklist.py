"""Format the remaining tasks for the documents of a grant dossier."""

from __future__ import annotations

from dataclasses import replace

from secretariat.core.i18n import N_, _, pgettext
from secretariat.features.grants.rows.dossier import DossierDocumentRow, GrantDossier
from secretariat.features.grants.rules.dossier_documents_and_questions import DocumentReadiness
from secretariat.features.grants.text import GrantWarning, iter_funding_warnings

_READINESS_LABELS = {
    DocumentReadiness.TO_READ: N_("To read over"),
    DocumentReadiness.TO_SIGN: N_("To sign"),
    DocumentReadiness.MISSING: N_("To supply"),
    DocumentReadiness.TO_FREEZE: N_("Report to freeze"),
}


def format_document_readiness(document: DossierDocumentRow) -> str:
    """Format the status of a dossier document: « Prêt », « 7 à compléter », « À fournir »."""
    match document.readiness:
        case DocumentReadiness.READY:
            return pgettext("paper of a dossier", "Ready")
        case DocumentReadiness.AWAITED:
            return pgettext("paper of a dossier", "Awaited")
        case DocumentReadiness.TO_COMPLETE:
            return _("{count} to complete", count=len(document.lacks))
    return _(_READINESS_LABELS[document.readiness])


def list_dossier_warnings(dossier: GrantDossier) -> list[GrantWarning]:
    """List the warnings about a grant's figures as the dossier prints them.

    A financial report always uses the amounts paid, whatever the date.
    """
    return list(iter_funding_warnings(replace(dossier.detail, printed_for=dossier.step)))


def format_warning_line(warning: GrantWarning) -> str:
    """Format a warning as a line of the dossier's « still to supply » list."""
    return _(
        "To check: {what} ({why})", what=warning.text, why="\u202f; ".join(warning.detail.splitlines()).rstrip(".")
    )


def format_pending_document_line(document: DossierDocumentRow) -> str:
    """Format an unfinished document as a line of the dossier's « still to supply » list."""
    return _(
        "{title}: {state} ({why})",
        title=document.title,
        state=format_document_readiness(document).lower(),
        why="\u202f; ".join(document.lacks) or document.detail,
    )
