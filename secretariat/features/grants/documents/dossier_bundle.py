"""Bundle the files of a grant dossier into one ZIP or PDF, with a list of the items still to supply."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from io import BytesIO
from pathlib import PurePosixPath
from zipfile import ZIP_DEFLATED, ZipFile

from secretariat.core.i18n import _
from secretariat.core.text_normalization import normalize
from secretariat.features.grants.rows.dossier import DossierFile, GrantDossier
from secretariat.features.grants.rules import GrantStepKind
from secretariat.features.grants.rules.dossier_documents_and_questions import (
    MULTI_FILE_KINDS,
    DocumentReadiness,
    GrantDocumentKind,
)
from secretariat.features.grants.text.dossier_checklist import (
    format_pending_document_line,
    format_warning_line,
    list_dossier_warnings,
)
from secretariat.pdf.merge_and_sanitize import concatenate_pdfs

_MAX_STEM_LENGTH = 50


def _slugify(text: str) -> str:
    """Convert text to a short ASCII file name that any funder's website accepts."""
    return re.sub(r"[^a-z0-9]+", "-", normalize(text))[:_MAX_STEM_LENGTH].strip("-")


def build_dossier_file_name(dossier: GrantDossier, suffix: str) -> str:
    """Build the file name of a dossier, such as « demande-numerique-responsable-2027.zip »."""
    return f"{_build_file_stems(dossier)[GrantDocumentKind.FORM]}-{_slugify(dossier.detail.row.title)}{suffix}"


def _build_file_stems(dossier: GrantDossier) -> dict[GrantDocumentKind, str]:
    stems = _(
        "request account statutes officers accounts auditor activity budget bank power convention proof story paper"
    ).split()
    del stems[dossier.step is GrantStepKind.REQUEST]
    return dict(zip(GrantDocumentKind, stems, strict=False))


def assign_dossier_file_names(dossier: GrantDossier, files: Sequence[DossierFile]) -> dict[str, DossierFile]:
    """Return the files of the required documents by numbered file name, such as « 01-demande.pdf ».

    The number of a missing document is skipped.
    """
    stems, named = _build_file_stems(dossier), {}
    for number, document in enumerate(dossier.required_documents, 1):
        for file in (candidate for candidate in files if candidate.kind is document.kind):
            original, stem = PurePosixPath(file.name.replace("/", "-")), f"{number:02}-{stems[file.kind]}"
            stem += f"-{_slugify(original.stem)}".rstrip("-") if file.kind in MULTI_FILE_KINDS else ""
            suffix = ".pdf" if file.preview_pdf else f".{_slugify(original.suffix)}".rstrip(".")
            names = (f"{stem}{f'-{rank}' * (rank > 1)}{suffix}" for rank in range(1, len(files) + 1))
            named[next(name for name in names if name not in named)] = file
    return named


def list_items_to_supply(dossier: GrantDossier) -> list[str]:
    """List the warnings about a dossier's figures, then its required documents that are not ready."""
    document_lines = (
        f"{number:02} · {format_pending_document_line(document)}"
        for number, document in enumerate(dossier.required_documents, 1)
        if document.readiness is not DocumentReadiness.READY
    )
    return [*map(format_warning_line, list_dossier_warnings(dossier)), *document_lines]


def build_dossier_zip(dossier: GrantDossier, files: Sequence[DossierFile]) -> tuple[bytes, list[str]]:
    """Return (ZIP archive, items still to supply) for a dossier.

    The items are also written to « 00-a-fournir.txt ». Attached files are included unchanged.
    """
    buffer, pending = BytesIO(), list_items_to_supply(dossier)
    with ZipFile(buffer, "w", ZIP_DEFLATED) as archive:
        if pending:
            text = "\r\n".join((" · ".join((_("Still to supply"), dossier.detail.row.title)), "", *pending, ""))
            archive.writestr(_("00-to-supply.txt"), text.encode("utf-8-sig"))
        for name, file in assign_dossier_file_names(dossier, files).items():
            archive.writestr(name, file.content)
    return buffer.getvalue(), pending


def build_dossier_pdf(
    dossier: GrantDossier, files: Sequence[DossierFile], render_checklist: Callable[[Sequence[str]], bytes]
) -> tuple[bytes, list[str]]:
    """Return (merged PDF, items still to supply) for a dossier.

    The items, which include the files that are not PDFs, are rendered by ``render_checklist`` as the first page.
    """
    buffer, named = BytesIO(), assign_dossier_file_names(dossier, files).values()
    pending = list_items_to_supply(dossier)
    pending += (
        _("“{name}” is no readable PDF: send it apart.", name=file.name) for file in named if not file.preview_pdf
    )
    concatenate_pdfs(
        buffer,
        [*([render_checklist(pending)] if pending else []), *(file.preview_pdf for file in named if file.preview_pdf)],
    )
    return buffer.getvalue(), pending
