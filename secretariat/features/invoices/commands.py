"""Define the commands that issue and cancel invoices."""

from __future__ import annotations

from decimal import Decimal

from secretariat.core.countries import parse_country_code
from secretariat.core.email_validation import check_email
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.identifier_validation import check_siret
from secretariat.core.postcode_lookup import check_postcode
from secretariat.core.structs import Struct, set_frozen_field
from secretariat.features.association.commands import CompleteSender
from secretariat.features.dues.commands import REASON_REQUIRED
from secretariat.features.invoices.rows import DebtorDetails
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.members.rules.members import PartyKind


class SaveDebtor(DebtorDetails, frozen=True, kw_only=True):
    """Create or correct the record of a debtor who is not a member."""

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        check.parse_choice("kind", PartyKind)
        check.require("street")
        check.require("city")

        check.parse("country", parse_country_code)
        set_frozen_field(self, "country", self.country or "FR")
        if self.country == "FR":
            check.parse("postcode", check_postcode)
        check.parse("siret", check_siret)
        check.parse("email", check_email)
        check.finish()


class IssueInvoices(Struct, frozen=True, kw_only=True):
    """Invoice the receivables of ``due_ids``; ``order_reference`` is the debtor's own reference.

    A place brings its debtor's other places at that event onto its invoice. ``debtor`` applies to a single invoice.
    If ``order_reference`` is None, an invoice that replaces a cancelled one keeps that one's.
    """

    due_ids: tuple[int, ...]
    taxation: Taxation
    order_reference: str | None = None
    debtor: SaveDebtor | None = None
    seller: CompleteSender | None = None  # what the association lacked

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if self.order_reference is not None:
            check.collapse_spaces("order_reference")
        check.parse_choice("taxation", Taxation)
        check.finish()


class CreditInvoice(Struct, frozen=True, kw_only=True):
    """Cancel an invoice by a credit note, with its reason; the debt ends too unless it ``is_still_owed``."""

    id: int
    reason: str
    is_still_owed: bool = True

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("reason")
        check.require("reason", REASON_REQUIRED)
        check.finish()


class LowerInvoice(Struct, frozen=True, kw_only=True):
    """A request for a partial credit note of ``amount``, tax included, on one place or else on the whole invoice.

    Without an amount, it credits all of the place ``receivable_id``.
    """

    id: int
    reason: str
    amount: Decimal | None = None
    receivable_id: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("reason")
        check.require("reason", REASON_REQUIRED)
        check.finish()

        is_whole_place = self.amount is None and self.receivable_id is not None
        if not is_whole_place and (self.amount or 0) <= 0:
            raise ValidationError({"amount": UserError(N_("Enter the amount of the credit note, above zero."))})
