"""Somebody arrives while a vote is on the screen, and nobody thinks of F2: a name or a card is never a count."""

# ruff: noqa: F811
from __future__ import annotations

from datetime import date
from itertools import product

import pytest
from PySide6.QtWidgets import QComboBox, QLineEdit, QPlainTextEdit

from secretariat.core.signed_qr_codes import build_card_code
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.meetings.ui.live_meeting.page import LiveMeetingPage
from secretariat.features.meetings.voting.rules.enums import ResolutionState, VoteProcedure
from secretariat.features.members.commands import AddContact, EditMember, NewContact
from secretariat.ui.accidental_shortcut_guard import GAP_MS
from secretariat.ui.widgets.azerty_digit_input import VoteCountField
from tests.helpers.ui.live_assembly import assembly, check_in_members  # noqa: F401  (a fixture)
from tests.helpers.ui.live_meeting import Held
from tests.helpers.ui.simulated_user import SimulatedUser

# Each key of the vote begins a word; the last one is made of nothing but keys.
NAMES = ("perrier", "carpentier", "arno", "brun", "noel", "roux", "simon", "dupont", "xavier", "imbert", "mas", "car")


def sit(held: Held, hands: SimulatedUser, method: VoteProcedure | None = None) -> int:
    """Open the sitting without Abeille, who bears all the names; the resolution that is shown."""
    app = held.app
    late = held.app.members.member(held.people["Abeille"])
    app.members.edit_member(EditMember(party_id=late.id, version=late.version, name=" ".join(NAMES)))
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=held.meeting, title="Quitus", ballot=Ballot.OPEN))
    app.voting.create_resolutions_from_agenda(held.meeting)
    resolution = app.voting.resolutions(held.meeting)[0].id
    if method is not None:
        app.voting.set_method(resolution, method)
    check_in_members(held, "Tramontane", "Perdue", "Doyenne")
    held.page.activateWindow()
    held.page.opening.chair.field.setText("Hélène Fournier")
    held.page.opening.act()
    hands.wait()
    held.page.choose_point(next(point.key for point in held.page.points if point.resolution))
    hands.wait()
    held.page.take_focus()
    return resolution


def code(held: Held, number: str) -> str:
    return build_card_code(held.app.association.detail().card_key, number, date(2027, 12, 31))


@pytest.mark.parametrize(
    ("method", "keys"),
    [(None, ()), (None, ("Return", "C", "1")), (VoteProcedure.ROLL_CALL, ("Return", "C"))],
    ids=["not open", "being counted", "roll call"],
)
def test_a_name_or_a_card_is_an_arrival_and_leaves_the_vote_as_it_was(
    assembly: Held,
    hands: SimulatedUser,
    method: VoteProcedure | None,
    keys: tuple[str, ...],
) -> None:
    page = assembly.page
    resolution = sit(assembly, hands, method)
    late = assembly.people["Abeille"]
    hands.press(*keys)

    def vote() -> object:
        hands.wait(GAP_MS)
        detail = assembly.app.voting.vote_detail(resolution)
        assert not any(widget.isVisible() for widget in page.centre.prompts)
        return detail.resolution.state, detail.tally, [box.value for box in page.vote.boxes.values()]

    before = vote()
    assert page.vote.is_running == bool(keys)
    for word in (*NAMES[: -1 if method else None], code(assembly, page.finder.elector(late).number)):
        page.presence.check_in.arrival.clear()
        page.take_focus()
        hands.type(word)
        assert page.presence.check_in.arrival.field.text() == word
        assert vote() == before, word
    hands.press("Return")
    assert page.live.is_present(late)
    assert vote() == before


def test_keys_that_follow_one_another_quickly_are_still_keys(assembly: Held, hands: SimulatedUser) -> None:
    resolution = sit(assembly, hands)
    hands.type("c1a0r")  # « car », but for its digits
    hands.type("a0pr")
    hands.press("Return")
    detail = assembly.app.voting.vote_detail(resolution)
    assert (detail.resolution.state, detail.tally.for_count, detail.tally.against_count) == (
        ResolutionState.ADOPTED,
        2,
        1,
    )


