"""Test the tabs, their sub-tabs, and how the window follows the switches of the optional features."""

from __future__ import annotations

from typing import Any

import pytest
from PySide6.QtWidgets import QApplication, QLineEdit

from secretariat import bootstrap
from secretariat.core.registry import get_features, list_optional_features
from secretariat.core.routes import FeatureSettingsRoute, MembersRoute, PaymentsRoute
from secretariat.core.workstation_settings import Settings
from secretariat.features.privacy.routes import DataRequestsRoute
from secretariat.hookspecs.window import PAGES, Tab
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import find_settings, settle

ALWAYS_ON = frozenset(name for name, feature in get_features().items() if not feature.is_optional)


def read_tabs(window: MainWindow) -> dict[str, list[str]]:
    """Click each visible tab, and return the labels of its sub-tabs without their counts."""
    labels = {}
    for button in (window.header.tab(tab) for tab in Tab):
        if button.isVisible():
            button.click()
            row = window.subtabs.buttons if window.subtabs is not None else []
            labels[button.accessibleName()] = [subtab.text().rstrip(" 0123456789") for subtab in row]
    return labels


def switch(window: MainWindow, name: str, is_enabled: bool) -> None:
    window.context.opened.association.set_feature_enabled(name, is_enabled)
    settle(window)


def switch_all_off(window: MainWindow) -> None:
    for feature in list_optional_features():
        window.context.opened.association.set_feature_enabled(feature.name, False)
    settle(window)


@pytest.mark.quick
def test_with_all_features_on_each_tab_has_its_sub_tabs_in_order(opened: MainWindow) -> None:
    assert read_tabs(opened) == {
        "Accueil": [],
        "Adhérents": [],
        "Cotisations": ["À encaisser", "Cotisations", "Paiements", "Tarifs"],
        "Comptes": ["Opérations", "Rapport financier", "Banque", "Factures", "Dons", "Subventions", "Fin d’exercice"],
        "Événements": ["Calendrier", "Liste"],
        "Réunions": ["Réunions", "Bureau et conseil", "Décisions", "Registre", "Rapport d’activité"],
        "Courrier": ["Envois", "Modèles", "Lettre d’information", "Presse"],
        "Réseau": ["Commissions et bénévolat", "Projets", "Chartes"],
    }


@pytest.mark.quick
def test_features_that_are_off_have_no_tab_and_their_routes_say_so(opened: MainWindow) -> None:
    switch_all_off(opened)
    tabs = read_tabs(opened)
    assert "Réseau" not in tabs
    assert "tab:network" not in opened.menus.actions
    assert tabs["Cotisations"] == ["À encaisser", "Cotisations", "Paiements", "Tarifs"]
    assert "Comptes" not in tabs
    assert tabs["Courrier"] == ["Envois", "Modèles"]
    notices: list[Any] = []
    opened.context.notices.posted.connect(notices.append)
    hidden = [spec for spec in PAGES.all() if spec not in PAGES.enabled(ALWAYS_ON)]
    for spec in hidden:
        opened.go_to(spec.routes[0]())
    assert opened.page_key == "mail"
    assert [notice.text for notice in notices] == ["Cette fonctionnalité est désactivée."] * len(hidden)
    switch(opened, "projects", True)
    assert read_tabs(opened)["Réseau"] == []
    assert opened.page_key == "projects"


def test_a_switch_in_the_settings_removes_the_page_shown_and_undo_brings_it_back(
    opened: MainWindow, hands: SimulatedUser
) -> None:
    opened.show_page("press")
    opened.go_to(FeatureSettingsRoute())
    settle(opened)
    section: Any = find_settings(opened).section("features")
    section.switches["press"].click()
    settle(opened)
    assert "press" not in opened.context.features
    assert opened.page_key == "mail"
    hands.press("Ctrl+Z")
    settle(opened)
    assert section.isVisible()
    assert section.switches["press"].isChecked()
    assert opened.subtabs is not None
    assert opened.subtabs.buttons[-1].text() == "Presse"
    find_settings(opened).accept()


def test_a_switch_at_another_workstation_keeps_what_is_being_typed(opened: MainWindow, hands: SimulatedUser) -> None:
    opened.show_page("members")
    settle(opened)
    opened.new_record()
    settle(opened)
    hands.type("Atelier")
    field = QApplication.focusWidget()
    other = bootstrap.open_association(opened.context.opened.store.target, Settings(seat="other"))
    other.association.set_feature_enabled("press", False)
    other.store.close()
    opened._poll_changes()
    settle(opened)
    assert "press" not in opened.context.features
    assert isinstance(field, QLineEdit)
    assert (field.text(), field.hasFocus()) == ("Atelier", True)


def test_a_tab_returns_to_its_last_page_and_keys_go_through_the_row(opened: MainWindow, hands: SimulatedUser) -> None:
    opened.go_to(PaymentsRoute())
    hands.press("Ctrl+1", "Ctrl+3")
    assert opened.page_key == "payments"
    hands.press("Ctrl+Tab", "Ctrl+Tab")
    assert opened.page_key == "debts"
    hands.press("Ctrl+5", "Ctrl+F")
    assert opened.subtabs is not None
    assert opened.subtabs.current() == "event_list"


def test_data_requests_are_in_the_settings_which_close_for_a_page(opened: MainWindow) -> None:
    opened.go_to(DataRequestsRoute())
    settings = find_settings(opened)
    assert settings.section("requests").isVisible()
    opened.go_to(MembersRoute())
    assert not settings.isVisible()


@pytest.mark.parametrize("is_enabled", [True, False])
def test_the_statutes_mention_advance_votes_only_with_online_voting(opened: MainWindow, is_enabled: bool) -> None:
    switch(opened, "evoting", is_enabled)
    opened.show_settings("statutes")
    settle(opened)
    settings = find_settings(opened)
    assert any("advance" in key for key in settings.section("statutes").form.fields) is is_enabled
    settings.reject()


def test_a_switch_keeps_the_search_and_the_row_of_the_page_shown(opened: MainWindow) -> None:
    opened.show_page("members")
    settle(opened)
    opened.current_page().search_field().setText("at")
    view = opened.current_page().view
    member = view.shown_rows()[-1]
    view.select_id(member.id)
    opened.context.opened.association.set_feature_enabled("press", False)
    settle(opened)
    assert "press" not in opened.context.features
    assert opened.current_page().search_field().text() == "at"
    assert opened.current_page().view.current_row().id == member.id
