"""Define meeting states; compute voting rights, the quorum, convocation requirements and signs of a takeover."""

from __future__ import annotations

import enum
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from fractions import Fraction
from typing import Any

from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.core.i18n import N_, TextChoices, get_choice_labels
from secretariat.core.i18n import Reason as Reason
from secretariat.features.association.rules import (
    MeetingKind,
    NoticeMode,
    QuorumBase,
    Statutes,
    Territory,
    VotingRightsCutoff,
    clamp_quorum,
    compute_quorum_threshold,
    compute_sending_deadline,
)
from secretariat.features.members.rules import Channel

VERBAL_CONVOCATION = "mouth"
"""Stored way of a convocation made by word of mouth; the other ways are ``Channel`` values."""
CONVOCATION_WAYS: Mapping[str, str] = {
    Channel.EMAIL.value: N_("by e-mail"),
    Channel.PAPER.value: N_("by post"),
    Channel.REGISTERED.value: N_("by registered letter"),
    Channel.HAND.value: N_("by hand"),
    VERBAL_CONVOCATION: N_("by word of mouth"),
}


class MeetingState(TextChoices):
    DRAFT = "draft", N_("To convene")
    CONVENED = "convened", N_("Convened")
    OPEN = "open", N_("In session")
    QUORUM_FAILED = "quorum_failed", N_("Quorum not reached")
    CLOSED = "closed", N_("Held")
    CANCELLED = "cancelled", N_("Cancelled")


class MinutesState(TextChoices):
    NONE = "none", N_("none")
    DRAFT = "draft", N_("draft")
    # Only earlier program versions set the next two: such minutes are locked, but not yet in the minute book.
    SIGNED = "signed", N_("signed")
    APPROVED = "approved", N_("approved")
    SEALED = "sealed", N_("sealed")


class AssemblyPart(enum.StrEnum):
    """Enumerate the parts of a mixed assembly (AG-4)."""

    ORDINARY = "ordinary"
    EXTRAORDINARY = "extraordinary"


class Ballot(TextChoices):
    """Enumerate the ways in which an agenda item is decided."""

    NONE = "none", N_("No vote")
    OPEN = "open", N_("Vote")
    SECRET = "secret", N_("Secret ballot")


class AttendanceStatus(TextChoices):
    PRESENT = "present", N_("Present")
    REMOTE = "remote", N_("Remote")
    REPRESENTED = "represented", N_("Represented")
    EXCUSED = "excused", N_("Excused")
    ABSENT = "absent", N_("Absent")


class DocumentState(enum.StrEnum):
    ATTACHED = "attached"
    EXPECTED = "expected"


ENDED_MEETING_STATES = frozenset({MeetingState.CLOSED, MeetingState.QUORUM_FAILED, MeetingState.CANCELLED})
HELD_MEETING_STATES = ENDED_MEETING_STATES - {MeetingState.CANCELLED}
LOCKED_MINUTES = frozenset({MinutesState.SIGNED, MinutesState.APPROVED, MinutesState.SEALED})
SERIES = {
    MeetingKind.ORDINARY: "AGO",
    MeetingKind.EXTRAORDINARY: "AGE",
    MeetingKind.MIXED: "AGM",
    MeetingKind.BOARD: "CA",
    MeetingKind.BUREAU: "BUR",
    MeetingKind.COMMISSION: "COM",
}
STATE_LABELS = get_choice_labels(MeetingState)
PRESENCE_LABELS = get_choice_labels(AttendanceStatus)
MINUTES_LABELS = get_choice_labels(MinutesState)
BALLOT_LABELS = get_choice_labels(Ballot)


def awaits_closing(state: MeetingState, minutes: MinutesState) -> bool:
    """Return whether a meeting is in progress and can end only by being formally closed.

    Closing ends its votes and fixes its attendance. Earlier versions allowed signing the minutes of an open meeting;
    such a meeting is only marked as held.
    """
    return state is MeetingState.OPEN and minutes not in LOCKED_MINUTES


