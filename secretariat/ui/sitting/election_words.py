"""What the window says of an election: the counts as they are typed, who is elected, the seats that stay vacant."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.association.rules import TieBreak
from secretariat.base.formats import date_text
from secretariat.base.i18n import _, ngettext
from secretariat.meetings.phrases import votes_text
from secretariat.meetings.voting.rows import CandidateRow, ElectionRow, RoundRow
from secretariat.meetings.voting.rules.elections import keeps_seat
from secretariat.meetings.voting.rules.words import ElectionKind
from secretariat.members.rules import Gender
from secretariat.ui.sitting.reading import Preview


def judged(
    ballots: int,
    expressed: int,
    votes: Sequence[int],
    *,
    present: int,
    marked: int,
    preview: Preview | None,
    is_approved: bool = False,
    asks_age: bool = False,
) -> tuple[bool, str, str, str]:
    """Whether an open round may be closed with its counts, the tone, what is said and its detail.

    ``votes`` are those of each candidate, yes and no together where each ``is_approved``; ``marked`` those on the
    list of who voted.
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
            marked=votes_text(marked),
        )
        return True, "warn", text, _("The round can be closed all the same.")
    if sum(votes) < expressed and not is_approved:
        text = _(
            "The candidates have {total} in all, for {cast} cast: count again.",
            total=votes_text(sum(votes)),
            cast=expressed,
        )
        return True, "warn", text, _("The round can be closed all the same.")
    missing = present - ballots
    detail = ngettext("{count} vote present is not in the box.", "{count} votes present are not in the box.", missing)
    return True, "info", _("The counts agree"), detail if missing else ""


def undated(election: ElectionRow, preview: Preview | None) -> tuple[CandidateRow, ...]:
    """Those who have as many votes, where the statutes prefer the eldest and a day of birth is not known."""
    tie = preview.outcome.tie if preview is not None and preview.outcome is not None else None
    level = tuple(each for each in election.candidates if tie is not None and each.id in tie.contender_ids)
    return level if election.tie_break is TieBreak.OLDEST and any(each.born_on is None for each in level) else ()


def counted_text(election: ElectionRow, expressed: int, present: int, *, is_absolute: bool) -> str:
    """What a running round is decided by."""
    values = {"votes": votes_text(expressed), "present": votes_text(present)}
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


def online_text(round_: RoundRow | None) -> str:
    """That an open round holds ballots before any is typed; else empty."""
    if round_ is None or not round_.online_ballots:
        return ""
    return ngettext(
        "Type the room alone: {count} ballot cast in advance is added.",
        "Type the room alone: {count} ballots cast in advance are added.",
        round_.online_ballots,
    )


def seats_text(election: ElectionRow, filled: int) -> tuple[str, str, str]:
    """Tone, title and detail of so many seats filled: « 3 élus, 1 siège vacant », « 4 élus pour 3 ans »."""
    elected, months = ngettext("{count} is elected", "{count} are elected", filled), election.term_months
    if filled < election.seats:
        vacant = ngettext("{count} seat vacant", "{count} seats vacant", election.seats - filled)
        return "warn", f"{elected}, {vacant}", mandates_text(election) if filled else ""
    if months and not months % 12:
        elected = ngettext("{elected} for one year", "{elected} for {count} years", months // 12, elected=elected)
    return "ok", elected, mandates_text(election)


def mandates_text(election: ElectionRow) -> str:
    """Until when those elected sit, or that nobody said."""
    if election.ends_on is None:
        return _("No end is set to these mandates.")
    return _("Mandates until {date}.", date=date_text(election.ends_on))


def elected_text(election: ElectionRow) -> str:
    """Who holds a seat so far."""
    names = [each.name for each in election.candidates if keeps_seat(each)]
    if not names:
        return _("Nobody is elected yet") if election.needs_next else _("Nobody is elected")
    if all(each.gender is Gender.WOMAN for each in election.candidates if keeps_seat(each)):
        return ngettext(
            "Woman elected: {names}", "Women elected: {names} ({count})", len(names), names=", ".join(names)
        )
    return ngettext("Elected: {names}", "Elected: {names} ({count})", len(names), names=", ".join(names))


def vacant_text(election: ElectionRow) -> str:
    """How many seats stay vacant as things are; empty when none does."""
    said = ngettext("{count} seat stays vacant.", "{count} seats stay vacant.", election.vacant)
    return said if election.vacant > 0 else ""
