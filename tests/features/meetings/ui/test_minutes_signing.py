"""Test finishing and correcting minutes on screen, and the tasks that follow."""

# ruff: noqa: F811  (fixtures are taken by name from the module beside)
from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.routes import Route, StatutesRoute
from secretariat.features.committees.commands import EndMandate
from secretariat.features.meetings.routes import SendMinutesRoute
from secretariat.features.meetings.rules.states import MinutesKind, MinutesState
from secretariat.features.meetings.ui import prefecture_pack_dialog
from secretariat.features.meetings.ui.extract_dialog import ExtractDialog
from secretariat.features.meetings.ui.minutes.approve_dialog import ApproveDialog
from secretariat.features.meetings.ui.minutes.editor_screen import MinutesView, _format_status
from secretariat.features.meetings.ui.minutes.finish_dialog import FinishDialog
from secretariat.features.meetings.ui.minutes.follow_up_panel import FinishedMinutesPanel
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.features.meetings.ui.prefecture_pack_dialog import PrefecturePackDialog
from secretariat.ui.context import UiContext
from secretariat.ui.pdf_output import PrintPreview
from tests.helpers.services.after_the_assembly import held
from tests.helpers.services.board_sample import at
from tests.helpers.services.decisions import board
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.ui.closed_board_meeting import (  # noqa: F401
    Settle,
    app,
    asked,
    clock,
    context,
    meeting,
    name_signatories,
    notice_texts,
    page,
    settle,
)
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.minutes_editor_steps import choose_in_menu, editor_text, name_officers, submit_fact_dialog
from tests.helpers.ui.page_setup import meetings_page
from tests.helpers.ui.signing_steps import dialog, visible_text


def show_minutes(page: MeetingsPage, settle: Settle, meeting: int) -> tuple[MinutesView, FinishedMinutesPanel]:
    page.resize(1366, 720)
    page.show_new(meeting)
    settle()
    page.go_to_step("minutes")
    settle()
    return page.minutes, page.minutes.next_steps


@pytest.mark.quick
def test_minutes_are_finished_then_approved_if_the_statutes_ask(
    page: MeetingsPage,
    app: Application,
    meeting: int,
    clock: FixedClock,
    settle: Settle,
    notice_texts: list[str],
    qtbot: QtBot,
) -> None:
    name_signatories(app, meeting)
    september = board(app, date(2027, 9, 14))
    october = board(app, date(2027, 10, 12))
    clock.instant = at(18, 0).replace(month=9, day=22)

    view, panel = show_minutes(page, settle, meeting)
    assert view.finish.isVisible()
    assert not view.correct.isVisible()
    assert not panel.isVisible()

    view.finish.click()
    settle()
    finish_dialog = dialog(FinishDialog)
    assert finish_dialog.submit_button.text() == "Terminer"
    assert_accessible(finish_dialog)
    assert_no_cut_text(finish_dialog)

    # An unreadable date is refused.
    finish_dialog.on.setText("quand ?")
    finish_dialog.submit()
    assert finish_dialog.form.fields["on"].state == "error"
    finish_dialog.on.set_value(date(2027, 6, 24))
    finish_dialog.submit()
    finish_dialog.submit()  # Submitting twice must not finish the minutes twice.
    settle()

    assert len(app.minute_book.approval(meeting).documents) == 1
    assert not view.finish.isVisible()
    assert view.correct.isVisible()
    assert "l’approbation sera proposée à l’ordre du jour de la réunion du 14 sept." in visible_text(panel)
    assert_accessible(page.minutes)
    assert_no_cut_text(page.minutes, allow_elided=True)

    # The approval proposes the next meeting and its date.
    panel.buttons["approve"].click()
    settle()
    approve = dialog(ApproveDialog)
    offered = [approve.meeting.itemData(index) for index in range(approve.meeting.count())]
    assert offered == [september, october, None]
    assert (approve.meeting.value(), approve.on.value()) == (september, date(2027, 9, 14))
    approve.submit()
    settle()
    assert "Approuvé par la réunion du 14 sept." in visible_text(panel)
    assert "Procès-verbal ajouté au registre sous le n° 1" in notice_texts
    assert "N° 1 du registre" in visible_text(panel)

    view.pdf.click()
    settle()
    preview = dialog(PrintPreview)
    qtbot.waitUntil(lambda: preview.preview.page_count > 0)
    preview.close()


def test_statutes_without_approval_show_no_such_step(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle
) -> None:
    set_rule(app, "minutes_approved", False)
    name_signatories(app, meeting)
    app.minute_book.finish(meeting)
    view, panel = show_minutes(page, settle, meeting)
    assert view.correct.isVisible()
    assert "Approbation" not in visible_text(panel)


def test_finish_dialog_only_offers_to_complete_minutes_that_lack_required_content(
    page: MeetingsPage, app: Application, settle: Settle
) -> None:
    meeting = board(app, date(2027, 5, 11))  # nobody is recorded as having chaired it
    app.minutes.save_text(meeting, None, "Texte")
    view, _panel = show_minutes(page, settle, meeting)

    view.finish.click()
    settle()
    finish_dialog = dialog(FinishDialog)
    assert not finish_dialog.submit_button.isVisible()
    assert_no_cut_text(finish_dialog)

    QTest.keyClick(finish_dialog.complete, Qt.Key.Key_Return)
    assert app.meetings.detail(meeting).minutes_state is MinutesState.DRAFT
    assert page.focusWidget() is view.header.chair


