"""Suggest speakers from the first letters of a name, those present at the time first."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from secretariat.core.text_normalization import name_key, split_words
from secretariat.features.meetings.rules.presence import ParticipationMode

MIN_PREFIX_LENGTH = 3
_MAX_SUGGESTIONS = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class SpeakerPresence:
    """Hold a period of attendance; a missing bound means the start or the end of the meeting."""

    mode: ParticipationMode
    start: datetime | None = None
    end: datetime | None = None

    def covers(self, at: datetime) -> bool:
        return (self.start is None or self.start <= at) and (self.end is None or at < self.end)


@dataclass(frozen=True, slots=True, kw_only=True)
class Speaker:
    """Hold a person's full ``name``, the ``short_name`` for the text (« Mme Toumi ») and organisation."""

    name: str
    short_name: str
    organisation: str = ""
    stays: tuple[SpeakerPresence, ...] = ()

    @property
    def search_words(self) -> tuple[str, ...]:
        """Return the normalised words that match the name, e.g. « aicha », « le », « goff », « legoff »."""
        _first_name, _space, surname = self.name.partition(" ")
        return tuple(dict.fromkeys((*split_words(self.name), name_key(surname))))

    def measure_typed_start(self, text: str) -> int:
        """Return the length of the start of this name that ends ``text``, such as « Anne » or « Mme Le »."""
        words = re.findall(r"\w+", f"{self.name} {self.short_name}")
        match = re.search(rf"\b(?:(?:{'|'.join(words)})[\s’'-]|M\.\s)+$", text)
        return len(match[0]) if match else 0

    def get_mode_at(self, at: datetime | None) -> ParticipationMode | None:
        """Return how the person attended at an instant (any time for None), or None if absent."""
        for stay in self.stays:
            if at is None or stay.covers(at):
                return stay.mode
        return None


class SpeakerIndex:
    """Look up speakers by the prefix of any word of their name, ignoring accents."""

    def __init__(self, speakers: Sequence[Speaker] = ()) -> None:
        self.all = tuple(speakers)
        self._by_start: dict[str, list[tuple[str, Speaker]]] = {}
        for speaker in speakers:
            for word in speaker.search_words:
                self._by_start.setdefault(word[:MIN_PREFIX_LENGTH], []).append((word, speaker))

    def search(self, letters: str, at: datetime | None) -> tuple[Speaker, ...]:
        """Find up to five speakers by prefix: those present at ``at``, then other attendees, then the rest."""
        prefix = name_key(letters)
        if len(prefix) < MIN_PREFIX_LENGTH:
            return ()

        candidates = self._by_start.get(prefix[:MIN_PREFIX_LENGTH], ())
        matches = dict.fromkeys(speaker for word, speaker in candidates if word.startswith(prefix))
        ranked = sorted(matches, key=lambda speaker: (speaker.get_mode_at(at) is None, not speaker.stays))
        return tuple(ranked[:_MAX_SUGGESTIONS])
