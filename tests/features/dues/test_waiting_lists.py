"""Test full classes: who is asked about, who waits and owes nothing, and what ends a wait."""

from dataclasses import replace
from datetime import date
from decimal import Decimal
from itertools import permutations
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError, ValidationError
from secretariat.features.bank.service import BankService
from secretariat.features.classes.routes import EnrolWaitingPupilRoute
from secretariat.features.classes.service import ClassService
from secretariat.features.dues.commands import RecordPayment, SaveEnrolment
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.queries.assembly_members import load_assembly_members
from secretariat.features.members.rules.members import State
from secretariat.features.merge.commands import MergeRecords
from secretariat.hookspecs.dashboard import TodoItem
from secretariat.importing.payment_questions import PaymentAnswers
from tests.helpers import member_imports
from tests.helpers.cli.runner import Run
from tests.helpers.cli.scales import run_json
from tests.helpers.dance_club import DanceClub
from tests.helpers.dashboard import load_todos
from tests.helpers.enrolments import load_enrolment, set_prorata
from tests.helpers.full_class import FullClub, choosing
from tests.helpers.services.online_orders import (
    OrderedMember,
    SampleOrder,
    build_members_list,
    build_payments_list,
    import_members_list,
)


@pytest.fixture
def club(app: Application) -> FullClub:
    return FullClub(app)


def list_place_todos(app: Application) -> list[TodoItem]:
    return [item for item in load_todos(app) if isinstance(item.route, EnrolWaitingPupilRoute)]


def list_activity_ids(app: Application, party_id: int, year: int = 2026) -> set[int] | None:
    enrolment = load_enrolment(app, party_id, year)
    return None if enrolment is None else set(enrolment.activities)


def assert_is_paid_up_pupil(club: FullClub, party_id: int) -> None:
    """Assert that somebody is a member, has her place in Jazz, and has paid for it once."""
    app = club.app
    assert app.members.member(party_id).membership.state is State.ACTIVE
    assert list_activity_ids(app, party_id) == {club.jazz}
    assert not club.list_waiting()
    assert [(due.called, due.balance) for due in app.dues.member_dues(party_id)] == [(320, 0)]
    assert sorted(payment.amount for payment in app.dues.payments()) == [320, 370]  # hers and Bea's


@pytest.mark.both_databases
def test_a_newcomer_who_only_waits_is_no_member_and_owes_nothing(app: Application, club: FullClub) -> None:
    app.dues.save_activities([replace(item, is_supplement=item.name == "Licence") for item in app.dues.activities()])
    lea = club.add("Léa Roy", club.jazz, club.licence)

    assert club.list_waiting() == ["Léa Roy"]
    assert "Léa Roy est n°\u00a01 sur la liste d’attente" in club.notices[-1]
    assert list_activity_ids(app, lea) is None
    assert not club.asked(lea)
    assert [row.id for row in app.dues.season_list().rows] == [club.bea]
    assert app.annual_report.report(2026).value("members") == 1
    assert [card.party_id for card in app.cards.draft().cards] == [club.bea]
    today = app.today
    with app.store.read() as unit:
        assert load_assembly_members(unit.session, today, with_candidates=True).keys() == {club.bea}


def test_somebody_taken_anyway_is_enrolled_and_the_class_is_said_to_be_over(app: Application, club: FullClub) -> None:
    lea = club.add("Léa Roy", waits=False)

    assert club.asked(lea) == {2026: 320}
    assert not club.list_waiting()
    assert "2 inscrits pour 1 place" in club.notices[-1]


def test_nothing_is_asked_or_said_for_the_last_place(club: FullClub) -> None:
    club.set_capacity(2)

    assert club.asked(club.add("Léa Roy")) == {2026: 320}
    assert not club.notices


def test_a_newcomer_is_enrolled_for_her_other_class_only(app: Application, club: FullClub) -> None:
    lea = club.add("Léa Roy", club.jazz, club.eveil)

    assert club.asked(lea) == {2026: 220}
    assert club.list_waiting() == ["Léa Roy"]


def test_a_typed_total_is_refused_for_somebody_who_waits(club: FullClub) -> None:
    with pytest.raises(ValidationError):
        club.add("Léa Roy", amount=Decimal(250))


def test_a_pupil_who_waits_to_change_class_keeps_her_place(app: Application, club: FullClub) -> None:
    lea = club.add("Léa Roy", club.eveil)
    edit = EnrolmentEdit(added_ids=frozenset({club.jazz}), removed_ids=frozenset({club.eveil}))

    with choosing(waits=True):
        app.dues.save_enrolment(SaveEnrolment(party_ids=(lea,), year=2026, edit=edit, seen_amount=Decimal(320)))

    assert list_activity_ids(app, lea) == {club.eveil}
    assert club.asked(lea) == {2026: 220}
    assert club.list_waiting() == ["Léa Roy"]


