"""Say why a message came back."""

from __future__ import annotations

from secretariat.core.i18n import _
from secretariat.features.mail.rules.message_states import ReturnReason


def format_return_reason(reason: str) -> str:
    """Return the label of a returned letter's reason, or the reason itself if it is free text."""
    return next((_(choice.label).lower() for choice in ReturnReason if choice == reason), reason)
