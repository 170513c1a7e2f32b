"""Test a file that is created in October 2027 and catches up the season that ended in August."""

from dataclasses import replace
from datetime import UTC, date, datetime
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.core.questions import answering
from secretariat.features.bank.service import BankService
from secretariat.features.dues.commands import RecordPayment, StartSeason
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.due_amounts import quote_renewal
from tests.helpers.families import add_person
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines
from tests.helpers.services.online_orders import (
    OrderedMember,
    SampleOrder,
    build_members_list,
    build_payments_list,
    import_members_list,
)
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases

SEPTEMBER = date(2026, 9, 14)
YEAR_END = date(2027, 8, 31)
OCTOBER = date(2027, 10, 10)
NAMES = ("Anne Petit", "Bea Noel", "Cyril Ozan", "Dora Roux", "Eva Simon", "Fred Tardy")
MEMBERS_LIST = (
    "Nom;Prénom;Tarif;Activités;Montant payé;Date de paiement\n"
    "Roux;Dora;Enfant;Jazz;280;14/09/2026\nSimon;Eva;Adulte;;;\n"
).encode()


def set_today(app: Application, day: date) -> None:
    app.store.clock = FixedClock(datetime(day.year, day.month, day.day, 10, tzinfo=UTC))


def create_file(app: Application, day: date = OCTOBER, adult: int = 130, jazz: int = 210) -> dict[str, int]:
    set_today(app, day)
    rates = (
        Rate(name="Adulte", amount=Decimal(adult)),
        Rate(name="Enfant", amount=Decimal(80)),
        Rate(name="Foyer", amount=Decimal(150), is_per_household=True),
    )
    rate_ids = create_club(app, rates)
    app.dues.save_activities([PricedActivity(name="Jazz", amount=Decimal(jazz))])
    return rate_ids


def price_past_season(app: Application, adult: int = 120, jazz: int = 200) -> None:
    draft = app.dues.season_draft(2026)
    rates = (replace(draft.rates[0], amount=Decimal(adult)), *draft.rates[1:])
    activities = (replace(draft.activities[0], amount=Decimal(jazz)),)
    app.dues.start_season(StartSeason(year=2026, rates=rates, activities=activities, shown=draft))


def pay(app: Application, party_id: int, amount: int, day: date = SEPTEMBER) -> None:
    app.dues.record_payment(RecordPayment(party_id=party_id, amount=Decimal(amount), paid_on=day))


def read_season(app: Application, year: int) -> dict[str, Any]:
    """Return the rate, the amount asked and the amount paid of each enrolled member, by name."""
    rows = app.dues.season_list(year).rows
    return {row.name: (row.rate, row.asked, row.paid) for row in rows if row.is_enrolled}


def enrol_first_members(app: Application) -> int:
    """Add Anne, Bea and Fred to the season of 2026, and return Anne's id."""
    assert 2026 in app.dues.enrolment_draft().seasons
    anne = add_person(app, "Anne Petit", joined_on=SEPTEMBER, season_year=2026)
    add_person(app, "Bea Noel", joined_on=SEPTEMBER, season_year=2026)
    add_person(app, "Fred Tardy", joined_on=SEPTEMBER, season_year=2026)
    return anne


def enter_payments(app: Application, anne: int) -> None:
    """Type Anne's payment, match Bea's on a statement, then import Cyril's order and the list of Dora and Eva."""
    pay(app, anne, 100)
    accept_first_proposals(app, *import_bank_lines(app, "14/09/2026;VIR SEPA BEA NOEL COTISATION;;120,00"))
    order = SampleOrder(1, SEPTEMBER, "Cyril Ozan", [OrderedMember("Cyril Ozan", "Enfant", 80)])
    import_members_list(app, build_members_list(order))
    app.service(BankService).import_file(build_payments_list(order))
    import_members_list(app, MEMBERS_LIST, year=2026)


