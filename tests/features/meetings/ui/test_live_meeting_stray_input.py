"""Test keys typed during a live meeting: a name or a card is an arrival, and never a count or part of a note."""

# ruff: noqa: F811
from __future__ import annotations

from collections.abc import Callable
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
from tests.helpers.ui.live_meeting import LiveMeetingDriver
from tests.helpers.ui.simulated_user import SimulatedUser

# Each shortcut key of a vote begins one of these names, and the last name consists only of shortcut keys.
NAMES = ("perrier", "carpentier", "arno", "brun", "noel", "roux", "simon", "dupont", "xavier", "imbert", "mas", "car")


def open_without_abeille(driver: LiveMeetingDriver, user: SimulatedUser, method: VoteProcedure | None = None) -> int:
    """Open the meeting without Abeille, renamed to all of ``NAMES``, and return the id of the resolution shown."""
    app = driver.app
    latecomer = driver.app.members.member(driver.people["Abeille"])
    app.members.edit_member(EditMember(party_id=latecomer.id, version=latecomer.version, name=" ".join(NAMES)))

    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=driver.meeting, title="Quitus", ballot=Ballot.OPEN))
    app.voting.create_resolutions_from_agenda(driver.meeting)
    resolution = app.voting.resolutions(driver.meeting)[0].id
    if method is not None:
        app.voting.set_method(resolution, method)

    check_in_members(driver, "Tramontane", "Perdue", "Doyenne")
    driver.page.activateWindow()
    driver.page.opening.chair.field.setText("Hélène Fournier")
    driver.page.opening.act()
    user.wait()

    driver.page.choose_point(next(point.key for point in driver.page.points if point.resolution))
    user.wait()
    driver.page.take_focus()
    return resolution


def card_code(driver: LiveMeetingDriver, number: str) -> str:
    return build_card_code(driver.app.association.detail().card_key, number, date(2027, 12, 31))


@pytest.mark.parametrize(
    ("method", "keys", "is_running", "names"),
    [
        pytest.param(None, (), False, NAMES, id="not open"),
        pytest.param(None, ("Return", "C", "1"), True, NAMES, id="being counted"),
        # In a roll call, the last name cannot be told from three answers.
        pytest.param(VoteProcedure.ROLL_CALL, ("Return", "C"), True, NAMES[:-1], id="roll call"),
    ],
)
def test_a_name_or_a_card_is_an_arrival_and_leaves_the_vote_as_it_was(
    assembly: LiveMeetingDriver,
    user: SimulatedUser,
    method: VoteProcedure | None,
    keys: tuple[str, ...],
    is_running: bool,
    names: tuple[str, ...],
) -> None:
    page = assembly.page
    resolution = open_without_abeille(assembly, user, method)
    latecomer = assembly.people["Abeille"]
    user.press(*keys)

    def read_vote() -> object:
        user.wait(GAP_MS)
        detail = assembly.app.voting.vote_detail(resolution)
        assert not any(widget.isVisible() for widget in page.centre.prompts)
        return detail.resolution.state, detail.tally, [box.value for box in page.vote.boxes.values()]

    before = read_vote()
    assert page.vote.is_running == is_running

    for word in (*names, card_code(assembly, page.finder.elector(latecomer).number)):
        page.presence.check_in.arrival.clear()
        page.take_focus()
        user.type(word)
        assert page.presence.check_in.arrival.field.text() == word
        assert read_vote() == before, word

    user.press("Return")
    assert page.live.is_present(latecomer)
    assert read_vote() == before


def test_shortcut_keys_typed_quickly_are_not_taken_for_a_name(assembly: LiveMeetingDriver, user: SimulatedUser) -> None:
    resolution = open_without_abeille(assembly, user)
    user.type("c1a0r")  # « car », but for its digits
    user.type("a0pr")
    user.press("Return")
    detail = assembly.app.voting.vote_detail(resolution)
    assert detail.resolution.state == ResolutionState.ADOPTED
    assert (detail.tally.for_count, detail.tally.against_count) == (2, 1)


