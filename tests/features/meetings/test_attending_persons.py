"""Test that a person attends for a member, carries its proxies, and has one limit for all her members."""

from __future__ import annotations

from datetime import UTC, date, datetime, time
from runpy import run_path

import pytest
from sqlalchemy import select, text, update

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.questions import answering
from secretariat.db.migrate import get_migrations_folder
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.commands import RecordPresence, RecordStay, SaveMeeting
from secretariat.features.meetings.models.meetings import RollLine
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.proxies import ProxyStatus
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.rules.vote_keys import build_vote_key
from secretariat.features.meetings.voting.commands import RecordElection, StatedCandidate
from secretariat.features.members.commands import EditMember
from secretariat.features.members.models import Party
from tests.helpers.club import create_club
from tests.helpers.families import Families, add_families, add_person
from tests.helpers.meetings import read_rendered_minutes
from tests.helpers.services.holding import go_to_meeting_day, read_minutes, record_vote, tick
from tests.helpers.services.meetings_sample import MeetingSample, prepare
from tests.helpers.services.voting_sample import add_resolution, set_rule

COUNTS = ProxyStatus.COUNTS
UNUSED = ProxyStatus.UNUSED


def attend(app: Application, meeting_id: int, party_id: int, person: str) -> None:
    app.meetings.record_presence(
        RecordPresence(meeting_id=meeting_id, presence=AttendanceStatus.PRESENT, party_id=party_id, organisation=person)
    )


def give_proxies(app: Application, meeting_id: int, holders: dict[int, int | None]) -> None:
    for giver_id, holder_id in holders.items():
        app.proxies.record(RecordProxy(meeting_id=meeting_id, giver_id=giver_id, holder_id=holder_id))


def list_standings(app: Application, meeting_id: int) -> list[ProxyStatus]:
    return [row.standing for row in app.proxies.detail(meeting_id).rows]


def read_with_names(app: Application, meeting_id: int) -> str:
    app.meetings.set_attendees_listed(meeting_id, True)
    return " ".join(read_rendered_minutes(app, meeting_id).split())


def list_sheet_notes(app: Application, meeting_id: int) -> set[str]:
    return {row.note for row in app.meetings.attendance_sheet(meeting_id).rows if row.note}


@pytest.fixture
def network(app: Application, clock: FixedClock) -> MeetingSample:
    sample = prepare(app)
    set_rule(app, "max_proxies", 1, MeetingKind.ORDINARY)
    clock.instant = datetime(2027, 6, 20, 10, tzinfo=UTC)  # The list is typed up afterwards.
    return sample


def test_the_papers_name_the_colleague_who_came_and_carried_a_proxy(app: Application, network: MeetingSample) -> None:
    members = network.members
    give_proxies(app, network.meeting_id, {members["Perdue"]: members["Abeille"]})
    tick(app, network.meeting_id, [members["Abeille"]])
    attend(app, network.meeting_id, members["Abeille"], "Julien Petit")

    minutes = read_with_names(app, network.meeting_id)
    assert "Abeille Data (Julien Petit)" in minutes
    assert "Claire Aubert" not in minutes
    assert list_sheet_notes(app, network.meeting_id) == {"pouvoir donné à Abeille Data (Julien Petit)"}


@pytest.mark.parametrize(
    ("first", "second", "standing"),
    [
        ("", "Claire Aubert", UNUSED),
        ("Julien Petit", "julien petit", UNUSED),
        ("Julien Petit", "Claire Aubert", COUNTS),
    ],
)
def test_a_person_who_attends_for_two_companies_has_one_limit(
    app: Application, network: MeetingSample, first: str, second: str, standing: ProxyStatus
) -> None:
    members = network.members
    holders = {members["Perdue"]: members["Abeille"], members["Doyenne"]: members["Tramontane"]}
    give_proxies(app, network.meeting_id, {**holders})
    attend(app, network.meeting_id, members["Abeille"], first)
    attend(app, network.meeting_id, members["Tramontane"], second)

    assert list_standings(app, network.meeting_id) == [COUNTS, standing]


def test_the_minutes_give_the_late_arrival_of_a_guest(app: Application, network: MeetingSample) -> None:
    tick(app, network.meeting_id)
    budget = add_resolution(app, network.meeting_id, "Budget")
    record_vote(app, network.meeting_id, budget)
    guest = RecordPresence(meeting_id=network.meeting_id, presence=AttendanceStatus.PRESENT, name="Zoé Maire")
    stay = RecordStay(attendance_id=app.meetings.record_presence(guest), arrived_after=build_vote_key(budget))
    before = read_minutes(app, network.meeting_id).count("Zoé Maire")

    app.meetings.record_stay(stay)
    assert read_minutes(app, network.meeting_id).count("Zoé Maire") == before + 1


