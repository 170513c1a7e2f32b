"""Test the page of classes, and the ways to a class from the list of members and the composer."""

import shutil
from datetime import date, time
from decimal import Decimal
from pathlib import Path
from typing import TypeVar

import pytest
from PySide6.QtWidgets import QApplication, QDialog, QLabel

from secretariat.features.classes.commands import SaveSchedule
from secretariat.features.classes.routes import ClassesRoute
from secretariat.features.classes.service import ClassService
from secretariat.features.classes.ui.page import ClassesPage
from secretariat.features.classes.ui.printing import TeacherListPreview
from secretariat.features.classes.ui.pupil_dialog import NewPupilDialog
from secretariat.features.classes.ui.slots_field import SlotsField
from secretariat.features.dues.commands import SaveEnrolment, StartSeason
from secretariat.features.dues.rules.class_changes import LoweringChoice
from secretariat.features.dues.rules.classes import Slot
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.ui.new_season_dialog import NewSeasonDialog
from secretariat.features.dues.ui.shared.enrolment_dialog import EnrolmentDialog
from secretariat.features.mail.routes import ComposerRoute
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.dialogs.form import FormDialog
from tests.helpers.document_text import extract_lines
from tests.helpers.ui.controls import choose_in_button_menu, click_button
from tests.helpers.ui.screens_steps import walk
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle

D = TypeVar("D", bound=QDialog)


@pytest.fixture
def page(window: MainWindow, home: Path, club_demonstration: Path) -> ClassesPage:
    """Return the page of the demonstration club, on its first class."""
    window.open_target(str(shutil.copy(club_demonstration, home / "club.secretariat")))
    settle(window)
    window.go_to(ClassesRoute())
    settle(window)
    page = window.current_page()
    assert isinstance(page, ClassesPage)
    return page


def find_dialog(kind: type[D]) -> D:
    return next(widget for widget in QApplication.topLevelWidgets() if isinstance(widget, kind) and widget.isVisible())


def click_action(window: MainWindow, page: ClassesPage, text: str) -> None:
    click_button(next(button for button in page.inspector.buttons if button.text() == text))
    settle(window)


def read_preview(preview: TeacherListPreview) -> str:
    return " ".join(extract_lines(preview._content))


def test_the_sub_tab_appears_with_the_first_class_and_goes_with_the_last(demo_window: MainWindow) -> None:
    app = demo_window.context.opened
    demo_window.show_tab("members")
    assert demo_window.subtabs is None

    app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
    settle(demo_window)
    click_button(demo_window.subtabs.buttons[1])
    assert demo_window.page_key == "classes"

    app.undo()
    settle(demo_window)
    assert (demo_window.page_key, demo_window.subtabs) == ("members", None)


def test_a_schedule_is_typed_with_the_keyboard(window: MainWindow, page: ClassesPage, user: SimulatedUser) -> None:
    walk(window)
    click_action(window, page, "Modifier les horaires et les places")
    form = find_dialog(FormDialog).form
    slots = form.get_control("slots", SlotsField)
    user.click(slots.lines[0].remove)
    user.click(slots.add)
    user.type("j")
    for text in ("18h", "19h15", "Stade"):
        user.press("Tab")
        user.type(text)
    user.type("9/9", into=form.fields["starts_on"].control)
    walk(window)
    user.press("Ctrl+Return")
    settle(window)

    row = page.rows[0]
    assert row.schedule.slots[0] == Slot(weekday=3, starts=time(18), ends=time(19, 15), place="Stade")
    assert [slot.weekday for slot in row.schedule.slots] == [3, 5]
    assert row.schedule.starts_on == date(row.season.year, 9, 9)


def test_the_preview_of_a_list_adds_a_column(window: MainWindow, page: ClassesPage, user: SimulatedUser) -> None:
    click_action(window, page, "Liste du professeur")
    preview = find_dialog(TeacherListPreview)
    assert "Niveau" not in read_preview(preview)

    preview.detail.setFocus()
    user.press("Down", "Down")
    settle(window)
    assert "Niveau" in read_preview(preview)
    assert preview.print_button.isEnabled()
    preview.reject()


def test_the_list_of_members_prints_the_list_of_its_class(window: MainWindow, page: ClassesPage) -> None:
    click_action(window, page, "Voir les fiches des élèves")
    click_button(window.current_page().toolbar.print_class)
    settle(window)

    preview = find_dialog(TeacherListPreview)
    assert all(name in read_preview(preview) for name in page.rows[0].pupils.values())
    preview.reject()


def test_a_member_is_enrolled_from_her_class(window: MainWindow, page: ClassesPage, user: SimulatedUser) -> None:
    party_id, name = next(iter(page.rows[1].pupils.items()))
    click_action(window, page, "Inscrire un élève")
    user.type(name, into=find_dialog(NewPupilDialog).picker)
    user.press("Return")
    settle(window)
    click_button(find_dialog(EnrolmentDialog).record)
    settle(window)

    assert party_id in page.rows[0].pupils
    assert party_id in page.rows[1].pupils


def test_a_new_members_form_opens_with_the_class_ticked(window: MainWindow, page: ClassesPage) -> None:
    click_action(window, page, "Inscrire un élève")
    click_button(find_dialog(NewPupilDialog).new_member)
    settle(window)

    assert window.current_page().editing.editor.form.value("activity_ids") == (page.rows[0].id,)


