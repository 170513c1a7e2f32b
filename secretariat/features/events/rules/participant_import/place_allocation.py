"""Share an event's free places among the lines of a participant list."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from secretariat.features.events.rules.events import OCCUPYING_STATES, RegistrationState
from secretariat.features.events.rules.participant_import.plan_types import (
    ADDING_ACTIONS,
    ParticipantImportAction,
    ParticipantImportContext,
    ParticipantImportPlan,
    ParticipantImportStep,
)


def _count_taken_places(context: ParticipantImportContext, steps: Sequence[ParticipantImportStep]) -> int:
    """Count the places taken once withdrawals are applied and the waiting list has moved up."""
    states = {registration.key: registration.state for registration in context.registrations}
    has_withdrawals = any(step.is_ticked_withdrawal for step in steps)
    for step in steps:
        if step.registration is None:
            continue
        key = step.registration.key
        state = step.registration.state
        if step.is_ticked and state in (RegistrationState.CANCELLED, RegistrationState.WAITING) and key in states:
            states[key] = state
        if states.get(key) is RegistrationState.WAITING and (step.line.is_waiting or step.action in ADDING_ACTIONS):
            del states[key]  # not in line for a freed place

    counts = Counter(states.values())
    taken = sum(counts[state] for state in OCCUPYING_STATES)
    if context.capacity is not None and context.promotes_waiting and has_withdrawals:
        taken += max(0, min(context.capacity - taken, counts[RegistrationState.WAITING]))
    return taken


def allocate_places(context: ParticipantImportContext, steps: Sequence[ParticipantImportStep]) -> ParticipantImportPlan:
    """Give freed places to the existing waiting list, then the rest to the imported lines in order.

    Someone whom the list itself puts on the waiting list gets no place, even if one is free.
    """
    taken = _count_taken_places(context, steps)
    added = 0
    waiting_keys = set()
    placed = []
    for step in steps:
        is_full = context.capacity is not None and taken + added >= context.capacity and not context.is_over
        must_wait = step.action is ParticipantImportAction.REGISTER and (is_full or step.line.is_waiting)
        had_place = step.before is not None and step.before.state in OCCUPYING_STATES
        if step.registration is not None and (step.registration.key in waiting_keys or must_wait):
            waiting_keys.add(step.registration.key)
            action = ParticipantImportAction.WAIT if step.action is ParticipantImportAction.REGISTER else step.action
            waiting = replace(step.registration, state=RegistrationState.WAITING)
            step = replace(step, action=action, registration=waiting)
        elif step.is_ticked and step.action in ADDING_ACTIONS and not had_place:
            added += 1
        placed.append(step)

    return ParticipantImportPlan(steps=tuple(placed), taken=taken, added=added)
