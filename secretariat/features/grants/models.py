"""Define the tables for grants, funders, steps, expenses, expense shares and files."""

from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import Cents, EnumType, Json
from secretariat.db.model_base import Record
from secretariat.db.personal_data import (
    LegalRetention,
    PersonalDataSpec,
    ownerless_tables,
)
from secretariat.features.grants.rules import GAP_PERCENT, AidType, ExpenseCategory, GrantDocumentKind, GrantStepKind


class Funder(Record):
    """Store a funding organisation. ``papers`` maps step and document kind to whether it is required."""

    __tablename__ = "funder"

    name: Mapped[str]
    papers: Mapped[dict[str, Any]] = mapped_column(Json, default=dict)


class Grant(Record):
    """Store an application to one funder for one action, over one or more financial years.

    A financial year is identified by the year in which it begins. ``refusal`` is the funder's reason for refusing;
    ``answers`` holds texts by question key.
    """

    __tablename__ = "subsidy"

    funder_id: Mapped[int] = mapped_column(ForeignKey("funder.id"), index=True)
    action_id: Mapped[int] = mapped_column(ForeignKey("task.id"), index=True)
    aid: Mapped[AidType] = mapped_column(EnumType(AidType), default=AidType.MONEY)
    year_from: Mapped[int]
    year_to: Mapped[int]
    asked: Mapped[Decimal] = mapped_column(Cents)
    granted: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    refusal: Mapped[str] = mapped_column(default="")
    reference: Mapped[str] = mapped_column(default="")
    cap_percent: Mapped[int | None] = mapped_column(default=None)
    gap_percent: Mapped[int] = mapped_column(default=GAP_PERCENT)
    volunteering: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    answers: Mapped[dict[str, Any]] = mapped_column(Json, default=dict)


class GrantStep(Record):
    """Store a grant step with its due date and completion date. A grant may have several advances."""

    __tablename__ = "subsidy_step"

    subsidy_id: Mapped[int] = mapped_column(ForeignKey("subsidy.id"), index=True)
    kind: Mapped[GrantStepKind] = mapped_column(EnumType(GrantStepKind))
    due_on: Mapped[date | None] = mapped_column(default=None)
    done_on: Mapped[date | None] = mapped_column(default=None)
    amount: Mapped[Decimal | None] = mapped_column(Cents, default=None)


class Expense(Record):
    """Store one expense of a financial year, which several actions may share."""

    __tablename__ = "expense"

    label: Mapped[str]
    year: Mapped[int]
    nature: Mapped[ExpenseCategory] = mapped_column(EnumType(ExpenseCategory))
    paid: Mapped[Decimal] = mapped_column(Cents)


class ExpenseShare(Record):
    """Store the percentage of an expense charged to an action, and the amount budgeted for it."""

    __tablename__ = "expense_share"
    __extra__ = (UniqueConstraint("expense_id", "action_id"),)

    expense_id: Mapped[int] = mapped_column(ForeignKey("expense.id"))
    action_id: Mapped[int] = mapped_column(ForeignKey("task.id"), index=True)
    percent: Mapped[int]
    planned: Mapped[Decimal | None] = mapped_column(Cents, default=None)


class GrantFile(Record):
    """Store a file attached to the dossier of a grant step. A receipt may reference its expense."""

    __tablename__ = "subsidy_file"

    subsidy_id: Mapped[int] = mapped_column(ForeignKey("subsidy.id"), index=True)
    step: Mapped[GrantStepKind] = mapped_column(EnumType(GrantStepKind))
    paper: Mapped[GrantDocumentKind] = mapped_column(EnumType(GrantDocumentKind))
    expense_id: Mapped[int | None] = mapped_column(ForeignKey("expense.id"), index=True, default=None)
    name: Mapped[str]
    digest: Mapped[str]
    added_on: Mapped[date]


PERSONAL_DATA_SPECS = (
    *ownerless_tables(N_("Subsidies"), Funder, Grant, GrantStep, Expense, ExpenseShare),
    PersonalDataSpec(
        GrantFile,
        N_("Files of subsidies"),
        law=LegalRetention.VOUCHER,
        dated=GrantFile.added_on,
        file=GrantFile.digest,
    ),
)
