"""Preview and apply a change to many members in one step, such as their admission by one decision (COT-10)."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from secretariat.core.field_copying import UNCHANGED, Unchanged
from secretariat.core.i18n import N_, _
from secretariat.core.text_normalization import normalize
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.queries import load_member_kind
from secretariat.features.members.commands import AdmitMembers, BulkChange
from secretariat.features.members.models import (
    Activity,
    Category,
    College,
    CompetenceDomain,
    Membership,
    Party,
    PartyDomain,
)
from secretariat.features.members.mutations.bulk_insert import get_or_create_domain_ids
from secretariat.features.members.mutations.dues_options import set_activities
from secretariat.features.members.mutations.edit_member import set_departement
from secretariat.features.members.mutations.membership_states import change_membership_state
from secretariat.features.members.queries.dues_options import load_member_activity_ids
from secretariat.features.members.rows import AdmissionSummary, BulkLine, BulkSummary
from secretariat.features.members.rules.errors import WrongStateError
from secretariat.features.members.rules.extra_fields import format_extra_value
from secretariat.features.members.rules.members import (
    ENDED,
    TRANSITIONS,
    State,
    adapt_state_to_kind,
    get_category_title,
)

WAITING = frozenset({State.PROSPECT, State.CANDIDATE})
_MAX_LISTED_NAMES = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class _AdmissionGroups:
    """Group the memberships of an admission by outcome."""

    admitted: list[Membership]
    completed: list[Membership]
    known_count: int
    refused: tuple[str, ...]


def summarize_admission(unit: ReadUnit, command: AdmitMembers) -> AdmissionSummary:
    """Count the members that an admission would change, and name those who cannot be admitted."""
    groups = _group_by_outcome(unit, command)
    return AdmissionSummary(
        admitted_count=len(groups.admitted),
        completed_count=len(groups.completed),
        known_count=groups.known_count,
        refused=groups.refused,
    )


def apply_admission(unit: WriteUnit, command: AdmitMembers, today: date) -> int:
    """Admit the members and return how many changed. Raises ``WrongStateError`` if one cannot be admitted."""
    groups = _group_by_outcome(unit, command)
    if groups.refused:
        names = ", ".join(groups.refused[:_MAX_LISTED_NAMES]) + ("…" if len(groups.refused) > _MAX_LISTED_NAMES else "")
        raise WrongStateError(N_("This decision cannot admit {names}. Deselect them first."), names=names)
    assert command.admitted_on is not None
    for membership in groups.admitted:
        change_membership_state(
            unit, membership, State.ACTIVE, command.admitted_on, command.admitted_by, "", today=today
        )
    for membership in (*groups.admitted, *groups.completed):
        membership.admitted_on = command.admitted_on
        membership.admitted_by = command.admitted_by
    unit.session.flush()
    return len(groups.admitted) + len(groups.completed)


def _group_by_outcome(unit: ReadUnit, command: AdmitMembers) -> _AdmissionGroups:
    admitted = []
    completed = []
    refused = []
    already_admitted = 0
    for party, membership in load_parties_with_membership(unit, command.party_ids):
        if membership.state in ENDED or (
            membership.state in WAITING and _is_too_early(membership, command.admitted_on)
        ):
            refused.append(party.name)
        elif membership.state in WAITING:
            admitted.append(membership)
        elif membership.admitted_on is None and not membership.admitted_by:
            completed.append(membership)
        else:
            already_admitted += 1
    return _AdmissionGroups(
        admitted=admitted, completed=completed, known_count=already_admitted, refused=tuple(refused)
    )


def _is_too_early(membership: Membership, on: date | None) -> bool:
    """Return whether the admission date precedes the candidacy."""
    return on is not None and membership.state_since is not None and on < membership.state_since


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
        add_line("category_id", get_category_title(load_member_kind(unit.session)), category.name, differs)
    if not isinstance(command.college_id, Unchanged):
        college = unit.get(College, command.college_id).name if command.college_id else _("None")
        differs = [party.id for party, membership in members if membership.college_id != command.college_id]
        add_line("college_id", _("College"), college, differs)
    if not isinstance(command.channel, Unchanged):
        differs = [party.id for party, _membership in members if party.channel != command.channel]
        add_line("channel", _("Contact method"), _(command.channel.label), differs)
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
    if name := command.custom_field:
        differs = [party.id for party, _membership in members if party.extra.get(name) != command.custom_value]
        add_line("custom_field", name, format_extra_value(command.custom_value), differs)
    for name in command.add_domains:
        differs = [party.id for party, _membership in members if normalize(name) not in tags.get(party.id, {})]
        add_line("add_domains", _("Domain added"), name, differs)
    for name in command.remove_domains:
        differs = [party.id for party, _membership in members if normalize(name) in tags.get(party.id, {})]
        add_line("remove_domains", _("Domain removed"), name, differs)
    taken = load_member_activity_ids(unit.session)
    for activity_id in command.add_activity_ids:
        differs = [party.id for party, _membership in members if activity_id not in taken.get(party.id, ())]
        add_line("add_activity_ids", _("Activity added"), unit.get(Activity, activity_id).name, differs)
    for activity_id in command.remove_activity_ids:
        differs = [party.id for party, _membership in members if activity_id in taken.get(party.id, ())]
        add_line("remove_activity_ids", _("Activity removed"), unit.get(Activity, activity_id).name, differs)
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
    changed = _change_activities(unit, command, [party.id for party, _membership in members])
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
        is_custom_changed = bool(command.custom_field) and party.extra.get(command.custom_field) != command.custom_value
        if is_custom_changed:
            values = party.extra | {command.custom_field: command.custom_value}
            party.extra = {name: value for name, value in values.items() if value is not None}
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
        if before != after or is_moved or is_custom_changed or gained or lost:
            changed.add(party.id)
    unit.session.flush()
    return len(changed)


def _change_activities(unit: WriteUnit, command: BulkChange, party_ids: Sequence[int]) -> set[int]:
    """Apply the activities of a bulk change, and return the ids of the members who changed."""
    taken = load_member_activity_ids(unit.session)
    changed = set()
    for party_id in party_ids:
        before = taken.get(party_id, set())
        after = before.union(command.add_activity_ids).difference(command.remove_activity_ids)
        if after != before:
            set_activities(unit, party_id, after)
            changed.add(party_id)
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
    for chunk in chunk_ids(party_ids):
        query = (
            unit.session.query(Party, Membership)
            .join(Membership, Membership.party_id == Party.id)
            .filter(Party.id.in_(chunk))
            .order_by(Membership.id)
        )
        for party, membership in query:
            latest[party.id] = (party, membership)
    return list(latest.values())


def _load_tags(unit: ReadUnit, party_ids: Sequence[int]) -> dict[int, dict[str, PartyDomain]]:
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