@pytest.mark.parametrize("way", ["scanned", "scanned after a slip", "typed"])
def test_the_card_of_a_contact_names_its_bearer(assembly: Held, hands: SimulatedUser, way: str) -> None:
    app = assembly.app
    member = assembly.people["Abeille"]
    app.members.add_contact(
        AddContact(organisation_id=member, contact=NewContact(first_name="Paul", last_name="Martin"))
    )
    number = app.cards.draft(party_ids=[member], with_contacts=True).cards[-1].number
    assembly.page.activateWindow()
    hands.type(
        {"scanned": code(assembly, number), "typed": number}.get(way, "zz" + code(assembly, number)),
        into=assembly.page.presence.check_in.arrival.field,
    )
    hands.press("Return")
    assert [
        (movement.party_id, movement.person) for movement in app.live_meeting.detail(assembly.meeting).movements
    ] == [(member, "Paul Martin")]


@pytest.mark.parametrize("way", ["next point", "leaving", "closing", "the program ends"])
def test_a_note_without_its_entree_is_not_lost(assembly: Held, hands: SimulatedUser, way: str) -> None:
    sit(assembly, hands)
    page = assembly.page
    item = assembly.page.current_point().item_id
    page.context.ask = lambda *_question, **_options: True
    page.new_record()
    hands.type("Dit")
    if way == "the program ends":
        again = LiveMeetingPage(page.context)
        again.show_record(assembly.meeting)
        assert again.agenda.notes.field.toPlainText() == "Dit"
        return
    {"next point": page.go_next, "leaving": page.leave, "closing": page.meeting_actions.close}[way]()
    hands.wait()
    notes = assembly.app.live_meeting.detail(assembly.meeting).notes
    assert ([(note.text, note.agenda_item_id) for note in notes], page.context.drafts.names()) == ([("Dit", item)], ())


def test_who_leaves_with_a_proxy_in_hand_is_told_so(assembly: Held, hands: SimulatedUser) -> None:
    giver = assembly.people["Abeille"]
    holder = assembly.people["Tramontane"]
    check_in_members(assembly, "Abeille")
    sit(assembly, hands)
    assembly.page.meeting_actions.check_out(giver, holder)
    hands.wait()
    hands.press("F3")
    hands.type("tram")
    hands.press("Return")
    assert "Abeille" in assembly.page.presence.check_in.leaver_label.text()


@pytest.mark.parametrize("is_requested", [True, False])
def test_hands_that_were_counted_are_no_secret_ballots(
    assembly: Held, hands: SimulatedUser, is_requested: bool
) -> None:
    resolution = sit(assembly, hands)
    actions = assembly.page.meeting_actions
    hands.type("p2c1")
    actions.request_secret_ballot(3) if is_requested else actions.set_method(resolution, VoteProcedure.SECRET)
    hands.wait(GAP_MS)
    detail = assembly.app.voting.vote_detail(resolution)
    assert (detail.resolution.method, detail.tally.total) == (VoteProcedure.SECRET, 0)
    assert not assembly.page.vote.proclaim.isEnabled()


@pytest.mark.parametrize("method", [None, VoteProcedure.ROLL_CALL])
def test_counting_goes_on_around_a_scanned_card(
    assembly: Held, hands: SimulatedUser, method: VoteProcedure | None
) -> None:
    page = assembly.page
    resolution = sit(assembly, hands, method)
    late = assembly.people["Abeille"]
    hands.press("Return")
    hands.type("c" if method else "c1c")
    called = page.vote.voters.list.current_id()
    hands.type(code(assembly, page.finder.elector(late).number))
    hands.press("Return")
    assert page.vote.voters.list.current_id() == called
    hands.type("a" if method else "a1")
    hands.wait(GAP_MS)
    tally = assembly.app.voting.vote_detail(resolution).tally
    assert (page.live.is_present(late), tally.against_count, tally.total) == (True, 1, 2)


def test_the_name_of_a_stranger_answers_for_nobody_in_a_roll_call(assembly: Held, hands: SimulatedUser) -> None:
    resolution = sit(assembly, hands, VoteProcedure.ROLL_CALL)
    hands.press("Return")
    hands.type("capron")
    assert assembly.app.voting.vote_detail(resolution).tally.total == 0


def test_a_count_that_is_typed_while_the_vote_opens_is_that_count(assembly: Held, hands: SimulatedUser) -> None:
    sit(assembly, hands)
    with hands.slow_computer():
        hands.type("p2c1")
    assert [box.value for box in assembly.page.vote.boxes.values()][:2] == [2, 1]


