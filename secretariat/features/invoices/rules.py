"""Group debts into invoices, and compute their amounts without tax."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from decimal import Decimal

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.money import Currency
from secretariat.core.text_normalization import normalize
from secretariat.features.dues.rules.settlement import compute_vat
from secretariat.features.invoices.rows import InvoicedDebt
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import ZERO


def get_invoice_key(debt: InvoicedDebt) -> tuple[int | None, int | str]:
    """Return a key that is equal for debts that share an invoice: the places of one debtor at one event."""
    if debt.event_id is None:
        return None, debt.id
    return debt.event_id, debt.party_id or normalize(debt.name)


def group_by_invoice(debts: Iterable[InvoicedDebt]) -> list[list[InvoicedDebt]]:
    """Group the debts that share an invoice, keeping their order."""
    groups: dict[object, list[InvoicedDebt]] = {}
    for debt in debts:
        groups.setdefault(get_invoice_key(debt), []).append(debt)
    return list(groups.values())


def combine_debts(debts: Sequence[InvoicedDebt]) -> InvoicedDebt:
    """Add up the debts of one invoice. The debtor and the period are those of the first."""
    return replace(
        debts[0],
        reference=", ".join(debt.reference for debt in debts),
        due_on=max(debt.due_on for debt in debts),
        amount=sum((debt.amount for debt in debts), ZERO),
        paid=sum((debt.paid for debt in debts), ZERO),
        balance=sum((debt.balance for debt in debts), ZERO),
        held=sum((debt.held for debt in debts), ZERO),
        last_paid_on=max((debt.last_paid_on for debt in debts if debt.last_paid_on), default=None),
        is_invoiceable=any(debt.is_invoiceable for debt in debts),
    )


def find_order_reference(debts: Iterable[InvoicedDebt], invoices: Sequence[InvoiceRow]) -> str:
    """Return the order number on the last of ``invoices`` that was for one of the debts; empty without one."""
    debt_ids = {debt.id for debt in debts}
    return next((row.order_reference for row in reversed(invoices) if debt_ids.intersection(row.receivable_ids)), "")


class TaxMismatchError(UserError):
    """Raised when tax was added to a due but the chosen tax regime has no rate."""


def compute_net_amounts(
    amounts: Sequence[Decimal], added_tax: Decimal, taxation: Taxation, currency: Currency
) -> tuple[Decimal, ...]:
    """Compute the invoice lines of a due without tax, so that with tax they equal the amount owed.

    Unless exactly this tax was added to the due, the amount owed is treated as tax-inclusive; the first line absorbs
    rounding differences. Raises ``TaxMismatchError``.
    """
    if added_tax and not taxation.rate:
        raise TaxMismatchError(N_("Tax was added to this due. Choose its rate."))
    if added_tax and compute_vat(sum(amounts, ZERO), taxation.rate, currency) == added_tax:
        return tuple(amounts)

    # Take the tax out of the total and of every line but the first, which gets what is left.
    total = taxation.remove_tax(sum(amounts, added_tax), currency)
    others = [taxation.remove_tax(amount, currency) for amount in amounts[1:]]
    return (total - sum(others, ZERO), *others)
