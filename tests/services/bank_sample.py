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


def arrive(app: Application, *lines: str) -> tuple[MatchRow, ...]:
    """Import lines; all that wait then."""
    app.bank.import_file(statement(*lines), file_name="mai.csv", answers={"days": "dmy"})
    return app.bank.waiting()


def take(app: Application, *rows: MatchRow) -> Decimal:
    """Accept the first proposal of each."""
    return app.bank.match([MatchLine(line_id=row.id, shares=row.proposals[0].shares) for row in rows])
