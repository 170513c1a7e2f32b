"""Analyse a meeting's e-voting files to preview the import and find any problem that blocks it."""

from __future__ import annotations

import enum
import hashlib
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, time

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, Reason, _
from secretariat.core.locale_formatting import format_list, format_long_date, join_details
from secretariat.features.association.rules import Statutes
from secretariat.features.evoting.rules.anonymous_ballots import count_anonymous_ballots, has_anonymous_ballots
from secretariat.features.evoting.rules.ballot_lines import (
    SET_ASIDE,
    UNRESOLVED_BALLOT_STATUSES,
    BallotLine,
    BallotStatus,
)
from secretariat.features.evoting.rules.column_detection import (
    IDENTITY_ROLES,
    VoteColumnMapping,
    VoteColumnRole,
    detect_vote_columns,
)
from secretariat.features.evoting.rules.import_context import Poll, VoteImportContext
from secretariat.features.evoting.rules.line_counting import assign_line_statuses, group_givers_by_holder
from secretariat.features.evoting.rules.line_parsing import parse_ballot_lines
from secretariat.features.evoting.rules.poll_titles import TOPIC_KEY_PREFIX, PollTitleResolver
from secretariat.features.evoting.rules.totals import (
    AnswerTotal,
    BallotBox,
    add_voter_to_box,
    build_ballot_box,
    find_totals_mismatch,
    map_totals_to_polls,
    parse_result_totals,
    parse_table_totals,
)
from secretariat.features.evoting.rules.value_matching import (
    TICK_KEY_PREFIX,
    WORD_KEY_PREFIX,
    MappingPrompt,
    VoteAnswerParser,
)
from secretariat.features.meetings.rules.presence import QuorumCount
from secretariat.features.meetings.rules.vote_enums import ADVANCE_CHANNELS, VoteChannel
from secretariat.features.meetings.voting.rules.election_winners import RoundOutcome
from secretariat.features.meetings.voting.rules.electorate import get_allowed_advance_channels
from secretariat.features.meetings.voting.rules.imported_ballots import (
    AGAINST,
    BALLOT_COUNT_KEY,
    FOR,
    VoteImportSummary,
)
from secretariat.formats.table_reader import compute_header_signature
from secretariat.formats.table_types import VoteFile

TIE_KEY_PREFIX = "tie|"
_MAX_DAYS_FROM_MEETING = 92  # votes are cast within some weeks of their meeting


def get_channel_refusal(statutes: Statutes, channel: VoteChannel) -> str:
    """Return the untranslated reason for refusing online or postal votes, citing only a rule that was entered."""
    is_postal = channel is VoteChannel.POSTAL
    if not statutes.specifies("postal_vote_allowed" if is_postal else "electronic_vote_allowed"):
        return N_("To import these votes, first say whether your statutes allow this way of voting.")
    if is_postal:
        return N_("These votes cannot be imported because the statutes do not allow postal voting.")
    return N_("These votes cannot be imported because the statutes do not allow electronic voting.")


@dataclass(frozen=True, slots=True, kw_only=True)
class VoteImportOptions:
    """Hold the user's choices for an import of vote files.

    Attributes:
        meanings: The answer to each prompt, by key.
        people: A party id or ``SET_ASIDE``, by line number.
        totals: The totals typed, by poll key, college and answer key.
        replaces: Discards the earlier imports for the same channel and polls.
        forgets: Ignores the mappings remembered from earlier imports.
        is_confirmed: Accepts a file that seems to belong to another meeting.
    """

    meanings: Mapping[str, str] = field(default_factory=dict)
    people: Mapping[int, int] = field(default_factory=dict)
    totals: Mapping[str, Mapping[str, Mapping[str, int]]] = field(default_factory=dict)
    counted_as: VoteChannel = VoteChannel.ELECTRONIC
    current_poll_key: str = ""
    replaces: bool = False
    forgets: bool = False
    is_confirmed: bool = False

    def __post_init__(self) -> None:
        if self.counted_as not in ADVANCE_CHANNELS:
            raise ValueError("only votes cast in advance come from a file")


