"""Test the member editor: validation, hints, drafts and conflicts between workstations."""

# ruff: noqa: F811  (fixtures are asked for by name)

from __future__ import annotations

from datetime import timedelta
from typing import Any
from unittest.mock import patch

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QPushButton

from secretariat.application import Application
from secretariat.core.field_copying import UNCHANGED
from secretariat.core.i18n import _
from secretariat.features.dues.models import Campaign
from secretariat.features.members.commands import EditMember
from secretariat.features.members.rules.field_definitions import MEMBERSHIP_FACTS, PARTY_FACTS
from secretariat.features.members.rules.members import ContactRoleKind, PartyKind, State
from secretariat.features.members_tab.ui.contact_dialog import open_contact_dialog
from secretariat.features.members_tab.ui.edit_conflict_dialog import MemberConflictDialog
from secretariat.features.members_tab.ui.headcount_dialog import open_headcount_dialog
from secretariat.features.members_tab.ui.page import MembersPage
from secretariat.features.members_tab.ui.state_dialogs import open_readmission_dialog, open_state_change_dialog
from secretariat.ui.dialogs.form import FormDialog
from tests.helpers.ui.members_sample import app, field_state, page, settle, type_in  # noqa: F401
from tests.helpers.ui.new_member import choose_first_rate
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.gate


@pytest.fixture
def new_form_page(page: MembersPage, qtbot: Any) -> MembersPage:
    """Open the new member form."""
    page.new_record()
    settle(page, qtbot)
    return page


def test_a_field_shows_no_error_until_it_is_first_left(new_form_page: MembersPage, qtbot: Any) -> None:
    type_in(new_form_page, "siret", "8123456780001", qtbot)
    state, _text = field_state(new_form_page, "siret")
    assert state == ""

    type_in(new_form_page, "ape", "62", qtbot)
    state, _text = field_state(new_form_page, "siret")
    assert state == "error", "it is checked once it is left"


def test_an_invalid_field_is_checked_at_each_keystroke_until_it_is_valid(
    new_form_page: MembersPage, qtbot: Any
) -> None:
    type_in(new_form_page, "siret", "73282932000079", qtbot)
    type_in(new_form_page, "ape", "62.01Z", qtbot)
    assert field_state(new_form_page, "siret")[0] == "error"
    type_in(new_form_page, "siret", "73282932000074", qtbot)
    assert field_state(new_form_page, "siret")[0] == ""


def test_identifiers_are_shown_in_groups_once_they_are_left(new_form_page: MembersPage, qtbot: Any) -> None:
    type_in(new_form_page, "siret", "73282932000074", qtbot)
    type_in(new_form_page, "phone", "0473000047", qtbot)
    type_in(new_form_page, "name", "Vent d'Est", qtbot)
    form = new_form_page.editing.editor.form  # type: ignore[union-attr]
    assert form.fields["siret"].control.text() == "732\u202f829\u202f320\u202f00074"  # type: ignore[attr-defined]
    assert form.value("siret") == "73282932000074"
    assert form.value("phone") == "+33473000047"


def test_the_postcode_shows_its_departement_under_the_city(new_form_page: MembersPage, qtbot: Any) -> None:
    type_in(new_form_page, "postcode", "43000", qtbot)
    state, text = field_state(new_form_page, "city")
    assert (state, text) == ("ok", "Haute-Loire (43)")


def test_the_headcount_shows_its_bracket_or_an_error(new_form_page: MembersPage, qtbot: Any) -> None:
    choose_first_rate(new_form_page.editing.editor)
    type_in(new_form_page, "headcount", "38", qtbot)
    state, text = field_state(new_form_page, "headcount")
    assert state == "ok"
    assert text.startswith("Tranche 26 à 50")

    # Typing in another field leaves the headcount, which is then checked.
    type_in(new_form_page, "headcount", "many", qtbot)
    type_in(new_form_page, "name", "Vent", qtbot)
    assert field_state(new_form_page, "headcount")[0] == "error"


