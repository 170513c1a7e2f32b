"""Weigh an e-mail, and name what makes it too heavy for its account."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_file_size
from secretariat.core.structs import Struct
from secretariat.db.attachments import MAX_ATTACHMENT_SIZE
from secretariat.features.mail.rows import MailAttachment, OutgoingMessage
from secretariat.features.mail.rules.smtp import MICROSOFT_MAX_BYTES
from secretariat.pdf.rich_text_to_email import find_picture_description


class EmailWeight(Struct, frozen=True, kw_only=True):
    """The load of an e-mail: its texts, the pictures that its ``page`` shows, and its files."""

    text: str = ""
    page: str = ""
    pictures: tuple[bytes, ...] = ()
    files: tuple[MailAttachment, ...] = ()

    @classmethod
    def from_message(cls, message: OutgoingMessage) -> EmailWeight:
        return cls(text=message.text, page=message.page, pictures=message.pictures, files=message.all_files)

    @property
    def size(self) -> int:
        """Return the bytes before encoding, which is how providers state their limits."""
        contents = (self.text, self.page, *self.pictures, *(file.content for file in self.files))
        return sum(map(len, contents))

    def find_refusal(self, *, by_microsoft: bool) -> UserError | None:
        """Return why the account cannot send the e-mail, naming its heaviest part; None if it can."""
        limit = MICROSOFT_MAX_BYTES if by_microsoft else MAX_ATTACHMENT_SIZE
        if self.size <= limit:
            return None

        size, name = max(self._iter_parts())
        return UserError(
            N_("This e-mail is {weight}, and your mailbox accepts {limit}. Its heaviest part is {name} ({size})."),
            weight=format_file_size(self.size),
            limit=format_file_size(limit),
            name=name,
            size=format_file_size(size),
        )

    def _iter_parts(self) -> Iterable[tuple[int, str]]:
        yield len(self.text) + len(self.page), _("the text")
        for file in self.files:
            yield len(file.content), _("the file “{name}”", name=file.name)
        for picture in self.pictures:
            description = find_picture_description(self.page, picture)
            yield len(picture), _("the picture “{name}”", name=description) if description else _("a picture")
