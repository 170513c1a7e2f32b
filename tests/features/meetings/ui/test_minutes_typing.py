"""Test typing over the figures of typed-up minutes, and adding items one after the other."""

from datetime import date
from functools import partial
from pathlib import Path

import pytest
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from secretariat import bootstrap
from secretariat.core.workstation_settings import Settings
from secretariat.features.meetings.routes import MeetingRoute, MeetingStep
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui.actions import act
from tests.helpers.services.paper_assembly import type_up_assembly
from tests.helpers.ui.minutes_editor_steps import editor_text, scroll_to_text, submit_fact_dialog
from tests.helpers.ui.signing_steps import dialog
from tests.helpers.ui.windows import open_on_blank_page, settle

TYPING_PAUSE_MS = 1200


@pytest.fixture
def page(window: MainWindow, home: Path) -> MeetingsPage:
    file = home / "club.secretariat"
    app = bootstrap.new_association(file, Settings(actor="Catherine Bertin"))
    meeting_id = type_up_assembly(app).id
    app.minute_book.finish(meeting_id)
    app.minute_book.correct(meeting_id)
    app.close_without_backup()

    open_on_blank_page(window, str(file))
    window.go_to(MeetingRoute(meeting_id, MeetingStep.MINUTES))
    settle(window)
    return window.findChildren(MeetingsPage)[0]


def select(page: MeetingsPage, paragraph: str, text: str) -> None:
    start = scroll_to_text(page.minutes, paragraph).block().position()
    editor = page.minutes.text
    editor.setTextCursor(editor.document().find(text, start))


def test_typing_over_the_number_present_opens_the_attendance(window: MainWindow, page: MeetingsPage) -> None:
    before = editor_text(page.minutes)
    select(page, "5 membres", "5")

    QTest.keyClicks(page.minutes.text, "15")
    QTest.qWait(TYPING_PAUSE_MS)
    settle(window)

    assert editor_text(page.minutes) == before
    assert page.attendance.isVisible()


def test_pasting_over_the_date_opens_its_field(window: MainWindow, page: MeetingsPage) -> None:
    select(page, "se sont réunis", "mars")
    QApplication.clipboard().setText("avril")

    page.minutes.text.paste()
    QTest.qWait(TYPING_PAUSE_MS)

    opening = dialog(FactDialog)
    assert opening.focusWidget() is opening.form.fields["held_on"].control
    submit_fact_dialog(partial(settle, window), held_on=date(2026, 4, 12))
    assert "Le 12 avril 2026" in editor_text(page.minutes)


def test_new_items_follow_each_other_and_can_be_moved(window: MainWindow, page: MeetingsPage) -> None:
    view = page.minutes

    def add(kind: str, **values: object) -> None:
        next(addition for addition in view.missing.additions.suggestions if addition.text == kind).take()
        submit_fact_dialog(partial(settle, window), **values)

    add("Nouveau point", title="Sorties", details="Trois sorties sont prévues.")
    add("Nouveau point", title="Piano")
    add("Vote", text="Le piano est vendu.", is_unanimous=True)
    assert "3. Sorties Trois sorties sont prévues. 4. Piano Deuxième résolution" in editor_text(view)

    # Move the fourth item, « Piano », up two places.
    view.outline.lines.setCurrentRow(4)
    for _step in range(2):
        view.outline.move_up.click()
        settle(window)
    titles = [section.title for section in view.outline.sections[1:]]
    assert titles == ["Budget", "Piano", "Élection du bureau", "Sorties"]
    assert view.text.textCursor().block().text() == "2. Piano"


@pytest.mark.parametrize(
    ("paragraph", "selected", "keys", "expected"),
    [
        ("présidée par", "Aubert", "Cubert", "présidée par Anne Cubert."),
        ("se sont réunis", "mars", "avrol\b\bil", "Le 12 avril 2026"),
    ],
)
def test_what_is_typed_over_a_fact_reaches_its_field(
    window: MainWindow, page: MeetingsPage, paragraph: str, selected: str, keys: str, expected: str
) -> None:
    select(page, paragraph, selected)

    QTest.keyClicks(page.minutes.text, keys)
    QTest.qWait(TYPING_PAUSE_MS)
    submit_fact_dialog(partial(settle, window))

    assert expected in editor_text(page.minutes)
    assert not page.minutes.text.is_in_reworded_fact()


def test_a_number_typed_over_those_represented_reaches_its_field(window: MainWindow, page: MeetingsPage) -> None:
    meetings = page.context.opened.meetings
    meeting_id = meetings.find("2026-AGO-01")
    act(page.context, lambda _p: meetings.record_totals(meeting_id, AttendanceTotals(present=3, represented=3)))
    settle(window)
    select(page, "3 membres", "3")
    page.minutes.text.find("3")  # The next 3 is the number represented.

    QTest.keyClicks(page.minutes.text, "2")
    QTest.qWait(TYPING_PAUSE_MS)
    settle(window)

    fields = dialog(FactDialog).form.get_raw_input()
    assert (fields["present"], fields["represented"]) == ("3", "2")
    submit_fact_dialog(partial(settle, window))


@pytest.mark.parametrize(("selected", "expected"), [("3", ("14", "2")), ("2", ("3", "14"))], ids=["for", "against"])
def test_a_count_typed_slowly_over_a_vote_reaches_its_field(
    page: MeetingsPage, selected: str, expected: tuple[str, str]
) -> None:
    select(page, "voix pour", selected)

    QTest.keyClicks(page.minutes.text, "1")
    QTest.qWait(TYPING_PAUSE_MS)
    vote = dialog(FactDialog)
    QTest.keyClicks(vote.focusWidget(), "4")

    fields = vote.form.get_raw_input()
    vote.accept()
    assert (fields["for_0"], fields["against_0"]) == expected
