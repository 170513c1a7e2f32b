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
from secretariat.features.meetings.rules.vote_enums import ResolutionState, VoteProcedure
from secretariat.features.meetings.ui.live_meeting.page import LiveMeetingPage
from secretariat.features.members.commands import AddContact, EditMember, NewContact
from secretariat.ui.accidental_shortcut_guard import GAP_MS
from secretariat.ui.widgets.azerty_digit_input import VoteCountField
from tests.helpers.ui.live_assembly import assembly, check_in_members  # noqa: F401  (a fixture)
from tests.helpers.ui.live_meeting import Held
from tests.helpers.ui.simulated_user import SimulatedUser

# Each key of the vote begins a word; the last one is made of nothing but keys.
NAMES = ("perrier", "carpentier", "arno", "brun", "noel", "roux", "simon", "dupont", "xavier", "imbert", "mas", "car")


def sit(held: Held, user: SimulatedUser, method: VoteProcedure | None = None) -> int:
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
    user.wait()
    held.page.choose_point(next(point.key for point in held.page.points if point.resolution))
    user.wait()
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
    user: SimulatedUser,
    method: VoteProcedure | None,
    keys: tuple[str, ...],
) -> None:
    page = assembly.page
    resolution = sit(assembly, user, method)
    late = assembly.people["Abeille"]
    user.press(*keys)

    def vote() -> object:
        user.wait(GAP_MS)
        detail = assembly.app.voting.vote_detail(resolution)
        assert not any(widget.isVisible() for widget in page.centre.prompts)
        return detail.resolution.state, detail.tally, [box.value for box in page.vote.boxes.values()]

    before = vote()
    assert page.vote.is_running == bool(keys)
    for word in (*NAMES[: -1 if method else None], code(assembly, page.finder.elector(late).number)):
        page.presence.check_in.arrival.clear()
        page.take_focus()
        user.type(word)
        assert page.presence.check_in.arrival.field.text() == word
        assert vote() == before, word
    user.press("Return")
    assert page.live.is_present(late)
    assert vote() == before


def test_keys_that_follow_one_another_quickly_are_still_keys(assembly: Held, user: SimulatedUser) -> None:
    resolution = sit(assembly, user)
    user.type("c1a0r")  # « car », but for its digits
    user.type("a0pr")
    user.press("Return")
    detail = assembly.app.voting.vote_detail(resolution)
    assert (detail.resolution.state, detail.tally.for_count, detail.tally.against_count) == (
        ResolutionState.ADOPTED,
        2,
        1,
    )


@pytest.mark.parametrize("way", ["scanned", "scanned after a slip", "typed"])
def test_the_card_of_a_contact_names_its_bearer(assembly: Held, user: SimulatedUser, way: str) -> None:
    app = assembly.app
    member = assembly.people["Abeille"]
    app.members.add_contact(
        AddContact(organisation_id=member, contact=NewContact(first_name="Paul", last_name="Martin"))
    )
    number = app.cards.draft(party_ids=[member], with_contacts=True).cards[-1].number
    assembly.page.activateWindow()
    user.type(
        {"scanned": code(assembly, number), "typed": number}.get(way, "zz" + code(assembly, number)),
        into=assembly.page.presence.check_in.arrival.field,
    )
    user.press("Return")
    assert [
        (movement.party_id, movement.person) for movement in app.live_meeting.detail(assembly.meeting).movements
    ] == [(member, "Paul Martin")]


@pytest.mark.parametrize("way", ["next point", "leaving", "closing", "the program ends"])
def test_a_note_without_its_entree_is_not_lost(assembly: Held, user: SimulatedUser, way: str) -> None:
    sit(assembly, user)
    page = assembly.page
    item = assembly.page.current_point().item_id
    page.context.ask = lambda *_question, **_options: True
    page.new_record()
    user.type("Dit")
    if way == "the program ends":
        again = LiveMeetingPage(page.context)
        again.show_record(assembly.meeting)
        assert again.agenda.notes.field.toPlainText() == "Dit"
        return
    {"next point": page.go_next, "leaving": page.leave, "closing": page.meeting_actions.close}[way]()
    user.wait()
    notes = assembly.app.live_meeting.detail(assembly.meeting).notes
    assert ([(note.text, note.agenda_item_id) for note in notes], page.context.drafts.names()) == ([("Dit", item)], ())


def test_who_leaves_with_a_proxy_in_hand_is_told_so(assembly: Held, user: SimulatedUser) -> None:
    giver = assembly.people["Abeille"]
    holder = assembly.people["Tramontane"]
    check_in_members(assembly, "Abeille")
    sit(assembly, user)
    assembly.page.meeting_actions.check_out(giver, holder)
    user.wait()
    user.press("F3")
    user.type("tram")
    user.press("Return")
    assert "Abeille" in assembly.page.presence.check_in.leaver_label.text()


