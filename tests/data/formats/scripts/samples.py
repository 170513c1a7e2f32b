"""Make the texts and files that the steps type and attach. Each is unique, so that its loss shows."""

from __future__ import annotations

import io
from pathlib import Path

from PIL import Image, ImageDraw
from reportlab.pdfgen.canvas import Canvas


def typed(subject: str) -> str:
    return f"Saisi à la main, {subject}"


def make_pdf(subject: str) -> bytes:
    content = io.BytesIO()
    canvas = Canvas(content, invariant=True)
    canvas.drawString(72, 720, f"Pièce jointe : {subject}")
    canvas.save()
    return content.getvalue()


def make_picture(subject: str) -> bytes:
    picture = Image.new("RGB", (240, 240), "white")
    ImageDraw.Draw(picture).text((10, 110), subject, fill="black")
    content = io.BytesIO()
    picture.save(content, "PNG")
    return content.getvalue()


def write_pdf(subject: str) -> Path:
    """Write a PDF into the current folder, which is a temporary one."""
    file = Path(f"{subject}.pdf").absolute()
    file.write_bytes(make_pdf(subject))
    return file


def write_picture(subject: str) -> Path:
    file = Path(f"{subject}.png").absolute()
    file.write_bytes(make_picture(subject))
    return file
