"""What may be asked about pledges."""

from __future__ import annotations

from dataclasses import dataclass, fields
from datetime import date

from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.base.identifiers import check_email
from secretariat.pledges.rules import LONGEST_TEXT, Means, PledgeKind

_LONGEST_TITLE = 200


@dataclass(frozen=True, slots=True, kw_only=True)
class SavePledge:
    """Add a text with its first edition; of the one of ``id``, make the next edition, which all must sign again.

    One that ``is_correction`` changes the edition in force instead, and every signature holds (NET-42).
    """

    id: int | None = None
    version: int | None = None
    kind: PledgeKind = PledgeKind.CHARTER
    title: str
    is_open: bool = False
    text: str
    dated_on: date
    adopted_by: str = ""
    is_correction: bool = False

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze_all("text")
        check.word("kind", PledgeKind)
        check.require("title", N_("Type the title of the text."))
        check.require("text", N_("Type or paste the text that is signed."))
        check.require("dated_on", N_("Type the day on which the text was adopted."))
        for field, most in (("title", _LONGEST_TITLE), ("text", LONGEST_TEXT)):
            if len(getattr(self, field)) > most:
                check.refuse(field, N_("This is longer than {most} letters: shorten it."), most=most)
        check.years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveSignature:
    """Record the signature of a party, else of somebody of that ``name``; or correct the one of ``id``.

    Without the ``number`` of an edition it is the one in force.
    """

    id: int | None = None
    version: int | None = None
    pledge_id: int
    number: int | None = None
    party_id: int | None = None
    name: str = ""
    is_person: bool = False
    email: str = ""
    signer: str = ""
    capacity: str = ""
    signed_on: date
    means: Means = Means.PAPER
    is_public: bool = False
    is_signer_public: bool = False
    has_consented: bool = False

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze_all()
        if self.party_id is None:
            check.require("name", N_("Type the name of the organisation or the person who signs."))
        if self.is_signer_public and not self.is_public:
            check.refuse(
                "is_signer_public", N_("A signer is only published beside the organisation: allow both, or none.")
            )
        check.read("email", check_email)
        check.require("signed_on", N_("Type the day of the signature."))
        check.word("means", Means)
        check.years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SignTogether:
    """Record that these lines of a sheet signed the edition in force, each member by its representative."""

    pledge_id: int
    line_ids: tuple[int, ...]
    signed_on: date
    means: Means = Means.PAPER
    is_public: bool = False
    has_consented: bool = False

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.require("signed_on", N_("Type the day of the signature."))
        check.word("means", Means)
        check.years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class WithdrawSignature:
    """A signatory takes his word back from a day on; the signature stays in the history."""

    id: int
    version: int | None = None
    withdrawn_on: date

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.require("withdrawn_on", N_("Type the day on which the signature was taken back."))
        check.years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteApproach:
    """Somebody took a manifesto to an official."""

    pledge_id: int
    made_on: date
    made_by: str
    official: str

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze_all()
        for field in fields(self):
            check.require(field.name)
        check.years()
        check.finish()
