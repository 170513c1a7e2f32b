"""Define the entries of the electoral roll, and decide who may vote."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import date, timedelta

from secretariat.core.date_arithmetic import add_months
from secretariat.core.i18n import N_, Reason
from secretariat.core.structs import Struct
from secretariat.features.association.rules import (
    Statutes,
    VotingRightsCutoff,
)

# The reasons for having no vote.
_CONSULTATIVE = N_("category “{category}” without a vote")
_TOO_RECENT = N_("member only since {date}")
_ENTERED_LATER = N_("record added on {date}, without a joining date")
_SUSPENDED = N_("membership suspended")
_NOT_ADMITTED = N_("admission not decided by the board")
_NOT_SENIOR = N_("member for less than the {months} months that the statutes ask for")
_LEGAL_PERSON = N_("legal person: the statutes give it no vote")
_STAYED_AWAY = N_("came to no assembly within the year")
_UNDER_AGE = N_("under {age} years old")
MERGED = N_("same member as {name}: the two records were merged")
# These reasons exclude a member from every quorum; unpaid dues only suspend the vote (AG-20).
REASONS_OUTSIDE_QUORUM = frozenset(
    (
        _CONSULTATIVE,
        _TOO_RECENT,
        _ENTERED_LATER,
        _SUSPENDED,
        _NOT_ADMITTED,
        _NOT_SENIOR,
        _LEGAL_PERSON,
        _STAYED_AWAY,
        MERGED,
        _UNDER_AGE,
    )
)
# By (the child is a girl, the guardian's name is known).
_GUARDIAN_NOTES = {
    (False, True): N_("represented by their legal guardian, {name}"),
    (True, True): N_("represented by her legal guardian, {name}"),
    (False, False): N_("represented by their legal guardian"),
    (True, False): N_("represented by her legal guardian"),
}


class Voter(Struct, frozen=True, kw_only=True):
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
    representative_id: int | None = None
    college: str = ""
    joined_on: date | None = None
    entered_later_on: date | None = None  # set if entered after the meeting, without a joining date
    is_suspended: bool = False
    unpaid: Reason | None = None
    is_admission_decided: bool = True
    is_organisation: bool = False
    is_under_age: bool = False
    is_female: bool = False


class RollEntry(Struct, frozen=True, kw_only=True):
    """Describe a member on the roll, with their votes or the reasons for having none.

    ``reasons`` also says, even for a voter, that the guardian casts the vote: see :func:`find_guardian_note`.
    ``weight`` is the number of votes that the member gets if admitted to vote by hand; ``is_only_allowed`` if
    nobody then stated that the dues are paid. ``person_id`` identifies who is expected to attend for the member.
    ``delegate`` names who came instead; only the attendance list fills it.
    """

    membership_id: int | None = None  # None on a committee's roll
    party_id: int
    number: str
    name: str
    sort_key: str
    representative: str
    college: str
    votes: int
    may_vote: bool
    reasons: tuple[Reason, ...] = ()
    weight: int = 1
    is_admitted: bool = False
    is_only_allowed: bool = False
    person_id: int | None = None
    delegate: str = ""

    @property
    def expected_person(self) -> str:
        """Return the name of the representative, of the guardian, or else of the member."""
        # A committee's roll has a member's company in place of a representative.
        return self.representative if self.membership_id and self.representative else self.name

    @property
    def person(self) -> str:
        """Return the name of who attends for the member."""
        return self.delegate or self.expected_person

    @property
    def has_guardian(self) -> bool:
        return find_guardian_note(self.reasons) is not None

    @property
    def holder_name(self) -> str:
        """Return the name under which the member holds proxies: for a child, that of the adult."""
        return self.person if self.has_guardian else self.name

    def admit(self, *, is_only_allowed: bool) -> RollEntry:
        """Return the entry with the right to vote given by hand, and the votes of the member's rate."""
        note = find_guardian_note(self.reasons)
        voter = replace(self, may_vote=True, votes=self.weight, reasons=(note,) if note else ())
        return replace(voter, is_admitted=True, is_only_allowed=is_only_allowed)

    @property
    def is_outside_quorum(self) -> bool:
        """Return whether the member counts in no quorum, whatever the statutes say of unpaid dues."""
        return any(message in REASONS_OUTSIDE_QUORUM for message, _values in self.reasons)


