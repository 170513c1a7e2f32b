"""The places of charters and manifestos, and the letters about them and to the press."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.directory.places.place import Place
from secretariat.directory.places.writing import Writing


@dataclass(frozen=True)
class Pledges(Place):
    """A text and its signatories, at the line of a party; without any named, the one that was shown last."""

    pledge_id: int | None = None
    party_id: int | None = None


class NewSignature(Pledges):
    """The same with the cursor where a signature is recorded."""


@dataclass(frozen=True)
class AskingSignatures(Writing):
    """The request to sign a text; without any lines named, to all who are to be asked."""

    pledge_id: int
    line_ids: tuple[int, ...] = ()


class CertifyingSignatures(AskingSignatures):
    """What says that they signed it."""


@dataclass(frozen=True)
class SendingRelease(Writing):
    """A press release, to the press and the partners."""

    release_id: int
