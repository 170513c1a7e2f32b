"""Define the commands that issue and cancel invoices."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.core.field_copying_and_validation import FieldValidator
from secretariat.features.dues.commands import REASON_REQUIRED
from secretariat.features.finance.rules.invoice_tax import Taxation


@dataclass(frozen=True, slots=True, kw_only=True)
class IssueInvoices:
    """Issue one invoice per receivable of ``due_ids``; ``order_reference`` is the debtor's own reference."""

    due_ids: tuple[int, ...]
    taxation: Taxation
    order_reference: str = ""

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("order_reference")
        check.parse_choice("taxation", Taxation)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class CreditInvoice:
    """Cancel an invoice by a credit note, with its reason; the debt ends too unless it ``is_still_owed``."""

    id: int
    reason: str
    is_still_owed: bool = True

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("reason")
        check.require("reason", REASON_REQUIRED)
        check.finish()
