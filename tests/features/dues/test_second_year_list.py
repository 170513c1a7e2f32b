"""Test the dates with which a club's list enrols known and new members, and records their payments."""

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.features.member_import.rows import ImportReport
from tests.helpers.family_club import FamilyClub
from tests.helpers.services.online_orders import import_members_list

pytestmark = pytest.mark.release


@pytest.fixture
def club(app: Application) -> FamilyClub:
    return FamilyClub(app)


def import_list(club: FamilyClub, year: int, *lines: str) -> ImportReport:
    """Import lines of name, first name, rate, amount paid and date; those of one name share an address."""
    rows = [f"1 rue {line.split(';')[0]};45770;Saran;{line}" for line in lines]
    content = "\n".join(["Adresse;CP;Ville;Nom;Prénom;Tarif;Payé;Date paiement", *rows])
    return import_members_list(club.app, content.encode(), year=year)


def list_dues(club: FamilyClub) -> dict[str, tuple[int, date]]:
    rows = club.app.dues.season_list(2027).rows
    return {row.name: (int(row.asked), row.due.due_on) for row in rows if row.due}


@pytest.mark.parametrize("today", [date(2027, 6, 25), date(2027, 9, 18)])
@pytest.mark.parametrize("paid_on", ["", "22/06/2027"])
@pytest.mark.parametrize(
    ("known", "new", "asked"),
    [("Compétition;200", "Jeune;130", [200, 130]), ("Jeune;130", "Compétition;200", [130, 200])],
)
def test_the_cheaper_of_a_renewing_child_and_his_new_sister_gets_the_discount(
    club: FamilyClub, today: date, paid_on: str, known: str, new: str, asked: list[int]
) -> None:
    import_list(club, 2026, "Puech;Adam;Jeune;150;")
    club.open_next_season()
    club.go_to(today)

    import_list(club, 2027, f"Puech;Adam;{known};{paid_on}", f"Puech;Lily;{new};{paid_on}")

    dues = list_dues(club)
    assert [dues["Adam Puech"][0], dues["Lily Puech"][0]] == asked
    assert club.app.dues.season_totals(2027).owed == 0


def test_a_listed_newcomer_ranks_after_her_brother_who_is_enrolled_already(club: FamilyClub) -> None:
    import_list(club, 2026, "Puech;Adam;Jeune;150;")
    club.open_next_season()
    club.go_to(date(2027, 9, 5))
    club.app.dues.enrol(year=2027)
    club.go_to(date(2027, 9, 18))

    import_list(club, 2027, "Puech;Adam;Jeune;150;", "Puech;Lily;Jeune;130;")

    assert [asked for asked, _due_on in list_dues(club).values()] == [150, 130]


def test_a_member_who_has_not_paid_owes_from_the_same_day_as_one_who_has_paid_a_part(club: FamilyClub) -> None:
    import_list(club, 2026, "Moulin;Emma;Jeune;150;", "Tardy;Hugo;Jeune;150;")
    club.open_next_season()
    club.go_to(date(2028, 1, 30))

    import_list(club, 2027, "Moulin;Emma;Jeune;50;11/09/2027", "Tardy;Hugo;Jeune;;")

    assert list_dues(club) == dict.fromkeys(["Emma Moulin", "Hugo Tardy"], (150, date(2027, 9, 11)))


def test_a_payment_of_a_locked_period_is_recorded_once_on_the_first_open_day(club: FamilyClub) -> None:
    import_list(club, 2026, "Ollier;Zoé;Jeune;150;")
    club.open_next_season()
    club.go_to(date(2028, 1, 30))
    club.app.closing.lock(date(2027, 8, 31))

    report = import_list(club, 2027, "Ollier;Zoé;Jeune;150;28/08/2027")
    assert any(note.endswith("sont enregistrés le 01/09/2027.") for note in report.notes)

    again = import_list(club, 2027, "Ollier;Zoé;Jeune;150;28/08/2027", "Tardy;Hugo;Jeune;;")
    assert not any(line.warnings for line in again.lines)
    assert sorted(payment.paid_on for payment in club.app.dues.payments()) == [date(2026, 9, 9), date(2027, 9, 1)]
