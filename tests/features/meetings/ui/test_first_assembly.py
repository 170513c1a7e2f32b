"""Test what a club's secretary is asked before her first general assembly."""

from datetime import date, time, timedelta
from pathlib import Path

import pytest
from PySide6.QtWidgets import QLabel

from secretariat import bootstrap
from secretariat.core.routes import CommitteesRoute
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.commands import CompleteSender, NameSigner
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.routes import MeetingRoute
from secretariat.features.meetings.ui.meeting_overview import MeetingView
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.dialogs.form import FormDialog
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.ui.forms import call_on_page
from tests.helpers.ui.windows import settle


@pytest.fixture
def club(window: MainWindow, home: Path) -> MainWindow:
    file = home / "club.secretariat"
    app = bootstrap.new_association(file, Settings(actor="Catherine Bertin"))
    create_club(app)
    add_person(app, "Françoise Allain", extra={"Bureau": "Présidente"})
    add_person(app, "Yves Briand")
    add_person(app, "Zoé Petit", born_on=date(app.today.year - 10, 1, 1))
    app.close_without_backup()
    window.open_target(str(file))
    settle(window)
    return window


def find_dialog(window: MainWindow) -> FormDialog:
    settle(window)
    return next(dialog for dialog in window.findChildren(FormDialog) if dialog.isVisible())


def test_first_convocation_offers_the_statutes_and_asks_for_the_sender(club: MainWindow) -> None:
    app = club.context.opened
    held_on = app.today + timedelta(days=30)
    meeting_id = app.meetings.save_meeting(
        SaveMeeting(
            kind=MeetingKind.ORDINARY, held_on=held_on, starts=time(20), room="Mairie", with_typical_agenda=True
        )
    )

    club.go_to(MeetingRoute(meeting_id))
    settle(club)
    (view,) = club.findChildren(MeetingView)
    assert view.statutes_offer.isVisible()
    assert view.guardian_warning.isVisible()

    view.main.click()
    dialog = find_dialog(club)
    dialog.form.set_values({"city": "Riom", "person": "Françoise Allain", "title": "Présidente"})
    dialog.record.click()
    dialog.record.click()  # A double click must not add the signatory twice.
    settle(club)
    assert app.meetings.detail(meeting_id).gaps == ()
    assert len(app.association.signers()) == 1
    assert not view.isVisible()


@pytest.mark.parametrize(
    ("days", "expected"), [(0, "Convoquée le jour même"), (14, "Convoquée 14 jours avant"), (15, "")]
)
def test_notice_without_a_rule_is_never_shown_as_met(club: MainWindow, days: int, expected: str) -> None:
    app = club.context.opened
    meeting_id = app.meetings.save_meeting(
        SaveMeeting(
            kind=MeetingKind.ORDINARY, held_on=app.today, starts=time(20), room="Mairie", with_typical_agenda=True
        )
    )
    app.association.complete_sender(
        CompleteSender(city="Riom", signer=NameSigner(person="Françoise Allain", title="Présidente"))
    )
    app.meetings.convene(meeting_id, on=app.today - timedelta(days=days))

    club.go_to(MeetingRoute(meeting_id))
    settle(club)
    shown = " ".join(label.text() for label in club.findChildren(QLabel) if label.isVisible())
    assert expected in shown
    assert ("15 jours sont conseillés" in shown) == bool(expected)
    assert "dans les délais" not in shown


def test_officers_form_refuses_an_unknown_name_then_saves(club: MainWindow) -> None:
    call_on_page(club, CommitteesRoute(), lambda page: page.new_mandate())
    dialog = find_dialog(club)
    treasurer = dialog.form.fields["person_1"].control
    treasurer.setText("Inconnu")
    dialog.record.click()
    assert dialog.form.invalid_keys() == ("person_1",)

    treasurer.setText("bria")
    dialog.record.click()
    dialog.record.click()  # A double click must not add the mandates twice.
    settle(club)
    assert [row.person for row in club.context.opened.committees.mandates()] == ["Françoise Allain", "Yves Briand"]


def test_first_step_opens_the_officers_form_which_adds_a_non_member(club: MainWindow) -> None:
    app = club.context.opened
    member_count = len(app.overview.rows())
    club.go_to(CommitteesRoute(asks_officers=True))
    settle(club)
    dialog = find_dialog(club)

    for office in ("person_1", "person_2"):
        dialog.form.fields[office].control.setText("Yves Brion")
    dialog.form.validate("person_1")
    assert "non adhérente" in dialog.form.fields["person_1"].message
    dialog.record.click()
    settle(club)
    assert [row.person for row in app.committees.mandates()].count("Yves Brion") == 1
    assert len(app.overview.rows()) == member_count

    app.undo()
    assert "Yves Brion" not in [choice.name for choice in app.committees.person_choices()]


def test_first_step_opens_the_officers_form_although_a_signer_was_named(club: MainWindow) -> None:
    club.context.opened.association.name_signer(NameSigner(person="Françoise Allain", title="Secrétaire"))
    club.go_to(CommitteesRoute())
    settle(club)

    club.go_to(CommitteesRoute(asks_officers=True))
    settle(club)
    dialog = find_dialog(club)
    dialog.form.fields["person_0"].control.setText("Yves Briand")
    dialog.record.click()
    settle(club)
    assert {row.person for row in club.context.opened.committees.mandates()} == {"Françoise Allain", "Yves Briand"}
