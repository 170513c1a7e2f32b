"""Define the tables of bank statements, their lines and their matches.

They belong to the ledger because matches must stay right even while the import of statements is switched off.
"""

from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import BigInteger, ForeignKey, Index, Text, UniqueConstraint, false
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import Cents, Json
from secretariat.db.model_base import Record
from secretariat.db.personal_data import (
    LegalRetention,
    PersonalDataSpec,
    erased_column,
    kept_column,
    ownerless_tables,
    pseudonym_column,
)
from secretariat.features.ledger import FEATURE
from secretariat.hookspecs.people import PERSONAL_DATA


class BankStatement(Record):
    """Store the period, line count, total and balances of one account in one imported file.

    ``layout`` identifies the file's format or headers. ``shared`` describes the lines already imported from earlier
    files: ``runs`` lists their ``(first, last)`` id ranges, and ``prints`` holds this file's fingerprints of those with
    a different text. ``digest`` identifies the stored file; it is None if the file was too large or came from a
    website. ``had_opening_balance`` means that the account did not get its opening balance from this statement.
    """

    __tablename__ = "bank_statement"

    account_id: Mapped[int] = mapped_column(ForeignKey("account.id"), index=True)
    file_name: Mapped[str]
    layout: Mapped[str]
    first_on: Mapped[date]
    last_on: Mapped[date]
    line_count: Mapped[int]
    total: Mapped[Decimal] = mapped_column(Cents)
    opening: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    closing: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    closing_on: Mapped[date | None] = mapped_column(default=None)
    unread_count: Mapped[int | None] = mapped_column(default=None)
    shared: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)
    digest: Mapped[str | None] = mapped_column(default=None)
    had_opening_balance: Mapped[bool] = mapped_column(default=False, server_default=false())


class BankLine(Record):
    """Store one bank transaction as first imported; ``fingerprint`` identifies it in any copy of the file."""

    __tablename__ = "bank_line"
    __extra__ = (
        UniqueConstraint("account_id", "fingerprint"),
        Index("ix_bank_line_account_day", "account_id", "booked_on"),
    )

    account_id: Mapped[int] = mapped_column(ForeignKey("account.id"))
    statement_id: Mapped[int] = mapped_column(ForeignKey("bank_statement.id"), index=True)
    booked_on: Mapped[date]
    value_on: Mapped[date | None] = mapped_column(default=None)
    amount: Mapped[Decimal] = mapped_column(Cents)
    text: Mapped[str] = mapped_column(Text, default="")
    payer: Mapped[str] = mapped_column(default="")
    iban: Mapped[str] = mapped_column(default="")
    email: Mapped[str] = mapped_column(default="")
    reference: Mapped[str] = mapped_column(default="")
    # Of an instalment; ``reference`` is then the order's.
    payment_reference: Mapped[str] = mapped_column(default="", server_default="")
    fingerprint: Mapped[int] = mapped_column(BigInteger)
    # For the refund of an online payment, the line of that payment.
    refunded_line_id: Mapped[int | None] = mapped_column(ForeignKey("bank_line.id"), index=True, default=None)

    # Only HelloAsso's list of payments gives the following. The address is the payer's.
    # Of the tax receipt that HelloAsso issued.
    receipt_number: Mapped[str] = mapped_column(default="", server_default="")
    street: Mapped[str] = mapped_column(default="", server_default="")
    postal_code: Mapped[str] = mapped_column(default="", server_default="")
    city: Mapped[str] = mapped_column(default="", server_default="")
    country: Mapped[str] = mapped_column(default="", server_default="")  # as in the file: « FRA »
    promo_code: Mapped[str] = mapped_column(default="", server_default="")
    promo_amount: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    paid_out_on: Mapped[date | None] = mapped_column(default=None)


class RefusedPayment(Record):
    """Store a payment of the online order ``reference`` that was refused, until a later list calls it paid."""

    __tablename__ = "refused_payment"

    reference: Mapped[str]
    payment_reference: Mapped[str]
    refused_on: Mapped[date]
    amount: Mapped[Decimal] = mapped_column(Cents)


class BankLayout(Record):
    """Store the import answers and the default account for files with the same headers."""

    __tablename__ = "bank_layout"
    __extra__ = (UniqueConstraint("layout"),)

    layout: Mapped[str]
    account_id: Mapped[int | None] = mapped_column(ForeignKey("account.id"), index=True, default=None)
    answers: Mapped[dict[str, Any]] = mapped_column(Json, default=dict)


class BankMatch(Record):
    """Link a bank line to a transaction that it confirms or, if ``is_recorded``, created; an ignored line has none.

    A line's transactions move its account by its amount. ``is_remembered`` lets the match inform later proposals.
    ``typed_on`` is the date originally entered, if the match replaced it with the bank's date.
    ``cheque_dates`` holds the former dates of the cheques that moved with their slip, by id and then by column.
    For a held cheque that the line deposited, it holds that cheque's own ``deposit_from``.
    """

    __tablename__ = "bank_match"
    __extra__ = (UniqueConstraint("line_id", "rank"),)

    line_id: Mapped[int] = mapped_column(ForeignKey("bank_line.id"))
    transaction_id: Mapped[int | None] = mapped_column(ForeignKey("ledger_transaction.id"), index=True, default=None)
    rank: Mapped[int] = mapped_column(default=0)
    is_recorded: Mapped[bool] = mapped_column(default=False)
    is_remembered: Mapped[bool] = mapped_column(default=True)
    matched_by: Mapped[str] = mapped_column(default="")
    matched_on: Mapped[date]
    typed_on: Mapped[date | None] = mapped_column(default=None)
    cheque_dates: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)


PERSONAL_DATA_SPECS = (
    PersonalDataSpec(
        BankMatch,
        "",
        (kept_column(BankMatch.matched_by), kept_column(BankMatch.cheque_dates)),
        whose=(BankMatch.transaction_id,),
    ),
    PersonalDataSpec(
        BankLine,
        N_("Bank lines"),
        (
            kept_column(BankLine.booked_on, N_("Day")),
            kept_column(BankLine.amount, N_("Sum")),
            pseudonym_column(BankLine.text, N_("Text")),
            pseudonym_column(BankLine.payer, N_("Payer")),
            erased_column(BankLine.iban, "IBAN"),
            erased_column(BankLine.email, N_("E-mail")),
            erased_column(BankLine.reference, N_("Reference")),
            erased_column(BankLine.payment_reference, N_("Payment")),
            kept_column(BankLine.receipt_number, N_("Tax receipt")),
            erased_column(BankLine.street, N_("Address")),
            erased_column(BankLine.postal_code, N_("Postcode")),
            erased_column(BankLine.city, N_("Town")),
            erased_column(BankLine.country, N_("Country")),
            erased_column(BankLine.promo_code, N_("Discount")),
        ),
        whose=(BankMatch.line_id,),
        known_by=(BankLine.payer, BankLine.iban, BankLine.email),
    ),
    PersonalDataSpec(
        BankStatement,
        N_("Bank statements"),
        law=LegalRetention.VOUCHER,
        dated=BankStatement.last_on,
        file=BankStatement.digest,
        file_named_by=(BankStatement.file_name,),
    ),
    *ownerless_tables(N_("Dues"), BankLayout, RefusedPayment),
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS, order=59)
