"""Where single letters record something: each is such a key, until they prove to be a name or the code of a card."""

from __future__ import annotations

import re
from collections.abc import Callable

from PySide6.QtCore import QObject, Signal

from secretariat.association.rules.codes import begins_code
from secretariat.base.text import fold
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.pause import pause

GAP_MS = 2_000
"""A letter that comes later begins something else."""

_PUT_OFF_MS = 700
_SHORTEST_NAME = 3
_LONGEST_UNKNOWN = 5  # « capro », « perri »: the letters of a stranger's name up to the first that is no key
_BEGINS_WORD = re.compile(r"(.)(?!\1)[aeiouyhlr]|([aeiouy])(?!\2).")  # « pcpp » are answers, and begin no name

TakeBack = Callable[[], object]


class Spelling(QObject):
    """The letters that came one after the other, and how to take back what each did; ``spelled`` gives a word.

    ``begins_name(text)`` tells whether the name of somebody expected, or a code, begins so.
    """

    spelled = Signal(str)

    def __init__(self, begins_name: Callable[[str], bool], parent: QObject) -> None:
        super().__init__(parent)
        self._begins_name = begins_name
        self._typed = ""
        self._is_counting = False
        self._take_backs: list[TakeBack] = []
        self._waiting: Callable[[], object] | None = None
        self._gap = pause(self, GAP_MS, self.end)

    def spell(self, letter: str, *, is_key: bool, is_roll_call: bool) -> bool:
        """Whether this letter makes a word of the last ones; what they did is then taken back.

        In a roll call keys follow one another without end: only a letter that is none makes a word of them. In
        doubt one key too many is taken back: it is pressed again, where one too few would stand as a false answer.
        """
        if letter.isupper() and self._typed[-1:].islower():  # a card after a key: no word goes on in capitals
            self.end()
        word = self._typed + letter
        is_long = not (is_roll_call or self._is_counting) and len(word) >= _SHORTEST_NAME
        is_name = is_long and (_is_said(word) or self._begins_name(word))
        if is_key and self._waiting is None and not is_name:
            return False
        ends = [word[at:] for at in range(len(self._typed))]
        codes = (end for end in ends if end.isupper() and begins_code(end))
        unknown = next((end for end in ends[1 - _LONGEST_UNKNOWN :] if _BEGINS_WORD.match(fold(end))), letter)
        name = max(next(filter(self._begins_name, ends), ""), unknown, key=len)
        start = len(word) - len(next(codes, name))
        for take_back in reversed(self._take_backs[start:]):
            take_back()
        self._waiting = None
        self.end()
        self.spelled.emit(word[start:])
        return True

    def note(self, letter: str, take_back: TakeBack) -> None:
        """A letter acts as a key."""
        self._typed += letter
        self._take_backs.append(take_back)
        self._gap.start(GAP_MS)

    def put_off(self, letter: str, action: Callable[[], object]) -> None:
        """A key that would take the cursor elsewhere acts once no other letter follows it."""
        self.note(letter, lambda: None)
        self._waiting = action
        self._gap.start(_PUT_OFF_MS)

    def count(self) -> None:
        """A count was typed: keys that follow at once go on with it, whatever they spell (« P 6 C A R »)."""
        self.end()
        self._is_counting = True
        self._gap.start(GAP_MS)

    def end(self) -> bool:
        """They were keys; whether one that was put off has acted now."""
        self._gap.stop()
        self._is_counting = False
        waiting, self._waiting, self._typed, self._take_backs = self._waiting, None, "", []
        if waiting is not None:
            waiting()
        return waiting is not None


def _is_said(letters: str) -> bool:
    """Whether letters can be pronounced, as the beginning of a name: « par », and not « prc »."""
    folded = fold(letters)
    return bool(_BEGINS_WORD.match(folded)) and not set(folded).isdisjoint("aeiouy")


def way_back(context: UiContext, owner: QObject) -> TakeBack:
    """What undoes all that this seat asks from now on."""
    app, before = context.opened, list[int]()
    act(context, lambda _progress: before.append(app.undo_log.next_undo() or 0), owner=owner)

    def undo(_progress: object) -> None:
        while before and (app.undo_log.next_undo() or 0) > before[0]:
            app.undo()

    return lambda: act(context, undo, owner=owner)
