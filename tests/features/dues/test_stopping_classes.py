"""Test what is owed for a class that pupils stop, change or resume during a season."""

import json
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.core.questions import ChoiceQuestion, Choices, answering, answering_choices
from secretariat.features.dues.commands import SaveEnrolment, StartSeason
from secretariat.features.dues.models import ClassSchedule, ClassSlot
from secretariat.features.dues.queries.due_shares import load_due_shares
from secretariat.features.dues.rows.enrolment_form import LoweringQuestion
from secretariat.features.dues.rules.class_changes import Lowering, LoweringAnswer, LoweringChoice
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.rules.discounts import Discount
from tests.helpers.cli.runner import Run
from tests.helpers.dance_club import DanceClub
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.enrolments import load_enrolment, set_prorata
from tests.helpers.families import add_person
from tests.helpers.services.online_orders import import_members_list

NOTHING = LoweringChoice.NOTHING
WEEKS = LoweringChoice.WEEKS
SEPTEMBER = date(2026, 9, 1)


@pytest.fixture
def club(app: Application) -> DanceClub:
    """Return the club on 15 January, when 33 of its 52 weeks are left. Bea paid 370, of which 300 for Jazz."""
    return DanceClub(app)


def build_change(party_ids: tuple[int, ...], *, stop: int = 0, add: int = 0, **options: Any) -> SaveEnrolment:
    edit = EnrolmentEdit(added_ids=frozenset({add} - {0}), removed_ids=frozenset({stop} - {0}))
    return SaveEnrolment(party_ids=party_ids, year=2026, edit=edit, **options)


def ask(club: DanceClub, party_id: int, **options: Any) -> LoweringQuestion:
    (question,) = club.app.dues.quote_enrolment(build_change((party_id,), **options)).lowerings
    return question


def read_lines(club: DanceClub, party_id: int) -> dict[int | None, Decimal]:
    (due,) = club.app.dues.member_dues(party_id)
    with club.app.store.read() as unit:
        return {share.activity_id: share.amount for share in load_due_shares(unit.session, [due.id])[due.id]}


def set_price(club: DanceClub, name: str, amount: int) -> None:
    activities = club.app.dues.activities()
    with answering(lambda _question: True):
        club.app.dues.save_activities(
            [replace(one, amount=Decimal(amount)) if one.name == name else one for one in activities]
        )


def test_a_stop_without_an_answer_is_refused(club: DanceClub) -> None:
    with pytest.raises(ValidationError) as refusal:
        club.change_bea(stop=club.jazz, lowerings={})

    assert refusal.value.errors.keys() == {"lowerings"}
    assert club.asked() == {2026: 370}


@pytest.mark.parametrize(("answer", "asked"), [(NOTHING, "370"), (WEEKS, "179.62"), (Decimal(100), "270")])
def test_a_stop_lowers_the_due_by_the_answer(club: DanceClub, answer: LoweringAnswer, asked: str) -> None:
    club.change_bea(stop=club.jazz, lowerings={club.jazz: answer})

    assert club.asked() == {2026: Decimal(asked)}
    assert club.app.dues.payment_draft(club.bea).credit == 370 - Decimal(asked)
    assert club.renewal() == 70


@pytest.mark.parametrize("amount", ["270.01", "-1"])
def test_a_sum_beyond_the_cost_after_discounts_is_refused(club: DanceClub, amount: str) -> None:
    emma = add_person(club.app, "Emma Roy", activity_ids=(club.jazz,), discount=Discount(percent=10))

    assert ask(club, emma, stop=club.jazz).highest_cost == 270
    with pytest.raises(ValidationError, match="270,00"):
        club.app.dues.save_enrolment(build_change((emma,), stop=club.jazz, lowerings={club.jazz: Decimal(amount)}))


def test_only_what_was_overpaid_is_refunded(app: Application, club: DanceClub) -> None:
    unpaid = add_person(app, "Emma Roy", activity_ids=(club.jazz,))
    command = build_change((club.bea, unpaid), stop=club.jazz, lowerings={club.jazz: Decimal(100)})

    app.dues.save_enrolment(replace(command, refund_method=PaymentMethod.CASH))

    assert [refund.amount for payment in app.dues.payments() for refund in payment.refunds] == [100]
    assert club.asked(unpaid) == {2026: 220}