class VoteFileKind(enum.Enum):
    """List the kinds of vote files; an import uses at most one file of each."""

    VOTERS = enum.auto()
    TOTALS = enum.auto()
    QUESTIONS = enum.auto()


class VoteImportBlocker(enum.Enum):
    """Classify the problems that block an import by where the user fixes them."""

    STATUTES = enum.auto()
    FILE = enum.auto()
    COLUMNS = enum.auto()
    ASKS = enum.auto()
    ELSEWHERE = enum.auto()
    ROUND = enum.auto()
    ROOM = enum.auto()
    ROLL = enum.auto()
    LINES = enum.auto()
    TOTALS = enum.auto()


@dataclass(slots=True, kw_only=True)
class VoteImportPreview:
    """Hold the analysis of vote files: ``table`` is the file of voters, ``result`` the file of totals.

    ``boxes`` covers the open polls concerned and ``barred`` the others. Unresolved lines could change the
    ``uncertain_polls``. ``overridden_proxy_givers`` voted themselves despite giving a proxy. ``earlier`` lists previous
    imports for the same polls, ``translated`` the values resolved by the user's mapping. ``obstacle`` is the message of
    the ``blocker``.
    """

    table: VoteFile | None = None
    result: VoteFile | None = None
    layout: str = ""
    meanings: Mapping[str, str] = field(default_factory=dict)
    columns: VoteColumnMapping = field(default_factory=lambda: VoteColumnMapping(meanings=()))
    lines: Sequence[BallotLine] = ()
    prompts: Sequence[MappingPrompt] = ()
    translated: Mapping[str, str] = field(default_factory=dict)
    boxes: Sequence[BallotBox] = ()
    barred: Sequence[Poll] = ()
    uncertain_polls: Sequence[Poll] = ()
    overridden_proxy_givers: Sequence[int] = ()
    earlier: Sequence[VoteImportSummary] = ()
    replaces: bool = False
    voter_count: int = 0
    votes: int = 0
    quorum: QuorumCount | None = None
    blocker: VoteImportBlocker | None = None
    obstacle: Reason | None = None

    @property
    def needs_totals(self) -> bool:
        """Return whether totals are needed because the file holds no individual choices."""
        return not self.columns.has_choices and not self.columns.prompts

    @property
    def unresolved_lines(self) -> list[BallotLine]:
        return [line for line in self.lines if line.status in UNRESOLVED_BALLOT_STATUSES]

    @property
    def boxes_to_record(self) -> list[BallotBox]:
        """Return the ballot boxes that have counts or, if none has, those that have voters."""
        return [box for box in self.boxes if box.total_counts] or [box for box in self.boxes if box.voters]

    @property
    def replacing_boxes(self) -> list[BallotBox]:
        """Return the ballot boxes that replace an earlier import for their poll.

        Totals imported after their voter list replace that list in every poll.
        """
        if not self.replaces:
            return []
        recorded = self.boxes_to_record
        return [box for box in self.boxes if box in recorded or (self.table is None and not box.poll.counted)]

    @property
    def aside_count(self) -> int:
        """Return the number of responses that are not counted."""
        return sum(line.status not in (BallotStatus.COUNTED, BallotStatus.ABSENT) for line in self.lines)

    @property
    def time_range(self) -> tuple[datetime | None, datetime | None]:
        """Return the times of the first and last response, or (None, None)."""
        timestamps = [line.at for line in self.lines if line.at and line.status is not BallotStatus.ABSENT]
        return min(timestamps, default=None), max(timestamps, default=None)

    def build_summary(self, counted_as: VoteChannel, now: datetime) -> VoteImportSummary:
        """Summarise the import. Totals that follow a voter list reuse its times and uncounted responses."""
        first_at, last_at = self.time_range
        before = self.earlier[-1] if self.table is None and self.voter_count else None
        return VoteImportSummary(
            id=0,
            taken_at=now,
            counted_as=counted_as,
            file_name="",
            voter_count=self.voter_count,
            votes=self.votes,
            first_at=before.first_at if before else first_at,
            last_at=before.last_at if before else last_at,
            aside_count=before.aside_count if before else self.aside_count,
            polls=frozenset(),
            waiting={},
        )

    def block_import(self, blocker: VoteImportBlocker, message: str, **values: object) -> None:
        """Record a problem that blocks the import, unless one is already recorded."""
        if self.blocker is None:
            self.blocker = blocker
            self.obstacle = (message, values)


