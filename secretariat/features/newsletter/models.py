"""Define the newsletter's database tables."""

from datetime import date
from typing import Any

from sqlalchemy import ForeignKey, Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import EnumType, Json
from secretariat.db.model_base import Record
from secretariat.db.personal_data import (
    PersonalDataSpec,
    ownerless_tables,
)
from secretariat.features.newsletter import FEATURE
from secretariat.features.newsletter.rules import BlockKind
from secretariat.hookspecs.people import PERSONAL_DATA


class Issue(Record):
    """Store the newsletter of one week, identified by its Monday.

    ``left_out`` holds the keys of the programme lines that were unticked.
    """

    __tablename__ = "issue"
    __extra__ = (UniqueConstraint("week"),)

    week: Mapped[date]
    subject: Mapped[str] = mapped_column(default="")
    is_skipped: Mapped[bool] = mapped_column(default=False)
    left_out: Mapped[list[Any]] = mapped_column(Json, default=list)


class IssueBlock(Record):
    """Store one content block of an issue."""

    __tablename__ = "issue_block"

    issue_id: Mapped[int] = mapped_column(ForeignKey("issue.id"), index=True)
    kind: Mapped[BlockKind] = mapped_column(EnumType(BlockKind))
    position: Mapped[int]
    is_on: Mapped[bool] = mapped_column(default=True)
    text: Mapped[str] = mapped_column(Text, default="")
    file_name: Mapped[str] = mapped_column(default="")
    digest: Mapped[str | None] = mapped_column(default=None)


class Tender(Record):
    """Store a call for tenders, announced until its deadline.

    ``domain_ids`` refers to competence domains, possibly deleted ones.
    """

    __tablename__ = "tender"

    title: Mapped[str]
    link: Mapped[str] = mapped_column(Text, default="")
    answer_by: Mapped[date | None] = mapped_column(default=None)
    domain_ids: Mapped[list[Any]] = mapped_column(Json, default=list)


PERSONAL_DATA_SPECS = (
    PersonalDataSpec(IssueBlock, N_("Newsletter"), file=IssueBlock.digest, file_named_by=(IssueBlock.file_name,)),
    *ownerless_tables(N_("Newsletter"), Issue, Tender),
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS)
