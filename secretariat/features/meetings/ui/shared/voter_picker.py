"""Search voters by number, name, initials or scanned code, and pick one in a field with results below it."""

from __future__ import annotations

import sys
from bisect import bisect_left
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, replace

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.core.name_matching import starts_distinct_words
from secretariat.core.signed_qr_codes import (
    CodeStatus,
    PrintedCode,
    ScannedCodeVerifier,
    is_card_number,
    is_code_or_prefix,
    is_scanned_code,
    list_candidate_member_numbers,
)
from secretariat.core.text_normalization import (
    is_named_in,
    name_key,
    name_key_from_normalized,
    normalize,
    parse_search_terms,
    split_words,
)
from secretariat.features.meetings.rules.presence import Elector
from secretariat.features.meetings.text.meeting_phrases import format_representative
from secretariat.features.meetings.ui.live_meeting.people_list_widget import ENTER_KEYS, PeopleList, PersonLine
from secretariat.features.meetings.ui.live_meeting.vote_count_boxes import SHORTCUT_LETTERS
from secretariat.ui.barcode_scanner import set_accepts_scans
from secretariat.ui.icons import FieldIcon
from secretariat.ui.widgets.basic_controls import column, label

NOBODY = 0  # the party id that ``VoterPicker.picked`` carries for Enter in the empty field
MAX_NUMBERED_RESULTS = 9
"""Number of search results that can be chosen with a digit key."""

COUNT_LETTERS = tuple(SHORTCUT_LETTERS.lower())

# How a voter matches a search, best first.
_RANK_NUMBER, _RANK_NAME, _RANK_WORD, _RANK_WORDS, _RANK_INITIALS = range(5)
_LAST_PENALTY = 10  # more than any rank
_MAX_LENGTH_SPLIT_IN_TWO = 8
_MAX_LENGTH_SPLIT_IN_THREE = 4


@dataclass(frozen=True, slots=True, kw_only=True)
class _Entry:
    elector: Elector
    key: str  # the sort name without spaces
    names: tuple[tuple[str, ...], ...]  # words of the name, then of the representative's


