"""Define the routes to the press page and to the mailing of a release."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.core.roles import Permission
from secretariat.features.mail.routes import ComposerRoute, MailRoute

RELEASES_PART = "releases"
CONTACTS_PART = "contacts"
COVERAGE_PART = "coverage"


@dataclass(frozen=True)
class PressRoute(MailRoute):
    """Open « Presse » at one of the parts above; by default, at its releases."""

    part: str = ""


class NewPressReleaseRoute(PressRoute):
    """Start a press release prefilled with today's figures."""

    permission = Permission.SECRETARIAT


@dataclass(frozen=True)
class SendPressReleaseRoute(ComposerRoute):
    """Compose the mailing of a press release to journalists and partners."""

    permission = Permission.SECRETARIAT

    release_id: int
