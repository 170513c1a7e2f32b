"""Fill the agenda of a meeting with the usual items and the suggested ones."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.planning import queries
from secretariat.features.meetings.planning.agenda_numbering import renumber_agenda_items
from secretariat.features.meetings.planning.agenda_suggestions import load_agenda_suggestions
from secretariat.features.meetings.planning.rows import AgendaSuggestion
from secretariat.features.meetings.planning.rules.agenda_years import compute_agenda_years
from secretariat.features.meetings.planning.rules.default_agendas import CLUB_AGENDAS, DEFAULT_AGENDAS, PREVIOUS_MINUTES
from secretariat.features.meetings.planning.rules.suggestion_keys import AgendaSuggestionKind
from secretariat.features.meetings.queries.applicable_statutes import requires_minutes_approval
from secretariat.features.meetings.queries.meetings import load_agenda_records, load_meeting_statutes
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject, get_default_ballot
from secretariat.features.meetings.rules.standard_resolutions import get_standard_resolution_text
from secretariat.features.meetings.rules.states import AssemblyPart, Ballot, MeetingState


def create_default_agenda(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """Give a new meeting the default agenda of its kind, plus the items left by earlier meetings."""
    unit.session.flush()
    association = association_queries.load_association_detail(unit.session)
    seasons = FinancialYears.from_settings(association.year_kind, association.year_start_month, ())
    suggestions = load_agenda_suggestions(unit.session, meeting)

    is_club = not association.member_kind.has_organisations
    default_items = list((CLUB_AGENDAS if is_club else DEFAULT_AGENDAS)[meeting.kind])
    if meeting.kind in ASSEMBLIES and meeting.held_on < today:
        # An item without a vote asks for nothing, so it would reach the minutes without anyone confirming it.
        default_items = [item for item in default_items if item.ballot is not Ballot.NONE]

    has_approval = any(suggestion.kind is AgendaSuggestionKind.APPROVAL for suggestion in suggestions)
    if not has_approval and not is_club and _approves_unrecorded_minutes(unit.session, meeting):
        default_items.insert(0, PREVIOUS_MINUTES)

    is_secret = load_meeting_statutes(unit.session, meeting).elections_are_secret
    for position, item in enumerate(default_items, start=1):
        is_financial = item.subject in (AgendaSubject.ACCOUNTS, AgendaSubject.BUDGET)
        years = compute_agenda_years(association.financial_years if is_financial else seasons, meeting.held_on)
        title = _(item.title, **years)
        unit.add(
            MeetingAgendaItem(
                meeting_id=meeting.id,
                position=position,
                title=title,
                details=get_standard_resolution_text(item.subject, meeting.kind, title),
                ballot=get_default_ballot(item.subject, item.ballot, elections_are_secret=is_secret),
                subject=item.subject,
                part=item.part,
            )
        )

    insert_suggestions(unit, meeting, suggestions, suggestions)


def _approves_unrecorded_minutes(session: Session, meeting: Meeting) -> bool:
    """Return whether an assembly must approve the minutes of a previous one, although none is recorded."""
    return (
        requires_minutes_approval(session, meeting, meeting.held_on)
        and meeting.kind in (MeetingKind.ORDINARY, MeetingKind.MIXED)
        and not queries.has_earlier_meeting(session, meeting)
    )


def insert_suggestions(
    unit: WriteUnit, meeting: Meeting, chosen: Sequence[AgendaSuggestion], suggestions: Sequence[AgendaSuggestion]
) -> None:
    """Insert the ``chosen`` suggestions at the start of the agenda, and co-options just before the elections.

    ``suggestions`` are all those of the meeting: they tell which of its items were suggested earlier.
    """
    order = {kind: rank for rank, kind in enumerate(AgendaSuggestionKind)}
    rank_by_key = {}
    for suggestion in suggestions:
        if suggestion.kind is not AgendaSuggestionKind.RATIFICATION:
            rank_by_key[suggestion.about] = order[suggestion.kind]
            rank_by_key[suggestion.title] = order[suggestion.kind]

    items = load_agenda_records(unit.session, meeting.id)
    for suggestion in sorted(chosen, key=lambda entry: order[entry.kind]):
        namesake = next(
            (existing for existing in items if existing.title == suggestion.title and existing.carried_from_id is None),
            None,
        )
        if suggestion.item_id is not None and namesake is not None:  # A recurring item is already on the agenda.
            namesake.carried_from_id = suggestion.item_id
            continue

        item = copy_fields(
            MeetingAgendaItem,
            suggestion,
            meeting_id=meeting.id,
            position=0,  # until the items are renumbered below
            carried_from_id=suggestion.item_id,
            is_late=meeting.state is not MeetingState.DRAFT,
        )

        if suggestion.kind is AgendaSuggestionKind.RATIFICATION:
            index = _find_ratification_index(items)
        else:
            # It goes after the suggested items of its own kind and of earlier kinds.
            rank = order[suggestion.kind]
            index = sum(rank_by_key.get(existing.about or existing.title, len(order)) <= rank for existing in items)
        items.insert(index, item)
        items = renumber_agenda_items(items)
        unit.add(item)


def _find_ratification_index(items: Sequence[MeetingAgendaItem]) -> int:
    """Return the index of the first election, else the index after the last voted ordinary item."""
    for index, item in enumerate(items):
        if queries.is_election(item):
            return index

    ordinary = [
        index
        for index, item in enumerate(items)
        if item.part is AssemblyPart.ORDINARY and item.ballot is not Ballot.NONE
    ]
    return ordinary[-1] + 1 if ordinary else len(items)
