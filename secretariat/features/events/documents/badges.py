"""Build the name badges of an event's participants, and write them on card sheets."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import _, document_language, pgettext
from secretariat.core.locale_formatting import format_date
from secretariat.core.progress import Progress
from secretariat.core.signed_qr_codes import build_badge_code
from secretariat.core.structs import Struct
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.events.rows.events import EventDetail, RegistrationRow, last_name_sort_key
from secretariat.features.events.rules.events import OCCUPYING_STATES
from secretariat.features.members.card_content import CardIssuer
from secretariat.features.members.card_sheets import CARD_PADDING, QR_SIDE, fill_card_sheets
from secretariat.features.members.rules.name_parsing import split_full_name
from secretariat.pdf.accessibility_tags import PARAGRAPH, picture_mark
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.canvas import PdfCanvas
from secretariat.pdf.colours import choose_fill_colours
from secretariat.pdf.fonts import Face
from secretariat.pdf.label_sheet_geometry import LabelSheet, check_label_placement, get_label_sheet
from secretariat.pdf.logo import draw_demonstration_tag, draw_emblem
from secretariat.pdf.qr import QUIET_MODULES, qr_code
from secretariat.pdf.styles import INK, PAGE_HEIGHT, PANEL
from secretariat.pdf.text_wrapping import fit_line, fit_lines
from secretariat.pdf.writer import PdfWriter, create_pdf

DEFAULT_BADGE_SHEET = "L7418"
_FULL_HEIGHT = 55.0  # mm: the height of a cell in which nothing shrinks
_DEMONSTRATION_TAG_WIDTH = 17.0
_SHRINKING_STEPS = (1.0, 0.9, 0.8, 0.7, 0.6)  # the shares of its font size at which a line is tried


class Badge(Struct, frozen=True, kw_only=True):
    """Hold one badge's content. ``token`` is the text of its QR code; a nameless badge is filled in by hand.

    ``role`` is printed on the band, which has the association's colour if ``is_member``.
    """

    first_name: str = ""
    last_name: str = ""
    organisation: str = ""
    role: str = ""
    is_member: bool = False
    token: str = ""

    @property
    def is_blank(self) -> bool:
        return not self.token


class EventBadges(Struct, frozen=True, kw_only=True):
    """Hold an event's badges with its title and formatted date."""

    issuer: CardIssuer
    title: str
    day: str
    badges: Sequence[Badge]


def list_badge_holders(detail: EventDetail) -> list[RegistrationRow]:
    """Return the expected and present participants of an event, sorted by family name."""
    return sorted((row for row in detail.registrations if row.state in OCCUPYING_STATES), key=last_name_sort_key)


def build_badges(
    association: AssociationDetail, logo: bytes | None, detail: EventDetail, *, only: int | None = None, blank: int = 0
) -> EventBadges:
    """Build the badges of an event, or of the registration id ``only``, plus ``blank`` empty badges."""
    named_badges = [
        _build_badge(association.card_key, row) for row in list_badge_holders(detail) if only in (None, row.id)
    ]
    blank_badges = [Badge()] * blank
    return EventBadges(
        issuer=copy_fields(CardIssuer, association, logo=logo, accent=association.colour, defaulted=("style",)),
        title=detail.row.title,
        day=format_date(detail.row.starts_on),
        badges=(*named_badges, *blank_badges),
    )


def _build_badge(key: str, row: RegistrationRow) -> Badge:
    name = split_full_name(row.name)
    is_split = bool(name.first_name) and not row.is_organisation

    member = pgettext("she", "Member") if row.is_feminine else _("Member")
    guest = pgettext("she", "Guest") if row.is_feminine else _("Guest")
    return Badge(
        first_name=name.first_name if is_split else row.name,
        last_name=name.last_name if is_split else "",
        organisation=row.organisation_name,
        role=member if row.member_number else guest,
        is_member=bool(row.member_number),
        token=build_badge_code(key, row.event_id, str(row.id)),
    )


@document_language()
def write_badges(
    target: Target,
    document: EventBadges,
    *,
    sheet: str = DEFAULT_BADGE_SHEET,
    start_cell: int = 1,
    offset_mm: tuple[float, float] = (0.0, 0.0),
    outlines: bool = False,
    progress: Progress | None = None,
) -> int:
    """Write a PDF with one badge per cell and return its page count.

    Placement options and errors are those of ``write_cards``.
    """
    label_sheet = get_label_sheet(sheet)
    check_label_placement(label_sheet, start_cell, offset_mm)

    with create_pdf(target, title=_("Badges: {title}", title=document.title), author=document.issuer.name) as pdf:
        return fill_card_sheets(
            pdf,
            label_sheet,
            document.badges,
            lambda: _BadgePainter(pdf, document, label_sheet).draw_badge,
            start_cell=start_cell,
            offset_mm=offset_mm,
            outlines=outlines,
            progress=progress,
        )


