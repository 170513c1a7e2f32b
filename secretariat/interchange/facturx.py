"""An invoice for the programs of accountants: the XML of Factur-X 1.09, profile EN 16931 (UN/CEFACT CII D22B).

It follows the French rules BR-FR of the norm XP Z12-012 for services at one rate of VAT, in euros.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from xml.etree.ElementTree import Element, indent, tostring

from secretariat.base.i18n import _

_SPACES = {
    "rsm": "CrossIndustryInvoice",
    "qdt": "QualifiedDataType",
    "udt": "UnqualifiedDataType",
    "ram": "ReusableAggregateBusinessInformationEntity",
}
_NOT_IN_XML = re.compile("[\x00-\x1f\ud800-\udfff\ufffe\uffff]")
_Part = Element | None
"""Nothing stands for an element that would be empty, which the norm refuses."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Trader:
    """Who sells or buys; ``country`` is its code of two letters."""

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
        """Its SIRET begins with it, and a French VAT number ends with it; empty without both."""
        french = re.fullmatch(r"FR\w\w(\d{9})", self.vat_number)
        return self.siret[:9] or (french[1] if french else "")


@dataclass(frozen=True, slots=True, kw_only=True)
class Bill:
    """An invoice, or the credit note that ``cancels`` one (its number and day): amounts have the same sign in both.

    ``lines`` are without tax, ``rate`` is in hundredths. ``paid_on`` is the day on which the last of ``paid`` came.
    """

    number: str
    issued_on: date
    due_on: date
    seller: Trader
    buyer: Trader
    period: tuple[date, date]
    lines: tuple[tuple[str, Decimal], ...]
    rate: Decimal
    tax: Decimal
    paid: Decimal = Decimal(0)
    paid_on: date | None = None
    iban: str = ""
    order_reference: str = ""
    cancels: tuple[str, date] | None = None

    @property
    def net(self) -> Decimal:
        return sum((amount for _text, amount in self.lines), Decimal(0))

    @property
    def left(self) -> Decimal:
        return self.net + self.tax - self.paid


def bill_xml(bill: Bill) -> bytes:
    """The file ``factur-x.xml``, in UTF-8; the same bytes for the same bill."""
    spaces = {f"xmlns:{key}": f"urn:un:unece:uncefact:data:standard:{name}:100" for key, name in _SPACES.items()}
    context = _group(
        "rsm:ExchangedDocumentContext",
        _group("BusinessProcessSpecifiedDocumentContextParameter", _text("ID", "S1" if bill.left else "S2")),
        _group("GuidelineSpecifiedDocumentContextParameter", _text("ID", "urn:cen.eu:en16931:2017")),
    )
    document = _group(
        "rsm:ExchangedDocument",
        _text("ID", bill.number),
        _text("TypeCode", "381" if bill.cancels else "380"),
        _day("IssueDateTime", bill.issued_on),
        *_notes(bill),
    )
    trade = _group(
        "rsm:SupplyChainTradeTransaction",
        *(_line(rank, text, amount, bill.rate) for rank, (text, amount) in enumerate(bill.lines, start=1)),
        _group(
            "ApplicableHeaderTradeAgreement",
            _trader("SellerTradeParty", bill.seller),
            _trader("BuyerTradeParty", bill.buyer),
            _group("BuyerOrderReferencedDocument", _text("IssuerAssignedID", bill.order_reference)),
        ),
        Element("ram:ApplicableHeaderTradeDelivery"),
        _settlement(bill),
    )
    whole = Element("rsm:CrossIndustryInvoice", spaces)
    whole.extend(each for each in (context, document, trade) if each is not None)
    indent(whole)
    return bytes(tostring(whole, encoding="UTF-8", xml_declaration=True))


