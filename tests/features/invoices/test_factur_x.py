"""Test the Factur-X data that is embedded in an invoice with VAT."""

from __future__ import annotations

import io
from datetime import date
from decimal import Decimal
from xml.etree.ElementTree import Element, fromstring

import pypdfium2
import pytest

from secretariat.application import Application
from secretariat.core.i18n import _
from secretariat.features.invoices.commands import CreditInvoice, LowerInvoice
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.invoices.text import format_undeliverable_invoice_warning
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.mail.correspondence import LETTER_KEY
from secretariat.features.members.models import Party
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.dues_letters_sample import create_debtors, pay
from tests.helpers.services.invoices import SIRET, due_of, issue, settle

BUYER_SIRET = "73282932000074"


@pytest.fixture
def members(app: Application) -> dict[str, int]:
    party_ids = create_debtors(app)
    settle(app, siret=SIRET)
    with app.store.write("Sample") as unit:
        party = unit.load(Party, party_ids["Écume"])
        party.siret = BUYER_SIRET
        party.name = "Écume & <Fils>"
    return party_ids


def build_invoice_pdfs(app: Application, *invoice_ids: int) -> list[bytes]:
    """Return the content of each invoice's e-mail attachment."""
    letters = app.service(InvoicesService).prepare_invoices(invoice_ids)
    letters.prerender_attachments(letters.addressees, (LETTER_KEY,))
    return [letters.build_enclosures(addressee, (LETTER_KEY,))[0].content for addressee in letters.addressees]


def read_embedded_xml(pdf: bytes) -> Element | None:
    """Return the root of the Factur-X file attached to a PDF, or None if it has no attachment."""
    with pypdfium2.PdfDocument(pdf) as document:
        if not document.count_attachments():
            return None
        file = document.get_attachment(0)
        assert file.get_name() == "factur-x.xml"
        return fromstring(bytes(file.get_data()))


def read_xml_values(pdf: bytes, *paths: str) -> list[str]:
    data = read_embedded_xml(pdf)
    assert data is not None
    return [element.text or "" for path in paths for element in data.findall(".//{*}" + path.replace("/", "/{*}"))]


def test_quantity_cannot_be_read_as_the_thousands_of_the_amount(app: Application, members: dict[str, int]) -> None:
    set_due_amount(app, due_of(app, members["Écume"]), 240, "jeune entreprise")
    (pdf,) = build_invoice_pdfs(app, *issue(app, members["Écume"], taxation=Taxation.VAT))
    assert "1 \N{MULTIPLICATION SIGN} 500,00" in " ".join(extract_pdf_text(pdf).split())


def test_the_xml_has_the_figures_and_names_of_the_day_of_issue(app: Application, members: dict[str, int]) -> None:
    due = due_of(app, members["Écume"])
    set_due_amount(app, due, 500, "jeune entreprise")
    pay(app, members["Écume"], "200")
    ids = issue(app, members["Écume"], taxation=Taxation.VAT, order_reference="BC 4471")
    with app.store.write("Sample") as unit:
        unit.load(Party, members["Écume"]).name = "Autre"

    (pdf,) = build_invoice_pdfs(app, *ids)
    totals = ("TaxBasisTotalAmount", "TaxTotalAmount", "GrandTotalAmount", "TotalPrepaidAmount", "DuePayableAmount")
    assert read_xml_values(pdf, *totals) == ["416.67", "83.33", "500.00", "200.00", "300.00"]
    assert read_xml_values(pdf, "BilledQuantity", "ChargeAmount") == ["1", "-1", "500.00", "83.33"]
    assert read_xml_values(pdf, "BuyerTradeParty/Name", "URIID") == ["Écume & <Fils>", SIRET[:9], BUYER_SIRET[:9]]
    assert read_xml_values(pdf, "ExchangedDocument/ID", "IssuerAssignedID") == ["FAC-2027-0001", "BC 4471"]

    # The PDF declares itself as PDF/UA-1 and PDF/A-3, with Factur-X data.
    metadata = fromstring(pdf[pdf.index(b"<x:xmpmeta") : pdf.index(b"<?xpacket end")])
    assert [element.text for element in metadata.findall(".//{*}part")] == ["1", "3"]
    assert [element.text for element in metadata.findall(".//{*}ConformanceLevel")] == ["EN 16931"]
    assert b"/AFRelationship/Alternative" in pdf
    assert b"/OutputIntents" in pdf


def test_a_paid_invoice_has_nothing_payable_and_its_credit_note_refers_to_it(
    app: Application, members: dict[str, int]
) -> None:
    (invoice,) = issue(app, members["Écume"], taxation=Taxation.VAT)
    pay(app, members["Écume"], "600")
    process = "BusinessProcessSpecifiedDocumentContextParameter/ID"
    assert read_xml_values(build_invoice_pdfs(app, invoice)[0], process, "DuePayableAmount") == ["S2", "0.00"]

    (note,) = build_invoice_pdfs(
        app, app.service(InvoicesService).credit_invoice(CreditInvoice(id=invoice, reason="Erreur"))
    )
    values = read_xml_values(
        note, "ExchangedDocument/TypeCode", "InvoiceReferencedDocument/IssuerAssignedID", "GrandTotalAmount"
    )
    assert values == ["381", "FAC-2027-0001", "600.00"]

    # Once credited, the invoice itself embeds no XML.
    assert read_embedded_xml(build_invoice_pdfs(app, invoice)[0]) is None


