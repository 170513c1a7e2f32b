"""Define the route to the newsletter page."""

from __future__ import annotations

from secretariat.features.mail.routes import MailRoute


class NewsletterRoute(MailRoute):
    """Open the weekly newsletter."""
