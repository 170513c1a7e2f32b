"""Test that upgrading a file changes no total.

``club_0050`` holds a September club's file, written at revision 0050, and the figures that the program then gave. It
has a locked year, a bounced cheque, a budget, a grant, a due given up a year later and a credit beside an open due.
"""

import json
import lzma
from datetime import date
from pathlib import Path

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.store import Store
from secretariat.features.ledger.rules.kinds import AccountingBasis

FOLDER = Path(__file__).parent / "club_0050"
TOTALS = ("income", "expenses", "owed", "to_pay", "credits", "deferred", "advance_dues")


def read_figures(app: Application) -> dict[str, list[str]]:
    figures = {}
    for year in (2025, 2026):
        figures[f"{year} debts"] = [f"{row.reference} {row.balance}" for row in app.dues.debts(date(year, 12, 31))]
        for basis in AccountingBasis:
            report = app.ledger.report(year, basis)
            figures[f"{year} {basis.value}"] = [
                *(day.isoformat() for day in report.period),
                *(f"{name} {getattr(report, name):.2f}" for name in TOTALS),
                *(f"{row.key} {row.amount:.2f} {row.budget}" for row in report.categories if row.is_used),
                *(f"{row.name} {row.closing:.2f}" for row in report.accounts),
            ]
    return figures


def test_upgrade_keeps_the_dates_and_totals_of_every_year(tmp_path: Path, clock: FixedClock) -> None:
    file = tmp_path / "club.secretariat"
    file.write_bytes(lzma.decompress((FOLDER / "club.secretariat.xz").read_bytes()))

    app = Application(Store.open(file, clock=clock))
    figures = read_figures(app)
    app.close_without_backup()

    assert figures == json.loads((FOLDER / "figures.json").read_text("utf-8"))


def test_upgrade_keeps_a_late_reduction_as_an_expense(tmp_path: Path, clock: FixedClock) -> None:
    file = tmp_path / "club.secretariat"
    file.write_bytes(lzma.decompress((FOLDER / "club.secretariat.xz").read_bytes()))
    with raw_connection(file, mode="rw") as connection:
        connection.execute(
            "INSERT INTO due_line (version, receivable_id, kind, amount, reason, noted_on, is_automatic)"
            " SELECT 1, id, 'reduction', -amount, '', cancelled_on, is_withdrawn FROM due WHERE cancelled_on NOT NULL"
        )
        connection.execute("UPDATE due SET cancelled_on = NULL")
        connection.commit()

    app = Application(Store.open(file, clock=clock))
    figures = read_figures(app)
    app.close_without_backup()

    assert "bad_debts 40.00 None" in figures["2026 accrual"]


def test_upgrade_stores_the_guardian_as_the_payer_of_a_child(tmp_path: Path, clock: FixedClock) -> None:
    file = tmp_path / "club.secretariat"
    file.write_bytes(lzma.decompress((FOLDER / "club.secretariat.xz").read_bytes()))
    with raw_connection(file, mode="rw") as connection:
        connection.execute("UPDATE party SET born_on = CASE id WHEN 1 THEN '2015-01-01' ELSE '1990-01-01' END")
        connection.execute("INSERT INTO guardianship (version, minor_id, guardian_id) VALUES (1, 1, 3), (1, 2, 3)")
        connection.commit()

    app = Application(Store.open(file, clock=clock))
    payments = app.dues.payments()
    app.close_without_backup()

    assert {(row.party_id, row.guardian_id) for row in payments if row.payer_name} == {(1, 3)}