def classify_vote_file(file: VoteFile, context: VoteImportContext) -> VoteFileKind:
    if file.questions:
        return VoteFileKind.QUESTIONS
    if file.results or parse_table_totals(file) or has_anonymous_ballots(file, context):
        return VoteFileKind.TOTALS
    return VoteFileKind.VOTERS


def preview_vote_import(
    context: VoteImportContext, files: Sequence[VoteFile], answers: VoteImportOptions
) -> VoteImportPreview:
    """Analyse e-voting files and return the votes to record and any blocking problem, without saving.

    Of two files of the same kind, the last is used. Only the first problem found is kept, so the order of the checks
    decides which one the user sees.
    """
    files_by_kind = {classify_vote_file(file, context): file for file in files}
    questions_file = files_by_kind.get(VoteFileKind.QUESTIONS)
    preview = VoteImportPreview(
        table=files_by_kind.get(VoteFileKind.VOTERS),
        result=files_by_kind.get(VoteFileKind.TOTALS),
        replaces=answers.replaces,
    )
    _set_meanings(preview, context, answers, has_questions=questions_file is not None)
    _check_importable(preview, context, answers.counted_as)

    file_counts = _parse_files(preview, context, answers, questions_file)
    _fill_boxes(preview, context, answers, file_counts)
    _count_voters(preview, context)

    _check_plausibility(preview, context, answers)
    _check_unresolved_lines(preview, context)
    if preview.needs_totals:
        _check_totals(preview, context)
    if not preview.boxes_to_record:
        preview.block_import(VoteImportBlocker.FILE, N_("This file has no votes to count."))
    if context.is_meeting_closed and preview.blocker is None:
        _add_tie_prompts(preview, context)
    return preview


def _set_meanings(
    preview: VoteImportPreview, context: VoteImportContext, answers: VoteImportOptions, *, has_questions: bool
) -> None:
    """Set the files' layout, and the mappings to apply: those remembered for it, overridden by the user's answers."""
    file = preview.table or preview.result
    if file is not None and any(file.headers):
        preview.layout = compute_header_signature(file.headers)
    remembered = {} if answers.forgets else context.remembered.get(preview.layout, {})

    # Mappings made for a result without question names do not apply to the next one.
    if preview.result is not None and preview.result.results and not has_questions:
        remembered = {key: meaning for key, meaning in remembered.items() if not is_result_mapping_key(key)}
    preview.meanings = {**remembered, **answers.meanings}


def _check_importable(preview: VoteImportPreview, context: VoteImportContext, channel: VoteChannel) -> None:
    """Block the import if the statutes refuse the channel, no poll is open, or no file holds votes."""
    statutes = context.live_meeting.statutes
    if channel not in get_allowed_advance_channels(statutes):
        preview.block_import(VoteImportBlocker.STATUTES, get_channel_refusal(statutes, channel))
    if not context.open_polls:
        preview.block_import(VoteImportBlocker.FILE, N_("This meeting has no resolution or election left to vote on."))
    if preview.table is None and preview.result is None:
        preview.block_import(
            VoteImportBlocker.FILE, N_("This file contains only the questions. Add the result file too.")
        )


