"""Test the minutes editor: typing between the generated facts, correcting them, and completing what is missing."""

# ruff: noqa: F811  (fixtures are taken by name from the module beside)
from __future__ import annotations

import io
import re
from datetime import date, time
from pathlib import Path

import docx
import pytest
from pypdf import PdfReader
from PySide6.QtCore import QMimeData
from PySide6.QtGui import QInputMethodEvent
from PySide6.QtWidgets import QApplication

from secretariat.application import Application
from secretariat.core.errors import InfrastructureError
from secretariat.core.i18n import N_
from secretariat.db.store import Store
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.minutes.commands import CorrectMovement
from secretariat.features.meetings.minutes.rules.completeness_checks import MinutesFixTarget
from secretariat.features.meetings.minutes.rules.fact_placeholders import strip_fact_references
from secretariat.features.meetings.minutes.rules.paragraphs import split_paragraphs
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.routes import SendMinutesRoute
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.standard_resolutions import get_standard_resolution_text
from secretariat.features.meetings.rules.states import MeetingState, MinutesState
from secretariat.features.meetings.ui.minutes.editor_screen import MinutesView
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.suggestion_list import MinutesSuggestionList
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from tests.helpers.meetings import generate_minutes, read_rendered_minutes
from tests.helpers.services.decisions import board
from tests.helpers.services.minutes_generation import flat
from tests.helpers.ui.closed_board_meeting import (  # noqa: F401
    CONVENED,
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
from tests.helpers.ui.minutes_editor_steps import (
    click_below,
    editor_text,
    name_officers,
    scroll_to_text,
    submit_fact_dialog,
    write_below,
)
from tests.helpers.ui.signing_steps import dialog, sign_minutes, visible_text
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.workstations import other_workstation

HUGO = "Hugo Delmas quitte"


@pytest.fixture
def view(page: MeetingsPage, settle: Settle) -> MinutesView:
    page.go_to_step("minutes")
    page.activateWindow()
    settle()
    return page.minutes


def typed_paragraphs(app: Application, meeting: int) -> list[str]:
    return [
        flat(paragraph) for paragraph in split_paragraphs(strip_fact_references(app.meetings.minutes(meeting).body))
    ]


def test_minutes_open_already_generated_and_typed_text_is_saved_after_a_pause(
    view: MinutesView, page: MeetingsPage, app: Application, meeting: int, user: SimulatedUser
) -> None:
    assert "La séance est présidée par Mme Alix Renard." in editor_text(view)
    assert page.list.isHidden()
    assert app.meetings.detail(meeting).minutes_state is MinutesState.NONE
    assert_accessible(view)
    assert_no_cut_text(view, allow_elided=True)

    write_below(view, user, HUGO, "Il s’excuse.")
    assert "au vote. Il s’excuse. [15 h 30] **Deuxième" in flat(read_rendered_minutes(app, meeting))
    assert view.outline.save_status.whole_text().startswith("Enregistré à ")

    # A list item and bold text are saved too, when Escape leaves the editor.
    user.press("Return")
    user.type("- un")
    user.press("Return", "Ctrl+G")
    user.type("deux")
    user.press("Esc")
    assert typed_paragraphs(app, meeting) == ["Il s’excuse.", "- un", "- **deux**"]
    assert page.list.isVisible()


def test_pasted_text_is_saved_reopened_and_exported_as_written(
    view: MinutesView,
    app: Application,
    meeting: int,
    user: SimulatedUser,
    settle: Settle,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    pasted = QMimeData()
    target = tmp_path / "pv.docx"
    pasted.setHtml(
        '<p>Une <i>nouvelle </i>aide : <a href="https://ville.example/a">voir</a></p>'
        "<ul><li>Formation<ul><li>payée</li></ul></li></ul>"
    )

    click_below(view, user, HUGO)
    view.text.insertFromMimeData(pasted)
    user.wait(600)
    assert "Une *nouvelle* aide : [voir](https://ville.example/a)\n\n- Formation\n  - payée\n\n" in (
        app.meetings.minutes(meeting).body
    )

    theme.current().changed.emit()  # lays the stored text out again
    user.press("Return")
    user.type("en mai")

    monkeypatch.setattr(view.workflow._context, "ask_save", lambda *_arguments: target)
    view.top.word.click()
    settle()
    assert "- Formation\n  - payée\n  - en mai\n\n" in app.meetings.minutes(meeting).body
    texts = [paragraph.text for paragraph in docx.Document(str(target)).paragraphs]
    assert {"Brouillon", "Une nouvelle aide : voir (https://ville.example/a)", "en mai"} <= set(texts)


def test_a_generated_sentence_is_reworded_by_typing_and_restored(
    view: MinutesView, app: Application, meeting: int, user: SimulatedUser
) -> None:
    scroll_to_text(view, HUGO)
    accent = QInputMethodEvent()
    accent.setCommitString("ê")
    user.press("End", "Delete", "Backspace")
    user.type(", g")
    QApplication.sendEvent(view.text, accent)
    user.type("né le 1/2.")
    user.wait(600)
    assert "pris part au vote, gêné le 1/2. [15 h 30]" in flat(read_rendered_minutes(app, meeting))

    user.click(view.actions_.suggestions.restore)
    user.wait(600)
    assert read_rendered_minutes(app, meeting) == generate_minutes(app, meeting)

    # A sentence can also be deleted.
    scroll_to_text(view, HUGO)
    user.press("Home", "Backspace", "Shift+End", "Delete", "Delete", "Backspace")
    user.wait(600)
    assert "Delmas quitte" not in flat(read_rendered_minutes(app, meeting))

    # Undo restores it, and so it does after deleting everything.
    user.press("Ctrl+Z", "Ctrl+A", "Delete", "Ctrl+Z")
    user.wait(600)
    assert read_rendered_minutes(app, meeting) == generate_minutes(app, meeting)


def test_reworded_fact_is_flagged_when_it_changes_and_stays_in_the_minutes_once_confirmed(
    view: MinutesView, page: MeetingsPage, app: Application, meeting: int, user: SimulatedUser, settle: Settle
) -> None:
    name_officers(view, settle, "Alix Renard", "Inès Carlier")
    write_below(view, user, HUGO, CONVENED)
    scroll_to_text(view, "par 15 voix pour")
    user.press("End")
    user.type(" Bravo.")
    scroll_to_text(view, HUGO)
    user.press("End")
    user.type(" Merci.")
    user.wait(600)

    # Correcting the time of a reworded departure flags it.
    view.actions_.correct_current_fact()
    submit_fact_dialog(settle, at=time(15, 25))
    (flagged,) = [check for check in app.minutes.checks(meeting) if check.goal is MinutesFixTarget.REWORDING]
    assert "15 h 25" in flat(flagged.hint)

    # Confirming the wording clears the flag.
    view.guide.go_to_item(view.guide.missing.index(flagged))
    user.press("Space")
    settle()
    assert flagged not in app.minutes.checks(meeting)

    # The finished minutes and their extract keep the rewordings.
    sign_minutes(page, settle)
    assert "pris part au vote. Merci." in app.meetings.minutes(meeting).body
    extract = io.BytesIO()
    app.minute_book.print_extract(meeting, [2], extract)
    text = flat(" ".join(page.extract_text() for page in PdfReader(extract).pages))
    assert "Bravo." in text
    assert "Le quorum est atteint : 17" in text


def test_a_result_cannot_be_changed_in_the_text_alone(
    view: MinutesView, app: Application, meeting: int, user: SimulatedUser
) -> None:
    before = editor_text(view)
    view.text.setFocus()
    view.text.scroll_to(view.text.document().find("15 voix pour"))
    user.type("12")
    assert editor_text(view) == before
    assert [offer.text for offer in view.actions_.suggestions.list.suggestions] == ["Corriger ce résultat"]

    # Text that gets in otherwise blocks the minutes, until the fix restores the result.
    view.text.insertPlainText("12 voix pour")
    user.wait(600)
    (check,) = [check for check in app.minutes.checks(meeting) if check.goal is MinutesFixTarget.ALTERED_RESULT]
    assert check.is_required

    view.guide.open_fix(check)
    user.wait(600)
    assert editor_text(view) == before


def test_a_completed_name_replaces_its_typed_first_name(
    view: MinutesView, app: Application, meeting: int, user: SimulatedUser
) -> None:
    write_below(view, user, HUGO, "Selon Hugo Delm")
    user.press("Return")
    user.wait(600)
    assert re.fullmatch(r"Selon \*\*\S+\sDelmas\*\*.*", typed_paragraphs(app, meeting)[0])


def test_a_draft_is_sent_for_review_with_its_pdf(
    view: MinutesView, app: Application, meeting: int, user: SimulatedUser
) -> None:
    routes: list[object] = []
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(view.workflow._context, "go_to", routes.append)
        user.click(view.top.review)
    assert routes == [SendMinutesRoute(meeting, is_draft=True)]
    letters = app.minute_book.build_review_letters(meeting)
    assert [file.content[:4] for file in letters.documents.values()] == [b"%PDF"]
    assert letters.build_letter(letters.addressees[0], by_email=True).subject.startswith("Procès-verbal à relire")


def test_three_letters_suggest_a_speaker_and_say_whether_they_were_present(
    view: MinutesView, app: Application, meeting: int, user: SimulatedUser
) -> None:
    suggestions = view.actions_.suggestions.list
    click_below(view, user, HUGO)
    user.type("del")
    assert [(suggestion.text, suggestion.detail) for suggestion in suggestions.suggestions] == [
        ("Hugo Delmas", "n’était pas en séance à cette heure")
    ]

    # Escape closes the suggestions, not the editor.
    user.press("Esc")
    assert view.isVisible()

    user.type(" gue")
    assert suggestions.suggestions[0].detail == "en salle"
    user.press("Return")
    user.type(" et tan")
    user.press("Return")
    user.type(", puis tan")
    user.press("Return")
    user.wait(600)
    assert typed_paragraphs(app, meeting) == [
        "del **Mme Guérin** et **Zoé Tanguy** (expert-comptable), puis **Zoé Tanguy**"
    ]


def test_a_word_typed_right_after_a_speaker_gets_its_space(
    view: MinutesView, app: Application, meeting: int, user: SimulatedUser
) -> None:
    click_below(view, user, HUGO)
    user.type("gue")
    user.press("Return")
    user.type("approuve.")
    user.wait(600)
    assert typed_paragraphs(app, meeting) == ["**Mme Guérin** approuve."]


def test_slash_adds_a_fact_at_the_cursor_with_the_time_of_the_previous_fact(
    view: MinutesView,
    app: Application,
    meeting: int,
    user: SimulatedUser,
    settle: Settle,
    context: UiContext,
    tmp_path: Path,
) -> None:
    write_below(view, user, HUGO, "Avant.")
    user.press("Return")
    user.type("Après, et/ou 1/2.")
    scroll_to_text(view, "Avant.")

    # « /s » adds a pause.
    user.type(" /s")
    pause_dialog = dialog(FactDialog)
    assert pause_dialog.form.value("from_at") == time(15, 20)
    assert_accessible(pause_dialog)
    assert_no_cut_text(pause_dialog)

    # A pause cannot cover the vote held at 15 h 30.
    refused = submit_fact_dialog(settle, to_at=time(15, 40))
    assert "15 h 30" in flat(visible_text(refused.error_strip))
    submit_fact_dialog(settle, to_at=time(15, 25))

    # « /a » adds an annex, « /t » a standard sentence and « /o » a guest.
    file = tmp_path / "Plan_de_salle.pdf"
    file.write_bytes(b"%PDF")
    context.ask_open = lambda *_given: file
    scroll_to_text(view, "Après")
    user.type(" /a")
    scroll_to_text(view, "Après")
    user.type(" /t")
    user.press("Down", "Return")
    user.type(" /o")
    submit_fact_dialog(settle, name="Yann Morvan")

    text = flat(read_rendered_minutes(app, meeting))
    assert (
        "Avant. [15 h 20] La séance, suspendue à 15 h 20, reprend à 15 h 25. Après, et/ou 1/2. Aucune question n’est"
        " posée. Annexe 1 : Plan de salle. [15 h 30]" in text
    )
    assert "Yann Morvan" in editor_text(view)
    assert view.outline.sections[-1].title == "Annexes"


def test_facts_are_corrected_from_the_editor_and_later_votes_follow(
    view: MinutesView, app: Application, meeting: int, user: SimulatedUser, settle: Settle
) -> None:
    write_below(view, user, HUGO, "On discute.")
    scroll_to_text(view, HUGO)
    bar = view.actions_.suggestions
    assert bar.correct.text() == "Modifier"

    # A departure moved after a vote changes the votes present for it.
    user.click(bar.correct)
    submit_fact_dialog(settle, at=time(15, 35))
    text = editor_text(view)
    assert text.index("On discute.") < text.index("Deuxième résolution") < text.index("quitte la séance à 15 h 35")
    second = app.voting.resolutions(meeting)[1]
    assert "17 voix peuvent s’exprimer" in flat(" ".join(view.text.page.entries[f"vote {second.id}"].blocks))

    # A resolution is amended.
    scroll_to_text(view, "Deuxième résolution")
    view.actions_.correct_current_fact()
    user.press("Down", "Return")
    submit_fact_dialog(settle, text="Budget : adopté sous réserve.", amended_by="guérin")
    assert "Texte présenté : Budget : adopté. Texte modifié en séance, proposé par Mme Guérin :" in editor_text(view)

    # « /v » adds a vote.
    click_below(view, user, "Deuxième résolution")
    user.type("/v")
    submit_fact_dialog(settle, title="Motion", text="Le conseil remercie.", for_0=15, against_0=2)
    assert "Le conseil remercie. Résolution adoptée par 15 voix pour et 2 contre." in editor_text(view)


def test_correction_of_a_fact_changed_meanwhile_is_refused(
    view: MinutesView, app: Application, meeting: int, user: SimulatedUser, settle: Settle
) -> None:
    scroll_to_text(view, HUGO)
    view.actions_.correct_current_fact()
    departure = [row for row in app.live_meeting.detail(meeting).movements if row.name == "Hugo Delmas"][-1]
    other = CorrectMovement(
        meeting_id=meeting,
        party_id=departure.party_id,
        kind=departure.kind,
        at=departure.at.replace(second=30),
        movement_id=departure.id,
    )
    app.minutes.correct_movement(other)
    settle()

    refused = submit_fact_dialog(settle, at=time(15, 35))
    assert visible_text(refused.error_strip)
    refused.reject()
    assert [row.at for row in app.live_meeting.detail(meeting).movements if row.id == departure.id] == [other.at]


def test_f4_leads_to_each_missing_thing_and_alt_left_back_to_the_line(
    view: MinutesView, app: Application, meeting: int, user: SimulatedUser, settle: Settle
) -> None:
    with app.store.write("No text") as unit:
        unit.get(Resolution, app.voting.resolutions(meeting)[2].id).text = ""
    settle()
    assert view.missing.title.text() == "4 éléments manquants"
    assert view.outline.numbers["opening"] == (1, 2, 3)

    # The convocation.
    write_below(view, user, HUGO, "Je m’arrête")
    user.press("F4", "Space")
    assert "Choisissez" in submit_fact_dialog(settle, sent_on=date(2027, 6, 1)).form.fields["way"].message
    submit_fact_dialog(settle, way="email")
    assert "Convocation de la présidente envoyée le 1er juin 2027 par e-mail." in editor_text(view)

    # The agenda.
    user.press("F4")
    user.type("Ordre du jour : le budget.")
    user.wait(600)

    # The secretary.
    user.press("F4", "Space")
    assert "prénom" in submit_fact_dialog(settle, secretary="personne").form.fields["secretary"].message
    submit_fact_dialog(settle, secretary="carlier")

    # The text of the resolution.
    scroll_to_text(view, "Je m’arrête")
    user.press("F4", "Space")
    submit_fact_dialog(settle, text="Le conseil adopte.")
    assert view.missing.title.text() == "Il ne manque rien"
    assert app.minutes.missing_content(meeting) == ()

    # Alt+Left returns to the line that was being typed.
    view.window().activateWindow()
    user.press("Alt+Left")
    user.type(" ici.")
    assert "Je m’arrête ici." in editor_text(view)
    assert "Mme Inès Carlier assure le secrétariat" in editor_text(view)


def test_minutes_of_a_meeting_not_run_live_start_from_the_agenda_and_guide_their_completion(
    page: MeetingsPage, app: Application, user: SimulatedUser, settle: Settle
) -> None:
    past = board(app, date(2027, 5, 11))
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=past, title="Budget", subject=AgendaSubject.BUDGET))
    app.voting.create_resolutions_from_agenda(past)
    app.meetings.end_meeting(past, MeetingState.CLOSED)
    app.short_minutes.choose_formal(past)
    settle()

    page.show_record(past)
    settle()
    page.go_to_step("minutes")
    page.activateWindow()
    settle()
    view = page.minutes
    guide = page.minutes.guide
    assert "Le procès-verbal n’est pas commencé." in visible_text(view)

    user.click(view.begin)
    assert [section.title for section in view.outline.sections] == [
        "Ouverture, présences",
        "Budget",
    ]

    guide.go_to_item(next(index for index, gap in enumerate(guide.missing) if gap.suggestion))
    assert view.missing.first_button is not None
    assert view.missing.first_button.text() == "Utiliser ce texte"
    user.press("Space")
    assert app.voting.resolutions(past)[0].text == get_standard_resolution_text(
        AgendaSubject.BUDGET, app.meetings.detail(past).kind
    )

    guide.go_to_item(next(index for index, gap in enumerate(guide.missing) if gap.reason[0] == "the list of attendees"))
    user.press("Space")
    assert page.attendance.isVisible()
    assert guide.bar is not None
    assert guide.back.isVisible()


