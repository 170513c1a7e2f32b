"""Build the letters that cancel a meeting."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee
from secretariat.features.meetings.documents.convocation_values import build_meeting_values
from secretariat.features.meetings.rows import MeetingDetail


@dataclass(frozen=True, kw_only=True)
class CancellationLetters(LetterCorrespondence):
    """Notify the convened members that the meeting is cancelled."""

    detail: MeetingDetail

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        return build_meeting_values(self.detail)
