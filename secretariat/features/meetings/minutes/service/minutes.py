"""Define the service through which a meeting's minutes are loaded, checked and corrected."""

from __future__ import annotations

from secretariat.core.i18n import Reason
from secretariat.core.text_normalization import build_full_text_key
from secretariat.features.meetings.minutes.queries.checks import load_minutes_checks
from secretariat.features.meetings.minutes.queries.editor_data import load_minutes_page
from secretariat.features.meetings.minutes.queries.searchable_texts import iter_meeting_texts
from secretariat.features.meetings.minutes.rows import MinutesEditorData
from secretariat.features.meetings.minutes.rules.completeness_checks import MinutesCheck, find_missing_content
from secretariat.features.meetings.minutes.rules.meeting_facts import MeetingFacts
from secretariat.features.meetings.minutes.service.convocation_corrections import ConvocationCorrectionActions
from secretariat.features.meetings.minutes.service.drafting import MinutesTextActions
from secretariat.features.meetings.minutes.service.opening_corrections import OpeningCorrectionActions
from secretariat.features.meetings.minutes.service.printing import MeetingPrintingActions
from secretariat.features.meetings.minutes.service.proceedings_corrections import ProceedingsCorrectionActions
from secretariat.features.meetings.minutes.service.recounts import RecountActions
from secretariat.features.meetings.minutes.service.topics import MinutesTopicActions
from secretariat.features.meetings.minutes.service.typing_up import TypedUpActions
from secretariat.features.meetings.minutes.service.vote_corrections import VoteCorrectionActions
from secretariat.features.meetings.models.meetings import Meeting


class MinutesService(
    MinutesTextActions,
    MinutesTopicActions,
    ConvocationCorrectionActions,
    OpeningCorrectionActions,
    ProceedingsCorrectionActions,
    VoteCorrectionActions,
    RecountActions,
    TypedUpActions,
    MeetingPrintingActions,
):
    """Load and check minutes. The actions that edit and print come from the base classes."""

    def load_search_texts(self) -> dict[int, str]:
        """Load, by meeting id, the normalised search text of its minutes, items, resolutions and decisions."""
        texts: dict[int, str] = {}
        with self._store.read() as unit:
            for meeting_id, text in iter_meeting_texts(unit.session):
                texts[meeting_id] = texts.get(meeting_id, "") + build_full_text_key(text)
        return texts

    def page(self, meeting_id: int) -> MinutesEditorData:
        """Load all the data of the minutes editor except the typed text."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            return load_minutes_page(unit.session, meeting, now=self._store.clock.now(), today=self._today(unit))

    def checks(self, meeting_id: int) -> tuple[MinutesCheck, ...]:
        """Check the saved minutes for required content and return all checks (AG-34, AG-38)."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            return load_minutes_checks(unit.session, meeting, now=self._store.clock.now(), today=self._today(unit))

    def facts(self, meeting_id: int) -> MeetingFacts:
        """Load the recorded facts of a meeting, for use in minutes and other documents."""
        with self._store.read() as unit:
            return self._load_facts(unit, meeting_id)

    def missing_content(self, meeting_id: int) -> tuple[Reason, ...]:
        """List the required content that a meeting or its saved minutes still lack (AG-34)."""
        with self._store.read() as unit:
            body = self._load_detail(unit, meeting_id).minutes.body
            return find_missing_content(self._load_facts(unit, meeting_id), body)