@pytest.mark.parametrize("way", ["scanned", "scanned after stray keys", "typed"])
def test_the_card_of_a_contact_names_its_bearer(assembly: LiveMeetingDriver, user: SimulatedUser, way: str) -> None:
    app = assembly.app
    member = assembly.people["Abeille"]
    app.members.add_contact(
        AddContact(organisation_id=member, contact=NewContact(first_name="Paul", last_name="Martin"))
    )
    number = app.cards.draft(party_ids=[member], with_contacts=True).cards[-1].number
    card = card_code(assembly, number)
    text = {"scanned": card, "scanned after stray keys": "zz" + card, "typed": number}[way]

    assembly.page.activateWindow()
    user.type(text, into=assembly.page.presence.check_in.arrival.field)
    user.press("Return")
    assert [
        (movement.party_id, movement.person) for movement in app.live_meeting.detail(assembly.meeting).movements
    ] == [(member, "Paul Martin")]


def type_note_without_enter(driver: LiveMeetingDriver, user: SimulatedUser) -> None:
    open_without_abeille(driver, user)
    driver.page.context.ask = lambda *_question, **_options: True
    driver.page.new_record()
    user.type("Dit")


@pytest.mark.parametrize("way", ["next point", "leaving", "closing"])
def test_note_typed_without_enter_is_saved_when_the_item_is_left(
    assembly: LiveMeetingDriver, user: SimulatedUser, way: str
) -> None:
    type_note_without_enter(assembly, user)
    page = assembly.page
    item = page.current_point().item_id

    actions = {"next point": page.go_next, "leaving": page.leave, "closing": page.meeting_actions.close}
    actions[way]()
    user.wait()

    notes = assembly.app.live_meeting.detail(assembly.meeting).notes
    assert [(note.text, note.agenda_item_id) for note in notes] == [("Dit", item)]
    assert page.context.drafts.names() == ()


def test_note_typed_without_enter_is_restored_in_a_new_page(assembly: LiveMeetingDriver, user: SimulatedUser) -> None:
    type_note_without_enter(assembly, user)

    reopened = LiveMeetingPage(assembly.page.context)
    reopened.show_record(assembly.meeting)
    assert reopened.agenda.notes.field.toPlainText() == "Dit"


def test_departure_panel_names_the_proxies_that_the_member_holds(
    assembly: LiveMeetingDriver, user: SimulatedUser
) -> None:
    giver = assembly.people["Abeille"]
    holder = assembly.people["Tramontane"]
    check_in_members(assembly, "Abeille")
    open_without_abeille(assembly, user)
    assembly.page.meeting_actions.check_out(giver, holder)
    user.wait()

    user.press("F3")
    user.type("tram")
    user.press("Return")
    assert "Abeille" in assembly.page.presence.check_in.leaver_label.text()


def assert_secret_and_uncounted(driver: LiveMeetingDriver, resolution: int) -> None:
    detail = driver.app.voting.vote_detail(resolution)
    assert detail.resolution.method == VoteProcedure.SECRET
    assert detail.tally.total == 0
    assert not driver.page.vote.proclaim.isEnabled()


def test_a_secret_ballot_requested_by_voters_clears_the_show_of_hands_count(
    assembly: LiveMeetingDriver, user: SimulatedUser
) -> None:
    resolution = open_without_abeille(assembly, user)
    user.type("p2c1")

    assembly.page.vote_actions.request_secret_ballot(3)
    user.wait(GAP_MS)

    assert_secret_and_uncounted(assembly, resolution)


def test_a_secret_ballot_chosen_in_the_menu_clears_the_show_of_hands_count(
    assembly: LiveMeetingDriver, user: SimulatedUser
) -> None:
    resolution = open_without_abeille(assembly, user)
    user.type("p2c1")

    assembly.page.vote_actions.set_method(resolution, VoteProcedure.SECRET)
    user.wait(GAP_MS)

    assert_secret_and_uncounted(assembly, resolution)


