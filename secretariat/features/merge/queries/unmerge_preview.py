"""Work out from the journal which changes of a merge can be reverted."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from sqlalchemy import ColumnElement, exists, func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_list
from secretariat.db.change_journal import RowChange, journal_change, load_row_changes
from secretariat.db.model_base import Record
from secretariat.db.partial_revert import find_inserting_entry, get_model_class, get_row_values, is_change_current
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.models import Allocation, Due, Invoice
from secretariat.features.members.models import Party, PartyMerge
from secretariat.features.merge.queries import find_anonymised_name, load_merge
from secretariat.features.merge.queries.fk_policy import SEALED_TABLES, get_merge_policies
from secretariat.features.merge.queries.meetings_protected_from_merge import belongs_to_final_meeting
from secretariat.features.merge.queries.merge_preview import build_party_filter, find_merge_obstacle, load_row_counters
from secretariat.features.merge.rows import MergeEffect, MergeRow, UnmergePreview
from secretariat.features.merge.rules import CannotUnmergeError
from secretariat.hookspecs.people import RowCounter


class RevertibleMerge:
    """Hold the ``row_changes`` of a merge that can be reverted, and any ``obstacle`` to unmerging.

    Excluded are credit notes, rows of meetings held since, and dues cancelled as duplicates (``still_cancelled``) whose
    payments have moved or whose period is locked.
    """

    def __init__(self, session: Session, merge: MergeRow) -> None:
        self.entry_id = find_inserting_entry(session, PartyMerge, merge.id) or 0
        all_changes = [change for change in load_row_changes(session, self.entry_id) if change.before or change.after]
        self.credit_notes = [change.first_id for change in all_changes if _is_insert(change, Invoice)]
        cancelled = [
            change for change in all_changes if change.table == Due.__tablename__ and "cancelled_on" in change.after
        ]
        money_changes = [*cancelled, *(change for change in all_changes if change.table == Allocation.__tablename__)]
        is_open = merge.merged_on >= load_first_unlocked_date(session) and all(
            is_change_current(session, change) for change in money_changes
        )
        is_open = is_open and not any(self._is_called_again(session, change) for change in cancelled)
        self.still_cancelled = [] if is_open else [change.first_id for change in cancelled]
        self.row_changes = [
            change
            for change in all_changes
            if not _is_insert(change, Invoice)
            and (is_open or change not in money_changes)
            and not _is_in_final_meeting(session, change)
        ]
        self.obstacle = _find_unmerge_obstacle(
            session, [change for change in all_changes if _is_insert(change, PartyMerge)]
        )

    def _is_called_again(self, session: Session, row_change: RowChange) -> bool:
        due = session.get_one(Due, row_change.first_id)
        same = (Due.party_id == due.party_id, Due.campaign_id == due.campaign_id, Due.cancelled_on.is_(None))
        return session.scalar(select(Due.id).where(*same, self.build_created_since_filter(Due)).limit(1)) is not None

    def build_created_since_filter(self, kind: type[Record]) -> ColumnElement[bool]:
        """Build the SQL condition that a row of a model was created after the merge."""
        change = journal_change.c
        covers_row = (change.table_name == kind.__tablename__, change.first_id <= kind.id, change.last_id >= kind.id)
        return ~exists().where(*covers_row, change.entry_id <= self.entry_id) & exists().where(*covers_row)


def build_unmerge_preview(session: Session, merge_id: int) -> UnmergePreview:
    """List the data that unmerging restores and the data that stays merged. Raises ``NotFoundError``."""
    merge = load_merge(session, merge_id)
    merged = RevertibleMerge(session, merge)
    counters = load_row_counters(session)
    restored_ids: dict[type[Record], set[int]] = {}
    for row_change in merged.row_changes:
        columns = (column.name for column in get_merge_policies() if column.table.name == row_change.table)
        if any(
            (row_change.before or {}).get(name) == merge.absorbed_id for name in columns if "membership" not in name
        ):
            restored_ids.setdefault(get_model_class(row_change.table), set()).add(row_change.first_id)
    later_counts = {
        kind: session.scalar(
            select(func.count(kind.id)).where(
                build_party_filter(kind, merge.kept_id), merged.build_created_since_filter(kind)
            )
        )
        or 0
        for kind in dict.fromkeys(get_model_class(column.table.name) for column in get_merge_policies())
        if kind in counters
    }
    return UnmergePreview(
        merge=merge,
        obstacle=str(merged.obstacle or ""),
        returns=(
            MergeEffect(icon="card", title=_("Its fields and its number, as they were")),
            *_describe_counts(counters, {kind: len(ids) for kind, ids in restored_ids.items()}),
        ),
        stays=(*_describe_counts(counters, later_counts), *_describe_irreversible_dues(session, merged)),
    )


def _describe_counts(
    counters: Mapping[type[Record], RowCounter], counts: Mapping[type[Record], int]
) -> Iterator[MergeEffect]:
    for kind, count in counts.items():
        if count and kind in counters:
            yield MergeEffect(icon=counters[kind].icon, title=counters[kind].format_count(count))


def _describe_irreversible_dues(session: Session, merged: RevertibleMerge) -> Iterator[MergeEffect]:
    if references := [session.get_one(Due, id_).reference for id_ in merged.still_cancelled]:
        title = ngettext(
            "The call {references} stays cancelled",
            "The calls {references} stay cancelled",
            len(references),
            references=format_list(references),
        )
        yield MergeEffect(icon="alert", title=title, detail=_("the money has moved since, or its day is locked"))
    for number in (session.get_one(Invoice, id_).number for id_ in merged.credit_notes):
        yield MergeEffect(
            icon="alert",
            title=_("The credit note {number} is not erased", number=number),
            detail=_("issue the invoice anew"),
        )


def _is_insert(row_change: RowChange, kind: type[Record]) -> bool:
    return row_change.table == kind.__tablename__ and row_change.operation == "insert"


def _is_in_final_meeting(session: Session, row_change: RowChange) -> bool:
    if row_change.table not in SEALED_TABLES:
        return False
    row = session.get(get_model_class(row_change.table), row_change.first_id)
    return belongs_to_final_meeting(session, row_change.table, get_row_values(row) if row else row_change.before or {})


def _find_unmerge_obstacle(session: Session, merges: Sequence[RowChange]) -> CannotUnmergeError | None:
    if not merges:
        return CannotUnmergeError(N_("The history no longer tells what was merged: these records stay one."))
    for row_change in merges:
        if not is_change_current(session, row_change):
            name = session.get_one(Party, row_change.after["kept_id"]).name
            message = N_("“{name}” was itself merged with another record since: first separate those.")
            return CannotUnmergeError(message, name=name)
    kept_ids = [change.after["kept_id"] for change in merges]
    if anonymised_name := find_anonymised_name(session, kept_ids):
        return CannotUnmergeError(N_("“{name}” was made anonymous: these records stay one."), name=anonymised_name)
    # Undo later merges first: they overwrote these values, and undoing them afterwards would bring those back.
    is_later = PartyMerge.kept_id.in_(kept_ids) & (PartyMerge.id > max(change.first_id for change in merges))
    if later := session.scalars(select(PartyMerge).where(is_later).order_by(PartyMerge.id.desc())).first():
        row = load_merge(session, later.within_id or later.id)
        message = N_("“{name}” was merged with “{kept}” since: first separate those.")
        return CannotUnmergeError(message, name=row.name, kept=row.kept)
    return find_merge_obstacle(session, kept_ids)
