"""The four states of minutes on screen, and what is done once they are signed (pictures 31 and 31b)."""

# ruff: noqa: F811  (fixtures are taken by name from the module beside)
from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.routes import Route, StatutesRoute
from secretariat.features.committees.commands import EndMandate
from secretariat.features.meetings.commands import SaveMinutes
from secretariat.features.meetings.minute_book.rules import SealKind
from secretariat.features.meetings.routes import SendMinutesRoute
from secretariat.features.meetings.rules import MeetingState, MinutesState
from secretariat.features.meetings.ui import print_dialogs
from secretariat.features.meetings.ui.minutes.header import MinutesHeader
from secretariat.features.meetings.ui.minutes.signatories_followup_panel import SignedMinutesPanel
from secretariat.features.meetings.ui.minutes.signing import ApproveDialog, ErratumDialog, SignDialog
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.features.meetings.ui.print_dialogs import ExtractDialog, PrefecturePackDialog
from secretariat.ui.context import UiContext
from secretariat.ui.pdf_preview_and_printing import PrintPreview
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
    notice_texts,
    page,
    save_complete_minutes,
    settle,
)
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.minutes_editor_steps import submit_fact_dialog
from tests.helpers.ui.page_setup import meetings_page
from tests.helpers.ui.signing_steps import dialog, header_of, panel_of, visible_text


def shown(page: MeetingsPage, settle: Settle, meeting: int) -> tuple[MinutesHeader, SignedMinutesPanel]:
    page.resize(1366, 720)
    page.show_new(meeting)
    settle()
    page.go_to_step("minutes")
    settle()
    return header_of(page), panel_of(page)


def steps(header: MinutesHeader) -> list[str]:
    return header.rail.accessibleDescription().replace("\u00a0", " ").split("; ")


def test_minutes_are_signed_then_approved_then_sealed(
    page: MeetingsPage,
    app: Application,
    meeting: int,
    clock: FixedClock,
    settle: Settle,
    asked: list[tuple[str, str]],
    notice_texts: list[str],
    qtbot: QtBot,
) -> None:
    """MEETINGS-11."""
    save_complete_minutes(app, meeting)
    september, october = board(app, date(2027, 9, 14)), board(app, date(2027, 10, 12))
    clock.instant = at(18, 0).replace(month=9, day=22)
    header, panel = shown(page, settle, meeting)
    assert [step.partition(",")[0] for step in steps(header)] == ["Brouillon", "Signer", "Approuver", "Ajouter"]
    assert (header.sign.isVisible(), header.seal.isVisible(), panel.isVisible()) == (True, False, False)
    header.sign.click()
    settle()
    sign = dialog(SignDialog)
    assert ("Alix Renard" in visible_text(sign), sign.submit_button.text()) == (True, "Signer")
    assert_accessible(sign)
    assert_no_cut_text(sign)
    sign.on.setText("quand ?")
    sign.submit()
    assert sign.form.fields["on"].state == "error"
    sign.on.set_value(date(2027, 6, 24))
    sign.submit()
    sign.submit()
    settle()
    assert len(app.minute_book.approval(meeting).documents) == 1
    assert steps(header)[1:3] == ["Signé, faite, le 24 juin", "Approuver, étape en cours, le 14 sept."]
    assert (header.sign.isVisible(), header.seal.isVisible(), header.pdf.text()) == (False, False, "PDF signé")
    assert "l’approbation sera proposée à l’ordre du jour de la réunion du 14 sept." in visible_text(panel)
    assert_accessible(page.minutes)
    assert_no_cut_text(page.minutes, allow_elided=True)
    header.rail.setFocus()
    QTest.keyClick(header.rail, Qt.Key.Key_Return)
    settle()
    approve = dialog(ApproveDialog)
    assert [approve.meeting.itemData(at) for at in range(approve.meeting.count())] == [september, october, None]
    assert (approve.meeting.value(), approve.on.value()) == (september, date(2027, 9, 14))
    approve.submit()
    settle()
    assert "Approuvé par la réunion du 14 sept." in visible_text(panel)
    app.undo()
    settle()
    assert not header.seal.isVisible()
    app.redo()
    settle()
    header.seal.click()
    settle()
    ((title, text),) = asked
    assert (app.meetings.detail(meeting).title in title, "rectificatif" in text) == (True, True)
    assert "Procès-verbal ajouté au registre sous le n° 1" in notice_texts
    assert (steps(header)[-1], "N° 1 du registre" in visible_text(panel)) == ("Au registre, faite, n° 1", True)
    header.pdf.click()
    settle()
    preview = dialog(PrintPreview)
    qtbot.waitUntil(lambda: preview.preview.page_count > 0)
    preview.close()