@pytest.mark.release
@pytest.mark.both_databases
def test_home_names_the_first_who_waits_until_she_is_enrolled(app: Application, club: FullClub) -> None:
    set_prorata(app, Prorata.MONTH)
    zoe = club.add("Zoé Vial")
    club.add("Anne Abel")
    assert not list_place_todos(app)

    club.go_to(date(2027, 3, 10))
    app.members.change_state(ChangeState(party_id=club.bea, state=State.RESIGNED, since=app.today))
    (todo,) = list_place_todos(app)
    assert "Zoé Vial" in todo.title
    assert todo.route == EnrolWaitingPupilRoute(club.jazz, 2026, party_id=zoe)

    app.dues.save_enrolment(SaveEnrolment(party_ids=(zoe,), year=2026))
    assert club.list_waiting() == ["Anne Abel"]
    assert not list_place_todos(app)
    assert app.members.member(zoe).membership.joined_on == app.today
    asked = club.asked(zoe)

    app.undo()
    assert club.list_waiting() == ["Zoé Vial", "Anne Abel"]
    assert asked == club.asked(club.add("Eve Sol"))


def test_a_family_takes_the_free_place_and_its_other_child_waits(app: Application, club: FullClub) -> None:
    tom = club.add("Tom Noel", waits=False, housemate_id=club.bea)
    club.add("Léa Roy", waits=False)
    club.open_next_season()

    with choosing(waits=True) as asked:
        app.dues.save_enrolment(SaveEnrolment(party_ids=(club.bea, tom), year=2027, is_renewal=True))

    (question,) = asked
    assert "1 inscrit pour 1 place · 1 ancien élève à renouveler" in question.text
    assert list_activity_ids(app, club.bea, 2027) == {club.jazz, club.licence}
    assert list_activity_ids(app, tom, 2027) is None
    assert list_activity_ids(app, tom) == {club.jazz}
    assert club.list_waiting(2027) == ["Tom Noel"]


def test_a_former_pupil_who_waits_is_left_out_of_renewals_and_their_letters(app: Application, club: FullClub) -> None:
    lea = club.add("Léa Roy", waits=False)
    eve = club.add("Eve Sol", waits=False)
    club.open_next_season()
    app.dues.enrol([club.bea], 2027)
    with choosing(waits=True):
        app.dues.save_enrolment(SaveEnrolment(party_ids=(lea,), year=2027, is_renewal=True))

    letters = app.dues_letters.prepare_renewals(2027)

    assert [addressee.party_id for addressee in letters.addressees if not addressee.exclusion_reason] == [eve]
    assert app.service(ClassService).classes(2027).rows[1].to_renew.keys() == {eve}
    assert app.dues.enrol(year=2027).party_ids == {eve}


@pytest.mark.parametrize("path", ["form", "command", "payment"])
def test_renewing_several_families_asks_nothing_and_says_that_the_class_is_over(
    app: Application, club: FullClub, path: str
) -> None:
    party_ids = (club.bea, club.add("Léa Roy", waits=False))
    club.open_next_season()
    club.go_to(date(2027, 9, 5))
    club.notices.clear()

    with choosing(waits=True) as asked:
        if path == "form":
            app.dues.save_enrolment(SaveEnrolment(party_ids=party_ids, year=2027, is_renewal=True))
        elif path == "command":
            app.dues.enrol(party_ids)
        else:
            app.dues.mark_paid(party_ids, PaymentMethod.CASH, app.today)

    assert not asked
    assert any("2 inscrits pour 1 place" in notice for notice in club.notices)


def test_a_newcomer_waits_for_the_next_season_and_joins_with_it(app: Application, club: FullClub) -> None:
    club.open_next_season()
    app.dues.enrol([club.bea], 2027)
    lea = club.add("Léa Roy", year=2027)
    assert club.list_waiting(2027) == ["Léa Roy"]

    app.dues.enrol([lea], 2027)

    assert club.asked(lea) == {2027: 320}
    assert app.members.member(lea).membership.joined_on == date(2027, 9, 1)
    assert not club.list_waiting(2027)


def test_a_list_of_the_season_enrols_somebody_who_waited(app: Application, club: FullClub, tmp_path: Path) -> None:
    lea = club.add("Léa Roy")
    file = tmp_path / "saison.csv"
    file.write_text("Nom;Prénom;Tarif;Activités;Montant payé\nRoy;Léa;Foyer;Jazz;320\n", encoding="utf-8")

    report = member_imports.import_file(app, file)

    assert not report.lines[0].warnings
    (due,) = app.dues.member_dues(lea)
    assert (due.called, due.balance) == (320, 0)
    assert list_activity_ids(app, lea) == {club.jazz}
    assert not club.list_waiting()
    assert any("2 inscrits pour 1 place" in notice for notice in club.notices)


