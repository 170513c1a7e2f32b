"""Bodies and mandates on screen."""

# ruff: noqa: F811  (fixtures are taken by name from the module beside)
from __future__ import annotations

from datetime import date, time

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel, QPushButton, QWidget

from secretariat.application import Application
from secretariat.features.committees.commands import SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind, MandateFunction, MandateOrigin, SignaturePower
from secretariat.features.committees.ui.shared.person_field import CommitteePersonField
from secretariat.features.events.commands import CreateEvent
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.features.volunteering.service import VolunteeringService
from tests.helpers.services.meetings_sample import MeetingSample
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.meetings import Settle, app, context, notice_texts, page, sample, settle  # noqa: F401


def open_bodies(page: MeetingsPage, settle: Settle) -> None:
    page.show_committees()
    settle()


def test_a_mandate_is_typed_with_the_person_found_by_organisation(
    page: MeetingsPage,
    app: Application,
    settle: Settle,
    sample: MeetingSample,
) -> None:
    app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    open_bodies(page, settle)
    page.committees.new_mandate()
    editor = page.committees.mandate_editor
    person = editor.form.fields["person"].control
    assert isinstance(person, CommitteePersonField)
    person.setText("abeille")
    editor.form.set_values({"function": MandateFunction.PRESIDENT, "title": "Présidente"})
    assert_accessible(page.committees)
    assert_no_cut_text(page.committees, allow_elided=True)
    editor.submit()
    settle()
    (mandate,) = app.committees.mandates()
    assert (mandate.person, mandate.organisation, mandate.title) == ("Claire Aubert", "Abeille Data", "Présidente")
    assert [line.person for line in page.committees.model.shown_rows()] == ["Claire Aubert"]


def test_nobody_of_that_name_is_said_beside_the_field(
    page: MeetingsPage,
    app: Application,
    settle: Settle,
) -> None:
    app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    open_bodies(page, settle)
    page.committees.new_mandate()
    editor = page.committees.mandate_editor
    person = editor.form.fields["person"].control
    assert isinstance(person, CommitteePersonField)
    person.setText("Personne de ce nom")
    editor.submit()
    settle()
    assert editor.form.fields["person"].state == "error"
    assert app.committees.mandates() == ()
    editor.discard_and_close()


def test_suppr_ends_a_mandate_and_erases_nothing(
    page: MeetingsPage,
    app: Application,
    settle: Settle,
) -> None:
    body = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    choice = app.committees.person_choices()[0]
    app.committees.save_mandate(SaveMandate(body_id=body, person_id=choice.person_id, starts_on=date(2025, 1, 1)))
    open_bodies(page, settle)
    table = page.committees.table
    table.setFocus()
    table.select_id(page.committees.model.shown_rows()[0].id)
    QTest.keyClick(table, Qt.Key.Key_Delete)
    settle()
    (mandate,) = app.committees.mandates()
    assert mandate.ended_on == date(2027, 6, 1)


def test_a_second_seat_is_refused_in_the_form(page: MeetingsPage, app: Application, settle: Settle) -> None:
    body = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    choice = next(person for person in app.committees.person_choices() if person.organisation == "Abeille Data")
    app.committees.save_mandate(SaveMandate(body_id=body, person_id=choice.person_id, starts_on=date(2025, 1, 1)))
    open_bodies(page, settle)
    page.committees.new_mandate()
    editor = page.committees.mandate_editor
    person = editor.form.fields["person"].control
    assert isinstance(person, CommitteePersonField)
    person.set_value(choice)
    editor.submit()
    settle()
    assert "siège déjà" in editor.problems.accessibleName()
    editor.discard_and_close()


