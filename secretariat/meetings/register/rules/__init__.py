"""The words of the register of minutes, and the chains that tie each signed or sealed paper to those before it."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from secretariat.base.i18n import N_, Labelled, _, labels
from secretariat.meetings.rules import MinutesState, Reason

FORMAT = 2
"""Of a content. In format 1 minutes were approved, then signed, and the seal itself held their facts."""


class SealKind(Labelled):
    MINUTES = "minutes", N_("Minutes")
    ERRATUM = "erratum", N_("Erratum")


KIND_LABELS = labels(SealKind)


def next_step(present: MinutesState, *, asks_approval: bool) -> MinutesState | None:
    """Signed, approved where the statutes ask for it, sealed; nothing follows the seal (decision 050)."""
    if present is MinutesState.SIGNED:
        return MinutesState.APPROVED if asks_approval else MinutesState.SEALED
    if present is MinutesState.APPROVED:
        return MinutesState.SEALED
    return None if present is MinutesState.SEALED else MinutesState.SIGNED


def canonical(content: Mapping[str, Any]) -> str:
    """The same text for the same facts, on any computer: sorted keys, no spaces, no escapes."""
    return json.dumps(content, ensure_ascii=False, sort_keys=True, separators=(",", ":"))


def fingerprint_of(previous: str, content: str) -> str:
    """The SHA-256 of the previous fingerprint and of the content, as 64 hexadecimal digits."""
    return hashlib.sha256(f"{previous}\n{content}".encode()).hexdigest()


def grouped(fingerprint: str) -> str:
    """A fingerprint in groups of eight, to be read aloud and compared."""
    return " ".join(fingerprint[start : start + 8] for start in range(0, len(fingerprint), 8))


@dataclass(frozen=True, slots=True, kw_only=True)
class Link:
    """One signed or sealed paper as its chain is verified: what is stored, and what is found now.

    ``number`` is that of the register, 0 for a signed paper that is not in it yet; ``meeting`` names it for sentences;
    ``stated`` is what the columns beside the content say; ``pdf_found`` the digest of the archived PDF as it is (empty
    when it is gone); ``facts`` what the meeting's tables say today, None for an erratum. ``is_marked`` tells that the
    meeting is still in a state that goes with the paper.
    """

    number: int
    kind: SealKind
    meeting: str
    content: str
    previous: str
    fingerprint: str
    pdf_digest: str
    pdf_found: str
    stated: Mapping[str, Any]
    facts: Mapping[str, Any] | None
    is_marked: bool
    has_annexes: bool = True

    @property
    def name(self) -> str:
        """What a sentence about it begins with."""
        if self.number:
            return _("No. {number} of the register ({meeting})", number=self.number, meeting=self.meeting)
        if self.kind is SealKind.MINUTES:
            return _("The signed record ({meeting})", meeting=self.meeting)
        return _("The erratum ({meeting})", meeting=self.meeting)


@dataclass(frozen=True, slots=True, kw_only=True)
class BrokenLink:
    """The first thing that is not as it was signed or sealed; ``number`` is 0 when it is not in the register."""

    number: int
    reason: Reason

    def __str__(self) -> str:
        message, values = self.reason
        return _(message, **values)


def first_broken(seals: Sequence[Link], handed_out: int, signed: Sequence[Link] = ()) -> BrokenLink | None:
    """The first link that does not hold, among the seals in the order of numbers, then among the papers in the order
    in which they were signed; ``handed_out`` numbers were given in all."""
    for expected in range(1, max(handed_out, len(seals)) + 1):
        if expected > len(seals) or seals[expected - 1].number != expected:
            missing = N_("No. {number} of the register is missing.")
            return BrokenLink(number=expected, reason=(missing, {"number": expected}))
    return _first(seals) or _first(signed) or _first_quoting((*seals, *signed)) or _first_unsigned(seals, signed)


def _first(chain: Iterable[Link]) -> BrokenLink | None:
    previous, previous_pdf = "", ""
    for link in chain:
        if (message := _flaw(link, previous, previous_pdf)) is not None:
            return BrokenLink(number=link.number, reason=(message, {"paper": link.name}))
        previous, previous_pdf = link.fingerprint, link.pdf_digest
    return None


def _first_quoting(links: Sequence[Link]) -> BrokenLink | None:
    """The chains hold each other: a content quotes papers of the other one, each with the digest of its PDF."""
    known = {link.fingerprint: link.pdf_digest for link in links}
    for link in links:
        if not json.loads(link.content).get("quotes", {}).items() <= known.items():
            message = N_("{paper} quotes a paper that is no longer in the file as it was.")
            return BrokenLink(number=link.number, reason=(message, {"paper": link.name}))
    return None


def _first_unsigned(seals: Sequence[Link], signed: Sequence[Link]) -> BrokenLink | None:
    """A meeting has one set of minutes, and since the first signature nothing is sealed that was not signed."""

    def paper(link: Link) -> tuple[int, SealKind, str]:
        return link.stated["meeting_id"], link.kind, link.pdf_digest

    papers = set(map(paper, signed))
    for link in seals[signed[0].stated["after_seal"] :] if signed else ():
        if paper(link) not in papers:
            message = N_("{paper}: the archived PDF is not one that was signed.")
            return BrokenLink(number=link.number, reason=(message, {"paper": link.name}))
    minutes: dict[int, str] = {}
    for link in (*seals, *signed):
        meeting_id, kind, pdf = paper(link)
        if kind is SealKind.MINUTES and minutes.setdefault(meeting_id, pdf) != pdf:
            message = N_("{paper}: this meeting already has other minutes.")
            return BrokenLink(number=link.number, reason=(message, {"paper": link.name}))
    return None


def _flaw(link: Link, previous: str, previous_pdf: str) -> str | None:
    if link.previous != previous:
        return N_("{paper} does not follow the one before it.")
    if fingerprint_of(link.previous, link.content) != link.fingerprint:
        return N_("{paper}: the content no longer has its fingerprint.")
    content = json.loads(link.content)
    if content["previous_pdf"] != previous_pdf:
        return N_("{paper}: the PDF of the one before it was exchanged.")
    if any(content.get(name) != value for name, value in link.stated.items()):
        return N_("{paper}: its number, title or day was changed.")
    if not link.pdf_found:
        return N_("{paper}: the archived PDF is gone.")
    if link.pdf_found != link.pdf_digest or link.pdf_found != content.get("pdf", link.pdf_found):
        return N_("{paper}: the archived PDF was changed.")
    if not link.has_annexes:
        return N_("{paper}: an annex was changed, or is gone.")
    if link.facts is None:
        return None
    if not link.is_marked:
        return N_("{paper}: the meeting is no longer marked as signed or sealed.")
    kept, found = content["facts"], json.loads(canonical(link.facts))
    if "body" in kept["minutes"] and not _holds(kept["minutes"], found["minutes"]):
        return N_("{paper}: the text of the minutes was changed.")
    return None if _holds(kept, found) else N_("{paper}: what was recorded of the meeting was changed.")


def _holds(sealed: Any, found: Any) -> bool:
    """Whether all that was sealed is found as it was; columns and tables added to the program since do not count."""
    if isinstance(sealed, dict) and isinstance(found, dict):
        return all(name in found and _holds(value, found[name]) for name, value in sealed.items())
    if isinstance(sealed, list) and isinstance(found, list):
        return len(sealed) == len(found) and all(map(_holds, sealed, found))
    return bool(sealed == found)
