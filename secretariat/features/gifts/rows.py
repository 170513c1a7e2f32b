"""Define the frozen rows of gifts, donors and tax receipts."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.countries import format_country_name
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import name_key
from secretariat.features.association.rows import PaperLook, SignerRow
from secretariat.features.association.rules.financial_years import FinancialYear
from secretariat.features.association.signers import USUAL_SIGNERS
from secretariat.features.gifts.rules import BeneficiaryQuality, ReceiptNeed
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod

DonorKey = int | str
"""A party id, or else the folded name of the payer; empty for an anonymous gift."""


def build_donor_key(party_id: int | None, name: str) -> DonorKey:
    return party_id or name_key(name)


class Gift(NamedTuple):
    """Hold what remains given of a payment since a date, after any bounce, refund or reallocation.

    ``party_id`` and ``name`` are the donor's. With ``is_for_child`` that is a guardian or another payer, and
    ``record_id`` is the member paid for. ``is_waived`` means that the gift is an expense claim given up.
    """

    transaction_id: int
    given_on: date
    amount: Decimal
    method: PaymentMethod
    party_id: int | None = None
    name: str = ""
    record_id: int | None = None
    is_for_child: bool = False
    is_waived: bool = False
    means_name: str = ""
    online_receipt: str = ""  # the number of the tax receipt that HelloAsso issued

    @property
    def lacks_method(self) -> bool:
        return self.method is PaymentMethod.UNKNOWN and not self.is_waived

    @property
    def key(self) -> tuple[int, date]:
        return self.transaction_id, self.given_on

    @property
    def donor_key(self) -> DonorKey:
        return build_donor_key(self.party_id, self.name)


class DonorDetails(Struct, frozen=True, kw_only=True):
    """Hold what a tax receipt says about a donor. ``email`` serves for one who is not a member."""

    name: str
    is_company: bool = False
    legal_form: str = ""
    siren: str = ""
    street: str = ""
    postcode: str = ""
    city: str = ""
    country: str = "FR"
    email: str = ""
    is_minor: bool = False  # and has no guardian, so the adult who paid must be asked for

    def list_missing_fields(self) -> list[str]:
        """List the empty fields that the cerfa form requires."""
        required = {"name": self.name, "street": self.street, "city": self.city}
        if self.country == "FR":
            required["postcode"] = self.postcode
        if self.is_company:
            required["legal_form"] = self.legal_form
            if self.country == "FR":
                required["siren"] = self.siren
        return [name for name, value in required.items() if not value]

    @property
    def address(self) -> str:
        town = f"{self.postcode} {self.city}".strip()
        return ", ".join(filter(None, (self.street, town, self.foreign_country)))

    @property
    def foreign_country(self) -> str:
        """Return the name of the country; empty for France."""
        return "" if self.country == "FR" else format_country_name(self.country)


class DonorRow(Struct, frozen=True, kw_only=True):
    """Hold a donor's gifts of the listed year. ``pending`` holds the gifts of any year that have no receipt."""

    id: int  # only a key for lists
    party_id: int | None
    record_id: int | None  # the member whose record holds the gifts: the donor, or a child of theirs
    details: DonorDetails
    count: int
    total: Decimal
    pending: tuple[Gift, ...]
    need: ReceiptNeed
    search_key: str


class GiftRow(Struct, frozen=True, kw_only=True):
    """Hold a transaction's share in the gifts category, which is negative if a gift went back.

    ``pending`` is the part that has no receipt yet; ``receipt`` the last one in force.
    """

    id: int
    given_on: date
    name: str
    amount: Decimal
    method: PaymentMethod
    means_name: str
    description: str
    donor: DonorRow | None
    pending: Gift | None
    receipt: TaxReceiptRow | None
    need: ReceiptNeed
    is_waived: bool
    is_plain: bool  # the whole transaction is this gift
    search_key: str
    online_receipt: str

    @property
    def receipt_numbers(self) -> str:
        """Return the number of the gift's receipt. There are two if HelloAsso's became known after ours."""
        numbers = [self.receipt.number] if self.receipt else []
        if self.online_receipt:
            numbers.append(f"HelloAsso {self.online_receipt}")
        return ", ".join(numbers)


class ReceiptSignatory(Struct, frozen=True, kw_only=True):
    """Hold who signed a tax receipt, and the digest of the signature image that she had then."""

    name: str
    title: str
    signature_digest: str | None


class ReceiptIssuer(Struct, frozen=True, kw_only=True):
    """Hold what a tax receipt says about the association, in the words of its date of issue."""

    name: str
    address: str
    city: str
    identifier: str
    purpose: str
    quality: str
    signatories: tuple[ReceiptSignatory, ...]


class TaxReceiptRow(Struct, frozen=True, kw_only=True):
    """Hold a tax receipt. ``must_be_cancelled`` means that the book no longer holds what it certifies."""

    id: int
    number: str
    issued_on: date
    amount: Decimal
    party_id: int | None
    donor: DonorDetails
    issuer: ReceiptIssuer
    look: PaperLook
    gifts: tuple[Gift, ...]
    cancelled_on: date | None
    cancel_reason: str
    must_be_cancelled: bool
    search_key: str


class EntitlementRow(Struct, frozen=True, kw_only=True):
    """Hold the association's statement, or what is proposed for it until there is one (``version`` is then None).

    ``purpose`` is the association's. ``missing`` holds, by field, its incomplete address or number, for completion.
    """

    version: int | None = None
    is_confirmed: bool = False
    quality: BeneficiaryQuality | None = None
    decree: str = ""
    purpose: str
    missing: dict[str, str]
    signed_by: str = USUAL_SIGNERS
    signers: tuple[SignerRow, ...]  # those who may sign today


class GiftDeclaration(Struct, frozen=True, kw_only=True):
    """Hold the number of receipts in force for a financial year's gifts, and those gifts' total (CGI art. 222 bis)."""

    period: FinancialYear
    count: int
    total: Decimal
    deadline: date
    is_declared: bool


class GiftBook(Struct, frozen=True, kw_only=True):
    """Hold a financial year's gifts, latest first, with its donors and receipts.

    ``all_donors`` also has those of other years. ``entitlement`` is None in New Caledonia, which has no such receipts.
    """

    years: tuple[FinancialYear, ...]
    gifts: tuple[GiftRow, ...]
    donors: tuple[DonorRow, ...]
    all_donors: tuple[DonorRow, ...]
    receipts: tuple[TaxReceiptRow, ...]
    declaration: GiftDeclaration
    entitlement: EntitlementRow | None
    currency: str

    @property
    def total(self) -> Decimal:
        return sum((gift.amount for gift in self.gifts), ZERO)

    @property
    def can_issue(self) -> bool:
        return self.entitlement is not None and self.entitlement.is_confirmed


def list_pending_in(donor: DonorRow, year: int) -> list[Gift]:
    """List a donor's gifts of a calendar year, which is the tax year, that have no receipt."""
    return [gift for gift in donor.pending if gift.given_on.year == year]


def is_ready_for_receipt(details: DonorDetails, gifts: list[Gift]) -> bool:
    """Return whether every required mention is known, so that nothing has to be asked."""
    return not (details.is_minor or details.list_missing_fields() or any(gift.lacks_method for gift in gifts))
