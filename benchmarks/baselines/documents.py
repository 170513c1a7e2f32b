"""Print a JSON file of texts with the typst template of the same name; segno draws the QR codes."""

from __future__ import annotations

import json
import shutil
import sys
from pathlib import Path

import segno
import typst

_TEMPLATES = Path(__file__).resolve().parent
_FONTS = _TEMPLATES.parents[1] / "resources" / "fonts" / "inter"
_TO_GREYSCALE = bytes.maketrans(b"\x00\x01", b"\xff\x00")


def write_pdf(content: Path) -> None:
    tokens = [document["token"] for document in json.loads(content.read_text(encoding="utf-8"))["papers"]]
    content.with_suffix(".codes").write_bytes(_draw_codes(tokens))
    template = shutil.copy(_TEMPLATES / f"{content.stem}.typ", content.parent)
    typst.compile(template, output=content.with_suffix(".pdf"), font_paths=[_FONTS], ignore_system_fonts=True)


def _draw_codes(tokens: list[str]) -> bytes:
    """Return concatenated images of equal size, one byte per pixel. An empty token gives a white image."""
    images = [b"".join(segno.make(token, error="m").matrix) if token else b"" for token in tokens]
    (size,) = {len(image) for image in images if image}
    return b"".join(image or bytes(size) for image in images).translate(_TO_GREYSCALE)


if __name__ == "__main__":
    write_pdf(Path(sys.argv[1]))
