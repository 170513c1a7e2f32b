"""Collect from the schema how a merge treats each foreign key to a record."""

from __future__ import annotations

from functools import cache
from typing import Any

from sqlalchemy import Column

from secretariat.db.model_base import Base
from secretariat.features.meetings.minute_book.queries.snapshot_for_sealing import MEETING_TABLES
from secretariat.features.meetings.voting.models import BallotMark
from secretariat.features.members.models import (
    Contact,
    Membership,
    OnMerge,
    Party,
)

SEALED_TABLES = frozenset(
    (*(kind.__tablename__ for kind, _column, _through in MEETING_TABLES), BallotMark.__tablename__)
)
"""The tables covered by the seal of a meeting."""


@cache
def get_merge_policies() -> dict[Column[Any], OnMerge | None]:
    """Map each foreign key to a party, membership or contact to its merge policy; None if undeclared.

    Columns declare it in their ``info``. By default, rows of sealed tables follow a party until their meeting is held.
    """
    target_tables = {kind.__tablename__ for kind in (Party, Membership, Contact)}
    policies: dict[Column[Any], OnMerge | None] = {}
    for table in Base.metadata.sorted_tables:
        for column in table.columns:
            for target in {key.column.table.name for key in column.foreign_keys} & target_tables:
                is_sealed = table.name in SEALED_TABLES and target == Party.__tablename__
                policies[column] = column.info.get("on_merge", OnMerge.UNTIL_HELD if is_sealed else None)
    return policies
