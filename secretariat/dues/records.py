"""The tables of dues: the scale, campaigns, dues, invoices and payments."""

from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.dues.rules import Ending, LineKind, PaymentMethod, Prorata
from secretariat.dues.rules.invoices import Taxation
from secretariat.dues.rules.reductions import ReductionKind
from secretariat.store.base import Record
from secretariat.store.types import Cents, Identifier, Json, Word


class Scale(Record):
    """A scale of dues, voted for years from a date on.

    ``resolution_id`` is what a general meeting votes it by; meetings stand above dues, and may have deleted it.
    """

    __tablename__ = "scale"

    name: Mapped[str]
    effective_on: Mapped[date]
    prorata: Mapped[Prorata] = mapped_column(Word(Prorata), default=Prorata.NONE)
    resolution_id: Mapped[int | None] = mapped_column(default=None)


class ScaleLine(Record):
    """An amount for a category, between two headcounts (both included; no upper bound on the last one)."""

    __tablename__ = "scale_line"

    scale_id: Mapped[int] = mapped_column(ForeignKey("scale.id"), index=True)
    category_id: Mapped[int] = mapped_column(ForeignKey("category.id"), index=True)
    from_headcount: Mapped[int] = mapped_column(default=0)
    to_headcount: Mapped[int | None] = mapped_column(default=None)
    amount: Mapped[Decimal] = mapped_column(Cents)


class ScaleReduction(Record):
    """A rule of a scale that takes so many hundredths off the dues; one that is not applied is only kept in sight."""

    __tablename__ = "scale_reduction"

    scale_id: Mapped[int] = mapped_column(ForeignKey("scale.id"), index=True)
    kind: Mapped[ReductionKind] = mapped_column(Word(ReductionKind))
    parameter: Mapped[int]
    percent: Mapped[int]
    is_applied: Mapped[bool] = mapped_column(default=True)


class Campaign(Record):
    """The dues of one membership year, called together."""

    __tablename__ = "campaign"
    __extra__ = (UniqueConstraint("year"),)

    year: Mapped[int]
    label: Mapped[str] = mapped_column(default="")
    starts_on: Mapped[date]
    ends_on: Mapped[date]
    called_on: Mapped[date]
    due_on: Mapped[date]
    scale_id: Mapped[int] = mapped_column(ForeignKey("scale.id"), index=True)
    prorata: Mapped[Prorata] = mapped_column(Word(Prorata), default=Prorata.NONE)
    closed_on: Mapped[date | None] = mapped_column(default=None)
    sent_on: Mapped[date | None] = mapped_column(default=None)


class Due(Record):
    """What one member owes for one campaign, with the basis it was computed from.

    ``amount`` is what was called; what changed it since are its lines. The first of them may be the reduction that a
    rule of the scale gave, of ``reduction_percent``. ``debited_on`` is the day of a direct debit that is planned.
    ``booked_to`` is the party under which locked accounts hold it, where a merge gave it to another since.
    """

    __tablename__ = "due"
    __extra__ = (UniqueConstraint("reference"),)

    campaign_id: Mapped[int] = mapped_column(ForeignKey("campaign.id"), index=True)
    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True)
    membership_id: Mapped[int] = mapped_column(ForeignKey("membership.id"), index=True)
    reference: Mapped[str]
    category_id: Mapped[int] = mapped_column(ForeignKey("category.id"), index=True)
    headcount: Mapped[int | None] = mapped_column(default=None)
    bracket: Mapped[str] = mapped_column(default="")
    full_amount: Mapped[Decimal] = mapped_column(Cents)
    reduction_percent: Mapped[int | None] = mapped_column(default=None)
    amount: Mapped[Decimal] = mapped_column(Cents)
    reason: Mapped[str] = mapped_column(default="")
    starts_on: Mapped[date]
    ends_on: Mapped[date]
    called_on: Mapped[date]
    due_on: Mapped[date]
    cancelled_on: Mapped[date | None] = mapped_column(default=None)
    is_disputed: Mapped[bool] = mapped_column(default=False)
    promised_on: Mapped[date | None] = mapped_column(default=None)
    debited_on: Mapped[date | None] = mapped_column(default=None)
    booked_to: Mapped[int | None] = mapped_column(Identifier, default=None)


class DueLine(Record):
    """What a due was raised or lowered by, from a day on; ``former_headcount`` where another one was declared."""

    __tablename__ = "due_line"

    due_id: Mapped[int] = mapped_column(ForeignKey("due.id"), index=True)
    kind: Mapped[LineKind] = mapped_column(Word(LineKind))
    amount: Mapped[Decimal] = mapped_column(Cents)
    reason: Mapped[str] = mapped_column(default="")
    noted_on: Mapped[date]
    former_headcount: Mapped[int | None] = mapped_column(default=None)


