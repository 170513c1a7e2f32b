"""The tables of what banks say."""

from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import BigInteger, ForeignKey, Index, Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.store.base import Record
from secretariat.store.types import Cents, Json, Word


class BankAccount(Record):
    """An account of the association, or what HelloAsso holds for it when it ``is_online``.

    ``number`` is what its files call it: an IBAN, the number inside it, or its end; empty as long as none told it.
    """

    __tablename__ = "bank_account"

    name: Mapped[str]
    number: Mapped[str] = mapped_column(default="")
    currency: Mapped[str] = mapped_column(default="")
    is_online: Mapped[bool] = mapped_column(default=False)


class BankStatement(Record):
    """What one file told of one account: its period, all its lines counted, and the balances that it named.

    ``layout`` names the format, or the headers, that the file was read by. ``shared`` are its lines that earlier files
    had brought: the ``runs`` of their ids, first and last, and its own ``prints`` of those that it words otherwise.
    ``digest`` names the attachment that is the file itself, unless that was too large to be kept, or came from a site.
    """

    __tablename__ = "bank_statement"

    account_id: Mapped[int] = mapped_column(ForeignKey("bank_account.id"), index=True)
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


class BankLine(Record):
    """One movement, as the first file that told it wrote it; ``fingerprint`` is the same in every copy of that file."""

    __tablename__ = "bank_line"
    __extra__ = (
        UniqueConstraint("account_id", "fingerprint"),
        Index("ix_bank_line_account_day", "account_id", "booked_on"),
    )

    account_id: Mapped[int] = mapped_column(ForeignKey("bank_account.id"))
    statement_id: Mapped[int] = mapped_column(ForeignKey("bank_statement.id"), index=True)
    booked_on: Mapped[date]
    value_on: Mapped[date | None] = mapped_column(default=None)
    amount: Mapped[Decimal] = mapped_column(Cents)
    text: Mapped[str] = mapped_column(Text, default="")
    payer: Mapped[str] = mapped_column(default="")
    iban: Mapped[str] = mapped_column(default="")
    email: Mapped[str] = mapped_column(default="")
    reference: Mapped[str] = mapped_column(default="")
    fingerprint: Mapped[int] = mapped_column(BigInteger)


class BankLayout(Record):
    """What was answered for files with the same headers, and the account that they are of when they do not say it."""

    __tablename__ = "bank_layout"
    __extra__ = (UniqueConstraint("layout"),)

    layout: Mapped[str]
    account_id: Mapped[int | None] = mapped_column(ForeignKey("bank_account.id"), index=True, default=None)
    answers: Mapped[dict[str, Any]] = mapped_column(Json, default=dict)


class BankMatch(Record):
    """What a line is, or a part of it: the matches of a line add up to it, sign included, and one without any waits.

    A payment, a bounce and a refund name their payment, which ``is_recorded`` by the match or was typed before; what is
    classed has a heading, and perhaps a ``label``. Payers and texts are remembered by their matches, as long as those
    are ``is_remembered``. The match of a line whose day was locked ``counts_on`` the first day that was open. What
    took the day of its line had been ``typed_on`` another. A credit names its refund, and no payment. What is
    classed as the price of a place at an event names its registration.
    """

    __tablename__ = "bank_match"
    __extra__ = (
        UniqueConstraint("line_id", "rank"),
        UniqueConstraint("payment_id", "kind"),
        UniqueConstraint("slip_id"),
    )

    line_id: Mapped[int] = mapped_column(ForeignKey("bank_line.id"))
    rank: Mapped[int] = mapped_column(default=0)
    kind: Mapped[MatchKind] = mapped_column(Word(MatchKind))
    amount: Mapped[Decimal] = mapped_column(Cents)
    payment_id: Mapped[int | None] = mapped_column(ForeignKey("payment.id"), default=None)
    slip_id: Mapped[int | None] = mapped_column(ForeignKey("slip.id"), default=None)
    refund_id: Mapped[int | None] = mapped_column(ForeignKey("refund.id"), index=True, default=None)
    registration_id: Mapped[int | None] = mapped_column(ForeignKey("registration.id"), index=True, default=None)
    heading: Mapped[Heading | None] = mapped_column(Word(Heading), default=None)
    label: Mapped[str] = mapped_column(default="")
    is_recorded: Mapped[bool] = mapped_column(default=False)
    is_remembered: Mapped[bool] = mapped_column(default=True)
    matched_by: Mapped[str] = mapped_column(default="")
    matched_on: Mapped[date]
    counts_on: Mapped[date | None] = mapped_column(default=None)
    typed_on: Mapped[date | None] = mapped_column(default=None)
