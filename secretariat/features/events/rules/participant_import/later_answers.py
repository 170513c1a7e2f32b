"""Find the lines of a participant list that a later answer of the same person replaces."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from secretariat.core.name_comparison import NamesakeGroups
from secretariat.features.events.rules.participant_import.directory_index import may_be_same_firm
from secretariat.features.events.rules.participant_import.match_types import ParticipantCandidateKind, ParticipantMatch
from secretariat.features.events.rules.participant_import.participant_line import ParticipantLine
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportAction,
    ParticipantImportAnswers,
    ParticipantImportStep,
)


def find_replaced_answers(
    matches: Sequence[ParticipantMatch], answers: ParticipantImportAnswers
) -> dict[str, ParticipantImportStep]:
    """Return the steps of the replaced lines and of their companions, by line id.

    Tickets are left out, since each has its own status. If two guests of one name have different addresses and
    contradict each other, the user is asked whether they are one person.
    """
    by_person: defaultdict[int, list[ParticipantMatch]] = defaultdict(list)
    by_name: NamesakeGroups[ParticipantMatch] = NamesakeGroups()
    steps: dict[str, ParticipantImportStep] = {}

    # Latest first, so that a group holds only later answers. Of two equals, the lower line is later.
    answered = [match for match in matches if _is_personal_answer(match.line)]
    answered.sort(key=_rank_answer)
    for match in reversed(answered):
        line = match.line
        candidate = match.best_choice
        person_id = candidate.person_id if match.is_sure else None
        group = by_person[person_id] if person_id else by_name[line.name or candidate.name]
        later = [other.line for other in group if _is_explicit(other.line) or other.line.ordered_at]
        if not person_id:
            later = [other for other in later if may_be_same_firm(line.organisation, other.organisation)]
        group.append(match)

        if all(other.is_active for other in later) and line.is_active and line.is_further_payment(later):
            continue
        if any(person_id or _may_share_email(line, other) for other in later):
            steps[line.id] = _build_replaced_step(match)
        elif any(other.listed_state is not line.listed_state for other in later):
            step = _build_namesake_step(match, answers.twice.get(line.id))
            if step is not None:
                steps[line.id] = step

    # Companions are listed after their host, and are replaced with her.
    is_host_replaced = False
    for match in matches:
        if not match.line.is_companion:
            is_host_replaced = match.line.id in steps
        elif is_host_replaced:
            steps[match.line.id] = _build_replaced_step(match)
    return steps


def _is_personal_answer(line: ParticipantLine) -> bool:
    """Return whether a line says who comes, and is not a ticket, a companion or a refund."""
    return line.listed_state is not None and not (line.ticket or line.is_companion or line.is_given_back)


def _build_namesake_step(match: ParticipantMatch, chosen_key: str | None) -> ParticipantImportStep | None:
    """Build the step that asks whether a guest is her later namesake; None once the user has said that she is not."""
    candidate = match.best_choice
    same_person = candidate._replace(kind=ParticipantCandidateKind.SAME)
    other_person = candidate._replace(kind=ParticipantCandidateKind.OTHER)
    if chosen_key == other_person.key:
        return None

    return ParticipantImportStep(
        line=match.line,
        reason=match.reason,
        action=ParticipantImportAction.SUPERSEDED if chosen_key else ParticipantImportAction.CHOOSE,
        choices=(same_person, other_person),
        participant=same_person if chosen_key else None,
        is_twice=True,
    )


def _is_explicit(line: ParticipantLine) -> bool:
    """Return whether a line gives an answer, and does not only mention a person."""
    return bool(line.status) or not line.is_active


def _rank_answer(match: ParticipantMatch) -> tuple[float, bool]:
    """Return the key that sorts answers from earliest to latest; at the same time, an explicit one is later."""
    timestamp = match.line.ordered_at.timestamp() if match.line.ordered_at else 0
    return timestamp, _is_explicit(match.line)


def _may_share_email(line: ParticipantLine, other: ParticipantLine) -> bool:
    return len({line.own_email.lower(), other.own_email.lower()} - {""}) <= 1


def _build_replaced_step(match: ParticipantMatch) -> ParticipantImportStep:
    return ParticipantImportStep(
        line=match.line,
        reason=match.reason,
        action=ParticipantImportAction.SUPERSEDED,
        participant=match.best_choice if match.is_sure else None,
    )
