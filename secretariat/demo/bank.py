"""A statement for the demonstration, made when it is asked for: until then no reminder is held back by it."""

from __future__ import annotations

from datetime import timedelta
from decimal import Decimal
from typing import Any

from secretariat.bank.rows import TakenFile
from secretariat.base.text import fold

_TRANSFERS = (
    "VIR SEPA RECU {name} {reference}",
    "VIR INST RECU {name} {reference}",
    "VIR SEPA RECU {name} {reference}",
    "VIR SEPA RECU {name} COTISATION",
    "VIR SEPA RECU HOLDING DES TROIS RIVES",
)
_OTHERS = (("VIR SEPA RECU REGION SUBVENTION", 8_000), ("PRLV SEPA SCI DES ATELIERS LOYER", -820), ("FRAIS", -12))


def import_sample(app: Any) -> TakenFile:
    """Import the last days of an account: members who are late pay, each in its own way, among other movements."""
    owing = {due.party_id: due for due in reversed(app.dues.debts()) if due.overdue}
    lines = [
        (text.format(name=fold(due.name).upper().replace(";", " "), reference=due.reference), due.balance)
        for text, due in zip(_TRANSFERS, owing.values(), strict=False)
    ]
    lines += ((text, Decimal(amount)) for text, amount in _OTHERS)
    rows, balance, today = ["Date;Libellé;Montant;Solde"], Decimal(15_000), app.today
    for days, (text, amount) in enumerate(lines, 1 - len(lines)):
        balance += amount
        rows.append(f"{today + timedelta(days=days)};{text};{amount:.2f};{balance:.2f}")
    taken: TakenFile = app.bank.import_file("\n".join(rows).encode(), file_name="exemple.csv")
    return taken
