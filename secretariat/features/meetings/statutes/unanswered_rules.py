"""Ask a rule of the statutes when it first matters to a meeting, and apply the answer to that meeting."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from secretariat.core.i18n import _, screen_language
from secretariat.core.questions import ChoiceQuestion, ask_choices
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.queries import load_statute_rows
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.association.rules.statutes_in_force import select_rules_in_force
from secretariat.features.association.save_statute_rules import save_statute_rules
from secretariat.features.meetings.models.meetings import Attendance, Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.queries.applicable_statutes import (
    EXTRAORDINARY_PART_KEY,
    build_statutes_snapshot,
    load_statutes_for_subject,
)
from secretariat.features.meetings.queries.meetings import load_meeting_statutes, load_resolutions
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.states import SECOND_CONVOCATION, AttendanceStatus, MeetingState
from secretariat.features.meetings.statutes.rule_changes import sync_resolution_rules
from secretariat.features.meetings.statutes.rules import topics
from secretariat.features.meetings.statutes.rules.topics import RuleTopic
from secretariat.features.meetings.voting.queries.resolutions import build_majority_rule, get_resolution_rule
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule
from secretariat.features.meetings.voting.rules.result_snapshots import VoteFigures
from secretariat.features.meetings.voting.service.decisions import decide_votes_again
from secretariat.features.meetings.voting.service.resolution_records import set_majority_rule

_TOPICS_BY_SUBJECT = {AgendaSubject.STATUTES: topics.AMENDMENT, AgendaSubject.DISSOLUTION: topics.DISSOLUTION}


def settle_rules_that_now_matter(unit: WriteUnit) -> None:
    """Settle the rules that an action has made relevant, whichever screen it came from."""
    for meeting_id, topic in dict.fromkeys(_iter_raised_topics(unit)):
        settle_topic(unit, unit.get(Meeting, meeting_id), topic)
    unit.session.flush()


def _iter_raised_topics(unit: WriteUnit) -> Iterator[tuple[int, RuleTopic]]:
    def load_written(model: Any, *columns: str) -> list[Any]:
        rows = (unit.session.get(model, row_id) for row_id in unit.find_changed_rows(model, *columns))
        return [row for row in rows if row is not None]

    for row in (*load_written(MeetingAgendaItem, "subject"), *load_written(Resolution, "own_subject")):
        if row.subject in _TOPICS_BY_SUBJECT:
            yield row.meeting_id, _TOPICS_BY_SUBJECT[row.subject]

    for meeting in load_written(Meeting, "state"):
        if meeting.state is MeetingState.QUORUM_FAILED:
            yield meeting.id, topics.SECOND_MEETING
    for meeting in load_written(Meeting, "rank"):
        if meeting.rank == SECOND_CONVOCATION:
            yield meeting.id, topics.SECOND_MEETING

    for meeting in load_written(Meeting, "video_link"):
        if meeting.video_link:
            yield meeting.id, topics.VIDEO
    for line_id, (_before, after) in unit.find_changed_rows(Attendance, "presence").items():
        if after["presence"] == AttendanceStatus.REMOTE:
            yield after.get("meeting_id") or unit.get(Attendance, line_id).meeting_id, topics.VIDEO

    for resolution in load_written(Resolution, "figures"):
        if resolution.figures is not None:
            tally = VoteFigures.from_json(resolution.figures).tally
            if 0 < tally.for_count == tally.against_count:
                yield resolution.meeting_id, topics.TIE


def settle_topic(unit: WriteUnit, meeting: Meeting, topic: RuleTopic) -> None:
    """Ask a topic unless it was answered, and apply its rules to the meeting even if it is already convened."""
    if meeting.kind not in topic.kinds:
        return

    answers = _ask_unless_answered(unit, meeting, topic)
    if not answers and meeting.statutes is None:
        return

    former_rules = _load_statutory_majorities(unit, meeting)
    if answers:
        with sync_resolution_rules(unit):
            save_statute_rules(unit, answers)
    is_copied = _copy_into_snapshot(unit, meeting, topic, is_new=bool(answers))
    if not answers and not is_copied:
        return

    for resolution, rule in _load_statutory_majorities(unit, meeting).items():
        if get_resolution_rule(resolution) == former_rules[resolution]:
            set_majority_rule(resolution, rule)
        elif topic is topics.TIE and rule.has_casting_vote:
            resolution.has_casting_vote = True
    decide_votes_again(unit, meeting)

    if topic is topics.VIDEO and not load_meeting_statutes(unit.session, meeting).allows_remote:
        unit.notices.append(_("Your statutes do not allow attendance by video."))
    if topic is topics.TIE and any(answer.value for answer in answers):
        unit.notices.append(_("The chair decides this tie. Open the vote to enter the chair’s choice."))


@screen_language()
def _ask_unless_answered(unit: WriteUnit, meeting: Meeting, topic: RuleTopic) -> list[SetStatute]:
    """Return the rules to record; none if the topic was answered before, or if nobody can be asked."""
    kind = topic.assembly_kind if meeting.kind in ASSEMBLIES else meeting.kind
    recorded = load_statute_rows(unit.session)
    answered = set(select_rules_in_force(recorded, kind, meeting.held_on))
    if kind is not MeetingKind.EXTRAORDINARY:  # An ordinary majority says nothing about changing the statutes.
        answered.update(select_rules_in_force(recorded, meeting.kind, meeting.held_on))

    # The quorum of online voters may have been recorded with the quorum itself.
    if answered.intersection(topic.names) - {"quorum_counts_advance"}:
        return []

    fields = tuple(
        (_(label), tuple(blank.format_value(*option) for option in blank.options))
        for label, blank in topic.blanks.items()
    )
    question = ChoiceQuestion(
        title=_(topic.question),
        text=_("This is asked only once. You can change the answer in “Your statutes”, under “Other rules”."),
        fields=fields,
        no_choice=_("Our statutes do not mention it"),
    )
    choices = ask_choices(question)
    if choices is None:
        return []

    values: dict[str, Any] = {}
    for blank, index in zip(topic.blanks.values(), choices, strict=True):
        if index is not None:
            values |= blank.to_rule_values(blank.options[index])
    return [
        SetStatute(meeting_kind=kind, name=name, value=values.get(name), is_silent=name not in values)
        for name in topic.names
        if name in values or name not in answered
    ]


def _copy_into_snapshot(unit: WriteUnit, meeting: Meeting, topic: RuleTopic, *, is_new: bool) -> bool:
    """Add a topic's rules to those frozen in a meeting, if they are new or missing. Return whether any changed."""
    frozen = meeting.statutes
    if frozen is None:
        return False

    with unit.session.no_autoflush:
        meeting.statutes = None  # Otherwise the snapshot would be built from the frozen one.
        current = build_statutes_snapshot(unit.session, meeting)
        meeting.statutes = frozen

    # Only a second or an extraordinary assembly opens under a quorum that these rules change.
    is_extraordinary = meeting.kind is MeetingKind.EXTRAORDINARY
    is_derived = meeting.rank == SECOND_CONVOCATION if topic is topics.SECOND_MEETING else is_extraordinary
    names = {*topic.names, *topic.derived} if is_derived else set(topic.names)

    def complete(old: dict[str, Any], new: dict[str, Any]) -> dict[str, Any]:
        unsaid = set(old.get("unsaid", ()))
        stated = set(topic.names).difference(new["unsaid"])
        if not stated or not (is_new or stated & unsaid):
            return old
        articles = {name: article for name, article in old.get("articles", {}).items() if name not in names}
        articles |= {name: article for name, article in new["articles"].items() if name in names}
        unsaid = (unsaid - names) | names.intersection(new["unsaid"])
        return old | {name: new[name] for name in names} | {"articles": articles, "unsaid": sorted(unsaid)}

    snapshot = dict(frozen)
    if is_extraordinary or topic.assembly_kind is MeetingKind.ORDINARY:
        snapshot |= complete(frozen, current)
    if EXTRAORDINARY_PART_KEY in frozen and EXTRAORDINARY_PART_KEY in current:
        snapshot[EXTRAORDINARY_PART_KEY] = complete(frozen[EXTRAORDINARY_PART_KEY], current[EXTRAORDINARY_PART_KEY])
    meeting.statutes = snapshot
    return snapshot != frozen


def _load_statutory_majorities(unit: WriteUnit, meeting: Meeting) -> dict[Resolution, MajorityRule]:
    session = unit.session
    return {
        vote: build_majority_rule(load_statutes_for_subject(session, meeting, vote.part, vote.subject))
        for vote in load_resolutions(session, meeting.id)
    }
