"""Find the permission that an action needs, from what it changed (docs/design/sharing.md#roles)."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from functools import cache

from secretariat.core.registry import find_feature
from secretariat.core.roles import Permission
from secretariat.db.attachments import attachment, attachment_text
from secretariat.db.change_journal import RowChange, counter, journal_change, journal_entry
from secretariat.db.model_base import Base, Record

# These tables only serve the rows of other tables.
SUPPORT_TABLES = frozenset(
    table.name for table in (attachment, attachment_text, counter, journal_change, journal_entry)
)


def find_needed_permission(changes: Collection[RowChange], written_tables: Iterable[str] = ()) -> Permission:
    """Return the permission needed for these row changes, and for the tables written without journaling.

    Changes of both money and secretariat, and those of an undeclared table, need ``ADMINISTRATION``.
    """
    # A row that is only marked as changed says nothing, since its child rows are checked themselves.
    real_changes = [change for change in changes if change.operation != "update" or change.after] or changes
    unjournaled = set(written_tables) - {change.table for change in changes}
    table_changes = [RowChange(table, first_id=0, last_id=0, operation="block") for table in unjournaled]

    needed: dict[type[Record], set[Permission]] = {}
    for change in (*real_changes, *table_changes):
        if change.table in SUPPORT_TABLES:
            continue
        if (model := _find_model(change)) is None:
            return Permission.ADMINISTRATION
        default = get_declared_permission(model) or Permission.ADMINISTRATION
        columns = change.after if change.operation == "update" and change.after else ("id",)
        needed.setdefault(model, set()).update(model.get_column_permission(name) or default for name in columns)

    return _combine_permissions(needed)


def _combine_permissions(needed: dict[type[Record], set[Permission]]) -> Permission:
    """Return the one permission that covers these models, leaving out those that changed as a side effect."""
    permissions: set[Permission] = set()
    for model, model_permissions in needed.items():
        if not any(_is_side_effect(model, cause) for cause in needed):
            permissions |= model_permissions
    permissions.discard(Permission.COMMON)

    if len(permissions) > 1:
        return Permission.ADMINISTRATION
    return next(iter(permissions), Permission.COMMON)


@cache
def get_declared_permission(model: type[Record]) -> Permission | None:
    """Return the permission that a model declares, or else its feature; None if neither does."""
    feature = find_feature(model.__module__)
    return model.__permission__ or (feature.permission if feature else None)


def _is_side_effect(model: type[Record], cause: type[Record]) -> bool:
    is_declared = issubclass(model, cause.__side_effects__) or issubclass(cause, model.__caused_by__)
    return is_declared and not issubclass(cause, model.__side_effects__)


def _find_model(change: RowChange) -> type[Record] | None:
    """Return the model of a changed row. Only an insertion or a deletion tells its kind in a shared table."""
    models = _list_models(change.table)
    kind = None
    if len(models) > 1 and change.operation in ("insert", "delete"):
        values = change.after if change.operation == "insert" else change.before
        kind = values.get("kind") if values else None
    return models.get(kind) or models.get(None)


@cache
def _list_models(table: str) -> dict[str | None, type[Record]]:
    """Return the models of a table by kind; the base model is under None."""
    return {
        mapper.polymorphic_identity if mapper.inherits else None: mapper.class_
        for mapper in Base.registry.mappers
        if mapper.local_table is Base.metadata.tables.get(table)
    }