def test_a_payment_by_somebody_who_only_waits_is_kept_until_she_is_enrolled(app: Application, club: FullClub) -> None:
    lea = club.add("Léa Roy")

    payment = RecordPayment(party_id=lea, paid_on=app.today, amount=Decimal(320))
    with pytest.raises(UserError, match="avance"):
        app.dues.record_payment(payment)
    app.dues.record_payment(replace(payment, keep_credit=True))

    assert app.members.member(lea).membership.state is State.WAITING
    assert not club.asked(lea)
    assert club.list_waiting() == ["Léa Roy"]

    app.dues.enrol([lea])
    assert_is_paid_up_pupil(club, lea)


@pytest.mark.parametrize("files", list(permutations(("members", "payments"))), ids="-".join)
def test_an_online_order_enrols_somebody_who_only_waited(
    app: Application, club: FullClub, files: tuple[str, ...]
) -> None:
    lea = club.add("Léa Roy")
    order = SampleOrder(9001, app.today, "Léa Roy", [OrderedMember("Léa Roy", "Foyer", 20, {"Jazz": 300})])

    for name in files:
        if name == "members":
            import_members_list(app, build_members_list(order))
        else:
            app.service(BankService).import_file(build_payments_list(order), payments=PaymentAnswers())

    assert_is_paid_up_pupil(club, lea)


def test_an_exported_list_leaves_her_waiting(app: Application, club: FullClub, tmp_path: Path) -> None:
    lea = club.add("Léa Roy")
    app.overview.export_members(tmp_path / "liste.xlsx")

    member_imports.import_file(app, tmp_path / "liste.xlsx")

    assert not club.asked(lea)
    assert club.list_waiting() == ["Léa Roy"]


def test_a_member_is_put_on_a_list_and_taken_off_it(app: Application) -> None:
    club = DanceClub(app)
    with pytest.raises(UserError, match="déjà"):
        app.dues.add_to_waiting_list(club.bea, club.jazz)

    app.dues.add_to_waiting_list(club.bea, club.eveil)
    (row,) = app.dues.waiting_pupils()
    app.dues.remove_from_waiting_list(row.id)

    assert not app.dues.waiting_pupils()
    assert not app.members.member(club.bea).is_archived
    assert club.asked() == {2026: 370}


def test_a_newcomer_taken_off_her_only_list_is_archived(app: Application, club: FullClub) -> None:
    lea = club.add("Léa Roy")
    club.add("Eve Sol")

    app.dues.remove_from_waiting_list(app.dues.waiting_pupils()[0].id)
    assert [(row.name, row.rank) for row in app.dues.waiting_pupils()] == [("Eve Sol", 1)]
    assert app.members.member(lea).is_archived

    app.undo()
    assert club.list_waiting() == ["Léa Roy", "Eve Sol"]


def test_merged_records_keep_the_better_turn_or_the_place(app: Application, club: FullClub) -> None:
    first = club.add("Léa Roy")
    club.add("Eve Sol")
    second = club.add("Léa Roy")
    twin = club.add("Bea Noel")

    app.merge.merge(MergeRecords(kept_id=second, absorbed_id=first))
    app.merge.merge(MergeRecords(kept_id=twin, absorbed_id=club.bea))

    assert club.list_waiting() == ["Léa Roy", "Eve Sol"]
    assert club.asked(twin) == {2026: 370}


def test_deleting_or_erasing_somebody_takes_her_off_the_list(app: Application, club: FullClub) -> None:
    lea = club.add("Léa Roy")
    eve = club.add("Eve Sol")

    app.members.delete_members([lea])
    app.privacy.anonymise([eve])

    assert not club.list_waiting()


def test_somebody_who_waits_again_keeps_her_turn(app: Application, club: FullClub) -> None:
    lea = club.add("Léa Roy")
    club.add("Eve Sol")
    club.go_to(date(2027, 2, 1))

    with choosing(waits=True):
        app.dues.save_enrolment(SaveEnrolment(party_ids=(lea,), year=2026))

    assert club.list_waiting() == ["Léa Roy", "Eve Sol"]
    assert not club.asked(lea)


def test_a_class_that_is_waited_for_can_be_removed(app: Application, club: FullClub) -> None:
    app.dues.add_to_waiting_list(club.bea, club.eveil)

    app.dues.save_activities([item for item in app.dues.activities() if item.activity_id != club.eveil])

    assert not club.list_waiting()


@pytest.mark.release
def test_the_command_lists_adds_and_removes(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "club.secretariat"
    members = tmp_path / "liste.csv"
    members.write_text("Nom;Prénom;Tarif\nRoux;Léo;Normal\n", encoding="utf-8")
    run("new", file, "--name", "Club", "--members", "persons", "--rate", "Normal=20", "--activity", "Judo=150")
    run("--db", file, "members", "import", members)

    number = run_json(run, file, "members", "list")[0]["number"]

    (row,) = run_json(run, file, "classes", "waiting", "judo", "--add", number)
    assert (row["class"], row["rank"], row["name"]) == ("Judo", 1, "Léo Roux")
    assert "Léo Roux" in run("--db", file, "classes", "waiting").out
    assert run_json(run, file, "classes", "waiting", "Judo", "--remove", number) == []
    assert run("--db", file, "classes", "waiting", "Judo", "--remove", number).code == 1