@pytest.mark.parametrize("is_requested", [True, False])
def test_hands_that_were_counted_are_no_secret_ballots(assembly: Held, user: SimulatedUser, is_requested: bool) -> None:
    resolution = sit(assembly, user)
    actions = assembly.page.meeting_actions
    user.type("p2c1")
    actions.request_secret_ballot(3) if is_requested else actions.set_method(resolution, VoteProcedure.SECRET)
    user.wait(GAP_MS)
    detail = assembly.app.voting.vote_detail(resolution)
    assert (detail.resolution.method, detail.tally.total) == (VoteProcedure.SECRET, 0)
    assert not assembly.page.vote.proclaim.isEnabled()


@pytest.mark.parametrize("method", [None, VoteProcedure.ROLL_CALL])
def test_counting_goes_on_around_a_scanned_card(
    assembly: Held, user: SimulatedUser, method: VoteProcedure | None
) -> None:
    page = assembly.page
    resolution = sit(assembly, user, method)
    late = assembly.people["Abeille"]
    user.press("Return")
    user.type("c" if method else "c1c")
    called = page.vote.voters.list.current_id()
    user.type(code(assembly, page.finder.elector(late).number))
    user.press("Return")
    assert page.vote.voters.list.current_id() == called
    user.type("a" if method else "a1")
    user.wait(GAP_MS)
    tally = assembly.app.voting.vote_detail(resolution).tally
    assert (page.live.is_present(late), tally.against_count, tally.total) == (True, 1, 2)


def test_the_name_of_a_stranger_answers_for_nobody_in_a_roll_call(assembly: Held, user: SimulatedUser) -> None:
    resolution = sit(assembly, user, VoteProcedure.ROLL_CALL)
    user.press("Return")
    user.type("capron")
    assert assembly.app.voting.vote_detail(resolution).tally.total == 0


def test_a_count_that_is_typed_while_the_vote_opens_is_that_count(assembly: Held, user: SimulatedUser) -> None:
    sit(assembly, user)
    with user.slow_computer():
        user.type("p2c1")
    assert [box.value for box in assembly.page.vote.boxes.values()][:2] == [2, 1]


def test_a_card_that_is_scanned_into_a_note_arrives_and_the_note_goes_on(assembly: Held, user: SimulatedUser) -> None:
    sit(assembly, user)
    page = assembly.page
    late = assembly.people["Abeille"]
    page.new_record()
    for typed in ("Il " + code(assembly, page.finder.elector(late).number), "dit"):
        user.type(typed)
        user.press("Return")
    assert (page.live.is_present(late), [note.text for note in page.live.detail.notes]) == (True, ["Il dit"])


@pytest.mark.parametrize("location", ["opening", "officers", "resolution", "correction"])
def test_no_field_of_a_sitting_keeps_a_card_that_is_scanned_into_it(
    assembly: Held, user: SimulatedUser, location: str
) -> None:
    """Nor does it lose what stood there, selected or not."""
    page = assembly.page
    late = assembly.people["Abeille"]
    page.activateWindow()
    if location != "opening":
        sit(assembly, user)
    door = page.presence.check_in
    ways = {"officers": page.show_officers, "resolution": page.meeting_actions.begin_resolution}
    if location == "correction":
        door.correction.show_for(page.finder.elector(assembly.people["Brume"]))
        door.correction.begin()
    ways.get(location, user.wait)()
    user.wait()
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
        user.type("Léa")
        if is_selected:
            field.selectAll()
        user.type(code(assembly, page.finder.elector(late).number))
        user.press("Return")
        assert (field.text() if isinstance(field, QLineEdit) else field.toPlainText()) == "Léa"
        assert field.hasFocus()
        assert page.live.is_present(late)
        assembly.app.undo()
        user.wait()


def test_entree_takes_neither_of_two_who_bear_one_name(assembly: Held, user: SimulatedUser) -> None:
    app = assembly.app
    page = assembly.page
    one, other = (app.members.member(assembly.people[name]) for name in ("Abeille", "Tramontane"))
    for namesake in (one, other):
        app.members.edit_member(EditMember(party_id=namesake.id, version=namesake.version, name="Martin Conseil"))
    page.activateWindow()
    user.wait()
    door = page.presence.check_in
    user.type("martin", into=door.arrival.field)
    user.press("Return")
    assert not page.live.attendee_ids()
    assert "Plusieurs personnes correspondent" in door.arrival.message_label.text()
    user.press("Down", "Down", "Return")
    assert list(page.live.attendee_ids()) == [other.id]
    user.type("martin", into=door.arrival.field)
    user.press("Return")  # perhaps only to see whether he is in
    assert list(page.live.attendee_ids()) == [other.id]
    user.type("1")
    assert set(page.live.attendee_ids()) == {one.id, other.id}


