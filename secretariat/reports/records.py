"""The tables of a year's report: its versions, their sentences, and the figures of those that are frozen."""

from datetime import date, datetime

from sqlalchemy import BigInteger, ForeignKey, Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.reports.rules import Card
from secretariat.store.base import Record
from secretariat.store.types import Identifier, UtcDateTime, Word


class ReportVersion(Record):
    """A version of the report of a year: a draft, which keeps no figure, until it is frozen with its days.

    ``meeting_id`` is the assembly that it was joined to, or that approved it; that may have been deleted since.
    """

    __tablename__ = "report"
    __extra__ = (UniqueConstraint("year", "number"),)

    year: Mapped[int]
    number: Mapped[int]
    names_firms: Mapped[bool] = mapped_column(default=False)
    counts_managers: Mapped[bool] = mapped_column(default=False)
    frozen_at: Mapped[datetime | None] = mapped_column(UtcDateTime, default=None)
    first_on: Mapped[date | None] = mapped_column(default=None)
    last_on: Mapped[date | None] = mapped_column(default=None)
    compared_year: Mapped[int | None] = mapped_column(default=None)
    meeting_id: Mapped[int | None] = mapped_column(Identifier, default=None)
    assembly_on: Mapped[date | None] = mapped_column(default=None)
    approved_on: Mapped[date | None] = mapped_column(default=None)


class ReportFigure(Record):
    """A figure as it was frozen. That of a member who is a person keeps no ``name``: its key leads to the record."""

    __tablename__ = "report_figure"

    report_id: Mapped[int] = mapped_column(ForeignKey("report.id"), index=True)
    key: Mapped[str]
    name: Mapped[str] = mapped_column(default="")
    value: Mapped[int] = mapped_column(BigInteger)
    whole: Mapped[int | None] = mapped_column(BigInteger, default=None)
    aside: Mapped[int | None] = mapped_column(default=None)
    before: Mapped[int | None] = mapped_column(BigInteger, default=None)
    before_whole: Mapped[int | None] = mapped_column(BigInteger, default=None)
    before_aside: Mapped[int | None] = mapped_column(default=None)


class ReportText(Record):
    """The sentence of a card: one that was typed, or one that was proposed when the report was frozen."""

    __tablename__ = "report_text"
    __extra__ = (UniqueConstraint("report_id", "card"),)

    report_id: Mapped[int] = mapped_column(ForeignKey("report.id"))
    card: Mapped[Card] = mapped_column(Word(Card))
    text: Mapped[str] = mapped_column(Text)
    is_typed: Mapped[bool] = mapped_column(default=True)
