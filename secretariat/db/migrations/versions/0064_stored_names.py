"""End undo for earlier actions, rename the switches of features, and drop what only versions before 1.2.0 used."""

import json

import sqlalchemy as sa
from alembic import op

from secretariat.db.change_journal import ENDED_BY_UPGRADE, pack_row_values
from secretariat.db.migration_keeping import format_cents, format_day, keep_item, read_rows
from secretariat.db.migration_operations import drop_columns, drop_obsolete_journal_values, drop_tables

revision = "0064"
down_revision = "0063"

# The choices that revisions 0033 to 0042 had to make, by the code under which they stored them.
_NOTES = {
    "tickets_booked": "Des paiements notés sur des inscriptions ({amount}) ont été ajoutés aux comptes.",
    "tickets_outside": (
        "Des paiements notés sur des inscriptions ({amount}) n’ont pas été ajoutés aux comptes. Leur période était "
        "verrouillée, ou ils figuraient peut-être déjà sur un relevé."
    ),
    "tickets_unpaid": "Aucun paiement n’était noté pour «\u00a0{subject}\u00a0» ({day}). Il restait {amount} à payer.",
    "grant_payment_added": "La subvention de {amount} reçue le {day} ({subject}) a été ajoutée au compte bancaire.",
    "grant_payment_linked": "La subvention de {amount} ({subject}) a été rapprochée de la ligne de relevé du {day}.",
    "grant_payment_memo": (
        "La subvention de {amount} reçue le {day} ({subject}) n’a pas été ajoutée aux comptes. Sa période était "
        "verrouillée, ou elle figurait peut-être déjà sur un relevé."
    ),
    "grant_given_up": "Depuis le dernier versement du {day} ({subject}), {amount} ne sont plus attendus.",
    "grant_still_awaited": "Une somme accordée de {amount} ({subject}) n’était pas notée comme reçue.",
    "grant_expense_linked": (
        "La dépense «\u00a0{subject}\u00a0» ({amount}) a été rapprochée de la ligne de relevé du {day}."
    ),
    "grant_expense_memo": (
        "La dépense «\u00a0{subject}\u00a0» ({amount}) n’a pas été ajoutée aux comptes, qui l’avaient peut-être déjà."
    ),
    "advance_dues": "Des cotisations payées avant le début de leur année ({amount}) comptent dans cette année.",
    "opening_balance": "Le solde de {amount} au {day} du compte «\u00a0{subject}\u00a0» vient de son premier relevé.",
    "unexplained_line": (
        "La ligne de relevé «\u00a0{subject}\u00a0» du {day} ({amount}) n’était pas rapprochée quand sa période a été "
        "verrouillée. Elle y reste comme somme à identifier."
    ),
    "cash_deposit": "La ligne «\u00a0{subject}\u00a0» du {day} ({amount}) est devenue un virement avec la caisse.",
    "unknown_transfers": (
        "Des virements internes ne nommaient pas l’autre compte. Leur total ({amount}) a été placé dans le compte "
        "«\u00a0Virements internes\u00a0»."
    ),
}


def upgrade() -> None:
    connection = op.get_bind()
    _end_undo(connection)
    _rename_switches(connection)
    _keep_conversion_notes()
    _keep_season_start()
    drop_tables("conversion_note")
    drop_columns("association", "season_start_month")
    drop_columns("event", "copied_from_id")
    _fix_money_of_early_merges(connection)
    drop_obsolete_journal_values()


def _end_undo(connection: sa.Connection) -> None:
    """Refuse to undo or redo any earlier action, since the next revisions remove what it may have written."""
    connection.execute(
        sa.text("UPDATE journal_entry SET is_undoable = FALSE, counter = :ended WHERE is_undoable"),
        {"ended": ENDED_BY_UPGRADE},
    )


def _rename_switches(connection: sa.Connection) -> None:
    for association_id, stored in connection.execute(sa.text("SELECT id, enabled_features FROM association")).all():
        names = {"accounts_tab" if name == "bookkeeping" else name for name in json.loads(stored)}
        connection.execute(
            sa.text("UPDATE association SET enabled_features = :names WHERE id = :id"),
            {"names": json.dumps(sorted(names - {"mobile_checkin"})), "id": association_id},
        )


def _keep_conversion_notes() -> None:
    sentences = [
        _NOTES[note.code].format(subject=note.subject, day=format_day(note.dated_on), amount=format_cents(note.amount))
        for note in read_rows("SELECT * FROM conversion_note ORDER BY id")
        if note.code in _NOTES  # the others only announced an upgrade
    ]
    if sentences:
        keep_item("Comptes", "Notes sur la reprise des anciens comptes", "\n\n".join(sentences))


def _keep_season_start() -> None:
    for association in read_rows("SELECT season_start_month FROM association WHERE season_start_month != 9"):
        keep_item("Événements", "Début de la saison des événements", f"Mois n°\u00a0{association.season_start_month}")


def _fix_money_of_early_merges(connection: sa.Connection) -> None:
    """Make a merge that moved allocations a merge whose splits have changed since, so that unmerging moves no money.

    Revision 0033 turned the allocations into splits with other ids, so these changes name no row.
    """
    connection.execute(
        sa.text(
            "UPDATE journal_change SET table_name = 'split', operation = 'update', first_id = 0, last_id = 0,"
            ' "before" = :values, "after" = :values WHERE table_name = \'allocation\''
            " AND entry_id IN (SELECT entry_id FROM journal_change WHERE table_name = 'party_merge')"
        ),
        {"values": pack_row_values({"amount": "0"})},
    )
