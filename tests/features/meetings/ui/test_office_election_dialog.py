"""Elect officers from the minutes of an assembly that is typed up afterwards."""

from datetime import timedelta
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from secretariat import bootstrap
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.routes import MeetingRoute, MeetingStep
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.shell.main_window import MainWindow
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.ui.minutes_editor_steps import editor_text
from tests.helpers.ui.windows import settle


def test_an_agenda_item_waits_for_its_officers_and_the_minutes_then_name_them(window: MainWindow, home: Path) -> None:
    app = bootstrap.new_association(home / "club.secretariat", Settings(actor="Catherine Bertin"))
    create_club(app)
    add_person(app, "Anne Allain", civility="Madame")
    add_person(app, "Bruno Caron", civility="Monsieur")
    held_on = app.today - timedelta(days=11)
    meeting_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=held_on, starts=None))
    item_id = app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title="Élection du bureau"))
    app.close_without_backup()
    window.open_target(str(home / "club.secretariat"))
    settle(window)
    window.go_to(MeetingRoute(meeting_id, MeetingStep.MINUTES))
    settle(window)
    view = window.findChildren(MeetingsPage)[0].minutes
    view.begin_writing()
    settle(window)
    view.text.go_to_fact(f"awaited {item_id}")
    next(addition for addition in view.missing.additions.suggestions if addition.text == "Élection du bureau").take()
    settle(window)
    (dialog,) = (child for child in window.findChildren(FormDialog) if child.isVisible())
    dialog.form.fields["president"].control.setText("Anne Allain")
    dialog.form.fields["treasurer"].control.setText("Bruno Caron")
    QTest.keyClick(dialog.form.fields["is_unanimous"].control, Qt.Key.Key_Space)
    dialog.record.click()
    settle(window)
    assert (
        "L’assemblée élit à l’unanimité Mme Anne Allain comme présidente et M. Bruno Caron comme trésorier. "
        "Les personnes élues acceptent leurs fonctions."
    ) in editor_text(view)
    assert [row.changed_on for row in window.context.opened.committees.declarations()] == [held_on]