class RollDifference(Struct, frozen=True, kw_only=True):
    """Describe a member whose line would change if a roll were updated; None means not on the roll."""

    name: str
    before: RollEntry | None
    after: RollEntry | None

    @property
    def affects_counts(self) -> bool:
        """Return whether the member has a vote, or may count in a quorum, on either roll."""
        return any(entry is not None and not entry.is_outside_quorum for entry in (self.before, self.after))


def compare_rolls(frozen: Iterable[RollEntry], current: Iterable[RollEntry]) -> tuple[RollDifference, ...]:
    """List the members who are on one roll only, or whose votes, college or place in the quorum differ."""

    def get_rights(entry: RollEntry) -> tuple[int, str, bool, bool]:
        return entry.votes, entry.college, entry.is_outside_quorum, entry.is_only_allowed

    remaining = {entry.party_id: entry for entry in frozen}
    differences = []
    for after in current:
        before = remaining.pop(after.party_id, None)
        if before is None or get_rights(before) != get_rights(after):
            differences.append(RollDifference(name=after.name, before=before, after=after))

    differences += [RollDifference(name=entry.name, before=entry, after=None) for entry in remaining.values()]
    return tuple(differences)


def find_guardian_note(reasons: Iterable[Reason]) -> Reason | None:
    """Find, among the reasons of a roll entry, the note that a child's guardian votes in the child's name."""
    for reason in reasons:
        message, _values = reason
        if message in _GUARDIAN_NOTES.values():
            return reason
    return None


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
        reasons: list[Reason] = []
        if voter.is_organisation and not organisations_vote:
            reasons.append((_LEGAL_PERSON, {}))
        if voter.is_under_age and not guardian_votes:
            reasons.append((_UNDER_AGE, {"age": voting_age}))
        if attended is not None and voter.party_id not in attended:
            reasons.append((_STAYED_AWAY, {}))
        if not voter.is_voting_category:
            reasons.append((_CONSULTATIVE, {"category": voter.category}))
        if too_recent := _check_seniority(voter, reference_on, seniority_months):
            reasons.append(too_recent)
        if admissions_by_board and not voter.is_admission_decided:
            reasons.append((_NOT_ADMITTED, {}))
        if voter.is_suspended:
            reasons.append((_SUSPENDED, {}))
        if requires_up_to_date and voter.is_voting_category and voter.unpaid is not None:
            reasons.append(voter.unpaid)
        return reasons

    by_name = sorted(voters, key=lambda voter: (voter.sort_key, voter.number, voter.membership_id))
    return tuple(_build_entry(voter, list_exclusions(voter)) for voter in by_name)


def _check_seniority(voter: Voter, reference_on: date, seniority_months: int) -> Reason | None:
    """Return why a member joined too recently to vote, or None."""
    if voter.joined_on is not None and voter.joined_on > reference_on:
        return _TOO_RECENT, {"date": voter.joined_on.strftime("%d/%m/%Y")}
    if voter.entered_later_on is not None:
        return _ENTERED_LATER, {"date": voter.entered_later_on.strftime("%d/%m/%Y")}
    if seniority_months and voter.joined_on and add_months(voter.joined_on, seniority_months) > reference_on:
        return _NOT_SENIOR, {"months": seniority_months}
    return None


def _build_entry(voter: Voter, reasons: list[Reason]) -> RollEntry:
    # Decided before the guardian's note joins the reasons, because that note does not remove the vote.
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
        person_id=voter.representative_id or voter.party_id,
        college=voter.college,
        votes=voter.votes if may_vote else 0,
        weight=max(1, voter.votes),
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
