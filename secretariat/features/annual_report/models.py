"""Define the tables of report versions, their chapters, sentences and frozen figures, and the typed figures."""

from datetime import date, datetime

from sqlalchemy import BigInteger, ForeignKey, Text, UniqueConstraint, false
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import EnumType, Identifier, UtcDateTime
from secretariat.db.model_base import Record
from secretariat.db.personal_data import ownerless_tables
from secretariat.db.pictures import SHOWS_PICTURES
from secretariat.features.annual_report import FEATURE
from secretariat.features.annual_report.rules import ReportCard
from secretariat.features.association.models import LookColumns
from secretariat.hookspecs.people import PERSONAL_DATA


class ReportVersion(LookColumns, Record):
    """Store a version of a year's report; it has no figures or dates until it is frozen.

    ``meeting_id`` is the assembly that it was attached to or approved by, which may have been deleted since.
    """

    __tablename__ = "report_version"
    __extra__ = (UniqueConstraint("year", "number"),)

    year: Mapped[int]  # the season's starting year, like ``compared_year``
    number: Mapped[int]
    cover: Mapped[str] = mapped_column(default="", server_default="", info=SHOWS_PICTURES)  # the name of a picture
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
    """Store a frozen figure. For an individual member ``name`` is empty: the key holds the party id."""

    __tablename__ = "report_figure"

    report_id: Mapped[int] = mapped_column(ForeignKey("report_version.id"), index=True)
    key: Mapped[str]
    name: Mapped[str] = mapped_column(default="")
    value: Mapped[int] = mapped_column(BigInteger)
    whole: Mapped[int | None] = mapped_column(BigInteger, default=None)
    aside: Mapped[int | None] = mapped_column(default=None)
    before: Mapped[int | None] = mapped_column(BigInteger, default=None)
    before_whole: Mapped[int | None] = mapped_column(BigInteger, default=None)
    before_aside: Mapped[int | None] = mapped_column(default=None)
    is_typed: Mapped[bool] = mapped_column(default=False, server_default=false())
    is_before_typed: Mapped[bool] = mapped_column(default=False, server_default=false())


class ReportText(Record):
    """Store a card's sentence, either typed or as suggested when the report was frozen."""

    __tablename__ = "report_text"
    __extra__ = (UniqueConstraint("report_id", "card"),)

    report_id: Mapped[int] = mapped_column(ForeignKey("report_version.id"))
    card: Mapped[ReportCard] = mapped_column(EnumType(ReportCard, length=None))
    text: Mapped[str] = mapped_column(Text)
    is_typed: Mapped[bool] = mapped_column(default=True)


class ReportChapter(Record):
    """Store a chapter of a report; ``key`` names a standard chapter, or begins with ``own:``.

    An empty ``title`` keeps the standard one. Freezing stores that standard title and the automatic list; the list
    stays None for a feature that was switched off. Texts are Markdown.
    """

    __tablename__ = "report_chapter"
    __extra__ = (UniqueConstraint("report_id", "key"),)

    report_id: Mapped[int] = mapped_column(ForeignKey("report_version.id"))
    key: Mapped[str]
    position: Mapped[int]
    title: Mapped[str] = mapped_column(default="")
    text: Mapped[str] = mapped_column(Text, default="", info=SHOWS_PICTURES)
    is_included: Mapped[bool] = mapped_column(default=True)
    frozen_title: Mapped[str] = mapped_column(default="")
    frozen_listing: Mapped[str | None] = mapped_column(Text, default=None)


class TypedFigure(Record):
    """A key figure that was typed for a whole year before the file began, in the unit of its indicator."""

    __tablename__ = "typed_figure"
    __extra__ = (UniqueConstraint("year", "key"),)

    year: Mapped[int]  # the season's starting year
    key: Mapped[str]
    value: Mapped[int] = mapped_column(BigInteger)


PERSONAL_DATA_SPECS = ownerless_tables(
    N_("Activity report"), ReportVersion, ReportFigure, ReportText, ReportChapter, TypedFigure
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS, order=90)
