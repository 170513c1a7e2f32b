"""Compute the effects of the statutes on the next assembly, before and after an answer."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association import queries as association_queries
from secretariat.features.association.rules import (
    ASSEMBLIES,
    PARAMETERS_BY_NAME,
    MeetingKind,
    StatuteRuleGroup,
    Statutes,
    resolve_statutes,
)
from secretariat.features.association.rules.statutes_in_force import DatedParameter
from secretariat.features.committees.queries.mandates import find_committee_by_kind, load_mandates_in_office
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_part
from secretariat.features.meetings.queries.electoral_roll import load_roll_detail
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.rules.electoral_roll import RollEntry
from secretariat.features.meetings.rules.states import AssemblyPart, MeetingState
from secretariat.features.meetings.statutes.commands import AnswerQuestion
from secretariat.features.meetings.statutes.effects import StatutesScenario, compute_statute_effects
from secretariat.features.meetings.statutes.queries import INTERVIEW_MEETING_KINDS, load_unfrozen_meetings
from secretariat.features.meetings.statutes.rows import StatuteEffect, StatuteEffectsPreview

_ASSUMED_DELAY = timedelta(days=45)  # time until the next assembly if none is planned

_ASSUMED_MEETING_ID = 0  # of the assembly that the preview assumes; it matches no record

_ROLL_RULE_NAMES = tuple(
    name
    for name, parameter in PARAMETERS_BY_NAME.items()
    if parameter.group in (StatuteRuleGroup.VOTERS, StatuteRuleGroup.GUARD)
)


def preview_answer_effects(
    session: Session, today: date, since: date, answer: AnswerQuestion | None
) -> StatuteEffectsPreview:
    """Compute the effects of the statutes on the next assembly from ``since``, before and after an answer.

    A past ``since`` counts as today. If no assembly is planned, one is assumed 45 days later.
    """
    recorded = association_queries.load_statute_rows(session)
    earliest_on = max(today, since)
    drafts = load_unfrozen_meetings(session)
    meeting = next((draft for draft in drafts if draft.kind in ASSEMBLIES and draft.held_on >= earliest_on), None)
    held_on = meeting.held_on if meeting else earliest_on + _ASSUMED_DELAY

    calculator = _EffectsCalculator(session, today)
    before = calculator.compute_for_rules(recorded, held_on, meeting)

    assemblies = select(Meeting).where(Meeting.kind.in_(ASSEMBLIES), Meeting.state != MeetingState.CANCELLED)
    latest = session.scalars(assemblies.order_by(Meeting.held_on.desc())).all()
    last = next((assembly for assembly in latest if assembly.statutes is not None), None)

    if answer is None:
        after = before
    else:
        after = calculator.compute_for_rules((*recorded, *answer.iter_rule_commands()), held_on, meeting)

    return StatuteEffectsPreview(
        title=meeting.title if meeting else "",
        held_on=held_on,
        before=before,
        after=after,
        frozen_held_on=last.held_on if last else None,
        frozen=calculator.compute_for_meeting(last) if last else {},
    )


class _EffectsCalculator:
    """Compute effects under several rule sets, loading each distinct roll once."""

    def __init__(self, session: Session, today: date) -> None:
        self._session = session
        self._today = today
        self._rolls: dict[tuple[object, ...], Sequence[RollEntry]] = {}
        body = find_committee_by_kind(session, CommitteeKind.BOARD)
        in_office = load_mandates_in_office(session, body.id, today) if body else ()
        self._board_count = len({mandate.person_id for mandate in in_office})

    def compute_for_rules(
        self, recorded: Sequence[DatedParameter], held_on: date, draft: Meeting | None
    ) -> dict[str, StatuteEffect]:
        """Compute the effects of the given rules on a hypothetical assembly."""
        meeting = Meeting(
            id=_ASSUMED_MEETING_ID, kind=MeetingKind.ORDINARY, held_on=held_on, roll_on=draft.roll_on if draft else None
        )
        return self._compute_effects(
            meeting, *(resolve_statutes(recorded, kind, held_on) for kind in INTERVIEW_MEETING_KINDS)
        )

    def compute_for_meeting(self, meeting: Meeting) -> dict[str, StatuteEffect]:
        """Compute the effects of the rules frozen in a convened assembly."""
        ordinary = load_meeting_statutes(self._session, meeting)
        board = association_queries.load_statutes_on(self._session, MeetingKind.BOARD, meeting.held_on)
        extra = load_statutes_for_part(self._session, meeting, AssemblyPart.EXTRAORDINARY)
        return self._compute_effects(meeting, ordinary, extra, board)

    def _compute_effects(
        self, meeting: Meeting, ordinary: Statutes, extra: Statutes, board: Statutes
    ) -> dict[str, StatuteEffect]:
        return compute_statute_effects(
            StatutesScenario(
                held_on=meeting.held_on,
                territory=association_queries.load_territory(self._session),
                ordinary=ordinary,
                extraordinary=extra,
                board=board,
                roll=self._load_roll(meeting, ordinary),
                extraordinary_roll=self._load_roll(meeting, extra),
                board_count=self._board_count,
            )
        )

    def _load_roll(self, meeting: Meeting, rules: Statutes) -> Sequence[RollEntry]:
        key = (meeting.id, *(getattr(rules, name) for name in _ROLL_RULE_NAMES))
        if key not in self._rolls:
            self._rolls[key] = load_roll_detail(self._session, meeting, rules, self._today).entries
        return self._rolls[key]