@pytest.mark.release
def test_a_likely_duplicate_is_named_with_a_link_that_opens_it(new_form_page: MembersPage, qtbot: Any) -> None:
    existing = next(row for row in new_form_page.view.shown_rows() if row.name.isascii())
    type_in(new_form_page, "name", existing.name + " SAS", qtbot)
    settle(new_form_page, qtbot)
    state, text = field_state(new_form_page, "name")
    assert state == "warning"
    assert existing.number in text

    link = new_form_page.editing.editor._duplicate_button  # type: ignore[union-attr]
    qtbot.mouseClick(link, Qt.MouseButton.LeftButton)
    settle(new_form_page, qtbot)
    assert not new_form_page.editing.is_open
    assert new_form_page.view.current_row() == existing


@pytest.mark.release
def test_the_list_of_errors_links_to_the_invalid_fields(new_form_page: MembersPage, qtbot: Any) -> None:
    type_in(new_form_page, "siret", "1234", qtbot)
    type_in(new_form_page, "rep_email", "e.lambert@tramontane", qtbot)
    editor = new_form_page.editing.editor
    assert editor is not None
    editor.submit()
    assert set(editor.form.invalid_keys()) == {"name", "siret", "category_id", "rep_email"}
    assert not editor.problems.isHidden()

    editor.problems.chosen.emit("rep_email")
    assert editor.window().focusWidget() is editor.form.fields["rep_email"].control


@pytest.mark.release
def test_escape_keeps_the_input_as_a_draft_until_it_is_discarded(new_form_page: MembersPage, qtbot: Any) -> None:
    type_in(new_form_page, "name", "Brouillon et Fils", qtbot)
    new_form_page.on_escape()
    assert not new_form_page.editing.is_open

    new_form_page.new_record()
    settle(new_form_page, qtbot)
    editor = new_form_page.editing.editor
    assert editor is not None
    assert editor.form.value("name") == "Brouillon et Fils"
    assert editor.form_footer.discard_button.isVisibleTo(editor)

    editor.discard_and_close()
    new_form_page.new_record()
    settle(new_form_page, qtbot)
    assert new_form_page.editing.editor.form.value("name") == ""  # type: ignore[union-attr]


@pytest.mark.release
def test_looking_at_a_record_keeps_no_draft(page: MembersPage, qtbot: Any) -> None:
    page.edit_record()
    settle(page, qtbot)
    page.on_escape()
    assert page.context.drafts.names() == ()


@pytest.mark.quick
def test_a_member_is_created_with_the_keyboard_alone(page: MembersPage, app: Application, qtbot: Any) -> None:
    number = app.members.next_number()
    page.new_record()
    settle(page, qtbot)
    editor = page.editing.editor
    assert editor is not None
    assert number in editor.subtitle.text()

    inputs = {
        "name": "Tramontane",
        "headcount": "38",
        "street": "3 quai des Lavandes",
        "postcode": "43100",
        "city": "Brioude",
        "rep_last_name": "Lambert",
        "rep_email": "e.lambert@tramontane.example",
    }

    # Return goes from field to field, and Ctrl+Return in the last one that is filled saves.
    for key, field in editor.form.fields.items():
        control = field.control
        if not control.isEnabled() or key == "notes":
            continue
        if key in inputs:
            control.clear()
            qtbot.keyClicks(control, inputs[key])
        if key == "category_id":
            qtbot.keyClick(control, Qt.Key.Key_Down)
            qtbot.keyClick(control, Qt.Key.Key_Return, Qt.KeyboardModifier.ControlModifier)
            break
        qtbot.keyClick(control, Qt.Key.Key_Return)

    settle(page, qtbot)
    assert not page.editing.is_open
    row = page.view.current_row()
    assert (row.name, row.number, row.headcount, row.departement) == ("Tramontane", number, 38, "43")
    detail = app.members.member(row.id)
    assert detail.contacts[0].roles == (ContactRoleKind.REPRESENTATIVE,)