def test_a_colleagues_change_keeps_the_typed_text_until_the_user_chooses(
    view: MinutesView, app: Application, meeting: int, user: SimulatedUser, settle: Settle
) -> None:

    def colleague_writes(old: str, new: str) -> None:
        with other_workstation(app) as other:
            body = other.meetings.minutes(meeting).body
            other.minutes.save_text(meeting, body, body.replace(old, new))

    write_below(view, user, HUGO, "Un")
    for button, stays in ((view.conflict_strip.keep_mine, "Un ici"), (view.conflict_strip.take_theirs, "Un là ici")):
        colleague_writes("\nUn", "\nUn là")
        user.type(" ici")
        user.wait(600)
        assert typed_paragraphs(app, meeting)[0].startswith("Un là")
        assert "Un ici" in editor_text(view)
        assert_no_cut_text(view.conflict_strip)

        user.click(button)
        settle()
        assert typed_paragraphs(app, meeting) == [stays]
        assert view.conflict_strip.isHidden()
        assert stays in editor_text(view)

    # The text that the user gave up is on the clipboard.
    assert "Un ici ici" in QApplication.clipboard().text()


def test_text_is_kept_as_a_local_draft_while_saving_fails(
    view: MinutesView, app: Application, meeting: int, user: SimulatedUser, context: UiContext
) -> None:
    def fail_to_write(*_given: object, **_values: object) -> None:
        raise InfrastructureError(N_("Close"))

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Store, "write", fail_to_write)
        write_below(view, user, HUGO, "Un")
    assert "Un" in (context.drafts.get(f"minutes:{meeting}") or {})["body"]
    assert view.outline.save_status.whole_text() == "Enregistré seulement sur cet ordinateur"

    user.type(" mot")
    user.wait(600)
    assert typed_paragraphs(app, meeting) == ["Un mot"]
    assert context.drafts.names() == ()


