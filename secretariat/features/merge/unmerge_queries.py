"""Describe the effects of unmerging two records beforehand."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list
from secretariat.db.model_base import Record
from secretariat.db.partial_revert import get_model_class
from secretariat.features.dues.models import Due
from secretariat.features.ledger.models import (
    Invoice,
)
from secretariat.features.merge.policies import get_merge_policies
from secretariat.features.merge.queries import build_party_filter, load_merge
from secretariat.features.merge.revertible_merge import RevertibleMerge
from secretariat.features.merge.row_counters import load_row_counters
from secretariat.features.merge.rows import MergeEffect, UnmergePreview
from secretariat.hookspecs.people import RowCounter


def build_unmerge_preview(session: Session, merge_id: int) -> UnmergePreview:
    """List the data that unmerging restores and the data that stays merged. Raises ``NotFoundError``."""
    merge = load_merge(session, merge_id)
    merged = RevertibleMerge(session, merge)
    counters = load_row_counters(session)
    restored_counts = _count_restored_rows(session, merged, merge.absorbed_id)
    later_counts = _count_later_rows(session, merged, merge.kept_id, counters)

    return UnmergePreview(
        merge=merge,
        obstacle=str(merged.obstacle or ""),
        returns=(
            MergeEffect(icon="card", title=_("Its fields and number from before the merge")),
            *_describe_counts(counters, restored_counts),
        ),
        stays=(*_describe_counts(counters, later_counts), *_describe_irreversible_dues(session, merged)),
    )


def _count_restored_rows(session: Session, merged: RevertibleMerge, absorbed_id: int) -> dict[type[Record], int]:
    """Count by model the rows that unmerging gives back to the absorbed record."""
    ids_by_model: dict[type[Record], set[int]] = {}
    for change in merged.row_changes:
        column_names = [column.name for column in get_merge_policies() if column.table.name == change.table]
        before = change.before or {}
        party_column_names = [name for name in column_names if "membership" not in name]
        if any(before.get(name) == absorbed_id for name in party_column_names):
            kind = get_model_class(change.table)
            row = session.get(kind, change.first_id)
            ids_by_model.setdefault(type(row) if row else kind, set()).add(change.first_id)
    return {kind: len(ids) for kind, ids in ids_by_model.items()}


def _count_later_rows(
    session: Session, merged: RevertibleMerge, kept_id: int, kinds: Collection[type[Record]]
) -> dict[type[Record], int]:
    """Count by model, in the order of the tables, the kept record's rows that were created after the merge."""
    counts = {}
    for table in dict.fromkeys(column.table for column in get_merge_policies()):
        for kind in kinds:
            if kind.__table__ is table:
                conditions = (build_party_filter(kind, kept_id), merged.build_created_since_filter(kind))
                counts[kind] = session.scalar(select(func.count(kind.id)).where(*conditions)) or 0
    return counts


def _describe_counts(
    counters: Mapping[type[Record], RowCounter], counts: Mapping[type[Record], int]
) -> Iterator[MergeEffect]:
    for kind, count in counts.items():
        if count and kind in counters:
            yield MergeEffect(icon=counters[kind].icon, title=counters[kind].format_count(count))


def _describe_irreversible_dues(session: Session, merged: RevertibleMerge) -> Iterator[MergeEffect]:
    if references := [session.get_one(Due, id_).reference for id_ in merged.still_cancelled]:
        title = ngettext(
            "The dues request {references} stays cancelled",
            "The dues requests {references} stay cancelled",
            len(references),
            references=format_list(references),
        )
        yield MergeEffect(icon="alert", title=title, detail=_("payments have changed since, or the period is locked"))

    for invoice_id in merged.credit_notes:
        number = session.get_one(Invoice, invoice_id).number
        yield MergeEffect(
            icon="alert",
            title=_("The credit note {number} is kept", number=number),
            detail=_("issue the invoice again"),
        )
