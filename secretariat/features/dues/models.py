"""Define the ORM models of dues: scales, campaigns, dues, invoices and payments."""

from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import Cents, EnumType, Identifier, Json
from secretariat.db.model_base import Record
from secretariat.db.personal_data import (
    LegalRetention,
    PersonalDataSpec,
    erased_column,
    kept_column,
    ownerless_tables,
    pseudonym_column,
)
from secretariat.features.dues.rules import DueLineKind, DuesOrigin, PaymentMethod, PaymentReversal, Prorata
from secretariat.features.dues.rules.invoice_tax import Taxation
from secretariat.features.dues.rules.reductions import ReductionKind
from secretariat.features.members.models import DELETE_WITH_PARTY, FOLLOWS_MERGE, MERGED_BY_OWN_RULE


class Scale(Record):
    """Store a scale of dues, in force from a date on.

    ``resolution_id`` is the general meeting resolution that adopts the scale. Dues may not depend on meetings, so it is
    not a foreign key and the resolution may have been deleted.
    """

    __tablename__ = "scale"

    name: Mapped[str]
    effective_on: Mapped[date]
    prorata: Mapped[Prorata] = mapped_column(EnumType(Prorata), default=Prorata.NONE)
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
    """Store a percentage reduction rule of a scale; a rule that is not applied is only displayed."""

    __tablename__ = "scale_reduction"

    scale_id: Mapped[int] = mapped_column(ForeignKey("scale.id"), index=True)
    kind: Mapped[ReductionKind] = mapped_column(EnumType(ReductionKind))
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
    prorata: Mapped[Prorata] = mapped_column(EnumType(Prorata), default=Prorata.NONE)
    closed_on: Mapped[date | None] = mapped_column(default=None)
    sent_on: Mapped[date | None] = mapped_column(default=None)
    origin: Mapped[DuesOrigin] = mapped_column(EnumType(DuesOrigin), default=DuesOrigin.CALL)


class Due(Record):
    """Store the amount that one member owes for one campaign, with its calculation basis.

    ``amount`` is the amount called; later changes are ``DueLine`` rows, the first of which may be the scale's reduction
    of ``reduction_percent``. ``debited_on`` is the date of a planned direct debit. ``booked_to`` is the party recorded
    in locked accounts, if a merge has since moved the due to another. ``is_withdrawn`` marks a cancellation made by the
    program, which unlike a user's does not keep the member from owing that year again.
    """

    __tablename__ = "due"
    __label__ = N_("Dues")
    __extra__ = (UniqueConstraint("reference"),)

    campaign_id: Mapped[int] = mapped_column(ForeignKey("campaign.id"), index=True)
    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=MERGED_BY_OWN_RULE)
    membership_id: Mapped[int] = mapped_column(ForeignKey("membership.id"), index=True, info=MERGED_BY_OWN_RULE)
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
    origin: Mapped[DuesOrigin] = mapped_column(EnumType(DuesOrigin), default=DuesOrigin.CALL)
    is_withdrawn: Mapped[bool] = mapped_column(default=False)


class DueCover(Record):
    """Name another member for whom a household's due counts. Stored, so that past years ignore later moves."""

    __tablename__ = "due_cover"

    due_id: Mapped[int] = mapped_column(ForeignKey("due.id"), index=True)
    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=DELETE_WITH_PARTY)


class DueLine(Record):
    """Store a dated increase or decrease of a due; ``former_headcount`` is set for a headcount correction."""

    __tablename__ = "due_line"

    due_id: Mapped[int] = mapped_column(ForeignKey("due.id"), index=True)
    kind: Mapped[DueLineKind] = mapped_column(EnumType(DueLineKind))
    amount: Mapped[Decimal] = mapped_column(Cents)
    reason: Mapped[str] = mapped_column(default="")
    noted_on: Mapped[date]
    former_headcount: Mapped[int | None] = mapped_column(default=None)
    is_automatic: Mapped[bool] = mapped_column(default=False)  # it follows from the scale; no user entered it


