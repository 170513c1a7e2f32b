"""Print a picture on a page of its own."""

from __future__ import annotations

from io import BytesIO

from reportlab.lib.pagesizes import A4
from reportlab.lib.units import mm
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen.canvas import Canvas

from secretariat.core.errors import UserError
from secretariat.core.sandbox import WorkerDiedError
from secretariat.pdf.image_sanitizing import clean_picture

_MARGIN = 15 * mm


def render_picture_page(content: bytes) -> bytes:
    """Return a PDF of one page that shows an external PNG or JPEG; empty if the content is not such a picture."""
    try:
        picture = ImageReader(BytesIO(clean_picture(content)))
    except (WorkerDiedError, UserError):
        return b""

    picture_width, picture_height = picture.getSize()
    width, height = sorted(A4, reverse=picture_width > picture_height)
    file = BytesIO()
    canvas = Canvas(file, pagesize=(width, height))
    box = (_MARGIN, _MARGIN, width - 2 * _MARGIN, height - 2 * _MARGIN)
    canvas.drawImage(picture, *box, mask="auto", preserveAspectRatio=True)
    canvas.save()
    return file.getvalue()
