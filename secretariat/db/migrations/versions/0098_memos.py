"""Convert the memos: the money that revisions 0034 and 0035 found in no account. Amounts are in cents.

What a memo paid of a debt becomes an adjustment, so no balance moves. Revision 0069 still needs to see them.
"""

from __future__ import annotations

from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_keeping import format_cents, format_day, format_fields, keep_item, read_rows

revision = "0098"
down_revision = "0097"

_METHODS = {"transfer": "virement", "cheque": "chèque", "card": "carte", "debit": "prélèvement", "cash": "espèces"}

# It takes the date of the debt: the memo was income in no year, and a later date would make one year pay for another.
_SETTLE = """
    INSERT INTO receivable_adjustment (version, receivable_id, kind, amount, reason, noted_on)
    SELECT 1, receivable.id, 'settled', -split.amount, :reason, receivable.called_on
    FROM split JOIN receivable ON receivable.id = split.receivable_id WHERE split.transaction_id = :id ORDER BY split.id
"""


def upgrade() -> None:
    # Correcting a memo gave it an account, whose balance has counted it since.
    _execute("UPDATE ledger_transaction SET kind = 'other' WHERE kind = 'memo' AND account_id IS NOT NULL")

    for memo in read_rows("SELECT * FROM ledger_transaction WHERE kind = 'memo' ORDER BY paid_on, id"):
        if memo.booked_on is not None:
            reason = f"Paiement du {format_day(memo.paid_on)}"
            _execute(_SETTLE, id=memo.id, reason=reason if memo.amount > 0 else "Remboursement")
        _keep(memo)
        _delete(memo)


def _execute(statement: str, **values: Any) -> None:
    op.get_bind().execute(sa.text(statement), values)


def _keep(memo: Any) -> None:
    """Keep all that was typed of a memo, with the debts that it settled."""
    debts = read_rows(
        "SELECT kind, reference FROM receivable"
        " WHERE id IN (SELECT receivable_id FROM split WHERE transaction_id = :id) ORDER BY id",
        id=memo.id,
    )
    is_from_funder = any(debt.kind == "grant" for debt in debts)  # a funder is no person to erase
    fields = format_fields(
        ("Financeur", memo.payer if is_from_funder else ""),
        ("Montant", format_cents(abs(memo.amount))),
        ("Moyen de paiement", _METHODS.get(memo.method)),
        ("Déjà réglé sur", ", ".join(debt.reference for debt in debts)),
        ("Référence", memo.reference),
        ("Billet", memo.ticket),
        ("Chèque", memo.cheque_number),
        ("Banque", memo.bank),
        ("Note", memo.note),
        ("Annulé le", format_day(memo.cancelled_on)),
        ("Motif de l’annulation", memo.cancel_reason),
    )
    keep_item(
        "Comptes",
        f"{'Somme reçue' if memo.amount > 0 else 'Somme payée'} hors des comptes\u00a0: {memo.description}",
        f"{fields}\nCette somme ne figure ni dans les soldes des comptes, ni dans le rapport financier.",
        on=memo.paid_on,
        party_id=memo.party_id,
        person_name="" if is_from_funder else memo.payer,
        digest=memo.receipt_digest,
        file_name=memo.receipt_name,
    )


def _delete(memo: Any) -> None:
    """Delete a memo. Of the real transactions that follow it, such as a refund, the first takes its place."""
    followers = read_rows("SELECT id FROM ledger_transaction WHERE payment_id = :id ORDER BY id", id=memo.id)
    heir_id = followers[0].id if followers else None
    _execute(
        "UPDATE ledger_transaction SET kind = 'other', payment_id = NULL, party_id = :party_id, payer = :payer,"
        " description = :description,"
        " account_id = coalesce(account_id, (SELECT min(id) FROM account WHERE kind = 'bank')) WHERE id = :id",
        id=heir_id,
        party_id=memo.party_id,
        payer=memo.payer,
        description=memo.description,
    )
    for table in ("ledger_transaction", "receivable", "receivable_adjustment", "enrolment", "order_item"):
        _execute(f"UPDATE {table} SET payment_id = :heir_id WHERE payment_id = :id", heir_id=heir_id, id=memo.id)

    _execute("DELETE FROM bank_match WHERE transaction_id = :id", id=memo.id)
    _execute("DELETE FROM split WHERE transaction_id = :id", id=memo.id)
    _execute("DELETE FROM ledger_transaction WHERE id = :id", id=memo.id)
    _execute(
        "DELETE FROM journal_change WHERE table_name = 'ledger_transaction' AND first_id = :id AND last_id = :id",
        id=memo.id,
    )