class VoterSearchIndex:
    """Index the voters of a meeting; a search among 5 000 takes well under one frame.

    Words may be shortened and in any order (« gué lé »), or run together: « lgue » and « guéle » both find Léa Guérin.
    ``codes`` reads scanned codes; a forged code finds nobody.
    """

    def __init__(self, electors: Iterable[Elector], codes: ScannedCodeVerifier | None = None) -> None:
        self.codes = codes or ScannedCodeVerifier()
        self._entries = tuple(
            _Entry(
                elector=elector,
                key=name_key_from_normalized(elector.sort_key),
                names=tuple(words for name in (elector.name, elector.representative) if (words := split_words(name))),
            )
            for elector in sorted(electors, key=lambda elector: (elector.sort_key, elector.number, elector.party_id))
        )

        self._by_number: dict[str, list[int]] = {}
        by_word: dict[str, set[int]] = {}
        for index, entry in enumerate(self._entries):
            number = normalize(entry.elector.number)
            if number:
                self._by_number.setdefault(number, []).append(index)
                self._by_number.setdefault(number.lstrip("0") or number, []).append(index)
            for name in entry.names:
                # Join each word to the following ones, so that both « legoff » and « goff » find « Le Goff ».
                for start in range(len(name)):
                    by_word.setdefault("".join(name[start:]), set()).add(index)

        self._words = sorted(by_word)
        self._indexes_by_word = [by_word[word] for word in self._words]
        self._numbers = sorted(self._by_number)
        self._by_party_id = {entry.elector.party_id: entry.elector for entry in self._entries}

    def __len__(self) -> int:
        return len(self._entries)

    def elector(self, party_id: int) -> Elector | None:
        """Return the voter with a party id, or None."""
        return self._by_party_id.get(party_id)

    def find_by_number(self, number: str) -> Elector | None:
        """Return the only voter with exactly this member number, or None."""
        indexes = set(self._by_number.get(normalize(number), ()))
        return self._entries[indexes.pop()].elector if len(indexes) == 1 else None

    def find_by_code(self, code: PrintedCode) -> Elector | None:
        """Return the voter identified by a membership card or proxy form, or None."""
        if self.codes.bearers:
            return self._by_party_id.get(self.codes.bearers.get(code.number, 0))
        for number in code.member_numbers:
            if elector := self.find_by_number(number):
                return elector
        return None

    def parse_card_number(self, text: str) -> str:
        """Return the card number in scanned or typed text; empty for a name."""
        code = self.codes.read(text)
        if code is not None:
            return code.number
        if is_card_number(text):
            return text.strip()
        return ""

    def is_name_prefix(self, text: str) -> bool:
        """Return whether the text starts a word of a voter's name, or a scannable code."""
        return is_code_or_prefix(text) or bool(self._find_by_prefix(normalize(text)))

    def is_number_prefix(self, text: str) -> bool:
        """Return whether the text starts a member number, in which case digits extend the search."""
        typed = normalize(text)
        index = bisect_left(self._numbers, typed)
        return bool(typed) and index < len(self._numbers) and self._numbers[index].startswith(typed)

    def find(
        self,
        text: str,
        *,
        last: Collection[int] = frozenset(),
        keep: Callable[[int], bool] | None = None,
        limit: int = 50,
        by_initials: bool = True,
    ) -> tuple[Elector, ...]:
        """Return the voters matching a text, best match first.

        The party ids in ``last`` are ranked after the others, except for an exact number. ``keep`` filters by party id.
        """
        code = self.codes.read(text)
        if code is not None:
            exact = self.find_by_code(code) if code.status is CodeStatus.GENUINE else None
            return (exact,) if exact is not None and (keep is None or keep(exact.party_id)) else ()

        typed = tuple(word for word in parse_search_terms(text) if any(map(str.isalnum, word)))  # « & » is no word
        if not typed:
            return ()

        ranks: dict[int, int] = {}
        numbers = (number for number in list_candidate_member_numbers(normalize(text)) if number in self._by_number)
        for index in self._by_number.get(next(numbers, ""), ()):
            ranks[index] = _RANK_NUMBER
        for index in self._find_by_number_prefix(normalize(text)):
            ranks.setdefault(index, _RANK_NAME)
        self._rank_words(typed, ranks)

        ranked = []
        for index, rank in ranks.items():
            if rank == _RANK_INITIALS and not by_initials:
                continue
            party_id = self._entries[index].elector.party_id
            if keep is None or keep(party_id):
                comes_last = rank != _RANK_NUMBER and party_id in last
                penalty = _LAST_PENALTY if comes_last else 0
                ranked.append((rank + penalty, index))
        ranked.sort()
        return tuple(self._entries[index].elector for _rank, index in ranked[:limit])

    def is_ambiguous(self, text: str, results: Sequence[Elector]) -> bool:
        """Return whether another result has the same name as the first, or also has every typed word."""
        if len(results) < 2 or self.parse_card_number(text):
            return False

        first = results[0]
        typed = sorted(parse_search_terms(text), key=len, reverse=True)
        name_words = [split_words(first.name)]
        name = first.name if starts_distinct_words(typed, name_words) else first.representative or first.name
        others = [other_name for other in results[1:] for other_name in (other.name, other.representative)]
        if name_key(name) in map(name_key, others):
            return True

        sought = " ".join(typed)
        return is_named_in(sought, name) and any(is_named_in(sought, other_name) for other_name in others)

    def _find_by_number_prefix(self, typed: str) -> set[int]:
        indexes: set[int] = set()
        if any(letter.isdigit() for letter in typed):
            index = bisect_left(self._numbers, typed)
            while index < len(self._numbers) and self._numbers[index].startswith(typed):
                indexes.update(self._by_number[self._numbers[index]])
                index += 1
        return indexes

    def _rank_words(self, typed: tuple[str, ...], ranks: dict[int, int]) -> None:
        if len(typed) > 1:
            sets = [self._find_by_prefix(word) for word in typed]
            for index in set.intersection(*sets):
                if self._has_words(index, typed):
                    ranks.setdefault(index, _RANK_WORDS)
            for index in self._find_by_prefix("".join(typed)):
                ranks.setdefault(index, _RANK_WORDS)
            return

        word = typed[0]
        for index in self._find_by_prefix(word):
            ranks.setdefault(index, _RANK_NAME if self._entries[index].key.startswith(word) else _RANK_WORD)
        for pieces in _list_splits(word):
            for index in set.intersection(*(self._find_by_prefix(piece) for piece in pieces)):
                if index not in ranks and self._has_words(index, pieces):
                    ranks[index] = _RANK_INITIALS

    def _find_by_prefix(self, typed: str) -> set[int]:
        begin = bisect_left(self._words, typed)
        end = bisect_left(self._words, typed + chr(sys.maxunicode))
        return set().union(*self._indexes_by_word[begin:end])

    def _has_words(self, index: int, typed: tuple[str, ...]) -> bool:
        """Return whether each typed word starts a different word of an entry."""
        return starts_distinct_words(typed, self._entries[index].names)