def _parse_files(
    preview: VoteImportPreview, context: VoteImportContext, answers: VoteImportOptions, questions_file: VoteFile | None
) -> dict[str, Counter[str]]:
    """Set the preview's columns, lines and prompts, and return the result file's totals by poll and answer key."""
    parser = VoteAnswerParser(preview.meanings)
    topics = PollTitleResolver(context, preview.meanings)

    if preview.table is not None:
        preview.columns = detect_vote_columns(preview.table, context, preview.meanings, answers.current_poll_key)
        preview.lines = parse_ballot_lines(preview.table, preview.columns, context, answers.people, parser, topics)
        if not preview.columns.get_indexes(*IDENTITY_ROLES):
            preview.block_import(
                VoteImportBlocker.COLUMNS,
                N_("The voters’ column was not found. Select it with the list above each column."),
            )

    if preview.result is not None and preview.needs_totals and has_anonymous_ballots(preview.result, context):
        file_counts = count_anonymous_ballots(preview.result, context, parser, topics)
    else:
        totals = _read_totals(preview, questions_file)
        if not answers.forgets and all(total.shown for total in totals):
            topics.assume_poll_order(list(dict.fromkeys(total.topic for total in totals)))
        file_counts = map_totals_to_polls(totals, context, parser, topics)

    preview.prompts = (
        *preview.columns.prompts,
        *topics.prompts.values(),
        *sorted(parser.prompts.values(), key=lambda prompt: prompt.key),
    )
    preview.translated = topics.used | parser.used
    if preview.prompts:
        preview.block_import(
            VoteImportBlocker.ASKS, N_("Choose what the answer “{text}” means."), text=preview.prompts[0].text
        )
    return file_counts


def may_store_original_file(preview: VoteImportPreview, context: VoteImportContext) -> bool:
    """Return whether the vote file can be stored as is: no cell may reveal a secret choice (AG-31)."""
    if not context.has_secret_vote:
        return True
    if preview.table is None:  # The time or order of a ballot may reveal its voter.
        return preview.result is None or not has_anonymous_ballots(preview.result, context)
    return preview.needs_totals and all(preview.columns.meanings)


def is_result_mapping_key(key: str) -> bool:
    """Return whether a mapping key concerns questions and answers rather than the voter list."""
    return key.startswith((TOPIC_KEY_PREFIX, WORD_KEY_PREFIX)) and not key.startswith(TICK_KEY_PREFIX)


def build_tie_key(poll: Poll) -> str:
    """Build the key that stores the user's tie-break for a poll."""
    return f"{TIE_KEY_PREFIX}{poll.key}"


def _add_tie_prompts(preview: VoteImportPreview, context: VoteImportContext) -> None:
    """Ask how to break each tie, since a closed meeting offers no other way to do so."""
    for box in preview.boxes_to_record:
        poll = box.poll
        key = build_tie_key(poll)
        options = _list_tie_breaks(box, context.live_meeting.chair_id)
        if not options or preview.meanings.get(key) in options:
            continue

        prompt = MappingPrompt(key=key, text=_("Tie in “{name}”", name=poll.name), options=tuple(options.items()))
        preview.prompts = (*preview.prompts, prompt)
        preview.block_import(VoteImportBlocker.ASKS, N_("Choose how to break the tie in “{name}”."), name=poll.name)


def _list_tie_breaks(box: BallotBox, chair_id: int | None) -> dict[str, str]:
    """Return the labels of the ways to break a poll's tie, by value; empty if the user has nothing to decide."""
    outcome = box.compute_outcome()
    if isinstance(outcome, RoundOutcome):
        return {"lot": _("Draw lots")} if outcome.tie else {}

    is_chair_choice_unknown = chair_id in box.voters and chair_id not in box.choices
    if outcome is not None and outcome.awaits_casting and is_chair_choice_unknown:
        return {key: _("The chair votes: {choice}", choice=box.poll.count_labels[key]) for key in (FOR, AGAINST)}
    return {}


def _read_totals(preview: VoteImportPreview, questions_file: VoteFile | None) -> list[AnswerTotal]:
    if preview.result is None or not preview.needs_totals:
        return []

    questions = questions_file.questions if questions_file else ()
    totals = parse_table_totals(preview.result) or parse_result_totals(preview.result.results, questions)
    if totals is None:
        preview.block_import(
            VoteImportBlocker.FILE,
            N_("The result file does not match these questions. Choose two files from the same vote."),
        )
    return totals or []


