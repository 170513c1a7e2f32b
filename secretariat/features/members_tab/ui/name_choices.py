"""Offer the rows of the member list in a name picker."""

from secretariat.core.name_matching import NameChoice
from secretariat.features.members_tab.rows import MemberRow


def describe_member(row: MemberRow) -> NameChoice[int]:
    return NameChoice(row.id, row.name, row.name, row.number, key=row.folded_name, details=row.search_key)
