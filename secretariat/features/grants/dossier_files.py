"""Name the files of a grant dossier, and bundle them as a ZIP archive or as one PDF."""

from __future__ import annotations

import re
from collections.abc import Callable, Container, Sequence
from io import BytesIO
from pathlib import PurePosixPath
from zipfile import ZIP_DEFLATED, ZipFile

from secretariat.core.i18n import _, document_language
from secretariat.core.text_normalization import normalize
from secretariat.features.grants.grant_warnings import format_warning_line, list_dossier_warnings
from secretariat.features.grants.rows import DossierFile, GrantDossier
from secretariat.features.grants.rules import MULTI_FILE_KINDS, DocumentReadiness, GrantDocumentKind, GrantStepKind
from secretariat.features.grants.text import format_pending_document_line
from secretariat.pdf.enclosures import concatenate_pdfs

_MAX_STEM_LENGTH = 50


def _slugify(text: str) -> str:
    """Convert text to a short ASCII file name that any funder's website accepts."""
    return re.sub(r"[^a-z0-9]+", "-", normalize(text))[:_MAX_STEM_LENGTH].strip("-")


@document_language()
def build_dossier_file_name(dossier: GrantDossier, suffix: str) -> str:
    """Build the file name of a dossier, such as « demande-numerique-responsable-2027.zip »."""
    return f"{_build_file_stems(dossier)[GrantDocumentKind.FORM]}-{_slugify(dossier.detail.row.title)}{suffix}"


def _build_file_stems(dossier: GrantDossier) -> dict[GrantDocumentKind, str]:
    """Return the start of each document's file name. The form has two words, then each other kind has one in order."""
    request_stem, report_stem, *other_stems = _(
        "request account statutes officers accounts auditor activity budget bank power convention proof story paper"
    ).split()
    form_stem = request_stem if dossier.step is GrantStepKind.REQUEST else report_stem
    return dict(zip(GrantDocumentKind, (form_stem, *other_stems), strict=False))


def assign_dossier_file_names(dossier: GrantDossier, files: Sequence[DossierFile]) -> dict[str, DossierFile]:
    """Return the files of the required documents by numbered file name, such as « 01-demande.pdf ».

    The number of a missing document is skipped.
    """
    stems = _build_file_stems(dossier)
    named: dict[str, DossierFile] = {}
    for number, document in enumerate(dossier.required_documents, 1):
        for file in files:
            if file.kind is document.kind:
                named[_build_free_name(f"{number:02}-{stems[file.kind]}", file, named)] = file
    return named


def _build_free_name(stem: str, file: DossierFile, taken_names: Container[str]) -> str:
    """Complete a stem with the file's own name if its kind may have several, a rank if needed, and an extension."""
    original = PurePosixPath(file.name.replace("/", "-"))
    if file.kind in MULTI_FILE_KINDS:
        stem += f"-{_slugify(original.stem)}".rstrip("-")
    suffix = ".pdf" if file.preview_pdf else f".{_slugify(original.suffix)}".rstrip(".")

    name = f"{stem}{suffix}"
    rank = 1
    while name in taken_names:
        rank += 1
        name = f"{stem}-{rank}{suffix}"
    return name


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
    buffer = BytesIO()
    pending = list_items_to_supply(dossier)
    with ZipFile(buffer, "w", ZIP_DEFLATED) as archive:
        if pending:
            text = "\r\n".join((" · ".join((_("Still to provide"), dossier.detail.row.title)), "", *pending, ""))
            archive.writestr(_("00-to-supply.txt"), text.encode("utf-8-sig"))
        for name, file in assign_dossier_file_names(dossier, files).items():
            archive.writestr(name, file.content)
    return buffer.getvalue(), pending


def build_grant_dossier_pdf(
    dossier: GrantDossier, files: Sequence[DossierFile], render_checklist: Callable[[Sequence[str]], bytes]
) -> tuple[bytes, list[str]]:
    """Return (merged PDF, items still to supply) for a dossier.

    The items, which include the files that are not PDFs, are rendered by ``render_checklist`` as the first page.
    """
    named = assign_dossier_file_names(dossier, files).values()
    pending = list_items_to_supply(dossier)
    pdfs = []
    for file in named:
        if file.preview_pdf:
            pdfs.append(file.preview_pdf)
        else:
            pending.append(_("“{name}” is not a readable PDF. Send it separately.", name=file.name))
    if pending:
        pdfs.insert(0, render_checklist(pending))

    buffer = BytesIO()
    concatenate_pdfs(buffer, pdfs)
    return buffer.getvalue(), pending
