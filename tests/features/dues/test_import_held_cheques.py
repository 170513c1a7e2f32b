"""Test how the months and dates of a list's cheques decide which are cashed and which are held."""

from datetime import UTC, date, datetime
from pathlib import Path

import pytest

from secretariat.application.facade import Application
from secretariat.core.clock import FixedClock
from secretariat.features.member_import.text import format_import_totals, format_totals_detail
from tests.helpers import member_imports
from tests.helpers.dues_sheets import create_school, import_as_proposed, write_sheet

pytestmark = pytest.mark.release


@pytest.fixture(autouse=True)
def school_in_january(app: Application, clock: FixedClock) -> None:
    create_school(app)
    clock.instant = datetime(2027, 1, 3, 10, tzinfo=UTC)


@pytest.mark.parametrize(
    ("headers", "line", "day"),
    [
        ("Dû;Chq 1 (oct);Chq 2 (à encaisser en février)", "100;40;60", 1),
        ("Dû;Chèque 15/10;Chèque 15/02", "100;40;60", 15),
        ("Dû;Chèque octobre 2026;Chèque 2 février 2027", "100;40;60", 1),
        ("Dû;Chq 1;Chq 2", "100;40;60 (à encaisser en fév.)", 1),
        ("Dû;Chq 1;Chq 2", "100;40 le 15/06;60 le 15/02", 15),
        ("Dû;Chq 1;Date 1;Chq 2;Date 2", "100;40;15/10/2026;60;15/02/2027", 15),
        ("Dû;Acompte oct;Acompte février;Mode", "100;40;60;chèque", 1),
        ("Payé;Mode;Date d'encaissement", "40;chèque;15/10/2026|60;chèque;15/02/2027", 15),
    ],
)
def test_cheque_with_a_future_date_is_held_and_not_recorded_again(
    app: Application, clock: FixedClock, tmp_path: Path, headers: str, line: str, day: int
) -> None:
    path = write_sheet(tmp_path, headers, line)
    totals = " ".join(format_import_totals(import_as_proposed(app, path)).split())
    assert totals.endswith("40,00 € reçus · 60,00 € en chèques à encaisser")

    # Importing again changes nothing, before or after the cheque's date.
    for month in (1, 3):
        clock.instant = datetime(2027, month, 4, 10, tzinfo=UTC)
        report = import_as_proposed(app, path)
        assert not report.to_change
        assert not any(line.warnings for line in report.lines)
        assert sorted((row.amount, row.kept_until) for row in app.dues.payments()) == [
            (40, None),
            (60, date(2027, 2, day)),
        ]


def test_past_month_dates_its_payment(app: Application, tmp_path: Path) -> None:
    import_as_proposed(app, write_sheet(tmp_path, "Dû;Chq 1 (juin);Chq 2 (déc)", "100;40;60"))
    assert sorted(row.paid_on for row in app.dues.payments()) == [date(2026, 6, 1), date(2026, 12, 1)]


def test_cash_added_to_the_list_leaves_the_held_cheque_alone(app: Application, tmp_path: Path) -> None:
    for line in ("100;;60", "100;50;60"):
        import_as_proposed(app, write_sheet(tmp_path, "Dû;Espèces;Chq février", line))
    totals = app.dues.season_totals()
    assert (totals.received, totals.figures.held, totals.credit) == (40, 60, 10)


def test_preview_says_how_many_dues_will_be_late(app: Application, tmp_path: Path) -> None:
    path = write_sheet(tmp_path, "Dû;T1;T2;Reste", "100;50;50;0|80;40;;40|60;;;60")
    detail = format_totals_detail(member_imports.import_file(app, path, dry_run=True))
    assert "2 cotisations apparaîtront en retard" in detail


def test_transfer_of_a_later_month_is_not_received(app: Application, tmp_path: Path) -> None:
    report = import_as_proposed(app, write_sheet(tmp_path, "Dû;Virement oct;Virement février", "100;40;60"))

    assert [row.amount for row in app.dues.payments()] == [40]
    assert "Virement février" in " ".join(report.lines[0].warnings)


def test_headers_that_are_only_months_make_the_later_cheques_held(app: Application, tmp_path: Path) -> None:
    lines = "100;40;60;0;chèque|80;30;20;30;chèque|90;45;45;0;chèque"
    import_as_proposed(app, write_sheet(tmp_path, "Dû;Oct;Février;Reste;Mode", lines))

    totals = app.dues.season_totals()
    assert (totals.received, totals.figures.held) == (115, 125)
