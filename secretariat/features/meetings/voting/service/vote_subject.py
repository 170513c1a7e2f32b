"""Give a vote the subject that its text suggests, with that subject's majority."""

from __future__ import annotations

from secretariat.core.i18n import _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_subject
from secretariat.features.meetings.rules.agenda_subjects import SPECIAL_RULE_SUBJECTS, AgendaSubject
from secretariat.features.meetings.rules.voted_subjects import guess_voted_subject
from secretariat.features.meetings.voting.queries.resolutions import (
    build_majority_rule,
    get_resolution_rule,
)
from secretariat.features.meetings.voting.service.resolution_records import (
    set_majority_rule,
)
from secretariat.features.meetings.voting.subject_questions import ask_for_voted_subject


def settle_vote_subject(unit: WriteUnit, meeting: Meeting, resolution: Resolution, former_text: str) -> bool:
    """Ask whether a vote takes the subject that its text suggests, and return whether its majority changed.

    The other votes of its agenda item keep their subject. An answer stands until the text suggests something else.
    """
    unit.session.flush()
    unit.session.expire(resolution, ["item"])
    former = resolution.subject
    suggested = guess_voted_subject(f"{resolution.title}. {resolution.text}", meeting.kind)
    if suggested is former:
        return False

    formerly_suggested = guess_voted_subject(f"{resolution.title}. {former_text}", meeting.kind)
    if resolution.own_subject is not None and suggested is formerly_suggested:
        return False
    if resolution.has_item_text and resolution.item is not None and suggested is resolution.item.declined_subject:
        return False
    follows_item = resolution.own_subject in (None, AgendaSubject.OTHER)
    if follows_item and (suggested is AgendaSubject.OTHER or former in SPECIAL_RULE_SUBJECTS):
        return False

    if ask_for_voted_subject(former, suggested) is former:
        resolution.own_subject = resolution.own_subject or AgendaSubject.OTHER
        return False
    resolution.own_subject = suggested

    former_rule = build_majority_rule(load_statutes_for_subject(unit.session, meeting, resolution.part, former))
    rule = build_majority_rule(load_statutes_for_subject(unit.session, meeting, resolution.part, resolution.subject))
    if rule in (former_rule, get_resolution_rule(resolution)):
        return False
    if resolution.is_recorded_live or get_resolution_rule(resolution) != former_rule:
        unit.notices.append(
            _("The majority of resolution {number} was not changed. Check it.", number=resolution.number)
        )
        return False
    set_majority_rule(resolution, rule)
    return True
