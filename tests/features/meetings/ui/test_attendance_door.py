"""Test the attendance list at the door: proxies typed quickly, latecomers, departures and admitted voters."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.signed_qr_codes import build_proxy_code
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rows import MeetingAttendanceRow
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.rules.vote_keys import build_vote_key
from secretariat.features.meetings.ui.attendance_entry_view import AttendanceView
from secretariat.features.meetings.ui.stay_dialog import StayDialog
from secretariat.features.members.commands import AddContact, NewContact
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.theme import Theme
from tests.helpers.club import create_club
from tests.helpers.families import add_families
from tests.helpers.services.board_sample import at, prepare_board
from tests.helpers.services.evoting_sample import prepare_evoting
from tests.helpers.services.holding import record_vote, tick
from tests.helpers.services.meetings_sample import prepare
from tests.helpers.services.voting_sample import add_resolution, set_rule
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.page_setup import new_file, recording_context
from tests.helpers.ui.signing_steps import dialog
from tests.helpers.ui.simulated_user import SimulatedUser


@pytest.fixture
def clock() -> FixedClock:
    return FixedClock(at(15, 0))


@pytest.fixture
def app(tmp_path: Path, clock: FixedClock) -> Iterator[Application]:
    yield from new_file(tmp_path, clock)


class Door:
    def __init__(self, app: Application, view: AttendanceView, user: SimulatedUser) -> None:
        self.app = app
        self.view = view
        self.user = user
        self.meeting_id = 0

    def open(self, meeting_id: int) -> None:
        self.meeting_id = meeting_id
        self.view.open_meeting(self.app.meetings.detail(meeting_id))
        self.user.wait()

    def select(self, party_id: int) -> None:
        self.view.select_member(party_id)
        self.user.wait()
        self.view.table.setFocus()

    def tick(self, name: str) -> None:
        self.user.type(name, into=self.view.search)
        self.user.press("Return")

    def read_row(self, party_id: int) -> MeetingAttendanceRow:
        return next(row for row in self.app.meetings.attendance(self.meeting_id) if row.party_id == party_id)


@pytest.fixture
def door(app: Application, runner: JobRunner, app_theme: Theme, user: SimulatedUser) -> Iterator[Door]:
    for context in recording_context(app, runner, app_theme, []):
        view = AttendanceView(context)
        view.resize(1100, 700)
        view.show()
        view.activateWindow()
        yield Door(app, view, user)
        user.wait()
        view.close()
        view.deleteLater()


def test_the_holder_may_be_typed_right_after_the_key_for_represented(app: Application, door: Door) -> None:
    meeting_id, people = prepare_board(app)
    tick(app, meeting_id, [people["Maud"]])
    door.open(meeting_id)

    door.select(people["Hugo"])
    door.user.type("rmaud")
    door.user.press("Return")
    assert door.read_row(people["Hugo"]).represented_by == "Maud Texier"


def test_a_scanned_proxy_form_asks_for_its_holder(app: Application, clock: FixedClock, door: Door) -> None:
    clock.instant = at(15, 0).replace(day=10)
    sample = prepare(app)
    door.open(sample.meeting_id)
    giver_id = sample.members["Tramontane"]

    door.view.handle_scan(
        build_proxy_code(app.association.detail().card_key, "2027-AGO-01", door.read_row(giver_id).number)
    )
    door.user.wait()
    door.user.type("claire aub")
    door.user.press("Return")
    assert [(row.giver, row.holder) for row in app.proxies.detail(sample.meeting_id).rows] == [
        ("Tramontane", "Abeille Data")
    ]


def test_whoever_is_ticked_after_a_result_is_a_latecomer_unless_she_says_otherwise(
    app: Application, door: Door
) -> None:
    meeting_id, people = prepare_board(app)
    tick(app, meeting_id, [party_id for name, party_id in people.items() if name not in ("Hugo", "Maud")])
    budget = add_resolution(app, meeting_id, "Budget")
    door.open(meeting_id)
    assert not door.view.latecomers.isVisible()

    record_vote(app, meeting_id, budget, 10, 5)
    door.user.wait(300)
    door.tick("hugo")
    assert door.read_row(people["Hugo"]).arrived_after == build_vote_key(budget)
    assert [" ".join(line.stay.split()) for line in door.view.model.rows if line.stay] == ["Arrivée après « Budget »"]
    assert "15 sur 17" in door.view.quorum_label.text()
    assert "16 sur 17" in door.view.quorum_label.text()
    assert_accessible(door.view)
    assert_no_cut_text(door.view, allow_elided=True)

    door.view.latecomers.click()
    door.tick("maud")
    assert door.read_row(people["Maud"]).arrived_after is None


def test_a_list_begun_after_the_votes_makes_no_latecomer(app: Application, door: Door) -> None:
    meeting_id, people = prepare_board(app)
    record_vote(app, meeting_id, add_resolution(app, meeting_id, "Budget"))
    door.open(meeting_id)

    for name in ("Hugo", "Maud"):
        door.tick(name)
        row = door.read_row(people[name])
        assert (row.presence, row.arrived_after) == ("present", None)


def test_a_leaver_gives_a_proxy_after_a_vote(app: Application, door: Door) -> None:
    meeting_id, people = prepare_board(app)
    tick(app, meeting_id)
    budget = add_resolution(app, meeting_id, "Budget")
    record_vote(app, meeting_id, budget)
    door.open(meeting_id)

    door.select(people["Hugo"])
    door.user.click(door.view.stay_button)
    stay = dialog(StayDialog)
    door.user.press("Down", "Down")
    door.user.type("maud", into=stay.form.fields["holder_id"].control)
    door.user.click(stay.submit_button)

    row = door.read_row(people["Hugo"])
    assert (row.left_after, row.departure_holder_id) == (build_vote_key(budget), people["Maud"])


def test_a_proxy_over_the_limit_says_why_it_is_not_counted(app: Application, door: Door) -> None:
    meeting_id, people = prepare_board(app)
    for giver in ("Hugo", "Inès"):
        app.proxies.record(RecordProxy(meeting_id=meeting_id, giver_id=people[giver], holder_id=people["Léa"]))
    door.open(meeting_id)
    assert "nombre maximal de pouvoirs" in door.view.proxy_strip.text.text()


def test_one_member_who_pays_at_the_door_is_admitted_to_vote(app: Application, door: Door) -> None:
    sample = prepare(app)
    set_rule(app, "requires_up_to_date", True, MeetingKind.ORDINARY)
    late_payer = sample.members["Brume"]
    voteless = sample.members["Amie"]
    tick(app, sample.meeting_id, [late_payer, voteless])
    door.open(sample.meeting_id)

    door.select(late_payer)
    door.user.click(door.view.admit_selected)
    assert (door.read_row(late_payer).votes, door.read_row(voteless).votes) == (1, 0)


def test_a_holder_is_found_by_the_name_of_her_organisation(app: Application, door: Door) -> None:
    sample = prepare(app)
    door.open(sample.meeting_id)

    door.select(sample.members["Tramontane"])
    door.user.type("abeille", into=door.view.holder)
    door.user.press("Return")
    assert [row.holder for row in app.proxies.detail(sample.meeting_id).rows] == ["Abeille Data"]


def test_a_refused_holder_is_explained_under_her_field(app: Application, door: Door) -> None:
    meeting_id, people = prepare_board(app)
    app.proxies.record(RecordProxy(meeting_id=meeting_id, giver_id=people["Inès"], holder_id=people["Maud"]))
    tick(app, meeting_id, [people["Hugo"], people["Maud"]])
    door.open(meeting_id)

    door.select(people["Hugo"])
    door.user.click(door.view.stay_button)
    stay = dialog(StayDialog)
    door.user.press("Down")
    holder = stay.form.fields["holder_id"].control
    door.user.type("maud", into=holder)
    door.user.click(stay.submit_button)
    door.user.wait(200)

    assert stay.form.invalid_keys() == ("holder_id",)
    assert holder.visibleRegion().boundingRect() == holder.rect()
    stay.reject()


def test_the_door_shows_who_voted_online_and_the_quorum_that_they_make(
    app: Application, clock: FixedClock, door: Door
) -> None:
    sample = prepare_evoting(app, clock, quorum="1/2", quorum_counts_advance=True)
    sample.give_proxy(4, 3)
    sample.import_votes("Numéro;Rapport moral", "3;Pour")
    sample.attend(1, 2)
    app.minutes.page(sample.meeting)
    door.open(sample.meeting)

    assert door.view.quorum_label.text().endswith("dont 2 en ligne.")
    assert not door.view.proxy_strip.isVisible()
    assert [line.row.party_id for line in door.view.model.rows if line.stay == "A voté en ligne"] == [sample.members[3]]


def add_colleagues(app: Application, company_id: int, *first_names: str) -> None:
    for first_name in first_names:
        contact = NewContact(civility="Monsieur", first_name=first_name, last_name="Petit")
        app.members.add_contact(AddContact(organisation_id=company_id, contact=contact))


def test_a_contact_is_found_at_the_door_and_as_a_holder(app: Application, door: Door) -> None:
    sample = prepare(app)
    add_colleagues(app, sample.members["Abeille"], "Julien")
    door.open(sample.meeting_id)

    door.tick("julien")
    assert door.read_row(sample.members["Abeille"]).name == "Julien Petit"

    door.select(sample.members["Tramontane"])
    door.user.type("julien", into=door.view.holder)
    door.user.press("Return")
    assert door.read_row(sample.members["Tramontane"]).represented_by == "Abeille Data"


def test_a_name_that_two_contacts_share_asks_who_came(app: Application, door: Door) -> None:
    sample = prepare(app)
    add_colleagues(app, sample.members["Abeille"], "Julien", "Marc")
    door.open(sample.meeting_id)

    door.tick("petit")
    assert door.read_row(sample.members["Abeille"]).presence is None
    door.user.type(" marc")
    door.user.press("Return")
    row = door.read_row(sample.members["Abeille"])
    assert (row.presence, row.name) == ("present", "Marc Petit")


def test_a_ticked_line_takes_the_name_of_somebody_unknown(app: Application, door: Door) -> None:
    sample = prepare(app)
    tick(app, sample.meeting_id, [sample.members["Abeille"]], AttendanceStatus.REMOTE)
    door.open(sample.meeting_id)

    door.select(sample.members["Abeille"])
    door.user.type("Nina Roux", into=door.view.delegate)
    door.user.press("Return")
    row = door.read_row(sample.members["Abeille"])
    assert (row.presence, row.name, row.organisation) == ("remote", "Nina Roux", "Abeille Data")


def test_a_parent_is_offered_once_as_a_holder(app: Application, door: Door) -> None:
    create_club(app)
    family = add_families(app)
    set_rule(app, "voting_age", 18, MeetingKind.ORDINARY)
    door.open(app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today)))
    tick(app, door.meeting_id, [family.lea])
    door.user.wait(300)

    holders = {label: choice.value for label, choice in door.view.holder.choices.items()}
    assert holders == {
        "Jean-Pierre Barbier": family.jean_pierre,
        "Monique Barbier": family.monique,
        "Sophie Martin": family.lea,
    }
