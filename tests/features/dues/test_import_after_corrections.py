"""Test that a correction of a rate, an activity or a discount wins over a list only in its own season."""

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.member_import.imported_value_hashes import hash_imported_value
from secretariat.features.members.models import ImportMapping
from secretariat.features.members.queries.imported_hashes import IMPORTED_HASHES_KEY
from tests.helpers.family_club import FamilyClub
from tests.helpers.services.online_orders import import_members_list

LISTED_DUE = 290  # « Compétition » and « Stage », less 10
CORRECTIONS = [("rate", 240), ("activity", 190), ("discount", 300)]


@pytest.fixture
def club(app: Application) -> FamilyClub:
    club = FamilyClub(app)
    import_list(club, 2026, "first")
    return club


def import_list(club: FamilyClub, year: int, remark: str) -> None:
    content = f"Nom;Prénom;Tarif;Activités;Réduction;Remarque\nRoux;Léo;Compétition;Stage;10 €;{remark}\n"
    import_members_list(club.app, content.encode(), year=year)


def read_due(club: FamilyClub, year: int) -> Decimal | None:
    (due,) = club.list_asked(club.app.overview.rows()[0].id, year=year)
    return due


def correct(club: FamilyClub, year: int, subject: str) -> None:
    edits = {
        "rate": EnrolmentEdit(category_id=club.rates["Jeune"]),
        "activity": EnrolmentEdit(removed_ids=frozenset((club.activities["Stage"],))),
        "discount": EnrolmentEdit(discount=None),
    }
    party_ids = (club.app.overview.rows()[0].id,)
    club.app.dues.save_enrolment(
        SaveEnrolment(
            party_ids=party_ids, year=year, edit=edits[subject], is_mistake=True, seen_amount=read_due(club, year)
        )
    )


@pytest.mark.parametrize(("subject", "corrected_due"), CORRECTIONS)
def test_a_correction_wins_in_its_season_and_says_nothing_of_the_next(
    club: FamilyClub, subject: str, corrected_due: int
) -> None:
    correct(club, 2026, subject)
    import_list(club, 2026, "second")
    assert read_due(club, 2026) == corrected_due

    club.open_next_season()
    club.go_to(date(2027, 9, 10))
    import_list(club, 2027, "third")
    assert (read_due(club, 2026), read_due(club, 2027)) == (corrected_due, LISTED_DUE)


def test_a_rate_corrected_for_the_next_season_before_it_starts_wins(club: FamilyClub) -> None:
    club.open_next_season()
    import_list(club, 2027, "second")
    correct(club, 2027, "rate")

    club.go_to(date(2027, 9, 10))
    import_list(club, 2027, "third")
    assert read_due(club, 2027) == 240


def test_a_corrected_activity_wins_over_a_list_that_was_remembered_without_its_season(club: FamilyClub) -> None:
    with club.app.store.write("Older layout") as unit:
        layout = unit.session.query(ImportMapping).one()
        hashes = dict.fromkeys(layout.fields[IMPORTED_HASHES_KEY], hash_imported_value("activities", "Stage"))
        layout.fields = layout.fields | {IMPORTED_HASHES_KEY: hashes}
    correct(club, 2026, "activity")

    import_list(club, 2026, "second")
    assert read_due(club, 2026) == 190
