"""« Effectifs » on a real file: answers typed in a row or imported, and the calls corrected in one step."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import TypeVar

import pytest

from secretariat.application import Application
from secretariat.base.settings import Settings
from secretariat.directory.places import AskingHeadcounts, Dues, Headcounts, Scales, TellingCorrections
from secretariat.dues.commands import NoteHeadcounts, SaveScale
from secretariat.dues.rules.headcounts import Outcome
from secretariat.ui.dues.headcounts import HeadcountsView
from secretariat.ui.home.page import Gathering
from secretariat.ui.main_window import MainWindow
from secretariat.ui.members.setting import dues_sentence, read_editor
from tests.documents.papers import flat
from tests.services.dues_sample import COMPANIES, add_member, brackets, terms
from tests.ui.hands import Hands
from tests.ui.looking import assert_accessible, assert_no_cut_text
from tests.ui.test_dues_page import Screen, app, members, screen  # noqa: F401

# ruff: noqa: F811
T = TypeVar("T")


@pytest.fixture
def view(screen: Screen, hands: Hands) -> HeadcountsView:
    """Atelier Brume had 12 employees, Caillou 9, Nacelle 51."""
    assert flat(screen.page.campaign.card.headcounts.text()) == "Effectifs · 3 sans réponse"
    screen.page.activateWindow()
    hands.click(screen.page.campaign.card.headcounts)
    screen.page.go_to(screen.went.pop())
    hands.wait()
    return screen.page.headcounts


def answer(hands: Hands, name: str, count: str) -> None:
    hands.type(name)
    hands.press("Return")
    hands.type(count)


def away(read: Callable[[], T]) -> T:
    """Nothing is read in the thread of the window."""
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(read).result()


def declared(view: HeadcountsView) -> dict[str, int | None]:
    return {row.name: row.declared for row in view.list.model.rows}


def test_answers_are_typed_in_a_row_and_what_is_understood_is_said(view: HeadcountsView, hands: Hands) -> None:
    assert flat(view.detail.whole_text()) == "Les réponses arrivent avec les règlements : tapez le premier nom"
    assert (view.panel.correct.text(), view.panel.correct.isEnabled()) == ("Aucun appel à corriger", False)
    answer(hands, "caill", "19")
    said = [field.message for field in view.entry.form.fields.values()]
    assert said == ["9 salariés jusqu’ici", "Tranche 10–25"]
    assert flat(view.entry.said.text()) == "300,00 € de plus : 600,00 €"
    with hands.slow_computer():
        hands.press("Return", "Return")
        answer(hands, "brume", "14")
        assert view.entry.said.text() == "Même cotisation"
        hands.press("Return")
    hands.wait()
    assert declared(view) == {"Caillou & Fils": 19, "Atelier Brume": 14, "Nacelle": None}
    assert flat(view.detail.whole_text()) == "Appel du 4 janvier : 2 réponses sur 3"
    assert_accessible(view)
    assert_no_cut_text(view)


def test_a_surprising_headcount_is_taken_at_the_second_entree(view: HeadcountsView, hands: Hands) -> None:
    answer(hands, "brume", "118")
    hands.press("Return")
    assert flat(view.entry.form.fields["count"].message) == "12 salariés jusqu’ici : 118, c’est bien cela ?"
    assert declared(view)["Atelier Brume"] is None
    hands.press("Return")
    assert declared(view)["Atelier Brume"] == 118


def test_what_is_no_number_stays_in_its_field(view: HeadcountsView, hands: Hands) -> None:
    answer(hands, "brume", "12,5")
    hands.press("Return")
    assert (view.entry.form.wrong_keys(), view.entry.count.text()) == (("count",), "12,5")


def test_a_double_click_corrects_the_calls_once_and_opens_their_letter(
    view: HeadcountsView, screen: Screen, hands: Hands, app: Application, members: dict[str, int]
) -> None:
    app.dues.note_headcounts(NoteHeadcounts(counts={members["Brume"]: 30, members["Caillou"]: 10}))
    hands.wait()
    panel = view.panel
    assert [flat(each.text()) for each in (panel.figure, panel.before, panel.after, panel.correct)] == [
        "+600,00 €",
        "2 100,00 €",
        "2 700,00 €",
        "Corriger les 2 appels",
    ]
    hands.double_click(panel.correct)
    assert flat(app.history(limit=1)[0].label) == "2 appels corrigés, +600,00 €"
    hands.click(view.ask)
    screen.page.step_back()
    assert (screen.went, screen.notices) == ([TellingCorrections(), AskingHeadcounts(), Dues()], [])


def test_imported_names_that_are_of_nobody_come_first_until_they_are_recognised(
    view: HeadcountsView, screen: Screen, hands: Hands, tmp_path: Path
) -> None:
    (file := tmp_path / "a.csv").write_text("Nom;Effectif\nNacelle;60\nÉts Pierre;11\nAutre;2\n", encoding="utf-8")
    screen.context.ask_open = lambda *_given: file
    hands.click(view.bring)
    first, second = view.list.model.shown_rows()
    assert flat(view.detail.whole_text()).startswith("2 noms à reconnaître")
    view.list.table.activated_row.emit(first)
    hands.type("caill")
    hands.press("Return", "Return")
    view.list.table.remove_asked.emit((second,))
    assert declared(view) == {"Caillou & Fils": 11, "Atelier Brume": None, "Nacelle": 60}
    assert [row.outcome for row in view.list.model.shown_rows()] == [Outcome.AMEND, Outcome.SILENT, Outcome.SAME]


def test_the_first_page_leads_to_the_silent_ones_then_to_the_calls_to_correct(
    app: Application, members: dict[str, int]
) -> None:
    def lines() -> list[str]:
        sheet = away(Gathering(app, Settings()).sheet)
        return [flat(each.title) for each in sheet.lines if each.place == Headcounts()]

    assert lines() == ["3 effectifs n’ont pas été redonnés"]
    app.dues.note_headcounts(NoteHeadcounts(counts={members["Brume"]: 30}))
    assert lines() == ["1 appel à corriger : l’effectif a changé"]


def test_the_form_of_a_member_shows_the_price_of_the_year_that_was_called(
    app: Application, members: dict[str, int]
) -> None:
    """DUES-06: it showed that of the year before."""
    lines = (*brackets()[:3], replace(brackets()[3], amount=Decimal(1300)))
    scale_id = app.dues.save_scale(SaveScale(name="2028", effective_on=date(2028, 1, 1), lines=lines))
    app.dues.call_dues(terms(scale_id, year=2028))
    data = away(lambda: read_editor(app, members["Brume"]))
    assert flat(dues_sentence(data, COMPANIES, 60)).endswith("1 300,00 €")


def test_a_file_that_is_only_read_offers_nothing_that_records(
    screen: Screen, hands: Hands, app: Application, members: dict[str, int], monkeypatch: pytest.MonkeyPatch
) -> None:
    app.dues.note_headcounts(NoteHeadcounts(counts={members["Brume"]: 30}))
    monkeypatch.setattr(type(app.store), "is_read_only", property(lambda _store: True), raising=False)
    screen.page.go_to(Headcounts())
    hands.wait()
    view = screen.page.headcounts
    assert not [each for each in (view.entry.note, view.bring, view.panel.correct) if each.isEnabled()]
    screen.page.go_to(Scales())
    hands.wait()
    screen.page.scale.new_record()
    assert not screen.page.scale.record.isVisible()


def test_the_campaign_stays_whole_on_a_small_screen_with_members_to_call(
    screen: Screen, hands: Hands, app: Application
) -> None:
    for name in ("Neuve", "Novice"):
        add_member(app, name, headcount=3)
    screen.page.setMinimumSize(900, 440)  # as the window has
    screen.page.resize(900, 440)
    hands.wait(200)
    card = screen.page.campaign.card
    assert (screen.page.width(), card.missing.isVisible()) == (900, True)
    assert_no_cut_text(card)
    assert "Effectifs · 3 sans réponse" in [flat(each.text()) for each in card.more_menu().actions()]


def test_entree_takes_the_marked_name_of_several(view: HeadcountsView, hands: Hands) -> None:
    answer(hands, "c", "19")  # Caillou begins so, Nacelle only holds it
    hands.press("Return")
    hands.wait()
    assert declared(view) == {"Caillou & Fils": 19, "Atelier Brume": None, "Nacelle": None}


def test_a_narrow_window_corrects_by_keys_and_blames_no_empty_field(
    view: HeadcountsView, screen: Screen, hands: Hands, app: Application, members: dict[str, int]
) -> None:
    app.dues.note_headcounts(NoteHeadcounts(counts={members["Brume"]: 30}))
    screen.page.window().resize(911, 485)
    hands.wait()
    hands.click(view.review)
    assert view.entry.form.wrong_keys() == ()
    hands.press("Ctrl+Return")
    hands.wait()
    assert app.dues.headcount_sheet().to_correct == ()


def test_a_low_window_leaves_the_list_five_rows(opened: MainWindow, hands: Hands) -> None:
    opened.resize(911, 485)
    opened.go_to(Headcounts())
    hands.wait(200)
    table = opened.current_page().findChild(HeadcountsView).list.table
    assert table.viewport().height() >= 5 * table.rowHeight(0)
