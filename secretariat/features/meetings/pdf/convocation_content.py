"""Hold the content of convocations: the shared texts and those of each recipient."""

from __future__ import annotations

from secretariat.core.rich_text import Runs
from secretariat.core.structs import Struct
from secretariat.pdf.convocation_reply_options import ReplyPageContent
from secretariat.pdf.letter_content import LetterListItem, LetterPart, LetterText
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.signature_blocks import DocumentSignatory


class Convocation(Struct, frozen=True, kw_only=True):
    """Hold the content common to all convocations of a meeting.

    Examples: ``title`` « Convocation à l’assemblée générale ordinaire », ``subtitle`` « Sur première convocation »,
    ``case_line`` « Dossier suivi par … ». ``notices`` are the rendered paragraphs of the box on quorum and proxies.
    ``without_proxy`` is the version for the recipients who get no proxy form.
    """

    letterhead: Letterhead
    title: str
    place_and_date: str
    agenda: tuple[LetterListItem, ...]
    signatories: tuple[DocumentSignatory, ...]
    participation: ReplyPageContent
    subtitle: str = ""
    case_line: str = ""
    notices: tuple[LetterText, ...] = ()
    online_vote: tuple[LetterPart, ...] = ()
    without_proxy: Convocation | None = None
    has_reply_page: bool = True
    pictures: tuple[tuple[str, bytes], ...] = ()


class ConvocationRecipient(Struct, frozen=True, kw_only=True):
    """Hold one member's part of a convocation.

    Attributes:
        giver: Opening of the proxy form (« Je soussignée … donne pouvoir à : »).
        number_text: For example « N° 0003 ».
        votes_text: For example « 1 voix ».
        proxy_token: Text of the QR code; empty for none.
        access_code: Replaces ``{access_code}`` in the participation options.
    """

    address_lines: tuple[str, ...]
    salutation: LetterText
    opening: tuple[LetterText, ...]
    closing: tuple[LetterText, ...] = ()
    reference_lines: tuple[str, ...] = ()
    giver: Runs = ()
    number_text: str = ""
    votes_text: str = ""
    proxy_token: str = ""
    access_code: str = ""
    has_proxy_form: bool = True
