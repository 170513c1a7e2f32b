"""Test what becomes of the unpaid dues and of the enrolments of those who leave."""

from datetime import date
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.db.change_feed import Changes
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.queries.due_shares import load_due_shares
from secretariat.features.ledger.queries.allocations import load_credits
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.commands import ChangeState, CorrectDeparture, Readmit
from secretariat.features.members.queries.season_members import load_members_on, load_season_members
from secretariat.features.members.rules.errors import WrongStateError
from secretariat.features.members.rules.members import State
from tests.helpers.departures import record_departure
from tests.helpers.families import add_person
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.services.dues_letters_sample import create_debtors
from tests.helpers.tables import assert_undoable

JANUARY = date(2027, 1, 15)
JULY = date(2027, 7, 15)
OCTOBER = date(2027, 10, 15)
HELD_CHEQUE = {"method": PaymentMethod.CHEQUE, "deposit_from": date(2027, 12, 1)}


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


def correct_departure(app: Application, party_id: int, left_on: date | None) -> None:
    """Correct a departure, taking the highlighted answers."""
    with answering(lambda question: question.highlights_alternative):
        app.members.correct_departure(CorrectDeparture(party_id=party_id, left_on=left_on))


def read_figures(app: Application, party_id: int) -> list[object]:
    """Return a member's membership, with the lists and accounts of both seasons."""
    figures: list[object] = [[(row.state, row.left_on, row.states) for row in app.members.member(party_id).memberships]]
    for year in (2026, 2027):
        figures += [app.dues.season_totals(year), app.ledger.report(year)]
    with app.store.read() as unit:
        return [*figures, load_members_on(unit.session, JULY)]


@pytest.mark.both_databases
@pytest.mark.parametrize("left_on", [JANUARY, date(2027, 9, 20)], ids=["same year", "written off as a loss"])
@pytest.mark.parametrize("person", ["paul", "annie"])
def test_a_removed_departure_leaves_the_figures_as_without_it(
    app: Application, club: RenewingClub, left_on: date, person: str
) -> None:
    party_id = getattr(club, person)
    club.go_to(date(2027, 11, 10))
    before = read_figures(app, party_id)
    record_departure(app, party_id, writes_off=True, on=left_on)

    correct_departure(app, party_id, None)

    assert read_figures(app, party_id) == before


@pytest.mark.parametrize("right_on", [date(2026, 11, 2), date(2027, 9, 20), date(2027, 12, 31)])
def test_a_moved_departure_gives_the_figures_of_one_recorded_on_the_right_date(
    app: Application, club: RenewingClub, right_on: date
) -> None:
    club.go_to(date(2027, 11, 10))
    record_departure(app, club.paul, writes_off=True, on=right_on)
    expected = read_figures(app, club.paul)
    app.undo()
    record_departure(app, club.paul, writes_off=True, on=JANUARY)

    with answering(lambda _question: True):
        app.members.correct_departure(CorrectDeparture(party_id=club.paul, left_on=right_on))

    assert read_figures(app, club.paul) == expected


def test_a_payment_received_after_a_wrong_departure_pays_the_restored_due(app: Application, club: RenewingClub) -> None:
    record_departure(app, club.paul, writes_off=True, on=JANUARY)
    app.dues.record_payment(RecordPayment(party_id=club.paul, paid_on=app.today, amount=Decimal(40), keep_credit=True))

    assert_undoable(app, lambda: correct_departure(app, club.paul, None))

    assert [(due.called, due.paid) for due in app.dues.member_dues(club.paul)] == [(40, 40)]


def test_a_removed_departure_leaves_locked_accounts_alone(app: Application, club: RenewingClub) -> None:
    record_departure(app, club.paul, writes_off=True, on=JANUARY)
    club.go_to(date(2027, 11, 10))
    app.closing.lock(date(2027, 8, 31))

    correct_departure(app, club.paul, None)

    assert app.ledger.report(2026).owed == 0
    assert club.balances(club.paul) == {2026: 40}


def test_a_removed_departure_names_the_season_whose_enrolment_it_ended(app: Application, club: RenewingClub) -> None:
    club.open_next_season()
    app.dues.enrol([club.anne], 2027)
    record_departure(app, club.anne, writes_off=False)
    seen: list[Changes] = []
    app.store.changes.subscribe(seen.append)

    correct_departure(app, club.anne, None)

    assert "Anne Royer n’a pas de cotisation pour 2027-2028" in " ".join(seen[0].notices)


def test_a_departure_cannot_be_moved_before_the_membership(app: Application, club: RenewingClub) -> None:
    party_id = add_person(app, "Lise Marin", joined_on=date(2026, 9, 10))
    record_departure(app, party_id, writes_off=False)
    with pytest.raises(WrongStateError, match="10/09/2026"):
        correct_departure(app, party_id, date(2019, 1, 1))


def test_a_debt_can_be_given_up_for_a_departure_older_than_the_record(app: Application, club: RenewingClub) -> None:
    record_departure(app, club.paul, writes_off=True, on=date(2026, 9, 5))
    assert club.balances(club.paul) == {2026: 0}


def test_a_member_who_has_not_left_has_no_departure_to_correct(app: Application, club: RenewingClub) -> None:
    with pytest.raises(WrongStateError):
        correct_departure(app, club.anne, None)


def renew_and_pay(app: Application, club: RenewingClub, party_ids: list[int], amount: int, **details: Any) -> None:
    """Enrol members for 2027-2028 in June, let the first one pay, and go to November."""
    club.open_next_season()
    app.dues.enrol(party_ids, 2027)
    payment = RecordPayment(party_id=party_ids[0], paid_on=app.today, amount=Decimal(amount), year=2027, **details)
    app.dues.record_payment(payment)
    club.go_to(date(2027, 11, 10))


