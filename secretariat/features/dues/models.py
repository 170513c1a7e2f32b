"""Define the ORM models of dues: scales, campaigns, dues and instalments."""

from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from sqlalchemy import ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import Cents, EnumType
from secretariat.db.model_base import Record
from secretariat.db.personal_data import (
    PersonalDataSpec,
    kept_column,
    ownerless_tables,
)
from secretariat.features.dues.rules import DuesOrigin, Prorata
from secretariat.features.dues.rules.reductions import ReductionKind
from secretariat.features.finance.models import Receivable
from secretariat.features.finance.rules import ReceivableKind
from secretariat.features.mail.models import Message
from secretariat.features.members.models import DELETE_WITH_PARTY, MERGED_BY_OWN_RULE, Membership, MembershipState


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
    __caused_by__ = (Message,)  # whoever posts the calls notes that they were sent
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


class Due(Receivable):
    """Store the amount that one member owes for one campaign, with its calculation basis.

    Its first adjustment may be the scale's reduction of ``reduction_percent``. ``is_withdrawn`` marks a cancellation
    made by the program, which unlike a user's does not keep the member from owing that year again.
    """

    __identity__ = ReceivableKind.DUE

    # These columns are empty for the other receivables in the table.
    campaign_id: Mapped[int] = mapped_column(ForeignKey("campaign.id"), index=True, nullable=True)
    membership_id: Mapped[int] = mapped_column(
        ForeignKey("membership.id"), index=True, nullable=True, info=MERGED_BY_OWN_RULE
    )
    category_id: Mapped[int] = mapped_column(ForeignKey("category.id"), index=True, nullable=True)
    full_amount: Mapped[Decimal] = mapped_column(Cents, nullable=True)
    headcount: Mapped[int | None] = mapped_column(default=None)
    reduction_percent: Mapped[int | None] = mapped_column(default=None)
    origin: Mapped[DuesOrigin] = mapped_column(EnumType(DuesOrigin), default=DuesOrigin.CALL)

    if TYPE_CHECKING:
        party_id: Mapped[int]


class DueCover(Record):
    """Name another member for whom a household's due counts. Stored, so that past years ignore later moves."""

    __tablename__ = "due_cover"
    __caused_by__ = (Membership, MembershipState)

    due_id: Mapped[int] = mapped_column(ForeignKey("due.id"), index=True)
    party_id: Mapped[int] = mapped_column(ForeignKey("party.id"), index=True, info=DELETE_WITH_PARTY)


class Instalment(Record):
    """Store one instalment of a due's balance, in force from ``agreed_on`` until ``ended_on``."""

    __tablename__ = "instalment"
    __caused_by__ = (Membership, MembershipState)

    due_id: Mapped[int] = mapped_column(ForeignKey("due.id"), index=True)
    due_on: Mapped[date]
    amount: Mapped[Decimal] = mapped_column(Cents)
    agreed_on: Mapped[date]
    ended_on: Mapped[date | None] = mapped_column(default=None)


PERSONAL_DATA_SPECS = (
    PersonalDataSpec(
        DueCover,
        N_("Household dues"),
        (kept_column(Receivable.reference, N_("Reference")),),
        whose=(DueCover.party_id,),
    ),
    PersonalDataSpec(
        Instalment,
        N_("Instalments"),
        (
            kept_column(Instalment.due_on, N_("Day")),
            kept_column(Receivable.reference, N_("Reference")),
            kept_column(Instalment.amount, N_("Sum")),
        ),
        whose=(Instalment.due_id,),
    ),
    *ownerless_tables(N_("Dues"), Scale, ScaleLine, ScaleReduction, Campaign),
)
