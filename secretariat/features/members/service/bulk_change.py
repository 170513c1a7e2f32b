"""Preview and apply the same change to many members in one step."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from secretariat.core.field_copying_and_validation import UNCHANGED, Unchanged
from secretariat.core.i18n import _
from secretariat.core.text_normalization import normalize
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.members.commands import BulkChange
from secretariat.features.members.models import Category, College, CompetenceDomain, Membership, Party, PartyDomain
from secretariat.features.members.mutations.bulk_insert import get_or_create_domain_ids
from secretariat.features.members.mutations.edit_member import set_departement
from secretariat.features.members.mutations.membership_states import change_membership_state
from secretariat.features.members.rows import BulkLine, BulkSummary
from secretariat.features.members.rules import TRANSITIONS, State, adapt_state_to_kind

_CHUNK = 500


def summarize_bulk_change(unit: ReadUnit, command: BulkChange) -> BulkSummary:
    """Count the members that a bulk change would affect per field, and name those whose state forbids it."""
    members = load_parties_with_membership(unit, command.party_ids)
    tags = _load_tags(unit, command.party_ids)
    lines: list[BulkLine] = []
    touched: set[int] = set()
    refused: list[str] = []

    def add_line(field: str, label: str, value: str, differs: Sequence[int]) -> None:
        touched.update(differs)
        lines.append(
            BulkLine(
                field=field,
                label=label,
                value=value,
                changed_count=len(differs),
                same_count=len(members) - len(differs),
            )
        )

    if not isinstance(command.category_id, Unchanged):
        category = unit.get(Category, command.category_id)
        differs = [party.id for party, membership in members if membership.category_id != category.id]
        add_line("category_id", _("Category"), category.name, differs)
    if not isinstance(command.college_id, Unchanged):
        college = unit.get(College, command.college_id).name if command.college_id else _("None")
        differs = [party.id for party, membership in members if membership.college_id != command.college_id]
        add_line("college_id", _("College"), college, differs)
    if not isinstance(command.channel, Unchanged):
        differs = [party.id for party, _membership in members if party.channel != command.channel]
        add_line("channel", _("Written to by"), _(command.channel.label), differs)
    if not isinstance(command.departement, Unchanged):
        differs = [party.id for party, _membership in members if party.departement != command.departement]
        add_line("departement", _("Département"), command.departement or _("From the address"), differs)
    if not isinstance(command.state, Unchanged):
        differs = []
        for party, membership in members:
            state = adapt_state_to_kind(party.kind, command.state)
            if membership.state == state:
                continue
            if state in TRANSITIONS[membership.state]:
                differs.append(party.id)
            else:
                refused.append(party.name)
        add_line("state", _("State"), _(command.state.label), differs)
    for name in command.add_domains:
        differs = [party.id for party, _membership in members if normalize(name) not in tags.get(party.id, {})]
        add_line("add_domains", _("Domain added"), name, differs)
    for name in command.remove_domains:
        differs = [party.id for party, _membership in members if normalize(name) in tags.get(party.id, {})]
        add_line("remove_domains", _("Domain removed"), name, differs)
    return BulkSummary(
        member_count=len(members), changed_count=len(touched), lines=tuple(lines), refused=tuple(refused)
    )


def apply_bulk_change(unit: WriteUnit, command: BulkChange, today: date) -> int:
    """Apply a bulk change and return how many members actually changed.

    Raises ``WrongStateError`` for the first member whose state forbids it.
    """
    members = load_parties_with_membership(unit, command.party_ids)
    tags = _load_tags(unit, command.party_ids)
    ids = get_or_create_domain_ids(unit, command.add_domains)
    added = {normalize(name): ids[normalize(name)] for name in command.add_domains if name.strip()}
    removed = {normalize(name) for name in command.remove_domains}
    changed = 0
    for party, membership in members:
        before = (membership.category_id, membership.college_id, party.channel, party.departement, membership.state)
        if not isinstance(command.category_id, Unchanged):
            membership.category_id = command.category_id
        if not isinstance(command.college_id, Unchanged):
            membership.college_id = command.college_id
        if not isinstance(command.channel, Unchanged):
            party.channel = command.channel
        if command.departement is not UNCHANGED:
            set_departement(party, command.departement)
        is_moved = (
            not isinstance(command.state, Unchanged)
            and adapt_state_to_kind(party.kind, command.state) != membership.state
        )
        if is_moved and command.since:
            state = command.state
            assert not isinstance(state, Unchanged)
            change_membership_state(
                unit, membership, state, command.since, command.decided_by, command.reason, today=today
            )
        after = (membership.category_id, membership.college_id, party.channel, party.departement, membership.state)
        party_tags = tags.get(party.id, {})
        gained = [domain_id for folded, domain_id in added.items() if folded not in party_tags]
        lost = [tag for folded, tag in party_tags.items() if folded in removed]
        for domain_id in gained:
            unit.session.add(PartyDomain(party_id=party.id, domain_id=domain_id))
        for tag in lost:
            unit.session.delete(tag)
        changed += before != after or is_moved or bool(gained) or bool(lost)
    unit.session.flush()
    return changed


def has_pending_admission(unit: ReadUnit, party_ids: Sequence[int]) -> bool:
    """Return whether any of the parties is a prospect or candidate without an admission decision."""
    return any(
        membership.state in (State.PROSPECT, State.CANDIDATE)
        and not membership.admitted_by
        and not membership.admitted_on
        for _party, membership in load_parties_with_membership(unit, party_ids)
    )


def load_parties_with_membership(unit: ReadUnit, party_ids: Sequence[int]) -> list[tuple[Party, Membership]]:
    """Load the given parties, each paired with its latest membership."""
    latest: dict[int, tuple[Party, Membership]] = {}
    for start in range(0, len(party_ids), _CHUNK):
        query = (
            unit.session.query(Party, Membership)
            .join(Membership, Membership.party_id == Party.id)
            .filter(Party.id.in_(party_ids[start : start + _CHUNK]))
            .order_by(Membership.id)
        )
        for party, membership in query:
            latest[party.id] = (party, membership)
    return list(latest.values())


def _load_tags(unit: ReadUnit, party_ids: Sequence[int]) -> dict[int, dict[str, PartyDomain]]:
    tags: dict[int, dict[str, PartyDomain]] = {}
    for start in range(0, len(party_ids), _CHUNK):
        query = (
            unit.session.query(PartyDomain, CompetenceDomain.folded_name)
            .join(CompetenceDomain, CompetenceDomain.id == PartyDomain.domain_id)
            .filter(PartyDomain.party_id.in_(party_ids[start : start + _CHUNK]))
        )
        for tag, folded in query:
            tags.setdefault(tag.party_id, {})[folded] = tag
    return tags
