"""Somebody arrives while a vote is on the screen, and nobody thinks of F2: a name or a card is never a count."""

# ruff: noqa: F811
from __future__ import annotations

from datetime import date
from itertools import product

import pytest
from PySide6.QtWidgets import QComboBox, QLineEdit, QPlainTextEdit

from secretariat.association.rules.codes import card_code
from secretariat.meetings.commands import SaveAgendaItem
from secretariat.meetings.rules import Ballot
from secretariat.meetings.voting.rules.words import ResolutionState, VoteMethod
from secretariat.members.commands import AddContact, EditMember, NewContact
from secretariat.ui.sitting.digits import CountField
from secretariat.ui.sitting.page import SittingPage
from secretariat.ui.spelling import GAP_MS
from tests.ui.hands import Hands
from tests.ui.held_assembly import assembly, come  # noqa: F401  (a fixture)
from tests.ui.test_sitting import Held

# Each key of the vote begins a word; the last one is made of nothing but keys.
NAMES = ("perrier", "carpentier", "arno", "brun", "noel", "roux", "simon", "dupont", "xavier", "imbert", "mas", "car")


def sit(held: Held, hands: Hands, method: VoteMethod | None = None) -> int:
    """Open the sitting without Abeille, who bears all the names; the resolution that is shown."""
    app, late = held.app, held.app.members.member(held.people["Abeille"])
    app.members.edit_member(EditMember(party_id=late.id, version=late.version, name=" ".join(NAMES)))
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=held.meeting, title="Quitus", ballot=Ballot.OPEN))
    app.voting.make_resolutions(held.meeting)
    resolution = app.voting.resolutions(held.meeting)[0].id
    if method is not None:
        app.voting.set_method(resolution, method)
    come(held, "Tramontane", "Perdue", "Doyenne")
    held.page.activateWindow()
    held.page.opening.chair.field.setText("Hélène Fournier")
    held.page.opening.act()
    hands.wait()
    held.page.choose_point(next(each.key for each in held.page.points if each.resolution))
    hands.wait()
    held.page.take_focus()
    return resolution


def code(held: Held, number: str) -> str:
    return card_code(held.app.association.sheet().card_key, number, date(2027, 12, 31))


@pytest.mark.parametrize(
    ("method", "keys"),
    [(None, ()), (None, ("Return", "C", "1")), (VoteMethod.ROLL_CALL, ("Return", "C"))],
    ids=["not open", "being counted", "roll call"],
)
def test_a_name_or_a_card_is_an_arrival_and_leaves_the_vote_as_it_was(
    assembly: Held,
    hands: Hands,
    method: VoteMethod | None,
    keys: tuple[str, ...],
) -> None:
    page, resolution, late = assembly.page, sit(assembly, hands, method), assembly.people["Abeille"]
    hands.press(*keys)

    def vote() -> object:
        hands.wait(GAP_MS)
        sheet = assembly.app.voting.vote_sheet(resolution)
        assert not any(each.isVisible() for each in page.centre.asides)
        return sheet.resolution.state, sheet.tally, [box.value for box in page.vote.boxes.values()]

    before = vote()
    assert page.vote.is_running == bool(keys)
    for word in (*NAMES[: -1 if method else None], code(assembly, page.finder.elector(late).number)):
        page.presence.door.arrival.clear()
        page.take_focus()
        hands.type(word)
        assert page.presence.door.arrival.field.text() == word
        assert vote() == before, word
    hands.press("Return")
    assert page.live.is_there(late)
    assert vote() == before


def test_keys_that_follow_one_another_quickly_are_still_keys(assembly: Held, hands: Hands) -> None:
    resolution = sit(assembly, hands)
    hands.type("c1a0r")  # « car », but for its digits
    hands.type("a0pr")
    hands.press("Return")
    sheet = assembly.app.voting.vote_sheet(resolution)
    assert (sheet.resolution.state, sheet.tally.for_count, sheet.tally.against_count) == (ResolutionState.ADOPTED, 2, 1)