def test_the_weeks_are_those_of_the_class_from_the_day_she_started(app: Application, club: DanceClub) -> None:
    with app.store.write("Schedule") as unit:
        dates = {"starts_on": date(2026, 9, 18), "ends_on": date(2027, 6, 24)}
        unit.add_all([ClassSchedule(activity_id=id_, year=2026, **dates) for id_ in (club.jazz, club.eveil)])
    newcomer = add_person(app, "Emma Roy", joined_on=date(2026, 11, 27), activity_ids=(club.jazz,))
    club.change_bea(add=club.eveil, changed_on=date(2026, 12, 18))

    assert ask(club, club.bea, stop=club.jazz).weeks == Lowering(weeks_off=23, week_count=40)
    assert ask(club, newcomer, stop=club.jazz).weeks == Lowering(weeks_off=23, week_count=30)
    assert ask(club, club.bea, stop=club.eveil).weeks == Lowering(weeks_off=23, week_count=27)

    app.dues.save_enrolment(build_change((club.bea, newcomer), stop=club.jazz, lowerings={club.jazz: WEEKS}))
    assert read_lines(club, club.bea)[club.jazz] == Decimal("127.50")
    assert read_lines(club, newcomer)[club.jazz] == 70


def schedule_class(club: DanceClub, activity_id: int, *weekdays: int) -> None:
    """Let a class run from Wednesday 9 September to Wednesday 23 June."""
    with club.app.store.write("Schedule") as unit:
        dates = {"starts_on": date(2026, 9, 9), "ends_on": date(2027, 6, 23)}
        schedule = unit.add(ClassSchedule(activity_id=activity_id, year=2026, **dates))
        unit.add_all([ClassSlot(schedule_id=schedule.id, weekday=weekday, place="") for weekday in weekdays])


@pytest.mark.parametrize(
    ("weekdays", "left", "total"), [((2,), 23, 42), ((), 23, 42), ((0, 2), 23, 42), ((0,), 23, 41), ((5,), 23, 41)]
)
def test_the_weeks_are_those_that_hold_a_lesson(
    club: DanceClub, weekdays: tuple[int, ...], left: int, total: int
) -> None:
    schedule_class(club, club.jazz, *weekdays)
    club.go_to(date(2027, 1, 16))

    assert ask(club, club.bea, stop=club.jazz).weeks == Lowering(weeks_off=left, week_count=total)


def test_a_class_added_late_costs_its_whole_price_unless_the_weeks_missed_are_deducted(club: DanceClub) -> None:
    schedule_class(club, club.eveil, 2)
    set_price(club, "Éveil", 210)
    command = build_change((club.bea,), add=club.eveil, offers_missed_weeks=True)
    assert club.app.dues.quote_enrolment(command).after == 370 + 210

    club.app.dues.save_enrolment(replace(command, lowerings={club.eveil: WEEKS}))

    assert club.asked() == {2026: 370 + 115}
    assert club.renewal() == 370 + 210


def test_no_missed_weeks_are_offered_in_the_first_month_or_beside_a_rule_for_late_joining(club: DanceClub) -> None:
    command = build_change((club.bea,), add=club.eveil, offers_missed_weeks=True)
    assert not club.app.dues.quote_enrolment(replace(command, changed_on=date(2026, 9, 30))).lowerings
    assert not club.app.dues.quote_enrolment(replace(command, offers_missed_weeks=False)).lowerings

    set_prorata(club.app, Prorata.MONTH)
    assert not club.app.dues.quote_enrolment(command).lowerings


@pytest.mark.release
def test_a_newcomer_from_the_waiting_list_pays_only_the_weeks_that_she_takes(app: Application, club: DanceClub) -> None:
    set_price(club, "Jazz", 210)
    schedule_class(club, club.jazz, 2)
    with app.store.write("Places") as unit:
        unit.session.scalars(select(ClassSchedule)).one().capacity = 1
    with answering(lambda _question: True):
        emma = add_person(app, "Emma Roy", season_year=2026, activity_ids=(club.jazz,))
    assert club.asked(emma) == {}
    club.change_bea(stop=club.jazz)

    app.dues.save_enrolment(build_change((emma,), offers_missed_weeks=True, lowerings={club.jazz: WEEKS}))
    assert club.asked(emma) == {2026: 20 + 115}

    club.go_to(date(2027, 2, 5))
    app.dues.save_enrolment(build_change((emma,), stop=club.jazz, lowerings={club.jazz: WEEKS}))
    assert club.asked(emma) == {2026: 20 + 15}

    club.go_to(date(2027, 2, 19))
    app.dues.save_enrolment(build_change((emma,), add=club.jazz, lowerings={club.jazz: WEEKS}))
    assert club.asked(emma) == {2026: 20 + 105}


