"""Test the check-in panel of an event with cards, member numbers, typed names and pasted lists."""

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
# The events of the ``screen`` fixture.
BREAKFAST_ID = 1
DINNER_ID = 2


@pytest.fixture
def people(app: Application) -> dict[str, tuple[int, int]]:
    """Create three contacts of two members, no. 0042 and 0043, and return their person and organisation ids by name."""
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


def result_text(check_in: EventCheckInPanel) -> str:
    return f"{check_in.result.text.text()} / {check_in.result.detail.text()}".replace("\u00a0", " ")


def scan(user: SimulatedUser, text: str) -> None:
    """Type the text and press Return, as a barcode scanner does."""
    user.type(text)
    user.press("Return")


@pytest.mark.quick
def test_scanning_a_membership_card_checks_its_holder_in(screen: Screen, user: SimulatedUser, app: Application) -> None:
    check_in = screen.page.panel.check_in
    user.click(check_in.field)
    (card,) = (card for card in app.cards.draft().cards if card.name == "Quai Libre")
    scan(user, build_card_code(app.association.detail().card_key, card.number, card.valid_until))
    assert result_text(check_in).startswith("Yasmine Toumi : présence notée / Quai Libre · arrivée à 8 h 40")
    assert check_in.field.text() == ""


def test_an_old_card_and_a_forged_one_are_refused_with_the_reason(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    check_in = screen.page.panel.check_in
    key = app.association.detail().card_key
    user.click(check_in.field)

    scan(user, build_card_code(key, "0042", date(2025, 12, 31)))
    assert result_text(check_in).startswith(
        "Cette carte a expiré le 31 décembre 2025. Cherchez la personne par son nom."
    )

    scan(user, "ASSO1|M0042|20271231|AAAAAAAAAAAAAAAA")
    assert result_text(check_in).startswith("Ce QR code n’est pas reconnu")
    assert screen.page.panel.detail is not None
    assert screen.page.panel.detail.row.counts.present == 0


def test_scanning_the_card_of_an_unregistered_member_opens_no_menu_that_would_catch_the_next_scan(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    check_in = screen.page.panel.check_in
    key = app.association.detail().card_key
    user.click(check_in.field)

    scan(user, build_card_code(key, "0043-01", date(2027, 12, 31)))
    assert result_text(check_in) == "Hugo Delmas n’est pas sur la liste / Abeille IA"

    scan(user, build_card_code(key, "0043", date(2027, 12, 31)))
    assert (
        result_text(check_in)
        == "Personne n’est inscrit au nom d’Abeille IA / Appuyez sur Entrée pour choisir la personne."
    )

    scan(user, build_card_code(key, "0042", date(2027, 12, 31)))
    assert result_text(check_in).startswith("Yasmine Toumi : présence notée")

    scan(user, build_card_code(key, "0043-01", date(2027, 12, 31)))
    user.click(check_in.result.next)
    assert result_text(check_in).startswith("Hugo Delmas : présence notée")
    assert not [menu for menu in check_in.findChildren(QMenu) if menu.isVisible()]


def test_two_cards_scanned_in_a_row_on_a_slow_computer_check_in_two_people(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    check_in = screen.page.panel.check_in
    key = app.association.detail().card_key
    hugo = app.events.search_people("Delmas")[0]
    app.events.register(
        RegisterParticipant(event_id=BREAKFAST_ID, person_id=hugo.person_id, organisation_id=hugo.organisation_id)
    )

    user.click(check_in.field)
    with user.slow_computer():
        for number in ("0042", "0043-01"):
            scan(user, build_card_code(key, number, date(2027, 12, 31)))
        user.type("ma")
    user.wait()

    assert [row.state for row in app.events.registrations(BREAKFAST_ID)] == [RegistrationState.PRESENT] * 2
    assert check_in.field.text() == "ma"


def test_a_typed_number_is_read_as_a_member_number_and_never_as_a_guest(screen: Screen, user: SimulatedUser) -> None:
    check_in = screen.page.panel.check_in
    user.click(check_in.field)
    scan(user, "42")
    assert result_text(check_in).startswith("Yasmine Toumi : présence notée")
    scan(user, "33")
    assert result_text(check_in).startswith("Aucun adhérent n’a le numéro « 33 »")


def test_opening_an_event_puts_the_focus_in_the_name_field(screen: Screen, user: SimulatedUser) -> None:
    screen.page.show_record(DINNER_ID)
    user.wait()
    user.type("Inès")
    assert screen.page.panel.check_in.field.text() == "Inès"


def test_a_withdrawal_shows_the_promoted_participant_and_offers_to_write_to_him(
    screen: Screen, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch
) -> None:
    opened: list[object] = []
    monkeypatch.setattr(screen.context, "go_to", opened.append)

    screen.page.show_record(DINNER_ID)
    user.wait()
    check_in = screen.page.panel.check_in
    user.click(check_in.field)
    user.press("Down", "Delete")  # from the field into the list, then « Suppr »
    assert (
        result_text(check_in) == "La place libérée est attribuée à Hugo Delmas / 05 45 00 00 00 · hugo@abeille.example"
    )
    assert_no_cut_text(screen.page)

    user.click(check_in.result.next)
    (hugo,) = (row.id for row in check_in.model.rows if row.name == "Hugo Delmas")
    assert opened == [WriteToParticipantsRoute(DINNER_ID, "registration", (hugo,))]


def test_undoing_a_withdrawal_hides_the_promotion_message(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    screen.page.show_record(DINNER_ID)
    user.wait()
    check_in = screen.page.panel.check_in
    user.click(check_in.field)
    user.press("Down", "Delete")
    assert result_text(check_in).startswith("La place libérée est attribuée à Hugo Delmas")
    assert check_in.result.isVisible()

    app.undo()
    user.wait()
    assert not check_in.result.isVisible()


def test_pasting_three_lines_registers_three_people(screen: Screen, user: SimulatedUser, app: Application) -> None:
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
    registrations = screen.page.panel.detail.registrations
    registered = [row.name for row in registrations if row.state is RegistrationState.REGISTERED]
    assert registered == ["Julie Petit", "Marc Fontanel", "Paul Martin"]


def test_a_list_pasted_on_the_day_registers_people_without_checking_them_in(
    screen: Screen, user: SimulatedUser
) -> None:
    check_in = screen.page.panel.check_in
    assert check_in.is_check_in
    user.click(check_in.field)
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


def test_a_check_in_after_the_event_shows_no_arrival_time(
    screen: Screen, user: SimulatedUser, clock: FixedClock
) -> None:
    clock.instant += timedelta(days=3)
    screen.page.activate()
    user.wait()
    check_in = screen.page.panel.check_in
    user.click(check_in.field)
    scan(user, "toumi")
    assert result_text(check_in) == "Yasmine Toumi : présence notée / Quai Libre"


def test_the_menu_for_a_mistyped_name_selects_the_guest_and_lists_the_near_name_below(
    screen: Screen, user: SimulatedUser
) -> None:
    check_in = screen.page.panel.check_in
    user.type("hugo delmass", into=check_in.field)
    user.press("Return")
    (menu,) = (menu for menu in check_in.findChildren(QMenu) if menu.isVisible())
    guest, heading, near = (action for action in menu.actions() if not action.isSeparator())
    assert "hugo delmass" in guest.text()
    assert menu.activeAction() is guest
    assert not heading.isEnabled()
    assert near.text() == "Hugo Delmas · Abeille IA"


@pytest.mark.parametrize(
    "first", ["hugo delmass", "elmas", "abeille"], ids=["mistyped name", "middle of a name", "company"]
)
def test_typing_the_next_name_does_not_choose_from_the_menu_of_the_previous_one(
    screen: Screen, user: SimulatedUser, app: Application, first: str
) -> None:
    """Test the case of a queue, where the next name is typed without noticing that a menu has opened."""
    check_in = screen.page.panel.check_in
    user.click(check_in.field)
    scan(user, first)
    assert [menu for menu in check_in.findChildren(QMenu) if menu.isVisible()]

    scan(user, "toumi")
    assert result_text(check_in).startswith("Yasmine Toumi : présence notée")
    assert screen.page.panel.detail is not None
    assert len(screen.page.panel.detail.registrations) == 1

    scan(user, "abeille")
    scan(user, " caron")
    user.press("Return")
    assert result_text(check_in).startswith("Léa Caron : présence notée"), "after a space the same name goes on"


def test_a_name_that_is_already_checked_in_can_be_added_as_another_guest(screen: Screen, user: SimulatedUser) -> None:
    check_in = screen.page.panel.check_in
    user.click(check_in.field)
    scan(user, "toumi")  # checks her in
    scan(user, "toumi")
    assert "déjà pointée" in result_text(check_in)

    user.click(check_in.result.next)
    (menu,) = (menu for menu in check_in.findChildren(QMenu) if menu.isVisible())
    assert [action.text() for action in menu.actions() if action.text()] == [
        "Yasmine Toumi · Quai Libre",
        "Ajouter l’invité « toumi »",
    ]


def test_a_guest_name_without_a_letter_is_refused_and_stays_in_the_field(screen: Screen, user: SimulatedUser) -> None:
    check_in = screen.page.panel.check_in
    user.click(check_in.field)
    scan(user, "%_*(")
    (menu,) = (menu for menu in check_in.findChildren(QMenu) if menu.isVisible())
    user.click(menu, menu.actionGeometry(menu.actions()[-1]).center())
    assert check_in.field.text() == "%_*("
    assert "n’est pas un nom" in result_text(check_in)


def test_a_name_without_a_match_lists_the_near_names_among_the_registered(screen: Screen, user: SimulatedUser) -> None:
    check_in = screen.page.panel.check_in
    user.type("yasmine tumi", into=check_in.field)
    assert check_in.empty.text().endswith("Noms proches\u00a0: Yasmine Toumi")


def test_typing_in_the_list_checks_in_the_typed_name_and_not_the_selected_row(
    screen: Screen, app: Application, user: SimulatedUser
) -> None:
    check_in = screen.page.panel.check_in
    event_id = check_in.controller.detail.row.id
    app.events.register(RegisterParticipant(event_id=event_id, name="Zoé Ozanne"))
    user.wait()

    check_in.people.select_id(next(row.id for row in check_in.model.rows if "Toumi" in row.name))
    check_in.window().activateWindow()
    check_in.people.setFocus()
    user.wait()

    user.type("oza")
    user.press("Return")
    assert [row.name for row in app.events.registrations(event_id) if row.state == "present"] == ["Zoé Ozanne"]


def test_the_space_bar_marks_people_present_in_the_order_of_the_attendance_sheet(
    qtbot: QtBot, app_theme: Theme, user: SimulatedUser, app: Application
) -> None:
    past = app.events.create_event(CreateEvent(title="Tôt", starts_on=DAY, starts=time(6), ends_on=DAY, ends=time(7)))
    for name in ("Alice Zeller", "Bruno Martin", "Zoé Aubert"):
        app.events.register(RegisterParticipant(event_id=past, name=name))

    page = show(qtbot, app_theme, app).page
    page.go_to(EventRoute(past))
    user.wait(300)

    user.click(page.panel.check_in.field)

    # Space moves to the next row, so Down skips Bruno.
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


def test_a_participant_of_the_morning_can_be_checked_in_again_after_lunch(
    screen: Screen, user: SimulatedUser, app: Application, clock: FixedClock
) -> None:
    """Test that withdrawing a check-in offers a new one when the current half-day has no arrival yet."""
    day = {"starts_on": app.today, "starts": time(9), "ends_on": app.today, "ends": time(17)}
    event_id = app.events.create_event(CreateEvent(title="RGPD", kind=EventKind.TRAINING, **day))
    luc = app.events.add_walk_in(RegisterParticipant(event_id=event_id, name="Luc Roy")).registration_id
    clock.instant += timedelta(hours=5)

    screen.page.show_record(event_id)
    user.wait()
    check_in = screen.page.panel.check_in
    check_in.controller.withdraw_check_in(luc)
    user.wait()
    user.click(check_in.result.next)
    user.wait()
    assert len(app.attendance.detail(event_id).attended[luc]) == 2


def test_a_short_panel_still_shows_its_list_and_selects_the_requested_participant(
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
    assert people.current_row().id == ids[-1]
    assert bar.maximum() == 0
    assert people.viewport().rect().contains(people.visualRect(people.currentIndex()).center())
    list_height = people.height()
    assert list_height >= 88

    # The details take room from the list, until a name is typed.
    user.click(page.panel.details)
    assert people.height() < list_height
    user.type("luc", page.panel.check_in.field)
    assert people.height() == list_height
