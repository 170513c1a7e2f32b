"""Provide shared test setup: bank."""

from __future__ import annotations

from secretariat.application import Application
from secretariat.features.bank.rows import BankImportResult
from secretariat.features.bank.service import BankService

HEADERS = "Date;Libellé;Débit;Crédit;Solde\n"
APRIL = HEADERS + "02/04/2026;VIR ORME;;100,00;2753,78\n27/04/2026;VIR SORBIER;;50,00;2803,78\n"


def take(app: Application, text: str, name: str = "releve.csv", **how: object) -> BankImportResult:
    return app.service(BankService).import_file(text.encode(), file_name=name, **how)  # type: ignore[arg-type]


KNOWN = "Date;Libellé;Montant\n02/04/2026;FRAIS;-2,00\n17/04/2026;VIR ORME COTISATION 2026;50,00\n27/04/2026;X;-3,00\n"
