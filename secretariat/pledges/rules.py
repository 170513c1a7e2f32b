"""Who is bound by which edition of a text, and when asking officials has to be declared (network.md 4)."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, timedelta
from typing import Protocol, TypeVar

from secretariat.base.i18n import N_, Labelled
from secretariat.base.text import Namesakes, bare, sort_name

ASKING = "pledge_request"
"""The kind of the mailing that asks to sign."""
LONGEST_TEXT = 20_000
LOBBYING_LIMITS = ((date(2022, 7, 1), 10),)
"""From which day on, above how many approaches of one person in twelve months, the HATVP is told (NET-44)."""
WARNED_AT = 8


class PledgeKind(Labelled):
    """A charter binds who signs it; a manifesto asks something of others."""

    CHARTER = "charter", N_("Charter")
    MANIFESTO = "manifesto", N_("Manifesto")


class Means(Labelled):
    """How a signature was given."""

    PAPER = "paper", N_("Signed on paper")
    FORM = "form", N_("By an online form")
    MEETING = "meeting", N_("During a meeting")


class Commitment(Labelled):
    """Where somebody stands with the edition in force (NET-41)."""

    OUTDATED = "outdated", N_("Outdated version")
    UNSIGNED = "unsigned", N_("Not signed yet")
    SIGNED = "signed", N_("Signature given")
    WITHDRAWN = "withdrawn", N_("Signature taken back")


TO_ASK = frozenset({Commitment.UNSIGNED, Commitment.OUTDATED})
"""Who withdrew is not asked again."""


class Signed(Protocol):
    @property
    def id(self) -> int: ...
    @property
    def number(self) -> int: ...
    @property
    def signed_on(self) -> date: ...
    @property
    def withdrawn_on(self) -> date | None: ...


S = TypeVar("S", bound=Signed)


def latest_first(signatures: Iterable[S], on: date) -> tuple[S, ...]:
    """The signatures of one signatory that were given by a day; the first one counts."""
    given = (each for each in signatures if each.signed_on <= on)
    return tuple(sorted(given, key=lambda each: (each.number, each.signed_on, each.id), reverse=True))


def commitment(latest: Signed | None, in_force: int, on: date) -> Commitment:
    """What the signature that counts is worth on a day, under the edition of that number (NET-42)."""
    if latest is None:
        return Commitment.UNSIGNED
    if latest.withdrawn_on is not None and latest.withdrawn_on <= on:
        return Commitment.WITHDRAWN
    return Commitment.SIGNED if latest.number == in_force else Commitment.OUTDATED


def name_key(name: str) -> str:
    """What tells one organisation from another: « SAS Ocre-Design » is « Ocre Design »."""
    return bare(sort_name(name))


def lobbying_limit(on: date) -> int:
    """How many approaches one person may make in twelve months before the association registers."""
    return max((each for each in LOBBYING_LIMITS if each[0] <= on), default=LOBBYING_LIMITS[0])[1]


def busiest(approaches: Iterable[tuple[str, date]], on: date) -> tuple[str, int]:
    """Who made the most approaches in the twelve months that end on a day, and how many; nobody and 0 without any."""
    by_person = Namesakes[str]()
    for name, day in approaches:
        if (on.year - 1, on.month, on.day) < (day.year, day.month, day.day) and day <= on:
            by_person[name].append(name)
    names = max(by_person, key=len, default=[])
    return (names[0] if names else ""), len(names)


def declare_by(closing: date) -> date:
    """The last day for the yearly declaration: the end of the third month after the accounts close (TV-NET-09)."""
    year, month = divmod(closing.year * 12 + closing.month + 3, 12)
    return date(year, month + 1, 1) - timedelta(days=1)
