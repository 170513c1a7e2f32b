"""Validate and normalise e-mail addresses."""

from __future__ import annotations

import re
from functools import lru_cache

from secretariat.core.i18n import N_
from secretariat.core.identifier_validation import InvalidIdentifierError
from secretariat.core.text_normalization import normalize

_PLAIN_LOCAL_PART = re.compile(r"[a-z0-9]+(?:[._+-][a-z0-9]+)*", re.ASCII | re.IGNORECASE)
_MAX_PLAIN_ADDRESS_LENGTH = 64


def check_email(text: str) -> str:
    """Validate an e-mail address offline and return it with a lower-case domain.

    Raises ``InvalidIdentifierError``.
    """
    address = text.strip()
    local, at_sign, domain = address.partition("@")
    if not has_ascii_local_part(address):
        raise InvalidIdentifierError(
            N_("An e-mail address has no accent before the @. Did you mean “{offer}”?"),
            offer=f"{normalize(local)}@{domain}",
        )

    # A plain address needs only its domain checked, and domains are cached.
    if at_sign and len(address) <= _MAX_PLAIN_ADDRESS_LENGTH and _PLAIN_LOCAL_PART.fullmatch(local):
        normalized_domain = _normalize_domain(domain)
        if normalized_domain:
            return f"{local}@{normalized_domain}"
    return check_email_fully(address)


def has_ascii_local_part(address: str) -> bool:
    """Return whether the part before the @ is ASCII, as mail programs require; domains can be encoded."""
    return address.partition("@")[0].isascii()


@lru_cache(maxsize=4_096)
def _normalize_domain(domain: str) -> str:
    """Return the normalised form of an e-mail domain, or an empty string if it is invalid."""
    try:
        return check_email_fully(f"a@{domain}").removeprefix("a@")
    except InvalidIdentifierError:
        return ""


def check_email_fully(address: str) -> str:
    """Validate an e-mail address, as the slow path of ``check_email``. Raises ``InvalidIdentifierError``."""
    from email_validator import EmailNotValidError, validate_email

    if "@" not in address:
        raise InvalidIdentifierError(N_("An e-mail address contains an @, for example name@example.fr."))
    try:
        return validate_email(address, check_deliverability=False).normalized
    except EmailNotValidError:
        raise InvalidIdentifierError(N_("“{text}” is not a valid e-mail address. Check it."), text=address) from None
