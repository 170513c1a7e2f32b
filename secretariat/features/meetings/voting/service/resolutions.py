"""Store what a resolution is, whatever its result: its item, text, majority, way of voting and recusals."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, replace
from datetime import date

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Recusal, Resolution
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_subject
from secretariat.features.meetings.rules.states import AssemblyPart, MeetingState
from secretariat.features.meetings.voting.commands import RecordVote
from secretariat.features.meetings.voting.queries.resolutions import (
    build_majority_rule,
    get_resolution_rule,
    resolve_part,
)
from secretariat.features.meetings.voting.rules.for_against_majority import HALF, MajorityRule
from secretariat.features.meetings.voting.service.resolution_records import (
    add_resolution,
    find_item_resolution,
    renumber_resolutions,
    set_majority_rule,
    write_resolution_text,
)
from secretariat.features.meetings.voting.service.vote_subject import settle_vote_subject
from secretariat.features.meetings.voting.vote_positions import place_vote


def save_resolution(unit: WriteUnit, meeting: Meeting, command: RecordVote, today: date) -> Resolution:
    """Add or update the resolution of a command, and return it."""
    resolution = _get_or_add_resolution(unit, meeting, command)
    place_vote(unit.session, resolution, command.position)
    former_title = resolution.title
    former_text = resolution.text
    if command.is_off_agenda or command.agenda_item_id is not None:
        _move_to_item(unit, meeting, resolution, command.agenda_item_id)
    renumber_resolutions(unit.session, meeting.id)
    resolution.title = collapse_spaces(command.title) or resolution.title

    # From the meeting's day on, another text is an amendment: the agenda stays as it was convened.
    if command.text is not None and meeting.held_on <= today:
        resolution.text = command.text.strip()
    elif command.text is not None:
        write_resolution_text(unit, resolution, command.text.strip())
    settle_vote_subject(unit, meeting, resolution, former_title, former_text, command.subject)

    if command.majority is not None or command.base is not None:
        _set_majority(unit, meeting, resolution, command)
    if command.recusals is not None:
        _replace_recusals(unit, resolution, command.recusals)
        _set_recused_proxy_votes(meeting, resolution, command)
    if command.explanation is not None:
        resolution.explanation = command.explanation.strip()

    resolution.method = command.method or resolution.method
    resolution.attendance_totals = asdict(command.totals) if command.totals else None
    return resolution


def _get_or_add_resolution(unit: WriteUnit, meeting: Meeting, command: RecordVote) -> Resolution:
    if command.resolution_id is not None:
        return unit.load(Resolution, command.resolution_id, command.version)

    title = collapse_spaces(command.title)
    if title or command.agenda_item_id is None:
        return add_resolution(unit, meeting, command.agenda_item_id, title)

    item = unit.get(MeetingAgendaItem, command.agenda_item_id)
    return find_item_resolution(unit, item.id) or add_resolution(unit, meeting, item.id, item.title)


def _move_to_item(unit: WriteUnit, meeting: Meeting, resolution: Resolution, item_id: int | None) -> None:
    """Put a resolution under another agenda item, or none. It keeps its text, and a majority that was set by hand."""
    if item_id == resolution.agenda_item_id:
        return

    has_usual_rule = get_resolution_rule(resolution) == _load_statutory_rule(unit, meeting, resolution)
    resolution.own_text = resolution.text
    resolution.has_item_text = False

    item = unit.get(MeetingAgendaItem, item_id) if item_id else None
    resolution.agenda_item_id = item_id
    resolution.part = resolve_part(meeting, item.part if item else AssemblyPart.ORDINARY)
    resolution.is_late = item.is_late if item else meeting.state is not MeetingState.DRAFT
    unit.session.flush()
    unit.session.expire(resolution, ["item"])

    if has_usual_rule:
        set_majority_rule(resolution, _load_statutory_rule(unit, meeting, resolution))


def _load_statutory_rule(unit: WriteUnit, meeting: Meeting, resolution: Resolution) -> MajorityRule:
    return build_majority_rule(load_statutes_for_subject(unit.session, meeting, resolution.part, resolution.subject))


def _set_majority(unit: WriteUnit, meeting: Meeting, resolution: Resolution, command: RecordVote) -> None:
    """Set the share of votes that a resolution needs. The statutes' article is cited only for their own rule."""
    statutory = _load_statutory_rule(unit, meeting, resolution)
    rule = replace(get_resolution_rule(resolution), base=command.base or resolution.base, article=statutory.article)
    if command.majority is not None:
        fraction, is_strict = command.majority
        rule = replace(rule, fraction=fraction, is_strict=is_strict)
    elif rule.fraction is None and rule.base is not statutory.base:
        rule = replace(rule, fraction=HALF, is_strict=True)  # The simple majority has no base.

    set_majority_rule(resolution, rule if rule == statutory else replace(rule, article=""))


def _replace_recusals(unit: WriteUnit, resolution: Resolution, reasons: Mapping[int, str]) -> None:
    former = {row.party_id: row for row in load_records_by(unit.session, Recusal.resolution_id, resolution.id)}
    for party_id, reason in reasons.items():
        recusal = former.pop(party_id, None) or Recusal(resolution_id=resolution.id, party_id=party_id)
        recusal.reason = reason.strip()
        unit.add(recusal)

    for recusal in former.values():
        unit.delete(recusal)


def _set_recused_proxy_votes(meeting: Meeting, resolution: Resolution, command: RecordVote) -> None:
    """Store the proxies that are not cast. Raises ``ValidationError`` if the totals do not have as many."""
    totals = command.totals or meeting.totals
    resolution.recused_proxy_votes = command.recused_proxy_votes if command.recusals else 0
    if totals is not None:
        has_one_each = totals.votes is None and not totals.includes_represented
        most = totals.represented if has_one_each else totals.proxy_votes or totals.vote_count - 1
        if not 0 <= resolution.recused_proxy_votes <= most:
            error = UserError(N_("These members have {count} votes at most. Check the figures."), count=most)
            raise ValidationError({"recused_proxy_votes": error})
