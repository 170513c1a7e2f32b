"""Create domains of competence, and tag a party with them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from secretariat.core.text_normalization import normalize
from secretariat.db.statement_cache import load_record_groups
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
    unit.defer(_replace_domains, party_id, names)


def _replace_domains(unit: WriteUnit, by_party: Mapping[int, Sequence[str]]) -> None:
    ids = get_or_create_domain_ids(unit, (name for names in by_party.values() for name in names))
    lost: list[PartyDomain] = []
    gained: list[PartyDomain] = []
    for party_id, rows in load_record_groups(unit.session, PartyDomain.party_id, by_party).items():
        wanted = {ids[normalize(name)] for name in by_party[party_id] if name.strip()}
        lost += (row for row in rows if row.domain_id not in wanted)
        gained_ids = wanted - {row.domain_id for row in rows}
        gained += (PartyDomain(party_id=party_id, domain_id=domain_id) for domain_id in sorted(gained_ids))
    unit.delete(*lost)
    unit.add_all(gained)
