"""What convocations say: shared by all letters of a meeting, and to each member."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.documents.letter_parts import AgendaItem
from secretariat.documents.letterhead import Letterhead
from secretariat.documents.participation import Participation
from secretariat.documents.signatures import Signatory


@dataclass(frozen=True, slots=True, kw_only=True)
class Convocation:
    """What all letters of one meeting share.

    ``title`` « Convocation à l’assemblée générale ordinaire », ``subtitle`` « Sur première convocation »,
    ``place_and_date`` « Clairvent, le 1er juin 2027», ``case_line`` « Dossier suivi par … »; ``notices`` are the
    paragraphs of the box (quorum, pouvoir…), rendered: in them ``<b>…</b>`` is bold.
    """

    letterhead: Letterhead
    title: str
    place_and_date: str
    agenda: tuple[AgendaItem, ...]
    signatories: tuple[Signatory, ...]
    participation: Participation
    subtitle: str = ""
    case_line: str = ""
    notices: tuple[str, ...] = ()
    mark: str = ""  # a line at the foot of each page, such as a fingerprint


@dataclass(frozen=True, slots=True, kw_only=True)
class Recipient:
    """What one letter says to one member; in the rendered wordings, from salutation to giver, ``<b>…</b>`` is bold.

    ``giver`` is the opening of the pouvoir (« Je soussignée <b>Claire AUBERT</b>, … donne pouvoir à : »),
    ``number_text`` « N° 0003 », ``votes_text`` « 1 voix », ``proxy_token`` the text of the QR code (empty: none),
    ``access_code`` takes the place of ``{access_code}`` in the ways to take part.
    """

    address_lines: tuple[str, ...]
    salutation: str
    opening: tuple[str, ...]
    closing: tuple[str, ...] = ()
    reference_lines: tuple[str, ...] = ()
    giver: str = ""
    number_text: str = ""
    votes_text: str = ""
    proxy_token: str = ""
    access_code: str = ""