def format_meeting_reference(kind: MeetingKind, year: int, number: int) -> str:
    """Return the reference of a meeting, e.g. ``2027-AGO-01`` (AG-33)."""
    return f"{year:04d}-{SERIES[kind]}-{number:02d}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Voter:
    """Hold the data that determines a member's right to vote on the reference date.

    ``unpaid`` is the reason (``N_`` message and values) why dues bar the vote, or None. ``is_admission_decided`` is
    true if the board has admitted the member by then. ``is_under_age`` refers to the statutes' voting age on the date
    of the meeting; ``representative`` is then the guardian, if one is recorded.
    """

    membership_id: int
    party_id: int
    number: str
    name: str
    sort_key: str
    category: str
    is_voting_category: bool
    votes: int = 1
    representative: str = ""
    college: str = ""
    joined_on: date | None = None
    is_suspended: bool = False
    unpaid: Reason | None = None
    is_admission_decided: bool = True
    is_organisation: bool = False
    is_under_age: bool = False
    is_female: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class RollChange:
    """Describe a correction of a frozen roll, with the member's votes and reasons until then.

    ``former_votes`` is None if the member was not on the roll.
    """

    at: datetime
    reason: str
    votes: int
    former_votes: int | None = None
    former_reasons: tuple[Reason, ...] = ()

    def to_json(self) -> dict[str, Any]:
        return {
            "at": self.at.isoformat(),
            "reason": self.reason,
            "votes": self.votes,
            "former_votes": self.former_votes,
            "former_reasons": [[message, dict(values)] for message, values in self.former_reasons],
        }

    @classmethod
    def from_json(cls, data: Mapping[str, Any]) -> RollChange:
        reasons = tuple((message, values) for message, values in data["former_reasons"])
        return cls(**{**data, "at": datetime.fromisoformat(data["at"]), "former_reasons": reasons})


@dataclass(frozen=True, slots=True, kw_only=True)
class RollEntry:
    """Describe a member on the roll, with their votes or the reasons for having none.

    ``reasons`` also says, even for a voter, that the guardian casts the vote: see :func:`find_guardian_note`.
    """

    membership_id: int
    party_id: int
    number: str
    name: str
    sort_key: str
    representative: str
    college: str
    votes: int
    may_vote: bool
    reasons: tuple[Reason, ...] = ()
    changes: tuple[RollChange, ...] = ()

    def before(self, at: datetime) -> RollEntry | None:
        """Return the entry without the corrections made at ``at`` or later; None if it was not on the roll."""
        change = next((change for change in self.changes if change.at >= at), None)
        if change is None:
            return self
        if change.former_votes is None:
            return None
        return replace(self, votes=change.former_votes, may_vote=change.former_votes > 0, reasons=change.former_reasons)

    @property
    def awaits_admission(self) -> bool:
        """Return whether the board has yet to decide on the member's admission."""
        return any(message == _NOT_ADMITTED for message, _values in self.reasons)


_CONSULTATIVE = N_("category “{category}” without a vote")
_TOO_RECENT = N_("member only since {date}")
_SUSPENDED = N_("membership suspended")
_NOT_ADMITTED = N_("admission not decided by the board")
_NOT_SENIOR = N_("member for less than the {months} months that the statutes ask for")
_LEGAL_PERSON = N_("legal person: the statutes give it no vote")
_STAYED_AWAY = N_("came to no assembly within the year")
_UNDER_AGE = N_("under {age} years old")
MERGED = N_("same member as {name}: the two records were merged")
# These reasons exclude a member from every quorum; unpaid dues only suspend the vote (AG-20).
_NO_RIGHT = frozenset((_CONSULTATIVE, _TOO_RECENT, _SUSPENDED, _NOT_ADMITTED, _NOT_SENIOR, _LEGAL_PERSON, _STAYED_AWAY))
_NO_RIGHT |= {MERGED, _UNDER_AGE}
# By (the child is a girl, the guardian's name is known).
_GUARDIAN_NOTES = {
    (False, True): N_("represented by their legal guardian, {name}"),
    (True, True): N_("represented by her legal guardian, {name}"),
    (False, False): N_("represented by their legal guardian"),
    (True, False): N_("represented by her legal guardian"),
}


def find_guardian_note(reasons: Iterable[Reason]) -> Reason | None:
    """Find, among the reasons of a roll entry, the note that a child's guardian votes in the child's name."""
    return next((reason for reason in reasons if reason[0] in _GUARDIAN_NOTES.values()), None)


