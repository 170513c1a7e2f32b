"""Define the facts of sales, invoices and credit notes (docs/design/money.md#invoices)."""

from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Self

from secretariat.features.dues.commands import RecordPayment
from secretariat.features.invoices.commands import CreditInvoice, IssueInvoices, LowerInvoice
from secretariat.features.ledger.commands import SaveReceivable
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKey, PaymentMethod
from tests.helpers.histories.facts import Fact
from tests.helpers.histories.treasurer import Debt, Treasurer, UnexpectedScreenError


@dataclass(frozen=True)
class Sell(Fact):
    """Sell something to a member, who will pay later."""

    debt: Debt
    amount: Decimal

    def build_command(self, treasurer: Treasurer) -> SaveReceivable:
        categories = treasurer.app.ledger.categories()
        return SaveReceivable(
            called_on=self.day,
            amount=self.amount,
            category_id=next(category.id for category in categories if category.key is CategoryKey.SERVICES),
            description=str(self.debt.subject),
            party_id=treasurer.member_ids[self.debt.name],
        )

    def enter(self, treasurer: Treasurer) -> None:
        treasurer.sale_ids[self.debt] = treasurer.app.ledger.save_receivable(self.build_command(treasurer))


@dataclass(frozen=True)
class Bill(Fact):
    """Issue the invoice of a debt. It bears the day on which it is entered."""

    debt: Debt
    taxation: Taxation

    def enter(self, treasurer: Treasurer) -> None:
        command = IssueInvoices(due_ids=(treasurer.find_receivable(self.debt).id,), taxation=self.taxation)
        treasurer.invoices.issue_invoices(command)
        if self.debt not in treasurer.billed_debts:
            treasurer.billed_debts.append(self.debt)


@dataclass(frozen=True)
class PayInvoice(Fact):
    """Receive cash for an invoice, in the payment form that the invoice opens. ``advance`` is paid on top."""

    debt: Debt
    amount: Decimal
    advance: Decimal = ZERO

    def fit_to_balances(self, treasurer: Treasurer) -> list[Self]:
        """Keep as an advance what the invoice no longer asks for."""
        receivable = treasurer.find_receivable(self.debt)
        part = min(self.amount, max(receivable.balance - receivable.held, ZERO))
        return [replace(self, amount=part, advance=self.amount - part)]

    def enter(self, treasurer: Treasurer) -> None:
        receivable = treasurer.find_receivable(self.debt)
        if receivable.balance - receivable.held < self.amount:
            raise UnexpectedScreenError("less is owed on this invoice")

        command = RecordPayment(
            party_id=treasurer.member_ids[self.debt.name],
            paid_on=self.day,
            amount=self.amount + self.advance,
            method=PaymentMethod.CASH,
            allocation={receivable.id: self.amount},
            keep_credit=bool(self.advance),
            is_another=True,
        )
        treasurer.app.dues.record_payment(command)


@dataclass(frozen=True)
class CancelInvoice(Fact):
    """Issue the credit note of a debt's invoice. It bears the day on which it is entered."""

    debt: Debt
    is_still_owed: bool = True

    def enter(self, treasurer: Treasurer) -> None:
        invoice = treasurer.find_invoice(self.debt)
        if invoice is None:
            raise UnexpectedScreenError("this debt has no invoice")
        treasurer.invoices.credit_invoice(
            CreditInvoice(id=invoice.id, reason="Annulation", is_still_owed=self.is_still_owed)
        )


@dataclass(frozen=True)
class CreditPart(Fact):
    """Issue a partial credit note on a debt's invoice. It bears the day on which it is entered."""

    debt: Debt
    amount: Decimal

    def enter(self, treasurer: Treasurer) -> None:
        invoice = treasurer.find_invoice(self.debt)
        if invoice is None or invoice.remainder <= self.amount:
            raise UnexpectedScreenError("this debt has no invoice for more")
        treasurer.invoices.lower_invoice(LowerInvoice(id=invoice.id, amount=self.amount, reason="Geste commercial"))
