"""Test the filters on dates, papers and image rights, and the forms that feed them."""

import pytest
from PySide6.QtWidgets import QMenu

from secretariat.core.member_kind import MemberKind
from secretariat.core.routes import NewMemberRoute
from secretariat.features.members.commands import SaveCustomField
from secretariat.features.members.ui.custom_field_settings import CustomFieldsSection
from secretariat.features.members_tab.dashboard import iter_member_todos, load_member_figures
from secretariat.features.members_tab.ui.page import MembersPage
from secretariat.ui.background_jobs import JobRunner
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.ui.new_member import choose_first_rate
from tests.helpers.ui.page_setup import make_settle, recording_context, show_page


@pytest.fixture
def page(app, app_theme):
    create_club(app)
    app.members.save_custom_field(SaveCustomField(name="Certificat", kind="date"))
    add_person(app, "Anne Aubert", extra={"Certificat": app.today.isoformat()})
    add_person(app, "Marc Blanc", extra={"Certificat": "2020-09-03"})
    add_person(app, "Inès Caron")
    for context in recording_context(app, JobRunner(), app_theme, []):
        context.member_kind = MemberKind.PERSONS
        yield from show_page(MembersPage(context), make_settle(context.runner))


@pytest.fixture
def wait(page):
    return make_settle(page.context.runner)


def choose_filter(page, title, text):
    menu = page.toolbar.build_chip_menu("")
    (submenu,) = (child for child in menu.findChildren(QMenu) if child.title() == title)
    (action,) = (action for action in submenu.actions() if action.text() == text)
    action.trigger()


def list_names(page):
    return [row.last_name for row in page.view.shown_rows()]


def test_one_choice_lists_the_dates_that_are_empty_or_old(page):
    choose_filter(page, "Certificat", "Vide ou plus ancien que 3 ans")
    assert list_names(page) == ["Blanc", "Caron"]


def test_a_field_made_required_leads_from_the_home_page_to_the_letter(app, page, wait, qtbot):
    section = CustomFieldsSection(page.context)
    qtbot.addWidget(section)
    section.resize(700, 400)
    section.show()
    section.load()
    wait()
    card = section.fields.cards[0]
    card.form.set_values({"validity": "years", "validity_years": 3})
    card.save()
    wait()

    (todo,) = iter_member_todos(load_member_figures(app, app.today))
    assert todo.title == "2 adhérents ont des pièces à fournir"
    page.load_members()
    wait()
    page.go_to(todo.route)
    wait()
    assert list_names(page) == ["Blanc", "Caron"]

    routes = []
    page.context.go_to = routes.append
    page.toolbar.ask_papers.click()
    assert routes[0].party_ids == tuple(row.id for row in page.view.shown_rows())

    page.show_record(routes[0].party_ids[0])
    qtbot.waitUntil(lambda: "02/09/2023" in page.inspector.missing_papers.text())
    wait()


def test_a_new_member_is_entered_with_the_season_of_her_paper_and_her_refusal_of_photos(app, page, wait):
    app.members.save_custom_field(SaveCustomField(name="Santé", kind="yes_no", validity="season"))
    page.go_to(NewMemberRoute())
    wait()
    form = page.editing.editor.form
    form.set_values({"first_name": "Zoé", "last_name": "Duval", "image": False})
    form.fields["extra.Santé"].control.setCurrentIndex(1)
    choose_first_rate(page.editing.editor)
    wait()
    page.editing.editor.submit()
    wait()
    page.load_members()
    wait()

    choose_filter(page, "Droit à l’image", "Photos refusées")
    (row,) = page.view.shown_rows()
    assert row.extra == {"Santé": f"Oui ({app.association.period(app.today).label})"}
    assert row.missing_papers == ()
