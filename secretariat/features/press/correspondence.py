"""Define the template of a message to the press, and render its e-mails."""

from __future__ import annotations

from dataclasses import dataclass, replace

from secretariat.core.i18n import N_, _, document_language
from secretariat.features.mail.letter_correspondence import FreeTextCorrespondence
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.text.member_templates import LETTER
from secretariat.features.mail.text.merge_fields import add_common_fields
from secretariat.features.mail.text.template_types import TemplateType
from secretariat.pdf.letter_content import Letter

PRESS_MESSAGE = TemplateType(
    name="press_release", label=N_("Message to the press"), fields=add_common_fields({}), hint=LETTER.hint
)


@dataclass(frozen=True, kw_only=True)
class PressLetters(FreeTextCorrespondence):
    """The e-mails of one message to press contacts."""

    @property
    def is_informal(self) -> bool:
        return True

    def is_member(self, addressee: Addressee) -> bool:
        return False

    @document_language()
    def build_letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        """Build the message, with the opt-out notice at its foot whatever the text contains (NET-71)."""
        letter = super().build_letter(addressee, by_email=by_email)
        opt_out_notice = _("To stop receiving our press releases, simply reply to this message.")
        return replace(letter, sender_lines=(*letter.sender_lines, opt_out_notice))