def test_a_card_that_is_scanned_into_a_note_arrives_and_the_note_goes_on(assembly: Held, hands: SimulatedUser) -> None:
    sit(assembly, hands)
    page = assembly.page
    late = assembly.people["Abeille"]
    page.new_record()
    for typed in ("Il " + code(assembly, page.finder.elector(late).number), "dit"):
        hands.type(typed)
        hands.press("Return")
    assert (page.live.is_present(late), [note.text for note in page.live.detail.notes]) == (True, ["Il dit"])


@pytest.mark.parametrize("location", ["opening", "officers", "resolution", "correction"])
def test_no_field_of_a_sitting_keeps_a_card_that_is_scanned_into_it(
    assembly: Held, hands: SimulatedUser, location: str
) -> None:
    """Nor does it lose what stood there, selected or not."""
    page = assembly.page
    late = assembly.people["Abeille"]
    page.activateWindow()
    if location != "opening":
        sit(assembly, hands)
    door = page.presence.check_in
    ways = {"officers": page.show_officers, "resolution": page.meeting_actions.begin_resolution}
    if location == "correction":
        door.correction.show_for(page.finder.elector(assembly.people["Brume"]))
        door.correction.begin()
    ways.get(location, hands.wait)()
    hands.wait()
    fields = [
        widget for kind in (QLineEdit, QPlainTextEdit) for widget in page.findChildren(kind) if widget.isVisible()
    ]
    fields = [
        widget for widget in fields if widget is not door.arrival.field and not isinstance(widget, VoteCountField)
    ]
    assert fields
    for field, is_selected in product(fields, (False, True)):
        field.setFocus()
        field.clear()
        hands.type("Léa")
        if is_selected:
            field.selectAll()
        hands.type(code(assembly, page.finder.elector(late).number))
        hands.press("Return")
        assert (field.text() if isinstance(field, QLineEdit) else field.toPlainText()) == "Léa"
        assert field.hasFocus()
        assert page.live.is_present(late)
        assembly.app.undo()
        hands.wait()


def test_entree_takes_neither_of_two_who_bear_one_name(assembly: Held, hands: SimulatedUser) -> None:
    app = assembly.app
    page = assembly.page
    one, other = (app.members.member(assembly.people[name]) for name in ("Abeille", "Tramontane"))
    for namesake in (one, other):
        app.members.edit_member(EditMember(party_id=namesake.id, version=namesake.version, name="Martin Conseil"))
    page.activateWindow()
    hands.wait()
    door = page.presence.check_in
    hands.type("martin", into=door.arrival.field)
    hands.press("Return")
    assert not page.live.attendee_ids()
    assert "Plusieurs personnes correspondent" in door.arrival.message_label.text()
    hands.press("Down", "Down", "Return")
    assert list(page.live.attendee_ids()) == [other.id]
    hands.type("martin", into=door.arrival.field)
    hands.press("Return")  # perhaps only to see whether he is in
    assert list(page.live.attendee_ids()) == [other.id]
    hands.type("1")
    assert set(page.live.attendee_ids()) == {one.id, other.id}


@pytest.mark.parametrize("by_card", [True, False])
def test_who_comes_to_the_box_again_is_told_and_stays_ticked(
    assembly: Held, hands: SimulatedUser, by_card: bool
) -> None:
    page = assembly.page
    resolution = sit(assembly, hands, VoteProcedure.SECRET)
    hands.press("Return")
    picker = page.vote.voters.picker
    voter = page.finder.elector(assembly.people["Tramontane"])
    for _twice in range(2):
        picker.field.setFocus()
        hands.type(code(assembly, voter.number) if by_card else "tram")
        hands.press("Return")
        voters = assembly.app.voting.vote_detail(resolution).voters
        assert [row.name for row in voters if row.has_voted] == [voter.name]
    assert "a déjà voté" in picker.message_label.text()


