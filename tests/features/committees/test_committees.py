"""Test who sits on which committee, with which function and between which dates."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.core.text_normalization import normalize, sort_name
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.commands import EndMandate, SaveCommittee, SaveMandate
from secretariat.features.committees.mandate_checks import OverlappingMandateError
from secretariat.features.committees.mutations import CommitteeNameTakenError
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.committees.service import CommitteeInUseError, MandateDateOrderError
from secretariat.features.members.models import Party
from secretariat.features.members.rules.members import PartyKind
from secretariat.hookspecs.dashboard import FIRST_STEPS
from tests.helpers.club import create_club
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.tables import assert_undoable

START = date(2025, 6, 18)


def add_person(app: Application, name: str) -> int:
    with app.store.write("Person") as unit:
        return unit.add(
            Party(kind=PartyKind.PERSON, name=name, sort_key=sort_name(name), folded_name=normalize(name))
        ).id


def add_board(app: Application) -> int:
    return app.committees.save_committee(
        SaveCommittee(name="Conseil d’administration", kind=CommitteeKind.BOARD, seats=16)
    )


def add_mandate(app: Application, committee_id: int, person_id: int, **changes: object) -> int:
    values: dict[str, object] = {"committee_id": committee_id, "person_id": person_id, "starts_on": START, **changes}
    return app.committees.save_mandate(SaveMandate(**values))  # type: ignore[arg-type]


def test_every_action_on_committees_and_mandates_is_undoable(app: Application) -> None:
    person = add_person(app, "Hélène Fournier")
    board = assert_undoable(app, lambda: add_board(app))
    assert_undoable(
        app,
        lambda: app.committees.save_committee(
            SaveCommittee(name="CA", kind=CommitteeKind.BOARD, committee_id=board, version=1)
        ),
    )

    mandate = assert_undoable(app, lambda: add_mandate(app, board, person, function=MandateFunction.PRESIDENT))
    assert_undoable(app, lambda: add_mandate(app, board, person, mandate_id=mandate, title="Présidente"))

    # Make the start date unknown, so that there is one to set.
    add_mandate(app, board, person, mandate_id=mandate, starts_on=SINCE_ALWAYS)
    assert_undoable(app, lambda: app.committees.set_missing_start_dates(board, date(2025, 1, 1)))
    assert_undoable(app, lambda: app.committees.end_mandate(EndMandate(mandate_id=mandate, ended_on=date(2026, 1, 1))))
    assert_undoable(app, lambda: app.committees.remove_mandate(mandate))
    assert_undoable(app, lambda: app.committees.remove_committee(board))


def test_naming_a_commission_for_an_earlier_meeting_moves_its_seats_back(app: Application) -> None:
    app.association.create_association(CreateAssociation(name="Arvenne"))
    officers = ((MandateFunction.MEMBER, add_person(app, "Hélène Fournier")),)
    committee_id = app.committees.save_committee(SaveCommittee(name="Commission IA", kind=CommitteeKind.COMMISSION))
    enter_officers(app, officers, on=app.today, commission_id=committee_id)
    assert [seat.starts_on for seat in app.committees.mandates(committee_id)] == [app.today]

    enter_officers(app, officers, commission_id=committee_id, on=date(2025, 2, 3))

    assert [seat.starts_on for seat in app.committees.mandates(committee_id)] == [date(2025, 2, 3)]


def test_overlapping_mandates_of_one_person_on_one_committee_are_refused(app: Application) -> None:
    board = add_board(app)
    person = add_person(app, "Hélène Fournier")
    add_mandate(app, board, person, planned_end_on=date(2027, 6, 18))
    with pytest.raises(OverlappingMandateError, match="Hélène Fournier"):
        add_mandate(app, board, person, starts_on=date(2026, 6, 1), function=MandateFunction.TREASURER)


def test_a_mandate_can_be_moved_to_another_committee(app: Application) -> None:
    board = add_board(app)
    person = add_person(app, "Hélène Fournier")
    bureau = app.committees.save_committee(SaveCommittee(name="Bureau", kind=CommitteeKind.BUREAU))
    mandate = add_mandate(app, board, person)
    add_mandate(app, bureau, person, mandate_id=mandate)
    assert [row.committee for row in app.committees.mandates()] == ["Bureau"]


def test_a_person_may_be_elected_again_on_the_day_the_mandate_ends(app: Application) -> None:
    board = add_board(app)
    person = add_person(app, "Hélène Fournier")
    add_mandate(app, board, person, planned_end_on=date(2027, 6, 17))
    add_mandate(app, board, person, starts_on=date(2027, 6, 17))
    assert [row.starts_on for row in app.committees.mandates(board, on=date(2028, 1, 1)) if row.is_sitting] == [
        date(2027, 6, 17)
    ]


def test_a_person_may_sit_on_two_committees(app: Application) -> None:
    board = add_board(app)
    person = add_person(app, "Hélène Fournier")
    bureau = app.committees.save_committee(SaveCommittee(name="Bureau", kind=CommitteeKind.BUREAU))
    add_mandate(app, board, person)
    add_mandate(app, bureau, person)
    assert {row.committee for row in app.committees.mandates()} == {"Conseil d’administration", "Bureau"}


def test_several_persons_hold_the_same_function_under_their_own_titles(app: Application) -> None:
    board = add_board(app)
    add_mandate(app, board, add_person(app, "Ali Zeller"), function=MandateFunction.CO_PRESIDENT, title="Co-président")
    add_mandate(app, board, add_person(app, "Zoé Abel"), function=MandateFunction.CO_PRESIDENT, title="Co-présidente")
    add_mandate(app, board, add_person(app, "Luc Petit"))

    rows = app.committees.mandates(board)
    assert {(row.person, row.function, row.title) for row in rows[:2]} == {
        ("Ali Zeller", MandateFunction.CO_PRESIDENT, "Co-président"),
        ("Zoé Abel", MandateFunction.CO_PRESIDENT, "Co-présidente"),
    }

    # The plain member comes after the officers, with a default title.
    assert rows[2].function is MandateFunction.MEMBER
    assert rows[2].title


def test_an_ended_mandate_is_listed_but_not_counted_as_sitting(app: Application) -> None:
    board = add_board(app)
    person = add_person(app, "Hélène Fournier")
    mandate = add_mandate(app, board, person)
    assert app.committees.committees()[0].sitting_count == 1

    app.committees.end_mandate(EndMandate(mandate_id=mandate, ended_on=date(2027, 5, 1)))
    assert app.committees.committees()[0].sitting_count == 0
    assert [row.is_sitting for row in app.committees.mandates(board)] == [False]


def test_a_second_committee_of_the_same_name_is_refused(app: Application) -> None:
    add_board(app)
    with pytest.raises(CommitteeNameTakenError):
        app.committees.save_committee(SaveCommittee(name="  Conseil  d’administration ", kind=CommitteeKind.BOARD))


def test_a_committee_with_mandates_cannot_be_removed(app: Application) -> None:
    board = add_board(app)
    add_mandate(app, board, add_person(app, "Hélène Fournier"))
    with pytest.raises(CommitteeInUseError):
        app.committees.remove_committee(board)


def test_a_mandate_does_not_end_before_it_starts(app: Application) -> None:
    board = add_board(app)
    person = add_person(app, "Hélène Fournier")
    with pytest.raises(ValidationError) as refused:
        add_mandate(app, board, person, planned_end_on=date(2020, 1, 1))
    assert set(refused.value.errors) == {"planned_end_on"}

    mandate = add_mandate(app, board, person)
    with pytest.raises(MandateDateOrderError):
        app.committees.end_mandate(EndMandate(mandate_id=mandate, ended_on=date(2020, 1, 1)))


def test_a_mandate_needs_a_person_and_a_start_date() -> None:
    with pytest.raises(ValidationError) as refused:
        SaveMandate(committee_id=1, person_id=None, starts_on=None)
    assert set(refused.value.errors) == {"person_id", "starts_on"}


def test_a_committee_needs_a_name_and_a_seat() -> None:
    with pytest.raises(ValidationError) as refused:
        SaveCommittee(name=" ", kind=CommitteeKind.CLUB, seats=0)
    assert set(refused.value.errors) == {"name", "seats"}


@pytest.mark.parametrize(("kind", "is_done"), [(CommitteeKind.COMMISSION, False), (CommitteeKind.BUREAU, True)])
def test_only_a_bureau_of_several_people_completes_the_first_step(
    app: Application, kind: CommitteeKind, is_done: bool
) -> None:
    create_club(app)
    committee = app.committees.save_committee(SaveCommittee(name="Groupe", kind=kind))
    for name in ("Hélène Fournier", "Marc Texier"):
        add_mandate(app, committee, add_person(app, name))

    steps = [load(app, Settings()) for load in FIRST_STEPS.enabled(app.enabled_features)]
    assert [step.is_done for step in steps if step and step.key == "board"] == [is_done]