def _fill_boxes(
    preview: VoteImportPreview,
    context: VoteImportContext,
    answers: VoteImportOptions,
    file_counts: Mapping[str, Counter[str]],
) -> None:
    """Set the status of each line, and build the ballot box of each poll concerned."""
    polls = _select_polls(preview, context, file_counts)
    poll_keys = set(file_counts) or {poll.key for poll in polls}
    preview.earlier = _find_earlier_imports(context, answers.counted_as, poll_keys)

    # Totals that follow an imported list of voters replace that import.
    listed_voters: dict[int, int] = {}
    for earlier in preview.earlier:
        listed_voters.update(earlier.waiting)
    preview.replaces = answers.replaces or (preview.table is None and bool(listed_voters))
    replaced = answers.counted_as if preview.replaces else None

    voted = {}
    for poll in polls:
        voted[poll.key] = {party_id for party_id, channel in poll.cast.items() if channel is not replaced}
    confirmed_line_ids = [line_id for line_id, party_id in answers.people.items() if party_id != SET_ASIDE]
    assign_line_statuses(preview.lines, context, voted, confirmed_line_ids)

    boxes = [
        build_ballot_box(poll, preview.lines, context, voted[poll.key], has_choices=not preview.needs_totals)
        for poll in polls
    ]
    for box in boxes:
        if preview.table is None:  # totals without a list belong to the voters of an earlier import
            for party_id in listed_voters.keys() & box.poll.cast.keys():
                add_voter_to_box(box, party_id, listed_voters[party_id], context)
        if preview.needs_totals:
            _apply_totals(box, answers, file_counts)

        is_room_count = preview.table is None and not box.voters
        _keep_earlier_counts(box, replaced, is_room_count=is_room_count)
        box.is_final = _is_count_final(box, context, voted[box.poll.key], is_room_count=is_room_count)
    preview.boxes = boxes


def _select_polls(
    preview: VoteImportPreview, context: VoteImportContext, file_totals: Mapping[str, Counter[str]]
) -> list[Poll]:
    """Return the open polls that the files may fill, and set ``preview.barred`` to the other polls that they name."""
    ballot_keys: set[str] = set()
    for line in preview.lines:
        ballot_keys.update(line.ballots)

    preview.barred = [poll for poll in context.polls if not poll.is_open and poll.key in {*ballot_keys, *file_totals}]
    return [poll for poll in context.open_polls if preview.needs_totals or poll.key in ballot_keys]


def _find_earlier_imports(
    context: VoteImportContext, counted_as: VoteChannel, poll_keys: set[str]
) -> list[VoteImportSummary]:
    """Return the earlier imports, by the same way of voting, into any of these polls."""
    return [earlier for earlier in context.imports if earlier.counted_as is counted_as and earlier.polls & poll_keys]


def _apply_totals(box: BallotBox, answers: VoteImportOptions, file_totals: Mapping[str, Counter[str]]) -> None:
    """Set the counts of a box to the totals that the user typed or, in a poll without colleges, to the file's."""
    poll = box.poll
    default_totals = {"": file_totals[poll.key]} if poll.key in file_totals and poll.colleges == ("",) else {}
    for college, counts in answers.totals.get(poll.key, default_totals).items():
        box_counts = Counter({key: votes for key, votes in counts.items() if key in poll.count_labels and votes > 0})
        if not box_counts:
            continue

        if poll.seats is not None and box.votes[college] > 0:
            box_counts[BALLOT_COUNT_KEY] = box.votes[college]
        box.counts[college] = box_counts


def _keep_earlier_counts(box: BallotBox, replaced: VoteChannel | None, *, is_room_count: bool) -> None:
    """Copy into a box the recorded counts that stay; a count of the room keeps only the votes cast in advance."""
    kept_channels = ADVANCE_CHANNELS if is_room_count else set(VoteChannel)
    box.before = tuple(
        count for count in box.poll.counted if count.counted_as in kept_channels and count.counted_as is not replaced
    )