@pytest.mark.parametrize("method", [None, VoteProcedure.ROLL_CALL])
def test_three_letters_and_entree_vote_nothing_though_nobody_is_called_so(
    assembly: Held, hands: SimulatedUser, method: VoteProcedure | None
) -> None:
    resolution = sit(assembly, hands, method)
    if method:
        hands.press("Return")
    hands.type("par")
    hands.press("Return")
    hands.wait(GAP_MS)
    detail = assembly.app.voting.vote_detail(resolution)
    assert (detail.resolution.figures, detail.tally.total) == (None, 0)


def test_a_deposit_slip_after_the_answers_of_a_roll_call_takes_none_of_them_back(
    assembly: Held, hands: SimulatedUser
) -> None:
    resolution = sit(assembly, hands, VoteProcedure.ROLL_CALL)
    hands.press("Return")
    hands.type("pcpm")
    assert assembly.app.voting.vote_detail(resolution).tally.total == 3


@pytest.mark.parametrize("where", ["a choice", "the screen of the room"])
def test_a_card_arrives_from_what_is_no_field_either(assembly: Held, hands: SimulatedUser, where: str) -> None:
    sit(assembly, hands)
    page = assembly.page
    late = assembly.people["Abeille"]
    page.meeting_actions.begin_resolution()
    hands.wait()
    choices = [widget for widget in page.findChildren(QComboBox) if widget.isVisible() and widget.isEnabled()]
    before = [widget.currentIndex() for widget in choices]
    if where != "a choice":
        page.show_screen()
        page.screen_window.activateWindow()
        hands.wait()
    for widget in choices if where == "a choice" else choices[:1]:
        if where == "a choice":
            widget.setFocus()
        hands.type(code(assembly, page.finder.elector(late).number))
        hands.press("Return")
        assert page.live.is_present(late)
    assert [widget.currentIndex() for widget in choices] == before


@pytest.mark.parametrize(("keys", "counts"), [("p2car", [2, 0, 1]), ("c1apr", [2, 1, 0]), ("prc0", [3, 0, 0])])
def test_keys_that_go_on_with_a_count_are_no_name(
    assembly: Held, hands: SimulatedUser, keys: str, counts: list[int]
) -> None:
    sit(assembly, hands)
    hands.type(keys)
    assert [box.value for box in assembly.page.vote.boxes.values()][:3] == counts
    assert not assembly.page.presence.check_in.arrival.field.text()


def test_letters_typed_over_a_vote_are_nobodys_initials(assembly: Held, hands: SimulatedUser) -> None:
    sit(assembly, hands)
    assert assembly.page.finder.find("par")  # « perrier arno »
    hands.type("par")
    hands.press("Return")
    assert not assembly.page.live.is_present(assembly.people["Abeille"])


def test_the_count_goes_on_in_its_box_after_a_name(assembly: Held, hands: SimulatedUser) -> None:
    sit(assembly, hands)
    hands.type("p1")
    hands.wait(GAP_MS)
    hands.type("carp")
    hands.press("Return")
    assert assembly.page.focusWidget() is next(iter(assembly.page.vote.boxes.values()))


def test_each_roll_call_begins_with_its_first_voter(assembly: Held, hands: SimulatedUser) -> None:
    app = assembly.app
    page = assembly.page
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=assembly.meeting, title="Budget", ballot=Ballot.OPEN))
    sit(assembly, hands, VoteProcedure.ROLL_CALL)
    second = app.voting.resolutions(assembly.meeting)[1].id
    app.voting.set_method(second, VoteProcedure.ROLL_CALL)
    for point in [point for point in page.points if point.resolution][:2]:
        page.choose_point(point.key)
        hands.wait()
        page.take_focus()
        hands.press("Return")
        hands.type("pcp")
        assert app.voting.vote_detail(point.resolution.id).tally.total == 3
        hands.press("Return")


def test_a_list_of_choices_that_is_open_keeps_its_choice_under_a_scan(assembly: Held, hands: SimulatedUser) -> None:
    sit(assembly, hands)
    page = assembly.page
    late = assembly.people["Abeille"]
    page.meeting_actions.begin_resolution()
    hands.wait()
    shown = (widget for widget in page.findChildren(QComboBox) if widget.isVisible())
    (method,) = (widget for widget in shown if widget.findText("Appel nominal") >= 0)
    before = method.currentText()
    hands.click(method)
    hands.type(code(assembly, page.finder.elector(late).number))
    hands.press("Return")
    assert (method.currentText(), page.live.is_present(late)) == (before, True)
