"""Load the look of papers: the association's colour and logo, today or as an issued paper has kept them."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from sqlalchemy.orm import Session

from secretariat.db.attachments import load_attachment_content
from secretariat.features.association.queries import load_association, load_association_detail, load_logo
from secretariat.features.association.rows import LogoAndColour, PaperLook

if TYPE_CHECKING:
    from secretariat.pdf.letterhead import Letterhead


def load_logo_and_colour(session: Session) -> LogoAndColour:
    """Load the logo at its printed size, the association's colour, and the colours that the logo proposes."""
    from secretariat.pdf.image_reduction import LOGO_LIMITS, reduce_stored_image
    from secretariat.pdf.logo_colours import list_logo_colours

    colour = load_association(session).colour
    logo = load_logo(session)
    if logo is None:
        return LogoAndColour(logo=None, colour=colour, logo_colours=())
    return LogoAndColour(
        logo=reduce_stored_image(logo, LOGO_LIMITS), colour=colour, logo_colours=list_logo_colours(logo)
    )


def load_kept_letterhead(session: Session, look: PaperLook) -> Letterhead:
    """Load the association's letterhead in the colour and with the logo that an issued paper has kept."""
    from secretariat.features.association.letterhead_data import build_letterhead  # loads the PDF library

    logo = load_attachment_content(session, look.logo_digest) if look.logo_digest else None
    return build_letterhead(replace(load_association_detail(session), colour=look.colour), logo)
