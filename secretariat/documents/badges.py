"""Name badges on sheets of cards: first name large, a strip of colour, the code of the door (domain 9.2)."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.documents.emblem import draw_demonstration_tag, draw_emblem
from secretariat.documents.flow import fit_line, fit_lines
from secretariat.documents.fonts import Face
from secretariat.documents.ink import Ink
from secretariat.documents.membership_card import CLEAR, QR_SIDE, CardIssuer, fill_sheets
from secretariat.documents.page import Paper, new_paper
from secretariat.documents.qr import QUIET_MODULES, qr_code
from secretariat.documents.sheets import Sheet, check_placing, sheet_of
from secretariat.documents.structure import PARAGRAPH, picture_mark
from secretariat.documents.styles import INK, INK_SOFT, PAGE_HEIGHT, PANEL, WHITE
from secretariat.documents.target import Target

USUAL_SHEET = "L7418"
_FULL_HEIGHT = 55.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Badge:
    """What one badge says; ``token`` is the text of its QR code. One without a name is filled in by hand.

    ``role`` stands on the strip, which has the association's colour for who ``is_member``.
    """

    first_name: str = ""
    last_name: str = ""
    organisation: str = ""
    role: str = ""
    is_member: bool = False
    token: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Badges:
    """The badges of one event, under its ``title`` and its ``day``."""

    issuer: CardIssuer
    title: str
    day: str
    badges: Sequence[Badge]


def write_badges(
    target: Target,
    document: Badges,
    *,
    sheet: str = USUAL_SHEET,
    start_cell: int = 1,
    offset_mm: tuple[float, float] = (0.0, 0.0),
    outlines: bool = False,
    progress: Progress | None = None,
) -> int:
    """Write one badge per cell and return the number of pages. Placed as ``write_cards`` does, and raises the same."""
    form = sheet_of(sheet)
    check_placing(form, start_cell, offset_mm)
    with new_paper(target, title=_("Badges: {title}", title=document.title), author=document.issuer.name) as paper:
        return fill_sheets(
            paper,
            form,
            document.badges,
            lambda: _BadgeArtist(paper, document, form).badge,
            start_cell=start_cell,
            offset_mm=offset_mm,
            outlines=outlines,
            progress=progress,
        )


class _BadgeArtist:
    """Draws the badges of one event; on a lower cell all is smaller but the code."""

    def __init__(self, paper: Paper, document: Badges, sheet: Sheet) -> None:
        self._accent = document.issuer.accent
        self._wide, self._bottom = sheet.width - 2 * CLEAR, sheet.height - CLEAR
        self._scale = min(1.0, (sheet.height - 2 * CLEAR) / (_FULL_HEIGHT - 2 * CLEAR))
        issuer, ink, scale = document.issuer, paper.ink(), self._scale
        left = (
            CLEAR
            + 2.0
            + draw_emblem(
                paper, ink, name=issuer.name, logo=issuer.logo, accent=issuer.accent, x=CLEAR, y=CLEAR, side=7.0 * scale
            )
        )
        room = CLEAR + self._wide - left
        _say(ink, left, CLEAR + 2.8 * scale, document.title, Face.SEMIBOLD, 7.5 * scale, room)
        if issuer.is_demonstration:
            draw_demonstration_tag(ink, x=CLEAR + self._wide, y=CLEAR + 4.2 * scale, size=4.0, align="right")
            room -= 17.0
        _say(ink, left, CLEAR + 6.2 * scale, f"{issuer.name} · {document.day}", Face.REGULAR, 6 * scale, room, INK_SOFT)
        self._head = paper.part(ink)

    def badge(self, ink: Ink, badge: Badge, x: float, y: float) -> None:
        ink.use(self._head, dx=x, dy=y, is_under=True)
        if not badge.token:
            return
        left, bottom, scale = x + CLEAR, y + self._bottom, self._scale
        code, code_top = qr_code(badge.token), bottom - QR_SIDE
        quiet = QR_SIDE / code.size * QUIET_MODULES
        beside = self._wide - QR_SIDE - quiet
        baseline = y + CLEAR + 17.5 * scale
        for text, face, size in ((badge.first_name, Face.BOLD, 26.0), (badge.last_name, Face.SEMIBOLD, 15.0)):
            room = self._wide if baseline + size * scale * 0.08 < code_top - quiet else beside
            _say(ink, left, baseline, text, face, size * scale, room)
            baseline += 7.3 * scale
        if badge.organisation:
            lines = fit_lines(badge.organisation, Face.REGULAR, 10.0 * scale, 6.5 * scale, beside, 2)
            ink.tag(PARAGRAPH)
            for rank, line in enumerate(lines.lines):
                ink.line(left, baseline + rank * lines.size * 0.42, line, size=lines.size, fill=INK_SOFT)
        high = 5.5 * scale
        ink.box(left, bottom - high, beside, high, radius=1.2, fill=self._accent if badge.is_member else PANEL)
        said = WHITE if badge.is_member else INK
        _say(ink, left + 2.0, bottom - high * 0.32, badge.role, Face.SEMIBOLD, 8.0 * scale, beside - 4.0, said)
        code_left = left + self._wide - QR_SIDE
        ink.tag(picture_mark(_("QR code of this badge"), code_left, PAGE_HEIGHT - bottom, QR_SIDE))
        ink.raw(code.operators(code_left, code_top, QR_SIDE, PAGE_HEIGHT), is_read=True)


def _say(ink: Ink, x: float, y: float, text: str, face: Face, size: float, room: float, fill: str = INK) -> None:
    """One line, smaller and then narrower where it is too long; never cut."""
    if text:
        fitted = fit_line(text, face, tuple(size * share for share in (1.0, 0.9, 0.8, 0.7, 0.6)), room)
        ink.tag(PARAGRAPH)
        ink.line(x, y, fitted.lines[0], size=fitted.size, scale=fitted.scale, fill=fill)