def is_too_young_to_vote(reasons: Iterable[Reason]) -> bool:
    """Return whether the reasons of a roll entry deny a child any vote, even through the guardian."""
    return any(message == _UNDER_AGE for message, _values in reasons)


def build_electoral_roll(
    voters: Iterable[Voter],
    *,
    reference_on: date,
    requires_up_to_date: bool,
    seniority_months: int = 0,
    admissions_by_board: bool = False,
    organisations_vote: bool = True,
    attended: Collection[int] | None = None,
    voting_age: int = 0,
    guardian_votes: bool = True,
) -> tuple[RollEntry, ...]:
    """Determine each member's right to vote on the reference date, sorted by name (AG-12, AG-14).

    Dues, seniority and admission matter only if the statutes require them. If ``attended`` is given, only these
    parties, who attended an assembly within the year, may vote.
    """

    def list_exclusions(voter: Voter) -> list[Reason]:
        reasons: list[Reason] = [(_LEGAL_PERSON, {})] if voter.is_organisation and not organisations_vote else []
        if voter.is_under_age and not guardian_votes:
            reasons.append((_UNDER_AGE, {"age": voting_age}))
        return reasons if attended is None or voter.party_id in attended else [*reasons, (_STAYED_AWAY, {})]

    return tuple(
        _build_entry(
            voter, reference_on, requires_up_to_date, seniority_months, admissions_by_board, list_exclusions(voter)
        )
        for voter in sorted(voters, key=lambda voter: (voter.sort_key, voter.number, voter.membership_id))
    )


def _build_entry(
    voter: Voter,
    reference_on: date,
    requires_up_to_date: bool,
    seniority_months: int,
    admissions_by_board: bool,
    reasons: list[Reason],
) -> RollEntry:
    if not voter.is_voting_category:
        reasons.append((_CONSULTATIVE, {"category": voter.category}))
    if voter.joined_on is not None and voter.joined_on > reference_on:
        reasons.append((_TOO_RECENT, {"date": voter.joined_on.strftime("%d/%m/%Y")}))
    elif seniority_months and voter.joined_on and add_months(voter.joined_on, seniority_months) > reference_on:
        reasons.append((_NOT_SENIOR, {"months": seniority_months}))
    if admissions_by_board and not voter.is_admission_decided:
        reasons.append((_NOT_ADMITTED, {}))
    if voter.is_suspended:
        reasons.append((_SUSPENDED, {}))
    if requires_up_to_date and voter.is_voting_category and voter.unpaid is not None:
        reasons.append(voter.unpaid)
    may_vote = not reasons
    if voter.is_under_age and not is_too_young_to_vote(reasons):
        note = _GUARDIAN_NOTES[voter.is_female, bool(voter.representative)]
        reasons.append((note, {"name": voter.representative} if voter.representative else {}))
    return RollEntry(
        membership_id=voter.membership_id,
        party_id=voter.party_id,
        number=voter.number,
        name=voter.name,
        sort_key=voter.sort_key,
        representative="" if is_too_young_to_vote(reasons) else voter.representative,
        college=voter.college,
        votes=voter.votes if may_vote else 0,
        may_vote=may_vote,
        reasons=tuple(reasons),
    )


def compute_roll_reference_date(
    statutes: Statutes, *, held_on: date, convened_on: date | None, fixed_on: date | None, today: date
) -> date:
    """Return the date on which voting rights are assessed (AG-12).

    A meeting not yet convened is treated as convened today.
    """
    if statutes.reference_day == VotingRightsCutoff.MEETING:
        return held_on
    if statutes.reference_day == VotingRightsCutoff.MONTH_BEFORE:
        return add_months(held_on, -1) - timedelta(days=1)
    if statutes.reference_day == VotingRightsCutoff.FIXED:
        return fixed_on or held_on
    return min(convened_on or today, held_on)