class Instalment(Record):
    """Store one instalment of a due's balance, in force from ``agreed_on`` until ``ended_on``."""

    __tablename__ = "instalment"

    due_id: Mapped[int] = mapped_column(ForeignKey("due.id"), index=True)
    due_on: Mapped[date]
    amount: Mapped[Decimal] = mapped_column(Cents)
    agreed_on: Mapped[date]
    ended_on: Mapped[date | None] = mapped_column(default=None)


class Invoice(Record):
    """Store the invoice of a due, or a credit note that cancels one; never changed or deleted.

    ``particulars`` is a snapshot of the names, addresses, numbers and lines at the date of issue.
    """

    __tablename__ = "invoice"
    __label__ = N_("Invoices")
    __extra__ = (UniqueConstraint("number"), UniqueConstraint("cancels_id"))

    number: Mapped[str]
    due_id: Mapped[int] = mapped_column(ForeignKey("due.id"), index=True)
    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)
    cancels_id: Mapped[int | None] = mapped_column(ForeignKey("invoice.id"), default=None)
    issued_on: Mapped[date]
    due_on: Mapped[date]
    taxation: Mapped[Taxation] = mapped_column(EnumType(Taxation))
    net: Mapped[Decimal] = mapped_column(Cents)
    tax: Mapped[Decimal] = mapped_column(Cents)
    order_reference: Mapped[str] = mapped_column(default="")
    reason: Mapped[str] = mapped_column(default="")
    particulars: Mapped[dict[str, Any]] = mapped_column(Json)


class DepositSlip(Record):
    """Store a deposit of several cheques to a bank account; never deleted, only cancelled.

    Its lines are the payments that refer to it, in id order, including bounced cheques. A cancelled slip keeps its
    number, count and total, has no lines, and counts on no date.
    """

    __tablename__ = "slip"
    __label__ = N_("Slips")
    __extra__ = (UniqueConstraint("number"),)

    number: Mapped[str]
    deposited_on: Mapped[date]
    account: Mapped[str] = mapped_column(default="")
    cheque_count: Mapped[int]
    total: Mapped[Decimal] = mapped_column(Cents)
    cancelled_on: Mapped[date | None] = mapped_column(default=None)


class Payment(Record):
    """Store money received from a member or from an unknown ``payer``; never deleted, only cancelled.

    ``cancelled_on`` is the date on which the cancellation was entered; the allocations give the period during which the
    money counted. ``operation`` is an idempotency key. A cheque with ``deposit_from`` awaits a deposit slip from that
    date on; a cheque without it was deposited by other means. ``booked_to`` has the same meaning as in ``Due``.
    """

    __tablename__ = "payment"
    __label__ = N_("Payments")
    __extra__ = (UniqueConstraint("number"), UniqueConstraint("operation"))

    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), index=True, info=MERGED_BY_OWN_RULE)
    payer: Mapped[str] = mapped_column(default="")
    number: Mapped[str]
    operation: Mapped[str | None] = mapped_column(default=None)
    deposit_from: Mapped[date | None] = mapped_column(default=None)
    slip_id: Mapped[int | None] = mapped_column(ForeignKey("slip.id"), index=True, default=None)
    paid_on: Mapped[date]
    amount: Mapped[Decimal] = mapped_column(Cents)
    method: Mapped[PaymentMethod] = mapped_column(EnumType(PaymentMethod))
    cheque_number: Mapped[str] = mapped_column(default="")
    bank: Mapped[str] = mapped_column(default="")
    reference: Mapped[str] = mapped_column(default="")
    note: Mapped[str] = mapped_column(default="")
    cancelled_on: Mapped[date | None] = mapped_column(default=None)
    cancel_reason: Mapped[str] = mapped_column(default="")
    ending: Mapped[PaymentReversal | None] = mapped_column(EnumType(PaymentReversal), default=None)
    booked_to: Mapped[int | None] = mapped_column(Identifier, default=None)