@pytest.mark.release
def test_switching_to_a_person_changes_the_fields_and_keeps_the_shared_input(
    new_form_page: MembersPage, qtbot: Any
) -> None:
    type_in(new_form_page, "postcode", "43100", qtbot)
    new_form_page.editing._change_kind(PartyKind.PERSON.value)
    settle(new_form_page, qtbot)
    editor = new_form_page.editing.editor
    assert editor is not None
    assert "siret" not in editor.form.fields
    assert editor.form.value("postcode") == "43100"

    type_in(new_form_page, "first_name", "Claire", qtbot)
    type_in(new_form_page, "last_name", "Aubert", qtbot)
    choose_first_rate(editor)
    editor.submit()
    settle(new_form_page, qtbot)
    assert new_form_page.view.current_row().name == "Claire Aubert"
    assert new_form_page.view.current_row().kind is PartyKind.PERSON


@pytest.mark.release
def test_the_draft_of_a_person_survives_the_form_opening_as_an_organisation(
    new_form_page: MembersPage, qtbot: Any
) -> None:
    new_form_page.editing._change_kind(PartyKind.PERSON.value)
    settle(new_form_page, qtbot)
    type_in(new_form_page, "admitted_by", "Bureau de mars", qtbot)
    new_form_page.editing.editor.close_keeping()  # type: ignore[union-attr]

    new_form_page.new_record()
    settle(new_form_page, qtbot)
    new_form_page.editing._change_kind(PartyKind.PERSON.value)
    settle(new_form_page, qtbot)
    assert new_form_page.editing.editor.form.value("admitted_by") == "Bureau de mars"  # type: ignore[union-attr]


@pytest.mark.release
def test_only_the_changed_fields_are_in_the_edit_command(page: MembersPage, qtbot: Any) -> None:
    page.edit_record()
    settle(page, qtbot)
    sent: list[EditMember] = []
    page.editing.editor.recorded.connect(sent.append)  # type: ignore[union-attr]
    type_in(page, "website", "https://exemple.example", qtbot)
    page.editing.editor.submit()  # type: ignore[union-attr]
    settle(page, qtbot)
    assert [name for name in (*PARTY_FACTS, *MEMBERSHIP_FACTS) if getattr(sent[0], name) is not UNCHANGED] == [
        "website"
    ]
    assert not page.editing.is_open


@pytest.mark.release
def test_editing_the_headcount_adds_a_new_one_and_keeps_the_old_one(
    page: MembersPage, app: Application, qtbot: Any
) -> None:
    row = next(member for member in page.view.shown_rows() if member.headcount)
    page.view.select_id(row.id)
    page.edit_record()
    settle(page, qtbot)
    type_in(page, "headcount", str(row.headcount + 1), qtbot)
    page.editing.editor.submit()  # type: ignore[union-attr]
    settle(page, qtbot)
    counts = app.members.member(row.id).headcounts
    assert counts[0].count == row.headcount + 1
    assert row.headcount in [headcount.count for headcount in counts[1:]]


def wait_for_conflict_dialog(qtbot: Any) -> MemberConflictDialog:
    def find_dialogs() -> list[MemberConflictDialog]:
        widgets = QApplication.topLevelWidgets()
        return [widget for widget in widgets if isinstance(widget, MemberConflictDialog) and widget.isVisible()]

    qtbot.waitUntil(lambda: bool(find_dialogs()))
    return find_dialogs()[0]


@pytest.mark.release
def test_a_concurrent_edit_asks_only_about_the_fields_that_both_changed(
    page: MembersPage, app: Application, qtbot: Any
) -> None:
    row = page.view.current_row()
    page.edit_record()
    settle(page, qtbot)

    detail = app.members.member(row.id)
    with other_workstation(app) as other:
        other.members.edit_member(
            EditMember(party_id=row.id, version=detail.version, website="https://eux.example", notes="Vu au salon")
        )
    settle(page, qtbot)

    type_in(page, "website", "https://nous.example", qtbot)
    page.editing.editor.submit()  # type: ignore[union-attr]
    dialog = wait_for_conflict_dialog(qtbot)
    assert dialog.keys == ["website"]

    dialog.choose("website", mine=True)
    dialog.resolve()
    settle(page, qtbot)
    after = app.members.member(row.id)
    assert (after.website, after.notes) == ("https://nous.example", "Vu au salon")
    assert not page.editing.is_open


