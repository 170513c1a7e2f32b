"""Define the table of calls for tenders."""

from datetime import date
from typing import Any

from sqlalchemy import Text
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import Json
from secretariat.db.model_base import Record
from secretariat.db.personal_data import ownerless_tables
from secretariat.features.newsletter import FEATURE
from secretariat.hookspecs.people import PERSONAL_DATA


class Tender(Record):
    """Store a call for tenders, announced until its deadline.

    ``domain_ids`` refers to competence domains, possibly deleted ones. Without any, the call is for every reader.
    """

    __tablename__ = "tender"

    title: Mapped[str]
    link: Mapped[str] = mapped_column(Text, default="")
    answer_by: Mapped[date | None] = mapped_column(default=None)
    domain_ids: Mapped[list[Any]] = mapped_column(Json, default=list)


PERSONAL_DATA.add(FEATURE, ownerless_tables(N_("Newsletter"), Tender))
