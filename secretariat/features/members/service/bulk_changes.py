"""Preview and apply a change to the same fields of many members in one step."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.field_copying import Unchanged
from secretariat.core.i18n import _
from secretariat.core.text_normalization import normalize
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.queries import load_member_kind
from secretariat.features.members.commands import BulkChange
from secretariat.features.members.models import (
    Activity,
    Category,
    College,
    CompetenceDomain,
    Membership,
    Party,
    PartyDomain,
)
from secretariat.features.members.mutations.domains import get_or_create_domain_ids
from secretariat.features.members.mutations.dues_options import set_activities
from secretariat.features.members.mutations.edit_member import set_departement
from secretariat.features.members.queries.dues_options import load_member_activity_ids
from secretariat.features.members.queries.members import load_parties_with_membership
from secretariat.features.members.rows import BulkLine, BulkSummary
from secretariat.features.members.rules.extra_fields import format_extra_value
from secretariat.features.members.rules.members import (
    get_category_title,
)


def summarize_bulk_change(unit: ReadUnit, command: BulkChange) -> BulkSummary:
    """Count the members that a bulk change would affect per field."""
    preview = _BulkPreview(unit, command)
    preview.add_field_lines()
    preview.add_custom_field_line()
    preview.add_domain_lines()
    preview.add_activity_lines()
    return preview.build_summary()


class _BulkPreview:
    """Collect one line for each part of a bulk change, with the members whom it would change."""

    def __init__(self, unit: ReadUnit, command: BulkChange) -> None:
        self._unit = unit
        self._command = command
        self._members = load_parties_with_membership(unit, command.party_ids)
        self._parties = [party for party, _membership in self._members]
        self._lines: list[BulkLine] = []
        self._changed_ids: set[int] = set()

    def add_field_lines(self) -> None:
        unit = self._unit
        command = self._command
        if not isinstance(command.category_id, Unchanged):
            category = unit.get(Category, command.category_id)
            ids = [party.id for party, membership in self._members if membership.category_id != category.id]
            self._add_line("category_id", get_category_title(load_member_kind(unit.session)), category.name, ids)

        if not isinstance(command.college_id, Unchanged):
            college = unit.get(College, command.college_id).name if command.college_id else _("None")
            ids = [party.id for party, membership in self._members if membership.college_id != command.college_id]
            self._add_line("college_id", _("College"), college, ids)

        if not isinstance(command.channel, Unchanged):
            ids = [party.id for party in self._parties if party.channel != command.channel]
            self._add_line("channel", _("Contact method"), _(command.channel.label), ids)

        if not isinstance(command.departement, Unchanged):
            ids = [party.id for party in self._parties if party.departement != command.departement]
            self._add_line("departement", _("Département"), command.departement or _("From the address"), ids)

    def add_custom_field_line(self) -> None:
        if name := self._command.custom_field:
            value = self._command.custom_value
            ids = [party.id for party in self._parties if party.extra.get(name) != value]
            self._add_line("custom_field", name, format_extra_value(value), ids)

    def add_domain_lines(self) -> None:
        tags = _load_tags(self._unit, self._command.party_ids)
        for name in self._command.add_domains:
            ids = [party.id for party in self._parties if normalize(name) not in tags.get(party.id, {})]
            self._add_line("add_domains", _("Domain added"), name, ids)
        for name in self._command.remove_domains:
            ids = [party.id for party in self._parties if normalize(name) in tags.get(party.id, {})]
            self._add_line("remove_domains", _("Domain removed"), name, ids)

    def add_activity_lines(self) -> None:
        taken = load_member_activity_ids(self._unit.session)
        for activity_id in self._command.add_activity_ids:
            ids = [party.id for party in self._parties if activity_id not in taken.get(party.id, ())]
            self._add_line("add_activity_ids", _("Activity added"), self._unit.get(Activity, activity_id).name, ids)

    def build_summary(self) -> BulkSummary:
        return BulkSummary(
            member_count=len(self._members),
            changed_count=len(self._changed_ids),
            lines=tuple(self._lines),
        )

    def _add_line(self, field: str, label: str, value: str, changed_ids: Sequence[int]) -> None:
        self._changed_ids.update(changed_ids)
        same_count = len(self._members) - len(changed_ids)
        self._lines.append(
            BulkLine(field=field, label=label, value=value, changed_count=len(changed_ids), same_count=same_count)
        )


def apply_bulk_change(unit: WriteUnit, command: BulkChange) -> int:
    """Apply a bulk change and return how many members actually changed."""
    members = load_parties_with_membership(unit, command.party_ids)
    tags = _load_tags(unit, command.party_ids)
    ids = get_or_create_domain_ids(unit, command.add_domains)
    added = {normalize(name): ids[normalize(name)] for name in command.add_domains if name.strip()}
    removed = {normalize(name) for name in command.remove_domains}

    with unit.batch():
        changed_ids = _change_activities(unit, command, [party.id for party, _membership in members])
        for party, membership in members:
            changes = (
                _change_fields(party, membership, command),
                _change_custom_field(party, command),
                _change_domains(unit, party.id, tags.get(party.id, {}), added, removed),
            )
            if any(changes):
                changed_ids.add(party.id)
    return len(changed_ids)


def _change_fields(party: Party, membership: Membership, command: BulkChange) -> bool:
    """Apply the category, college, channel and département of a bulk change, and return whether any differed."""
    before = (membership.category_id, membership.college_id, party.channel, party.departement)
    if not isinstance(command.category_id, Unchanged):
        membership.category_id = command.category_id
    if not isinstance(command.college_id, Unchanged):
        membership.college_id = command.college_id
    if not isinstance(command.channel, Unchanged):
        party.channel = command.channel
    if not isinstance(command.departement, Unchanged):
        set_departement(party, command.departement)
    return before != (membership.category_id, membership.college_id, party.channel, party.departement)


def _change_custom_field(party: Party, command: BulkChange) -> bool:
    if not command.custom_field or party.extra.get(command.custom_field) == command.custom_value:
        return False

    values = party.extra | {command.custom_field: command.custom_value}
    party.extra = {name: value for name, value in values.items() if value is not None}
    return True


def _change_domains(
    unit: WriteUnit, party_id: int, tags: dict[str, PartyDomain], added: dict[str, int], removed: set[str]
) -> bool:
    """Add and remove a party's domains, all given by normalized name, and return whether any changed."""
    gained_ids = [domain_id for name, domain_id in added.items() if name not in tags]
    lost_tags = [tag for name, tag in tags.items() if name in removed]

    for domain_id in gained_ids:
        unit.add_later(PartyDomain(party_id=party_id, domain_id=domain_id))
    for tag in lost_tags:
        unit.session.delete(tag)
    return bool(gained_ids or lost_tags)


def _change_activities(unit: WriteUnit, command: BulkChange, party_ids: Sequence[int]) -> set[int]:
    """Apply the activities of a bulk change, and return the ids of the members who changed."""
    taken = load_member_activity_ids(unit.session)
    changed = set()
    for party_id in party_ids:
        before = taken.get(party_id, set())
        after = before.union(command.add_activity_ids)
        if after != before:
            set_activities(unit, party_id, after)
            changed.add(party_id)
    return changed


def _load_tags(unit: ReadUnit, party_ids: Sequence[int]) -> dict[int, dict[str, PartyDomain]]:
    """Load the parties' domains of competence, by party id and then by normalized name."""
    tags: dict[int, dict[str, PartyDomain]] = {}
    for chunk in chunk_ids(party_ids):
        query = (
            unit.session.query(PartyDomain, CompetenceDomain.folded_name)
            .join(CompetenceDomain, CompetenceDomain.id == PartyDomain.domain_id)
            .filter(PartyDomain.party_id.in_(chunk))
        )
        for tag, folded in query:
            tags.setdefault(tag.party_id, {})[folded] = tag
    return tags
