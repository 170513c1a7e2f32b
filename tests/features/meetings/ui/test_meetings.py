"""Test the « Réunions & PV » tab, with its real services on a real file."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime, time, timedelta
from pathlib import Path

import pytest
from PySide6.QtCore import QCoreApplication, QEvent, QPoint, QRect, Qt
from PySide6.QtGui import QPainter, QPixmap
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel, QLineEdit, QMenu

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.routes import Route
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.routes import MailingRoute
from secretariat.features.mail.ui.shared.message_list_dialog import open_mailing_recipients
from secretariat.features.meetings.commands import SaveDocument
from secretariat.features.meetings.routes import SendConvocationRoute
from secretariat.features.meetings.rules.states import AttendanceStatus, MeetingState, MinutesState
from secretariat.features.meetings.ui.meeting_labels import build_list_pill
from secretariat.features.meetings.ui.meeting_list_model import MeetingDelegate
from secretariat.features.meetings.ui.meeting_steps import build_meeting_steps
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.features.members.commands import AddMember, ChangeState
from secretariat.features.members.rules.members import Channel, State
from secretariat.ui.context import UiContext
from tests.helpers.services.holding import (
    record_stay,
    record_vote,
    tick,
)
from tests.helpers.services.meetings_sample import (
    COMPANIES,
    MeetingSample,
    convoke,
    list_convocations,
    load_default_channels,
    mark_convocations_sent,
)
from tests.helpers.services.voting_sample import add_resolution
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.meetings import NOON
from tests.helpers.ui.meetings import app as app
from tests.helpers.ui.meetings import clock as clock
from tests.helpers.ui.meetings import context as context
from tests.helpers.ui.meetings import notice_texts as notice_texts
from tests.helpers.ui.meetings import page as page
from tests.helpers.ui.meetings import sample as sample
from tests.helpers.ui.meetings import settle as settle
from tests.helpers.ui.page_setup import Settle


def read_rules_text(page: MeetingsPage) -> str:
    return " ".join(label.text() for label in page.view.rules.findChildren(QLabel))


def test_tab_shows_the_meeting_and_cuts_no_text_at_any_step(page: MeetingsPage, settle: Settle) -> None:
    assert [row.reference for row in page.list.shown_rows()] == ["2027-AGO-01"]
    assert page.view.header.title.text() == "Assemblée générale ordinaire 2027"
    assert_accessible(page)
    assert_no_cut_text(page, allow_elided=True)
    for step in ("roll", "attend", "minutes"):
        page.go_to_step(step)
        settle()
        assert_accessible(page)
        assert_no_cut_text(page, allow_elided=True)


def test_a_meeting_of_another_year_is_listed_with_its_year(page: MeetingsPage) -> None:
    painted: list[str] = []

    class RecordingPainter(QPainter):
        def drawText(self, *given: object) -> None:
            painted.append(str(given[-1]))
            super().drawText(*given)

    def paint_at(today: date) -> str:
        painted.clear()
        painter = RecordingPainter(picture)
        MeetingDelegate.paint_date(painter, date(2027, 6, 17), today, QRect(0, 0, 300, 49), False)
        painter.end()
        model = page.list.view.model()
        page.list.show_rows(page.list.shown_rows(), today, None)
        return str(model.index(1, 0).data(Qt.ItemDataRole.AccessibleTextRole))

    picture = QPixmap(300, 49)
    assert paint_at(date(2027, 6, 1)).startswith("17\u00a0juin, ")
    assert painted == ["17", "juin"]
    assert paint_at(date(2028, 1, 5)).startswith("17\u00a0juin\u00a027, ")
    assert painted == ["17", "juin", "2027"]


def test_convene_step_shows_the_sending_deadline(app: Application, sample: MeetingSample) -> None:
    detail = app.meetings.detail(sample.meeting_id)
    later = replace(detail, sending=replace(detail.sending, last_on=date(2027, 6, 8), days_left=7))
    assert [step.detail for step in build_meeting_steps(later) if step.key == "convene"] == ["jusqu’au 8\u00a0juin"]


def test_skipped_step_is_not_shown_as_done(app: Application, sample: MeetingSample) -> None:
    detail = replace(app.meetings.detail(sample.meeting_id), state=MeetingState.CLOSED)
    steps = {step.key: step for step in build_meeting_steps(detail)}
    assert (steps["convene"].state, steps["convene"].detail) == ("later", "non enregistrée")
    assert steps["proxies"].state == "later"
    assert steps["attend"].state == "current"


def test_held_meeting_shows_no_warning_about_its_convocation(
    page: MeetingsPage, app: Application, sample: MeetingSample
) -> None:
    detail = replace(app.meetings.detail(sample.meeting_id), state=MeetingState.CLOSED)
    page.view.rules.show_detail(detail)
    QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)  # the rows that were shown before

    rules_text = read_rules_text(page)
    assert "convocation" not in rules_text.lower(), "a past meeting raises no alarm"
    assert "À envoyer" not in rules_text


def test_the_sending_limit_and_the_quorum_are_explained(page: MeetingsPage) -> None:
    rules_text = read_rules_text(page)
    assert (
        "Le délai de convocation est de quinze jours francs avant le 17 juin."
        " La date limite d’envoi est le mardi 1er juin." in rules_text
    )
    assert "À envoyer aujourd’hui au plus tard" in rules_text
    assert "4 voix au total pour 6 adhérents, dont 2 sans droit de vote" in page.view.quorum.sentence.text()
    page.view.rules.toggle_computation()
    assert not page.view.rules.steps.isHidden()


def test_new_meeting_is_created_and_shown(page: MeetingsPage, app: Application, settle: Settle) -> None:
    page.new_record()
    settle()
    form = page.editor.form
    form.set_values({"kind": "board", "held_on": date(2027, 9, 14), "starts": time(12, 0), "room": "Siège"})
    page.editor.submit()
    settle()

    rows = app.meetings.meetings()
    assert [row.reference for row in rows if row.kind == "board"] == ["2027-CA-01"]
    assert page.right.currentWidget() is page.view
    assert page.view.detail is not None
    assert page.view.detail.reference == "2027-CA-01"


def test_list_keeps_its_layout_when_a_search_finds_nothing(page: MeetingsPage, settle: Settle) -> None:
    before = page.list.chips.mapTo(page.list, QPoint())
    page.list.search.setText("xyzzy")
    page.list._apply_filters()
    settle()
    assert page.list.empty.isVisible()
    assert page.list.chips.mapTo(page.list, QPoint()) == before


def test_a_meeting_that_was_held_is_past_the_same_day(app: Application, sample: MeetingSample) -> None:
    app.store.clock = FixedClock(datetime(2027, 6, 17, 19, tzinfo=NOON.tzinfo))
    app.meetings.end_meeting(sample.meeting_id, MeetingState.CLOSED)
    assert next(row for row in app.meetings.meetings() if row.id == sample.meeting_id).is_past


def test_a_held_assembly_shows_the_quorum_of_its_opening(
    page: MeetingsPage, app: Application, clock: FixedClock, sample: MeetingSample, settle: Settle
) -> None:
    """Members who arrive after others have left are not added to the quorum."""
    meeting = sample.meeting_id
    evening = datetime(2027, 6, 17, 18, tzinfo=NOON.tzinfo)
    clock.instant = evening
    tick(app, meeting, [sample.members[name] for name in ("Abeille", "Tramontane", "Perdue")])
    resolution = add_resolution(app, meeting)
    record_vote(app, meeting, resolution)
    record_stay(app, meeting, sample.members["Abeille"], left_after=resolution)
    record_stay(app, meeting, sample.members["Perdue"], arrived_after=resolution)
    app.meetings.end_meeting(meeting, MeetingState.CLOSED)

    settle()
    assert page.view.quorum.gauge.accessibleName().startswith("Quorum\u00a0: 2 ")


def test_invalid_meeting_keeps_its_form_open_with_the_field_in_error(page: MeetingsPage, settle: Settle) -> None:
    page.edit_record()
    settle()
    page.editor.form.set_values({"proxies_due_on": date(2027, 6, 30)})
    page.editor.submit()
    settle()
    assert page.right.currentWidget() is page.editor
    assert page.editor.form.fields["proxies_due_on"].state == "error"
    page.editor.discard_and_close()


def test_the_day_on_which_candidacies_close_is_recorded_as_typed(
    page: MeetingsPage, settle: Settle, app: Application, sample: MeetingSample
) -> None:
    page.edit_record()
    settle()
    page.editor.form.set_values({"candidacies_due_on": date(2027, 6, 9)})
    page.editor.submit()
    settle()
    assert app.meetings.detail(sample.meeting_id).candidacies_due_on == date(2027, 6, 9)


def test_items_are_moved_added_and_removed(page: MeetingsPage, app: Application, settle: Settle) -> None:
    # Alt+Up moves the third item up.
    items = page.view.agenda.items
    items.setFocus()
    items.setCurrentRow(2)
    QTest.keyClick(items, Qt.Key.Key_Up, Qt.KeyboardModifier.AltModifier)
    settle()
    assert page.view.detail is not None
    meeting_id = page.view.detail.id
    assert app.meetings.detail(meeting_id).agenda[1].title.startswith("Élection")

    # A new item comes last.
    page.editing.edit_item(None)
    title = page.item_editor.form.fields["title"].control
    assert isinstance(title, QLineEdit)
    title.setText("Questions diverses")
    page.item_editor.submit()
    settle()
    assert app.meetings.detail(meeting_id).agenda[-1].title == "Questions diverses"

    # Delete removes the current item.
    items.setCurrentRow(0)
    QTest.keyClick(items, Qt.Key.Key_Delete)
    settle()
    assert len(app.meetings.detail(meeting_id).agenda) == 3


def test_a_dropped_file_is_attached(page: MeetingsPage, app: Application, settle: Settle, tmp_path: Path) -> None:
    file = tmp_path / "Comptes 2026.pdf"
    file.write_bytes(b"%PDF-1.4")
    page.view.documents.dropped.emit(file)
    settle()
    assert page.view.detail is not None
    (document,) = app.meetings.detail(page.view.detail.id).documents
    assert (document.title, document.file_name) == ("Comptes 2026", "Comptes 2026.pdf")


def test_empty_file_is_not_attached(
    page: MeetingsPage, app: Application, settle: Settle, notice_texts: list[str], tmp_path: Path
) -> None:
    """A scan that is still being written would reach the members as an empty page."""
    file = tmp_path / "Rapport moral.pdf"
    file.write_bytes(b"")
    page.view.documents.dropped.emit(file)
    settle()
    assert "est vide" in notice_texts[-1]
    assert page.view.detail is not None
    assert not app.meetings.detail(page.view.detail.id).documents


def test_roll_lists_the_members_without_a_vote_and_is_frozen_by_its_button(
    page: MeetingsPage, app: Application, settle: Settle
) -> None:
    page.go_to_step("roll")
    page.roll.chips.choose("voteless")
    shown = [line.entry.name for line in page.roll.model.shown_rows()]
    assert set(shown) == {"Atelier Brume", "L’Amie du numérique"}

    page.roll.freeze_button.click()
    settle()
    assert page.roll.pill.text == "Validée"
    assert page.roll.freeze_button.isHidden()
    assert page.view.detail is not None
    assert app.meetings.roll(page.view.detail.id).frozen_at is not None


def test_attendance_is_marked_with_one_key(page: MeetingsPage, app: Application, settle: Settle) -> None:
    page.go_to_step("attend")
    settle()
    table = page.attendance.table
    table.setFocus()
    table.select_id(page.attendance.model.shown_rows()[0].id)
    QTest.keyClick(table, Qt.Key.Key_P)
    settle()
    assert page.view.detail is not None
    assert app.meetings.detail(page.view.detail.id).presences[AttendanceStatus.PRESENT] == 1


def test_a_guest_added_by_mistake_is_removed_from_the_attendance(page: MeetingsPage, settle: Settle) -> None:
    page.go_to_step("attend")
    settle()
    view = page.attendance
    expected = [line.id for line in view.model.rows]

    view.guest.setText("Zoé Quelconque")
    QTest.keyClick(view.guest, Qt.Key.Key_Return)
    settle()

    (guest,) = (line for line in view.model.rows if line.id not in expected)
    view.table.select_id(guest.id)
    view.clear_button.click()
    settle()
    assert [line.id for line in view.model.rows] == expected


def test_a_proxy_needs_the_name_of_its_holder(page: MeetingsPage, settle: Settle, notice_texts: list[str]) -> None:
    page.go_to_step("attend")
    settle()
    page.attendance.table.select_id(page.attendance.model.shown_rows()[0].id)
    page.attendance.mark_selected(AttendanceStatus.REPRESENTED)
    assert any("qui reçoit le pouvoir" in text for text in notice_texts)


def test_minutes_are_kept_as_typed_and_leaving_loses_nothing(
    page: MeetingsPage, app: Application, settle: Settle
) -> None:
    page.go_to_step("minutes")
    settle()

    page.minutes.text.insertPlainText("\nLa séance est ouverte.")
    page.show_meeting()
    settle()

    assert page.view.detail is not None
    saved = app.meetings.minutes(page.view.detail.id)
    assert "La séance est ouverte." in saved.body
    assert app.meetings.detail(page.view.detail.id).minutes_state is MinutesState.DRAFT


def test_editing_minutes_keeps_their_markdown_formatting(
    page: MeetingsPage, app: Application, settle: Settle, sample: MeetingSample
) -> None:
    body = "# Titre\n\nUn **mot** et un *autre*.\n\n- un\n- deux\n\n|A|B|\n|---|---|\n|1|2|\n"
    app.minutes.save_text(sample.meeting_id, "", body)
    page.go_to_step("minutes")
    settle()

    text = page.minutes.text
    body_start = text.toPlainText().index("Titre")
    for word in ("Titre", "et un", "deux", "B"):
        text.document().find(word, body_start).insertText(f"{word}s")
    assert text.body() == (
        "# Titres\n\nUn **mot** et uns *autre*.\n\n- un\n\n- deuxs\n\n| A | Bs |\n|---|---|\n| 1 | 2 |\n"
        "\n{{vote 1}}\n\n{{vote 2}}\n\n{{election 1}}\n"  # those that the agenda announces
    )


def test_unsaved_minutes_come_back_from_their_draft(
    page: MeetingsPage, context: UiContext, settle: Settle, sample: MeetingSample
) -> None:
    context.drafts.save(f"minutes:{sample.meeting_id}", {"body": "Perdu sinon.", "chaired_by": "", "secretary": ""})
    page.go_to_step("minutes")
    settle()
    assert "Perdu sinon." in page.minutes.text.toPlainText()

    page.minutes.keep_draft()
    settle()
    assert context.drafts.get(f"minutes:{sample.meeting_id}") is None


def test_meeting_whose_emails_are_being_sent_says_so_and_links_to_the_mailing(
    page: MeetingsPage, app: Application, settle: Settle, sample: MeetingSample
) -> None:
    text = app.meetings.convocation_letters(sample.meeting_id, with_candidates=False)
    chosen = {party_id: (channel,) for party_id, channel in load_default_channels(app, sample.meeting_id).items()}
    mailing = queue_mailing(app, text, chosen, enclosures=(), sender="bureau@asso.example")
    settle()

    assert page.view.pill.text == "Envoi en cours"
    assert page.view.main.text() == "Suivre l’envoi"
    (listed,) = [row for row in app.meetings.meetings() if row.is_sending]
    assert listed.id == sample.meeting_id

    routes: list[object] = []
    page.context.go_to = routes.append
    page.view.main.click()
    assert routes == [MailingRoute(mailing)]

    # A paused mailing no longer counts as being sent.
    app.outbox.pause(mailing)
    settle()
    assert page.view.pill.text == "À envoyer à 5 adhérents"


def test_meeting_is_convened_once_its_mailing_is_marked_as_sent(
    page: MeetingsPage, app: Application, settle: Settle, sample: MeetingSample
) -> None:
    channels = load_default_channels(app, sample.meeting_id)
    convoke(app, sample.meeting_id, party_ids=channels, channels=channels)
    settle()

    assert page.view.pill.text == "À envoyer à 5 adhérents"
    rules = read_rules_text(page)
    assert "0 adhérent sur 4 convoqué par e-mail, 1 adhérent à convoquer par courrier" in rules
    assert "Il reste des convocations à envoyer." in rules

    routes: list[object] = []
    page.context.go_to = routes.append
    page.view.main.click()
    (mailing,) = app.outbox.mailings()
    assert routes == [MailingRoute(mailing.id)]

    app.outbox.mark_sent(mailing.id)
    settle()
    assert app.meetings.detail(sample.meeting_id).state is MeetingState.CONVENED

    # The menu still leads to the mailing afterwards.
    menu = page.record_menus.build_menu()
    (submenu,) = (child for child in menu.findChildren(QMenu) if child.title() == "Convocations envoyées")
    submenu.actions()[0].trigger()
    assert routes == [MailingRoute(mailing.id)] * 2


def test_member_admitted_after_the_convocations_is_offered_a_convocation(
    page: MeetingsPage, app: Application, clock: FixedClock, settle: Settle, sample: MeetingSample
) -> None:
    convoke(app, sample.meeting_id)
    mark_convocations_sent(app, sample.meeting_id)
    settle()
    assert page.view.pill.text == "Convoquée"
    assert page.view.detail is not None
    assert page.view.detail.unconvened == ()

    app.members.change_state(ChangeState(party_id=sample.members["Bocage"], state=State.ACTIVE, since=date(2027, 6, 1)))
    settle()
    assert page.view.pill.text == "1 membre à convoquer"
    assert "Bocage Logiciel" in read_rules_text(page)
    row = next(meeting for meeting in app.meetings.meetings() if meeting.id == sample.meeting_id)
    pill = build_list_pill(row, NOON.date())
    assert pill is not None
    assert pill.text == "À convoquer"
    assert page.view.main.text() == "Convoquer 1 membre"

    routes: list[Route] = []
    page.context.go_to = routes.append
    page.view.main.click()
    assert routes == [SendConvocationRoute(sample.meeting_id)]

    # If the meeting is cancelled, the same button warns those convened.
    app.meetings.end_meeting(sample.meeting_id, MeetingState.CANCELLED)
    settle()
    assert page.view.main.text() == "Prévenir les personnes convoquées"
    page.view.main.click()
    assert routes == [SendConvocationRoute(sample.meeting_id)] * 2

    # Back on the convened meeting, the newcomer does not make the first convocation late.
    app.undo()
    settle()
    clock.instant += timedelta(days=3)  # too late for a newcomer, not for those who were convened
    page.view.rules.show_detail(app.meetings.detail(sample.meeting_id))
    settle()
    rules_text = read_rules_text(page)
    assert "Convoquée dans les délais" in rules_text
    assert "Si vous envoyez la convocation aujourd’hui" not in rules_text


def test_after_a_manual_convocation_only_later_members_remain_to_be_convened(
    app: Application, sample: MeetingSample
) -> None:
    app.meetings.convene(sample.meeting_id)
    assert app.meetings.detail(sample.meeting_id).unconvened == ()
    app.members.add_member(AddMember(name="Verger Numérique", category_id=COMPANIES, joined_on=date(2027, 6, 2)))
    assert app.meetings.detail(sample.meeting_id).unconvened == ("Verger Numérique",)


def test_the_search_finds_a_meeting_by_its_resolutions(page: MeetingsPage, settle: Settle) -> None:
    page.list.search.setText("quitus")
    settle()
    assert len(page.list.shown_rows()) == 1
    page.list.search.setText("rien de tel")
    settle()
    assert page.list.shown_rows() == ()
    assert not page.list.empty.isHidden()
    page.list.clear_filters()
    settle()


def test_documents_button_counts_an_expected_document(
    page: MeetingsPage, app: Application, settle: Settle, sample: MeetingSample
) -> None:
    app.meetings.save_document(SaveDocument(meeting_id=sample.meeting_id, title="Rapport du commissaire"))
    settle()
    assert page.view.documents_button.text().endswith("1")


@pytest.mark.parametrize("size", [(900, 452), (1366, 600), (1920, 980)])
def test_no_word_is_cut_at_any_size(page: MeetingsPage, settle: Settle, size: tuple[int, int]) -> None:
    page.resize(*size)
    settle()
    assert page.width() == size[0]
    assert_no_cut_text(page, allow_elided=True)

    for step in ("roll", "attend", "minutes"):
        page.go_to_step(step)
        settle()
        assert_no_cut_text(page, allow_elided=True)

    page.edit_record()
    settle()
    assert_no_cut_text(page, allow_elided=True)
    page.editor.discard_and_close()


def test_a_bounced_convocation_is_recorded_in_the_list_of_recipients(
    page: MeetingsPage, app: Application, settle: Settle, sample: MeetingSample
) -> None:
    channels = {sample.members["Abeille"]: Channel.EMAIL}
    convoke(app, sample.meeting_id, party_ids=channels, channels=channels)
    mark_convocations_sent(app, sample.meeting_id)

    dialog = open_mailing_recipients(page, page.context, app.outbox.mailings()[0])
    settle()
    assert_no_cut_text(dialog, allow_elided=True)

    dialog.table.select_id(dialog.model.rows[0].id)
    dialog.returned.click()
    settle()
    (row,) = list_convocations(app, sample.meeting_id)
    assert row.returned_on == date(2027, 6, 1)
    assert not dialog.returned.isEnabled()
    dialog.accept()