def test_a_class_is_written_to_from_its_row(window: MainWindow, page: ClassesPage) -> None:
    click_action(window, page, "Écrire aux élèves")

    assert window.current_page().recipients.all.keys() == page.rows[0].pupils.keys()


def test_the_composer_adds_one_class_after_another(window: MainWindow, page: ClassesPage) -> None:
    window.go_to(ComposerRoute())
    settle(window)
    composer = window.current_page()
    composer.editing.leave()

    for group in composer.list.groups:
        if "élèves" in group.label:
            choose_in_button_menu(composer.list.add_class, group.label)
            settle(window)

    assert composer.recipients.all.keys() == {*page.rows[0].pupils, *page.rows[1].pupils}


def test_a_whole_class_is_stopped_from_its_row(window: MainWindow, page: ClassesPage) -> None:
    row = page.rows[0]
    dues = window.context.opened.dues
    asked = dues.season_list(row.season.year).totals.asked

    choose_in_button_menu(page.inspector.more, "Arrêter le cours")
    settle(window)
    dialog = find_dialog(EnrolmentDialog)
    settle(window)
    (question,) = dialog.fields.quote.lowerings
    assert row.name in dialog.form.fields["lowerings"].title.text()
    dialog.lowerings.boxes[row.id].weeks.click()
    settle(window)
    click_button(dialog.record)
    settle(window)

    assert question.pupil_count == len(row.pupils)
    assert not next(other for other in page.rows if other.id == row.id).pupils
    assert dues.season_list(row.season.year).totals.asked == asked - question.weeks_amount < asked

    stopped = next(other for other in page.rows if other.id == row.id)
    conditions = {text: condition for text, _action, condition in page.list_actions(stopped)}
    assert page.summarize(stopped).status.text.startswith("Arrêté le")
    assert set(stopped.last_pupil_ids) == set(row.pupils)
    assert conditions["Écrire aux élèves"]
    assert not conditions["Inscrire un élève"]

    next(action for text, action, _condition in page.list_actions(stopped) if text == "Voir les fiches des élèves")()
    settle(window)
    assert {member.id for member in window.current_page().model.shown_rows()} == set(row.pupils)


@pytest.mark.parametrize("is_ticked", [False, True])
def test_a_new_season_offers_a_stopped_class_only_if_she_ticks_it(
    window: MainWindow, page: ClassesPage, is_ticked: bool
) -> None:
    row = page.rows[0]
    year = row.season.year
    dues = window.context.opened.dues
    edit = EnrolmentEdit(removed_ids=frozenset({row.id}))
    lowerings = {row.id: LoweringChoice.NOTHING}
    dues.save_enrolment(
        SaveEnrolment(party_ids=tuple(row.pupils), year=year, edit=edit, lowerings=lowerings, closed_id=row.id)
    )
    window.context.ask_choices = lambda _parent, question: (None,) * len(question.fields)

    dialog = NewSeasonDialog(page, window.context, dues.season_draft(year + 1))
    dialog.open()
    settle(window)
    (box,) = dialog.stopped_boxes.values()
    assert row.name in box.text()
    if is_ticked:
        box.click()
    settle(window)
    dialog.submit()
    settle(window)

    assert (row.id in {activity.activity_id for activity in dues.activities(year + 1)}) is is_ticked
    assert row.id in {activity.activity_id for activity in dues.activities(year)}


def test_with_two_seasons_open_a_merger_asks_from_which_and_counts_the_places(
    window: MainWindow, page: ClassesPage
) -> None:
    absorbed, kept, *_others = page.rows
    app = window.context.opened
    year = kept.season.year
    app.service(ClassService).save_schedule(SaveSchedule(activity_id=kept.id, year=year, capacity=2))
    app.dues.start_season(StartSeason(year=year + 1, rates=app.dues.rates()))
    settle(window)

    choose_in_button_menu(page.inspector.more, "Fusionner avec un autre cours")
    settle(window)
    dialog = find_dialog(FormDialog)
    dialog.form.fields["kept_id"].control.set_value(kept.id)
    assert dialog.form.value("year") is None
    click_button(dialog.record)
    settle(window)
    assert dialog.isVisible()

    dialog.form.fields["year"].control.set_value(year + 1)
    settle(window)
    assert any("élèves pour 2" in note.text() for note in dialog.findChildren(QLabel))
    click_button(dialog.record)
    settle(window)

    assert absorbed.id in {row.id for row in page.rows}
    assert absorbed.id not in {row.id for row in app.service(ClassService).classes(year + 1).rows}


def test_a_class_is_merged_into_another_from_its_row(window: MainWindow, page: ClassesPage) -> None:
    absorbed, kept, *_others = page.rows
    dues = window.context.opened.dues
    asked = dues.season_list(kept.season.year).totals.asked
    window.context.ask_choices = lambda _parent, question: (None,) * len(question.fields)

    choose_in_button_menu(page.inspector.more, "Fusionner avec un autre cours")
    settle(window)
    dialog = find_dialog(FormDialog)
    dialog.form.fields["kept_id"].control.set_value(kept.id)
    click_button(dialog.record)
    settle(window)

    pupils = {row.id: row.pupils.keys() for row in page.rows}
    assert absorbed.id not in pupils
    assert pupils[kept.id] == absorbed.pupils.keys() | kept.pupils.keys()
    assert dues.season_list(kept.season.year).totals.asked == asked
