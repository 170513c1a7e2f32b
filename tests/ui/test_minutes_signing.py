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
from secretariat.base.clock import FixedClock
from secretariat.bodies.commands import EndMandate
from secretariat.directory.places import Place, SendingMinutes, YourStatutes
from secretariat.meetings.commands import SaveMinutes
from secretariat.meetings.register.rules import SealKind
from secretariat.meetings.rules import MeetingState, MinutesState
from secretariat.ui.context import UiContext
from secretariat.ui.meetings import minutes_pack
from secretariat.ui.meetings.meeting_papers import ExtractDialog
from secretariat.ui.meetings.minutes_dialogs import ApproveDialog, ErratumDialog, SignDialog
from secretariat.ui.meetings.minutes_pack import PackDialog
from secretariat.ui.meetings.minutes_signed import SignedPanel
from secretariat.ui.meetings.minutes_standing import MinutesHeader
from secretariat.ui.meetings.page import MeetingsPage
from secretariat.ui.printing import PrintPreview
from tests.services.board_sample import at
from tests.services.test_after_the_assembly import held
from tests.services.test_decisions import board
from tests.services.voting_sample import set_rule
from tests.ui.held_board import Settle, app, asked, clock, context, meeting, page, said, settle, write_up  # noqa: F401
from tests.ui.looking import assert_accessible, assert_no_cut_text
from tests.ui.page_parts import meetings_page
from tests.ui.signing import dialog, header_of, panel_of, words


def shown(page: MeetingsPage, settle: Settle, meeting: int) -> tuple[MinutesHeader, SignedPanel]:
    page.resize(1366, 720)
    page.show_new(meeting)
    settle()
    page.go("minutes")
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
    said: list[str],
    qtbot: QtBot,
) -> None:
    """MEETINGS-11."""
    write_up(app, meeting)
    september, october = board(app, date(2027, 9, 14)), board(app, date(2027, 10, 12))
    clock.instant = at(18, 0).replace(month=9, day=22)
    header, panel = shown(page, settle, meeting)
    assert [each.partition(",")[0] for each in steps(header)] == ["Brouillon", "Signer", "Approuver", "Sceller"]
    assert (header.sign.isVisible(), header.seal.isVisible(), panel.isVisible()) == (True, False, False)
    header.sign.click()
    settle()
    sign = dialog(SignDialog)
    assert ("Alix Renard" in words(sign), sign.verb.text()) == (True, "Signer")
    assert_accessible(sign)
    assert_no_cut_text(sign)
    sign.on.setText("quand ?")
    sign.submit()
    assert sign.form.fields["on"].state == "error"
    sign.on.set_value(date(2027, 6, 24))
    sign.submit()
    sign.submit()
    settle()
    assert len(app.register.approval(meeting).papers) == 1
    assert steps(header)[1:3] == ["Signé, faite, le 24 juin", "Approuver, étape en cours, le 14 sept."]
    assert (header.sign.isVisible(), header.seal.isVisible(), header.pdf.text()) == (False, False, "PDF signé")
    assert "proposée à l’ordre du jour de la réunion du 14 sept." in words(panel)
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
    assert "Approuvé par la réunion du 14 sept." in words(panel)
    app.undo()
    settle()
    assert not header.seal.isVisible()
    app.redo()
    settle()
    header.seal.click()
    settle()
    ((title, text),) = asked
    assert (app.meetings.sheet(meeting).title in title, "rectificatif" in text) == (True, True)
    assert "Procès-verbal scellé sous le n°\u00a01 du registre" in said
    assert (steps(header)[-1], "N° 1 du registre" in words(panel)) == ("Scellé, faite, n° 1", True)
    header.pdf.click()
    settle()
    preview = dialog(PrintPreview)
    qtbot.waitUntil(lambda: preview.preview.page_count > 0)
    preview.close()


