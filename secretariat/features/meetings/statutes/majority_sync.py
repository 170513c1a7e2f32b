"""Update the majority of resolutions when the subject or part of their agenda item changes."""

from __future__ import annotations

from collections.abc import Iterator

from secretariat.core.i18n import _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_subject
from secretariat.features.meetings.queries.meetings import load_resolutions
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import ResolutionState, VoteProcedure
from secretariat.features.meetings.voting.queries.resolutions import build_majority_rule, get_resolution_rule


def sync_majorities(unit: WriteUnit) -> Iterator[str]:
    """Update the statutory majority of resolutions after their agenda item changed.

    Yields a notice for each resolution that keeps its majority, changes its result or now needs a secret ballot.
    """
    session = unit.session
    changed = unit.find_changed_rows(MeetingAgendaItem, MeetingAgendaItem.subject.key, MeetingAgendaItem.part.key)
    for item_id, (before, _after) in changed.items():
        if not before:
            continue

        from secretariat.features.meetings.voting.service.resolution_records import set_majority_rule
        from secretariat.features.meetings.voting.service.resolution_results import decide_resolution_again

        item = unit.get(MeetingAgendaItem, item_id)
        meeting = unit.get(Meeting, item.meeting_id)
        former_subject = AgendaSubject(before.get("subject", item.subject))
        for resolution in load_resolutions(session, meeting.id):
            if resolution.agenda_item_id != item_id or resolution.subject is not item.subject:
                continue

            former_rule = build_majority_rule(
                load_statutes_for_subject(session, meeting, resolution.part, former_subject)
            )
            was_in_part = resolution.part is AssemblyPart(before.get("part", item.part))
            if was_in_part and meeting.kind is MeetingKind.MIXED:
                resolution.part = item.part

            statutes = load_statutes_for_subject(session, meeting, resolution.part, item.subject)
            new_rule = build_majority_rule(statutes)
            if get_resolution_rule(resolution) == former_rule:
                set_majority_rule(resolution, new_rule)
                yield from decide_resolution_again(unit, meeting, resolution)
            elif new_rule not in (former_rule, get_resolution_rule(resolution)):
                yield _("The majority of resolution {number} was not changed. Check it.", number=resolution.number)

            wants_secret = statutes.statutes_vote_secret and item.subject is AgendaSubject.STATUTES
            is_pending = resolution.state is ResolutionState.PENDING
            if wants_secret and is_pending and resolution.method is not VoteProcedure.SECRET:
                yield _(
                    "The statutes require a secret ballot for resolution {number}. Change its voting method.",
                    number=resolution.number,
                )

    session.flush()
