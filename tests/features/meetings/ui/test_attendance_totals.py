"""Test typing up an assembly of 237 members from its signed sheet, by mouse and keyboard, in an empty file."""

from datetime import timedelta
from io import BytesIO
from pathlib import Path

import pypdfium2
import pytest
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel, QScrollArea, QWidget

from secretariat import bootstrap
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.routes import MeetingRoute, MeetingsRoute, MeetingStep
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.features.meetings.ui.totals_dialog import AttendanceTotalsDialog
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.club import create_club
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.ui.minutes_editor_steps import editor_text
from tests.helpers.ui.signing_steps import dialog
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import open_on_blank_page, settle

MAX_GESTURES = 30


class CountingUser:
    """Count each click and each key, apart from the characters of the values typed."""

    def __init__(self, user: SimulatedUser, page: MeetingsPage) -> None:
        self._user = user
        self._page = page
        self.count = 0

    def click(self, widget: QWidget) -> None:
        """Click the middle of a widget. Scrolling to it counts as one more gesture."""
        for area in widget.window().findChildren(QScrollArea):
            if area.isAncestorOf(widget) and not widget.visibleRegion().contains(widget.rect().center()):
                self.count += 1
                area.ensureWidgetVisible(widget)

        self.count += 1
        self._user.click(widget)

    def click_button(self, text: str) -> None:
        """Click the first visible button that has this text, in the dialog if one is open."""
        front = QApplication.activeModalWidget() or self._page
        buttons = [button for button in front.findChildren(QAbstractButton) if button.isVisible()]
        self.click(next(button for button in buttons if text in (button.text() or button.accessibleName())))

    def press(self, *keys: str) -> None:
        self.count += len(keys)
        self._user.press(*keys)

    def fill(self, **values: str) -> None:
        """Type values into the form in front, clicking each field that does not have the focus."""
        form = dialog(FactDialog).form if QApplication.activeModalWidget() else self._page.editor.form
        for key, text in values.items():
            control = form.fields[key].control
            if not control.hasFocus():
                self.click(control)
            self._user.type(text)


@pytest.fixture
def page(window: MainWindow, home: Path) -> MeetingsPage:
    file = home / "club.secretariat"
    app = bootstrap.new_association(file, Settings(actor="Catherine Bertin"))
    create_club(app)
    app.close_without_backup()

    open_on_blank_page(window, str(file))
    window.resize(1366, 768)
    window.go_to(MeetingsRoute())
    settle(window)
    return window.findChildren(MeetingsPage)[0]


def test_an_ordinary_assembly_with_an_election_takes_few_gestures(page: MeetingsPage, user: SimulatedUser) -> None:
    counting_user = CountingUser(user, page)
    held_on = page.app.today - timedelta(days=11)

    # Create the meeting, with its attendance as totals.
    counting_user.click_button("Nouvelle réunion")
    counting_user.fill(held_on=f"{held_on:%d/%m/%Y}", starts="18h", room="Salle des fêtes")
    counting_user.click_button("Créer")
    counting_user.click_button("Présences…")
    counting_user.fill(present="141", represented="96")
    counting_user.press("Return")

    for field, name in ((page.minutes.header.chair, "Anne Allain"), (page.minutes.header.secretary, "Bruno Barbier")):
        counting_user.click(field)
        user.type(name)

    counting_user.click(page.minutes.vote)
    counting_user.fill(title="Comptes", for_0="230", against_0="4", abstention_0="3")
    counting_user.click_button("Enregistrer")

    # Name the three officers elected.
    counting_user.click(page.minutes.election)
    for line, name in enumerate(("Anne Allain", "Claire Caron", "Bruno Barbier")):
        counting_user.fill(**{f"person_{line}": name})
        counting_user.press("Down", "Return")  # « Ajouter », as the file does not know them
    counting_user.click_button("Continuer")
    counting_user.click_button("Enregistrer")  # the table of the board

    # Finish the minutes, and confirm.
    counting_user.click_button("Terminer")
    counting_user.click_button("Terminer")

    (meeting,) = page.app.meetings.meetings()
    pdf = BytesIO()
    page.app.minute_book.print_minutes(meeting.id, pdf)
    sheets = pypdfium2.PdfDocument(pdf.getvalue())
    text = " ".join(" ".join(sheet.get_textpage().get_text_range() for sheet in sheets).split())
    assert meeting.minutes_state == "sealed"
    for fact in (
        "141 membres présents et 96 représentés",
        "230 voix pour",
        "Claire Caron",
    ):
        assert fact in text
    assert counting_user.count <= MAX_GESTURES


