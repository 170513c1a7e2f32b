"""Compute signature status and the thresholds for declaring lobbying."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, timedelta
from typing import Protocol, TypeVar

from secretariat.core.i18n import N_, TextChoices
from secretariat.core.name_comparison import NamesakeGroups
from secretariat.core.text_normalization import name_key, sort_name

SIGNATURE_REQUEST_KIND = "pledge_request"
"""Mailing kind of a request to sign."""
LONGEST_TEXT = 20_000
LOBBYING_LIMITS = ((date(2022, 7, 1), 10),)
"""Pairs of (start date, approaches per person in 12 months above which the HATVP must be notified) (NET-44)."""
LOBBYING_WARNING_COUNT = 8


class CharterKind(TextChoices):
    """List the kinds of text: a charter binds its signatories, and a manifesto makes demands of others."""

    CHARTER = "charter", N_("Charter")
    MANIFESTO = "manifesto", N_("Manifesto")


class SigningMethod(TextChoices):
    """List the ways in which a signature is given."""

    PAPER = "paper", N_("Signed on paper")
    FORM = "form", N_("Online form")
    MEETING = "meeting", N_("During a meeting")
    UNKNOWN = "unknown", N_("Method not specified")


class SignatureStatus(TextChoices):
    """List the statuses of a party's signature for the edition in force (NET-41)."""

    OUTDATED = "outdated", N_("Outdated version")
    UNSIGNED = "unsigned", N_("Not signed yet")
    SIGNED = "signed", N_("Signature given")
    WITHDRAWN = "withdrawn", N_("Signature withdrawn")


STATUSES_TO_ASK = frozenset({SignatureStatus.UNSIGNED, SignatureStatus.OUTDATED})
"""Statuses that get a request to sign; a signatory who withdrew is not asked again."""


class SignatureLike(Protocol):
    @property
    def id(self) -> int: ...
    @property
    def number(self) -> int: ...
    @property
    def signed_on(self) -> date: ...
    @property
    def withdrawn_on(self) -> date | None: ...


S = TypeVar("S", bound=SignatureLike)


def sort_signatures_as_of(signatures: Iterable[S], on: date) -> tuple[S, ...]:
    """Return the signatures given up to a date, latest edition and date first."""
    signed = (signature for signature in signatures if signature.signed_on <= on)
    return tuple(
        sorted(signed, key=lambda signature: (signature.number, signature.signed_on, signature.id), reverse=True)
    )


def compute_signature_status(latest: SignatureLike | None, in_force: int, on: date) -> SignatureStatus:
    """Return the status of the latest signature on a date, for edition ``in_force`` (NET-42)."""
    if latest is None:
        return SignatureStatus.UNSIGNED
    if latest.withdrawn_on is not None and latest.withdrawn_on <= on:
        return SignatureStatus.WITHDRAWN
    return SignatureStatus.SIGNED if latest.number == in_force else SignatureStatus.OUTDATED


def organisation_name_key(name: str) -> str:
    """Normalise a name for comparison, so that « SAS Ocre-Design » equals « Ocre Design »."""
    return name_key(sort_name(name))


def get_lobbying_limit(on: date) -> int:
    """Return how many approaches one person may make in 12 months without HATVP registration."""
    _since, limit = max(((since, limit) for since, limit in LOBBYING_LIMITS if since <= on), default=LOBBYING_LIMITS[0])
    return limit


def find_most_active_lobbyist(approaches: Iterable[tuple[str, date]], on: date) -> tuple[str, int]:
    """Return the name and count of the person with most approaches in the 12 months up to ``on``.

    Without approaches, returns an empty name and 0.
    """
    # Tuples are compared because the same day a year earlier may not exist.
    year_ago = (on.year - 1, on.month, on.day)
    by_person = NamesakeGroups[str]()
    for name, day in approaches:
        if year_ago < (day.year, day.month, day.day) and day <= on:
            by_person[name].append(name)

    names = max(by_person, key=len, default=[])
    if not names:
        return "", 0
    return names[0], len(names)


def compute_lobbying_deadline(closing: date) -> date:
    """Return the lobbying declaration deadline: end of the third month after closing."""
    year, month = divmod(closing.year * 12 + closing.month + 3, 12)
    return date(year, month + 1, 1) - timedelta(days=1)
