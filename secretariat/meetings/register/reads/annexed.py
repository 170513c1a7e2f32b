"""The annexes of minutes as their PDF holds them (decision 050)."""

from __future__ import annotations

import re
from mimetypes import guess_type
from pathlib import Path

from sqlalchemy.orm import Session

from secretariat.base.i18n import _
from secretariat.base.text import fold
from secretariat.documents.metadata import ANNEXED, Held
from secretariat.meetings.writing.reads import annexes
from secretariat.store.attachments import content_of

HEAVIEST = 8 * 1024 * 1024
"""Bytes of annexes in one PDF: it is sent by e-mail."""


def held_annexes(session: Session, meeting_id: int) -> tuple[Held, ...]:
    """The annexes in their order, each as it was given, but those that would make the PDF too heavy."""
    found, left = [], HEAVIEST
    for each in annexes(session, meeting_id):
        content = content_of(session, each.digest) if each.digest else b""
        if 0 < len(content) <= left:
            left -= len(content)
            title = _("Annex {number}: {title}", number=each.number, title=each.title)
            ending = re.sub(r"[^a-z0-9.]", "", Path(each.file_name).suffix.lower())
            name = re.sub(r"[^a-z0-9]+", "-", fold(title))[:60].strip("-") + ending
            found.append(Held(name, guess_type(name)[0] or "application/octet-stream", title, content, ANNEXED))
    return tuple(found)