class Instalment(Record):
    """A part of what is left of a due, to be paid by a day of its own; agreed on a day, until something else is."""

    __tablename__ = "instalment"

    due_id: Mapped[int] = mapped_column(ForeignKey("due.id"), index=True)
    due_on: Mapped[date]
    amount: Mapped[Decimal] = mapped_column(Cents)
    agreed_on: Mapped[date]
    ended_on: Mapped[date | None] = mapped_column(default=None)


class Invoice(Record):
    """The invoice of a due, or the credit note that ``cancels`` one: never changed, never erased.

    ``particulars`` are the names, addresses, numbers and lines that it bears, as they were on its day.
    """

    __tablename__ = "invoice"
    __extra__ = (UniqueConstraint("number"), UniqueConstraint("cancels_id"))

    number: Mapped[str]
    due_id: Mapped[int] = mapped_column(ForeignKey("due.id"), index=True)
    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True)
    cancels_id: Mapped[int | None] = mapped_column(ForeignKey("invoice.id"), default=None)
    issued_on: Mapped[date]
    due_on: Mapped[date]
    taxation: Mapped[Taxation] = mapped_column(Word(Taxation))
    net: Mapped[Decimal] = mapped_column(Cents)
    tax: Mapped[Decimal] = mapped_column(Cents)
    order_reference: Mapped[str] = mapped_column(default="")
    reason: Mapped[str] = mapped_column(default="")
    particulars: Mapped[dict[str, Any]] = mapped_column(Json)


class Slip(Record):
    """Cheques that were brought to the bank together, on a day and to an ``account``; never erased, only undone.

    Its lines are the payments that name it, in the order of their ids; a cheque that comes back stays among them. A
    slip that was undone (``cancelled_on``) keeps its number, count and total, has no lines, and counts for no day.
    """

    __tablename__ = "slip"
    __extra__ = (UniqueConstraint("number"),)

    number: Mapped[str]
    deposited_on: Mapped[date]
    account: Mapped[str] = mapped_column(default="")
    cheque_count: Mapped[int]
    total: Mapped[Decimal] = mapped_column(Cents)
    cancelled_on: Mapped[date | None] = mapped_column(default=None)


class Payment(Record):
    """Money received from a member, or from a ``payer`` whom the file does not know; never erased, only cancelled.

    ``cancelled_on`` is the day on which that was noted here; until when the money counted, its allocations tell.
    ``operation`` is the number under which it was recorded, once. A cheque with a day in ``deposit_from`` waits for
    its slip, from that day on; one without a day went to the bank otherwise. ``booked_to`` is as for a due.
    """

    __tablename__ = "payment"
    __extra__ = (UniqueConstraint("number"), UniqueConstraint("operation"))

    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), index=True)
    payer: Mapped[str] = mapped_column(default="")
    number: Mapped[str]
    operation: Mapped[str | None] = mapped_column(default=None)
    deposit_from: Mapped[date | None] = mapped_column(default=None)
    slip_id: Mapped[int | None] = mapped_column(ForeignKey("slip.id"), index=True, default=None)
    paid_on: Mapped[date]
    amount: Mapped[Decimal] = mapped_column(Cents)
    method: Mapped[PaymentMethod] = mapped_column(Word(PaymentMethod))
    cheque_number: Mapped[str] = mapped_column(default="")
    bank: Mapped[str] = mapped_column(default="")
    reference: Mapped[str] = mapped_column(default="")
    note: Mapped[str] = mapped_column(default="")
    cancelled_on: Mapped[date | None] = mapped_column(default=None)
    cancel_reason: Mapped[str] = mapped_column(default="")
    ending: Mapped[Ending | None] = mapped_column(Word(Ending), default=None)
    booked_to: Mapped[int | None] = mapped_column(Identifier, default=None)


class Refund(Record):
    """Credit of a payment that was paid back on a day; the payment stays as it was received."""

    __tablename__ = "refund"

    payment_id: Mapped[int] = mapped_column(ForeignKey("payment.id"), index=True)
    refunded_on: Mapped[date]
    amount: Mapped[Decimal] = mapped_column(Cents)
    method: Mapped[PaymentMethod] = mapped_column(Word(PaymentMethod))


class Allocation(Record):
    """The part of a payment that goes to one due, or is kept as credit, from a day on and until another.

    On every day on which a payment counts, its allocations and its refunds add up to it. Those of a cheque that is
    kept have yet to begin.
    """

    __tablename__ = "allocation"

    payment_id: Mapped[int] = mapped_column(ForeignKey("payment.id"), index=True)
    due_id: Mapped[int | None] = mapped_column(ForeignKey("due.id"), index=True)
    amount: Mapped[Decimal] = mapped_column(Cents)
    begins_on: Mapped[date | None]
    ends_on: Mapped[date | None] = mapped_column(default=None)
