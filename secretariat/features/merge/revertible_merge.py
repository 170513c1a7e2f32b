"""Find the changes of a merge that can be reverted, and what prevents unmerging."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date

from sqlalchemy import ColumnElement, exists, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_
from secretariat.db.change_journal import RowChange, journal_change, load_row_changes
from secretariat.db.model_base import Base, Record
from secretariat.db.partial_revert import find_inserting_entry, get_model_class, get_row_values, is_change_current
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.models import ActivityChange, Due, EnrolmentActivity, StoredShare
from secretariat.features.ledger.models import (
    Invoice,
    InvoiceItem,
    Receivable,
    ReceivableAdjustment,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.conditions import original_payment_id
from secretariat.features.ledger.rules.kinds import ReceivableKind, TransactionKind
from secretariat.features.members.models import Party, PartyMerge
from secretariat.features.merge.policies import SEALED_TABLES, belongs_to_final_meeting
from secretariat.features.merge.queries import find_anonymised_name, find_merge_obstacle, load_merge
from secretariat.features.merge.rows import MergeRow
from secretariat.features.merge.rules import CannotUnmergeError

_NO_ENTRY_ID = 0  # has no row change, for a merge that the history no longer holds


class RevertibleMerge:
    """Hold the ``row_changes`` of a merge that can be reverted, and any ``obstacle`` to unmerging.

    Excluded are credit notes, rows of meetings held since, rows of tables that an upgrade dropped, and dues cancelled
    as duplicates (``still_cancelled``) whose payments have moved or whose period is locked.
    """

    def __init__(self, session: Session, merge: MergeRow) -> None:
        self.entry_id = find_inserting_entry(session, PartyMerge, merge.id) or _NO_ENTRY_ID
        journaled = load_row_changes(session, self.entry_id)
        all_changes = _drop_transient_splits(
            [change for change in journaled if change.table in Base.metadata.tables and (change.before or change.after)]
        )
        self.credit_notes = [change.first_id for change in all_changes if _is_insert(change, Invoice)]

        # Find what the merge did to duplicate dues and their payments.
        cancelled = [change for change in all_changes if _is_cancellation(change)]
        carried = [change for change in all_changes if _is_carried_activity(change)] if cancelled else []
        money_changes = [*cancelled, *carried, *filter(_is_reallocation, all_changes)]
        receivables = [session.get(Receivable, change.first_id) for change in cancelled]
        dues = [receivable for receivable in receivables if isinstance(receivable, Due)]

        is_locked = min([merge.merged_on, *_iter_booking_dates(all_changes)]) < load_first_unlocked_date(session)
        can_revert_money = not (
            is_locked
            or self._has_money_moved(session, money_changes)
            or any(self._is_called_again(session, due) for due in dues)
        )
        if carried:
            # Activities and their price go back only with the due that they came from.
            price_tables = (ReceivableAdjustment.__tablename__, StoredShare.__tablename__)
            money_changes += [change for change in all_changes if change.table in price_tables]

        def is_revertible(change: RowChange) -> bool:
            if _is_insert(change, Invoice) or _is_insert(change, InvoiceItem):
                return False
            if not can_revert_money and change in money_changes:
                return False
            if is_locked and change.table == ReceivableAdjustment.__tablename__:
                return False
            return not _is_in_final_meeting(session, change)

        self.still_cancelled = [] if can_revert_money else [due.id for due in dues]
        self.row_changes = [change for change in all_changes if is_revertible(change)]
        merge_inserts = [change for change in all_changes if _is_insert(change, PartyMerge)]
        self.obstacle = _find_unmerge_obstacle(session, merge_inserts)

    def _has_money_moved(self, session: Session, changes: Sequence[RowChange]) -> bool:
        """Return whether a payment that the merge reallocated was since changed, refunded, used again or returned."""
        if not all(is_change_current(session, change) for change in changes if change.operation != "delete"):
            return True

        ids = [change.after["transaction_id"] for change in changes if _is_insert(change, Split)]
        payment_ids = session.scalars(select(original_payment_id()).where(Transaction.id.in_(ids))).all()
        later = select(Transaction.id).where(
            Transaction.payment_id.in_(payment_ids), self.build_created_since_filter(Transaction)
        )
        return session.scalar(later.limit(1)) is not None

    def _is_called_again(self, session: Session, due: Due) -> bool:
        same = (Due.party_id == due.party_id, Due.campaign_id == due.campaign_id, Due.cancelled_on.is_(None))
        return session.scalar(select(Due.id).where(*same, self.build_created_since_filter(Due)).limit(1)) is not None

    def build_created_since_filter(self, kind: type[Record]) -> ColumnElement[bool]:
        """Build the SQL condition that a row of a model was created after the merge."""
        change = journal_change.c
        covers_row = (change.table_name == kind.__tablename__, change.first_id <= kind.id, change.last_id >= kind.id)
        return ~exists().where(*covers_row, change.entry_id <= self.entry_id) & exists().where(*covers_row)


def _iter_booking_dates(changes: Sequence[RowChange]) -> Iterator[date]:
    """Yield the dates from which a merge changed the book, which are those of what it corrected."""
    columns = {
        Receivable.__tablename__: "cancelled_on",
        ReceivableAdjustment.__tablename__: "noted_on",
        Transaction.__tablename__: "booked_on",
    }
    for change in changes:
        if change.table in columns and (day := (change.after or change.before).get(columns[change.table])):
            yield date.fromisoformat(day)


def _is_insert(row_change: RowChange, kind: type[Record]) -> bool:
    return row_change.table == kind.__tablename__ and row_change.operation == "insert"


def _is_carried_activity(change: RowChange) -> bool:
    return (
        change.table in (EnrolmentActivity.__tablename__, ActivityChange.__tablename__)
        and "enrolment_id" in (change.before or ())
        and bool(change.after)
    )


def _is_cancellation(change: RowChange) -> bool:
    return change.table == Receivable.__tablename__ and change.operation == "update" and "cancelled_on" in change.after


def _is_reallocation(change: RowChange) -> bool:
    """Return whether a row change is part of moving a payment to another receivable or to its payer's credit."""
    kind = (change.after or change.before).get("kind")
    return change.table == Split.__tablename__ or (change.table, kind) in (
        (Transaction.__tablename__, TransactionKind.REALLOCATION),
        (Receivable.__tablename__, ReceivableKind.CREDIT),
    )


