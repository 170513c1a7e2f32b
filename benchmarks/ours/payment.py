"""Payments recorded one after the other in the dues of a campaign, until the due and the totals are painted."""

from __future__ import annotations

import time
from typing import Any

from PySide6.QtCore import QEvent, QEventLoop, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel

from benchmarks.ours.program import settle, show_window
from secretariat.directory.places import Dues
from secretariat.ui.dues.campaign import CampaignView
from secretariat.ui.dues.page import DuesPage

_LONGEST = 30.0  # seconds


class OurDues:
    """The tab of dues, the first due that is owed chosen."""

    def __init__(self, file: str) -> None:
        self._window = show_window()
        self._window.open_target(file)
        settle(self._window)
        self._window.go_to(Dues())
        settle(self._window)
        page = self._window.current_page()
        assert isinstance(page, DuesPage)
        self._view: CampaignView = page.campaign
        self._owed = [row for row in self._view.list.model.rows if row.balance > 0]

    def pay(self, rank: int) -> float:
        """Seconds from « Ctrl+Entrée » until the due is shown paid, with the totals of the campaign."""
        view, due = self._view, self._owed[rank]
        view.type_payment(due.party_id)
        settle(self._window)
        before = self._totals()
        start = time.perf_counter()
        QTest.keyClick(view.payment.amount, Qt.Key.Key_Return, Qt.KeyboardModifier.ControlModifier)
        while self._balance(due.id) == due.balance or not self._is_told(before):
            QApplication.processEvents(QEventLoop.ProcessEventsFlag.WaitForMoreEvents)
            if time.perf_counter() - start > _LONGEST:
                raise TimeoutError
        QApplication.sendPostedEvents(None, QEvent.Type.UpdateRequest)  # what is still to be painted
        taken = time.perf_counter() - start
        settle(self._window)
        return taken

    def close(self) -> None:
        self._window.context.runner.close()

    def _balance(self, due_id: int) -> Any:
        return next(row.balance for row in self._view.list.model.rows if row.id == due_id)

    def _is_told(self, before: tuple[tuple[str, ...], ...]) -> bool:
        return all(now != then for now, then in zip(self._totals(), before, strict=True))

    def _totals(self) -> tuple[tuple[str, ...], ...]:
        """Of the campaign's card, and below its list."""
        parts = (self._view.card, self._view.list.footer)
        return tuple(tuple(each.text() for each in part.findChildren(QLabel)) for part in parts)
