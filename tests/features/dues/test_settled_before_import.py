"""Test the totals of an import, and the dues that were settled before it."""

from dataclasses import replace
from datetime import UTC, datetime
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.members.queries.membership_cards import load_default_card_ids
from secretariat.features.merge.commands import MergeRecords
from secretariat.pdf.letter_to_email import render_letter_text
from tests.helpers.families import add_person
from tests.helpers.services.marked_club import MEMBERS_LIST, OCTOBER, MarkedClub
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_members_list, import_members_list

pytestmark = pytest.mark.release


@pytest.fixture
def club(app: Application, tmp_path: Path) -> MarkedClub:
    return MarkedClub(app, tmp_path)


@pytest.mark.both_databases
def test_settled_members_are_enrolled_and_up_to_date_all_season(club: MarkedClub) -> None:
    app = club.app
    alice = club.find("Alice")
    assert [debt.amount for debt in club.report.debts] == [80 + 150, 80, 80]
    assert ["Réglé avant" in line.summary for line in club.report.lines] == [True, False, True]
    assert alice.is_enrolled
    assert alice.rate == "Adulte + Piano"
    for day in (OCTOBER, app.today):
        status = app.dues.dues_status(alice.id, day)
        assert status.standing == DuesStatus.UP_TO_DATE
        assert status.is_up_to_date

    assert [row.name for row in app.dues_letters.prepare_reminders().addressees] == ["Bruno Blanc"]
    with app.store.read() as unit:
        assert alice.id in load_default_card_ids(unit.session, app.today)


def test_settled_dues_give_no_income_and_no_certificate(club: MarkedClub) -> None:
    report = club.app.ledger.report(2026)
    assert report.owed == 80
    assert sum(category.amount for category in report.categories) == 0
    assert not club.app.dues.payments()
    assert not club.app.dues_letters.prepare_certificates(2026).addressees
    with pytest.raises(UserError, match="pas de paiement à attester"):
        club.app.dues_letters.prepare_certificates(2026, [club.find("Alice").id])


def test_a_settled_member_owes_only_an_activity_added_later_and_nothing_once_it_is_removed(club: MarkedClub) -> None:
    club.edit("Alice", added_ids=club.yoga)
    assert club.read_money("Alice") == (0, 30, 0)
    club.app.store.clock = FixedClock(datetime(2027, 2, 2, 10, tzinfo=UTC))
    letters = club.app.dues_letters.prepare_reminders([club.find("Alice").id])
    assert "Déjà réglé" in render_letter_text(letters.build_letter(letters.addressees[0], by_email=True))

    club.edit("Alice", removed_ids=club.yoga)
    assert club.read_money("Alice") == (0, 0, 0)


def test_a_lower_rate_gives_a_settled_member_no_credit_and_applies_when_her_due_is_reopened(club: MarkedClub) -> None:
    club.edit("Carla", category_id=club.rate_ids["Jeune"])
    assert club.read_money("Carla") == (0, 0, 0)

    club.set_settled("Carla", is_settled=False)
    assert club.read_money("Carla") == (0, 50, 0)


def test_a_higher_price_spares_settled_dues_and_renewal_asks_it_in_full(club: MarkedClub) -> None:
    club.app.dues.save_rates([replace(rate, amount=Decimal(90)) for rate in club.app.dues.rates()])
    assert (club.find("Alice").owed, club.find("Bruno").owed) == (0, 90)

    club.app.store.clock = FixedClock(datetime(2027, 9, 10, 10, tzinfo=UTC))
    assert (club.find("Alice").expected, club.find("Alice").earlier) == (90 + 150, 0)


def test_marking_or_unmarking_a_due_as_settled_applies_to_the_whole_season(club: MarkedClub) -> None:
    club.set_settled("Bruno", is_settled=True)
    club.set_settled("Carla", is_settled=False)
    assert [(due.name, due.balance) for due in club.app.dues.debts(OCTOBER)] == [("Carla Costa", 80)]


def test_reopening_keeps_the_payment_entered_meanwhile(club: MarkedClub) -> None:
    club.pay(club.find("Carla").id, 30)
    club.set_settled("Carla", is_settled=False)
    assert club.read_money("Carla") == (30, 50, 0)


def test_importing_the_list_again_does_not_change_who_owes(club: MarkedClub) -> None:
    assert not club.import_list(MEMBERS_LIST, owing=frozenset()).debts
    assert club.app.dues.season_totals().owed == 80