def test_statutes_without_approval_show_no_such_step(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle
) -> None:
    set_rule(app, "minutes_approved", False)
    write_up(app, meeting)
    app.register.sign(meeting)
    header, panel = shown(page, settle, meeting)
    assert [each.partition(",")[0] for each in steps(header)] == ["Brouillon", "Signé", "Sceller"]
    assert (header.seal.isVisible(), "Approbation" in words(panel)) == (True, False)


def test_without_what_all_minutes_state_nothing_is_offered_but_to_complete_it(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle, qtbot: QtBot
) -> None:
    app.meetings.save_minutes(SaveMinutes(meeting_id=meeting, body="Texte"))
    header, _panel = shown(page, settle, meeting)
    header.sign.click()
    settle()
    sign = dialog(SignDialog)
    assert not sign.verb.isVisible()
    assert_no_cut_text(sign)
    with qtbot.waitSignal(header.missing_asked):
        QTest.keyClick(sign.complete, Qt.Key.Key_Return)
    assert app.meetings.sheet(meeting).minutes_state is MinutesState.DRAFT


def test_whether_the_meeting_took_place_is_asked_on_the_spot(
    page: MeetingsPage, app: Application, settle: Settle
) -> None:
    """MEETINGS-12."""
    past = board(app, date(2027, 5, 11))
    write_up(app, past, "Texte")
    header, _panel = shown(page, settle, past)
    header.sign.click()
    settle()
    sign = dialog(SignDialog)
    assert "Cette réunion a bien eu lieu" in words(sign)
    sign.submit()
    assert sign.form.fields["is_held"].state == "error"
    sign.held.click()
    sign.submit()
    settle()
    sheet = app.meetings.sheet(past)
    assert (sheet.state, sheet.minutes_state) == (MeetingState.CLOSED, MinutesState.SIGNED)


def test_a_changed_article_leads_to_its_rule_and_the_new_statutes_join_the_pack(
    context: UiContext, app: Application, clock: FixedClock, settle: Settle, tmp_path: Path
) -> None:
    gone: list[Place] = []
    context.go_to = gone.append
    app.register.sign(assembly := held(app, clock))
    app.register.print_minutes(assembly, statutes := tmp_path / "statuts.pdf")
    context.ask_open = lambda *_asked: statutes
    for made in meetings_page(context, settle):
        _header, panel = shown(made, settle, assembly)
        assert "L’article 12 a changé mettre à jour la règle ?" in words(panel)
        panel.buttons["article 12"].click()
        panel.buttons["pack"].click()
        settle()
        dialog(PackDialog).attach.click()
        settle()
        assert "Statuts.pdf" in words(dialog(PackDialog))
        dialog(PackDialog).reject()
    assert gone == [YourStatutes("12", assembly)]


def test_signed_minutes_lead_to_all_that_follows_them(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    gone: list[Place] = []
    page.context.go_to = gone.append
    monkeypatch.setattr(minutes_pack, "ask_folder", lambda *_asked: tmp_path)
    leaving = app.bodies.mandates(app.meetings.sheet(meeting).body_id)[-1]
    app.bodies.end_mandate(EndMandate(mandate_id=leaving.id, ended_on=date(2027, 6, 17)))
    write_up(app, meeting)
    app.register.sign(meeting)
    _header, panel = shown(page, settle, meeting)
    assert "Déclarer le changement de dirigeants à la préfecture, avant le 17 septembre" in words(panel)
    panel.buttons["pack"].click()
    settle()
    pack = dialog(PackDialog)
    assert "Les statuts ne sont pas dans le fichier" in words(pack)
    assert_accessible(pack)
    pack.verb.click()
    settle()
    assert len(list(tmp_path.glob("Préfecture et banque 2027-CA-01/*.pdf"))) == 3
    panel.buttons["declared"].click()
    settle()
    assert "Déclaré à la préfecture le 17 juin 2027" in words(panel)
    panel.buttons["send"].click()
    assert gone == [SendingMinutes(meeting)]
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
    assert [each.kind for each in app.register.approval(meeting).papers] == [SealKind.MINUTES, SealKind.ERRATUM]
    assert panel.buttons["erratum 1"].text() == "Rectificatif du 17 juin 2027"