def test_statutes_without_approval_show_no_such_step(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle
) -> None:
    set_rule(app, "minutes_approved", False)
    save_complete_minutes(app, meeting)
    app.minute_book.sign(meeting)
    header, panel = shown(page, settle, meeting)
    assert [step.partition(",")[0] for step in steps(header)] == ["Brouillon", "Signé", "Ajouter"]
    assert (header.seal.isVisible(), "Approbation" in visible_text(panel)) == (True, False)


def test_without_what_all_minutes_state_nothing_is_offered_but_to_complete_it(
    page: MeetingsPage, app: Application, settle: Settle, qtbot: QtBot
) -> None:
    meeting = board(app, date(2027, 5, 11))  # nobody is recorded as having chaired it
    app.meetings.save_minutes(SaveMinutes(meeting_id=meeting, body="Texte"))
    header, _panel = shown(page, settle, meeting)
    header.sign.click()
    settle()
    sign = dialog(SignDialog)
    assert not sign.submit_button.isVisible()
    assert_no_cut_text(sign)
    with qtbot.waitSignal(header.missing_requested):
        QTest.keyClick(sign.complete, Qt.Key.Key_Return)
    assert app.meetings.detail(meeting).minutes_state is MinutesState.DRAFT


def test_whether_the_meeting_took_place_is_asked_on_the_spot(
    page: MeetingsPage, app: Application, settle: Settle
) -> None:
    """MEETINGS-12."""
    past = board(app, date(2027, 5, 11))
    save_complete_minutes(app, past, "Texte")
    header, _panel = shown(page, settle, past)
    header.sign.click()
    settle()
    sign = dialog(SignDialog)
    assert "Cette réunion a-t-elle bien eu lieu" in visible_text(sign)
    sign.submit()
    assert sign.form.fields["is_held"].state == "error"
    sign.held.click()
    sign.submit()
    settle()
    detail = app.meetings.detail(past)
    assert (detail.state, detail.minutes_state) == (MeetingState.CLOSED, MinutesState.SIGNED)


def test_a_changed_article_leads_to_its_rule_and_the_new_statutes_join_the_pack(
    context: UiContext, app: Application, clock: FixedClock, settle: Settle, tmp_path: Path
) -> None:
    gone: list[Route] = []
    context.go_to = gone.append
    app.minute_book.sign(assembly := held(app, clock))
    app.minute_book.print_minutes(assembly, statutes := tmp_path / "statuts.pdf")
    context.ask_open = lambda *_args: statutes
    for widget in meetings_page(context, settle):
        _header, panel = shown(widget, settle, assembly)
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
    assert gone == [StatutesRoute("12", assembly)]


def test_signed_minutes_lead_to_all_that_follows_them(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    gone: list[Route] = []
    page.context.go_to = gone.append
    monkeypatch.setattr(print_dialogs, "ask_folder", lambda *_args: tmp_path)
    ending_mandate = app.committees.mandates(app.meetings.detail(meeting).body_id)[-1]
    app.committees.end_mandate(EndMandate(mandate_id=ending_mandate.id, ended_on=date(2027, 6, 17)))
    save_complete_minutes(app, meeting)
    app.minute_book.sign(meeting)
    _header, panel = shown(page, settle, meeting)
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
    assert gone == [SendMinutesRoute(meeting)]
    panel.buttons["extract"].click()
    settle()
    dialog(ExtractDialog).reject()
    panel.erratum.click()
    erratum = dialog(ErratumDialog)
    assert_accessible(erratum)
    assert_no_cut_text(erratum)
    erratum.submit()
    assert erratum.form.fields["text"].state == "error"
    erratum.text.setPlainText("À la deuxième résolution, lire « 15 voix ».")
    erratum.submit()
    settle()
    dialog(PrintPreview).close()
    assert [document.kind for document in app.minute_book.approval(meeting).documents] == [
        SealKind.MINUTES,
        SealKind.ERRATUM,
    ]
    assert panel.buttons["erratum 1"].text() == "Rectificatif du 17 juin 2027"
