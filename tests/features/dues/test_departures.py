"""Test what becomes of the unpaid dues and of the enrolments of those who leave."""

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.queries.due_shares import load_due_shares
from secretariat.features.members.commands import ChangeState, Readmit
from secretariat.features.members.queries.season_members import load_members_on, load_season_members
from secretariat.features.members.rules.members import State
from tests.helpers.departures import record_departure
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.services.dues_letters_sample import create_debtors

JANUARY = date(2027, 1, 15)
JULY = date(2027, 7, 15)


@pytest.fixture
def club(app: Application) -> RenewingClub:
    return RenewingClub(app)


@pytest.mark.parametrize("left_on", [JANUARY, None, JULY], ids=["late", "today", "planned"])
@pytest.mark.parametrize(("writes_off", "balance"), [(False, 40), (True, 0)])
def test_a_departure_asks_about_the_debt_and_keeps_the_enrolment(
    app: Application, club: RenewingClub, left_on: date | None, writes_off: bool, balance: int
) -> None:
    questions = record_departure(app, club.paul, club.anne, writes_off=writes_off, on=left_on)
    club.go_to(date(2027, 8, 1))
    app.members.apply_scheduled_states()

    assert questions == ["Paul Fabre : 40,00 € pour 2026-2027"]
    assert club.balances(club.paul) == {2026: balance}
    with app.store.read() as unit:
        paul = load_members_on(unit.session, date(2026, 12, 1))[club.paul]  # before any of the departures
    assert paul.is_member
    assert paul.is_enrolled


@pytest.mark.both_databases
def test_a_departure_entered_seasons_later_counts_from_its_own_day(app: Application, club: RenewingClub) -> None:
    club.open_next_season()
    app.dues.enrol([club.paul], 2027)
    club.go_to(date(2028, 10, 10))

    record_departure(app, club.paul, writes_off=True, on=JULY)

    assert club.balances(club.paul) == {2026: 0}
    assert [app.dues.member_dues(club.paul, day)[0].balance for day in (JANUARY, JULY)] == [40, 0]
    with app.store.read() as unit:
        assert not load_season_members(unit.session, 2027)[club.paul].is_enrolled


def test_the_highlighted_answers_cancel_only_the_dues_of_a_year_that_starts_after_the_departure(
    app: Application,
) -> None:
    party_id = create_debtors(app)["Horizon"]

    with answering(lambda question: question.highlights_alternative):
        app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=date(2026, 12, 15)))

    assert {due.year: due.balance for due in app.dues.member_dues(party_id)} == {2026: 600, 2027: 0}


def test_the_dues_of_a_year_that_starts_after_the_departure_can_be_kept(app: Application) -> None:
    party_id = create_debtors(app)["Horizon"]

    questions = record_departure(app, party_id, writes_off=False, on=date(2026, 12, 15))

    assert questions == ["Horizon & Fils : 600,00 € pour 2026", "Horizon & Fils : 600,00 € pour 2027"]
    assert {due.year: due.balance for due in app.dues.member_dues(party_id)} == {2026: 600, 2027: 600}


def test_a_write_off_keeps_what_was_paid(app: Application, club: RenewingClub) -> None:
    app.dues.record_payment(RecordPayment(party_id=club.paul, paid_on=app.today, amount=Decimal(30)))
    record_departure(app, club.paul, writes_off=True)
    assert [(due.called, due.paid) for due in app.dues.member_dues(club.paul)] == [(30, 30)]


def test_only_the_leavers_activities_come_off_a_household_due(app: Application, club: RenewingClub) -> None:
    club.open_next_season()
    app.dues.enrol([club.michel, club.annie], 2027)
    club.go_to(date(2028, 1, 15))

    assert record_departure(app, club.annie, writes_off=True) == ["Annie Duval : 150,00 € pour 2027-2028"]

    due = app.dues.member_dues(club.michel)[0]
    with app.store.read() as unit:
        assert [share.amount for share in load_due_shares(unit.session, [due.id])[due.id]] == [65, 0]


def test_a_member_readmitted_in_the_same_season_can_owe_it_again(app: Application, club: RenewingClub) -> None:
    record_departure(app, club.paul, writes_off=True, on=JANUARY)
    with answering(lambda question: question.highlights_alternative and "40,00" in question.alternative):
        app.members.readmit(
            Readmit(party_id=club.paul, category_id=app.members.categories()[0].id, joined_on=app.today)
        )
    assert club.balances(club.paul) == {2026: 40}


def test_cancelling_a_planned_departure_can_restore_the_debt(app: Application, club: RenewingClub) -> None:
    record_departure(app, club.paul, writes_off=True, on=JULY)
    with answering(lambda question: question.highlights_alternative):
        app.members.change_state(ChangeState(party_id=club.paul, state=State.ACTIVE, since=app.today))
    assert club.balances(club.paul) == {2026: 40}