@pytest.mark.parametrize(
    ("method", "keys_before", "keys_after"),
    [
        pytest.param(None, "c1c", "a1", id="show of hands"),
        pytest.param(VoteProcedure.ROLL_CALL, "c", "a", id="roll call"),
    ],
)
def test_counting_goes_on_around_a_scanned_card(
    assembly: LiveMeetingDriver, user: SimulatedUser, method: VoteProcedure | None, keys_before: str, keys_after: str
) -> None:
    page = assembly.page
    resolution = open_without_abeille(assembly, user, method)
    latecomer = assembly.people["Abeille"]
    user.press("Return")
    user.type(keys_before)
    called = page.vote.voters.list.current_id()

    user.type(card_code(assembly, page.finder.elector(latecomer).number))
    user.press("Return")
    assert page.vote.voters.list.current_id() == called

    user.type(keys_after)
    user.wait(GAP_MS)
    tally = assembly.app.voting.vote_detail(resolution).tally
    assert page.live.is_present(latecomer)
    assert (tally.against_count, tally.total) == (1, 2)


def test_unknown_name_typed_during_a_roll_call_records_no_answer(
    assembly: LiveMeetingDriver, user: SimulatedUser
) -> None:
    resolution = open_without_abeille(assembly, user, VoteProcedure.ROLL_CALL)
    user.press("Return")
    user.type("capron")
    assert assembly.app.voting.vote_detail(resolution).tally.total == 0


def test_count_typed_while_the_vote_is_opening_is_kept(assembly: LiveMeetingDriver, user: SimulatedUser) -> None:
    open_without_abeille(assembly, user)
    with user.slow_computer():
        user.type("p2c1")
    assert [box.value for box in assembly.page.vote.boxes.values()][:2] == [2, 1]


def test_card_scanned_into_a_note_checks_the_member_in_and_leaves_the_note_intact(
    assembly: LiveMeetingDriver, user: SimulatedUser
) -> None:
    open_without_abeille(assembly, user)
    page = assembly.page
    latecomer = assembly.people["Abeille"]
    page.new_record()
    for typed in ("Il " + card_code(assembly, page.finder.elector(latecomer).number), "dit"):
        user.type(typed)
        user.press("Return")
    assert page.live.is_present(latecomer)
    assert [note.text for note in page.live.detail.notes] == ["Il dit"]


def assert_scanning_spares_every_field(assembly: LiveMeetingDriver, user: SimulatedUser) -> None:
    """Scan Abeille's card into each visible text field, and check that it checks her in and leaves the text intact."""
    page = assembly.page
    panel = page.presence.check_in
    latecomer = assembly.people["Abeille"]
    user.wait()

    fields = [
        widget for kind in (QLineEdit, QPlainTextEdit) for widget in page.findChildren(kind) if widget.isVisible()
    ]
    fields = [
        widget for widget in fields if widget is not panel.arrival.field and not isinstance(widget, VoteCountField)
    ]
    assert fields

    for field, is_selected in product(fields, (False, True)):
        field.setFocus()
        field.clear()
        user.type("Léa")
        if is_selected:
            field.selectAll()
        user.type(card_code(assembly, page.finder.elector(latecomer).number))
        user.press("Return")
        assert (field.text() if isinstance(field, QLineEdit) else field.toPlainText()) == "Léa"
        assert field.hasFocus()
        assert page.live.is_present(latecomer)
        assembly.app.undo()
        user.wait()


def test_card_scanned_into_the_opening_form_checks_the_member_in_and_leaves_the_text_intact(
    assembly: LiveMeetingDriver, user: SimulatedUser
) -> None:
    assembly.page.activateWindow()
    assert_scanning_spares_every_field(assembly, user)


def show_officers(driver: LiveMeetingDriver) -> None:
    driver.page.show_officers()