def test_a_list_imported_in_january_does_not_make_its_pupils_start_then(app: Application, club: DanceClub) -> None:
    content = "Nom;Prénom;Tarif;Activités;Montant dû;Payé\nRoy;Emma;Soutien;Jazz;324;324\n"
    import_members_list(app, content.encode(), year=2026)
    emma = next(due.party_id for due in app.dues.enrolled_dues() if due.party_id != club.bea)

    assert ask(club, emma, stop=club.jazz).weeks == Lowering(weeks_off=33, week_count=52)


def test_a_stop_moves_no_other_line_and_no_relative_even_at_a_later_repricing(club: DanceClub) -> None:
    app = club.app
    rule = FamilyDiscount(Discount(amount=Decimal(50)))
    app.dues.start_season(StartSeason(year=2026, rates=app.dues.rates(), family_discount=rule))
    fields = {"category_id": club.rates["Soutien"], "joined_on": SEPTEMBER}
    lou = add_person(
        app, "Lou Marin", activity_ids=(club.jazz, club.licence), discount=Discount(amount=Decimal(31)), **fields
    )
    mia = add_person(app, "Mia Marin", activity_ids=(club.eveil,), housemate_id=lou, **fields)
    before = read_lines(club, lou)

    app.dues.save_enrolment(build_change((lou,), stop=club.jazz, lowerings={club.jazz: before.pop(club.jazz)}))
    assert read_lines(club, lou) == before
    assert club.asked(mia) == {2026: 210}

    set_price(club, "Éveil", 210)
    assert read_lines(club, lou) == before
    assert club.asked(mia) == {2026: 220}


@pytest.mark.parametrize(("answer", "line"), [(NOTHING, 260), (WEEKS, 95), (Decimal(100), 160)])
def test_a_price_corrected_after_a_stop_gives_what_the_right_price_would_have(
    club: DanceClub, answer: LoweringAnswer, line: int
) -> None:
    club.change_bea(stop=club.jazz, lowerings={club.jazz: answer})

    set_price(club, "Jazz", 260)

    assert club.asked() == {2026: 70 + line}


@pytest.mark.parametrize("discount", [None, Discount(percent=10), Discount(amount=Decimal(45))])
def test_changing_to_a_class_of_the_same_price_by_weeks_leaves_the_due(
    app: Application, club: DanceClub, discount: Discount | None
) -> None:
    set_price(club, "Éveil", 300)
    emma = add_person(app, "Emma Roy", joined_on=SEPTEMBER, activity_ids=(club.jazz,), discount=discount)
    before = club.asked(emma)
    change = build_change((emma,), stop=club.jazz, add=club.eveil, lowerings={club.jazz: WEEKS})

    with pytest.raises(ValidationError, match="Éveil"):
        app.dues.save_enrolment(change)
    app.dues.save_enrolment(replace(change, lowerings={club.jazz: WEEKS, club.eveil: WEEKS}))

    assert club.asked(emma) == before
    assert set(load_enrolment(app, emma, 2026).activities) == {club.eveil}


def test_a_resumed_class_is_charged_once_less_the_weeks_missed(club: DanceClub) -> None:
    club.change_bea(stop=club.jazz, lowerings={club.jazz: WEEKS})
    club.go_to(date(2027, 4, 16))

    with pytest.raises(ValidationError, match="15/01/2027"):
        club.change_bea(add=club.jazz, changed_on=date(2027, 1, 2), lowerings={club.jazz: WEEKS})
    club.change_bea(add=club.jazz, lowerings={club.jazz: WEEKS})

    assert club.asked() == {2026: 370 - 75}  # 13 weeks of 52


def test_a_stop_entered_by_mistake_is_taken_back_from_its_day(app: Application, club: DanceClub) -> None:
    club.change_bea(stop=club.jazz, lowerings={club.jazz: WEEKS})
    club.go_to(date(2027, 3, 1))

    club.change_bea(add=club.jazz, is_mistake=True)

    assert load_enrolment(app, club.bea, 2026).changes == ()
    assert app.dues.dues_status(club.bea, date(2027, 2, 1)).called == 370


def test_a_class_entered_by_mistake_is_erased_without_a_question(club: DanceClub) -> None:
    club.change_bea(stop=club.jazz, is_mistake=True, lowerings={})

    assert read_lines(club, club.bea) == {None: 20, club.licence: 50}


def test_the_cost_of_a_class_counts_its_part_of_a_total_that_was_lowered_by_hand(club: DanceClub) -> None:
    (due,) = club.app.dues.member_dues(club.bea)
    set_due_amount(club.app, due, Decimal(185), "Geste", club.app.today)

    assert ask(club, club.bea, stop=club.jazz).cost == 150
    club.change_bea(stop=club.jazz, lowerings={club.jazz: WEEKS})

    assert club.asked() == {2026: Decimal("89.81")}


