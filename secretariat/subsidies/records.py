"""The tables of subsidies: funders, steps, expenses with their shares, files."""

from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ForeignKey, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.store.base import Record
from secretariat.store.types import Cents, Identifier, Json, Word
from secretariat.subsidies.rules import GAP_PERCENT, Aid, Nature, StepKind
from secretariat.subsidies.rules.papers import Paper


class Funder(Record):
    """Who is asked for money; ``papers`` tells, by step and paper, what it was found to want or not."""

    __tablename__ = "funder"

    name: Mapped[str]
    papers: Mapped[dict[str, Any]] = mapped_column(Json, default=dict)


class Subsidy(Record):
    """What one funder is asked for one action, over financial years named by the year in which they begin.

    ``refusal`` is the reason of one that was refused; ``answers`` are texts by the keys of ``rules.papers``.
    """

    __tablename__ = "subsidy"

    funder_id: Mapped[int] = mapped_column(ForeignKey("funder.id"), index=True)
    action_id: Mapped[int] = mapped_column(ForeignKey("action.id"), index=True)
    aid: Mapped[Aid] = mapped_column(Word(Aid), default=Aid.MONEY)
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


class SubsidyStep(Record):
    """A step with its last day and the day on which it was done; there may be several advances.

    ``line_id`` names the line of the bank that paid it. That is no foreign key: the bank stands below and decides
    freely, and the line tells day and amount only as long as it is classed as a grant.
    """

    __tablename__ = "subsidy_step"

    subsidy_id: Mapped[int] = mapped_column(ForeignKey("subsidy.id"), index=True)
    kind: Mapped[StepKind] = mapped_column(Word(StepKind))
    due_on: Mapped[date | None] = mapped_column(default=None)
    done_on: Mapped[date | None] = mapped_column(default=None)
    amount: Mapped[Decimal | None] = mapped_column(Cents, default=None)
    line_id: Mapped[int | None] = mapped_column(Identifier, default=None)


class Expense(Record):
    """One line of cost of a financial year, whatever the actions that it served."""

    __tablename__ = "expense"

    label: Mapped[str]
    year: Mapped[int]
    nature: Mapped[Nature] = mapped_column(Word(Nature))
    paid: Mapped[Decimal] = mapped_column(Cents)


class ExpenseShare(Record):
    """The part of an expense that an action bears, and what its budget had ``planned`` for it."""

    __tablename__ = "expense_share"
    __extra__ = (UniqueConstraint("expense_id", "action_id"),)

    expense_id: Mapped[int] = mapped_column(ForeignKey("expense.id"))
    action_id: Mapped[int] = mapped_column(ForeignKey("action.id"), index=True)
    percent: Mapped[int]
    planned: Mapped[Decimal | None] = mapped_column(Cents, default=None)


class SubsidyFile(Record):
    """A file of the dossier of a ``step``; a voucher may name its expense."""

    __tablename__ = "subsidy_file"

    subsidy_id: Mapped[int] = mapped_column(ForeignKey("subsidy.id"), index=True)
    step: Mapped[StepKind] = mapped_column(Word(StepKind))
    paper: Mapped[Paper] = mapped_column(Word(Paper))
    expense_id: Mapped[int | None] = mapped_column(ForeignKey("expense.id"), index=True, default=None)
    name: Mapped[str]
    digest: Mapped[str]
    added_on: Mapped[date]
