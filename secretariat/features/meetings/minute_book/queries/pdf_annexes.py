"""Load the annexes to embed in the PDF of the minutes (decision 050)."""

from __future__ import annotations

import re
from mimetypes import guess_type
from pathlib import Path

from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.text_normalization import normalize
from secretariat.db.attachments import load_attachment_content
from secretariat.features.meetings.minutes.queries import load_annexes
from secretariat.pdf.xmp_and_embedded_files import ANNEX_RELATION, EmbeddedFile

MAX_ANNEX_BYTES = 8 * 1024 * 1024
"""Maximum total size of the annexes in one PDF, which must fit in an e-mail."""


def load_embedded_annexes(session: Session, meeting_id: int) -> tuple[EmbeddedFile, ...]:
    """Load the annex files to embed in the minutes, in order, skipping those over the size budget."""
    files, remaining_bytes = [], MAX_ANNEX_BYTES
    for annex in load_annexes(session, meeting_id):
        content = load_attachment_content(session, annex.digest) if annex.digest else b""
        if 0 < len(content) <= remaining_bytes:
            remaining_bytes -= len(content)
            title = _("Annex {number}: {title}", number=annex.number, title=annex.title)
            suffix = re.sub(r"[^a-z0-9.]", "", Path(annex.file_name).suffix.lower())
            name = re.sub(r"[^a-z0-9]+", "-", normalize(title))[:60].strip("-") + suffix
            files.append(
                EmbeddedFile(name, guess_type(name)[0] or "application/octet-stream", title, content, ANNEX_RELATION)
            )
    return tuple(files)
