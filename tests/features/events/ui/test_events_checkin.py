"""The door of an event, served by hands: cards, numbers, names, pasted lists, and what is said of what follows."""

from __future__ import annotations

from datetime import date, time, timedelta

import pytest
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QMenu
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.routes import EventRoute
from secretariat.core.signed_qr_codes import build_card_code
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.events.routes import WriteToParticipantsRoute
from secretariat.features.events.rules.events import EventKind, RegistrationState
from secretariat.features.events.ui.checkin_panel import EventCheckInPanel
from secretariat.features.members.models import Category, Contact, Membership, Party
from secretariat.features.members.rules.members import PartyKind
from secretariat.ui.theme import Theme
from tests.helpers.ui.events_page import Screen, app, clock, event, show
from tests.helpers.ui.layout_checks import assert_no_cut_text
from tests.helpers.ui.simulated_user import SimulatedUser

__all__ = ["app", "clock"]  # fixtures

DAY = date(2027, 6, 1)


@pytest.fixture
def people(app: Application) -> dict[str, tuple[int, int]]:
    """Three contacts of two members, no. 0042 and 0043: the ids of person and organisation."""
    by_name = {}
    with app.store.write("Members") as unit:
        category = unit.add(Category(name="Entreprises"))
        for number, company_name, names in (
            ("0042", "Quai Libre", ("Yasmine Toumi",)),
            ("0043", "Abeille IA", ("Hugo Delmas", "Léa Caron")),
        ):
            company = unit.add(Party(name=company_name, sort_key=company_name, folded_name=company_name.casefold()))
            unit.add(Membership(party_id=company.id, number=number, category_id=category.id))
            for name in names:
                person = unit.add(
                    Party(kind=PartyKind.PERSON, name=name, civility="Mme", sort_key=name, folded_name=name.casefold())
                )
                unit.add(Contact(organisation_id=company.id, person_id=person.id, phone="+33545000000"))
                by_name[name] = (person.id, company.id)
    return by_name


@pytest.fixture
def screen(qtbot: QtBot, app_theme: Theme, app: Application, people: dict[str, tuple[int, int]]) -> Screen:
    """Show an ongoing event with Yasmine registered, and a full one next week with two people waiting."""
    breakfast, dinner = app.events.add_events_in_bulk(
        [
            event(DAY, "Petit déjeuner IA", EventKind.BREAKFAST, hour=8),
            event(DAY + timedelta(days=7), "Dîner", EventKind.OTHER, hour=19, capacity=2),
        ]
    )
    person, company = people["Yasmine Toumi"]
    app.events.register(RegisterParticipant(event_id=breakfast, person_id=person, organisation_id=company))
    for name in ("Alice Aubert", "Bruno Berger"):
        app.events.register(RegisterParticipant(event_id=dinner, name=name))
    person, company = people["Hugo Delmas"]
    app.events.register(
        RegisterParticipant(event_id=dinner, person_id=person, organisation_id=company, email="hugo@abeille.example")
    )
    app.events.register(RegisterParticipant(event_id=dinner, name="David Delmas"))
    return show(qtbot, app_theme, app)


def result_text(door: EventCheckInPanel) -> str:
    return f"{door.result.text.text()} / {door.result.detail.text()}".replace("\u00a0", " ")


def scan(user: SimulatedUser, text: str) -> None:
    """Type the text and press Return, as a barcode scanner does."""
    user.type(text)
    user.press("Return")