@pytest.mark.parametrize("way", ["scanned", "scanned after a slip", "typed"])
def test_the_card_of_a_contact_names_its_bearer(assembly: Held, hands: Hands, way: str) -> None:
    app, member = assembly.app, assembly.people["Abeille"]
    app.members.add_contact(
        AddContact(organisation_id=member, contact=NewContact(first_name="Paul", last_name="Martin"))
    )
    number = app.cards.draft(party_ids=[member], with_contacts=True).cards[-1].number
    assembly.page.activateWindow()
    hands.type(
        {"scanned": code(assembly, number), "typed": number}.get(way, "zz" + code(assembly, number)),
        into=assembly.page.presence.door.arrival.field,
    )
    hands.press("Return")
    assert [(each.party_id, each.person) for each in app.sitting.sheet(assembly.meeting).movements] == [
        (member, "Paul Martin")
    ]


@pytest.mark.parametrize("way", ["next point", "leaving", "closing", "the program ends"])
def test_a_note_without_its_entree_is_not_lost(assembly: Held, hands: Hands, way: str) -> None:
    sit(assembly, hands)
    page, item = assembly.page, assembly.page.point().item_id
    page.context.ask = lambda *_question, **_words: True
    page.new_record()
    hands.type("Dit")
    if way == "the program ends":
        again = SittingPage(page.context)
        again.show_record(assembly.meeting)
        assert again.agenda.notes.field.toPlainText() == "Dit"
        return
    {"next point": page.go_next, "leaving": page.leave, "closing": page.actions_of.close}[way]()
    hands.wait()
    notes = assembly.app.sitting.sheet(assembly.meeting).notes
    assert ([(each.text, each.agenda_item_id) for each in notes], page.context.drafts.names()) == ([("Dit", item)], ())


def test_who_leaves_with_a_proxy_in_hand_is_told_so(assembly: Held, hands: Hands) -> None:
    giver, holder = assembly.people["Abeille"], assembly.people["Tramontane"]
    come(assembly, "Abeille")
    sit(assembly, hands)
    assembly.page.actions_of.check_out(giver, holder)
    hands.wait()
    hands.press("F3")
    hands.type("tram")
    hands.press("Return")
    assert "Abeille" in assembly.page.presence.door.who.text()


@pytest.mark.parametrize("is_asked", [True, False])
def test_hands_that_were_counted_are_no_secret_ballots(assembly: Held, hands: Hands, is_asked: bool) -> None:
    resolution, actions = sit(assembly, hands), assembly.page.actions_of
    hands.type("p2c1")
    actions.ask_secret(3) if is_asked else actions.set_method(resolution, VoteMethod.SECRET)
    hands.wait(GAP_MS)
    sheet = assembly.app.voting.vote_sheet(resolution)
    assert (sheet.resolution.method, sheet.tally.total) == (VoteMethod.SECRET, 0)
    assert not assembly.page.vote.proclaim.isEnabled()


@pytest.mark.parametrize("method", [None, VoteMethod.ROLL_CALL])
def test_counting_goes_on_around_a_scanned_card(assembly: Held, hands: Hands, method: VoteMethod | None) -> None:
    page, resolution, late = assembly.page, sit(assembly, hands, method), assembly.people["Abeille"]
    hands.press("Return")
    hands.type("c" if method else "c1c")
    called = page.vote.voters.list.current_id()
    hands.type(code(assembly, page.finder.elector(late).number))
    hands.press("Return")
    assert page.vote.voters.list.current_id() == called
    hands.type("a" if method else "a1")
    hands.wait(GAP_MS)
    tally = assembly.app.voting.vote_sheet(resolution).tally
    assert (page.live.is_there(late), tally.against_count, tally.total) == (True, 1, 2)


def test_the_name_of_a_stranger_answers_for_nobody_in_a_roll_call(assembly: Held, hands: Hands) -> None:
    resolution = sit(assembly, hands, VoteMethod.ROLL_CALL)
    hands.press("Return")
    hands.type("capron")
    assert assembly.app.voting.vote_sheet(resolution).tally.total == 0