class Refund(Record):
    """Store a refund of a payment's credit; the payment itself is unchanged."""

    __tablename__ = "refund"

    payment_id: Mapped[int] = mapped_column(ForeignKey("payment.id"), index=True)
    refunded_on: Mapped[date]
    amount: Mapped[Decimal] = mapped_column(Cents)
    method: Mapped[PaymentMethod] = mapped_column(EnumType(PaymentMethod))


class Allocation(Record):
    """Store the part of a payment allocated to one due, or kept as credit, over a date range.

    On every date on which a payment counts, its allocations and refunds add up to its amount. The allocations of a held
    cheque have no ``begins_on`` yet.
    """

    __tablename__ = "allocation"

    payment_id: Mapped[int] = mapped_column(ForeignKey("payment.id"), index=True)
    due_id: Mapped[int | None] = mapped_column(ForeignKey("due.id"), index=True)
    amount: Mapped[Decimal] = mapped_column(Cents)
    begins_on: Mapped[date | None]
    ends_on: Mapped[date | None] = mapped_column(default=None)


PERSONAL_DATA_SPECS = (
    PersonalDataSpec(
        Due,
        N_("Dues"),
        (
            kept_column(Due.called_on, N_("Day")),
            kept_column(Due.reference, N_("Reference")),
            kept_column(Due.amount, N_("Sum")),
            kept_column(Due.bracket, N_("Bracket")),
            erased_column(Due.reason, N_("Reason")),
            kept_column(Due.cancelled_on, N_("Cancelled on")),
        ),
        whose=(Due.party_id,),
    ),
    PersonalDataSpec(
        DueCover, N_("Household dues"), (kept_column(Due.reference, N_("Reference")),), whose=(DueCover.party_id,)
    ),
    PersonalDataSpec(
        DueLine,
        N_("Changes of dues"),
        (
            kept_column(DueLine.noted_on, N_("Day")),
            kept_column(Due.reference, N_("Reference")),
            kept_column(DueLine.amount, N_("Sum")),
            erased_column(DueLine.reason, N_("Reason")),
        ),
        whose=(DueLine.due_id,),
    ),
    PersonalDataSpec(
        Instalment,
        N_("Instalments"),
        (
            kept_column(Instalment.due_on, N_("Day")),
            kept_column(Due.reference, N_("Reference")),
            kept_column(Instalment.amount, N_("Sum")),
        ),
        whose=(Instalment.due_id,),
    ),
    PersonalDataSpec(
        Invoice,
        N_("Invoices"),
        (
            kept_column(Invoice.issued_on, N_("Day")),
            kept_column(Invoice.number, N_("Number")),
            kept_column(Invoice.net, N_("Sum")),
            erased_column(Invoice.order_reference, N_("Reference")),
            erased_column(Invoice.reason, N_("Reason")),
            pseudonym_column(Invoice.particulars),
        ),
        whose=(Invoice.party_id,),
        law=LegalRetention.VOUCHER,
        dated=Invoice.issued_on,
    ),
    PersonalDataSpec(
        Payment,
        N_("Payments"),
        (
            kept_column(Payment.paid_on, N_("Day")),
            kept_column(Payment.number, N_("Number")),
            kept_column(Payment.amount, N_("Sum")),
            kept_column(Payment.method, N_("Means")),
            pseudonym_column(Payment.payer, N_("Payer")),
            erased_column(Payment.cheque_number, N_("Cheque")),
            erased_column(Payment.bank, N_("Bank")),
            erased_column(Payment.reference, N_("Reference")),
            erased_column(Payment.note, N_("Note")),
            kept_column(Payment.cancelled_on, N_("Cancelled on")),
            erased_column(Payment.cancel_reason, N_("Reason")),
            kept_column(Payment.operation),
        ),
        whose=(Payment.party_id,),
        known_by=(Payment.payer,),
        active_on=Payment.paid_on,
    ),
    PersonalDataSpec(
        Refund,
        N_("Refunds"),
        (kept_column(Refund.refunded_on, N_("Day")), kept_column(Refund.amount, N_("Sum"))),
        whose=(Refund.payment_id,),
    ),
    *ownerless_tables(N_("Dues"), Scale, ScaleLine, ScaleReduction, Campaign, DepositSlip, Allocation),
)