class _BadgePainter:
    """Draw an event's badges. In a shorter cell everything shrinks except the QR code."""

    def __init__(self, pdf: PdfWriter, document: EventBadges, sheet: LabelSheet) -> None:
        self._accent = document.issuer.accent
        self._width = sheet.width - 2 * CARD_PADDING
        self._bottom = sheet.height - CARD_PADDING
        self._scale = min(1.0, (sheet.height - 2 * CARD_PADDING) / (_FULL_HEIGHT - 2 * CARD_PADDING))
        self._header = pdf.share(self._draw_header(pdf, document))

    def _draw_header(self, pdf: PdfWriter, document: EventBadges) -> PdfCanvas:
        """Draw on a new canvas what all badges share: the emblem, the event's title, the association and the date."""
        issuer = document.issuer
        canvas = pdf.new_canvas()
        scale = self._scale
        emblem_width = draw_emblem(
            pdf,
            canvas,
            name=issuer.name,
            logo=issuer.logo,
            accent=issuer.accent,
            x=CARD_PADDING,
            y=CARD_PADDING,
            side=7.0 * scale,
        )

        left = CARD_PADDING + 2.0 + emblem_width
        right = CARD_PADDING + self._width
        max_width = right - left
        _draw_fitted_line(
            canvas, left, CARD_PADDING + 2.8 * scale, document.title, Face.SEMIBOLD, 7.5 * scale, max_width
        )

        if issuer.is_demonstration:
            draw_demonstration_tag(canvas, x=right, y=CARD_PADDING + 4.2 * scale, size=4.0, align="right")
            max_width -= _DEMONSTRATION_TAG_WIDTH
        subtitle = f"{issuer.name} · {document.day}"
        _draw_fitted_line(canvas, left, CARD_PADDING + 6.2 * scale, subtitle, Face.REGULAR, 6 * scale, max_width)
        return canvas

    def draw_badge(self, canvas: PdfCanvas, badge: Badge, x: float, y: float) -> None:
        """Draw a badge in the cell whose top left corner is (x, y). A blank badge has only the header."""
        canvas.draw_shared(self._header, dx=x, dy=y, is_under=True)
        if badge.is_blank:
            return

        left = x + CARD_PADDING
        bottom = y + self._bottom
        scale = self._scale
        code = qr_code(badge.token)
        code_top = bottom - QR_SIDE
        quiet_zone = QR_SIDE / code.size * QUIET_MODULES
        width_beside_code = self._width - QR_SIDE - quiet_zone

        # A name takes the whole width unless it reaches down to the QR code's quiet zone.
        baseline = y + CARD_PADDING + 17.5 * scale
        for text, face, size in ((badge.first_name, Face.BOLD, 26.0), (badge.last_name, Face.SEMIBOLD, 15.0)):
            is_above_code = baseline + size * scale * 0.08 < code_top - quiet_zone
            max_width = self._width if is_above_code else width_beside_code
            _draw_fitted_line(canvas, left, baseline, text, face, size * scale, max_width)
            baseline += 7.3 * scale

        if badge.organisation:
            lines = fit_lines(badge.organisation, Face.REGULAR, 10.0 * scale, 6.5 * scale, width_beside_code, 2)
            canvas.tag(PARAGRAPH)
            for rank, line in enumerate(lines.lines):
                canvas.draw_spans(left, baseline + rank * lines.size * 0.42, line, size=lines.size)

        self._draw_role_band(canvas, badge, left, bottom, width_beside_code)

        code_left = left + self._width - QR_SIDE
        canvas.tag(picture_mark(_("QR code of this badge"), code_left, PAGE_HEIGHT - bottom, QR_SIDE))
        canvas.add_operators(code.operators(code_left, code_top, QR_SIDE, PAGE_HEIGHT), is_read=True)

    def _draw_role_band(self, canvas: PdfCanvas, badge: Badge, left: float, bottom: float, width: float) -> None:
        height = 5.5 * self._scale
        fill, ink = choose_fill_colours(self._accent) if badge.is_member else (PANEL, INK)
        canvas.draw_rect(left, bottom - height, width, height, radius=1.2, fill=fill)

        baseline = bottom - height * 0.32
        _draw_fitted_line(canvas, left + 2.0, baseline, badge.role, Face.SEMIBOLD, 8.0 * self._scale, width - 4.0, ink)


def _draw_fitted_line(
    canvas: PdfCanvas, x: float, y: float, text: str, face: Face, size: float, max_width: float, fill: str = INK
) -> None:
    """Draw one line, shrunk and then condensed if it is too long, but never truncated."""
    if text:
        fitted = fit_line(text, face, tuple(size * share for share in _SHRINKING_STEPS), max_width)
        canvas.tag(PARAGRAPH)
        canvas.draw_spans(x, y, fitted.lines[0], size=fitted.size, scale=fitted.scale, fill=fill)
