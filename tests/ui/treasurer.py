"""A treasurer at the main window: what her hands do, and what her eyes read on each screen."""

from __future__ import annotations

import re
from datetime import date, datetime, time
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from PySide6.QtCore import Qt, QTimer
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel, QMenu, QWidget

from secretariat.base.clock import FixedClock
from secretariat.ui.dues.card import CardFigure
from secretariat.ui.dues.page import DuesPage
from secretariat.ui.home.page import HomePage
from secretariat.ui.main_window import MainWindow
from secretariat.ui.members.page import MembersPage
from secretariat.ui.widgets.rows_model import RowsModel
from tests.ui.hands import Hands

READ_MS = 600  # what a screen takes to be read
_NEXT_LOOK_MS = 3_500  # the window looks at the clock every three seconds


def morning(day: date) -> datetime:
    return datetime.combine(day, time(10), ZoneInfo("Europe/Paris"))


def short(text: str) -> str:
    """« 1 250,00 € » as « 1250 », and plain spaces; cents that are not nil stay in sight."""
    return " ".join(re.sub(r"(?<=\d)[\xa0\u202f](?=\d{3}\b)|(,00)?\s€", "", text).split())


def texts(*widgets: Any) -> str:
    """What these labels say, one after the other."""
    return short(" · ".join(filter(None, (getattr(each, "whole_text", each.text)() for each in widgets))))


def labels(within: QWidget) -> str:
    return texts(*(each for each in within.findChildren(QLabel) if each.isVisible()))


def cells(model: RowsModel, *keys: str) -> list[str]:
    """Some columns of a list, line by line."""
    places = [[each.key for each in model.columns].index(key) for key in keys]
    return [
        short(" ".join(model.data(model.index(line, at)) or "–" for at in places))
        for line in range(model.rowCount())
        if model.row_at(line) is not None
    ]


def figures(card: QWidget) -> str:
    """Each amount of a card, with the counts below it."""
    said = (short(each.accessibleName()).split(" : ")[1].split(", ") for each in card.findChildren(CardFigure))
    return " | ".join(f"{amount} ({' '.join(re.findall(r'[0-9]+(?: %)?', counts))})" for amount, counts in said)