@dataclass(frozen=True, slots=True, kw_only=True)
class QuorumFigures:
    """Hold the base and threshold of a quorum; ``threshold`` is None if there is none (AG-19).

    ``base`` is counted in votes if ``counts_votes``, else in members. ``floor`` and ``cap`` bound the threshold.
    ``non_voter_ids`` are the parties who count towards it without voting, such as late payers. ``is_remote_assumed`` if
    the statutes are silent on video: ``video_decision`` is then the chair's, once taken. ``counts_proxies_apart`` is
    for old meetings.
    """

    member_count: int
    voter_count: int
    vote_count: int
    without_vote_count: int
    base: int
    threshold: int | None
    fraction: Fraction | None
    is_strict: bool
    counts_represented: bool
    article: str
    counts_votes: bool = False
    counts_up_to_date: bool = False
    is_plus_one: bool = False
    floor: int | None = None
    cap: int | None = None
    non_voter_ids: frozenset[int] = frozenset()
    counts_remote: bool = True
    is_remote_assumed: bool = False
    video_decision: bool | None = None
    counts_proxies_apart: bool = False

    def weigh(self, party_id: int | None, votes: int) -> int:
        """Return the weight in the quorum of a present or represented party with ``votes``."""
        return votes if self.counts_votes else int(votes > 0 or party_id in self.non_voter_ids)