def begin_resolution(driver: LiveMeetingDriver) -> None:
    driver.page.meeting_actions.begin_resolution()


def begin_roll_correction(driver: LiveMeetingDriver) -> None:
    correction = driver.page.presence.check_in.correction
    correction.show_for(driver.page.finder.elector(driver.people["Brume"]))
    correction.begin()


@pytest.mark.parametrize("show_form", [show_officers, begin_resolution, begin_roll_correction])
def test_card_scanned_into_a_form_of_the_open_meeting_checks_the_member_in_and_leaves_the_text_intact(
    assembly: LiveMeetingDriver, user: SimulatedUser, show_form: Callable[[LiveMeetingDriver], None]
) -> None:
    assembly.page.activateWindow()
    open_without_abeille(assembly, user)
    show_form(assembly)
    assert_scanning_spares_every_field(assembly, user)


def test_enter_checks_in_neither_of_two_namesakes_until_one_is_chosen(
    assembly: LiveMeetingDriver, user: SimulatedUser
) -> None:
    app = assembly.app
    page = assembly.page
    first, second = (app.members.member(assembly.people[name]) for name in ("Abeille", "Tramontane"))
    for namesake in (first, second):
        app.members.edit_member(EditMember(party_id=namesake.id, version=namesake.version, name="Martin Conseil"))
    page.activateWindow()
    user.wait()
    panel = page.presence.check_in

    user.type("martin", into=panel.arrival.field)
    user.press("Return")
    assert not page.live.attendee_ids()
    assert "Plusieurs personnes correspondent" in panel.arrival.message_label.text()

    user.press("Down", "Down", "Return")
    assert list(page.live.attendee_ids()) == [second.id]

    user.type("martin", into=panel.arrival.field)
    user.press("Return")  # The user may only be checking whether the first namesake has arrived.
    assert list(page.live.attendee_ids()) == [second.id]

    user.type("1")
    assert set(page.live.attendee_ids()) == {first.id, second.id}


@pytest.mark.parametrize("by_card", [True, False], ids=["by card", "by name"])
def test_voter_marked_twice_gets_a_message_and_stays_marked(
    assembly: LiveMeetingDriver, user: SimulatedUser, by_card: bool
) -> None:
    page = assembly.page
    resolution = open_without_abeille(assembly, user, VoteProcedure.SECRET)
    user.press("Return")
    picker = page.vote.voters.picker
    voter = page.finder.elector(assembly.people["Tramontane"])

    for _attempt in ("first", "repeated"):
        picker.field.setFocus()
        user.type(card_code(assembly, voter.number) if by_card else "tram")
        user.press("Return")
        voters = assembly.app.voting.vote_detail(resolution).voters
        assert [row.name for row in voters if row.has_voted] == [voter.name]
    assert "a déjà voté" in picker.message_label.text()


@pytest.mark.parametrize("method", [None, VoteProcedure.ROLL_CALL], ids=["show of hands", "roll call"])
def test_three_letters_and_enter_record_no_vote_even_if_they_match_nobody(
    assembly: LiveMeetingDriver, user: SimulatedUser, method: VoteProcedure | None
) -> None:
    resolution = open_without_abeille(assembly, user, method)
    if method:
        user.press("Return")
    user.type("par")
    user.press("Return")
    user.wait(GAP_MS)
    detail = assembly.app.voting.vote_detail(resolution)
    assert detail.resolution.figures is None
    assert detail.tally.total == 0


def test_mistyped_key_after_roll_call_answers_cancels_none_of_them(
    assembly: LiveMeetingDriver, user: SimulatedUser
) -> None:
    resolution = open_without_abeille(assembly, user, VoteProcedure.ROLL_CALL)
    user.press("Return")
    user.type("pcpm")
    assert assembly.app.voting.vote_detail(resolution).tally.total == 3


