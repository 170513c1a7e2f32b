"""Test the date given to the payments that an imported list does not date."""

from collections.abc import Iterator
from datetime import UTC, date, datetime
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.db.store import Store
from secretariat.features.closing.commands import SetClosingDate
from secretariat.features.member_import.rows import ImportAnswers
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.services.import_files import csv_file

UNDATED = [("Nom", "Prénom", "Tarif", "Montant payé"), ("Roux", "Léa", "Réduit", "25")]
YESTERDAY = date(2027, 9, 19)
LAST_AUTUMN = date(2026, 10, 15)


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Application]:
    """Yield a club on 20 September 2027, whose 2026-2027 season is over."""
    club = Application(Store.create(tmp_path / "club.secretariat", actor="Camille", workstation="s"))
    club.store.clock = FixedClock(datetime(2026, 9, 10, 10, tzinfo=UTC))
    create_club(club)
    member_imports.import_file(
        club, csv_file(tmp_path / "a.csv", [("Nom", "Prénom", "Tarif"), ("Noel", "Bea", "Normal")])
    )
    club.store.clock = FixedClock(datetime(2027, 9, 20, 10, tzinfo=UTC))
    yield club
    club.close_without_backup()


def test_undated_payments_of_an_ended_season_are_refused_until_a_date_is_given(
    club: Application, tmp_path: Path
) -> None:
    path = csv_file(tmp_path / "b.csv", UNDATED)

    with pytest.raises(UserError, match="2026-2027"):
        member_imports.import_file(club, path, answers=ImportAnswers(year=2026))
    assert not club.dues.payments()

    member_imports.import_file(club, path, answers=ImportAnswers(year=2026, paid_on=LAST_AUTUMN))
    assert [payment.paid_on for payment in club.dues.payments()] == [LAST_AUTUMN]


def test_no_date_is_needed_for_payments_that_are_not_imported(club: Application, tmp_path: Path) -> None:
    path = csv_file(tmp_path / "b.csv", UNDATED)

    assert member_imports.import_file(club, path, records_dues=False, answers=ImportAnswers(year=2026)).new == 1


def test_the_date_asked_for_an_ended_season_is_not_given_to_the_running_one(club: Application, tmp_path: Path) -> None:
    rows = [("Nom", "Prénom", "Payé 2026-2027", "Payé 2027-2028"), ("Noel", "Bea", "40", "40")]
    path = csv_file(tmp_path / "b.csv", rows)

    member_imports.import_file(club, path, records_dues=True, answers=ImportAnswers(paid_on=LAST_AUTUMN))

    assert sorted(payment.paid_on for payment in club.dues.payments()) == [LAST_AUTUMN, YESTERDAY]


def test_undated_payments_need_a_date_once_the_season_has_passed_a_closing(club: Application, tmp_path: Path) -> None:
    club.closing.set_closing_date(SetClosingDate(month=12, transition=None))
    club.store.clock = FixedClock(datetime(2028, 1, 20, 10, tzinfo=UTC))
    path = csv_file(tmp_path / "b.csv", UNDATED)

    with pytest.raises(UserError, match="2027-2028"):
        member_imports.import_file(club, path, records_dues=True)

    member_imports.import_file(club, path, records_dues=True, answers=ImportAnswers(paid_on=YESTERDAY))
    assert [payment.paid_on for payment in club.dues.payments()] == [YESTERDAY]