@pytest.mark.release
def test_the_input_is_kept_as_a_draft_after_two_conflicts_in_a_row(
    page: MembersPage, app: Application, qtbot: Any
) -> None:
    row = page.view.current_row()
    page.edit_record()
    settle(page, qtbot)
    type_in(page, "website", "https://nous.example", qtbot)

    # The first save comes from the editor, the second from the conflict dialog.
    save = page.editing.editor.submit  # type: ignore[union-attr]
    for theirs in ("https://un.example", "https://deux.example"):
        with other_workstation(app) as other:
            version = other.members.member(row.id).version
            other.members.edit_member(EditMember(party_id=row.id, version=version, website=theirs))
        save()
        dialog = wait_for_conflict_dialog(qtbot)
        save = dialog.resolve
    dialog.reject()
    settle(page, qtbot)

    page.editing.close_keeping()
    page.edit_record()
    settle(page, qtbot)
    assert page.editing.editor.form.value("website") == "https://nous.example"  # type: ignore[union-attr]


@pytest.mark.release
def test_a_new_representative_replaces_the_former_one(page: MembersPage, app: Application, qtbot: Any) -> None:
    row = page.view.current_row()
    dialog = open_contact_dialog(page, row.id, row.name, None)
    dialog.form.set_values({"first_name": "Nadia", "last_name": "Nasri", "roles": (ContactRoleKind.REPRESENTATIVE,)})
    dialog.submit()
    settle(page, qtbot)
    representatives = [
        contact for contact in app.members.member(row.id).contacts if ContactRoleKind.REPRESENTATIVE in contact.roles
    ]
    assert [contact.name for contact in representatives] == ["Nadia Nasri"]
    assert page.view.current_row().representative == "Nadia Nasri"


def test_a_contact_without_a_name_is_refused_on_the_name_field(page: MembersPage) -> None:
    row = page.view.current_row()
    dialog = open_contact_dialog(page, row.id, row.name, None)
    dialog.submit()
    assert dialog.form.fields["last_name"].state == "error"
    dialog.reject()


def test_the_draft_of_a_contact_survives_escape_until_it_is_discarded(page: MembersPage, user: SimulatedUser) -> None:
    row = page.view.current_row()

    def open_dialog() -> FormDialog:
        dialog = open_contact_dialog(page, row.id, row.name, None)
        user.wait()
        return dialog

    dialog = open_dialog()
    user.click(dialog.form.fields["last_name"].control)
    user.type("Nasri")
    user.press("Escape")
    assert not [
        widget for widget in QApplication.topLevelWidgets() if isinstance(widget, FormDialog) and widget.isVisible()
    ]

    dialog = open_dialog()
    assert dialog.form.values()["last_name"] == "Nasri"

    (discard,) = [button for button in dialog.findChildren(QPushButton) if button.text() == "Effacer la saisie"]
    user.click(discard)
    assert open_dialog().form.values()["last_name"] == ""
    user.press("Escape")


@pytest.mark.release
def test_striking_off_needs_who_decided_and_why_and_readmission_keeps_the_number(
    page: MembersPage, app: Application, qtbot: Any
) -> None:
    row = next(member for member in page.view.shown_rows() if member.state is State.ACTIVE)
    page.view.select_id(row.id)
    page.context.choose = lambda _parent, _question: False  # unpaid dues stay owed

    dialog = open_state_change_dialog(page, [row])
    dialog.form.set_values({"state": State.STRUCK_OFF})
    dialog.submit()
    assert set(dialog.form.invalid_keys()) == {"decided_by", "reason"}

    dialog.form.set_values({"decided_by": "Conseil d’administration", "reason": "Cotisation impayée"})
    dialog.submit()
    settle(page, qtbot)
    after = app.members.member(row.id).membership
    assert after is not None
    assert after.state is State.STRUCK_OFF

    readmission = open_readmission_dialog(page, row)
    readmission.submit()
    settle(page, qtbot)
    readmitted = app.members.member(row.id)
    assert len(readmitted.memberships) == 2
    assert readmitted.memberships[0].number == row.number


