"""Separate two merged records again (docs/design/members.md#merging)."""

from __future__ import annotations

from secretariat.core.i18n import _
from secretariat.db.partial_revert import (
    delete_inserted_rows,
    get_model_class,
    restore_row,
)
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.models import Due
from secretariat.features.dues.service.enrolment_merging import repair_dues, repair_enrolments
from secretariat.features.ledger.invoicing import credit_active_invoice
from secretariat.features.ledger.models import Receivable, Transaction
from secretariat.features.ledger.mutations import reassign_to_party
from secretariat.features.ledger.queries.invoices import load_invoice_rows
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.members.models import (
    Party,
)
from secretariat.features.merge.queries import load_merge
from secretariat.features.merge.revertible_merge import RevertibleMerge


def unmerge_records(unit: WriteUnit, merge_id: int) -> tuple[str, str]:
    """Revert the changes of a merge that are still current; return (absorbed name, kept name).

    Raises ``CannotUnmergeError`` or ``NotFoundError``.
    """
    session = unit.session
    merge = load_merge(session, merge_id)
    revertible = RevertibleMerge(session, merge)

    open_on = load_first_unlocked_date(session)
    if revertible.obstacle:
        raise revertible.obstacle

    for change in reversed(revertible.row_changes):
        if change.operation == "insert":
            continue
        row = session.get(get_model_class(change.table), change.first_id)
        if not isinstance(row, Receivable | Transaction) or "party_id" not in (change.after or ()):
            restore_row(unit, change)
        elif row.party_id == change.after["party_id"]:  # its period may have been locked since the merge
            reassign_to_party(unit, row, change.before["party_id"], open_on)
            if isinstance(row, Due):
                row.membership_id = change.before.get("membership_id", row.membership_id)
            session.flush()

    delete_inserted_rows(
        unit, [row_change for row_change in revertible.row_changes if row_change.operation == "insert"]
    )
    repair_enrolments(unit)
    repair_dues(unit, (merge.kept_id, merge.absorbed_id))

    for note in load_invoice_rows(session, revertible.credit_notes):
        if note.lowers:
            _cancel_lowered_invoice(unit, note)
            continue
        notice = _(
            "The invoice {invoice} stays cancelled by the credit note {note}. Issue a new one from “Invoices”.",
            invoice=note.cancels,
            note=note.number,
        )
        unit.notices.append(notice)
    return merge.name, unit.get(Party, merge.kept_id).name


def _cancel_lowered_invoice(unit: WriteUnit, note: InvoiceRow) -> None:
    """Cancel the invoice that a merge lowered, if its due no longer has the amount that remains on it."""
    (due_id,) = note.receivable_ids
    amount, _paid = load_amount_and_paid(unit.session, due_id)
    invoices = load_invoice_rows(unit.session, receivable_ids=(due_id,))
    if any(invoice.is_active and invoice.remainder != amount for invoice in invoices):
        credit_active_invoice(unit, unit.get(Receivable, due_id), _("Records separated"))
