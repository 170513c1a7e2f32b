"""Provide two short bank statements of April 2026, and import statements written as text."""

from __future__ import annotations

from secretariat.application import Application
from secretariat.features.bank.rows import BankImportResult
from secretariat.features.bank.service import BankService

HEADERS = "Date;Libellé;Débit;Crédit;Solde\n"
APRIL = HEADERS + "02/04/2026;VIR ORME;;100,00;2753,78\n27/04/2026;VIR SORBIER;;50,00;2803,78\n"
KNOWN = "Date;Libellé;Montant\n02/04/2026;FRAIS;-2,00\n17/04/2026;VIR ORME COTISATION 2026;50,00\n27/04/2026;X;-3,00\n"


def take(app: Application, text: str, name: str = "releve.csv", **options: object) -> BankImportResult:
    """Import the text of a bank statement as a file called ``name``."""
    return app.service(BankService).import_file(text.encode(), file_name=name, **options)  # type: ignore[arg-type]