def test_a_partial_credit_note_refers_to_its_invoice_which_then_asks_for_the_rest(
    app: Application, members: dict[str, int]
) -> None:
    (invoice,) = issue(app, members["Écume"], taxation=Taxation.VAT)

    note = app.service(InvoicesService).lower_invoice(LowerInvoice(id=invoice, amount=Decimal(100), reason="Geste"))

    paths = ("ExchangedDocument/TypeCode", "InvoiceReferencedDocument/IssuerAssignedID")
    amounts = ("ChargeAmount", "TaxBasisTotalAmount", "TaxTotalAmount", "DuePayableAmount")
    (pdf,) = build_invoice_pdfs(app, note)
    assert read_xml_values(pdf, *paths, *amounts) == ["381", "FAC-2027-0001", "83.33", "83.33", "16.67", "100.00"]
    (pdf,) = build_invoice_pdfs(app, invoice)
    assert read_xml_values(pdf, "GrandTotalAmount", "DuePayableAmount") == ["600.00", "500.00"]


def test_a_buyer_with_neither_siren_nor_email_gets_a_plain_pdf_and_the_user_is_told(
    app: Application, members: dict[str, int]
) -> None:
    with app.store.write("Sample") as unit:
        unit.load(Party, members["Awa"]).email = ""

    book = app.service(InvoicesService).invoices([members["Awa"]])
    (pdf,) = build_invoice_pdfs(app, *issue(app, members["Awa"], taxation=Taxation.VAT))

    assert read_embedded_xml(pdf) is None
    assert "sera un simple PDF" in format_undeliverable_invoice_warning(
        [due_of(app, members["Awa"])], book, Taxation.VAT
    )


def test_held_cheques_are_named_apart_from_what_is_payable(app: Application, members: dict[str, int]) -> None:
    (invoice,) = issue(app, members["Écume"], taxation=Taxation.VAT)
    pay(app, members["Écume"], "100", method=PaymentMethod.CHEQUE, deposit_from=date(2027, 9, 1))

    (pdf,) = build_invoice_pdfs(app, invoice)

    assert read_xml_values(pdf, "DuePayableAmount") == ["600.00"]
    assert any("chèques" in note and "100,00" in note for note in read_xml_values(pdf, "IncludedNote/Content"))


def test_only_a_pdf_of_a_single_invoice_with_vat_embeds_xml(app: Application, members: dict[str, int]) -> None:
    ids = (*issue(app, members["Awa"]), *issue(app, members["Écume"], taxation=Taxation.VAT))
    assert sorted(read_embedded_xml(pdf) is None for pdf in build_invoice_pdfs(app, *ids)) == [False, True]

    for invoice_ids, has_data in ((ids, False), (ids[1:], True)):
        letters = app.service(InvoicesService).prepare_invoices(invoice_ids)
        printed = io.BytesIO()
        letters.write_pages(printed, letters.addressees, ())
        assert (read_embedded_xml(printed.getvalue()) is not None) == has_data


def test_a_buyer_is_addressed_by_siren_or_email_and_a_company_without_a_siren_gives_a_warning(
    app: Application, members: dict[str, int]
) -> None:
    """Test the buyer's electronic address, which the French rule BR-FR-12 is about."""
    dues = [due_of(app, members[name]) for name in ("Écume", "Awa", "Nuage")]
    book = app.service(InvoicesService).invoices([due.party_id for due in dues])
    assert ": Nuage IA. " in format_undeliverable_invoice_warning(dues, book, Taxation.VAT)
    assert not format_undeliverable_invoice_warning(dues, app.service(InvoicesService).invoices(), Taxation.OUTSIDE)

    # A VAT number gives the SIREN.
    with app.store.write("Sample") as unit:
        unit.load(Party, members["Nuage"]).vat_number = "FR44732829320"
    book = app.service(InvoicesService).invoices([due.party_id for due in dues])
    assert not format_undeliverable_invoice_warning(dues, book, Taxation.VAT)

    pdfs = [build_invoice_pdfs(app, *issue(app, due.party_id, taxation=Taxation.VAT))[0] for due in dues]
    assert [read_xml_values(pdf, "URIID")[1] for pdf in pdfs] == [BUYER_SIRET[:9], "awa@exemple.fr", BUYER_SIRET[:9]]


def test_a_company_without_a_siren_is_addressed_at_its_billing_contact(
    app: Application, members: dict[str, int]
) -> None:
    due = due_of(app, members["Horizon"])
    (pdf,) = build_invoice_pdfs(app, *issue(app, due.party_id, taxation=Taxation.VAT))

    assert read_xml_values(pdf, "URIID")[1] == "kervella@exemple.fr"
    book = app.service(InvoicesService).invoices([members["Horizon"], members["Nuage"]])
    assert book.without_factur_x == {members["Nuage"]}


def test_the_electronic_invoicing_notice_names_2027_for_vat_and_the_franchise_only(app: Application) -> None:
    concerned = {taxation for taxation in Taxation if "2027" in _(taxation.e_invoicing_notice)}
    assert concerned == {
        Taxation.VAT,
        Taxation.VAT_INTERMEDIATE,
        Taxation.VAT_REDUCED,
        Taxation.VAT_OVERSEAS,
        Taxation.FRANCHISE,
    }
