"""Create domains of competence, and tag a party with them."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from secretariat.core.text_normalization import normalize
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import (
    CompetenceDomain,
    PartyDomain,
)


def get_or_create_domain_ids(unit: WriteUnit, names: Iterable[str]) -> dict[str, int]:
    """Return the ids of domains of competence by normalized name, creating new ones in alphabetical order."""
    wanted = {normalize(name): " ".join(name.split()) for name in names if name.strip()}
    if not wanted:
        return {}

    existing = {
        row.folded_name: row.id for row in unit.session.query(CompetenceDomain.id, CompetenceDomain.folded_name)
    }
    missing = sorted(folded for folded in wanted if folded not in existing)
    ids = unit.insert_rows(CompetenceDomain, [{"name": wanted[folded], "folded_name": folded} for folded in missing])
    return existing | dict(zip(missing, ids, strict=True))


def set_domains(unit: WriteUnit, party_id: int, names: Sequence[str]) -> None:
    """Replace a party's domains of competence with the named ones, creating unknown domains."""
    ids = get_or_create_domain_ids(unit, names)
    wanted = {ids[normalize(name)] for name in names if name.strip()}

    rows = unit.session.query(PartyDomain).filter_by(party_id=party_id).all()
    for row in rows:
        if row.domain_id not in wanted:
            unit.delete(row)
    for domain_id in sorted(wanted - {row.domain_id for row in rows}):
        unit.add(PartyDomain(party_id=party_id, domain_id=domain_id))
