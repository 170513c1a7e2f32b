"""Format the association's identity for printed documents."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import _, document_language
from secretariat.core.locale_formatting import NO_BREAK, format_phone, format_ridet, format_siret, join_details
from secretariat.features.association.rows import AssociationDetail, SignerRow
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.signature_blocks import DocumentSignatory


@document_language()
def build_letterhead(detail: AssociationDetail, logo: bytes | None) -> Letterhead:
    """Build the header and footer of letters: name, address, legal form and identifiers (AG-6)."""
    town = f"{detail.postcode} {detail.city}".strip()
    phone = format_phone(detail.phone) if detail.phone else ""
    lines = (detail.street, detail.locality, town, phone, detail.email)

    legal_details = (
        detail.name,
        _("association under the law of 1901"),
        f"RNA{NO_BREAK}{detail.rna}" if detail.rna else "",
        f"SIRET{NO_BREAK}{format_siret(detail.siret)}" if detail.siret else "",
        f"RIDET{NO_BREAK}{format_ridet(detail.ridet)}" if detail.ridet else "",
    )
    website = detail.website.removeprefix("https://")
    contact_details = (format_registered_address(detail), phone, detail.email, website)

    return copy_fields(
        Letterhead,
        detail,
        address_lines=tuple(line for line in lines if line),
        footer_lines=(join_details(*legal_details), join_details(*contact_details)),
        logo=logo,
        accent=detail.colour,
    )


def format_registered_address(detail: AssociationDetail) -> str:
    """Format the registered office's address on one line, e.g. « 8, place des Ateliers, 63000 Clairvent »."""
    town = f"{detail.postcode} {detail.city}".strip()
    return ", ".join(part for part in (detail.street, detail.locality, town) if part)


def build_signatories(signers: Sequence[SignerRow]) -> tuple[DocumentSignatory, ...]:
    """Build the signatures of any paper. Nobody stands in for a vacant office."""
    return tuple(DocumentSignatory(role=row.title, name=row.name, image=row.signature) for row in signers)


def build_paper_signatories(signers: Sequence[SignerRow]) -> tuple[DocumentSignatory, ...]:
    """Build the signatures of a certificate or a certified copy. If nobody signs, it is completed by hand."""
    blank = DocumentSignatory(role=_("Name and position of the signatory:"), name="", must_sign=True)
    return build_signatories(signers) or (blank,)