def test_a_count_that_is_typed_while_the_vote_opens_is_that_count(assembly: Held, hands: Hands) -> None:
    sit(assembly, hands)
    with hands.slow_computer():
        hands.type("p2c1")
    assert [box.value for box in assembly.page.vote.boxes.values()][:2] == [2, 1]


def test_a_card_that_is_scanned_into_a_note_arrives_and_the_note_goes_on(assembly: Held, hands: Hands) -> None:
    sit(assembly, hands)
    page, late = assembly.page, assembly.people["Abeille"]
    page.new_record()
    for typed in ("Il " + code(assembly, page.finder.elector(late).number), "dit"):
        hands.type(typed)
        hands.press("Return")
    assert (page.live.is_there(late), [each.text for each in page.live.sheet.notes]) == (True, ["Il dit"])


@pytest.mark.parametrize("place", ["opening", "officers", "resolution", "correction"])
def test_no_field_of_a_sitting_keeps_a_card_that_is_scanned_into_it(assembly: Held, hands: Hands, place: str) -> None:
    """Nor does it lose what stood there, selected or not."""
    page, late = assembly.page, assembly.people["Abeille"]
    page.activateWindow()
    if place != "opening":
        sit(assembly, hands)
    door = page.presence.door
    ways = {"officers": page.show_officers, "resolution": page.actions_of.begin_resolution}
    if place == "correction":
        door.correction.offer_for(page.finder.elector(assembly.people["Brume"]))
        door.correction.begin()
    ways.get(place, hands.wait)()
    hands.wait()
    fields = [each for kind in (QLineEdit, QPlainTextEdit) for each in page.findChildren(kind) if each.isVisible()]
    fields = [each for each in fields if each is not door.arrival.field and not isinstance(each, CountField)]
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
        assert page.live.is_there(late)
        assembly.app.undo()
        hands.wait()


def test_entree_takes_neither_of_two_who_bear_one_name(assembly: Held, hands: Hands) -> None:
    app, page = assembly.app, assembly.page
    one, other = (app.members.member(assembly.people[name]) for name in ("Abeille", "Tramontane"))
    for each in (one, other):
        app.members.edit_member(EditMember(party_id=each.id, version=each.version, name="Martin Conseil"))
    page.activateWindow()
    hands.wait()
    door = page.presence.door
    hands.type("martin", into=door.arrival.field)
    hands.press("Return")
    assert not page.live.there()
    assert "Plusieurs répondent" in door.arrival.said.text()
    hands.press("Down", "Down", "Return")
    assert list(page.live.there()) == [other.id]
    hands.type("martin", into=door.arrival.field)
    hands.press("Return")  # perhaps only to see whether he is in
    assert list(page.live.there()) == [other.id]
    hands.type("1")
    assert set(page.live.there()) == {one.id, other.id}


@pytest.mark.parametrize("by_card", [True, False])
def test_who_comes_to_the_box_again_is_told_and_stays_ticked(assembly: Held, hands: Hands, by_card: bool) -> None:
    page, resolution = assembly.page, sit(assembly, hands, VoteMethod.SECRET)
    hands.press("Return")
    picker, voter = page.vote.voters.picker, page.finder.elector(assembly.people["Tramontane"])
    for _twice in range(2):
        picker.field.setFocus()
        hands.type(code(assembly, voter.number) if by_card else "tram")
        hands.press("Return")
        voters = assembly.app.voting.vote_sheet(resolution).voters
        assert [each.name for each in voters if each.has_voted] == [voter.name]
    assert "a déjà voté" in picker.said.text()


@pytest.mark.parametrize("method", [None, VoteMethod.ROLL_CALL])
def test_three_letters_and_entree_vote_nothing_though_nobody_is_called_so(
    assembly: Held, hands: Hands, method: VoteMethod | None
) -> None:
    resolution = sit(assembly, hands, method)
    if method:
        hands.press("Return")
    hands.type("par")
    hands.press("Return")
    hands.wait(GAP_MS)
    sheet = assembly.app.voting.vote_sheet(resolution)
    assert (sheet.resolution.figures, sheet.tally.total) == (None, 0)


