"""Save the lines of dues, within a unit of work."""

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any

from secretariat.db.statement_cache import load_record_groups
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import StoredShare
from secretariat.features.dues.queries.due_shares import load_priced_amounts
from secretariat.features.dues.rules.shares import DueShare, ShareKey, list_priced_amounts


def insert_shares(unit: WriteUnit, shares_by_due: Mapping[int, Sequence[DueShare]]) -> None:
    """Save the lines of dues that have none. A due that is only a rate needs no row."""
    rows = []
    for due_id, shares in shares_by_due.items():
        if len(shares) > 1:
            rows += [_build_values(due_id, key, amount) for key, amount in list_priced_amounts(shares)]
    unit.insert_rows(StoredShare, rows)


def replace_shares(unit: WriteUnit, due_id: int, shares: Sequence[DueShare]) -> None:
    """Save the lines of a due that was priced again. What was put on a line by hand stays."""
    unit.defer(_replace_priced_rows, due_id, list_priced_amounts(shares) if len(shares) > 1 else [])


def add_shares(unit: WriteUnit, due_id: int, added: Sequence[DueShare]) -> None:
    """Add to the lines of a due. Call it before its amount and its enrolments change."""
    amounts = load_priced_amounts(unit.session, due_id) + list_priced_amounts(added)
    unit.defer(_replace_priced_rows, due_id, amounts)


def add_share_by_hand(unit: WriteUnit, due_id: int, key: ShareKey, amount: Decimal) -> None:
    """Note that a change made by hand to a due belongs to one of its lines."""
    unit.add(StoredShare(**_build_values(due_id, key, amount, is_by_hand=True)))


def _replace_priced_rows(unit: WriteUnit, amounts_by_due: Mapping[int, Sequence[tuple[ShareKey, Decimal]]]) -> None:
    stored = load_record_groups(unit.session, StoredShare.due_id, amounts_by_due)
    unit.delete(*(row for rows in stored.values() for row in rows if not row.is_by_hand))

    # As records, because separating merged members cannot take back a bulk insertion.
    lines = ((due_id, *line) for due_id, amounts in amounts_by_due.items() for line in amounts)
    unit.add_all([StoredShare(**_build_values(*line)) for line in lines])


def _build_values(due_id: int, key: ShareKey, amount: Decimal, *, is_by_hand: bool = False) -> dict[str, Any]:
    # The rate names nobody, so that it follows the due to another holder.
    party_id = None if key.activity_id is None else key.party_id
    return {
        "due_id": due_id,
        "party_id": party_id,
        "activity_id": key.activity_id,
        "amount": amount,
        "is_by_hand": is_by_hand,
    }
