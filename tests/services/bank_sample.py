"""Statements for the association of ``dues_sample``, whose calls are those of Brume, Caillou and Nacelle."""

from __future__ import annotations

from decimal import Decimal

from secretariat.application import Application
from secretariat.bank.commands import MatchLine
from secretariat.bank.rows import MatchRow

BRUME = "03/05/2027;VIR SEPA RECU ATELIER BRUME COT-2027-0001;;600,00"
CAILLOU = "04/05/2027;VIR INST CAILLOU ET FILS COT 2027 0002;;300,00"


def statement(*lines: str) -> bytes:
    return "\n".join(("Date;Libellé;Débit;Crédit", *lines, "")).encode()


def bring(app: Application, content: bytes, name: str) -> None:
    """Some more lines of the one account, which no bank would export apart."""
    account_id = next((each.id for each in app.bank.accounts() if not each.is_online), None)
    answers = {"days": "dmy", "sign": "in", "twins": "other"}
    app.bank.import_file(content, file_name=name, answers=answers, account_id=account_id)


def arrive(app: Application, *lines: str) -> tuple[MatchRow, ...]:
    """Import lines; all that wait then."""
    bring(app, statement(*lines), "mai.csv")
    return app.bank.waiting()


def take(app: Application, *rows: MatchRow) -> Decimal:
    """Accept the first proposal of each."""
    return app.bank.match([MatchLine(line_id=row.id, shares=row.proposals[0].shares) for row in rows])
