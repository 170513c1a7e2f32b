"""What the tests of the accounts do to the sample of dues, and how they read a file as an accountant would."""

from __future__ import annotations

import io
import zipfile
from datetime import date, datetime, time
from decimal import Decimal
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from python_calamine import CalamineWorkbook

from secretariat.application import Application
from secretariat.association.records import Association
from secretariat.bank.commands import MatchLine
from secretariat.bank.rules.kinds import MatchKind
from secretariat.bank.rules.proposals import Share
from secretariat.base.clock import FixedClock
from secretariat.books.rules.periods import Span
from secretariat.dues.commands import RecordPayment
from secretariat.members.records import Party
from tests.services.bank_sample import bring

YEAR, NEXT_YEAR = Span(date(2027, 1, 1), date(2027, 12, 31)), Span(date(2028, 1, 1), date(2028, 12, 31))
FEC = "751437872FEC20271231.txt"


def go_to(clock: FixedClock, day: date) -> None:
    clock.instant = datetime.combine(day, time(12), ZoneInfo("Europe/Paris"))


def pay(app: Application, party_id: int | None, amount: object, paid_on: date | None = None, **more: Any) -> int:
    command = RecordPayment(party_id=party_id, paid_on=paid_on or app.today, amount=Decimal(str(amount)), **more)
    return app.dues.record_payment(command)


def registered(app: Application) -> None:
    """Give the association its SIRET, and everybody the address that an invoice needs."""
    with app.store.write("Registered") as unit:
        association = unit.get(Association, 1)
        association.siret = "75143787200029"
        for each in (association, *unit.session.query(Party)):
            each.street, each.postcode, each.city = "8, place des Ateliers", "63000", "Clermont-Ferrand"


def statement(app: Application, *lines: tuple[date, str, object]) -> int:
    """Import these movements; the id of the last one."""
    rows = "".join(f"{day:%d/%m/%Y};{text};{amount}\n" for day, text, amount in lines).replace(".", ",")
    bring(app, f"Date;Libellé;Montant\n{rows}".encode(), "releve.csv")
    return max(line.id for line in app.bank.lines())


def explain(app: Application, line_id: int, kind: MatchKind, **more: Any) -> None:
    amount = next(line.amount for line in app.bank.lines() if line.id == line_id)
    app.bank.match([MatchLine(line_id=line_id, shares=(Share(kind, amount, **more),))])


def files_in(archive: Path) -> dict[str, bytes]:
    with zipfile.ZipFile(archive) as opened:
        return {name: opened.read(name) for name in opened.namelist()}


def fec_rows(content: bytes) -> list[dict[str, Any]]:
    """The lines by the names of their columns, with ``net``: debit less credit."""
    head, *lines = (line.split("\t") for line in content.decode("iso8859_15").split("\r\n")[:-1])
    rows: list[dict[str, Any]] = [dict(zip(head, line, strict=True)) for line in lines]
    for row in rows:
        row["net"] = Decimal(row["Debit"].replace(",", ".")) - Decimal(row["Credit"].replace(",", "."))
    return rows


def sheet_rows(content: bytes) -> tuple[list[dict[str, Any]], dict[str, Any], str]:
    """The lines of a workbook by its headers, its total, and what stands below."""
    head, *lines = CalamineWorkbook.from_filelike(io.BytesIO(content)).get_sheet_by_index(0).to_python()
    rows = [dict(zip(map(str, head), line, strict=True)) for line in lines]
    at = [line[0] for line in lines].index("Total")
    return rows[:at], rows[at], " ".join(str(line[0]) for line in lines[at + 1 :])


def added(rows: list[dict[str, Any]], header: str) -> Decimal:
    return sum((Decimal(str(row[header] or 0)) for row in rows), Decimal(0))
