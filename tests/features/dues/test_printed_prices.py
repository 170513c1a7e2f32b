"""Test that papers print the season's prices, and what is taken off on a line of its own."""

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.dues.commands import SaveEnrolment, StartSeason
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.members.rules.discounts import Discount
from tests.helpers.backdating import on_day
from tests.helpers.due_shares import LicenceClub, read_lines
from tests.helpers.enrolments import save_discount, set_prorata
from tests.helpers.services.dues_letters_sample import read_letter_texts

HARDSHIP = Discount(amount=Decimal(32), reason="Chômage", year=2026)
JAZZ_LESS_32 = "Bea Noel Adhésion (Base) 20,00 € Bea Noel Jazz 300,00 € Bea Noel Réduction -32,00 € Total"


def read_certificate(app: Application, party_id: int) -> str:
    text, _email = read_letter_texts(app.dues_letters.prepare_certificates(2026, [party_id]), party_id)
    return text.replace("−", "-")


@pytest.fixture
def club(app: Application) -> LicenceClub:
    return LicenceClub(app, is_per_household=False)


@pytest.mark.both_databases
def test_a_certificate_prints_the_prices_and_the_discount_without_its_reason(
    app: Application, club: LicenceClub
) -> None:
    bea = club.add("Bea Noel", "Jazz")
    save_discount(app, [bea], 2026, HARDSHIP)
    club.pay(bea, 288)

    text = read_certificate(app, bea)

    assert f"{JAZZ_LESS_32} 288,00 €" in text
    assert "Chômage" not in text
    assert read_lines(app, bea) == [("Adhésion (Base)", 18), ("Jazz", 270)]


def test_a_certificate_keeps_the_prices_of_its_own_season(app: Application, club: LicenceClub) -> None:
    bea = club.add("Bea Noel", "Jazz")
    save_discount(app, [bea], 2026, HARDSHIP)
    club.pay(bea, 288)
    (rate,) = app.dues.rates()
    app.dues.start_season(
        StartSeason(year=2027, rates=(Rate(name=rate.name, category_id=rate.category_id, amount=Decimal(25)),))
    )

    with on_day(app, date(2027, 10, 1)):
        app.dues.enrol()
        assert JAZZ_LESS_32 in read_certificate(app, bea)


def test_a_certificate_itemises_a_discount_on_a_rate_alone(app: Application, club: LicenceClub) -> None:
    bea = club.add("Bea Noel")
    save_discount(app, [bea], 2026, Discount(percent=25))
    club.pay(bea, 15)

    assert "Adhésion (Base) 20,00 € Bea Noel Réduction -5,00 € Total 15,00 €" in read_certificate(app, bea)


def test_late_joining_and_an_agreed_total_make_one_discount(app: Application, club: LicenceClub) -> None:
    set_prorata(app, Prorata.MONTH)
    bea = club.add("Bea Noel", "Jazz", joined_on=date(2027, 3, 1))
    club.set_amount(bea, 150)
    club.pay(bea, 150)

    assert "20,00 € Bea Noel Jazz 300,00 € Bea Noel Réduction -170,00 € Total 150,00 €" in read_certificate(app, bea)


def test_a_households_certificate_prints_both_prices_and_keeps_each_total(app: Application) -> None:
    club = LicenceClub(app)
    lou, mia = club.add_sisters()
    edit = EnrolmentEdit(discount=Discount(percent=10, year=2026))
    app.dues.save_enrolment(SaveEnrolment(party_ids=(lou, mia), year=2026, edit=edit))
    club.pay(lou, 568)

    text = read_certificate(app, mia)

    assert "Jazz 300,00 € Mia Marin Licence 50,00 € Mia Marin Réduction -30,00 € Total 320,00 €" in text
    assert "séparément : 20,00 € pour « Adhésion (Base) », moins une réduction de 2,00 €." in text


def test_a_reminder_prints_the_same_lines(app: Application, club: LicenceClub) -> None:
    bea = club.add("Bea Noel", "Jazz")
    save_discount(app, [bea], 2026, HARDSHIP)

    with on_day(app, date(2027, 7, 1)):
        text, _email = read_letter_texts(app.dues_letters.prepare_reminders(), bea)

    assert f"{JAZZ_LESS_32} à payer 288,00 €" in text.replace("−", "-")