def test_the_board_page_says_what_to_look_at_and_a_co_option_is_ratified_there(
    page: MeetingsPage, app: Application, settle: Settle, sample: MeetingSample
) -> None:
    body = app.committees.save_committee(
        SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD, seats=3, min_seats=2, term_months=36)
    )
    choice = next(person for person in app.committees.person_choices() if person.organisation == "Abeille Data")
    app.committees.save_mandate(
        SaveMandate(
            body_id=body,
            person_id=choice.person_id,
            organisation_id=choice.organisation_id,
            starts_on=date(2027, 4, 1),
            origin=MandateOrigin.CO_OPTED,
            function=MandateFunction.PRESIDENT,
        )
    )
    open_bodies(page, settle)
    board_text = texts(page.committees.board)
    assert "1 en fonction\u00a0: les statuts en demandent 2 au moins." in board_text
    assert "À pourvoir à l’assemblée du 17/06/2027\u00a0: 2 sièges (2 déjà vacants)" in board_text
    assert "Changement de dirigeants du 01/04/2027\u00a0: à déclarer avant le 01/07/2027." in board_text
    assert_accessible(page.committees)
    assert_no_cut_text(page.committees, allow_elided=True)
    press(page.committees.board, "Ratifié")
    press(page.committees.board, "Déclaré")
    settle()
    (mandate,) = app.committees.mandates()
    assert mandate.ratified_on == date(2027, 6, 1)
    assert app.committees.declarations()[0].declared_on == date(2027, 6, 1)
    assert "déclaré le 01/06/2027" in texts(page.committees.board)


def test_who_sat_on_a_past_day_is_asked_above_the_table(page: MeetingsPage, app: Application, settle: Settle) -> None:
    body = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    first, second, *_others = {person.person_id: person for person in app.committees.person_choices()}.values()
    for choice, starts_on, ended_on in ((first, date(2016, 6, 1), date(2020, 6, 1)), (second, date(2020, 6, 1), None)):
        app.committees.save_mandate(
            SaveMandate(body_id=body, person_id=choice.person_id, starts_on=starts_on, ended_on=ended_on)
        )
    open_bodies(page, settle)
    page.committees.parts.choose("mandates")
    page.committees.on.set_value(date(2018, 1, 1))
    page.committees.load()
    settle()
    sat = [line.person for line in page.committees.model.shown_rows() if line.is_sitting]
    assert sat == [first.name]
    assert_no_cut_text(page.committees, allow_elided=True)
    page.committees._show_person(second.name)
    assert [line.person for line in page.committees.model.shown_rows()] == [second.name]


def test_a_group_is_open_to_every_member_or_by_admission(page: MeetingsPage, app: Application, settle: Settle) -> None:
    body = app.committees.save_committee(SaveCommittee(name="Commission Label", kind=CommitteeKind.COMMISSION))
    board = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    open_bodies(page, settle)
    assert texts(page.committees.board).count("Ouverte à tout adhérent") == 1
    page.committees.board.committee_requested.emit(board)
    editor = page.committees.committee_editor
    assert editor.joining.isHidden()
    editor.discard_and_close()
    page.committees.board.committee_requested.emit(body)
    assert not editor.joining.isHidden()
    assert "décide de chaque entrée" in editor.joining.message
    editor.form.set_values({"is_by_admission": True})
    assert_accessible(page.committees)
    assert_no_cut_text(page.committees, allow_elided=True)
    editor.submit()
    settle()
    assert [committee.name for committee in app.committees.committees() if committee.is_by_admission] == [
        "Commission Label"
    ]
    assert "Sur admission" in texts(page.committees.board)
    app.undo()
    settle()
    assert "Sur admission" not in texts(page.committees.board)


def test_how_a_person_signs_is_chosen_in_the_mandate_and_shown_on_the_board_page(
    page: MeetingsPage, app: Application, settle: Settle
) -> None:
    app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    open_bodies(page, settle)
    page.committees.new_mandate()
    editor = page.committees.mandate_editor
    editor.person.setText("abeille")
    editor.form.set_values({"function": MandateFunction.CO_PRESIDENT, "signature": SignaturePower.JOINT})
    editor.submit()
    settle()
    (mandate,) = app.committees.mandates()
    assert mandate.signature is SignaturePower.JOINT
    shown = texts(page.committees.board)
    assert "· signature conjointe" in shown
    assert "personne ne peut engager l’association" in shown
    page.committees._open_mandate_by_id(mandate.id)
    editor.form.set_values({"signature": None})
    editor.submit()
    settle()
    assert app.committees.mandates()[0].signature is None
    assert "signature" not in texts(page.committees.board)


