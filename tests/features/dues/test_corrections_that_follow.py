"""Test that a corrected price or a forgotten class reaches, or names, every due that it concerns.

The dance club asks 20 for a household, 60 for Soutien, 200 for Éveil, 300 for Jazz and 50 for Licence. Each test starts
on 15 January 2027. Bea has paid 370 (20 + 300 + 50) for the season that starts in 2026.
"""

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import partial

import pytest

from secretariat.application import Application
from secretariat.core.questions import ActionQuestion, answering
from secretariat.features.dues.commands import StartSeason
from secretariat.features.dues.rules.pricing import LateJoining
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from tests.helpers.dance_club import DanceClub
from tests.helpers.due_amounts import quote_renewal
from tests.helpers.families import add_person
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_members_list, import_members_list

OCTOBER = date(2026, 10, 5)


@pytest.fixture
def club(app: Application) -> DanceClub:
    return DanceClub(app)


def answer(action: Callable[[], object], *, agrees: bool) -> list[str]:
    """Run an action with one answer to all its questions, and return their texts with plain spaces."""
    texts = []

    def respond(question: ActionQuestion) -> bool:
        texts.append(" ".join(f"{question.title} {question.text}".split()))
        return agrees

    with answering(respond):
        action()
    return texts


def add_lou(club: DanceClub, amount: Decimal | None = None) -> int:
    """Enrol Lou for Éveil, at 220 unless another amount is agreed."""
    return add_person(
        club.app, "Lou Marin", joined_on=OCTOBER, season_year=2026, activity_ids=(club.eveil,), amount=amount
    )


def price_eveil(club: DanceClub, amount: int) -> None:
    dues = club.app.dues
    dues.save_activities(
        [replace(row, amount=Decimal(amount)) if row.activity_id == club.eveil else row for row in dues.activities()]
    )


@pytest.mark.parametrize(("agrees", "asked"), [(False, 220), (True, 200)])
def test_a_corrected_price_offers_to_change_the_due_of_a_leaver(club: DanceClub, agrees: bool, asked: int) -> None:
    lou = add_lou(club)
    club.app.members.change_state(ChangeState(party_id=lou, state=State.RESIGNED, since=club.app.today))

    (question,) = answer(partial(price_eveil, club, 180), agrees=agrees)

    assert "Lou Marin : 200,00 € au lieu de 220,00 €" in question
    assert club.asked(lou) == {2026: asked}


@pytest.mark.parametrize(("agrees", "asked"), [(False, 170), (True, 150)])
def test_a_corrected_price_asks_apart_about_an_amount_set_by_hand(club: DanceClub, agrees: bool, asked: int) -> None:
    lou = add_lou(club, amount=Decimal(170))
    club.change_bea(add=club.eveil)

    by_hand, paid = answer(partial(price_eveil, club, 180), agrees=agrees)

    assert "Lou Marin : 150,00 € au lieu de 170,00 €" in by_hand
    assert "Lou" not in paid
    assert club.asked(lou) == {2026: asked}


def test_paid_dues_follow_a_corrected_price_while_an_agreed_amount_stays(club: DanceClub) -> None:
    lou = add_lou(club, amount=Decimal(170))
    club.change_bea(add=club.eveil)

    with answering(lambda question: "Bea" in question.text):
        price_eveil(club, 180)

    assert club.asked() == {2026: 550}
    assert club.asked(lou) == {2026: 170}
    assert club.app.dues.season_list(2026).activity_totals[club.eveil] == 2 * 180


@pytest.mark.parametrize("ordered", [180, 220])
def test_a_price_corrected_to_that_of_an_online_order_leaves_it_paid_in_full(club: DanceClub, ordered: int) -> None:
    order = SampleOrder(1, OCTOBER, "Lou Marin", [OrderedMember("Lou Marin", "Soutien", 60, {"Éveil": ordered})])
    import_members_list(club.app, build_members_list(order), year=2026)

    (question,) = answer(partial(price_eveil, club, ordered), agrees=False)

    season = club.app.dues.season_list(2026)
    (lou,) = (row for row in season.rows if row.name == "Lou Marin")
    assert "Lou Marin" in question
    assert (lou.asked, lou.paid, lou.credit) == (60 + ordered, 60 + ordered, 0)
    assert season.activity_totals[club.eveil] == ordered


@pytest.mark.parametrize(("agrees", "asked"), [(False, 220), (True, 110)])
def test_a_new_rule_for_late_joining_offers_to_change_a_paid_due(club: DanceClub, agrees: bool, asked: int) -> None:
    dues = club.app.dues
    lou = add_person(club.app, "Lou Marin", joined_on=club.app.today, activity_ids=(club.eveil,))
    dues.mark_paid([lou], PaymentMethod.CASH, club.app.today)
    half_price = LateJoining(Prorata.FROM_DATE, 50, date(2027, 1, 1))
    command = StartSeason(year=2026, rates=dues.rates(), late_joining=half_price)

    (question,) = answer(partial(dues.start_season, command), agrees=agrees)

    assert "Lou Marin : 110,00 € au lieu de 220,00 €" in question
    assert club.asked(lou) == {2026: asked}


@pytest.mark.parametrize(("agrees", "renewed"), [(False, 370), (True, 570)])
def test_a_class_added_to_a_past_season_asks_about_the_renewal(club: DanceClub, agrees: bool, renewed: int) -> None:
    club.open_next_season()
    club.change_bea(year=2027)
    club.go_to(date(2027, 10, 1))

    (question,) = answer(partial(club.change_bea, add=club.eveil, changed_on=OCTOBER), agrees=agrees)

    assert all(words in question for words in ("Éveil", "2027-2028", "Bea Noel", "200,00 €"))
    assert club.asked() == {2026: 570, 2027: renewed}
    assert quote_renewal(club.app, club.bea, 2028) == renewed


def test_a_class_that_the_renewal_already_has_asks_nothing(club: DanceClub) -> None:
    club.open_next_season()
    club.change_bea(year=2027, add=club.eveil)

    assert answer(partial(club.change_bea, add=club.eveil, changed_on=OCTOBER), agrees=True) == []
    assert club.asked() == {2026: 570, 2027: 570}
