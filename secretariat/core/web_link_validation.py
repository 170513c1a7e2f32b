"""Validate the address of a web page."""

from __future__ import annotations

import re

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_

_WEB_LINK = re.compile(r"https?://[\w-]+(\.[\w-]+)+(:\d+)?([/?#][^\s<>\"]*)?", re.IGNORECASE)
_MAX_LINK_LENGTH = 250  # beyond this, the QR code of a letter is too dense to scan


def check_web_link(text: str, *, is_for_qr_code: bool = True) -> str:
    """Return the address of a web page, with ``https://`` if it was left out. Raises ``UserError`` if it is not one."""
    link = text.strip()
    if "://" not in link:
        link = f"https://{link}"

    if not _WEB_LINK.fullmatch(link):
        raise UserError(N_("This is not the address of a web page. Copy it from your browser’s address bar."))
    if is_for_qr_code and len(link) > _MAX_LINK_LENGTH:
        raise UserError(N_("This link is too long for a QR code. Use the short link that your form offers."))
    return link