def test_hours_are_typed_and_summed_by_member(page: MeetingsPage, app: Application, settle: Settle) -> None:
    open_bodies(page, settle)
    page.committees.parts.choose("hours")
    page.committees.hours.add.click()
    editor = page.committees.hours_editor
    editor.person.setText("abeille")
    editor.form.restore_draft({"minutes": "2 h 30", "task": "Mise sous pli"})
    editor.submit()
    settle()
    assert [line.row.name for line in page.committees.hours.sums.shown_rows()] == ["Abeille Data"]
    assert page.committees.header.subtitle.text() == "2\u00a0h\u00a030 données, 1 ligne"
    assert_accessible(page.committees)
    assert_no_cut_text(page.committees, allow_elided=True)


def test_hours_are_given_to_an_event_on_its_day(page: MeetingsPage, app: Application, settle: Settle) -> None:
    day = date(2027, 5, 12)
    event = app.events.create_event(
        CreateEvent(title="Salon du numérique", starts_on=day, starts=time(9), ends_on=day, ends=time(18))
    )
    body = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    open_bodies(page, settle)
    page.committees.parts.choose("hours")
    page.committees.hours.add.click()
    editor = page.committees.hours_editor
    editor.person.setText("abeille")
    editor.event_field.set_value(event)
    editor.event_field.activated.emit(editor.event_field.currentIndex())
    editor.form.restore_draft({"minutes": "8 h"})
    assert_no_cut_text(page.committees, allow_elided=True)
    editor.submit()
    settle()
    (entry,) = app.service(VolunteeringService).hours(2027)
    assert (entry.event, entry.given_on, entry.body_id) == ("Salon du numérique", day, None)
    page.committees.hours.entry_requested.emit(entry)
    assert editor.event_field.value() == event
    editor.form.set_values({"body_id": body})
    editor.submit()
    settle()
    (entry,) = app.service(VolunteeringService).hours(2027)
    assert (entry.event_id, entry.body_id) == (event, body)
    assert [line.row.minutes for line in page.committees.hours.sums.shown_rows()] == [480]


def test_in_a_small_window_the_editor_covers_the_list(page: MeetingsPage, app: Application, settle: Settle) -> None:
    app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    page.resize(900, 460)
    open_bodies(page, settle)
    for part in ("board", "hours", "mandates"):
        page.committees.parts.choose(part)
        settle()
        assert_no_cut_text(page.committees, allow_elided=True)
    page.committees.new_mandate()
    settle()
    assert page.committees._parts.isHidden()
    assert_no_cut_text(page.committees, allow_elided=True)
    page.committees.mandate_editor.discard_and_close()
    assert not page.committees._parts.isHidden()


def texts(widget: QWidget) -> str:
    return " ".join(label.text() for label in widget.findChildren(QLabel))


def press(widget: QWidget, text: str) -> None:
    next(button for button in widget.findChildren(QPushButton) if button.text() == text).click()


def test_a_body_created_by_mistake_is_deleted_from_its_editor(
    page: MeetingsPage, app: Application, settle: Settle
) -> None:
    body_id = app.committees.save_committee(SaveCommittee(name="Doublon", kind=CommitteeKind.COMMISSION))
    open_bodies(page, settle)
    page.committees.board.committee_requested.emit(body_id)
    settle()
    assert_no_cut_text(page.committees, allow_elided=True)
    page.committees.committee_editor.delete_button.click()
    settle()
    assert body_id not in [body.id for body in app.committees.committees()]
    assert not page.committees.committee_editor.isVisible()
