"""Between two keys, the answers to the likeliest next ones are made ready: such a key only has them painted."""

from __future__ import annotations

from PySide6.QtCore import QObject

from secretariat.search.rules import Group
from secretariat.search.rules.words import continued
from secretariat.ui.pause import pause
from secretariat.ui.search.finder import Finder, Shown
from secretariat.ui.search.lines import Lines

_LINES = 12  # whose words tell what may be typed next


class Ahead(QObject):
    """Prepares one answer at each turn of the event loop, so that a key waits for one at most."""

    keys = 3  # that are prepared for

    def __init__(self, finder: Finder, lines: Lines) -> None:
        super().__init__(finder)
        self._finder, self._lines = finder, lines
        self._ready: dict[tuple[str, Group | None], Shown] = {}
        self._waiting: list[tuple[str, Group | None]] = []
        self._turn = pause(self, 0, self._prepare)
        finder.changed.connect(self.forget)

    def shown(self, text: str, group: Group | None) -> Shown:
        """What the finder shows for a text."""
        self._waiting = []
        return self._ready.get((text, group)) or self._finder.shown(text, group)

    def begin(self, text: str, group: Group | None) -> None:
        """The lines answer this text: prepare for the keys that would go on with their words."""
        said = (each.text for hit in self._lines.hits[:_LINES] for each in (hit.title, hit.detail))
        likely = [] if self._finder.is_reading else [(each, group) for each in continued(text, said)[: self.keys]]
        self._ready = {each: self._ready[each] for each in likely if each in self._ready}
        self._waiting = [each for each in likely if each not in self._ready]
        self._turn.start()

    def forget(self) -> None:
        """The same texts may have other answers from now on."""
        self._ready, self._waiting = {}, []

    def _prepare(self) -> None:
        if self._waiting:
            asked = self._waiting.pop(0)
            self._ready[asked] = self._finder.shown(*asked)
            self._lines.prepare(self._ready[asked].listing)
            self._turn.start()
