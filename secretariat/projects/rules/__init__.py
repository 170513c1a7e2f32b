"""The words of labelled projects, their numbers, and the days that are counted back from a funder's closing."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, timedelta

from secretariat.base.dates import add_months, previous_working_day
from secretariat.base.i18n import N_, Labelled

RAPPORTEURS = 2


class Opinion(Labelled):
    """What a committee says of a project (domain 2.5), from the best to the worst."""

    LABELLED = "labelled", N_("Labelled")
    RESERVES = "reserves", N_("Labelled with reserves")
    ADJOURNED = "adjourned", N_("Adjourned")
    REFUSED = "refused", N_("Label refused")


LABELS = frozenset({Opinion.LABELLED, Opinion.RESERVES})


class Stop(Labelled):
    """Why a project goes no further, when no opinion says so."""

    INADMISSIBLE = "inadmissible", N_("Not admissible")
    GIVEN_UP = "given_up", N_("Withdrawn by its carrier")
    WITHDRAWN = "withdrawn", N_("Label withdrawn")
    SUPERSEDED = "superseded", N_("Presented again")


class Advance(Labelled):
    """Where a labelled project stands, as its carrier says."""

    AWAITING = "awaiting", N_("Awaits the funder’s answer")
    RUNNING = "running", N_("Under way")
    FINISHED = "finished", N_("Carried through")
    UNFUNDED = "unfunded", N_("Not funded")
    ABANDONED = "abandoned", N_("Abandoned")


OVER = frozenset({Advance.FINISHED, Advance.UNFUNDED, Advance.ABANDONED})


class Stage(Labelled):
    """What a project waits for (NET-32); it is derived, never stored."""

    RECEIVED = "received", N_("File to check")
    REVIEW = "review", N_("With the rapporteurs")
    READY = "ready", N_("To put to the committee")
    SCHEDULED = "scheduled", N_("On the agenda")
    TO_NOTIFY = "to_notify", N_("To notify")
    FOLLOWED = "followed", N_("Followed up")
    CLOSED = "closed", N_("Project closed")


@dataclass(frozen=True, slots=True, kw_only=True)
class Delays:
    """Calendar days: the committee before the closing; the rapporteurs' marks and the file before the committee."""

    committee_days: int = 10
    review_days: int = 7
    file_days: int = 21


@dataclass(frozen=True, slots=True, kw_only=True)
class Days:
    """The last working days for the committee, for the marks of the rapporteurs, and for the complete file."""

    committee_on: date
    review_on: date
    file_on: date


def counted_back(closes_on: date, delays: Delays, territory: str = "metropole", held_on: date | None = None) -> Days:
    """Each day rolled back to a working one (NET-31); the last two from ``held_on`` once a sitting is chosen."""

    def before(day: date, days: int) -> date:
        return previous_working_day(day - timedelta(days=days), territory)  # type: ignore[arg-type]

    committee_on = before(closes_on, delays.committee_days)
    start = held_on or committee_on
    return Days(
        committee_on=committee_on, review_on=before(start, delays.review_days), file_on=before(start, delays.file_days)
    )


def label_number(year: int, rank: int) -> str:
    """``LAB-2027-004`` (NET-36)."""
    return f"LAB-{year:04d}-{rank:03d}"


def next_follow_up(since: date) -> date:
    """A year after the opinion, or after the last news."""
    return add_months(since, 12)