def compute_quorum_figures(roll: Iterable[RollEntry], statutes: Statutes) -> QuorumFigures:
    """Compute the exact base and threshold of the quorum from the roll (AG-20, AG-21)."""
    entries = tuple(roll)
    voters = [entry for entry in entries if entry.may_vote]
    votes = sum(entry.votes for entry in voters)
    non_voter_ids = [
        entry.party_id
        for entry in entries
        if statutes.quorum_base is QuorumBase.ROLL
        and not entry.may_vote
        and not any(message in _NO_RIGHT for message, _values in entry.reasons)
    ]
    base = votes if statutes.quorum_base is QuorumBase.VOTES else len(voters) + len(non_voter_ids)
    fraction = statutes.quorum
    threshold = None
    if fraction is not None:
        share = compute_quorum_threshold(base, fraction, statutes.quorum_is_strict)
        threshold = clamp_quorum(share, base, statutes.quorum_floor, statutes.quorum_cap, statutes.quorum_floor_halved)
    counts_remote = statutes.quorum_counts_remote or threshold is None
    is_remote_assumed = not counts_remote and not statutes.specifies("remote_allowed", "quorum_counts_remote")
    return QuorumFigures(
        counts_remote=counts_remote or is_remote_assumed,
        is_remote_assumed=is_remote_assumed,
        member_count=len(entries),
        voter_count=len(voters),
        vote_count=votes,
        without_vote_count=len(entries) - len(voters),
        base=base,
        threshold=threshold,
        fraction=fraction,
        is_strict=statutes.quorum_is_strict,
        counts_represented=statutes.quorum_counts_represented and statutes.proxies_allowed,
        article=statutes.articles.get("quorum", ""),
        counts_votes=statutes.quorum_base is QuorumBase.VOTES,
        counts_up_to_date=statutes.quorum_base is QuorumBase.ROLL_UP_TO_DATE,
        is_plus_one=statutes.quorum_plus_one,
        floor=statutes.quorum_floor,
        cap=statutes.quorum_cap,
        non_voter_ids=frozenset(() if threshold is None else non_voter_ids),
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class ConvocationDeadline:
    """Hold the last date for sending convocations and the notice actually given, in days (AG-8).

    ``months`` is set if the statutes count in months, ``is_advised`` if they set no notice (AG-7). ``adding_until`` is
    the last date on which a corrected convocation may add an item (AG-10).
    """

    last_on: date
    raw_on: date
    days_left: int
    notice_days: int
    notice_given: int
    is_clear: bool
    is_cautious: bool = False
    article: str
    months: int = 0
    is_advised: bool = False
    adding_until: date = date.min

    @property
    def is_late(self) -> bool:
        return self.days_left < 0


def compute_convocation_deadline(
    held_on: date, statutes: Statutes, territory: Territory, today: date
) -> ConvocationDeadline:
    """Compute the last date for sending convocations. Missing it warns but never blocks."""
    days = statutes.compute_notice_days(held_on)
    is_advised = not statutes.specifies("notice_days")
    deadline = compute_sending_deadline(held_on, days, statutes.notice_mode, territory)
    added_on = held_on - timedelta(days=statutes.agenda_days) if statutes.agenda_days else deadline.rolled
    return ConvocationDeadline(
        last_on=deadline.rolled,
        raw_on=deadline.raw,
        days_left=(deadline.rolled - today).days,
        notice_days=days,
        notice_given=max(0, (held_on - today).days - (statutes.notice_mode is NoticeMode.CLEAR)),
        is_clear=statutes.specifies_clear_days,
        is_cautious=statutes.assumes_clear_days,
        article=statutes.articles.get("notice_days", ""),
        months=statutes.notice_months,
        is_advised=is_advised,
        adding_until=held_on if is_advised and not statutes.agenda_days else max(added_on, deadline.rolled),
    )


def compute_proxy_due_date(held_on: date, statutes: Statutes, chosen_on: date | None) -> date | None:
    """Return the last date for receiving proxies: the chosen one, else the statutory one, or None."""
    if chosen_on is None and statutes.proxies_days:
        return held_on - timedelta(days=statutes.proxies_days)
    return chosen_on


NO_ADDRESS = N_("the address of the association")
NO_SIGNATORY = N_("the name of the person who signs")


def find_convocation_gaps(
    *,
    association: str,
    seat_city: str,
    place: str,
    video_link: str,
    agenda_count: int,
    signatory_count: int,
    has_hour: bool = True,
    is_informal: bool = False,
) -> tuple[Reason, ...]:
    """List the mandatory information missing from a convocation (AG-6); empty if it may be issued.

    An informal meeting needs only an hour and a place.
    """
    gaps: list[Reason] = []
    if not association.strip():
        gaps.append((N_("the name of the association (Association settings)"), {}))
    if not seat_city.strip() and not is_informal:
        gaps.append((NO_ADDRESS, {}))
    if not has_hour:
        gaps.append((N_("the hour of the meeting"), {}))
    if not place.strip() and not video_link.strip():
        gaps.append((N_("the place of the meeting, or a video link"), {}))
    if not agenda_count and not is_informal:
        gaps.append((N_("the agenda: add at least one item"), {}))
    if not signatory_count and not is_informal:
        gaps.append((NO_SIGNATORY, {}))
    return tuple(gaps)


RECENT_MONTHS = 3


def find_takeover_warnings(
    roll: Iterable[RollEntry],
    statutes: Statutes,
    *,
    held_on: date,
    joined: Mapping[int, date],
    proxies: Mapping[int, int],
) -> tuple[Reason, ...]:
    """Return non-blocking warnings about new voters, undecided admissions and concentrated proxies.

    The thresholds come from the statutes. ``joined`` maps party ids to join dates, ``proxies`` giver ids to holder ids.
    """
    entries = tuple(roll)
    voters = {entry.party_id: entry for entry in entries if entry.may_vote}
    warnings: list[Reason] = []
    since = add_months(held_on, -RECENT_MONTHS)
    recent = sum(joined.get(party_id, date.min) > since for party_id in voters)
    if _reaches_share(recent, len(voters), statutes.admissions_watch):
        warnings.append(
            (
                N_("Voters who joined since {date}: {count} of {total}. Look at how they were admitted."),
                {"date": since.strftime("%d/%m/%Y"), "count": recent, "total": len(voters)},
            )
        )
    undecided = sum(entry.awaits_admission for entry in entries)
    if undecided:
        warnings.append(
            (N_("Members whom the board has not admitted yet: {count}. They do not vote."), {"count": undecided})
        )
    total = sum(entry.votes for entry in voters.values())
    names = {entry.party_id: entry.representative or entry.name for entry in entries}
    votes_by_holder: dict[int, list[int]] = {}
    for giver, holder in proxies.items():
        if giver in voters and giver != holder:
            votes_by_holder.setdefault(holder, []).append(voters[giver].votes)
    for holder, votes in sorted(votes_by_holder.items(), key=lambda item: (-sum(item[1]), item[0])):
        is_gathering = len(votes) > 1 or statutes.specifies("proxies_watch")
        if holder in names and is_gathering and _reaches_share(sum(votes), total, statutes.proxies_watch):
            warnings.append(
                (
                    N_("Proxies in the hands of {name}: {count}, that is {votes} of {total} votes."),
                    {"name": names[holder], "count": len(votes), "votes": sum(votes), "total": total},
                )
            )
    return tuple(warnings)


def _reaches_share(part: int, whole: int, share: Fraction | None) -> bool:
    return share is not None and part > 0 and part * share.denominator >= share.numerator * whole
