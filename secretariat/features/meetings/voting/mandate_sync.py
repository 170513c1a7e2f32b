"""Keep the mandates in step with the elections."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from datetime import date
from functools import partial
from typing import Any, NamedTuple

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.board_writer import end_at_successor
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.new_mandates import build_mandate
from secretariat.features.committees.officer_changes import ElectionWriter, unseat_officers
from secretariat.features.committees.queries.mandates import load_committee_mandates
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Candidate, Election
from secretariat.features.meetings.rules.states import MeetingState, MinutesState
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries.election_results import load_election_result
from secretariat.features.meetings.voting.queries.eligibility import is_outgoing
from secretariat.features.meetings.voting.rules.election_winners import keeps_seat
from secretariat.features.members.queries.merges import resolve_merged_party_id

_NEW_MANDATE = (Mandate.__tablename__, "insert")
_EDITABLE_COLUMNS = (
    Mandate.function,
    Mandate.title,
    Mandate.planned_end_on,
    Mandate.ended_on,
    Mandate.end_reason,
    Mandate.signature,
    Mandate.lot,
)


@contextmanager
def reapply_elections(unit: WriteUnit, since: date) -> Iterator[None]:
    """Take back the offices won from ``since`` on, run the block, then apply the closed elections in date order.

    The offices then do not depend on the order in which facts were typed. The elections of finished minutes take
    part only if an earlier election changes.
    """
    query = (
        select(Election, Meeting)
        .join(Meeting, Meeting.id == Election.meeting_id)
        .join(Committee, Committee.id == Election.committee_id)
        .where(Election.is_closed, Meeting.held_on >= since)
        # On the same day, the bureau is chosen from the new board.
        .order_by(Meeting.held_on, Committee.kind == CommitteeKind.BUREAU, Election.id)
    )

    finished = unit.session.scalars(query.where(Meeting.minutes_state == MinutesState.SEALED)).all()
    kept_ids = [row.id for row in finished if since == SINCE_ALWAYS or not _has_all_its_mandates(unit, row)]
    query = query.where(Election.id.not_in(kept_ids))

    applied = [row for row in unit.session.scalars(query) if row.mandate_changes]
    edits = {row.id: _reverse_election(unit, row) for row in sorted(applied, key=_get_applied_order, reverse=True)}
    yield
    for election, meeting in unit.session.execute(query.where(Meeting.state != MeetingState.CANCELLED)).all():
        _apply_election(unit, meeting, election, edits.get(election.id, {}))
    unit.session.flush()


def _get_applied_order(election: Election) -> tuple[str, bool, int]:
    """Return the key that sorts elections in the order in which they were applied."""
    changes = election.mandate_changes or {}
    return changes["day"], changes.get("is_bureau", False), election.id


def _has_all_its_mandates(unit: WriteUnit, election: Election) -> bool:
    """Return whether an election can be applied again without bringing back a mandate that a user deleted."""
    if not election.mandate_changes:
        return False
    mandate_ids = list(election.mandate_changes["added"])
    if unit.get(Committee, election.committee_id).kind is not CommitteeKind.BUREAU:
        candidates = election_queries.load_candidates(unit.session, election.id)
        mandate_ids += [row.mandate_id for row in candidates if keeps_seat(row)]
    return all(mandate_id and unit.session.get(Mandate, mandate_id) for mandate_id in mandate_ids)


class _MandateValues(NamedTuple):
    """Hold the editable values that a mandate has now and, as text, those that its election gave it."""

    current: dict[str, Any]
    granted: dict[str, str]


_LaterEdits = dict[tuple[int, int], _MandateValues]  # by (committee id, person id)


def _read_editable_values(mandate: Mandate) -> dict[str, Any]:
    return {column.key: getattr(mandate, column.key) for column in _EDITABLE_COLUMNS}


def _reverse_election(unit: WriteUnit, election: Election) -> _LaterEdits:
    """Take back the offices of an election, and return what was entered on their mandates since."""
    changes = election.mandate_changes or {}
    meeting = unit.get(Meeting, election.meeting_id)

    edits: _LaterEdits = {}
    for mandate in unit.session.scalars(select(Mandate).where(Mandate.id.in_(changes["added"]))).all():
        granted = changes.get("granted", {}).get(str(mandate.id), {"ended_on": "", "end_reason": "", "signature": ""})
        edits[mandate.committee_id, mandate.person_id] = _MandateValues(_read_editable_values(mandate), granted)

    candidates = election_queries.load_candidates(unit.session, election.id)
    for candidate in candidates:
        if candidate.mandate_id in changes["added"]:
            candidate.mandate_id = None
    unseat_officers(unit, changes)

    if _is_outdated(election, meeting):
        for candidate in candidates:
            take_back_seat(unit, candidate)
    election.mandate_changes = None
    return edits


def _apply_election(unit: WriteUnit, meeting: Meeting, election: Election, edits: _LaterEdits) -> None:
    """Give the winners of an election their seats and offices, and note the changes so that they can be reversed."""
    committee = unit.get(Committee, election.committee_id)
    resolve = partial(resolve_merged_party_id, unit.session)
    candidates = election_queries.load_candidates(unit.session, election.id)
    winners = {resolve(row.person_id): row for row in candidates if row.person_id and keeps_seat(row)}
    if committee.kind is not CommitteeKind.BUREAU:  # A seat in the bureau comes and goes with its office.
        _grant_seats(unit, meeting, election, winners)

    ends_on = election_queries.compute_mandate_end(election, meeting, committee)
    keeps_terms = not (meeting.kind in ASSEMBLIES or election.mandate_ends_on or election.ends_at_next_assembly)
    writer = ElectionWriter(unit, meeting.held_on, committee, ends_on, election.lot, keeps_terms=keeps_terms)
    changes = writer.apply(load_election_result(unit.session, meeting, election, winners))
    changes |= {"granted": {}, "is_bureau": committee.kind is CommitteeKind.BUREAU}
    for mandate_id in changes["added"]:
        mandate = unit.get(Mandate, mandate_id)
        granted = {name: str(value or "") for name, value in _read_editable_values(mandate).items()}
        changes["granted"][str(mandate_id)] = granted
        before = edits.get((mandate.committee_id, mandate.person_id), _MandateValues(current={}, granted={}))

        # What was entered since, such as a resignation, stands unless the correction changes that very value.
        for name, value in before.current.items():
            if granted[name] == before.granted.get(name):
                setattr(mandate, name, value)

        winner = winners.get(mandate.person_id)
        if winner is not None and winner.mandate_id is None and mandate.committee_id == committee.id:
            winner.mandate_id = mandate_id
    election.mandate_changes = changes


def _grant_seats(unit: WriteUnit, meeting: Meeting, election: Election, winners: Mapping[int, Candidate]) -> None:
    """Seat the winners who have no mandate from this election yet. A re-election ends the former mandate."""
    committee = unit.get(Committee, election.committee_id)
    waiting = {person_id: candidate for person_id, candidate in winners.items() if candidate.mandate_id is None}
    mandates = load_committee_mandates(unit.session, committee.id)
    for mandate in mandates:
        if mandate.person_id in waiting and is_outgoing(mandate, meeting.held_on, mandates):
            mandate.ended_on = meeting.held_on

    for person_id, candidate in waiting.items():
        mandate = build_mandate(
            committee_id=committee.id,
            person_id=person_id,
            organisation_id=candidate.organisation_id,
            starts_on=meeting.held_on,
            planned_end_on=election_queries.compute_mandate_end(election, meeting, committee),
            lot=election.lot,
        )
        candidate.mandate_id = unit.add(mandate).id
        end_at_successor(unit, mandate, meeting.held_on)


def take_back_seat(unit: WriteUnit, candidate: Candidate) -> None:
    """Delete the mandate that an election granted, and resume the one that it renewed."""
    if candidate.mandate_id is None:
        return
    mandate = unit.get(Mandate, candidate.mandate_id)
    candidate.mandate_id = None

    for other in load_committee_mandates(unit.session, mandate.committee_id):
        if other.person_id == mandate.person_id and other.ended_on == mandate.starts_on and not other.end_reason:
            is_within_term = mandate.ended_on and mandate.ended_on < (other.planned_end_on or date.max)
            other.ended_on = mandate.ended_on if is_within_term else None
        if other.replaces_id == mandate.id:
            other.replaces_id = None

    unit.session.flush()
    unit.delete(mandate)


def set_term(unit: WriteUnit, election: Election, ends_on: date | None, *, ends_at_next_assembly: bool = False) -> None:
    """Change when the mandates of an election end. Call it inside :func:`reapply_elections`.

    Raises ``ValidationError`` if they would not end after the meeting.
    """
    meeting = unit.get(Meeting, election.meeting_id)
    if (ends_on, ends_at_next_assembly) == (election.mandate_ends_on, election.ends_at_next_assembly):
        return
    if ends_on is not None and ends_on <= meeting.held_on:
        raise ValidationError({"ends_on": UserError(N_("Mandates must end after the meeting. Enter a later date."))})

    election.mandate_ends_on = ends_on
    election.ends_at_next_assembly = ends_at_next_assembly

    end = election_queries.compute_mandate_end(election, meeting, unit.get(Committee, election.committee_id))
    for candidate in election_queries.load_candidates(unit.session, election.id):
        if candidate.mandate_id is not None:
            unit.get(Mandate, candidate.mandate_id).planned_end_on = end


def _is_outdated(election: Election, meeting: Meeting) -> bool:
    """Return whether a meeting was moved or cancelled since its election was applied."""
    changes = election.mandate_changes
    return changes is not None and (
        meeting.state is MeetingState.CANCELLED or changes["day"] != meeting.held_on.isoformat()
    )


def _has_entered_former_officers(unit: WriteUnit) -> bool:
    """Return whether this action added a mandate that is held since always."""
    entered_ids = [change.first_id for change in unit.row_changes if (change.table, change.operation) == _NEW_MANDATE]
    if not entered_ids:
        return False
    query = select(Mandate.id).where(Mandate.id.in_(entered_ids), Mandate.starts_on == SINCE_ALWAYS)
    return unit.session.scalar(query.limit(1)) is not None


def sync_elections(unit: WriteUnit) -> None:
    """Apply elections again after their meeting was moved, cancelled or restored, or former officers were entered."""
    if unit.kind != "do":
        return

    # Applying the elections again is all that is wanted, so the ``with`` blocks below are empty.
    if _has_entered_former_officers(unit):
        with reapply_elections(unit, SINCE_ALWAYS):
            pass

    for meeting_id, (before, _after) in unit.find_changed_rows(Meeting, "held_on", "state").items():
        is_restored = before.get("state") == MeetingState.CANCELLED
        for election in load_records_by(unit.session, Election.meeting_id, meeting_id):
            meeting = unit.get(Meeting, meeting_id)
            if election.mandate_changes and _is_outdated(election, meeting):
                with reapply_elections(unit, min(meeting.held_on, date.fromisoformat(election.mandate_changes["day"]))):
                    pass
            elif is_restored and election.is_closed and not election.mandate_changes:
                with reapply_elections(unit, meeting.held_on):
                    pass