def read_latest_due(app: Application, party_id: int) -> tuple[Decimal, Decimal, Decimal]:
    """Return the amount of a member's latest due, what is paid or held for it, and her advance with held surpluses."""
    due = app.dues.member_dues(party_id)[0]
    with app.store.read() as unit:
        credits = load_credits(unit.session, [party_id], with_held=True).get(party_id, [])
    return due.called, due.paid + due.held, sum((credit.amount for credit in credits), Decimal(0))


@pytest.mark.parametrize("paid", [15, 40])
@pytest.mark.parametrize("gives_up", [True, False])
def test_a_due_for_after_the_departure_is_given_up_whole_and_its_payment_becomes_an_advance(
    app: Application, club: RenewingClub, paid: int, gives_up: bool
) -> None:
    renew_and_pay(app, club, [club.anne], paid)

    (question,) = record_departure(app, club.anne, writes_off=gives_up, on=JULY)

    assert question.startswith(f"Anne Royer : 40,00 € pour 2027-2028, dont {paid},00 € déjà payés")
    assert "avance" in question
    assert read_latest_due(app, club.anne) == ((0, 0, paid) if gives_up else (40, paid, 0))


def test_a_payment_made_after_a_departure_entered_late_becomes_an_advance(app: Application, club: RenewingClub) -> None:
    renew_and_pay(app, club, [club.anne], 15)
    app.dues.record_payment(RecordPayment(party_id=club.anne, paid_on=OCTOBER, amount=Decimal(25)))

    assert_undoable(app, lambda: record_departure(app, club.anne, writes_off=True, on=JULY))

    assert read_latest_due(app, club.anne) == (0, 0, 40)


def test_a_cheque_held_for_after_the_departure_is_named_and_freed(app: Application, club: RenewingClub) -> None:
    renew_and_pay(app, club, [club.anne], 40, **HELD_CHEQUE)

    (question,) = record_departure(app, club.anne, writes_off=True, on=JULY)

    assert question == "Anne Royer : 40,00 € pour 2027-2028, dont 40,00 € en chèques à encaisser"
    assert read_latest_due(app, club.anne) == (0, 0, 40)


@pytest.mark.parametrize(("paid", "advance"), [(50, 0), (100, 35), (215, 150)])
def test_a_payment_for_after_the_departure_goes_first_to_the_family_that_stays(
    app: Application, club: RenewingClub, paid: int, advance: int
) -> None:
    renew_and_pay(app, club, [club.michel, club.annie], paid)

    (question,) = record_departure(app, club.annie, writes_off=True, on=JULY)

    assert question.startswith("Annie Duval : 150,00 € pour 2027-2028")
    assert (f"dont {advance},00 € déjà payés" in question) == bool(advance)
    assert read_latest_due(app, club.michel) == (65, paid - advance, advance)


def test_a_family_due_stays_owed_by_a_member_who_left_during_its_season(app: Application, club: RenewingClub) -> None:
    renew_and_pay(app, club, [club.michel, club.annie], 215)
    record_departure(app, club.michel, writes_off=True, on=OCTOBER)

    record_departure(app, club.annie, writes_off=True, on=JULY)

    assert read_latest_due(app, club.michel) == (65, 65, 150)


def test_giving_up_a_paid_due_of_a_locked_year_changes_only_the_open_one(app: Application, club: RenewingClub) -> None:
    renew_and_pay(app, club, [club.anne], 40)
    club.go_to(date(2028, 10, 10))
    app.closing.lock(date(2028, 8, 31))
    before = [app.ledger.report(year) for year in (2026, 2027)]

    record_departure(app, club.anne, writes_off=True, on=JULY)

    assert [app.ledger.report(year) for year in (2026, 2027)] == before
    assert read_latest_due(app, club.anne) == (0, 0, 40)


@pytest.mark.release
@pytest.mark.parametrize("details", [{}, HELD_CHEQUE], ids=["transfer", "held cheque"])
@pytest.mark.parametrize("right_on", [None, date(2027, 8, 20), OCTOBER], ids=["never", "before", "during"])
def test_correcting_a_departure_before_a_partly_paid_season_equals_recording_it_right(
    app: Application, club: RenewingClub, right_on: date | None, details: dict[str, Any]
) -> None:
    renew_and_pay(app, club, [club.anne], 15, **details)
    if right_on:
        record_departure(app, club.anne, writes_off=True, on=right_on)
    expected = read_figures(app, club.anne), read_latest_due(app, club.anne)
    if right_on:
        app.undo()
    record_departure(app, club.anne, writes_off=True, on=JULY)
    seen: list[Changes] = []
    app.store.changes.subscribe(seen.append)

    with answering(lambda _question: True):
        app.members.correct_departure(CorrectDeparture(party_id=club.anne, left_on=right_on))

    assert (read_figures(app, club.anne), read_latest_due(app, club.anne)) == expected
    if right_on:
        notices = [notice for notice in seen[0].notices if "15,00" in notice]
        assert all("dépassent" in notice or "dans les comptes de 2026-2027" in notice for notice in notices)


def test_a_second_departure_does_not_ask_about_a_paid_season_that_began_before_it(
    app: Application, club: RenewingClub
) -> None:
    renew_and_pay(app, club, [club.anne], 40)
    record_departure(app, club.anne, writes_off=False, on=JULY)
    app.members.readmit(Readmit(party_id=club.anne, category_id=app.members.categories()[0].id, joined_on=OCTOBER))

    assert record_departure(app, club.anne, writes_off=True) == []