class Treasurer:
    """Only the clock and the dialogs of the system are not worked by her hands."""

    def __init__(self, window: MainWindow, hands: Hands, clock: FixedClock, folder: Path) -> None:
        self.window, self.hands, self._clock, self.folder = window, hands, clock, folder

    # Hands

    def comes_on(self, year: int, month: int, day: int) -> None:
        """The window was left open: it finds out by itself that the day is another."""
        self._clock.instant = morning(date(year, month, day))
        self.hands.wait(_NEXT_LOOK_MS)

    def press(self, *keys: str) -> None:
        for key in keys:
            self.hands.press(key)
            self.hands.wait(READ_MS)

    def enter(self, *typed: str, then: str = "Return") -> None:
        for text in typed:
            self.hands.type(text)
            self.hands.press(then)

    def click(self, words: str | QWidget, within: QWidget | None = None) -> None:
        """A button, or the one whose words or name begin so."""
        if isinstance(words, str):
            front = within or QApplication.activeModalWidget() or self.window.current_page()
            shown = [each for each in front.findChildren(QAbstractButton) if each.isVisible() and each.isEnabled()]
            named = {short(each.accessibleName() or each.text()): each for each in shown}
            found = [each for name, each in named.items() if name.startswith(words)]
            assert len(found) == 1, f"{words} among {list(named)}"
            words = found[0]
        self.hands.click(words)
        self.hands.wait(READ_MS)

    def pick(self, words: str) -> None:
        """A line of the menu that is open."""
        menu = QApplication.activePopupWidget()
        assert isinstance(menu, QMenu)
        (action,) = (each for each in menu.actions() if short(each.text()).startswith(words))
        self.hands.click(menu, menu.actionGeometry(action).center())
        self.hands.wait(READ_MS)

    def click_and_agree(self, words: str, verb: str) -> str:
        """Click what asks a question, and its ``verb``; the question."""
        asked = list[str]()

        def agree() -> None:
            if (question := QApplication.activeModalWidget()) is not None:
                watch.stop()
                asked.append(labels(question))
                self.click(verb)

        watch = QTimer(interval=READ_MS, timeout=agree)  # of no window: only the question's own loop rings it
        watch.start()
        self.click(words)
        watch.stop()
        return "".join(asked)

    def home(self) -> HomePage:
        self.hands.press("Ctrl+1")
        page = self.window.current_page()
        assert isinstance(page, HomePage)
        return page

    def members(self) -> MembersPage:
        self.hands.press("Ctrl+2")
        page = self.window.current_page()
        assert isinstance(page, MembersPage)
        return page

    def dues(self, part: str) -> DuesPage:
        if not isinstance(self.window.current_page(), DuesPage):
            self.hands.press("Ctrl+3")
        page = self.window.current_page()
        assert isinstance(page, DuesPage)
        self.click(part, page.tabs)
        return page

    def member_menu(self, name: str, words: str) -> None:
        """A right click on a member of the list, and a line of its menu."""
        page = self.members()
        line = cells(page.model, "name").index(name)
        place = page.view.visualRect(page.model.index(line, 2)).center()
        self.hands.click(page.view.viewport(), place)
        self.hands.wait(READ_MS)
        self.hands.click(page.view.viewport(), place, button=Qt.MouseButton.RightButton)
        self.pick(words)

    def brings_statement(self, opening: int, *lines: tuple[str, str, int]) -> None:
        """Import a file of the bank: day, text and amount of each line, and the balance that follows."""
        rows, file = ["Date;Libellé;Montant;Solde"], self.folder / f"releve-{opening}.csv"
        for day, text, amount in lines:
            opening += amount
            rows.append(f"{day};{text};{amount},00;{opening},00")
        file.write_text("\n".join(rows), encoding="cp1252")
        self.window.context.ask_open = lambda *_asked: file
        self.dues("Banque")
        self.click("Importer")

    # Eyes

    def notice(self) -> str:
        return texts(self.window.overlay.notice.text)

    def reads_home(self) -> list[str]:
        """The card of the dues, then the treasurer's tasks that have figures."""
        page = self.home()
        card = page.figures.dues
        said = f"{texts(card.title, card.figure, card.sentence)} · {page.figures.dues_legend.accessibleName()}"
        lines = (each for each in page.today.shown_lines() if each.desk == "treasurer")
        tasks = (f"{each.title} · {each.detail}" for each in lines if each.key != "calls")
        return [short(each) for each in (said, *tasks)]

    def reads_members(self) -> list[str]:
        """The column of the dues under its title, and the foot."""
        page = self.members()
        self.hands.wait(READ_MS)
        title = next(each.title() for each in page.model.columns if each.key == "dues")
        return [f"{title}: {' | '.join(cells(page.model, 'dues'))}", texts(page.footer.left)]

    def reads_debts(self) -> list[str]:
        """The title, the three parts, what each owes, and the foot."""
        view = self.dues("À encaisser").debts
        rows = sorted(cells(view.list.model, "name", "owed"))
        return [texts(view.card.title), figures(view.card), " | ".join(rows), texts(view.list.footer.left)]

    def reads_campaign(self, year: int) -> list[str]:
        """Called, collected, to come and late; what is left of each due; the foot."""
        view = self.dues("Campagne").campaign
        if not view.card.title.text().endswith(str(year)):
            self.click(view.card.years)
            self.pick(f"Campagne {year}")
        return [figures(view.card), " | ".join(cells(view.list.model, "balance")), texts(view.list.footer.left)]

    def reads_payments(self) -> str:
        return texts(self.dues("Paiements").payments.list.footer.left)

    def reads_bank(self) -> list[str]:
        """Whether the balances meet; from one to the next."""
        return labels(self.dues("Banque").bank.left.verdict.parentWidget()).split(" · ", 1)

    def reads_accounts(self, year: int) -> list[str]:
        """The sum of a year, then what is missing."""
        view = self.dues("Comptable").accountant
        wanted = view.period.findText(f"Exercice {year}")
        if steps := wanted - view.period.currentIndex():
            self.click(view.period)
            self.press(*["Down" if steps > 0 else "Up"] * abs(steps), "Return")
        assert view.totals.title.whole_text().endswith(str(year))
        assert not [each.text() for each in view.totals.links.values() if "écart" in each.text()]
        terms = (
            " ".join((sign.text(), view.totals.amounts[term].text(), *re.findall(r"\(\d+", f"({count.whole_text()}")))
            for term, (sign, _name, count) in view.totals._words.items()
        )
        gaps = labels(view.gaps).split(" · ")[2:]  # after its title and its note
        said = short(" ".join(f"{each})" if "(" in each else each for each in terms))
        amounts = ("".join(re.findall(r"^\d+,", why)).rstrip(",") for why in gaps[1::2])
        return [said, *(f"{what}: {amount}".rstrip(": ") for what, amount in zip(gaps[::2], amounts, strict=True))]

    def sees(
        self,
        *,
        campaigns: dict[int, list[str]] | None = None,
        accounts: dict[int, list[str]] | None = None,
        **screens: list[str] | str,
    ) -> None:
        """Go round the screens that are named: each must say what is given."""
        expected = {**screens, "campaigns": campaigns or {}, "accounts": accounts or {}}
        read = {name: getattr(self, f"reads_{name}")() for name in screens}
        read["campaigns"] = {year: self.reads_campaign(year) for year in campaigns or ()}
        read["accounts"] = {year: self.reads_accounts(year) for year in accounts or ()}
        wrong = [f"{name} says {read[name]}, not {said}" for name, said in expected.items() if read[name] != said]
        assert not wrong, "\n".join((f"on {self._clock.instant:%d/%m/%Y}:", *wrong))
