"""Who may have spoken: three letters of a name find them, those who were there at that hour first."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from secretariat.base.text import bare, words
from secretariat.meetings.sitting.rules import Mode

LEAST_LETTERS = 3
_MOST = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class Stay:
    """A time in the sitting; without a bound it is from the beginning, or to the end."""

    mode: Mode
    start: datetime | None = None
    end: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Speaker:
    """Somebody with their full ``name``, as the text ``calls`` them (« Mme Toumi »), and for whom they speak."""

    name: str
    calls: str
    organisation: str = ""
    stays: tuple[Stay, ...] = ()

    @property
    def words(self) -> tuple[str, ...]:
        """What the name is found by: « aicha », « le », « goff », « legoff »."""
        return tuple(dict.fromkeys((*words(self.name), bare(self.name.partition(" ")[2]))))

    def mode_at(self, at: datetime | None) -> Mode | None:
        """How they took part at an instant, or at any; None when they were not there."""
        for each in self.stays:
            if at is None or ((each.start is None or each.start <= at) and (each.end is None or at < each.end)):
                return each.mode
        return None


class Speakers:
    """Looks names up by the beginning of any of their words, without accents."""

    def __init__(self, speakers: Sequence[Speaker] = ()) -> None:
        self.all = tuple(speakers)
        self._by_start: dict[str, list[tuple[str, Speaker]]] = {}
        for each in speakers:
            for word in each.words:
                self._by_start.setdefault(word[:LEAST_LETTERS], []).append((word, each))

    def found(self, letters: str, at: datetime | None) -> tuple[Speaker, ...]:
        """Those present at an instant, then who was there at another hour, then the others; five at most."""
        typed = bare(letters)
        near = self._by_start.get(typed[:LEAST_LETTERS], ()) if len(typed) >= LEAST_LETTERS else ()
        found = dict.fromkeys(each for word, each in near if word.startswith(typed))
        return tuple(sorted(found, key=lambda each: (each.mode_at(at) is None, not each.stays))[:_MOST])
