"""Generate a sample bank statement, only on request because its lines would hold back reminders."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal
from typing import TYPE_CHECKING

from secretariat.core.text_normalization import normalize
from secretariat.features.bank.rows import BankImportResult
from secretariat.features.bank.service import BankService
from secretariat.features.ledger.rows.book import TransactionFilter

if TYPE_CHECKING:
    from secretariat.application import Application


_TRANSFERS = (
    "VIR SEPA RECU {name} {reference}",
    "VIR INST RECU {name} {reference}",
    "VIR SEPA RECU {name} {reference}",
    "VIR SEPA RECU {name} COTISATION",
    "VIR SEPA RECU HOLDING DES TROIS RIVES",
)
_OTHER_AMOUNTS = {"VIR SEPA RECU REGION SUBVENTION": 8_000, "PRLV SEPA SCI DES ATELIERS LOYER": -820, "FRAIS": -12}


def import_sample_statement(app: Application) -> BankImportResult:
    """Import a fictional statement of the last days, with transfers from late members and other lines."""
    overdue_by_party = {due.party_id: due for due in reversed(app.dues.debts()) if due.overdue}
    lines = [
        (text.format(name=normalize(due.name).upper().replace(";", " "), reference=due.reference), due.balance)
        for text, due in zip(_TRANSFERS, overdue_by_party.values(), strict=False)
    ]
    lines += ((text, Decimal(amount)) for text, amount in _OTHER_AMOUNTS.items())

    # There is one line a day, and the last one is of today.
    first_on = app.today - timedelta(days=len(lines) - 1)
    rows = ["Date;Libellé;Montant;Solde"]
    balance = compute_sample_opening(app, first_on)
    for days_after, (text, amount) in enumerate(lines):
        balance += amount
        rows.append(f"{first_on + timedelta(days=days_after)};{text};{amount:.2f};{balance:.2f}")

    return app.service(BankService).import_file("\n".join(rows).encode(), file_name="exemple.csv")


def compute_sample_opening(app: Application, first_on: date) -> Decimal:
    """Compute the balance from which a fictional statement must start to agree with the main bank account."""
    account = app.ledger.accounts()[0]
    recent = app.ledger.transactions(TransactionFilter(account_id=account.id, first_on=first_on))
    return account.balance - sum(row.share for row in recent if not row.is_cleared)
