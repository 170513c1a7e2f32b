"""What another subject or another part of an item means for the rule of its resolutions."""

from __future__ import annotations

from collections.abc import Iterator

from secretariat.association.rules import MeetingKind
from secretariat.base.i18n import _
from secretariat.meetings.reads.ruling import statutes_of_subject
from secretariat.meetings.records import AgendaItem, Meeting
from secretariat.meetings.rules import Part
from secretariat.meetings.rules.subjects import Subject
from secretariat.meetings.voting.reads import majority_rule, resolution_records, rule_of
from secretariat.meetings.voting.rules.words import ResolutionState, VoteMethod
from secretariat.store.units import WriteUnit


def rules_entailed(unit: WriteUnit) -> Iterator[str]:
    """A resolution that waits under the rule of the statutes takes that of the item as it is now; another is told."""
    session = unit.session
    for item_id, (before, _after) in unit.changed(AgendaItem, AgendaItem.subject.key, AgendaItem.part.key).items():
        if not before:
            continue
        from secretariat.meetings.voting.service.resolutions import set_rule  # every action comes here: load it late

        item = unit.get(AgendaItem, item_id)
        meeting, subject = unit.get(Meeting, item.meeting_id), Subject(before.get("subject", item.subject))
        for each in resolution_records(session, meeting.id):
            if each.agenda_item_id != item_id or each.state is not ResolutionState.PENDING:
                continue
            former = majority_rule(statutes_of_subject(session, meeting, each.part, subject))
            if meeting.kind is MeetingKind.MIXED and each.part is Part(before.get("part", item.part)):
                each.part = item.part
            statutes = statutes_of_subject(session, meeting, each.part, item.subject)
            if rule_of(each) == former:
                set_rule(each, majority_rule(statutes))
            elif former != majority_rule(statutes) != rule_of(each):
                yield _("Resolution {number} keeps its own majority: check it.", number=each.number)
            wants_secret = statutes.statutes_vote_secret and item.subject is Subject.STATUTES
            if wants_secret and each.method is not VoteMethod.SECRET:
                yield _("The statutes ask for a secret ballot on resolution {number}: change it.", number=each.number)
    session.flush()
