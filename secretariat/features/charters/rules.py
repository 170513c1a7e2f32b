"""Tell signatories apart, and name the kinds of text and the statuses of a signature."""

from __future__ import annotations

from datetime import date
from typing import Protocol

from secretariat.core.i18n import N_, TextChoices
from secretariat.core.text_normalization import name_key, sort_name


class CharterKind(TextChoices):
    """The kinds of text. A member is bound by a charter until leaving; a manifesto states an opinion (NET-41)."""

    CHARTER = "charter", N_("Charter")
    MANIFESTO = "manifesto", N_("Manifesto")


class SignatureStatus(TextChoices):
    """The statuses of a signature on a day. Only ``SIGNED`` counts (NET-41)."""

    SIGNED = "signed", N_("Signature given")
    WITHDRAWN = "withdrawn", N_("Signature withdrawn")
    REPEATED = "repeated", N_("Signed again since")
    ENDED = "ended", N_("Text no longer in force")
    NOT_MEMBER = "not_member", N_("Not an active member")


class SignatureLike(Protocol):
    """A stored or typed signature."""

    @property
    def party_id(self) -> int | None: ...
    @property
    def name(self) -> str: ...
    @property
    def is_person(self) -> bool: ...
    @property
    def email(self) -> str: ...
    @property
    def signed_on(self) -> date | None: ...
    @property
    def withdrawn_on(self) -> date | None: ...


SignatoryKey = int | tuple[str, str | None]


def build_signatory_key(signature: SignatureLike) -> SignatoryKey:
    """Return what the signatures of one signatory share: the party id, or an outsider's name without legal form.

    Outside persons of the same name are told apart by their e-mail.
    """
    if signature.party_id is not None:
        return signature.party_id
    return name_key(sort_name(signature.name)), signature.email.casefold() if signature.is_person else None


def is_withdrawn_by(signature: SignatureLike, day: date | None) -> bool:
    """Return whether a signature was withdrawn on or before a day; False if the day is not known."""
    return signature.withdrawn_on is not None and day is not None and signature.withdrawn_on <= day


def is_publication_refused(signed_on: date | None, refused_on: date | None) -> bool:
    """Return whether a refusal of publication in the member's record covers a signature. It covers an undated one."""
    return refused_on is not None and (signed_on or date.min) <= refused_on
