"""Test bank lines that renew members."""

from datetime import date

import pytest

from secretariat.application import Application
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines


@pytest.fixture
def club(app: Application) -> RenewingClub:
    return RenewingClub(app)


def test_a_june_transfer_goes_to_the_next_season_only_from_a_paid_up_member(
    app: Application, club: RenewingClub
) -> None:
    club.open_next_season()
    rows = import_bank_lines(app, "15/06/2027;VIR ANNE ROYER;;40,00", "16/06/2027;VIR PAUL FABRE;;40,00")
    accept_first_proposals(app, *rows)
    assert club.balances(club.anne) == {2026: 0, 2027: 0}
    assert club.balances(club.paul) == {2026: 0}
    app.undo()
    assert club.balances(club.anne) == {2026: 0}


def test_a_transfer_pays_part_of_a_due_of_the_next_season(app: Application, club: RenewingClub) -> None:
    app.dues.enrol([club.anne], 2027)
    accept_first_proposals(app, *import_bank_lines(app, "15/06/2027;VIR ANNE ROYER;;15,00"))
    assert club.balances(club.anne) == {2026: 0, 2027: 25}


def test_the_first_transfers_of_a_season_enrol_households_and_leave_old_debts(
    app: Application, club: RenewingClub
) -> None:
    club.go_to(date(2027, 9, 20))
    rows = import_bank_lines(app, "15/09/2027;VIR MICHEL DUVAL;;215,00", "16/09/2027;VIR PAUL FABRE;;40,00")
    accept_first_proposals(app, *rows)
    assert club.balances(club.annie) == {2026: 0, 2027: 0}
    assert club.balances(club.paul) == {2026: 40, 2027: 0}


def test_one_transfer_renews_several_members(app: Application, club: RenewingClub) -> None:
    club.go_to(date(2027, 9, 20))
    accept_first_proposals(app, *import_bank_lines(app, "15/09/2027;VIR ANNE ROYER ET ANNIE DUVAL;;255,00"))
    assert club.balances(club.anne) == club.balances(club.michel) == {2026: 0, 2027: 0}
