"""Define the routes to the charters page and to its mailings."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.core.roles import Permission
from secretariat.core.routes import Route
from secretariat.features.mail.routes import ComposerRoute


@dataclass(frozen=True)
class ChartersRoute(Route):
    """Show a charter (by default the last one displayed) and its signatories, optionally at one party."""

    pledge_id: int | None = None
    party_id: int | None = None


class NewCharterSignatureRoute(ChartersRoute):
    """Show a charter with the cursor in the field for recording a signature."""

    permission = Permission.SECRETARIAT


@dataclass(frozen=True)
class RequestSignaturesRoute(ComposerRoute):
    """Compose a request to sign a charter, by default to everyone still to be asked."""

    permission = Permission.SECRETARIAT

    pledge_id: int
    line_ids: tuple[int, ...] = ()


class SendSignatureCertificatesRoute(RequestSignaturesRoute):
    """Compose the certificates for a charter's signatories."""