def assert_figures_of_2026(app: Application) -> None:
    assert read_season(app, 2026) == {
        "Anne Petit": ("Adulte", 120, 100),
        "Bea Noel": ("Adulte", 120, 120),
        "Cyril Ozan": ("Enfant", 80, 80),
        "Dora Roux": ("Enfant + Jazz", 280, 280),
        "Eva Simon": ("Adulte", 120, 0),
        "Fred Tardy": ("Adulte", 120, 0),
    }
    report = app.ledger.report(2026)
    paid = 100 + 120 + 80 + 280
    assert {row.name: row.amount for row in report.categories if row.amount} == {"Cotisations": paid}
    assert report.owed == 20 + 120 + 120  # Anne, Eva and Fred
    assert report.credits == 0
    assert sum(row.closing for row in report.accounts) == paid


def test_a_season_entered_on_time_gives_the_reference_figures(app: Application) -> None:
    create_file(app, SEPTEMBER, adult=120, jazz=200)
    anne = enrol_first_members(app)
    following = read_season(app, 2027)

    enter_payments(app, anne)

    set_today(app, OCTOBER)
    assert_figures_of_2026(app)
    assert read_season(app, 2027) == following


@pytest.mark.release
def test_a_past_season_caught_up_first_has_the_figures_of_one_entered_on_time(app: Application) -> None:
    create_file(app)
    price_past_season(app)
    anne = enrol_first_members(app)
    following = read_season(app, 2027)

    enter_payments(app, anne)

    assert_figures_of_2026(app)
    assert read_season(app, 2027) == following


@pytest.mark.release
def test_a_past_season_caught_up_after_adding_the_members_has_the_same_figures(app: Application) -> None:
    create_file(app)
    price_past_season(app)
    ids = {name: add_person(app, name, joined_on=OCTOBER) for name in (*NAMES, "Gil Nouveau")}
    assert read_season(app, 2026) == {}
    app.dues.enrol([ids["Fred Tardy"]], 2026, on=SEPTEMBER)
    following = read_season(app, 2027)

    enter_payments(app, ids["Anne Petit"])

    assert_figures_of_2026(app)
    assert read_season(app, 2027) == following


def test_adding_a_past_season_changes_nothing_else_and_is_undone(app: Application) -> None:
    create_file(app)
    add_person(app, "Anne Petit", joined_on=date(2020, 1, 1))
    running = app.dues.current_season()

    assert_undoable(app, lambda: price_past_season(app))

    assert list(app.dues.season_list().labels) == [2027, 2026]
    assert app.dues.current_season() == running
    assert read_season(app, 2026) == {}


def test_importing_a_past_list_asks_for_its_season_and_keeps_the_choices_for_the_next_season(app: Application) -> None:
    create_file(app)
    dora = add_person(app, "Dora Roux", joined_on=OCTOBER)
    price_past_season(app)
    source = app.imports.read_source(MEMBERS_LIST)
    assert list(member_imports.preview(app, source).season.choices) == [2026, 2027]

    import_members_list(app, MEMBERS_LIST, year=2026)

    assert quote_renewal(app, dora, 2028) == 130
    assert app.members.member(dora).memberships[0].joined_on == date(2026, 9, 1)


def test_a_summer_payment_of_a_newcomer_is_for_the_running_season(app: Application) -> None:
    create_file(app)
    anne = add_person(app, "Anne Petit", joined_on=OCTOBER)
    price_past_season(app)

    pay(app, anne, 130, date(2027, 7, 5))

    assert read_season(app, 2026) == {}
    assert read_season(app, 2027) == {"Anne Petit": ("Adulte", 130, 130)}


def test_an_old_line_that_names_a_member_does_not_enrol_her_relative_who_joined_later(app: Application) -> None:
    create_file(app)
    price_past_season(app)
    anne = add_person(app, "Anne Petit", joined_on=SEPTEMBER, season_year=2026)
    pay(app, anne, 120)
    app.dues.enrol([anne])
    add_person(app, "Mia Petit", joined_on=date(2027, 9, 5), housemate_id=anne)
    app.association.set_feature_enabled("bank", True)
    accept_first_proposals(app, *import_bank_lines(app, "20/07/2027;VIR ANNE PETIT COTISATION 2027-2028;;260,00"))

    accept_first_proposals(app, *import_bank_lines(app, "14/08/2027;VIR ANNE PETIT COTISATION 2026-2027;;45,00"))

    assert read_season(app, 2027) == {"Anne Petit": ("Adulte", 130, 130), "Mia Petit": ("Adulte", 130, 130)}
    assert set(read_season(app, 2026)) == {"Anne Petit"}


