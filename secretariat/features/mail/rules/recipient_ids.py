"""Define the ids of mail recipients, who do not all have a party record.

Mail knows a recipient by one integer, which it calls ``party_id``. It is one of:

- the id of a party, which is positive;
- a **stand-in id**, which is negative. In the composer it tells apart the recipients who have no record of their own:
  guests, donors, journalists, typed addresses and an organisation's further contacts;
- ``NO_PARTY_ID``, once the message of somebody without a record is stored. Only the address then identifies them.

Drafts store stand-in ids, so the way in which they are built must not change.
"""

from __future__ import annotations

from collections.abc import Iterable

NO_PARTY_ID = 0
"""Party id of a stored message whose recipient has no record: a guest, or a second parent."""


def build_stand_in_id(row_id: int) -> int:
    """Build the id of a recipient without a record from that of the row that names them, such as a registration."""
    return -row_id


def find_unused_stand_in_id(used_ids: Iterable[int]) -> int:
    """Return a stand-in id that is not among ``used_ids``, for a recipient who is added by hand."""
    return min([NO_PARTY_ID, *used_ids]) - 1


def is_stand_in_id(recipient_id: int) -> bool:
    return recipient_id < 0


def has_party_record(recipient_id: int) -> bool:
    """Return whether the id is that of a party, rather than a stand-in id or ``NO_PARTY_ID``."""
    return recipient_id > 0


def to_recipient_id(party_id: int | None) -> int:
    """Return a stored message's party id, or ``NO_PARTY_ID`` if it has none."""
    return NO_PARTY_ID if party_id is None else party_id