def test_a_changed_article_leads_to_its_rule_and_the_new_statutes_join_the_pack(
    context: UiContext, app: Application, clock: FixedClock, settle: Settle, tmp_path: Path
) -> None:
    routes: list[Route] = []
    context.go_to = routes.append
    assembly = held(app, clock)
    app.minute_book.finish(assembly)
    statutes = tmp_path / "statuts.pdf"
    app.minute_book.print_minutes(assembly, statutes)
    context.ask_open = lambda *_args: statutes

    for widget in meetings_page(context, settle):
        _view, panel = show_minutes(widget, settle, assembly)
        assert (
            "L’article 12 des statuts a changé faut-il aussi modifier vos règles dans le programme ?"
            in visible_text(panel)
        )

        panel.buttons["article 12"].click()
        panel.buttons["pack"].click()
        settle()
        dialog(PrefecturePackDialog).attach.click()
        settle()
        assert "Statuts.pdf" in visible_text(dialog(PrefecturePackDialog))
        dialog(PrefecturePackDialog).reject()
    assert routes == [StatutesRoute(app.meetings.detail(assembly).held_on)]


def test_a_declaration_stays_due_after_more_than_a_year(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle, clock: FixedClock
) -> None:
    ending_mandate = app.committees.mandates(app.meetings.detail(meeting).committee_id)[-1]
    app.committees.end_mandate(EndMandate(mandate_id=ending_mandate.id, ended_on=date(2027, 6, 17)))
    name_signatories(app, meeting)
    app.minute_book.finish(meeting)
    clock.instant += timedelta(days=500)

    _view, panel = show_minutes(page, settle, meeting)

    assert "Déclarer le changement de dirigeants" in visible_text(panel)
    assert panel.buttons["pack"].property("kind") == "primary"


def test_finished_minutes_offer_the_filing_pack_the_declaration_the_mailing_and_an_extract(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    routes: list[Route] = []
    page.context.go_to = routes.append
    monkeypatch.setattr(prefecture_pack_dialog, "ask_folder", lambda *_args: tmp_path)
    ending_mandate = app.committees.mandates(app.meetings.detail(meeting).committee_id)[-1]
    app.committees.end_mandate(EndMandate(mandate_id=ending_mandate.id, ended_on=date(2027, 6, 17)))
    name_signatories(app, meeting)
    app.minute_book.finish(meeting)

    _view, panel = show_minutes(page, settle, meeting)
    assert "Déclarer le changement de dirigeants à la préfecture, avant le 17 septembre" in visible_text(panel)

    panel.buttons["pack"].click()
    settle()
    pack = dialog(PrefecturePackDialog)
    assert "Les statuts ne sont pas enregistrés" in visible_text(pack)
    assert_accessible(pack)
    pack.submit_button.click()
    settle()
    assert len(list(tmp_path.glob("Préfecture et banque 2027-CA-01/*.pdf"))) == 3

    panel.buttons["declared"].click()
    submit_fact_dialog(settle)
    settle()
    assert "Déclaré à la préfecture le 17 juin 2027" in visible_text(panel)

    panel.buttons["send"].click()
    assert routes == [SendMinutesRoute(meeting)]

    panel.buttons["extract"].click()
    settle()
    dialog(ExtractDialog).reject()


def test_a_correction_is_discarded_or_becomes_the_next_version(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle, asked: list[tuple[str, str]]
) -> None:
    name_signatories(app, meeting)
    app.minute_book.finish(meeting)
    view, panel = show_minutes(page, settle, meeting)

    # Start a correction, discard it, and start another; only discarding asks for confirmation.
    view.correct.click()
    settle()
    assert not view.text.isReadOnly()
    choose_in_menu(view.build_menu(), "Annuler la correction")
    settle()
    assert view.text.isReadOnly()
    view.correct.click()
    settle()
    assert len(asked) == 1

    name_officers(view, settle, "Inès Carlier", "Alix Renard")
    view.finish.click()
    settle()
    dialog(FinishDialog).submit()
    settle()
    assert panel.buttons["document 1"].text() == "Version 2 du 17 juin 2027"
    assert editor_text(view).count("Fait ") == 1
    assert app.minute_book.verify() is None


@pytest.mark.parametrize(
    ("kind", "other"), [(MinutesKind.MINUTES, "compte rendu"), (MinutesKind.SHORT, "procès-verbal")]
)
def test_the_hints_do_not_name_the_other_kind_of_minutes(
    page: MeetingsPage, context: UiContext, app: Application, meeting: int, kind: MinutesKind, other: str
) -> None:
    name_signatories(app, meeting)
    app.minute_book.finish(meeting)
    app.minute_book.correct(meeting)
    detail = replace(app.meetings.detail(meeting), minutes_kind=kind)
    minutes = app.minutes.page(meeting)

    finish_dialog = FinishDialog(context, page, detail, minutes, "Riom", ())
    hints = (visible_text(finish_dialog), _format_status(minutes, has_failed=False))
    finish_dialog.reject()

    assert "sera ajouté au registre" in hints[0]
    assert not any(other in hint for hint in hints)
