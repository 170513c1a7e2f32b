"""Test the composer's preview of an e-mail."""

from __future__ import annotations

from PySide6.QtCore import QCoreApplication
from pytestqt.qtbot import QtBot

from secretariat.features.mail.rows import MailAttachment
from secretariat.features.mail.ui.composer.email_preview import EmailPreview, MailAttachmentTile
from secretariat.features.mail.ui.composer.page import PREVIEW_WIDTH
from secretariat.features.mail.ui.composer.rendering import AttachmentPreview


def test_a_file_with_a_long_name_stays_within_the_message(qtbot: QtBot) -> None:
    """Test that a long attachment name fits the narrow preview that is shown beside the editor."""
    view = EmailPreview()
    qtbot.addWidget(view)
    view.resize(PREVIEW_WIDTH, 600)
    view.show()

    name = "Convocation à l’assemblée générale extraordinaire et pouvoir de l’année"
    view.show_files(
        [
            AttachmentPreview(
                label=name,
                owner="",
                is_personal=True,
                file=MailAttachment(name=f"{name}.pdf", content=b""),
                pages=b"",
                page_count=2,
            )
        ]
    )
    QCoreApplication.processEvents()

    assert view.horizontalScrollBar().maximum() == 0
    (tile,) = view.findChildren(MailAttachmentTile)
    assert 200 < tile.width() < PREVIEW_WIDTH
