"""Test that two spellings of a new rate or activity can be given to the same one."""

from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.member_import.rate_matching import UnknownActivitiesError
from secretariat.features.member_import.rows import RateAnswer
from tests.helpers.family_club import FamilyClub
from tests.helpers.services.online_orders import import_members_list

LIST = "Nom;Prénom;Tarif;Activités\nRoux;Léo;Baby;Karaté kids\nPetit;Emma;Éveil;Karaté enfants\n"
RATES = {"Baby": RateAnswer(name="Éveil"), "Éveil": RateAnswer(name="Éveil", amount=Decimal(80))}
KARATE = RateAnswer(name="Karaté enfants", amount=Decimal(50))


@pytest.fixture(autouse=True)
def _club(app: Application) -> None:
    FamilyClub(app)


@pytest.mark.parametrize("answer", [RateAnswer(name="Karaté enfants"), KARATE], ids=["named", "priced twice"])
def test_two_spellings_make_one_rate_and_one_activity_and_are_remembered(app: Application, answer: RateAnswer) -> None:
    activities = {"Karaté kids": answer, "Karaté enfants": KARATE}
    import_members_list(app, LIST.encode(), year=2026, rates=RATES, activities=activities)
    import_members_list(app, f"{LIST}Faure;Tom;Baby;Karaté kids\n".encode(), year=2026)

    assert [rate.name for rate in app.dues.rates()][4:] == ["Éveil"]
    assert [activity.name for activity in app.dues.activities()][2:] == ["Karaté enfants"]
    assert [row.asked for row in app.dues.season_list(2026).rows] == [130, 130, 130]


def test_two_spellings_that_only_name_each_other_are_refused(app: Application) -> None:
    activities = {"Karaté kids": RateAnswer(name="Karaté enfants"), "Karaté enfants": RateAnswer(name="Karaté kids")}
    with pytest.raises(UnknownActivitiesError):
        import_members_list(app, LIST.encode(), rates=RATES, activities=activities)
