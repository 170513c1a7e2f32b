"""Test how the minutes name people: their titles, their one name, and every voter."""

from dataclasses import replace
from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.voting.commands import RecordElection, StatedCandidate
from secretariat.features.members.commands import EditMember
from tests.helpers.families import add_person
from tests.helpers.services.holding import name_chair, read_minutes, record_stay, record_vote, write_notes
from tests.helpers.services.paper_assembly import PaperAssembly, read_pack, type_up_assembly

pytestmark = pytest.mark.gate


@pytest.fixture
def assembly(app: Application) -> PaperAssembly:
    return type_up_assembly(app)


def build_election(meeting_id: int, person_id: int, *offices: MandateFunction) -> RecordElection:
    kind = CommitteeKind.BUREAU if offices else CommitteeKind.BOARD
    candidate = StatedCandidate(person=person_id, offices=offices)
    return RecordElection(meeting_id=meeting_id, committee_id=kind, candidates=(candidate,))


def test_those_present_have_the_titles_that_they_held_at_the_opening(app: Application, assembly: PaperAssembly) -> None:
    app.voting.record_election(build_election(assembly.id, assembly.people[2], MandateFunction.TREASURER))
    meeting_id = write_notes(app, date(2026, 4, 1))
    attendance = read_minutes(app, meeting_id).splitlines()[0]
    assert "Anne Bubert (présidence), Anne Cubert (trésorerie)" in attendance

    app.voting.record_election(build_election(meeting_id, assembly.people[2], MandateFunction.PRESIDENT))

    assert read_minutes(app, meeting_id).splitlines()[0] == attendance


def test_the_minutes_say_who_leaves_an_office_for_another(app: Application, assembly: PaperAssembly) -> None:
    meeting_id = write_notes(app, date(2026, 4, 1))
    president = StatedCandidate(person=assembly.people[2], offices=(MandateFunction.PRESIDENT,))
    treasurer = StatedCandidate(person=assembly.people[1], offices=(MandateFunction.TREASURER,))
    app.voting.record_election(
        RecordElection(meeting_id=meeting_id, committee_id=CommitteeKind.BUREAU, candidates=(president, treasurer))
    )

    assert "Anne Bubert quitte sa fonction de présidence." in read_minutes(app, meeting_id)


@pytest.mark.release
@pytest.mark.parametrize(("is_typo", "name", "other"), [(False, "Noel", "Dupuis"), (True, "Dupuis", "Noel")])
def test_corrected_minutes_give_one_name_to_somebody_who_was_renamed(
    app: Application, assembly: PaperAssembly, is_typo: bool, name: str, other: str
) -> None:
    claire = add_person(app, "Claire Noel", civility="Madame", joined_on=date(2020, 1, 1))
    app.meetings.record_presence(
        RecordPresence(meeting_id=assembly.id, presence=AttendanceStatus.PRESENT, party_id=claire)
    )
    board_election = build_election(assembly.id, claire)
    election_id = app.voting.record_election(board_election)
    app.voting.record_election(build_election(assembly.id, claire, MandateFunction.TREASURER))
    app.meetings.set_attendees_listed(assembly.id, True)
    name_chair(app, assembly.id, "Madame Claire Noel")
    app.minute_book.finish(assembly.id)
    app.members.edit_member(EditMember(party_id=claire, version=None, last_name="Dupuis"))

    app.minute_book.correct(assembly.id)
    with answering(lambda question: is_typo and "Dupuis" in question.text):
        app.voting.record_election(replace(board_election, election_id=election_id))
    app.minute_book.finish(assembly.id)

    _guide, minutes, _extract, officers = read_pack(app, assembly.id)
    assert minutes.count("Claire") == minutes.count(f"Mme Claire {name}") >= 4
    assert name.upper() in officers
    assert other.upper() not in officers


@pytest.mark.parametrize(
    ("stay", "ending"),
    [
        ("arrived_after", "rejoint la séance ; Anne Aubert porte désormais le pouvoir d’Anne Fubert."),
        ("left_after", "quitte la séance ; le pouvoir d’Anne Fubert n’est plus compté."),
    ],
)
def test_the_minutes_say_which_proxies_arrive_or_leave_with_their_holder(
    app: Application, assembly: PaperAssembly, stay: str, ending: str
) -> None:
    holder, *_others, giver = assembly.people
    app.meetings.record_presence(
        RecordPresence(meeting_id=assembly.id, presence=AttendanceStatus.REPRESENTED, party_id=giver, holder_id=holder)
    )
    record_vote(app, assembly.id, 1)

    record_stay(app, assembly.id, holder, **{stay: 1})

    assert f"Après le vote « Budget », Anne Aubert {ending}" in read_minutes(app, assembly.id)
