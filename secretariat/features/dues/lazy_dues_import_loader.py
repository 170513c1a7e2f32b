"""Load the dues support of the member import lazily, only for lists that may have dues columns."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING

from sqlalchemy.orm import Session

from secretariat.features.members.importing.importable_fields import KEPT_AS_EXTRA
from secretariat.formats.table_reader import ParsedTable

if TYPE_CHECKING:
    from secretariat.features.dues.service.member_list_payment_import import DuesPaymentImporter


def load_listed_dues(
    session: Session, table: ParsedTable, keys: Sequence[str], today: date
) -> DuesPaymentImporter | None:
    """Return the dues reader for an imported member list, or None if the list has no extra column.

    ``keys`` are the field keys that the columns are mapped to.
    """
    if KEPT_AS_EXTRA not in keys:
        return None
    from secretariat.features.dues.service.member_list_payment_import import DuesPaymentImporter

    return DuesPaymentImporter(session, table, keys, today)
