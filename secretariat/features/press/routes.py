"""Define the routes to the press page and to the mailing of a release."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.features.mail.routes import ComposerRoute, MailRoute


@dataclass(frozen=True)
class PressRoute(MailRoute):
    """Open « Presse » at its releases, contacts or coverage."""

    part: str = ""


class NewPressReleaseRoute(PressRoute):
    """Start a press release prefilled with today's figures."""


@dataclass(frozen=True)
class SendPressReleaseRoute(ComposerRoute):
    """Compose the mailing of a press release to journalists and partners."""

    release_id: int