def _is_count_final(
    box: BallotBox, context: VoteImportContext, earlier_voters: set[int], *, is_room_count: bool
) -> bool:
    """Return whether the import completes a poll; it never completes an election that has earlier voters."""
    poll = box.poll
    remaining_voters = context.moment.voters() - box.voters.keys() - earlier_voters - poll.recused
    is_over = poll.is_online_only or context.is_meeting_closed or (context.is_past and not context.is_in_session)
    is_complete = is_over or (context.is_in_session and (is_room_count or not remaining_voters))
    return is_complete and not (poll.seats is not None and earlier_voters)


def _count_voters(preview: VoteImportPreview, context: VoteImportContext) -> None:
    """Set the preview's numbers of voters and votes, and the quorum that the import would give."""
    caster_by_voter: dict[int, int] = {}
    for box in preview.boxes_to_record:
        caster_by_voter.update(box.voters)
    direct_ids = {party_id for party_id, caster_id in caster_by_voter.items() if party_id == caster_id}

    preview.voter_count = len(set(caster_by_voter.values()))
    preview.votes = sum(context.electors[party_id].votes for party_id in caster_by_voter)
    preview.overridden_proxy_givers = sorted(direct_ids & context.holders.keys())

    live_meeting = context.live_meeting
    added_ids = set(caster_by_voter) if live_meeting.statutes.quorum_counts_represented else direct_ids
    earlier_ids = live_meeting.advance
    if preview.replaces:
        earlier_ids = _find_voters_of_other_polls(preview, context) & earlier_ids
    preview.quorum = replace(live_meeting, advance=earlier_ids | added_ids).snapshot().quorum


def _find_voters_of_other_polls(preview: VoteImportPreview, context: VoteImportContext) -> frozenset[int]:
    """Return the ids of those who already voted in a poll for which the import records nothing."""
    recorded_polls = [box.poll for box in preview.boxes_to_record]
    party_ids: set[int] = set()
    for poll in context.polls:
        if poll not in recorded_polls:
            party_ids.update(poll.cast)
    return frozenset(party_ids)


def _check_plausibility(preview: VoteImportPreview, context: VoteImportContext, answers: VoteImportOptions) -> None:
    """Require confirmation for a file that may belong to another meeting, round or group of voters."""
    if answers.is_confirmed:
        return

    for file in filter(None, (preview.table, preview.result)):
        if title := context.elsewhere.get(hashlib.sha256(file.content).hexdigest()):
            preview.block_import(
                VoteImportBlocker.ELSEWHERE, N_("This file was already imported for “{title}”."), title=title
            )

    _first, last = preview.time_range
    if last is not None and abs((last.date() - context.live_meeting.meeting.held_on).days) > _MAX_DAYS_FROM_MEETING:
        message = N_("The last vote in the file is dated {date}, far from the date of this meeting.")
        preview.block_import(VoteImportBlocker.ELSEWHERE, message, date=format_long_date(last.date()))

    if _may_be_roll(preview, context):
        preview.block_import(
            VoteImportBlocker.ROLL,
            N_("The file does not say that these people voted. They would still be counted as voters."),
        )

    for box in preview.boxes_to_record:
        poll = box.poll
        is_room_count = preview.table is None and not box.voters and context.is_in_session and poll.seats is None
        has_advance_votes = any(channel in ADVANCE_CHANNELS for channel in poll.cast.values())
        if is_room_count and has_advance_votes and not preview.replaces:
            message = N_(
                "“{name}” already has votes cast in advance. These totals would be added as votes in the room."
            )
            preview.block_import(VoteImportBlocker.ROOM, message, name=poll.name)

        if poll.round > 1:
            message = N_("These votes would be counted in round {number} of “{name}”.")
            preview.block_import(VoteImportBlocker.ROUND, message, number=poll.round, name=poll.name)