def _notes(bill: Bill) -> Iterable[_Part]:
    """The three mentions of BR-FR-05, and the way that a platform is to take (BR-FR-20) where that is known."""
    buyer = bill.buyer
    said = {
        "PMT": _("Between professionals, a fixed indemnity of €40 for the costs of recovery is owed when late."),
        "PMD": _("Between professionals, late penalties are three times the legal rate of interest."),
        "AAB": _("No discount for early payment."),
        "BAR": "B2B" if buyer.siren else "B2C" if buyer.is_person else "",
    }
    return (
        _group("IncludedNote", _text("Content", text), _text("SubjectCode", code))
        for code, text in said.items()
        if text
    )


def _line(rank: int, text: str, amount: Decimal, rate: Decimal) -> _Part:
    """No price is below zero: what is taken off has a quantity that is."""
    price = _group("NetPriceProductTradePrice", _amount("ChargeAmount", abs(amount)))
    tax = (_text("TypeCode", "VAT"), _text("CategoryCode", "S"), _amount("RateApplicablePercent", rate))
    total = _group("SpecifiedTradeSettlementLineMonetarySummation", _amount("LineTotalAmount", amount))
    return _group(
        "IncludedSupplyChainTradeLineItem",
        _group("AssociatedDocumentLineDocument", _text("LineID", str(rank))),
        _group("SpecifiedTradeProduct", _text("Name", text)),
        _group("SpecifiedLineTradeAgreement", price),
        _group("SpecifiedLineTradeDelivery", _text("BilledQuantity", "-1" if amount < 0 else "1", unitCode="C62")),
        _group("SpecifiedLineTradeSettlement", _group("ApplicableTradeTax", *tax), total),
    )


def _trader(name: str, trader: Trader) -> _Part:
    """Its electronic address is its SIREN (BR-FR-12), else its e-mail."""
    siren = trader.siren
    first, second = (trader.street, trader.locality) if trader.street else (trader.locality, "")
    reached = _text("URIID", siren or trader.email, schemeID="0225" if siren else "EM")
    return _group(
        name,
        _text("GlobalID", trader.siret, schemeID="0009"),
        _text("Name", trader.name),
        _group("SpecifiedLegalOrganization", _text("ID", siren, schemeID="0002")),
        _group(
            "PostalTradeAddress",
            _text("PostcodeCode", trader.postcode),
            _text("LineOne", first),
            _text("LineTwo", second),
            _text("CityName", trader.city),
            _text("CountryID", trader.country),
        ),
        _group("URIUniversalCommunication", reached),
        _group("SpecifiedTaxRegistration", _text("ID", trader.vat_number, schemeID="VA")),
    )


def _settlement(bill: Bill) -> _Part:
    """What is paid already is due on the day of its payment (BR-FR-CO-09)."""
    account = _group("PayeePartyCreditorFinancialAccount", _text("IBANID", bill.iban))
    means = _group("SpecifiedTradeSettlementPaymentMeans", _text("TypeCode", "30"), account) if bill.iban else None
    due_on, earlier = bill.due_on if bill.left else bill.paid_on or bill.due_on, list[_Part]()
    if bill.cancels:
        number, day = bill.cancels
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
            _text("CategoryCode", "S"),
            _amount("RateApplicablePercent", bill.rate),
        ),
        _group("BillingSpecifiedPeriod", _day("StartDateTime", bill.period[0]), _day("EndDateTime", bill.period[1])),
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


def _tag(name: str) -> str:
    return name if ":" in name else f"ram:{name}"


def _group(name: str, *within: _Part) -> _Part:
    made = Element(_tag(name))
    made.extend(each for each in within if each is not None)
    return made if len(made) else None


def _text(name: str, text: str, **attributes: str) -> _Part:
    made = Element(_tag(name), attributes)
    made.text = _NOT_IN_XML.sub(" ", text).strip()
    return made if made.text else None


def _amount(name: str, amount: Decimal, **attributes: str) -> _Part:
    return _text(name, f"{amount:.2f}", **attributes)


def _day(name: str, day: date, space: str = "udt") -> _Part:
    return _group(name, _text(f"{space}:DateTimeString", f"{day:%Y%m%d}", format="102"))
