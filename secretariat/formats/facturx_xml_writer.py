"""Build the invoice XML of Factur-X 1.09, profile EN 16931 (UN/CEFACT CII D22B).

It follows the French rules BR-FR of the standard XP Z12-012 for services at one VAT rate, in euros.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from xml.etree.ElementTree import Element, indent, tostring

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.core.structs import Struct

_NAMESPACES = {
    "rsm": "CrossIndustryInvoice",
    "qdt": "QualifiedDataType",
    "udt": "UnqualifiedDataType",
    "ram": "ReusableAggregateBusinessInformationEntity",
}
_NOT_IN_XML = re.compile("[\x00-\x1f\ud800-\udfff\ufffe\uffff]")

# Codes of the standard.
_INVOICE = "380"
_CREDIT_NOTE = "381"
_SERVICES = "S1"
_SERVICES_ALREADY_PAID = "S2"
_STANDARD_VAT_RATE = "S"
_UNIT = "C62"
_CREDIT_TRANSFER = "30"
_SIREN_SCHEME = "0002"
_SIRET_SCHEME = "0009"
_SIREN_ADDRESS_SCHEME = "0225"
_EMAIL_SCHEME = "EM"
_VAT_SCHEME = "VA"
_YYYYMMDD = "102"

_OptionalElement = Element | None
"""None replaces an empty element, which the standard forbids."""


class FacturXParty(Struct, frozen=True, kw_only=True):
    """Hold the seller or the buyer; ``country`` is a two-letter code."""

    name: str
    street: str
    locality: str
    postcode: str
    city: str
    country: str
    siret: str
    vat_number: str
    email: str
    is_person: bool = False

    @property
    def siren(self) -> str:
        """Return the SIREN from the SIRET or the French VAT number; empty without either."""
        french = re.fullmatch(r"FR\w\w(?P<siren>\d{9})", self.vat_number)
        return self.siret[:9] or (french["siren"] if french else "")

    @property
    def electronic_address(self) -> str:
        """Return the SIREN, or else the e-mail address. Without either, an invoice breaks the rule BR-FR-12."""
        return self.siren or self.email


class FacturXInvoice(Struct, frozen=True, kw_only=True):
    """Hold an invoice, or a credit note that ``credits`` some or all of one (number, date).

    Both have amounts of the same sign. ``lines`` exclude tax, ``rate`` is a percentage, and ``paid_on`` is the date
    of the last payment.
    """

    number: str
    issued_on: date
    due_on: date
    seller: FacturXParty
    buyer: FacturXParty
    period: tuple[date, date]
    lines: tuple[tuple[str, Decimal], ...]
    rate: Decimal
    tax: Decimal
    paid: Decimal = Decimal(0)
    paid_on: date | None = None
    held: Decimal = Decimal(0)  # the part of what is left that cheques kept for later cover
    iban: str = ""
    order_reference: str = ""
    credits: tuple[str, date] | None = None

    @property
    def net(self) -> Decimal:
        return sum((amount for _text, amount in self.lines), Decimal(0))

    @property
    def left(self) -> Decimal:
        """Return the amount still due, tax included."""
        return self.net + self.tax - self.paid


def build_facturx_xml(bill: FacturXInvoice) -> bytes:
    """Build the content of ``factur-x.xml`` in UTF-8; the output is deterministic."""
    namespaces = {
        f"xmlns:{key}": f"urn:un:unece:uncefact:data:standard:{name}:100" for key, name in _NAMESPACES.items()
    }

    process = _SERVICES if bill.left else _SERVICES_ALREADY_PAID
    context = _group(
        "rsm:ExchangedDocumentContext",
        _group("BusinessProcessSpecifiedDocumentContextParameter", _text("ID", process)),
        _group("GuidelineSpecifiedDocumentContextParameter", _text("ID", "urn:cen.eu:en16931:2017")),
    )
    document = _group(
        "rsm:ExchangedDocument",
        _text("ID", bill.number),
        _text("TypeCode", _CREDIT_NOTE if bill.credits else _INVOICE),
        _day("IssueDateTime", bill.issued_on),
        *_build_notes(bill),
    )
    trade = _group(
        "rsm:SupplyChainTradeTransaction",
        *(_build_line_item(rank, text, amount, bill.rate) for rank, (text, amount) in enumerate(bill.lines, start=1)),
        _group(
            "ApplicableHeaderTradeAgreement",
            _build_trade_party("SellerTradeParty", bill.seller),
            _build_trade_party("BuyerTradeParty", bill.buyer),
            _group("BuyerOrderReferencedDocument", _text("IssuerAssignedID", bill.order_reference)),
        ),
        Element("ram:ApplicableHeaderTradeDelivery"),
        _build_settlement(bill),
    )

    root = Element("rsm:CrossIndustryInvoice", namespaces)
    root.extend(child for child in (context, document, trade) if child is not None)
    indent(root)
    return bytes(tostring(root, encoding="UTF-8", xml_declaration=True))


def _build_notes(bill: FacturXInvoice) -> Iterable[_OptionalElement]:
    """Build the three notes required by BR-FR-05 and, if known, the processing type (BR-FR-20)."""
    buyer = bill.buyer
    if buyer.siren:
        processing_type = "B2B"
    elif buyer.is_person:
        processing_type = "B2C"
    else:
        processing_type = ""

    text_by_code = {
        "PMT": _("Between professionals, a fixed indemnity of €40 for the costs of recovery is owed when late."),
        "PMD": _("Between professionals, late penalties are three times the legal rate of interest."),
        "AAB": _("No discount for early payment."),
        "BAR": processing_type,
    }
    if bill.held:
        amount = format_money(bill.held, "EUR")
        text_by_code["AAI"] = _("Cheques already received cover {amount}. They will be deposited later.", amount=amount)

    return (
        _group("IncludedNote", _text("Content", text), _text("SubjectCode", code))
        for code, text in text_by_code.items()
        if text
    )


def _build_line_item(rank: int, text: str, amount: Decimal, rate: Decimal) -> _OptionalElement:
    """Build an invoice line; a deduction has a negative quantity because prices cannot be negative."""
    price = _group("NetPriceProductTradePrice", _amount("ChargeAmount", abs(amount)))
    tax = (_text("TypeCode", "VAT"), _text("CategoryCode", _STANDARD_VAT_RATE), _amount("RateApplicablePercent", rate))
    total = _group("SpecifiedTradeSettlementLineMonetarySummation", _amount("LineTotalAmount", amount))
    return _group(
        "IncludedSupplyChainTradeLineItem",
        _group("AssociatedDocumentLineDocument", _text("LineID", str(rank))),
        _group("SpecifiedTradeProduct", _text("Name", text)),
        _group("SpecifiedLineTradeAgreement", price),
        _group("SpecifiedLineTradeDelivery", _text("BilledQuantity", "-1" if amount < 0 else "1", unitCode=_UNIT)),
        _group("SpecifiedLineTradeSettlement", _group("ApplicableTradeTax", *tax), total),
    )


def _build_trade_party(name: str, trader: FacturXParty) -> _OptionalElement:
    """Build a party, with its SIREN as electronic address (BR-FR-12), or else its e-mail."""
    siren = trader.siren
    first, second = (trader.street, trader.locality) if trader.street else (trader.locality, "")
    scheme = _SIREN_ADDRESS_SCHEME if siren else _EMAIL_SCHEME
    electronic_address = _text("URIID", trader.electronic_address, schemeID=scheme)

    return _group(
        name,
        _text("GlobalID", trader.siret, schemeID=_SIRET_SCHEME),
        _text("Name", trader.name),
        _group("SpecifiedLegalOrganization", _text("ID", siren, schemeID=_SIREN_SCHEME)),
        _group(
            "PostalTradeAddress",
            _text("PostcodeCode", trader.postcode),
            _text("LineOne", first),
            _text("LineTwo", second),
            _text("CityName", trader.city),
            _text("CountryID", trader.country),
        ),
        _group("URIUniversalCommunication", electronic_address),
        _group("SpecifiedTaxRegistration", _text("ID", trader.vat_number, schemeID=_VAT_SCHEME)),
    )


def _build_settlement(bill: FacturXInvoice) -> _OptionalElement:
    """Build the settlement; a paid invoice is due on its payment date (BR-FR-CO-09)."""
    means = None
    if bill.iban:
        account = _group("PayeePartyCreditorFinancialAccount", _text("IBANID", bill.iban))
        means = _group("SpecifiedTradeSettlementPaymentMeans", _text("TypeCode", _CREDIT_TRANSFER), account)

    starts_on, ends_on = bill.period
    due_on = bill.paid_on if bill.paid_on and not bill.left else bill.due_on

    earlier: list[_OptionalElement] = []
    if bill.credits:
        number, day = bill.credits
        earlier = [_text("IssuerAssignedID", number), _day("FormattedIssueDateTime", day, "qdt")]

    return _group(
        "ApplicableHeaderTradeSettlement",
        _text("PaymentReference", bill.number),
        _text("InvoiceCurrencyCode", "EUR"),
        means,
        _group(
            "ApplicableTradeTax",
            _amount("CalculatedAmount", bill.tax),
            _text("TypeCode", "VAT"),
            _amount("BasisAmount", bill.net),
            _text("CategoryCode", _STANDARD_VAT_RATE),
            _amount("RateApplicablePercent", bill.rate),
        ),
        _group("BillingSpecifiedPeriod", _day("StartDateTime", starts_on), _day("EndDateTime", ends_on)),
        _group("SpecifiedTradePaymentTerms", _day("DueDateDateTime", due_on)),
        _group(
            "SpecifiedTradeSettlementHeaderMonetarySummation",
            _amount("LineTotalAmount", bill.net),
            _amount("TaxBasisTotalAmount", bill.net),
            _amount("TaxTotalAmount", bill.tax, currencyID="EUR"),
            _amount("GrandTotalAmount", bill.net + bill.tax),
            _amount("TotalPrepaidAmount", bill.paid),
            _amount("DuePayableAmount", bill.left),
        ),
        _group("InvoiceReferencedDocument", *earlier),
    )


def _qualify_tag(name: str) -> str:
    return name if ":" in name else f"ram:{name}"


def _group(name: str, *children: _OptionalElement) -> _OptionalElement:
    element = Element(_qualify_tag(name))
    element.extend(child for child in children if child is not None)
    return element if len(element) else None


def _text(name: str, text: str, **attributes: str) -> _OptionalElement:
    element = Element(_qualify_tag(name), attributes)
    element.text = _NOT_IN_XML.sub(" ", text).strip()
    return element if element.text else None


def _amount(name: str, amount: Decimal, **attributes: str) -> _OptionalElement:
    return _text(name, f"{amount:.2f}", **attributes)


def _day(name: str, day: date, namespace: str = "udt") -> _OptionalElement:
    return _group(name, _text(f"{namespace}:DateTimeString", f"{day:%Y%m%d}", format=_YYYYMMDD))
