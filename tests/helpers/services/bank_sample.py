"""Provide bank statements for ``dues_sample``, where Brume, Caillou and Nacelle owe dues."""

from __future__ import annotations

from decimal import Decimal

from secretariat.application import Application
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.rows import ReconciliationLineRow
from secretariat.features.bank.rules.proposals import BankLineShare, build_category_share
from secretariat.features.bank.service import BankService
from secretariat.features.ledger.rules.kinds import CategoryKey

BRUME = "03/05/2027;VIR SEPA RECU ATELIER BRUME COT-2027-0001;;600,00"
CAILLOU = "04/05/2027;VIR INST CAILLOU ET FILS COT 2027 0002;;300,00"


def statement(*lines: str) -> bytes:
    return "\n".join(("Date;Libellé;Débit;Crédit", *lines, "")).encode()


def import_into_account(app: Application, content: bytes, name: str) -> None:
    """Import extra lines into the only bank account, treating apparent duplicates as new lines."""
    account_id = next((account.id for account in app.service(BankService).accounts() if not account.is_online), None)
    answers = {"days": "dmy", "sign": "in", "twins": "other"}
    app.service(BankService).import_file(content, file_name=name, answers=answers, account_id=account_id)


def import_bank_lines(app: Application, *lines: str) -> tuple[ReconciliationLineRow, ...]:
    """Import statement lines and return all unmatched lines."""
    import_into_account(app, statement(*lines), "mai.csv")
    return app.service(BankService).unmatched_lines()


def accept_first_proposals(app: Application, *rows: ReconciliationLineRow) -> Decimal:
    """Accept the first match proposal of each row."""
    return app.service(BankService).match([MatchLine(line_id=row.id, shares=row.proposals[0].shares) for row in rows])


def classed(app: Application, amount: Decimal | int, key: CategoryKey, label: str = "") -> BankLineShare:
    """Build the share that puts an amount in one of the given categories."""
    category = next(item for item in app.service(BankService).counterparts() if item.key is key)
    return build_category_share(Decimal(amount), category, label)


def class_line(app: Application, row: ReconciliationLineRow, key: CategoryKey, label: str = "") -> None:
    """Put a whole line in one of the given categories."""
    app.service(BankService).match([MatchLine(line_id=row.id, shares=(classed(app, row.line.amount, key, label),))])
