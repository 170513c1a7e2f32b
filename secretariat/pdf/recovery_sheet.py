"""Write the recovery sheet of a protected association."""

from __future__ import annotations

from datetime import date
from io import BytesIO

from secretariat.core.encryption import EncryptionKey
from secretariat.core.i18n import _, document_language
from secretariat.core.locale_formatting import format_long_date
from secretariat.pdf.accessibility_tags import CHAPTER
from secretariat.pdf.block_layout import Block, gap, paragraph
from secretariat.pdf.fonts import Face
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.multipage_document import build_heading_strips, write_block_pages
from secretariat.pdf.styles import TEXT_WIDTH
from secretariat.pdf.writer import create_pdf


@document_language()
def build_recovery_sheet(association: str, day: date, key: EncryptionKey) -> bytes:
    """Return the one-page PDF that carries a key. It is built in memory, so that no file keeps the key."""
    title = _("Recovery sheet")
    notes = (_("Key of “{name}” in Secrétariat, created on {day}", name=association, day=format_long_date(day)),)
    sections = (
        (
            _("When you need this sheet"),
            _("Secrétariat asks for this key the first time that the association is opened on another computer."),
            _("If you forget your password, click “Forgotten password” and type this key."),
            _("If both this sheet and the passwords are lost, the data is lost, backups included. Nobody can help."),
        ),
        (
            _("Where to keep it"),
            _("Keep it with the association’s important papers, and give a copy to another officer."),
            _(
                "Anyone who has this key and the file can read everything. Do not keep it with the computer, on the"
                " backup stick or in the shared folder, and do not send it by e-mail."
            ),
        ),
        (
            _("When someone leaves"),
            _(
                "Choose File › Protect with a password…, then make a new key. Keep this sheet as long as you keep"
                " copies made before that day."
            ),
        ),
    )

    strips = [*build_heading_strips(title, notes, wide=TEXT_WIDTH), gap(8.0)]
    strips += paragraph(key.text, size=18.0, pitch=10.0, face=Face.BOLD)
    for heading, *texts in sections:
        strips += (gap(8.0), *paragraph(heading, size=12.0, face=Face.SEMIBOLD, mark=CHAPTER))
        for text in texts:
            strips += (gap(2.0), *paragraph(text))

    content = BytesIO()
    with create_pdf(content, title=title, author=association) as document:
        write_block_pages(document, Letterhead(name=association), title, [Block(tuple(strips))])
    return content.getvalue()
