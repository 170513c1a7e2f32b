"""A name that was mistyped finds the nearest ones in every search of the window, and they are said to be that."""

from __future__ import annotations

import pytest
from PySide6.QtWidgets import QLabel, QPushButton, QWidget

from secretariat.directory.places import Dues, Members, Place
from secretariat.ui.dues.payer import PayerEdit
from secretariat.ui.main_window import MainWindow
from tests.ui.hands import Hands
from tests.ui.looking import assert_no_cut_text
from tests.ui.windows import settle


@pytest.fixture
def slip(opened: MainWindow) -> tuple[str, str]:
    """A name as it is mistyped, one letter being left out, and as it is."""
    assert opened.context.app is not None
    payers = opened.context.app.dues.payers()
    for payer in payers:
        typed = payer.name.split()[0].lower()
        typed = typed[:3] + typed[4:]
        if len(typed) > 5 and not any(typed in each.search_key for each in payers):
            return typed, payer.name
    raise AssertionError("the demonstration has no long name")


def offered(page: QWidget) -> list[QPushButton]:
    """The names that stand below « Noms proches »."""
    heads = [each for each in page.findChildren(QLabel) if each.isVisible() and each.text().startswith("Noms proches")]
    (head,) = heads
    return [
        each
        for each in head.parentWidget().findChildren(QPushButton)
        if each.isVisible() and each.property("kind") == "link" and each.y() > head.y()
    ]


@pytest.mark.parametrize("place", [Members(), Dues()], ids=["members", "dues"])
def test_a_list_without_a_result_offers_the_nearest_names(
    opened: MainWindow, hands: Hands, slip: tuple[str, str], place: Place
) -> None:
    typed, name = slip
    opened.go_to(place)
    settle(opened)
    page = opened.current_page()
    search = page.search_field()  # type: ignore[attr-defined]
    hands.type(typed, into=search)
    names = offered(page)
    assert name in [each.text() for each in names]
    assert_no_cut_text(page)
    hands.click(next(each for each in names if each.text() == name))
    assert search.text() == name
    assert not [each for each in page.findChildren(QLabel) if each.isVisible() and "Noms proches" in each.text()]


def test_the_search_over_everything_says_that_a_name_is_only_near(
    opened: MainWindow, hands: Hands, slip: tuple[str, str]
) -> None:
    typed, name = slip
    hands.press("Ctrl+K")
    hands.type(typed)
    sheet = opened.search_sheet
    assert sheet is not None
    assert name in [hit.title.text for hit in sheet.lines.hits]
    assert sheet.said.isVisible()
    assert sheet.said.text().startswith(f"Aucun «\u00a0{typed}\u00a0». Voici")
    opened.find_everywhere(name)
    assert (sheet.lines.hits[0].title.text, sheet.said.isVisible()) == (name, False)


def test_a_payment_never_goes_to_a_name_that_is_only_near(
    opened: MainWindow, hands: Hands, slip: tuple[str, str]
) -> None:
    typed, _name = slip
    opened.go_to(Dues())
    settle(opened)
    panel = opened.current_page().campaign.payment  # type: ignore[attr-defined]
    hands.click(panel.payer)
    hands.press("Ctrl+A")
    hands.type(typed)
    offers = panel.payer.completer().popup().model()
    assert offers.index(0, 0).data().endswith("(nom proche)")
    assert panel.payer.value() is None
    hands.press("Down", "Return")
    assert panel.payer.value() is not None


def test_a_member_is_found_by_somebody_who_belongs_to_it_and_nobody_is_said(opened: MainWindow, hands: Hands) -> None:
    """One knows people, not firms: « gaillard » found nobody, and nothing said so."""
    assert opened.context.app is not None
    payer = next(each for each in opened.context.app.dues.payers() if each.people)
    person = payer.people[0]
    field = PayerEdit()
    field.set_payers(opened.context.app.dues.payers())
    field.textEdited.emit(person)
    assert field._words.stringList()[0] == f"{person} — {payer.name} · {payer.number}"
    field.textEdited.emit("xyzxyzxyz")
    assert field._words.stringList() == ["Personne de ce nom"]
    assert not field._words.flags(field._words.index(0))
    assert field.value() is None
