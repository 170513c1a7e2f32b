"""Offer the dates of signatures as filters of the list of members."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date

from secretariat.core.i18n import _
from secretariat.features.charters.rows import CharterRow
from secretariat.features.charters.rules import CharterKind
from secretariat.hookspecs.members_tab import MemberDateField


def build_date_fields(
    charters: Iterable[tuple[CharterRow, dict[int, date | None]]], today: date
) -> list[MemberDateField]:
    """Offer the latest signature of any charter in force, manifestos aside, then the signature of each text."""
    latest: dict[int, date | None] = {}
    fields = []
    for charter, dates in charters:
        fields.append(MemberDateField(f"charter.{charter.id}", _("Signature of “{title}”", title=charter.title), dates))
        if charter.kind is CharterKind.CHARTER and not charter.has_ended(today):
            for party_id, day in dates.items():
                latest[party_id] = max(filter(None, (day, latest.get(party_id))), default=None)

    return [MemberDateField("charter", _("Charter signed on"), latest), *fields]
