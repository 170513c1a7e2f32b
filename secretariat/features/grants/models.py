"""Define the tables for funders, grants, steps, budgets, shares of expenses and files; money is in the ledger."""

from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import Cents, EnumType, Identifier, Json
from secretariat.db.model_base import Record
from secretariat.db.personal_data import LegalRetention, PersonalDataSpec, ownerless_tables
from secretariat.features.grants import FEATURE
from secretariat.features.grants.rules import GAP_PERCENT, AidType, GrantDocumentKind, GrantStepKind
from secretariat.hookspecs.people import PERSONAL_DATA


class Funder(Record):
    """Store a funding organisation. ``papers`` maps step and document kind to whether it is required."""

    __tablename__ = "funder"

    name: Mapped[str]
    papers: Mapped[dict[str, Any]] = mapped_column(Json, default=dict)


class Grant(Record):
    """Store an application to one funder for one action, over one or more financial years.

    A financial year is identified by the year in which it begins. ``refusal`` is the funder's reason for refusing;
    ``answers`` holds texts by question key. Money granted is a ``GrantReceivable`` for each year; aid in kind has none,
    and only its value is kept, in ``granted_in_kind``.
    """

    __tablename__ = "subsidy"

    funder_id: Mapped[int] = mapped_column(ForeignKey("funder.id"), index=True)
    action_id: Mapped[int] = mapped_column(ForeignKey("task.id"), index=True)
    aid: Mapped[AidType] = mapped_column(EnumType(AidType), default=AidType.MONEY)
    year_from: Mapped[int]
    year_to: Mapped[int]
    asked: Mapped[Decimal] = mapped_column(Cents)
    granted_in_kind: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    refusal: Mapped[str] = mapped_column(default="")
    reference: Mapped[str] = mapped_column(default="")
    cap_percent: Mapped[int | None] = mapped_column(default=None)
    gap_percent: Mapped[int] = mapped_column(default=GAP_PERCENT)
    volunteering: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    answers: Mapped[dict[str, Any]] = mapped_column(Json, default=dict)


class GrantStep(Record):
    """Store a grant step with its due date and completion date.

    An advance or a balance in money holds only what is planned, and has no ``done_on``: it is done when the ledger
    shows the payment. Transactions up to ``last_transaction_id`` were recorded before it was planned, so they do not
    count as its payment.
    """

    __tablename__ = "subsidy_step"

    subsidy_id: Mapped[int] = mapped_column(ForeignKey("subsidy.id"), index=True)
    kind: Mapped[GrantStepKind] = mapped_column(EnumType(GrantStepKind))
    due_on: Mapped[date | None] = mapped_column(default=None)
    done_on: Mapped[date | None] = mapped_column(default=None)
    amount: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    last_transaction_id: Mapped[int] = mapped_column(Identifier, default=0, server_default="0")


class ActionBudget(Record):
    """Store what an action plans to spend in a category during a financial year."""

    __tablename__ = "action_budget"
    __extra__ = (UniqueConstraint("action_id", "year", "category_id"),)

    action_id: Mapped[int] = mapped_column(ForeignKey("task.id"))
    year: Mapped[int]
    category_id: Mapped[int] = mapped_column(ForeignKey("finance_category.id"), index=True)
    amount: Mapped[Decimal] = mapped_column(Cents)


class ExpenseShare(Record):
    """Store the percentage of a transaction's expenses that is charged to an action for a financial year.

    ``expense_id`` is the transaction's id. It is not a foreign key, so that the ledger can delete a transaction while
    this feature is off; the share then counts for nothing, and counts again if the deletion is undone.
    """

    __tablename__ = "expense_share"
    __extra__ = (UniqueConstraint("expense_id", "action_id"),)

    expense_id: Mapped[int] = mapped_column(Identifier)
    action_id: Mapped[int] = mapped_column(ForeignKey("task.id"), index=True)
    year: Mapped[int] = mapped_column(server_default="0")
    percent: Mapped[int]


class GrantFile(Record):
    """Store a file attached to the dossier of a grant step. A proof may name its expense, as ``ExpenseShare`` does."""

    __tablename__ = "subsidy_file"

    subsidy_id: Mapped[int] = mapped_column(ForeignKey("subsidy.id"), index=True)
    step: Mapped[GrantStepKind] = mapped_column(EnumType(GrantStepKind))
    paper: Mapped[GrantDocumentKind] = mapped_column(EnumType(GrantDocumentKind))
    expense_id: Mapped[int | None] = mapped_column(Identifier, index=True, default=None)
    name: Mapped[str]
    digest: Mapped[str]
    added_on: Mapped[date]


PERSONAL_DATA_SPECS = (
    *ownerless_tables(N_("Grants"), Funder, Grant, GrantStep, ActionBudget, ExpenseShare),
    PersonalDataSpec(
        GrantFile,
        N_("Grant files"),
        law=LegalRetention.VOUCHER,
        dated=GrantFile.added_on,
        file=GrantFile.digest,
        file_named_by=(GrantFile.name,),
    ),
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS)