def _drop_transient_splits(changes: Sequence[RowChange]) -> list[RowChange]:
    """Leave out the splits and reallocations that one action both inserted and deleted."""
    reallocations = [
        change for change in changes if change.operation in ("insert", "delete") and _is_reallocation(change)
    ]
    inserted = {(change.table, change.first_id) for change in reallocations if change.operation == "insert"}
    deleted = {(change.table, change.first_id) for change in reallocations if change.operation == "delete"}
    transient = inserted & deleted
    return [change for change in changes if (change.table, change.first_id) not in transient]


def _is_in_final_meeting(session: Session, row_change: RowChange) -> bool:
    if row_change.table not in SEALED_TABLES:
        return False
    row = session.get(get_model_class(row_change.table), row_change.first_id)
    values = get_row_values(row) if row else (row_change.before or {})
    return belongs_to_final_meeting(session, row_change.table, values)


def _find_unmerge_obstacle(session: Session, merges: Sequence[RowChange]) -> CannotUnmergeError | None:
    if not merges:
        return CannotUnmergeError(
            N_("These records cannot be separated, because the history no longer holds the details of the merge.")
        )

    for row_change in merges:
        if not is_change_current(session, row_change):
            name = session.get_one(Party, row_change.after["kept_id"]).name
            message = N_("“{name}” was later merged with another record. Undo that merge first.")
            return CannotUnmergeError(message, name=name)

    kept_ids = [change.after["kept_id"] for change in merges]
    if anonymised_name := find_anonymised_name(session, kept_ids):
        return CannotUnmergeError(N_("“{name}” is anonymised. The merge cannot be undone."), name=anonymised_name)

    # Undo later merges first: they overwrote these values, and undoing them afterwards would bring those back.
    is_later = PartyMerge.kept_id.in_(kept_ids) & (PartyMerge.id > max(change.first_id for change in merges))
    if later := session.scalars(select(PartyMerge).where(is_later).order_by(PartyMerge.id.desc())).first():
        row = load_merge(session, later.within_id or later.id)
        message = N_("“{name}” was later merged with “{kept}”. Undo that merge first.")
        return CannotUnmergeError(message, name=row.name, kept=row.kept)

    return find_merge_obstacle(session, kept_ids)