class Club:
    """An assembly that allows two proxies a person. Sophie Martin, who is no member, votes for Hugo and Léa."""

    def __init__(self, app: Application, clock: FixedClock) -> None:
        create_club(app)
        self.family: Families = add_families(app)
        self.givers = [add_person(app, f"Anne {name}") for name in ("Aubert", "Costa", "Dufour")]
        for name, value in {"max_proxies": 2, "voting_age": 18, "guardian_votes": True}.items():
            set_rule(app, name, value, MeetingKind.ORDINARY)
        meeting = SaveMeeting(kind=MeetingKind.ORDINARY, held_on=date(2027, 6, 25), starts=time(20), room="Salle")
        self.id = app.meetings.save_meeting(meeting)
        go_to_meeting_day(app, clock, self.id)


@pytest.fixture
def club(app: Application, clock: FixedClock) -> Club:
    return Club(app, clock)


@pytest.mark.both_databases
def test_a_parent_has_one_limit_for_her_children_and_is_named_as_the_holder(app: Application, club: Club) -> None:
    family = club.family
    give_proxies(app, club.id, dict(zip(club.givers, (family.hugo, family.hugo, family.lea), strict=True)))
    tick(app, club.id, [family.hugo, family.lea])

    assert list_standings(app, club.id) == [COUNTS, COUNTS, UNUSED]
    assert app.meetings.attendance_detail(club.id).counting.at_end().votes == 4
    assert {row.holder for row in app.proxies.detail(club.id).rows} == {"Sophie Martin"}
    assert list_sheet_notes(app, club.id) == {"pouvoir donné à Sophie Martin"}
    assert read_with_names(app, club.id).count("Hugo Chevalier") == 1


def test_each_parent_has_a_limit_when_both_come(app: Application, club: Club) -> None:
    family = club.family
    give_proxies(app, club.id, dict(zip(club.givers, (family.hugo, family.hugo, family.lea), strict=True)))
    tick(app, club.id, [family.hugo])
    attend(app, club.id, family.lea, "Marc Chevalier")

    assert list_standings(app, club.id) == [COUNTS] * 3
    assert "Léa Chevalier (Marc Chevalier)" in read_with_names(app, club.id)


def test_the_proxies_of_a_child_who_is_not_ticked_take_no_place(app: Application, club: Club) -> None:
    family = club.family
    give_proxies(app, club.id, dict(zip(club.givers, (family.hugo, family.hugo, family.lea), strict=True)))
    tick(app, club.id, [family.lea])

    assert list_standings(app, club.id)[2] is COUNTS


def test_namesakes_have_a_limit_each(app: Application, club: Club) -> None:
    namesake = add_person(app, "Sophie Martin", email="autre@example.org", city="Riom", postcode="63200")
    give_proxies(app, club.id, dict(zip(club.givers, (club.family.hugo, club.family.hugo, namesake), strict=True)))
    tick(app, club.id, [club.family.hugo, namesake])

    assert list_standings(app, club.id) == [COUNTS] * 3


def test_blank_proxies_are_shared_by_person(app: Application, club: Club) -> None:
    set_rule(app, "blank_proxies", "shared", MeetingKind.ORDINARY)
    give_proxies(app, club.id, dict.fromkeys(club.givers))
    tick(app, club.id, [club.family.hugo, club.family.lea])

    assert app.proxies.distribute(club.id) == 2


@pytest.mark.upgrade
@pytest.mark.both_databases
@pytest.mark.parametrize(("has_begun", "standing"), [(True, COUNTS), (False, UNUSED)])
def test_the_upgrade_counts_by_person_only_in_meetings_that_have_not_begun(
    app: Application, club: Club, has_begun: bool, standing: ProxyStatus
) -> None:
    family = club.family
    give_proxies(app, club.id, dict(zip(club.givers, (family.hugo, family.hugo, family.lea), strict=True)))
    app.meetings.freeze_roll(club.id)
    if has_begun:
        tick(app, club.id, [family.jean_pierre])

    (script,) = (get_migrations_folder() / "versions").glob("*_attending_persons.py")
    with app.store.engine.begin() as connection:
        connection.execute(update(RollLine).values(person_id=None))
        connection.execute(text(run_path(str(script))["_NAME_EXPECTED_PERSONS"]))

    tick(app, club.id, [family.hugo, family.lea])
    assert list_standings(app, club.id) == [COUNTS, COUNTS, standing]


@pytest.mark.parametrize(("is_typo", "name"), [(False, "Claire Aubert"), (True, "Claire Dupuis")])
def test_a_representative_who_was_renamed_before_her_candidacy_was_typed_has_one_name(
    app: Application, network: MeetingSample, is_typo: bool, name: str
) -> None:
    tick(app, network.meeting_id, [network.members["Abeille"]])
    with app.store.read() as unit:
        claire = unit.session.scalars(select(Party.id).filter_by(name="Claire Aubert")).one()
    app.members.edit_member(EditMember(party_id=claire, version=None, last_name="Dupuis"))

    candidates = (StatedCandidate(person=claire),)
    with answering(lambda question: is_typo and "Dupuis" in question.text):
        app.voting.record_election(
            RecordElection(meeting_id=network.meeting_id, committee_id=CommitteeKind.BOARD, candidates=candidates)
        )

    minutes = read_with_names(app, network.meeting_id)
    assert minutes.count("Claire") == minutes.count(name) >= 2