def test_a_later_list_of_payments_replaces_the_settlement(club: MarkedClub) -> None:
    report = club.import_list("Nom;Prénom;Montant payé\nAubert;Alice;230\nCosta;Carla;40\n")
    assert club.read_money("Alice") == (230, 0, 0)
    assert club.read_money("Carla") == (40, 0, 0)
    assert (club.read_mark("Alice"), club.read_mark("Carla")) == (0, 40)
    assert [change.before for change in report.lines[0].differences] == ["Réglé avant l’import"]
    assert report.warnings == 0
    assert report.debts == ()


def test_a_later_online_order_replaces_the_settlement(club: MarkedClub) -> None:
    order = SampleOrder(9001, OCTOBER, "Carla Costa", [OrderedMember("Carla Costa", "Adulte", 80)])
    import_members_list(club.app, build_members_list(order))
    assert club.read_money("Carla") == (80, 0, 0)


def test_merging_a_settled_member_into_a_duplicate_leaves_neither_debt_nor_credit(club: MarkedClub) -> None:
    carla = club.find("Carla").id
    duplicate = add_person(club.app, "Carla Kosta")

    club.app.merge.merge(MergeRecords(kept_id=duplicate, absorbed_id=carla))
    assert club.read_money("Carla") == (0, 0, 0)


def test_merging_a_duplicate_into_a_settled_member_leaves_neither_debt_nor_credit(club: MarkedClub) -> None:
    carla = club.find("Carla").id
    duplicate = add_person(club.app, "Carla Kosta")

    club.app.merge.merge(MergeRecords(kept_id=carla, absorbed_id=duplicate))
    assert club.read_money("Carla") == (0, 0, 0)


def test_merging_a_duplicate_who_paid_into_a_settled_member_keeps_only_the_payment(club: MarkedClub) -> None:
    carla = club.find("Carla").id
    duplicate = add_person(club.app, "Carla Kosta")
    club.pay(duplicate, 30)

    club.app.merge.merge(MergeRecords(kept_id=carla, absorbed_id=duplicate))
    assert club.read_money("Carla") == (30, 0, 0)


@pytest.mark.parametrize("title", ["Montant dû", "Prix", "Total à payer"])
def test_a_list_of_amounts_due_asks_who_still_owes(club: MarkedClub, title: str) -> None:
    text = f"Nom;Prénom;Tarif;{title}\nDumas;Denis;Adulte;70\nFaure;Fanny;Jeune;50\n"
    assert [debt.amount for debt in club.import_list(text, owing=frozenset()).debts] == [70, 50]
    assert club.read_money("Denis") == (0, 0, 0)


def test_a_later_list_warns_of_a_settled_member_marked_unpaid_and_accepts_one_marked_paid(club: MarkedClub) -> None:
    report = club.import_list("Nom;Prénom;Payé\nAubert;Alice;oui\nCosta;Carla;non\n")
    assert ["Remettre à payer" in "".join(line.warnings) for line in report.lines] == [False, True]
    assert not report.notes


@pytest.mark.parametrize("amount", [40, 80])
def test_a_list_that_replaced_a_mark_adds_nothing_when_imported_again(club: MarkedClub, amount: int) -> None:
    for _round in range(2):
        assert club.import_list(f"Nom;Prénom;Montant payé\nCosta;Carla;{amount}\n").warnings == 0
        assert (club.read_money("Carla"), club.read_mark("Carla")) == ((amount, 0, 0), 80 - amount)


def test_a_list_that_only_says_paid_leaves_what_a_payment_left_of_a_mark(club: MarkedClub) -> None:
    club.pay(club.find("Carla").id, 30)
    assert club.import_list("Nom;Prénom;Payé\nCosta;Carla;oui\n").warnings == 0
    assert (club.read_money("Carla"), club.read_mark("Carla")) == ((30, 0, 0), 50)


def test_a_later_payment_of_a_supplement_keeps_the_settlement(club: MarkedClub) -> None:
    club.edit("Alice", added_ids=club.yoga)
    club.import_list("Nom;Prénom;Montant payé\nAubert;Alice;30\n")
    assert club.read_money("Alice") == (30, 0, 0)


def test_merging_with_a_dearer_duplicate_keeps_the_settled_due(club: MarkedClub) -> None:
    club.import_list("Nom;Prénom;Tarif\nDumas;Denis;Jeune\n", owing=frozenset())
    club.app.merge.merge(MergeRecords(kept_id=club.find("Bruno").id, absorbed_id=club.find("Denis").id))
    assert [(row.owed, row.credit) for row in club.app.dues.season_list().rows] == [(0, 0)] * 3
