"""What follows from an action for others is told with it, wherever the action comes from."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.i18n import get_language, set_language
from secretariat.db.change_feed import Changes
from secretariat.features.committees.commands import SaveCommittee, SaveMandate
from secretariat.features.committees.models import Mandate
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.events.commands.events import CreateEvent, EditEvent, PostponeEvent, RegisterParticipant
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.states import Ballot, MeetingState
from secretariat.features.meetings.voting.commands import SaveElection, SaveResolution
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from tests.helpers.services.board_sample import prepare_board
from tests.helpers.services.dues_sample import prepare_with_dues
from tests.helpers.services.meetings_sample import HELD_ON, MeetingSample, build_assembly, prepare

pytestmark = pytest.mark.release  # scenarios across features

DINNER = date(2027, 6, 15)


@pytest.fixture(autouse=True)
def french() -> Iterator[None]:
    before = get_language()
    set_language("fr")
    yield
    set_language(before)


class Scene:
    """An assembly that is convened, with a pouvoir; a dinner with three people; a mandate."""

    def __init__(self, app: Application, sample: MeetingSample) -> None:
        self.app = app
        self.sample = sample
        self.meeting = sample.meeting_id
        abeille = sample.members["Abeille"]
        tramontane = sample.members["Tramontane"]
        self.leaver = abeille
        self.dinner = app.events.create_event(self.event())
        app.events.register(RegisterParticipant(event_id=self.dinner, organisation_id=abeille, name="Claire Aubert"))
        for name in ("Bruno Berger", "Chloé Caron"):
            app.events.register(RegisterParticipant(event_id=self.dinner, name=name))
        app.meetings.convene(self.meeting)
        app.proxies.record(RecordProxy(meeting_id=self.meeting, giver_id=tramontane, holder_id=abeille))
        (contact,) = app.members.member(abeille).contacts
        self.contact = contact.id
        board = app.committees.save_committee(SaveCommittee(kind=CommitteeKind.BOARD, name="Conseil d’administration"))
        app.committees.save_mandate(
            SaveMandate(body_id=board, person_id=contact.person_id, organisation_id=abeille, starts_on=date(2026, 6, 1))
        )

    def event(self, **changes: Any) -> CreateEvent:
        values = {"title": "Dîner", "starts_on": DINNER, "starts": time(19), "ends_on": DINNER, "ends": time(22)}
        return CreateEvent(**{**values, **changes})

    def version(self) -> int:
        return self.app.events.detail(self.dinner).row.version

    def edit(self, **changes: Any) -> None:
        command = self.event(**changes)
        given = {name: getattr(command, name) for name in EditEvent.__dataclass_fields__ if hasattr(command, name)}
        self.app.events.edit_event(EditEvent(event_id=self.dinner, version=self.version(), **given))

    def change(self, **changes: Any) -> None:
        self.app.meetings.save_meeting(replace(build_assembly(**changes), meeting_id=self.meeting))


@pytest.fixture
def scene(app: Application, clock: FixedClock) -> Scene:
    clock.instant = datetime(2027, 6, 1, 12, tzinfo=ZoneInfo("Europe/Paris"))
    return Scene(app, prepare(app))


NOTIFY_ATTENDEES = "Pensez à prévenir les 3 personnes inscrites."
CONVENED = "Les convocations déjà envoyées n’indiquent pas ce changement. Prévenez les personnes convoquées."
LEFT = (
    "1 inscription à un événement à venir est conservée.",
    "1 pouvoir n’est plus valable pour une prochaine réunion. Vérifiez la page « Pouvoirs ».",
    "Un mandat est toujours en cours (Conseil d’administration). Terminez-le si nécessaire.",
)
ACTIONS: dict[str, tuple[Callable[[Scene], object], tuple[str, ...]]] = {
    "an event is cancelled": (lambda scenario: scenario.app.events.cancel_event(scenario.dinner), (NOTIFY_ATTENDEES,)),
    "an event is left without a date": (
        lambda scenario: scenario.app.events.postpone(
            PostponeEvent(event_id=scenario.dinner, version=scenario.version())
        ),
        (NOTIFY_ATTENDEES,),
    ),
    "an event begins earlier": (lambda scenario: scenario.edit(starts=time(18)), (NOTIFY_ATTENDEES,)),
    "an event takes place elsewhere": (lambda scenario: scenario.edit(place="Amphi"), (NOTIFY_ATTENDEES,)),
    "an event is described": (lambda scenario: scenario.edit(description="Menu"), ()),
    "an event has fewer places than people": (
        lambda scenario: scenario.edit(capacity=2),
        ("3 personnes sont inscrites, alors que l’événement est limité à 2 places.",),
    ),
    "an event is closed": (lambda scenario: scenario.app.events.close_registrations(scenario.dinner), ()),
    "an event falls on a holiday": (
        lambda scenario: scenario.app.events.create_event(
            scenario.event(starts_on=date(2027, 7, 14), ends_on=date(2027, 7, 14))
        ),
        ("Mercredi 14 juillet 2027 est un jour férié (Fête nationale).",),
    ),
    "an event is past": (
        lambda scenario: scenario.app.events.create_event(
            scenario.event(starts_on=date(2027, 1, 15), ends_on=date(2027, 1, 15))
        ),
        ("Vendredi 15 janvier 2027 est passé : vérifiez la date.",),
    ),
    "an assembly has another day": (lambda scenario: scenario.change(held_on=HELD_ON + timedelta(days=1)), (CONVENED,)),
    "an assembly has another room": (lambda scenario: scenario.change(room="Salle B"), (CONVENED,)),
    "an assembly has another title": (lambda scenario: scenario.change(title="AG"), ()),
    "an assembly is cancelled": (
        lambda scenario: scenario.app.meetings.end_meeting(scenario.meeting, MeetingState.CANCELLED),
        (CONVENED,),
    ),
    "a member resigns": (
        lambda scenario: scenario.app.members.change_state(
            ChangeState(party_id=scenario.leaver, state=State.RESIGNED, since=date(2027, 6, 1))
        ),
        LEFT,
    ),
    "a member leaves after the assembly": (
        lambda scenario: scenario.app.members.change_state(
            ChangeState(party_id=scenario.leaver, state=State.RESIGNED, since=date(2027, 12, 31))
        ),
        LEFT[2:],
    ),
    "a member is suspended": (
        lambda scenario: scenario.app.members.change_state(
            ChangeState(party_id=scenario.leaver, state=State.SUSPENDED, since=date(2027, 6, 1))
        ),
        LEFT[1:2],
    ),
    "a contact leaves its organisation": (
        lambda scenario: scenario.app.members.remove_contact(scenario.contact),
        (*LEFT[2:], "Abeille Data n’a plus de représentant."),
    ),
    "a candidate is deleted": (
        lambda scenario: scenario.app.members.delete_members([scenario.sample.members["Bocage"]]),
        ("1 personne rattachée à cette fiche (contact ou responsable légal) est aussi supprimée.",),
    ),
}


@pytest.mark.parametrize("name", ACTIONS)
def test_what_follows_for_others_is_told_with_the_action(scene: Scene, name: str) -> None:
    """It is said once, and not of an action that is taken back."""
    commits: list[Changes] = []
    scene.app.changes.subscribe(commits.append)
    act, expected = ACTIONS[name]
    act(scene)
    plain = tuple(text.replace("\u00a0", " ") for text in commits[-1].notices)
    assert plain == expected
    scene.app.undo()
    assert commits[-1].notices == ()


def test_who_leaves_the_board_and_keeps_an_office_is_named(app: Application) -> None:
    """He had lost the election, and stood on the list for the prefecture."""
    _meeting, people = prepare_board(app)
    loser, winner = list(people.values())[:2]
    bureau = app.committees.save_committee(SaveCommittee(name="Bureau", kind=CommitteeKind.BUREAU))
    day = date(2027, 5, 3)
    for mandate in app.committees.mandates(app.committees.committees()[0].id, day):
        if mandate.person_id == loser:
            with app.store.write("Ends") as unit:
                unit.get(Mandate, mandate.id).ended_on = day
    app.committees.save_mandate(
        SaveMandate(body_id=bureau, person_id=loser, starts_on=date(2026, 6, 1), title="Trésorier")
    )
    heard: list[Changes] = []
    app.changes.subscribe(heard.append)
    app.committees.save_mandate(SaveMandate(body_id=bureau, person_id=winner, starts_on=day))
    assert "Trésorier" in " ".join(heard[-1].notices)


def test_a_resolution_follows_its_point_unless_it_has_words_of_its_own(app: Application) -> None:
    """The convocation said one thing, and another was put to the vote."""
    meeting, _people = prepare_board(app)
    point = SaveAgendaItem(meeting_id=meeting, title="Budget", ballot=Ballot.OPEN)
    point = replace(point, item_id=app.meetings.save_agenda_item(point))
    app.voting.create_resolutions_from_agenda(meeting)
    heard: list[Changes] = []
    app.changes.subscribe(heard.append)
    app.meetings.save_agenda_item(replace(point, title="Budget revu", details="120 000 €.", ballot=Ballot.SECRET))
    assert app.voting.resolutions(meeting)[-1].method == "secret"
    last_resolution = app.voting.resolutions(meeting)[-1]
    assert (last_resolution.title, last_resolution.text, heard[-1].notices) == ("Budget revu", "120 000 €.", ())
    app.voting.save_resolution(
        SaveResolution(
            meeting_id=meeting,
            resolution_id=last_resolution.id,
            title="Budget 2028",
            text="90 000 €.",
            agenda_item_id=point.item_id,
        )
    )
    assert [item.details for item in app.meetings.detail(meeting).agenda if item.id == point.item_id] == ["90 000 €."]
    app.voting.save_resolution(
        SaveResolution(meeting_id=meeting, title="Salon", text="Oui.", agenda_item_id=point.item_id)
    )
    app.meetings.save_agenda_item(replace(point, title="Budget voté", details="120 000 €."))
    assert "le modifier aussi" in heard[-1].notices[0]


def test_an_election_that_does_not_follow_its_point_is_told(app: Application) -> None:
    meeting = prepare(app).meeting_id
    point = SaveAgendaItem(meeting_id=meeting, title="Élections", ballot=Ballot.SECRET)
    point = replace(point, item_id=app.meetings.save_agenda_item(point))
    body = app.committees.save_committee(SaveCommittee(kind=CommitteeKind.BOARD, name="Conseil d’administration"))
    app.voting.save_election(
        SaveElection(meeting_id=meeting, body_id=body, seats=2, title="Conseil", agenda_item_id=point.item_id)
    )
    heard: list[Changes] = []
    app.changes.subscribe(heard.append)
    app.meetings.save_agenda_item(replace(point, title="Élection du bureau", ballot=Ballot.NONE))
    assert ["n’a pas changé" in notice or "toujours prévue" in notice for notice in heard[-1].notices] == [True, True]


def test_who_is_put_away_still_owes_and_that_is_said(app: Application) -> None:
    prepare_with_dues(app)
    debtors = {due.name: due.party_id for due in app.dues.campaign_detail(None).rows}
    heard: list[Changes] = []
    app.changes.subscribe(heard.append)
    app.members.archive_members([debtors["Nacelle"]])
    app.members.archive_members([debtors["Atelier Brume"], debtors["Caillou & Fils"]])
    app.members.archive_members([debtors["Nacelle"]], archived=False)
    assert [" ".join(" ".join(changes.notices).split()) for changes in heard] == [
        "1 cotisation reste due (1 200,00 €) : voir « Cotisations ».",
        "2 cotisations restent dues (900,00 €) : voir « Cotisations ».",
        "",
    ]