def test_totals_are_typed_corrected_and_cleared_on_the_day_of_the_meeting(
    page: MeetingsPage, user: SimulatedUser
) -> None:
    app = page.app
    set_rule(app, "quorum", "1/2", MeetingKind.ORDINARY)
    meeting_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today, starts=None))
    user.wait(500)
    page.go_to(MeetingRoute(meeting_id, MeetingStep.MINUTES))
    user.wait(500)

    # The quorum needs the number of members, so the form asks for it.
    counting_user = CountingUser(user, page)
    counting_user.click_button("Présences…")
    counting_user.click_button("Saisir les totaux")
    counting_user.fill(present="141", represented="96")
    counting_user.click_button("Enregistrer")
    assert dialog(AttendanceTotalsDialog).form.invalid_keys() == ("members",)
    counting_user.fill(members="400")
    counting_user.press("Return")
    assert "237 présents ou représentés sur 400" in " ".join(editor_text(page.minutes).split())

    counting_user.click_button("Présences…")
    counting_user.fill(present="114")
    counting_user.click_button("Enregistrer")
    assert app.meetings.detail(meeting_id).totals == AttendanceTotals(present=114, represented=96, members=400)
    assert app.meetings.detail(meeting_id).is_typed_up  # Nothing is left to convene.

    # The attendance step can clear them.
    page.show_meeting()
    user.wait(500)
    page.go_to_step(MeetingStep.ATTEND)
    user.wait(500)
    assert page.window().focusWidget() is page.attendance.search
    counting_user.click_button("Effacer les totaux")
    assert app.meetings.detail(meeting_id).totals is None


def test_totals_form_says_where_to_count_remote_members(page: MeetingsPage, user: SimulatedUser) -> None:
    app = page.app
    meeting = SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today, video_link="https://visio.example/ag")
    meeting_id = app.meetings.save_meeting(meeting)
    user.wait(500)
    page.go_to(MeetingRoute(meeting_id, MeetingStep.MINUTES))
    user.wait(500)

    counting_user = CountingUser(user, page)
    counting_user.click_button("Présences…")
    counting_user.click_button("Saisir les totaux")
    shown = " ".join(label.text() for label in dialog(AttendanceTotalsDialog).findChildren(QLabel))
    counting_user.press("Escape")
    assert "membres à distance" in shown


def test_a_vote_is_typed_up_with_its_majority_and_blank_votes(page: MeetingsPage, user: SimulatedUser) -> None:
    app = page.app
    meeting_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.MIXED, held_on=app.today - timedelta(days=9)))
    app.meetings.record_totals(meeting_id, AttendanceTotals(present=86))
    user.wait(500)
    page.go_to(MeetingRoute(meeting_id, MeetingStep.MINUTES))
    user.wait(500)

    counting_user = CountingUser(user, page)
    counting_user.click(page.minutes.vote)
    counting_user.fill(title="Amendement")
    dialog(FactDialog).form.focus("shows_more")
    counting_user.press("Space")
    dialog(FactDialog).form.focus("majority")
    counting_user.press("Down", "Down", "Down", "Down")  # down to the three-quarters majority
    counting_user.fill(for_0="70", against_0="13", blank_0="3")
    counting_user.click_button("Enregistrer")
    text = " ".join(editor_text(page.minutes).split())
    assert "trois quarts" in text
    assert "3 blancs" in text
    assert "secret" not in text