@pytest.mark.parametrize("by_card", [True, False])
def test_who_comes_to_the_box_again_is_told_and_stays_ticked(
    assembly: Held, user: SimulatedUser, by_card: bool
) -> None:
    page = assembly.page
    resolution = sit(assembly, user, VoteProcedure.SECRET)
    user.press("Return")
    picker = page.vote.voters.picker
    voter = page.finder.elector(assembly.people["Tramontane"])
    for _twice in range(2):
        picker.field.setFocus()
        user.type(code(assembly, voter.number) if by_card else "tram")
        user.press("Return")
        voters = assembly.app.voting.vote_detail(resolution).voters
        assert [row.name for row in voters if row.has_voted] == [voter.name]
    assert "a déjà voté" in picker.message_label.text()


@pytest.mark.parametrize("method", [None, VoteProcedure.ROLL_CALL])
def test_three_letters_and_entree_vote_nothing_though_nobody_is_called_so(
    assembly: Held, user: SimulatedUser, method: VoteProcedure | None
) -> None:
    resolution = sit(assembly, user, method)
    if method:
        user.press("Return")
    user.type("par")
    user.press("Return")
    user.wait(GAP_MS)
    detail = assembly.app.voting.vote_detail(resolution)
    assert (detail.resolution.figures, detail.tally.total) == (None, 0)


def test_a_deposit_slip_after_the_answers_of_a_roll_call_takes_none_of_them_back(
    assembly: Held, user: SimulatedUser
) -> None:
    resolution = sit(assembly, user, VoteProcedure.ROLL_CALL)
    user.press("Return")
    user.type("pcpm")
    assert assembly.app.voting.vote_detail(resolution).tally.total == 3


@pytest.mark.parametrize("where", ["a choice", "the screen of the room"])
def test_a_card_arrives_from_what_is_no_field_either(assembly: Held, user: SimulatedUser, where: str) -> None:
    sit(assembly, user)
    page = assembly.page
    late = assembly.people["Abeille"]
    page.meeting_actions.begin_resolution()
    user.wait()
    choices = [widget for widget in page.findChildren(QComboBox) if widget.isVisible() and widget.isEnabled()]
    before = [widget.currentIndex() for widget in choices]
    if where != "a choice":
        page.show_screen()
        page.screen_window.activateWindow()
        user.wait()
    for widget in choices if where == "a choice" else choices[:1]:
        if where == "a choice":
            widget.setFocus()
        user.type(code(assembly, page.finder.elector(late).number))
        user.press("Return")
        assert page.live.is_present(late)
    assert [widget.currentIndex() for widget in choices] == before


@pytest.mark.parametrize(("keys", "counts"), [("p2car", [2, 0, 1]), ("c1apr", [2, 1, 0]), ("prc0", [3, 0, 0])])
def test_keys_that_go_on_with_a_count_are_no_name(
    assembly: Held, user: SimulatedUser, keys: str, counts: list[int]
) -> None:
    sit(assembly, user)
    user.type(keys)
    assert [box.value for box in assembly.page.vote.boxes.values()][:3] == counts
    assert not assembly.page.presence.check_in.arrival.field.text()


def test_letters_typed_over_a_vote_are_nobodys_initials(assembly: Held, user: SimulatedUser) -> None:
    sit(assembly, user)
    assert assembly.page.finder.find("par")  # « perrier arno »
    user.type("par")
    user.press("Return")
    assert not assembly.page.live.is_present(assembly.people["Abeille"])


def test_the_count_goes_on_in_its_box_after_a_name(assembly: Held, user: SimulatedUser) -> None:
    sit(assembly, user)
    user.type("p1")
    user.wait(GAP_MS)
    user.type("carp")
    user.press("Return")
    assert assembly.page.focusWidget() is next(iter(assembly.page.vote.boxes.values()))


def test_each_roll_call_begins_with_its_first_voter(assembly: Held, user: SimulatedUser) -> None:
    app = assembly.app
    page = assembly.page
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=assembly.meeting, title="Budget", ballot=Ballot.OPEN))
    sit(assembly, user, VoteProcedure.ROLL_CALL)
    second = app.voting.resolutions(assembly.meeting)[1].id
    app.voting.set_method(second, VoteProcedure.ROLL_CALL)
    for point in [point for point in page.points if point.resolution][:2]:
        page.choose_point(point.key)
        user.wait()
        page.take_focus()
        user.press("Return")
        user.type("pcp")
        assert app.voting.vote_detail(point.resolution.id).tally.total == 3
        user.press("Return")


def test_a_list_of_choices_that_is_open_keeps_its_choice_under_a_scan(assembly: Held, user: SimulatedUser) -> None:
    sit(assembly, user)
    page = assembly.page
    late = assembly.people["Abeille"]
    page.meeting_actions.begin_resolution()
    user.wait()
    shown = (widget for widget in page.findChildren(QComboBox) if widget.isVisible())
    (method,) = (widget for widget in shown if widget.findText("Appel nominal") >= 0)
    before = method.currentText()
    user.click(method)
    user.type(code(assembly, page.finder.elector(late).number))
    user.press("Return")
    assert (method.currentText(), page.live.is_present(late)) == (before, True)
