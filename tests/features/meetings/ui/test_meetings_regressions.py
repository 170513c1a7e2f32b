"""Test regressions in preparing a meeting: the roll, agenda items and documents."""

# ruff: noqa: F811  (fixtures are taken by name from the module beside)
from __future__ import annotations

from pathlib import Path

import pytest
from PySide6.QtGui import QDesktopServices
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.meetings.commands import SaveDocument
from secretariat.features.meetings.routes import MeetingStep
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.states import Ballot, MeetingState
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.features.members.models import Category
from secretariat.ui.theme import Theme
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn, SectionTitle
from tests.helpers.services.meetings_sample import HONORARY, MeetingSample, add_company, convoke, mark_convocations_sent
from tests.helpers.ui.controls import click_button
from tests.helpers.ui.meetings import Settle, app, clock, context, notice_texts, page, sample, settle  # noqa: F401


def test_the_roll_on_screen_follows_a_category_and_its_undoing(
    page: MeetingsPage, app: Application, settle: Settle
) -> None:

    def count_voters() -> int:
        settle()
        return sum(row.entry.may_vote for row in page.get_exportable_list().rows)

    page.go_to_step(MeetingStep.ROLL)
    before = count_voters()
    with app.store.write("Category") as unit:
        unit.get(Category, HONORARY).is_voting = False
    assert count_voters() == before - 1
    app.undo()
    assert count_voters() == before


def test_convocation_of_a_later_member_is_judged_late_by_its_own_sending_date(
    app: Application, sample: MeetingSample, clock: FixedClock, tmp_path: Path
) -> None:
    """A newcomer's letter is late two days before the assembly, even if the others were sent in time."""
    convoke(app, sample.meeting_id, tmp_path / "letters.pdf")
    mark_convocations_sent(app, sample.meeting_id)
    assert app.meetings.detail(sample.meeting_id).state is MeetingState.CONVENED

    clock.instant = clock.instant.replace(day=15)
    add_company(app, "Tardive", ("Madame", "Ève", "Tard"))
    assert app.meetings.convocation_letters(sample.meeting_id).format_status(()) == (
        "Délai d’envoi dépassé de 14 jours",
        "warn",
    )


@pytest.mark.parametrize(
    "step", [MeetingStep.ROLL, MeetingStep.ATTEND, MeetingStep.PROXIES], ids=["roll", "attendance", "proxies"]
)
def test_each_step_exports_its_own_list_even_when_empty(page: MeetingsPage, settle: Settle, step: MeetingStep) -> None:
    meetings_title = page.get_exportable_list().title
    page.go_to_step(step)
    settle()
    assert page.get_exportable_list().title != meetings_title


def test_the_subject_of_a_new_item_follows_its_title_and_brings_its_text(
    page: MeetingsPage, app: Application, sample: MeetingSample, settle: Settle
) -> None:
    page.editing.edit_item(None)
    editor = page.item_editor
    assert not editor.item_fields.standard_text_button.isVisible()
    QTest.keyClicks(editor.form.fields["title"].control, "Bilan financier")
    editor.item_fields.standard_text_button.click()
    editor.submit()
    settle()

    item = app.meetings.detail(sample.meeting_id).agenda[-1]
    assert item.subject is AgendaSubject.ACCOUNTS
    assert item.details.startswith("L’assemblée générale approuve les comptes de l’exercice écoulé")


def test_any_other_business_is_proposed_without_a_vote(page: MeetingsPage) -> None:
    page.editing.edit_item(None)
    QTest.keyClicks(page.item_editor.form.fields["title"].control, "Questions diverses")
    assert page.item_editor.form.value("ballot") is Ballot.NONE
    page.item_editor.discard_and_close()


def test_a_column_of_wrapped_text_scrolls_to_its_last_line_and_no_further(app_theme: Theme, qtbot: QtBot) -> None:
    """A wide column of wrapped text, as on the committees page, does not scroll into empty space."""
    content = Panel("window", margins=(0,))
    lines = [label("Camille Marchand — Libellule Santé, depuis le 12 juin 2025", wrap=True) for _line in range(40)]
    content.add(*lines, None)
    column = ScrollColumn(content)
    qtbot.addWidget(column)
    column.resize(900, 300)
    column.show()
    QApplication.processEvents()

    assert {widget.height() for widget in lines} == {lines[0].heightForWidth(content.width())}
    assert lines[-1].geometry().bottom() == content.height() - 1


def test_error_message_takes_the_width_of_the_item_editor(
    page: MeetingsPage, app: Application, sample: MeetingSample, settle: Settle
) -> None:
    """The message has enough width to be read."""
    page.editing.edit_item(page.view.detail.agenda[0])
    app.meetings.end_meeting(sample.meeting_id, MeetingState.CANCELLED)
    page.item_editor.submit()
    settle()
    widest = max(widget.width() for widget in page.item_editor.problems.findChildren(QLabel) if widget.isVisible())
    assert widest > page.item_editor.width() * 2 // 3


def test_a_cancelled_meeting_offers_to_be_restored(
    page: MeetingsPage, app: Application, sample: MeetingSample, settle: Settle
) -> None:
    app.meetings.end_meeting(sample.meeting_id, MeetingState.CANCELLED)
    settle()

    click_button(page.view.restore_button)
    settle()

    assert page.view.detail.state is MeetingState.DRAFT
    assert not page.view.restore_button.isVisible()


def test_added_file_fills_the_expected_document_of_the_same_name_or_creates_one(
    page: MeetingsPage, app: Application, sample: MeetingSample, settle: Settle, tmp_path: Path
) -> None:
    app.meetings.save_document(SaveDocument(meeting_id=sample.meeting_id, title="Rapport d’activité"))
    settle()

    for name in ("rapport_d'activite.pdf", "Budget.pdf"):
        (tmp_path / name).write_bytes(b"%PDF " + name.encode())
        page.context.ask_open = lambda *_args, name=name: tmp_path / name
        click_button(page.view.documents.findChild(SectionTitle).link)
        settle()

    documents = app.meetings.detail(sample.meeting_id).documents
    assert [(document.title, bool(document.digest)) for document in documents] == [
        ("Rapport d’activité", True),
        ("Budget", True),
    ]


@pytest.mark.parametrize("name", ["comptes.exe", "comptes.pdf.BAT", "comptes"])
def test_an_attached_program_is_not_started(
    page: MeetingsPage,
    app: Application,
    settle: Settle,
    notice_texts: list[str],
    monkeypatch: pytest.MonkeyPatch,
    name: str,
) -> None:
    started: list[object] = []
    monkeypatch.setattr(QDesktopServices, "openUrl", started.append)
    app.meetings.save_document(SaveDocument(meeting_id=page.view.detail.id, title="C", content=b"MZ", file_name=name))
    settle()
    page.record_actions.files.open_document(page.view.detail.documents[0])
    settle()
    assert not started
    assert "programme" in notice_texts[-1]
