"""Write a sample of each kind of batch, and find what would print badly in a PDF."""

from __future__ import annotations

import ctypes
import io
from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pypdfium2
from reportlab.pdfgen.canvas import Canvas

from secretariat.application import Application
from secretariat.core.registry import get_features
from secretariat.features.dues.documents.deposit_slips import DepositSlipContent, DepositSlipCopy, write_deposit_slip
from secretariat.features.events.documents.badges import Badge, EventBadges, write_badges
from secretariat.features.events.documents.certificates import (
    TraineeCertificate,
    TrainingCertificates,
    write_certificates,
)
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.rows import MailAttachment
from secretariat.features.mail.templates import build_template_sample, list_letter_templates
from secretariat.features.meetings.documents.convocation_letters import ConvocationLetters
from secretariat.features.meetings.pdf.printed_ballots import PrintedBallot, write_ballots_pdf
from secretariat.features.members.address_label_pdf import AddressLabel, write_labels
from secretariat.features.members.card_content import CardIssuer
from secretariat.features.members.membership_card_pdf import write_cards
from secretariat.features.members.rules.members import Channel
from secretariat.pdf.styles import MM
from secretariat.pdf.table_layout import PdfColumn
from tests.helpers.pdf.other_documents import SIGNATORIES
from tests.helpers.pdf.pdf_samples import HEAD, card

LETTER_KINDS = [kind.name for kind in list_letter_templates(get_features())]
ENCLOSURE_NAME = "Comptes.pdf"
_ISSUER = CardIssuer(name="Arvenne", is_demonstration=True)
_COLUMNS = (PdfColumn(title="Date"),)
_NAMES = ("Alice", "Bruno")
_ROWS = [(f"Ligne {number}",) for number in range(80)]


def write_to_bytes(write: Callable[..., object], *arguments: Any, **options: Any) -> bytes:
    """Return the PDF made by a function whose first argument is its target."""
    file = io.BytesIO()
    write(file, *arguments, **options)
    return file.getvalue()


def build_letters(app: Application, kind: str) -> Correspondence:
    """Return two paper letters of a kind, which can enclose the three pages of ``ENCLOSURE_NAME``."""
    file = io.BytesIO()
    canvas = Canvas(file)
    for number in (1, 2, 3):
        canvas.drawString(100, 100 * number, f"Page {number} sur 3")
        canvas.showPage()
    canvas.save()

    sample = build_template_sample(app, kind)
    # A rare letter has one recipient in the demonstration, who then gets it twice.
    if isinstance(sample, ConvocationLetters) and len(sample.addressees) == 1:
        sample = replace(sample, draft=replace(sample.draft, recipients=sample.draft.recipients * 2))
    ends = (sample.addressees[0], sample.addressees[-1])
    return replace(
        sample,
        addressees=tuple(replace(addressee, channel=Channel.PAPER) for addressee in ends),
        attached_files=(MailAttachment(name=ENCLOSURE_NAME, content=file.getvalue()),),
    )


def build_cards(sheet: str = "C32011") -> bytes:
    return write_to_bytes(write_cards, _ISSUER, [card(number) for number in range(13)], sheet=sheet)


def build_badges(sheet: str = "L7418") -> bytes:
    badges = [Badge(first_name="Alice", role="Membre", is_member=bool(rank % 2), token="A") for rank in range(13)]
    return write_to_bytes(
        write_badges, EventBadges(issuer=_ISSUER, title="Forum", day="1er juin", badges=badges), sheet=sheet
    )


def build_labels(sheet: str = "L7160") -> bytes:
    label = AddressLabel(lines=("Établissements Jacques Jouy et compagnie, service des achats généraux",) * 7)
    return write_to_bytes(write_labels, [label] * 66, author="A", sheet=sheet, is_demonstration=True)


def _build_ballots() -> bytes:
    ballot = PrintedBallot(heading="AG", title="Élection", choices=_NAMES, notes=("Rayez un nom.",))
    return write_to_bytes(write_ballots_pdf, [ballot] * 9, title="Bulletins", author="A")


def _build_training_certificates() -> bytes:
    document = TrainingCertificates(
        letterhead=HEAD,
        title="Certificat",
        opening="Je certifie",
        columns=_COLUMNS,
        undertaking="Je conserve les pièces.",
        dated="Le 1er juin",
        signatories=SIGNATORIES,
        certificates=[TraineeCertificate(facts=[("Nom", name)], half_days=_ROWS) for name in _NAMES],
    )
    return write_to_bytes(write_certificates, document)


def _build_deposit_slips() -> bytes:
    copies = tuple(DepositSlipCopy(name=name, columns=_COLUMNS, rows=_ROWS) for name in ("Banque", "Association"))
    slip = DepositSlipContent(
        letterhead=HEAD,
        title="Remise",
        facts=(),
        copies=copies,
        total="10",
        in_words="dix",
        advice="Signez.",
        signatory=SIGNATORIES[0],
    )
    return write_to_bytes(write_deposit_slip, slip)


SHEETS_TO_CUT = (build_cards, build_badges, build_labels, _build_ballots)
OTHER_BATCHES = (_build_training_certificates, _build_deposit_slips)


def find_print_defects(content: bytes) -> set[str]:
    """Describe the coloured text of a PDF, and the text and pictures within 7 mm of an edge.

    White is allowed, for text on a coloured shape.
    """
    raw = pypdfium2.raw
    defects = set()
    with pypdfium2.PdfDocument(content) as document:
        for number, page in enumerate(document, start=1):
            width, height = page.get_size()
            for item in page.get_objects([raw.FPDF_PAGEOBJ_TEXT, raw.FPDF_PAGEOBJ_IMAGE]):
                left, bottom, right, top = item.get_bounds()
                margin = min(left, bottom, width - right, height - top) / MM
                if margin < 7:
                    defects.add(f"page {number}: {margin:.1f} mm from the edge")

                if item.type == raw.FPDF_PAGEOBJ_TEXT:
                    channels = [ctypes.c_uint() for _channel in "RGBA"]
                    assert raw.FPDFPageObj_GetFillColor(item, *channels)
                    colour = bytes(channel.value for channel in channels[:3]).hex()
                    if colour not in ("000000", "ffffff"):
                        defects.add(f"page {number}: text in #{colour}")
    return defects
