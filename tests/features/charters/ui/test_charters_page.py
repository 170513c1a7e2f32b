"""Test the « Chartes » page, mostly with the keyboard."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtWidgets import QLabel, QMenu
from pytestqt.qtbot import QtBot

from secretariat.core.routes import MemberRoute, MembersRoute, PreviousPageRoute
from secretariat.features.charters.commands import RecordLobbyingApproach
from secretariat.features.charters.letters import CharterDocumentsService
from secretariat.features.charters.routes import ChartersRoute
from secretariat.features.charters.service import ChartersService
from secretariat.features.charters.ui.page import ChartersPage
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.hookspecs.dashboard import TodoItem
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.dashboard import load_todos
from tests.helpers.ui.forms import find_open_form, get_members_page, open_charters_page
from tests.helpers.ui.menus import list_entries
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import preview_shown, settle, until

pytestmark = [pytest.mark.usefixtures("no_stray_windows"), pytest.mark.leaves_home]


def list_names_to_ask(page: ChartersPage) -> list[str]:
    assert page.detail is not None
    return [line.name for line in page.detail.to_ask]


def list_numbers_to_ask(page: ChartersPage) -> list[str]:
    """Return the numbers of the members still to be asked."""
    assert page.detail is not None
    return [line.number for line in page.detail.to_ask]


def test_the_next_signature_typed_keeps_the_date_but_not_the_consent_to_publish(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    page = open_charters_page(demo_window)
    first, second, *others = list_numbers_to_ask(page)

    # The first signature is dated yesterday, and Space allows its publication.
    user.press("Ctrl+N")
    user.type(first)
    user.press("Return", "Return")
    user.type("hier")
    user.press("Return", "Space", "Ctrl+Return")

    # The second signature keeps what the form proposes.
    user.type(second)
    user.press("Return", "Return", "Ctrl+Return")

    assert page.detail is not None
    first_line, second_line = (
        next(line for line in page.detail.lines if line.number == number) for number in (first, second)
    )
    assert list_numbers_to_ask(page) == others
    assert first_line.is_published
    assert not second_line.is_published
    assert first_line.signatures[0].signed_on == second_line.signatures[0].signed_on < demo_window.context.today()
    assert second_line.signatures[0].signer == second_line.representative != ""


def test_members_ticked_across_searches_are_recorded_and_undone_in_one_step(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    page = open_charters_page(demo_window)
    before = list_numbers_to_ask(page)

    user.press("Ctrl+F")
    for number in before[:3]:
        user.type(number)
        user.press("Return", "Space")
    user.press("Ctrl+N", "Ctrl+Return")
    assert list_numbers_to_ask(page) == before[3:]
    assert page.ticked_ids == set()
    assert not page.bulk.isVisible()

    demo_window.undo()
    settle(demo_window)
    assert list_numbers_to_ask(page) == before


def test_after_a_new_version_the_composer_addresses_every_member_and_back_returns_to_charters(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    page = open_charters_page(demo_window)
    page.edit_charter(is_correction=False)
    find_open_form(demo_window).window().activateWindow()
    user.type("Nous recyclons. ")
    user.press("Ctrl+Return")
    assert page.charter.edition.number == 3
    assert len(list_names_to_ask(page)) == 40

    demo_window.activateWindow()
    user.click(page.card.ask)
    settle(demo_window)
    composer = demo_window.current_page()
    assert [recipient.name for recipient in composer.correspondence.addressees] == list_names_to_ask(page)  # type: ignore[attr-defined]

    demo_window.go_to(PreviousPageRoute())
    assert demo_window.current_page() == page
    assert demo_window.header.tab("network").isChecked()


def test_the_menus_print_export_attach_a_proof_and_withdraw_a_signature(
    demo_window: MainWindow, user: SimulatedUser, home: Path
) -> None:
    def choose(menu: QMenu, prefix: str) -> None:
        next(action for action in list_entries(menu) if action.text().startswith(prefix)).trigger()
        settle(demo_window)

    page = open_charters_page(demo_window)
    assert page.detail is not None
    signatory = page.detail.published[0]
    site = home / "site.html"

    for menu, prefix in (
        (page.build_publish_menu(), "Liste"),
        (page.build_charter_menu(), "Version 1"),
        (page.build_signatory_menu(signatory), "Imprimer"),
    ):
        choose(menu, prefix)
        preview_shown().reject()

    demo_window.context.ask_save = demo_window.context.ask_open = lambda *_args: site
    choose(page.build_publish_menu(), "Exporter pour le site")
    assert site.read_text(encoding="utf-8").count("<li>") == len(page.detail.published)

    choose(page.build_signatory_menu(signatory), "Joindre l’exemplaire signé")
    demo_window.activateWindow()
    choose(page.build_signatory_menu(page.detail.published[0]), "Retirer la signature")
    user.press("Ctrl+Return")
    (line,) = (line for line in page.detail.lines if line.id == signatory.id)
    assert line.commitment == "withdrawn"
    assert line.signatures[0].digest


def find_charter_sections(window: MainWindow) -> list[Any]:
    sections = get_members_page(window).inspector.feature_sections
    return [
        section for section in sections if "chartes" in {label.text().lower() for label in section.findChildren(QLabel)}
    ]


def test_a_members_record_leads_to_its_charters(demo_window: MainWindow, qtbot: QtBot) -> None:
    charters = demo_window.context.opened.service(ChartersService)
    _charter, manifesto = charters.charters()
    line = next(line for line in charters.detail(manifesto.id).signatories if line.is_member)

    demo_window.go_to(MemberRoute(line.id))
    settle(demo_window)
    (part,) = find_charter_sections(demo_window)
    until(demo_window, lambda: part.party_id == line.id and bool(part.entries.lines()), qtbot)  # read after a pause

    part.entries.lines()[1].click()
    settle(demo_window)
    page = demo_window.current_page()
    assert isinstance(page, ChartersPage)
    assert page.charter.kind == "manifesto"
    assert page.side.name.whole_text() == line.name
    assert page.side.state.text == "Signée"


def test_home_and_the_charter_card_warn_near_the_hatvp_threshold(demo_window: MainWindow) -> None:
    app = demo_window.context.opened
    manifesto = app.service(ChartersService).charters()[1].id

    def load_home_todos() -> tuple[TodoItem, ...]:
        with ThreadPoolExecutor() as executor:  # the window itself never reads the file
            return executor.submit(load_todos, app).result()

    # There is no warning before the first approach, nor just before the eighth.
    for count in range(1, 9):
        if count in (1, 8):
            assert "lobbying" not in [line.key for line in load_home_todos()]
        app.service(ChartersService).record_approach(
            RecordLobbyingApproach(pledge_id=manifesto, made_on=app.today, made_by="Léa", official="Maire")
        )

    (line,) = (line for line in load_home_todos() if line.key == "lobbying")
    assert line.route == ChartersRoute(manifesto)
    assert open_charters_page(demo_window, manifesto).card.strip.isVisible()


def test_the_main_button_offers_to_ask_then_to_see_the_mailing_then_to_remind(demo_window: MainWindow) -> None:
    page = open_charters_page(demo_window)
    app = demo_window.context.opened
    letters = app.service(CharterDocumentsService).build_requests(page.charter.id)
    chosen = {
        recipient.party_id: (recipient.channel,)
        for recipient in letters.addressees
        if recipient.exclusion_reason is None
    }
    assert page.card.ask.text() == f"Faire signer ({len(chosen)})"

    mailing = queue_mailing(app, letters, chosen, enclosures=(), held_s=600)
    settle(demo_window)
    assert page.card.ask.text() == "Voir l’envoi"

    app.outbox.mark_sent(mailing)
    settle(demo_window)
    assert page.card.ask.text() == f"Relancer ({len(list_names_to_ask(page))})"


def test_switching_charters_off_removes_them_from_member_records_and_filters(demo_window: MainWindow) -> None:
    def read_members_page() -> tuple[int, bool]:
        demo_window.go_to(MembersRoute())
        settle(demo_window)
        page = get_members_page(demo_window)
        return len(find_charter_sections(demo_window)), bool(page.setting.date_fields)

    assert read_members_page() == (1, True)
    demo_window.context.opened.association.set_feature_enabled("charters", False)
    settle(demo_window)
    assert read_members_page() == (0, False)