def test_draft_without_fact_references_keeps_its_exact_text_and_can_be_linked_to_the_meeting(
    page: MeetingsPage, app: Application, meeting: int, user: SimulatedUser, settle: Settle
) -> None:
    save_complete_minutes(app, meeting)
    old = generate_minutes(app, meeting).replace("## Décisions", "Un  *mot*\nde plus.\n\n* a\n* b\n\n## Décisions")
    app.minutes.save_text(meeting, app.meetings.minutes(meeting).body, old)

    page.go_to_step("minutes")
    settle()
    view = page.minutes
    scroll_to_text(view, HUGO)
    user.type(" Bon.")
    user.wait(600)
    assert app.meetings.minutes(meeting).body.replace(" Bon.", "") == old

    user.click(view.follow_button)
    assert typed_paragraphs(app, meeting)[1:] == ["Un *mot* de plus.", "* a * b"]
    assert view.detached_strip.isHidden()


def test_finished_minutes_are_read_only_plain_text_and_editable_again_in_a_correction(
    view: MinutesView, page: MeetingsPage, app: Application, meeting: int, user: SimulatedUser, settle: Settle
) -> None:
    name_officers(view, settle, "Alix Renard", "Inès Carlier")
    write_below(view, user, HUGO, f"{CONVENED} Un")
    before = editor_text(view)

    sign_minutes(page, settle)
    assert "{{" not in app.meetings.minutes(meeting).body
    assert view.text.isReadOnly()
    assert not view.missing.isVisible()
    assert re.fullmatch(rf"{re.escape(before)} Fait à Clermont-Ferrand, le \d+ juin 2027\.", editor_text(view))

    app.minute_book.correct(meeting)
    settle()
    scroll_to_text(view, "au vote.")
    user.press("Right", "End")
    user.type(" mot")
    user.wait(600)
    assert typed_paragraphs(app, meeting) == [f"{CONVENED} Un mot"]

    app.undo()
    settle()
    assert "Un mot" not in editor_text(view)


def test_narrow_window_opens_the_outline_and_missing_items_on_demand(
    view: MinutesView, page: MeetingsPage, user: SimulatedUser, settle: Settle
) -> None:
    page.resize(911, 440)
    settle()
    assert not view.outline.isVisible()
    assert not view.missing.isVisible()
    assert page.width() == 911
    assert view.side_button.text() == "3 éléments manquants"

    user.click(view.outline_button)
    user.press("End", "Return")
    assert view.text.hasFocus()
    assert not view.outline.isVisible()
    assert view.text.textCursor().block().text().startswith("La séance est levée")

    user.press("F4")
    assert view.missing.isVisible()
    assert_no_cut_text(view, allow_elided=True)

    user.press("Esc")
    assert view.isVisible()
    assert not view.missing.isVisible()


def test_slash_typed_on_a_fact_offers_what_can_be_added(view: MinutesView, user: SimulatedUser) -> None:
    scroll_to_text(view, "Deuxième résolution")
    user.type("/")
    assert view.text.findChild(MinutesSuggestionList).isVisible()
    user.press("Esc")
    user.wait(600)
