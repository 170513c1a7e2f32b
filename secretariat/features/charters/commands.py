"""Define the validated commands for charters and signatures."""

from __future__ import annotations

from dataclasses import dataclass, fields
from datetime import date

from secretariat.core.email_validation import check_email
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.charters.rules import LONGEST_TEXT, CharterKind, SigningMethod

_LONGEST_TITLE = 200


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveCharter:
    """Add a charter, or a new edition of charter ``id`` that everybody must sign again.

    With ``is_correction``, the current edition is changed instead and signatures remain valid (NET-42).
    """

    id: int | None = None
    version: int | None = None
    kind: CharterKind = CharterKind.CHARTER
    title: str
    is_open: bool = False
    text: str
    dated_on: date
    adopted_by: str = ""
    is_correction: bool = False

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces("text")
        check.parse_choice("kind", CharterKind)
        check.require("title", N_("Type the title of the text."))
        check.require("text", N_("Type or paste the text to be signed."))
        check.require("dated_on", N_("Enter the date the text was adopted."))

        for field, text, max_length in (("title", self.title, _LONGEST_TITLE), ("text", self.text, LONGEST_TEXT)):
            if len(text) > max_length:
                check.add_error(field, N_("This text is longer than {most} characters. Shorten it."), most=max_length)
        check.check_years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveSignature:
    """Record the signature of a party or of an outsider ``name``, or correct signature ``id``.

    The edition ``number`` defaults to the current edition.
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
    means: SigningMethod = SigningMethod.PAPER
    is_public: bool = False
    is_signer_public: bool = False
    has_consented: bool = False

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        if self.party_id is None:
            check.require("name", N_("Type the name of the organisation or the person who signs."))
        if self.is_signer_public and not self.is_public:
            check.add_error(
                "is_signer_public",
                N_("To publish the signer’s name, also allow the organisation’s name to be published."),
            )

        check.parse("email", check_email)
        check.require("signed_on", N_("Enter the signature date."))
        check.parse_choice("means", SigningMethod)
        check.check_years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordSignatures:
    """Record that several signatories signed the current edition, through their representatives."""

    pledge_id: int
    line_ids: tuple[int, ...]
    signed_on: date
    means: SigningMethod = SigningMethod.PAPER
    is_public: bool = False
    has_consented: bool = False

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.require("signed_on", N_("Enter the signature date."))
        check.parse_choice("means", SigningMethod)
        check.check_years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class WithdrawSignature:
    """Withdraw a signature from a date on; it stays in the history."""

    id: int
    version: int | None = None
    withdrawn_on: date

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.require("withdrawn_on", N_("Enter the date the signature was withdrawn."))
        check.check_years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordLobbyingApproach:
    """Record that somebody presented a manifesto to a public official."""

    pledge_id: int
    made_on: date
    made_by: str
    official: str

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        for field in fields(self):
            check.require(field.name)
        check.check_years()
        check.finish()