def test_a_slip_after_the_answers_of_a_roll_call_takes_none_of_them_back(assembly: Held, hands: Hands) -> None:
    resolution = sit(assembly, hands, VoteMethod.ROLL_CALL)
    hands.press("Return")
    hands.type("pcpm")
    assert assembly.app.voting.vote_sheet(resolution).tally.total == 3


@pytest.mark.parametrize("where", ["a choice", "the screen of the room"])
def test_a_card_arrives_from_what_is_no_field_either(assembly: Held, hands: Hands, where: str) -> None:
    sit(assembly, hands)
    page, late = assembly.page, assembly.people["Abeille"]
    page.actions_of.begin_resolution()
    hands.wait()
    choices = [each for each in page.findChildren(QComboBox) if each.isVisible() and each.isEnabled()]
    before = [each.currentIndex() for each in choices]
    if where != "a choice":
        page.show_screen()
        page.screen_window.activateWindow()
        hands.wait()
    for each in choices if where == "a choice" else choices[:1]:
        if where == "a choice":
            each.setFocus()
        hands.type(code(assembly, page.finder.elector(late).number))
        hands.press("Return")
        assert page.live.is_there(late)
    assert [each.currentIndex() for each in choices] == before


@pytest.mark.parametrize(("keys", "counts"), [("p2car", [2, 0, 1]), ("c1apr", [2, 1, 0]), ("prc0", [3, 0, 0])])
def test_keys_that_go_on_with_a_count_are_no_name(assembly: Held, hands: Hands, keys: str, counts: list[int]) -> None:
    sit(assembly, hands)
    hands.type(keys)
    assert [box.value for box in assembly.page.vote.boxes.values()][:3] == counts
    assert not assembly.page.presence.door.arrival.field.text()


def test_letters_typed_over_a_vote_are_nobodys_initials(assembly: Held, hands: Hands) -> None:
    sit(assembly, hands)
    assert assembly.page.finder.find("par")  # « perrier arno »
    hands.type("par")
    hands.press("Return")
    assert not assembly.page.live.is_there(assembly.people["Abeille"])


def test_the_count_goes_on_in_its_box_after_a_name(assembly: Held, hands: Hands) -> None:
    sit(assembly, hands)
    hands.type("p1")
    hands.wait(GAP_MS)
    hands.type("carp")
    hands.press("Return")
    assert assembly.page.focusWidget() is next(iter(assembly.page.vote.boxes.values()))


def test_each_roll_call_begins_with_its_first_voter(assembly: Held, hands: Hands) -> None:
    app, page = assembly.app, assembly.page
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=assembly.meeting, title="Budget", ballot=Ballot.OPEN))
    sit(assembly, hands, VoteMethod.ROLL_CALL)
    second = app.voting.resolutions(assembly.meeting)[1].id
    app.voting.set_method(second, VoteMethod.ROLL_CALL)
    for point in [each for each in page.points if each.resolution][:2]:
        page.choose_point(point.key)
        hands.wait()
        page.take_focus()
        hands.press("Return")
        hands.type("pcp")
        assert app.voting.vote_sheet(point.resolution.id).tally.total == 3
        hands.press("Return")


def test_a_list_of_choices_that_is_open_keeps_its_choice_under_a_scan(assembly: Held, hands: Hands) -> None:
    sit(assembly, hands)
    page, late = assembly.page, assembly.people["Abeille"]
    page.actions_of.begin_resolution()
    hands.wait()
    shown = (each for each in page.findChildren(QComboBox) if each.isVisible())
    (method,) = (each for each in shown if each.findText("Appel nominal") >= 0)
    before = method.currentText()
    hands.click(method)
    hands.type(code(assembly, page.finder.elector(late).number))
    hands.press("Return")
    assert (method.currentText(), page.live.is_there(late)) == (before, True)
