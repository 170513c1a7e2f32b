"""Build voters for the tests of the electoral roll."""

from __future__ import annotations

from datetime import date

from secretariat.features.meetings.rules.electoral_roll import Voter

DAY = date(2027, 6, 17)


def voter(rank: int = 1, **changes: object) -> Voter:
    values: dict[str, object] = {
        "membership_id": rank,
        "party_id": rank,
        "number": f"{rank:04d}",
        "name": f"Société {rank}",
        "sort_key": f"societe {rank:04d}",
        "category": "Entreprises",
        "is_voting_category": True,
        **changes,
    }
    return Voter(**values)  # type: ignore[arg-type]
