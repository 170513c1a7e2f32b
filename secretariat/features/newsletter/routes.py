"""Define the route to the newsletter page."""

from __future__ import annotations

from secretariat.core.routes import MailRoute


class NewsletterRoute(MailRoute):
    """Open the weekly newsletter."""