@pytest.mark.release
def test_a_headcount_entered_in_its_dialog_shows_on_the_record_and_in_the_list(
    page: MembersPage, app: Application, qtbot: Any
) -> None:
    row = page.view.current_row()
    dialog = open_headcount_dialog(page, row)
    dialog.form.set_values({"count": 77})
    dialog.submit()
    settle(page, qtbot)
    assert app.members.member(row.id).headcounts[0].count == 77
    assert page.view.current_row().headcount == 77


@pytest.mark.release
def test_the_record_proposes_the_date_of_a_recent_call_for_a_new_headcount(
    page: MembersPage, app: Application, qtbot: Any
) -> None:
    called_on = app.today - timedelta(days=14)
    with app.store.write("Sample") as unit:
        unit.session.query(Campaign).order_by(Campaign.year).all()[-1].called_on = called_on
    page.editing.open_edit(page.view.current_row().id)
    settle(page, qtbot)

    type_in(page, "headcount", "77", qtbot)
    assert page.editing.editor.form.value("headcount_on") == called_on


@pytest.mark.release
def test_adding_a_member_reads_the_list_once(new_form_page: MembersPage, qtbot: Any) -> None:
    type_in(new_form_page, "name", "Ephemere", qtbot)
    choose_first_rate(new_form_page.editing.editor)
    with patch.object(new_form_page.live, "reload", wraps=new_form_page.live.reload) as reload:
        new_form_page.editing.editor.submit()  # type: ignore[union-attr]
        settle(new_form_page, qtbot)
    assert reload.call_count == 1
    assert new_form_page.view.current_row().name == "Ephemere"


@pytest.mark.release
def test_undo_removes_the_new_member_from_the_list(new_form_page: MembersPage, qtbot: Any) -> None:
    before = len(new_form_page.model.rows)
    type_in(new_form_page, "name", "Ephemere", qtbot)
    choose_first_rate(new_form_page.editing.editor)
    new_form_page.editing.editor.submit()  # type: ignore[union-attr]
    settle(new_form_page, qtbot)
    assert len(new_form_page.model.rows) == before + 1

    new_form_page.context.runner.submit(lambda _progress: new_form_page.app.undo())
    settle(new_form_page, qtbot)
    assert len(new_form_page.model.rows) == before


def test_the_form_of_a_new_member_is_in_french(new_form_page: MembersPage) -> None:
    editor = new_form_page.editing.editor
    assert editor is not None
    assert editor.title.text() == _("New member") == "Nouvel adhérent"
    assert editor.record.text() == "Créer l’adhérent"


@pytest.mark.release
def test_a_group_that_is_no_member_is_typed_once_then_offered(page: MembersPage, app: Application, qtbot: Any) -> None:
    for name, typed in (("Cagou", "Groupe Niaouli"), ("Kaori", "niaouli")):
        page.new_record()
        settle(page, qtbot)
        editor = page.editing.editor
        assert editor is not None
        type_in(page, "parent_id", typed, qtbot)
        type_in(page, "name", name, qtbot)
        assert "Groupe Niaouli" in field_state(page, "parent_id")[1]
        choose_first_rate(editor)
        editor.submit()
        settle(page, qtbot)

    groups = {row.name: app.members.member(row.id).parent for row in page.model.rows}
    assert groups["Cagou"] == groups["Kaori"] == "Groupe Niaouli"
    assert "Groupe Niaouli" not in groups
