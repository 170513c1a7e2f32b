"""Format the status of an election: count checks, winners and vacant seats."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date
from secretariat.features.association.rules import TieBreak
from secretariat.features.meetings.text import format_vote_count
from secretariat.features.meetings.ui.live_meeting.data_loader import ElectionRoundPreview
from secretariat.features.meetings.voting.rows import CandidateRow, ElectionRow, RoundRow
from secretariat.features.meetings.voting.rules.election_winners import keeps_seat
from secretariat.features.meetings.voting.rules.enums import ElectionKind
from secretariat.features.members.rules import Gender


def assess_round_counts(
    ballots: int,
    expressed: int,
    votes: Sequence[int],
    *,
    present: int,
    marked: int,
    preview: ElectionRoundPreview | None,
    is_approved: bool = False,
    asks_age: bool = False,
) -> tuple[bool, str, str, str]:
    """Check the counts of an open round and return ``(can close, tone, message, detail)``.

    ``votes`` has one total per candidate (yes plus no in an approval election). ``marked`` is the number of votes
    ticked on the voter list.
    """
    if not ballots:
        return False, "neutral", _("Round open"), _("Type the ballots, then the votes of each candidate.")
    if ballots > present:
        text = _("{ballots} ballots for {present} votes present: count again.", ballots=ballots, present=present)
        return False, "warn", text, ""
    if expressed < 0:
        return False, "warn", _("More blank and null ballots than ballots: count again."), ""
    if max(votes, default=0) > expressed:
        return False, "warn", _("A candidate has more votes than were cast: count again."), ""
    if preview is not None and preview.obstacle:
        return False, "warn", preview.obstacle, ""
    if asks_age:
        return False, "warn", _("As many votes for the last seat: the eldest is elected."), _("Ask who that is.")
    if preview is not None and preview.outcome is not None and preview.outcome.tie is not None:
        if preview.outcome.tie.may_wait:
            return True, "warn", _("A tie: draw lots, or vote again."), ""
        return False, "warn", _("As many votes for the last seat: draw lots."), ""
    if marked and ballots > marked:
        text = _(
            "{ballots} ballots for {marked} on the list of those who voted: count again.",
            ballots=ballots,
            marked=format_vote_count(marked),
        )
        return True, "warn", text, _("The round can be closed all the same.")
    if sum(votes) < expressed and not is_approved:
        text = _(
            "The candidates have {total} in all, for {cast} cast: count again.",
            total=format_vote_count(sum(votes)),
            cast=expressed,
        )
        return True, "warn", text, _("The round can be closed all the same.")
    missing = present - ballots
    detail = ngettext("{count} vote present is not in the box.", "{count} votes present are not in the box.", missing)
    return True, "info", _("The counts agree"), detail if missing else ""


def find_tie_needing_birth_dates(
    election: ElectionRow, preview: ElectionRoundPreview | None
) -> tuple[CandidateRow, ...]:
    """Return the tied candidates if the eldest wins and a birth date is missing, else nothing."""
    tie = preview.outcome.tie if preview is not None and preview.outcome is not None else None
    tied = tuple(
        candidate for candidate in election.candidates if tie is not None and candidate.id in tie.contender_ids
    )
    return (
        tied if election.tie_break is TieBreak.OLDEST and any(candidate.born_on is None for candidate in tied) else ()
    )


def format_round_summary(election: ElectionRow, expressed: int, present: int, *, is_absolute: bool) -> str:
    """State the votes cast, the majority required and the votes present in an open round."""
    values = {"votes": format_vote_count(expressed), "present": format_vote_count(present)}
    if election.kind is ElectionKind.APPROVAL:
        return ngettext(
            "{count} valid ballot. {present} present.",
            "{count} valid ballots. {present} present.",
            expressed,
            present=values["present"],
        )
    if is_absolute:
        return _("{votes} cast; absolute majority: {needed}. {present} present.", needed=expressed // 2 + 1, **values)
    return _("{votes} cast; relative majority: the most votes win. {present} present.", **values)


def format_advance_ballots_hint(round_: RoundRow | None) -> str:
    """State how many advance ballots are added to the room count; empty if there are none."""
    if round_ is None or not round_.online_ballots:
        return ""
    return ngettext(
        "Type the room alone: {count} ballot cast in advance is added.",
        "Type the room alone: {count} ballots cast in advance are added.",
        round_.online_ballots,
    )


def format_seats_filled(election: ElectionRow, filled: int) -> tuple[str, str, str]:
    """Return ``(tone, title, detail)`` for the seats filled, e.g. « 3 élus, 1 siège vacant »."""
    elected, months = ngettext("{count} is elected", "{count} are elected", filled), election.term_months
    if filled < election.seats:
        vacant = ngettext("{count} seat vacant", "{count} seats vacant", election.seats - filled)
        return "warn", f"{elected}, {vacant}", format_mandates_end(election) if filled else ""
    if months and not months % 12:
        elected = ngettext("{elected} for one year", "{elected} for {count} years", months // 12, elected=elected)
    return "ok", elected, format_mandates_end(election)


def format_mandates_end(election: ElectionRow) -> str:
    """State when the mandates of the elected candidates end, or that no end is set."""
    if election.ends_on is None:
        return _("No end is set to these mandates.")
    return _("Mandates until {date}.", date=format_date(election.ends_on))


def format_elected_names(election: ElectionRow) -> str:
    """List the candidates elected so far."""
    names = [candidate.name for candidate in election.candidates if keeps_seat(candidate)]
    if not names:
        return _("Nobody is elected yet") if election.needs_next else _("Nobody is elected")
    if all(candidate.gender is Gender.WOMAN for candidate in election.candidates if keeps_seat(candidate)):
        return ngettext(
            "Woman elected: {names}", "Women elected: {names} ({count})", len(names), names=", ".join(names)
        )
    return ngettext("Elected: {names}", "Elected: {names} ({count})", len(names), names=", ".join(names))


def format_vacant_seats(election: ElectionRow) -> str:
    """State how many seats remain vacant; empty if none does."""
    text = ngettext("{count} seat stays vacant.", "{count} seats stay vacant.", election.vacant)
    return text if election.vacant > 0 else ""
