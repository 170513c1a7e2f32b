"""Define the commands of the outbox."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.structs import Struct
from secretariat.features.association.rows import SignerRow
from secretariat.features.mail.routes import ComposerOrigin
from secretariat.features.mail.rules.message_states import SEND_DELAY_S


class MailingRecipe(Struct, frozen=True, kw_only=True):
    """The choices from which a mailing was made. ``enclosure_keys`` include the names in ``file_names``."""

    origin: ComposerOrigin
    subject: str
    body: str
    enclosure_keys: tuple[str, ...]
    file_names: tuple[str, ...]


class QueueMailing(Struct, frozen=True, kw_only=True):
    """Queue finished messages in the outbox; ``messages`` may be a lazy iterable.

    Without a ``sender`` address, e-mails are drafts. They wait ``held_s`` seconds so that they can be recalled.
    ``stamp`` identifies the state of their subject when they were written. Raises ``ValidationError``.
    """

    kind: str = ""
    about_table: str = ""
    about_id: int | None = None
    title: str
    sender: str = ""
    messages: Iterable[Any]
    held_s: int = SEND_DELAY_S
    is_erratum: bool = False
    stamp: str = ""
    leaves_out_unsubscribed: bool = False
    signers: Sequence[SignerRow] = ()
    recipe: MailingRecipe | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("title")
        check.require("title", N_("Enter a title for this mailing."))
        check.finish()