def test_a_households_past_payment_does_not_enrol_a_member_known_to_have_joined_later(app: Application) -> None:
    rate_id = create_file(app)["Foyer"]
    anne = add_person(app, "Anne Petit", joined_on=SEPTEMBER, category_id=rate_id)
    add_person(app, "Paul Petit", joined_on=OCTOBER, category_id=rate_id, housemate_id=anne)
    add_person(app, "Mia Petit", joined_on=date(2027, 9, 5), category_id=rate_id, housemate_id=anne)
    price_past_season(app)

    pay(app, anne, 150)

    assert set(read_season(app, 2026)) == {"Anne Petit", "Paul Petit"}


@pytest.mark.parametrize(
    ("is_locked", "applies", "asked", "owed"),
    [
        pytest.param(False, False, 120 + 125, 125, id="paid due is kept"),
        pytest.param(False, True, 125 + 125, 5 + 125, id="paid due is repriced"),
        pytest.param(True, True, 125 + 125, 120, id="locked report does not move"),
    ],
)
def test_changing_a_past_price_reprices_its_dues_but_not_the_following_season(
    app: Application, is_locked: bool, applies: bool, asked: int, owed: int
) -> None:
    create_file(app, SEPTEMBER, adult=120, jazz=200)
    pay(app, add_person(app, "Anne Petit"), 120)
    add_person(app, "Bea Noel")
    set_today(app, OCTOBER)
    app.dues.enrol()
    if is_locked:
        app.closing.lock(YEAR_END)
    running = app.dues.current_season()

    with answering(lambda _question: applies):
        price_past_season(app, adult=125, jazz=205)

    assert app.dues.season_totals(2026).asked == asked
    assert app.ledger.report(2026).owed == owed
    assert app.dues.current_season() == running
    assert app.dues.season_totals(2027).asked == 2 * 120


def test_a_past_seasons_rates_are_replaced_for_that_season_alone_unless_they_are_in_use(app: Application) -> None:
    create_file(app)
    add_person(app, "Anne Petit", joined_on=OCTOBER)
    price_past_season(app)
    running = app.dues.current_season()

    rates = (Rate(name="Unique", amount=Decimal(90)),)
    app.dues.start_season(
        StartSeason(year=2026, rates=rates, activities=(PricedActivity(name="Tango", amount=Decimal(50)),))
    )

    (past,) = app.dues.past_seasons()
    assert [price.name for price in (*past.rates, *past.activities)] == ["Unique", "Tango"]
    assert app.dues.current_season() == running

    # A rate that somebody has cannot be removed.
    add_person(app, "Bea Noel", joined_on=SEPTEMBER, season_year=2026, category_id=past.rates[0].category_id)
    with pytest.raises(UserError, match="Unique"):
        app.dues.start_season(StartSeason(year=2026, rates=running.rates))


def create_file_with_a_past_season(app: Application) -> None:
    create_file(app, SEPTEMBER, adult=120, jazz=200)
    add_person(app, "Anne Petit", joined_on=SEPTEMBER)
    set_today(app, OCTOBER)


def test_a_list_paid_last_season_asks_for_its_season_and_enrols_for_that_one_alone(app: Application) -> None:
    create_file_with_a_past_season(app)

    assert list(member_imports.preview(app, app.imports.read_source(MEMBERS_LIST)).season.choices) == [2026, 2027]

    import_members_list(app, MEMBERS_LIST, year=2026)
    assert read_season(app, 2026)["Dora Roux"] == ("Enfant + Jazz", 280, 280)
    assert read_season(app, 2027) == {}


def test_a_list_paid_in_a_season_that_the_file_lacks_asks_for_its_season(app: Application) -> None:
    create_file(app)

    assert list(member_imports.preview(app, app.imports.read_source(MEMBERS_LIST)).season.choices) == [2026, 2027]


def test_a_current_list_with_one_old_payment_asks_for_no_season(app: Application) -> None:
    create_file_with_a_past_season(app)
    content = MEMBERS_LIST + b"Noel;Bea;Adulte;;120;14/09/2027\nOzan;Cyril;Adulte;;120;15/09/2027\n"

    assert member_imports.preview(app, app.imports.read_source(content)).season.choices == {}
