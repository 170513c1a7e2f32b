"""Format the progress and the result of an election for the live meeting window."""

from __future__ import annotations

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date
from secretariat.features.meetings.rules.vote_enums import (
    ElectionKind,
)
from secretariat.features.meetings.text.meeting_phrases import format_vote_count
from secretariat.features.meetings.voting.rows import ElectionRow, RoundRow
from secretariat.features.meetings.voting.rules.election_winners import (
    keeps_seat,
)
from secretariat.features.members.rules.members import Gender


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
        "Enter only the votes in the room. {count} advance ballot will be added.",
        "Enter only the votes in the room. {count} advance ballots will be added.",
        round_.online_ballots,
    )


def format_mandates_end(election: ElectionRow) -> str:
    """State when the mandates of the elected candidates end, or that no end is set."""
    if election.ends_on is None:
        return _("These mandates have no end date.")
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
