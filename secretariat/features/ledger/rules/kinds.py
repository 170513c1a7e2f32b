"""Define the closed lists of the book."""

from __future__ import annotations

import enum
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import N_, TextChoices

ZERO = Decimal("0.00")
LATEST = date.max
"""Date that selects the final state, including future-dated entries."""


class AccountKind(TextChoices):
    """List the places where money is kept; the label names an account that has no name yet."""

    BANK = "bank", N_("Bank")
    SAVINGS = "savings", N_("Savings account")
    CASH = "cash", N_("Cash box")
    ONLINE = "online", N_("Online payments")
    CHEQUES = "cheques", N_("Cheques to be banked")
    VOUCHERS = "vouchers", N_("Other means of payment")  # one for each means, where it awaits reimbursement


STATEMENT_ACCOUNT_KINDS = (AccountKind.BANK, AccountKind.SAVINGS)
"""The accounts for which a bank sends statements."""


class AccountingBasis(enum.StrEnum):
    """List the dates on which income and expenses count: when money moves, or when it comes to be owed."""

    CASH = "cash"
    ACCRUAL = "accrual"


class PaymentSharing(enum.StrEnum):
    """List who decided how a payment is shared between a due and the other debts that it pays."""

    PROPOSED = "proposed"  # the user named the debts, which are paid in the order of its splits
    TYPED = "typed"


class BookFigure(enum.StrEnum):
    """List the figures of the financial report that are not the total of a category or of a kind of category."""

    RESULT = "result"
    BALANCE = "balance"  # of an account
    CREDITS = "credits"
    VAT = "vat"
    DEFERRED = "deferred"
    ADVANCE_DUES = "advance_dues"


class BudgetSource(enum.StrEnum):
    """The figures of the year before from which a budget can start."""

    BUDGET = "budget"
    RESULT = "result"


class CategoryKind(enum.StrEnum):
    INCOME = "income"
    EXPENSE = "expense"


class CategoryKey(TextChoices):
    """List the categories that every association is given; the label is used until it renames one."""

    DUES = "dues", N_("Dues")
    GIFTS = "gifts", N_("Gifts")
    GRANTS = "grants", N_("Grants")
    EVENTS = "events", N_("Events")
    SERVICES = "services", N_("Training and services")
    SPONSORING = "sponsoring", N_("Sponsoring")
    SALES = "sales", N_("Sales and refreshments")
    INTEREST = "interest", N_("Interest")
    OTHER_INCOME = "other_income", N_("Sundry income")
    SUPPLIES = "supplies", N_("Purchases and supplies")
    EQUIPMENT = "equipment", N_("Small equipment")
    RENT = "rent", N_("Rent and rooms")
    MAINTENANCE = "maintenance", N_("Upkeep and repairs")
    INSURANCE = "insurance", N_("Insurance")
    PROFESSIONAL_FEES = "professional_fees", N_("Professional fees")
    ADVERTISING = "advertising", N_("Printing and advertising")
    TRAVEL = "travel", N_("Travel")
    RECEPTIONS = "receptions", N_("Receptions")
    EVENT_COSTS = "event_costs", N_("Event costs")
    POSTAGE = "postage", N_("Postage, telephone and internet")
    BANK_FEES = "bank_fees", N_("Bank fees")
    AFFILIATIONS = "affiliations", N_("Affiliations and licences")
    TAXES = "taxes", N_("Rates and taxes")
    SALARIES = "salaries", N_("Wages")
    SOCIAL_CHARGES = "social_charges", N_("Social security charges")
    BAD_DEBTS = "bad_debts", N_("Debts given up")
    OTHER_EXPENSES = "other_expenses", N_("Sundry expenses")


class ReceivableKind(enum.StrEnum):
    """List the classes of receivables; see ``Receivable`` and its subclasses."""

    OTHER = "other"
    DUE = "due"
    TICKET = "ticket"
    GRANT = "grant"
    CREDIT = "credit"
    VAT = "vat"


class TransactionKind(enum.StrEnum):
    """List the classes of transactions; see ``Transaction`` and its subclasses."""

    OTHER = "other"
    PAYMENT = "payment"
    DEPOSIT = "deposit"
    REFUND = "refund"
    REVERSAL = "reversal"
    REALLOCATION = "reallocation"
    WAIVER = "waiver"


EDITABLE_KINDS = (TransactionKind.OTHER, TransactionKind.PAYMENT)
"""Kinds of transaction that a user may correct or delete directly; the others follow from payments."""


class PaymentMethod(enum.StrEnum):
    TRANSFER = "transfer"
    CHEQUE = "cheque"
    CARD = "card"
    DEBIT = "debit"
    CASH = "cash"
    VOUCHER = "voucher"
    """A means that the association names, such as Pass'Sport. The transaction's account bears that name."""
    UNKNOWN = "unknown"
    """Used for imported payments without a method; no form offers it."""


class PaymentReversal(enum.StrEnum):
    """List the ways a payment is returned. A payment cancelled without one was an entry mistake."""

    BOUNCED = "bounced"
    REFUNDED = "refunded"


class AdjustmentKind(enum.StrEnum):
    """List the kinds of amount added to or deducted from a receivable."""

    ENTRY_FEE = "entry_fee"
    COMPLEMENT = "complement"
    REDUCTION = "reduction"
    VAT = "vat"
    SETTLED = "settled"  # paid before the member was imported or the book was kept, so in none of these accounts
