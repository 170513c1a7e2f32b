"""Keep the rates, activities and discounts that an action replaces, so that earlier days still read the same."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from sqlalchemy import select

from secretariat.db.change_journal import from_journal_value
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.model_base import Record
from secretariat.db.statement_cache import load_record_groups
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.members.models import FormerChoice, MemberActivity, MemberDiscount, Membership, PartyMerge
from secretariat.features.members.queries.dues_options import load_discounts, load_member_activity_ids
from secretariat.features.members.queries.season_members import narrow_to_parties
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.season_rows import SeasonChoice


def keep_former_enrolment(unit: WriteUnit, former: FormerChoice, after: SeasonChoice) -> None:
    """Store what an enrolment held before it became ``after``, even if changes with later dates were entered first."""
    unit.defer(_keep_former_enrolments, former.party_id, (former, after))


def _keep_former_enrolments(unit: WriteUnit, changes: Mapping[int, tuple[FormerChoice, SeasonChoice]]) -> None:
    stored = load_record_groups(unit.session, FormerChoice.party_id, changes, FormerChoice.changed_on)
    for party_id, (former, after) in changes.items():
        later_rows = [row for row in stored[party_id] if row.year == former.year and row.changed_on > former.changed_on]
        _fit_before(former, after, later_rows)
    unit.add_all([former for former, _after in changes.values()])


def _fit_before(former: FormerChoice, after: SeasonChoice, later_rows: Sequence[FormerChoice]) -> None:
    """Bring a new change and the stored ones with later dates in line with each other."""
    before = former.choice
    if later_rows:
        # The next later change remembers what the enrolment held until then, and thus before this one too.
        former.choice = later_rows[0].choice

    # This change also holds on the days that the later rows describe.
    added_ids = after.activity_ids - before.activity_ids
    stopped_ids = before.activity_ids - after.activity_ids
    for row in later_rows:
        choice = row.choice._replace(activity_ids=(row.choice.activity_ids | added_ids) - stopped_ids)
        if after.category_id != before.category_id:
            choice = choice._replace(category_id=after.category_id)
        if after.discount != before.discount:
            choice = choice._replace(discount=after.discount)
        row.choice = choice


def keep_former_records(unit: WriteUnit) -> None:
    """Store what the records held before this action, if it changed their rate, their activities or their discount."""
    if any(change.table == PartyMerge.__tablename__ for change in unit.row_changes):
        return

    changed = unit.find_changed_rows(Membership, "category_id")
    former_rate_ids = {
        id_: before["category_id"] for id_, (before, _after) in changed.items() if "category_id" in before
    }
    party_ids: set[int] = set()
    for condition in iter_id_filters(Membership.id, changed):
        party_ids.update(unit.session.scalars(select(Membership.party_id).where(condition)))

    toggled_ids = _find_toggled_activity_ids(unit)
    former_discounts = _find_former_discounts(unit)
    memberships = _load_former_memberships(unit, party_ids.union(toggled_ids, former_discounts))
    if not memberships:
        return

    today = load_today(unit)
    activity_ids = load_member_activity_ids(unit.session)
    discounts = load_discounts(unit.session) | former_discounts
    rows = []
    for party_id, (membership_id, category_id) in memberships.items():
        # Toggling the same activities again gives those that the member had before.
        choice = SeasonChoice(
            category_id=former_rate_ids.get(membership_id, category_id),
            activity_ids=frozenset(activity_ids.get(party_id, set()) ^ toggled_ids[party_id]),
            discount=discounts.get(party_id),
        )
        rows.append(FormerChoice(party_id=party_id, membership_id=membership_id, choice=choice, changed_on=today))
    unit.add_all(rows)


def find_first_new_id(unit: WriteUnit, kind: type[Record]) -> int | None:
    """Return the lowest id of the rows that this action added to a table, or None."""
    changes = (change for change in unit.row_changes if change.table == kind.__tablename__)
    return min((change.first_id for change in changes if change.operation not in ("update", "delete")), default=None)


def _load_former_memberships(unit: WriteUnit, party_ids: set[int]) -> dict[int, tuple[int, int]]:
    """Load by party id the (id, rate id) of the latest membership that existed before this action."""
    if not party_ids:
        return {}
    query = select(Membership.party_id, Membership.id, Membership.category_id).order_by(Membership.id)
    if first_new_id := find_first_new_id(unit, Membership):
        query = query.where(Membership.id < first_new_id)
    rows = unit.session.execute(query.where(narrow_to_parties(Membership.party_id, party_ids)))
    return {row.party_id: (row.id, row.category_id) for row in rows if row.party_id in party_ids}


def _find_toggled_activity_ids(unit: WriteUnit) -> defaultdict[int, set[int]]:
    """Return by party id the activities that this action added or removed."""
    toggled_ids: defaultdict[int, set[int]] = defaultdict(set)
    for row in (*_iter_new_rows(unit, MemberActivity), *_iter_deleted_rows(unit, MemberActivity)):
        toggled_ids[row["party_id"]] ^= {row["activity_id"]}
    return toggled_ids


def _find_former_discounts(unit: WriteUnit) -> dict[int, Discount | None]:
    """Return by party id the discounts that this action replaced, which it does by a deletion and an insertion."""
    discounts: dict[int, Discount | None] = {row["party_id"]: None for row in _iter_new_rows(unit, MemberDiscount)}
    for row in _iter_deleted_rows(unit, MemberDiscount):
        amount = from_journal_value(MemberDiscount.__table__.c["amount"], row["amount"])
        discounts[row["party_id"]] = Discount(
            percent=row["percent"], amount=amount, reason=row["reason"], year=row["year"]
        )
    return discounts


def _iter_new_rows(unit: WriteUnit, kind: type[Record]) -> Iterator[Mapping[Any, Any]]:
    if first_new_id := find_first_new_id(unit, kind):
        yield from unit.session.execute(select(kind.__table__).where(kind.id >= first_new_id)).mappings()


def _iter_deleted_rows(unit: WriteUnit, kind: type[Record]) -> Iterator[Mapping[Any, Any]]:
    first_new_id = find_first_new_id(unit, kind)
    for change in unit.find_deleted_rows(kind):
        if first_new_id is None or change.first_id < first_new_id:
            yield change.before