@pytest.mark.quick
def test_the_card_that_the_program_prints_checks_its_bearer_in(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    door = screen.page.panel.check_in
    user.click(door.field)
    (card,) = (card for card in app.cards.draft().cards if card.name == "Quai Libre")
    scan(user, build_card_code(app.association.detail().card_key, card.number, card.valid_until))
    assert result_text(door).startswith("Yasmine Toumi : présence notée / Quai Libre · arrivée à 8 h 40")
    assert door.field.text() == ""


def test_an_old_card_and_a_forged_one_are_refused_with_the_reason(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    door = screen.page.panel.check_in
    key = app.association.detail().card_key
    user.click(door.field)
    scan(user, build_card_code(key, "0042", date(2025, 12, 31)))
    assert result_text(door).startswith("Cette carte a expiré le 31 décembre 2025. Cherchez la personne par son nom.")
    scan(user, "ASSO1|M0042|20271231|AAAAAAAAAAAAAAAA")
    assert result_text(door).startswith("Ce QR code n’est pas reconnu")
    assert screen.page.panel.detail is not None
    assert screen.page.panel.detail.row.counts.present == 0


def test_a_card_that_is_not_on_the_list_never_opens_a_menu_that_the_next_one_would_choose_from(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    door = screen.page.panel.check_in
    key = app.association.detail().card_key
    user.click(door.field)
    scan(user, build_card_code(key, "0043-01", date(2027, 12, 31)))
    assert result_text(door) == "Hugo Delmas n’est pas sur la liste / Abeille IA"
    scan(user, build_card_code(key, "0043", date(2027, 12, 31)))
    assert (
        result_text(door) == "Personne n’est inscrit au nom d’Abeille IA / Appuyez sur Entrée pour choisir la personne."
    )
    scan(user, build_card_code(key, "0042", date(2027, 12, 31)))
    assert result_text(door).startswith("Yasmine Toumi : présence notée")
    scan(user, build_card_code(key, "0043-01", date(2027, 12, 31)))
    user.click(door.result.next)
    assert result_text(door).startswith("Hugo Delmas : présence notée")
    assert not [menu for menu in door.findChildren(QMenu) if menu.isVisible()]


def test_two_cards_in_a_row_are_two_people_on_a_slow_computer_too(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    door = screen.page.panel.check_in
    key = app.association.detail().card_key
    person = app.events.search_people("Delmas")[0].person_id
    company = app.events.search_people("Delmas")[0].organisation_id
    app.events.register(RegisterParticipant(event_id=1, person_id=person, organisation_id=company))
    user.click(door.field)
    with user.slow_computer():
        for number in ("0042", "0043-01"):
            scan(user, build_card_code(key, number, date(2027, 12, 31)))
        user.type("ma")
    user.wait()
    assert [row.state for row in app.events.registrations(1)] == [RegistrationState.PRESENT] * 2
    assert door.field.text() == "ma"


def test_a_member_number_is_no_guest(screen: Screen, user: SimulatedUser) -> None:
    door = screen.page.panel.check_in
    user.click(door.field)
    scan(user, "42")
    assert result_text(door).startswith("Yasmine Toumi : présence notée")
    scan(user, "33")
    assert result_text(door).startswith("Aucun adhérent n’a le numéro « 33 »")


def test_the_cursor_is_where_names_are_typed(screen: Screen, user: SimulatedUser) -> None:
    screen.page.show_record(2)
    user.wait()
    user.type("Inès")
    assert screen.page.panel.check_in.field.text() == "Inès"


def test_the_place_that_passes_on_is_told_with_the_way_to_say_so(
    screen: Screen, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch
) -> None:
    opened: list[object] = []
    monkeypatch.setattr(screen.context, "go_to", opened.append)
    screen.page.show_record(2)
    user.wait()
    door = screen.page.panel.check_in
    user.click(door.field)
    user.press("Down", "Delete")  # from the field into the list, then « Suppr »
    assert result_text(door) == "La place libérée est attribuée à Hugo Delmas / 05 45 00 00 00 · hugo@abeille.example"
    assert_no_cut_text(screen.page)
    user.click(door.result.next)
    (hugo,) = (row.id for row in door.model.rows if row.name == "Hugo Delmas")
    assert opened == [WriteToParticipantsRoute(2, "registration", (hugo,))]


def test_who_received_a_place_is_no_longer_named_once_that_was_undone(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    screen.page.show_record(2)
    user.wait()
    door = screen.page.panel.check_in
    user.click(door.field)
    user.press("Down", "Delete")
    assert result_text(door).startswith("La place libérée est attribuée à Hugo Delmas")
    assert door.result.isVisible()
    app.undo()
    user.wait()
    assert not door.result.isVisible()


def test_three_pasted_lines_are_three_people(screen: Screen, user: SimulatedUser, app: Application) -> None:
    event_id = app.events.create_event(
        CreateEvent(title="Visite", starts_on=date(2027, 6, 9), starts=time(9), ends_on=date(2027, 6, 9), ends=time(11))
    )
    screen.page.show_record(event_id)
    user.wait()
    QGuiApplication.clipboard().setText(
        "Paul Martin, Atelier du Marais\nJulie Petit, Quai Libre\nMarc Fontanel, Dioptrix"
    )
    user.press("Ctrl+V", "Ctrl+Return")
    assert app.history(limit=1)[0].label.startswith("3 personnes inscrites")
    assert screen.page.panel.detail is not None
    assert [
        registration.name
        for registration in screen.page.panel.detail.registrations
        if registration.state is RegistrationState.REGISTERED
    ] == [
        "Julie Petit",
        "Marc Fontanel",
        "Paul Martin",
    ]


def test_a_list_pasted_on_the_day_registers_people_and_lets_nobody_arrive(screen: Screen, user: SimulatedUser) -> None:
    door = screen.page.panel.check_in
    assert door.is_check_in
    user.click(door.field)
    QGuiApplication.clipboard().setText("Bonjour Sylvie,\nPaul Martin + 1\ntoumi yasmine\ndelmas hugo")
    user.press("Ctrl+V", "Ctrl+Return")
    assert screen.page.panel.detail is not None
    assert [registration.name for registration in screen.page.panel.detail.registrations] == [
        "Accompagnant de Paul Martin",
        "Hugo Delmas",
        "Paul Martin",
        "Yasmine Toumi",
    ]
    counts = screen.page.panel.detail.row.counts
    assert (counts.present, counts.expected) == (0, 4)


def test_who_is_noted_afterwards_was_there(screen: Screen, user: SimulatedUser, clock: FixedClock) -> None:
    clock.instant += timedelta(days=3)
    screen.page.activate()
    user.wait()
    door = screen.page.panel.check_in
    user.click(door.field)
    scan(user, "toumi")
    assert result_text(door) == "Yasmine Toumi : présence notée / Quai Libre"


def test_a_mistyped_name_is_offered_after_the_guest(screen: Screen, user: SimulatedUser) -> None:
    """Entrée adds who was typed; the near name is there for the eyes."""
    door = screen.page.panel.check_in
    user.type("hugo delmass", into=door.field)
    user.press("Return")
    (menu,) = (menu for menu in door.findChildren(QMenu) if menu.isVisible())
    guest, heading, near = (action for action in menu.actions() if not action.isSeparator())
    assert "hugo delmass" in guest.text()
    assert menu.activeAction() is guest
    assert (heading.isEnabled(), near.text()) == (False, "Hugo Delmas · Abeille IA")


@pytest.mark.parametrize("first", ["hugo delmass", "elmas", "abeille"])
def test_entree_takes_nobody_who_was_offered_for_the_name_before(
    screen: Screen, user: SimulatedUser, app: Application, first: str
) -> None:
    """With forty people waiting nobody looks whether a list opened: the next name is typed at once."""
    door = screen.page.panel.check_in
    user.click(door.field)
    scan(user, first)
    assert [menu for menu in door.findChildren(QMenu) if menu.isVisible()]
    scan(user, "toumi")
    assert result_text(door).startswith("Yasmine Toumi : présence notée")
    assert screen.page.panel.detail is not None
    assert len(screen.page.panel.detail.registrations) == 1
    scan(user, "abeille")
    scan(user, " caron")
    user.press("Return")
    assert result_text(door).startswith("Léa Caron : présence notée"), "after a space the same name goes on"


def test_somebody_else_may_bear_the_name_of_who_is_here(screen: Screen, user: SimulatedUser) -> None:
    door = screen.page.panel.check_in
    user.click(door.field)
    for _twice in range(2):
        scan(user, "toumi")
    assert "déjà pointée" in result_text(door)
    user.click(door.result.next)
    (menu,) = (menu for menu in door.findChildren(QMenu) if menu.isVisible())
    assert [action.text() for action in menu.actions() if action.text()] == [
        "Yasmine Toumi · Quai Libre",
        "Ajouter l’invité « toumi »",
    ]


def test_a_guest_name_without_a_letter_is_refused_and_stays_in_the_field(screen: Screen, user: SimulatedUser) -> None:
    door = screen.page.panel.check_in
    user.click(door.field)
    scan(user, "%_*(")
    (menu,) = (menu for menu in door.findChildren(QMenu) if menu.isVisible())
    user.click(menu, menu.actionGeometry(menu.actions()[-1]).center())
    assert door.field.text() == "%_*("
    assert "n’est pas un nom" in result_text(door)


def test_the_door_names_who_is_registered_under_a_near_name(screen: Screen, user: SimulatedUser) -> None:
    door = screen.page.panel.check_in
    user.type("yasmine tumi", into=door.field)
    assert door.empty.text().endswith("Noms proches\u00a0: Yasmine Toumi")


def test_a_name_that_is_typed_over_the_people_is_not_taken_for_the_chosen_one(
    screen: Screen, app: Application, user: SimulatedUser
) -> None:
    door = screen.page.panel.check_in
    event_id = door.controller.detail.row.id
    app.events.register(RegisterParticipant(event_id=event_id, name="Zoé Ozanne"))
    user.wait()
    door.people.select_id(next(row.id for row in door.model.rows if "Toumi" in row.name))
    door.window().activateWindow()
    door.people.setFocus()
    user.wait()
    user.type("oza")
    user.press("Return")
    assert [row.name for row in app.events.registrations(event_id) if row.state == "present"] == ["Zoé Ozanne"]


def test_a_signed_sheet_is_gone_down_with_the_space_bar_in_its_own_order(
    qtbot: QtBot, app_theme: Theme, user: SimulatedUser, app: Application
) -> None:
    past = app.events.create_event(CreateEvent(title="Tôt", starts_on=DAY, starts=time(6), ends_on=DAY, ends=time(7)))
    for name in ("Alice Zeller", "Bruno Martin", "Zoé Aubert"):
        app.events.register(RegisterParticipant(event_id=past, name=name))
    page = show(qtbot, app_theme, app).page
    page.go_to(EventRoute(past))
    user.wait(300)
    user.click(page.panel.check_in.field)
    user.press("Down", "Space", "Down", "Space")
    assert [
        (registration.name, registration.state is RegistrationState.PRESENT)
        for registration in page.panel.check_in.model.shown_rows()
    ] == [
        ("Zoé Aubert", True),
        ("Bruno Martin", False),
        ("Alice Zeller", True),
    ]
    user.press("Home", "Space", "Space", "Space")
    assert app.events.detail(past).row.counts.present == 3, "who was present stays so"


def test_who_came_for_the_morning_is_checked_in_again_after_lunch(
    screen: Screen, user: SimulatedUser, app: Application, clock: FixedClock
) -> None:
    """A double click on who is present takes the arrival back: there is none yet for this half-day."""
    day = {"starts_on": app.today, "starts": time(9), "ends_on": app.today, "ends": time(17)}
    event_id = app.events.create_event(CreateEvent(title="RGPD", kind=EventKind.TRAINING, **day))
    luc = app.events.add_walk_in(RegisterParticipant(event_id=event_id, name="Luc Roy")).registration_id
    clock.instant += timedelta(hours=5)
    screen.page.show_record(event_id)
    user.wait()
    door = screen.page.panel.check_in
    door.controller.withdraw_check_in(luc)
    user.wait()
    user.click(door.result.next)
    user.wait()
    assert len(app.attendance.detail(event_id).attended[luc]) == 2


def test_a_low_panel_shows_its_people_and_opens_on_who_was_looked_for(
    qtbot: QtBot, app_theme: Theme, user: SimulatedUser, app: Application
) -> None:
    (event_id,) = app.events.add_events_in_bulk([event(DAY + timedelta(days=7), "Dîner", EventKind.OTHER, hour=19)])
    for end in "abcdefgh":
        app.events.register(RegisterParticipant(event_id=event_id, name=f"Luc Roy{end}"))
    ids = sorted(registration.id for registration in app.events.registrations(event_id))
    page = show(qtbot, app_theme, app, (910, 420)).page
    page.go_to(EventRoute(event_id, ids[-1]))
    user.wait(300)
    people = page.panel.check_in.people
    bar = page.panel.scroller.verticalScrollBar()
    assert (people.current_row().id, bar.maximum()) == (ids[-1], 0)
    assert people.viewport().rect().contains(people.visualRect(people.currentIndex()).center())
    assert (list_height := people.height()) >= 88
    user.click(page.panel.details)
    assert people.height() < list_height
    user.type("luc", page.panel.check_in.field)
    assert people.height() == list_height
