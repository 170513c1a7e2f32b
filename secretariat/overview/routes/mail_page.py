"""Define the routes of the mail page (« Courrier »)."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.overview.routes.base import Route


@dataclass(frozen=True)
class MailRoute(Route):
    """List the mailings and their delivery status."""


@dataclass(frozen=True)
class MailingRoute(MailRoute):
    """Show one mailing."""

    mailing_id: int


@dataclass(frozen=True)
class FailedDeliveriesRoute(MailRoute):
    """List the messages that did not reach their recipients."""


@dataclass(frozen=True)
class LettersToPostRoute(MailRoute):
    """List the letters that are printed but not posted."""


class NewsletterRoute(MailRoute):
    """Open the weekly newsletter."""


@dataclass(frozen=True)
class PressRoute(MailRoute):
    """Open « Presse et partenaires » at its releases, contacts or coverage."""

    part: str = ""


class NewPressReleaseRoute(PressRoute):
    """Start a press release prefilled with today's figures."""


class TemplatesRoute(MailRoute):
    """List the letter templates."""
