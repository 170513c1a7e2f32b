"""Count the pages of a mailing's paper letters in the background."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from functools import partial
from typing import NamedTuple

from PySide6.QtCore import QObject, Signal

from secretariat.core.progress import Progress
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.ui.composer.rendering import count_letter_pages, find_longer_letters
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer

_DEBOUNCE_MS = 150

_MAX_COUNTED = 500

_MAX_NAMED = 60


class _PageCountRequest(NamedTuple):
    text: Correspondence
    addressees: tuple[Addressee, ...]
    keys: tuple[str, ...]


class _PageCount(NamedTuple):
    request: _PageCountRequest
    pages: int
    longer: tuple[str, ...]


def _count_pages(request: _PageCountRequest, _progress: Progress) -> _PageCount:
    pages = count_letter_pages(*request)
    letters = len(request.addressees)
    has_uneven_letters = pages % letters != 0
    longer = find_longer_letters(*request) if has_uneven_letters and letters <= _MAX_NAMED else ()
    return _PageCount(request, pages, longer)


class LetterPageCounter(QObject):
    """Count the pages of all paper letters in the background, then emit ``counted``.

    ``pages`` is 0 until then, and for more than 500 letters. For up to 60 letters, ``longer`` names the recipients of
    letters with extra pages.
    """

    counted = Signal()

    def __init__(self, context: UiContext, parent: QObject) -> None:
        super().__init__(parent)
        self._context = context
        self._request: _PageCountRequest | None = None
        self.pages = 0
        self.longer: tuple[str, ...] = ()
        self._debounce = make_debounce_timer(self, _DEBOUNCE_MS, self._start)

    def schedule(self, text: Correspondence, addressees: Sequence[Addressee], keys: Collection[str]) -> None:
        """Schedule a page count, unless the inputs are unchanged."""
        request = _PageCountRequest(text, tuple(addressees), tuple(keys))
        before = self._request
        if before and text is before.text and request.addressees == before.addressees and request.keys == before.keys:
            return

        self._request = request
        self.pages = 0
        self.longer = ()
        self._debounce.start()

    def _start(self) -> None:
        request = self._request
        if request is None or not 0 < len(request.addressees) <= _MAX_COUNTED:
            return
        act(
            self._context,
            partial(_count_pages, request),
            on_done=self._on_counted,
            owner=self,
            on_refused=lambda _error: None,
            lane="files",
        ).hide_progress()

    def _on_counted(self, count: _PageCount) -> None:
        if count.request is self._request and self._context.app is not None:
            self.pages = count.pages
            self.longer = count.longer
            self.counted.emit()
