"""Test merging two classes, and replacing one in a new season."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.questions import ChoiceQuestion, answering, answering_choices
from secretariat.features.dues.commands import MergeActivities, SaveEnrolment
from secretariat.features.dues.models import ClassSchedule, ClassSlot, WaitingPupil
from secretariat.features.dues.queries.classes import load_schedules
from secretariat.features.dues.rules.class_changes import LoweringChoice
from secretariat.features.dues.rules.classes import Schedule, Slot
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.events.models import Event
from secretariat.features.members.queries.season_members import load_members_on
from tests.helpers.dance_club import DanceClub
from tests.helpers.due_amounts import quote_renewal
from tests.helpers.enrolments import load_enrolment
from tests.helpers.families import add_person
from tests.helpers.services.events import draft


@pytest.fixture
def club(app: Application) -> DanceClub:
    """Return the club where Bea paid 370: 20 for the rate, 300 for Jazz and 50 for the licence. Éveil costs 200."""
    return DanceClub(app)


def merge_jazz_into_eveil(club: DanceClub, year: int = 2026) -> None:
    club.app.dues.merge_activities(MergeActivities(absorbed_id=club.jazz, kept_id=club.eveil, year=year))


def list_taken(club: DanceClub, year: int = 2026) -> set[int]:
    return set(load_enrolment(club.app, club.bea, year).activities)


def list_names(app: Application, year: int) -> list[str]:
    return [activity.name for activity in app.dues.activities(year)]


def remove_jazz_from_next_season(club: DanceClub, answer: str | None) -> list[ChoiceQuestion]:
    """Replace the line of Jazz with a new one, « Modern » at 310, and choose a class by its name."""
    questions = []

    def choose(question: ChoiceQuestion) -> tuple[int | None]:
        questions.append(question)
        return (question.fields[0][1].index(answer) if answer else None,)

    kept = [activity for activity in club.app.dues.activities(2027) if activity.name != "Jazz"]
    with answering_choices(choose):
        club.app.dues.save_activities([*kept, PricedActivity(name="Modern", amount=Decimal(310))], 2027)
    return questions


def test_a_merge_moves_the_pupils_and_changes_no_due_even_at_a_later_repricing(club: DanceClub) -> None:
    merge_jazz_into_eveil(club)

    assert list_taken(club) == {club.eveil, club.licence}
    assert list_names(club.app, 2026) == ["Éveil", "Licence"]
    assert club.app.dues.season_list(2026).activity_totals == {club.eveil: 300, club.licence: 50}
    assert club.renewal() == 270

    club.change_bea(stop=club.licence, is_mistake=True)
    assert club.asked() == {2026: 320}


def test_a_merge_from_next_season_leaves_this_one(club: DanceClub) -> None:
    club.open_next_season()

    merge_jazz_into_eveil(club, 2027)

    assert list_taken(club) == {club.jazz, club.licence}
    assert list_names(club.app, 2026) == ["Éveil", "Jazz", "Licence"]
    assert club.renewal() == 270


@pytest.mark.release
@pytest.mark.parametrize(("choice", "asked"), [(None, 570), (0, 270)], ids=["both prices", "mistake"])
def test_a_pupil_in_both_classes_is_asked_about(club: DanceClub, choice: int | None, asked: int) -> None:
    club.change_bea(add=club.eveil)
    with pytest.raises(UserError, match="Bea Noel"):
        merge_jazz_into_eveil(club)

    with answering_choices(lambda _question: (choice,)):
        merge_jazz_into_eveil(club)

    assert list_taken(club) == {club.eveil, club.licence}
    assert club.asked() == {2026: asked}
    club.change_bea(stop=club.licence, is_mistake=True)
    assert club.asked() == {2026: asked - 50}


@pytest.mark.release
@pytest.mark.parametrize("absorbs_jazz", [True, False])
def test_a_pupil_who_changed_from_one_merged_class_to_the_other_keeps_her_due(
    club: DanceClub, absorbs_jazz: bool
) -> None:
    club.change_bea(
        stop=club.jazz, add=club.eveil, lowerings=dict.fromkeys((club.jazz, club.eveil), LoweringChoice.WEEKS)
    )
    before = club.asked()[2026]
    absorbed_id, kept_id = (club.jazz, club.eveil) if absorbs_jazz else (club.eveil, club.jazz)

    club.app.dues.merge_activities(MergeActivities(absorbed_id=absorbed_id, kept_id=kept_id, year=2026))
    club.change_bea(stop=club.licence, is_mistake=True)

    assert list_taken(club) == {kept_id}
    assert club.asked() == {2026: before - 50}


def test_earlier_days_show_a_stopped_class_under_the_name_that_is_kept(app: Application, club: DanceClub) -> None:
    club.change_bea(stop=club.jazz, lowerings={club.jazz: Decimal(100)})

    merge_jazz_into_eveil(club)

    assert app.dues.season_list(2026).activity_totals == {club.eveil: 200, club.licence: 50}
    with app.store.read() as unit:
        assert load_members_on(unit.session, date(2026, 12, 1))[club.bea].activity_ids == {club.eveil, club.licence}


def test_the_schedule_the_waiting_list_and_the_events_follow_a_merge(app: Application, club: DanceClub) -> None:
    waiting = add_person(app, "Emma Roy")
    event_id = app.events.create_event(draft("Gala", date(2027, 3, 1), activity_id=club.jazz))
    with app.store.write("Classes") as unit:
        schedule = unit.add(ClassSchedule(activity_id=club.jazz, year=2026, teacher="Inès", capacity=5))
        unit.add(ClassSlot(schedule_id=schedule.id, weekday=2))
        unit.add(ClassSchedule(activity_id=club.eveil, year=2026, capacity=12))
        for party_id, activity_id, day in (
            (waiting, club.jazz, 2),
            (waiting, club.eveil, 9),
            (club.bea, club.eveil, 3),
        ):
            unit.add(WaitingPupil(party_id=party_id, activity_id=activity_id, year=2026, since=date(2027, 1, day)))

    merge_jazz_into_eveil(club)

    with app.store.read() as unit:
        expected = Schedule(slots=(Slot(weekday=2),), teacher="Inès", capacity=12)
        assert load_schedules(unit.session, 2026) == {club.eveil: expected}
        rows = unit.session.execute(select(WaitingPupil.party_id, WaitingPupil.activity_id, WaitingPupil.since)).all()
        assert rows == [(waiting, club.eveil, date(2027, 1, 2))]
        assert unit.session.get(Event, event_id).activity_id == club.eveil


def test_classes_that_discounts_treat_differently_are_not_merged(app: Application, club: DanceClub) -> None:
    app.dues.save_activities([replace(one, is_never_reduced=one.name == "Éveil") for one in app.dues.activities()])

    with pytest.raises(UserError, match="Jazz"):
        merge_jazz_into_eveil(club)


def test_renaming_a_class_to_an_existing_name_offers_to_merge(app: Application, club: DanceClub) -> None:
    renamed = [replace(one, name="eveil") if one.name == "Jazz" else one for one in app.dues.activities()]
    with pytest.raises(ValidationError, match="existe déjà"):
        app.dues.save_activities(renamed)

    with answering(lambda question: question.alternative == "Fusionner"):
        app.dues.save_activities(renamed)

    assert list_names(app, 2026) == ["Éveil", "Licence"]
    assert list_taken(club) == {club.eveil, club.licence}
    assert club.asked() == {2026: 370}


def test_a_class_with_pupils_is_not_removed_from_next_season_without_an_answer(club: DanceClub) -> None:
    club.open_next_season()

    with pytest.raises(UserError, match="Jazz"):
        club.app.dues.save_activities([one for one in club.app.dues.activities() if one.name != "Jazz"], 2027)


@pytest.mark.parametrize(("answer", "renewal"), [("Modern", 380), ("Éveil", 270), (None, 70)])
def test_the_pupils_of_a_removed_class_renew_with_the_one_chosen(
    club: DanceClub, answer: str | None, renewal: int
) -> None:
    club.open_next_season()

    (question,) = remove_jazz_from_next_season(club, answer)

    assert " ".join(question.fields[0][0].split()).startswith("1 adhérent suit « Jazz »")
    assert club.renewal() == renewal
    assert club.asked() == {2026: 370}


def test_the_replacement_also_serves_those_who_have_renewed_or_who_join_afterwards(club: DanceClub) -> None:
    club.open_next_season()
    club.app.dues.enrol([club.bea], 2027)

    remove_jazz_from_next_season(club, "Modern")
    newcomer = add_person(club.app, "Emma Roy", season_year=2026, activity_ids=(club.jazz,))

    assert club.asked() == {2026: 370, 2027: 380}
    assert quote_renewal(club.app, newcomer, 2027) == 330


def test_a_replacement_that_is_declined_does_not_come_back_the_season_after(club: DanceClub) -> None:
    club.open_next_season()
    remove_jazz_from_next_season(club, "Éveil")

    edit = EnrolmentEdit(removed_ids=frozenset({club.eveil}))
    club.app.dues.save_enrolment(SaveEnrolment(party_ids=(club.bea,), year=2027, edit=edit))

    club.go_to(date(2028, 6, 10))
    assert quote_renewal(club.app, club.bea, 2028) == 70
