"""Format texts about signatures."""

from __future__ import annotations

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date
from secretariat.features.charters.rows import SignatureRow


def format_signatory_count(count: int) -> str:
    return ngettext("{count} signatory", "{count} signatories", count)


def format_signature_date(signature: SignatureRow) -> str:
    """Format « Signature du 15 janvier 2027 », or say that the date is not known."""
    if signature.signed_on is None:
        return _("Signature date unknown")
    return _("Signature of {date}", date=format_date(signature.signed_on))


def format_signer(signature: SignatureRow) -> str:
    """Format the signer's name and capacity: « Claire Aubert, gérante »."""
    return ", ".join(filter(None, (signature.signer, signature.capacity)))


def format_public_signer(signature: SignatureRow) -> str:
    """Format the signer for publication; empty unless the signer agreed to be named (NET-43).

    For an individual signatory, gives that person's capacity.
    """
    if signature.is_signer_public:
        return format_signer(signature)
    return signature.capacity if signature.is_person else ""