@pytest.mark.parametrize(
    ("choices", "asked", "still_takes"),
    [(None, "370", True), ((None,), "370", True), ((0,), "370", False), ((1,), "179.62", False), ((2,), "70", False)],
    ids=["nobody to ask", "left as it is", "nothing", "weeks", "mistake"],
)
def test_a_list_that_drops_a_class_asks_what_is_owed(
    app: Application, club: DanceClub, choices: Choices | None, asked: str, still_takes: bool
) -> None:
    questions: list[ChoiceQuestion] = []

    with answering_choices(lambda question: questions.append(question) or choices):
        import_members_list(app, "Nom;Prénom;Activités\nNoel;Bea;Licence\n".encode(), year=2026)

    ((_label, options),) = questions[-1].fields
    assert all(amount in option for amount, option in zip(("370,00", "179,62", "70,00"), options, strict=True))
    assert club.asked() == {2026: Decimal(asked)}
    assert (club.jazz in load_enrolment(app, club.bea, 2026).activities) == still_takes


def test_closing_a_class_offers_to_empty_its_waiting_list(app: Application, club: DanceClub) -> None:
    app.dues.add_to_waiting_list(add_person(app, "Emma Roy"), club.jazz)

    with answering(lambda question: question.alternative == "Vider la liste"):
        club.change_bea(stop=club.jazz, lowerings={club.jazz: NOTHING})

    assert app.dues.waiting_pupils() == ()


@pytest.mark.release
def test_the_commands_stop_and_merge_classes(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "club.secretariat"
    members = tmp_path / "members.csv"
    members.write_text("Nom;Prénom;Activités\nRoy;Emma;Jazz\nAbel;Lou;Jazz, Danse\n", encoding="utf-8")
    run("new", file, "--name", "Club", "--year-starts", "9", "--rate", "Adhésion=20")
    run("--db", file, "dues", "activities", "Jazz=260", "Danse=260")
    imported = run("--db", file, "--yes", "members", "import", members, "--kind", "enrolments", "--map", "3=activities")
    assert imported.code == 0, imported.err

    run("--db", file, "dues", "enrol", "0001", "0002")

    unanswered = run("--db", file, "dues", "stop", "jazz", "0001")
    assert unanswered.code == 1
    assert "--lower weeks" in unanswered.err
    assert "175,00" in unanswered.err  # 35 weeks of 52, on 31 December

    assert "--both" in run("--db", file, "dues", "merge", "Danse", "Jazz").err
    assert run("--db", file, "dues", "merge", "Danse", "Jazz", "--both", "erase").code == 0
    assert "210,00" in run("--db", file, "dues", "stop", "Jazz", "--all", "--lower", "weeks").out


@pytest.mark.parametrize(
    ("commands", "offered"),
    [
        ([("rates", "Adhésion=25")], {"Danse"}),
        ([("activities", "Danse=270"), ("rates", "Adhésion=25")], {"Danse"}),
        ([("rates", "Adhésion=25"), ("activities", "Jazz=270")], {"Danse", "Jazz"}),
        ([("activities", "Jazz=270"), ("activities", "Danse=270"), ("rates", "Adhésion=25")], {"Danse", "Jazz"}),
    ],
)
@pytest.mark.release
def test_the_commands_offer_a_stopped_class_in_a_new_season_only_if_it_is_named(
    run: Run, tmp_path: Path, commands: list[tuple[str, str]], offered: set[str]
) -> None:
    file = tmp_path / "club.secretariat"
    members = tmp_path / "members.csv"
    members.write_text("Nom;Prénom;Activités\nRoy;Emma;Jazz\n", encoding="utf-8")
    run("new", file, "--name", "Club", "--year-starts", "9", "--rate", "Adhésion=20")
    run("--db", file, "dues", "activities", "Jazz=260", "Danse=260")
    run("--db", file, "--yes", "members", "import", members, "--kind", "enrolments", "--map", "3=activities")
    run("--db", file, "dues", "enrol", "0001")
    assert run("--db", file, "dues", "stop", "Jazz", "--all", "--lower", "weeks").code == 0

    results = [run("--db", file, "dues", *command, "--year", "2027") for command in commands]

    assert [result.code for result in results] == [0] * len(commands)
    assert ("Jazz" in results[0].err) is ("Jazz=270" not in commands[0])
    listed = json.loads(run("--db", file, "dues", "activities", "--year", "2027", "--json").out)
    assert {activity["name"] for activity in listed} == offered
    assert "Jazz" in run("--db", file, "dues", "activities").out