def _may_be_roll(preview: VoteImportPreview, context: VoteImportContext) -> bool:
    """Return whether a file lists most electors with no choice, tick, time or total showing that they voted."""
    has_hours = any(line.at and line.at.time() != time.min for line in preview.lines)
    has_totals = preview.result is not None or any(box.total_counts for box in preview.boxes)
    lacks_evidence = preview.needs_totals and not (
        has_hours or has_totals or preview.columns.get_indexes(VoteColumnRole.VOTED)
    )
    named = {line.party_id for line in preview.lines if line.party_id and line.status is not BallotStatus.ABSENT}
    return lacks_evidence and 2 * len(named) > len(context.moment.electors)


def _check_unresolved_lines(preview: VoteImportPreview, context: VoteImportContext) -> None:
    """Block the import if unresolved lines could change a result, giving unknown voters maximum weight."""
    unresolved = preview.unresolved_lines
    if not unresolved:
        return

    max_votes = _compute_max_missing_votes(preview, context)
    is_quorate = (
        preview.quorum is None or preview.quorum.is_reached or not context.live_meeting.statutes.quorum_counts_advance
    )

    uncertain = []
    for box in preview.boxes:
        poll_lines = [line for line in unresolved if not line.topic or box.poll.key in line.ballots or not line.ballots]
        votes = sum(line.votes or max_votes for line in poll_lines)
        is_decided = not preview.needs_totals and box.is_final and is_quorate
        if votes and (not is_decided or box.could_outcome_change(votes)):
            uncertain.append(box.poll)

    preview.uncertain_polls = uncertain
    if uncertain:
        message = N_("Check the pending lines first. They may change the result of: {names}.")
        preview.block_import(VoteImportBlocker.LINES, message, names=format_list([poll.name for poll in uncertain]))


def _compute_max_missing_votes(preview: VoteImportPreview, context: VoteImportContext) -> int:
    """Return the most votes, proxies included, that an elector without a counted line holds."""
    counted_ids = {line.party_id for line in preview.lines if line.status is BallotStatus.COUNTED and line.party_id}
    givers_by_holder = group_givers_by_holder(context, counted_ids)

    weights = []
    for party_id, elector in context.moment.electors.items():
        if party_id not in counted_ids:
            proxy_votes = sum(context.electors[giver].votes for giver in givers_by_holder.get(party_id, ()))
            weights.append(elector.votes + proxy_votes)
    return max(weights, default=1)


def _check_totals(preview: VoteImportPreview, context: VoteImportContext) -> None:
    """Check the totals against the listed voters or, without a list, against the people attending."""
    counted = [box for box in preview.boxes if box.total_counts]
    if not counted and (context.is_meeting_closed or (preview.result is not None and preview.boxes)):
        preview.block_import(VoteImportBlocker.TOTALS, N_("Enter the totals of the vote."))

    for box in counted:
        if not box.voters and (preview.table is not None or not context.is_in_session or box.poll.seats is not None):
            preview.block_import(VoteImportBlocker.FILE, N_("Totals do not say who voted. Add the list of voters too."))

        for college in dict.fromkeys((*box.poll.colleges, *box.counts)):
            reason = find_totals_mismatch(
                box.poll,
                box.counts.get(college, {}),
                count_expected_votes(box, college, context),
                is_at_most=not box.voters,
            )
            if reason is not None:
                message, values = reason
                name = join_details(box.poll.name, college)
                preview.block_import(
                    VoteImportBlocker.TOTALS, N_("{name}: {reason}"), name=name, reason=UserError(message, **values)
                )


def count_expected_votes(box: BallotBox, college: str, context: VoteImportContext) -> int:
    """Count the votes that a college's totals must cover: those of listed voters, else of attendees."""
    if box.voters:
        return box.votes[college]
    attendees = (
        context.electors[party_id] for party_id in context.moment.voters() - box.poll.recused - box.poll.cast.keys()
    )
    return sum(elector.votes for elector in attendees if box.poll.colleges == ("",) or elector.college == college)