def show_resolution_choices(driver: LiveMeetingDriver, user: SimulatedUser) -> list[QComboBox]:
    """Open the meeting, begin a new resolution, and return the combo boxes that can be used."""
    open_without_abeille(driver, user)
    driver.page.meeting_actions.begin_resolution()
    user.wait()
    choices = [widget for widget in driver.page.findChildren(QComboBox) if widget.isVisible() and widget.isEnabled()]
    assert choices
    return choices


def scan_abeilles_card(driver: LiveMeetingDriver, user: SimulatedUser) -> None:
    user.type(card_code(driver, driver.page.finder.elector(driver.people["Abeille"]).number))
    user.press("Return")


def test_card_scanned_on_a_combo_box_checks_the_member_in_and_changes_no_choice(
    assembly: LiveMeetingDriver, user: SimulatedUser
) -> None:
    choices = show_resolution_choices(assembly, user)
    before = [widget.currentIndex() for widget in choices]

    for widget in choices:
        widget.setFocus()
        scan_abeilles_card(assembly, user)
        assert assembly.page.live.is_present(assembly.people["Abeille"])

    assert [widget.currentIndex() for widget in choices] == before


def test_card_scanned_on_the_projector_window_checks_the_member_in_and_changes_no_choice(
    assembly: LiveMeetingDriver, user: SimulatedUser
) -> None:
    choices = show_resolution_choices(assembly, user)
    before = [widget.currentIndex() for widget in choices]

    assembly.page.show_screen()
    assembly.page.screen_window.activateWindow()
    user.wait()
    scan_abeilles_card(assembly, user)

    assert assembly.page.live.is_present(assembly.people["Abeille"])
    assert [widget.currentIndex() for widget in choices] == before


@pytest.mark.parametrize(("keys", "counts"), [("p2car", [2, 0, 1]), ("c1apr", [2, 1, 0]), ("prc0", [3, 0, 0])])
def test_letters_that_continue_a_count_are_not_taken_for_a_name(
    assembly: LiveMeetingDriver, user: SimulatedUser, keys: str, counts: list[int]
) -> None:
    open_without_abeille(assembly, user)
    user.type(keys)
    assert [box.value for box in assembly.page.vote.boxes.values()][:3] == counts
    assert not assembly.page.presence.check_in.arrival.field.text()


def test_letters_typed_during_a_vote_are_not_matched_as_initials(
    assembly: LiveMeetingDriver, user: SimulatedUser
) -> None:
    open_without_abeille(assembly, user)
    assert assembly.page.finder.find("par")  # « perrier arno »
    user.type("par")
    user.press("Return")
    assert not assembly.page.live.is_present(assembly.people["Abeille"])


def test_focus_returns_to_the_count_box_after_a_name(assembly: LiveMeetingDriver, user: SimulatedUser) -> None:
    open_without_abeille(assembly, user)
    user.type("p1")
    user.wait(GAP_MS)
    user.type("carp")
    user.press("Return")
    assert assembly.page.focusWidget() is next(iter(assembly.page.vote.boxes.values()))


def test_each_roll_call_begins_with_its_first_voter(assembly: LiveMeetingDriver, user: SimulatedUser) -> None:
    app = assembly.app
    page = assembly.page
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=assembly.meeting, title="Budget", ballot=Ballot.OPEN))
    open_without_abeille(assembly, user, VoteProcedure.ROLL_CALL)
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


def test_open_combo_box_keeps_its_choice_when_a_card_is_scanned(
    assembly: LiveMeetingDriver, user: SimulatedUser
) -> None:
    open_without_abeille(assembly, user)
    page = assembly.page
    latecomer = assembly.people["Abeille"]
    page.meeting_actions.begin_resolution()
    user.wait()
    shown = (widget for widget in page.findChildren(QComboBox) if widget.isVisible())
    (method,) = (widget for widget in shown if widget.findText("Appel nominal") >= 0)
    before = method.currentText()

    user.click(method)
    user.type(card_code(assembly, page.finder.elector(latecomer).number))
    user.press("Return")
    assert method.currentText() == before
    assert page.live.is_present(latecomer)