def _list_splits(word: str) -> list[tuple[str, ...]]:
    """Return all splits of a word into two prefixes, and into three if it is short."""
    if not 2 <= len(word) <= _MAX_LENGTH_SPLIT_IN_TWO:
        return []
    splits: list[tuple[str, ...]] = [(word[:index], word[index:]) for index in range(1, len(word))]
    if 3 <= len(word) <= _MAX_LENGTH_SPLIT_IN_THREE:
        splits.extend(
            (word[:first], word[first:second], word[second:])
            for first in range(1, len(word) - 1)
            for second in range(first + 1, len(word))
        )
    return splits


class VoterSearchField(QLineEdit):
    """Accept a typed name or scanned code, and emit signals for navigation keys."""

    entered = Signal(bool)  # True if Ctrl is held
    left_down = Signal()
    escaped = Signal()
    digit = Signal(int)

    def __init__(self, hint: str, *, large: bool = False, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setPlaceholderText(hint)
        self.setAccessibleName(hint)
        set_accepts_scans(self)
        self.takes_digit: Callable[[int], bool] = lambda _digit: False
        if large:
            self.setProperty("large", True)
            FieldIcon(self, "scan", 18)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Emit a signal for Enter, Down, Escape and shortcut digits; Escape first clears any text."""
        key = event.key()
        text = event.text()
        if key in ENTER_KEYS:
            self.entered.emit(bool(event.modifiers() & Qt.KeyboardModifier.ControlModifier))
        elif key == Qt.Key.Key_Down:
            self.left_down.emit()
        elif key == Qt.Key.Key_Escape:
            if self.text():
                self.clear()
            else:
                self.escaped.emit()
        elif text and text in "123456789" and self.takes_digit(int(text)):
            self.digit.emit(int(text))
        else:
            super().keyPressEvent(event)


class VoterPicker(QWidget):
    """Search voters as the user types; ``picked`` carries the party id and whether Ctrl was held.

    Enter in the empty field emits ``picked`` with ``NOBODY``. With ``accepts_proxy_forms`` a scanned proxy form selects
    its giver. ``keep`` filters the party ids, ``last`` returns those to list last, ``describe`` builds a row.
    ``not_found`` carries the explanation when nobody matches.
    """

    picked = Signal(int, bool)
    not_found = Signal(str)
    emptied = Signal()

    def __init__(self, hint: str, name: str, *, large: bool = False, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.finder = VoterSearchIndex(())
        self.max_rows = 5
        self.accepts_proxy_forms = False
        # Digits pick results and initials match; off for a search begun during a vote.
        self.has_shortcuts = True
        self.keep: Callable[[int], bool] | None = None
        self.last: Callable[[], Collection[int]] = frozenset
        self.describe: Callable[[Elector], PersonLine] = build_voter_line

        self.field = VoterSearchField(hint, large=large)
        self.results = PeopleList(name)
        self.results.hide()
        self.message_label = label("", "small", tone="warn", wrap=True)
        self.message_label.hide()
        self.setLayout(column(self.field, self.message_label, (self.results, 1), spacing=4))

        self.field.takes_digit = self._is_pick_digit
        self.field.textEdited.connect(lambda _text: self.update_results())
        self.field.textChanged.connect(self._on_text_changed)
        self.field.entered.connect(self._on_enter)
        self.field.digit.connect(self._pick_digit)
        self.field.left_down.connect(self._focus_results)
        self.results.chosen.connect(lambda party_id: self._pick(party_id, with_control=False))
        self.results.left_up.connect(self.field.setFocus)

    def find_matches(self) -> tuple[Elector, ...]:
        """Return the voters that match the typed text."""
        if self.find_rejected_form_giver(self.field.text()) is not None:
            return ()
        return self.finder.find(self.field.text(), last=self.last(), keep=self.keep, by_initials=self.has_shortcuts)

    def update_results(self) -> None:
        """Show the voters that match the typed text."""
        matches = self.find_matches()
        lines = [self.describe(elector) for elector in matches]
        if self._digits_pick:
            for index, line in enumerate(lines[:MAX_NUMBERED_RESULTS]):
                lines[index] = replace(line, key=str(index + 1) if len(lines) > 1 else "")

        self.results.show_lines(lines)
        self.results.setVisible(bool(lines))
        if lines:
            self.results.setFixedHeight(min(len(lines), self.max_rows) * self.results.sizeHintForRow(0) + 1)
            self.results.select_row(-1 if self.finder.is_ambiguous(self.field.text(), matches) else 0)

    def show_message(self, text: str) -> None:
        """Show a warning below the search field until its text changes."""
        self.message_label.setText(text)
        self.message_label.show()

    def submit_code(self, code: str) -> None:
        """Process a code scanned elsewhere as if it were typed here, followed by Enter."""
        self.field.setText(code)
        self._on_enter(with_control=False)
        if self.field.text() == code:
            self.clear()

    def clear(self) -> None:
        """Clear the search field."""
        self.field.clear()

    def _on_text_changed(self, text: str) -> None:
        self.message_label.hide()
        if not text:
            self.results.hide()
            self.results.show_lines(())
            self.emptied.emit()

    @property
    def _digits_pick(self) -> bool:
        """Return whether digits pick a result. They do not after a count letter: « C 2 » is two against."""
        return self.has_shortcuts and self.field.text().strip().lower() not in COUNT_LETTERS

    def _is_pick_digit(self, digit: int) -> bool:
        text = self.field.text()
        typed = f"{text}{digit}"
        if not text or not self._digits_pick or is_code_or_prefix(typed):
            return False
        return not self.finder.is_number_prefix(typed) and digit <= len(self.results.lines())

    def _pick_digit(self, digit: int) -> None:
        lines = self.results.lines()
        if digit <= len(lines):
            self._pick(lines[digit - 1].id, with_control=False)

    def _on_enter(self, with_control: bool) -> None:
        text = self.field.text().strip()
        if not text:
            self.picked.emit(NOBODY, with_control)
            return

        matches = self.find_matches()
        if not matches:
            self._report_not_found(text)
            return

        selected_id = self.results.current_id()
        is_selected = any(elector.party_id == selected_id for elector in matches)
        if not is_selected and self.finder.is_ambiguous(text, matches):
            self.show_message(_("Several people match “{name}”. Choose with ↓, then press Enter.", name=text))
        elif selected_id and is_selected and not is_scanned_code(text):
            self._pick(selected_id, with_control=with_control)
        else:
            self._pick(matches[0].party_id, with_control=with_control)

    def _report_not_found(self, text: str) -> None:
        message = self._format_not_found(text)
        code = self.finder.codes.read(text)
        bearer = self.finder.find_by_code(code) if code is not None and code.status is CodeStatus.EXPIRED else None
        if bearer is not None:
            # The roll decides who votes, so Enter can still pick the name.
            self.field.setText(bearer.name)
            message = _("{refusal} It belongs to {name}.", refusal=message, name=bearer.name)

        self.field.selectAll()  # The next scan or name overwrites the text.
        self.not_found.emit(message)

    def find_rejected_form_giver(self, text: str) -> str | None:
        """Return the giver's name if the text is a proxy form that this picker does not accept, else None."""
        code = None if self.accepts_proxy_forms else self.finder.codes.read(text)
        if code is None or code.error is not None or not code.meeting:
            return None
        giver = self.finder.find_by_code(code)
        return giver.name if giver is not None else code.number

    def _format_not_found(self, text: str) -> str:
        giver = self.find_rejected_form_giver(text)
        code = self.finder.codes.read(text)
        if giver is not None:
            return _(
                "This is the proxy form of {name}, not a membership card. Record it under “Proxies”.",
                name=giver,
            )

        if code is not None:
            if code.error is not None:
                return str(code.error)
            elector = self.finder.find_by_code(code)
            text = elector.name if elector is not None else _("No. {number}", number=code.member_numbers[-1])

        if self.keep is not None:
            return _("Nobody present matches “{text}”.", text=text)
        return _("Nobody on the roll matches “{text}”.", text=text)

    def _pick(self, party_id: int, *, with_control: bool) -> None:
        self.picked.emit(party_id, with_control)

    def _focus_results(self) -> None:
        if self.results.lines():
            self.results.setFocus()
            self.results.move_selection(1)


def build_voter_line(elector: Elector) -> PersonLine:
    """Build the list row of a voter, with member number and representative."""
    detail = join_details(elector.number, format_representative(elector.representative, elector.reasons))
    return PersonLine(id=elector.party_id, icon="user", token="text2", text=elector.name, detail=detail)
