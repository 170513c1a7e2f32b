"""A PDF written page by page from ready content, in millimetres from the top left corner."""

from __future__ import annotations

import io
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from types import TracebackType
from typing import Any, BinaryIO

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, language
from secretariat.documents.encoding import Encoder
from secretariat.documents.fonts import subsetting
from secretariat.documents.ink import Ink, Part, PlacedPart
from secretariat.documents.metadata import Held
from secretariat.documents.structure import PageShape, Stamp, Whole
from secretariat.documents.styles import MM, PAGE_HEIGHT, PAGE_WIDTH
from secretariat.documents.target import Target, note_written, whole_file

TOLD_IN_FULL = 20
"""A file of more letters goes to the printer: in the others only titles, pictures and links are told apart."""


class UnreadableImage(Refusal):
    """A logo or a signature is not a picture that can be printed."""


class NothingToPrint(Refusal):
    """The list to print is empty."""

    def __init__(self) -> None:
        super().__init__(N_("There is nothing to print: choose at least one recipient."))


class Paper:
    """One PDF document of A4 pages, upright or ``is_landscape``; nothing reaches the file before :meth:`save`.

    It can be read aloud (PDF/UA-1) and kept for good (PDF/A-3a), with ``held`` data and ``annexes`` inside it.
    ``invariant`` makes the same bytes in two runs (tests).
    Of a paper that ``is_cut`` each section is a file of its own, given by :meth:`files`.
    Once ``is_brief`` is set, what is drawn anew tells only titles, pictures and links apart: that is faster.
    """

    def __init__(
        self,
        file: BinaryIO,
        *,
        title: str,
        author: str,
        subject: str = "",
        invariant: bool = False,
        is_landscape: bool = False,
        is_cut: bool = False,
        held: Held | None = None,
        annexes: Sequence[Held] = (),
    ) -> None:
        from reportlab.pdfbase import pdfdoc

        from secretariat.documents.ready_objects import PagesDocument

        self._file = file
        self._held = (*([held] if held else ()), *annexes)
        self._width, self._height = (PAGE_HEIGHT, PAGE_WIDTH) if is_landscape else (PAGE_WIDTH, PAGE_HEIGHT)
        self._pdfdoc = pdfdoc
        self._document = PagesDocument(lang="fr-FR" if language() == "fr" else "en-GB", invariant=invariant)
        self._document.setTitle(title)
        self._document.setAuthor(author)
        self._document.setSubject(subject or title)
        self._document.setCreator("Secrétariat")
        self.encoder = Encoder(self._document)
        self._xobjects = pdfdoc.PDFDictionary({})
        self._images: dict[bytes, tuple[str, int, int]] = {}
        self._shared: dict[tuple[PlacedPart, ...], int] = {}
        self._stamps: dict[tuple[PageShape, ...], Stamp] = {}
        self._pages: list[PageShape] = []
        self._own: list[bytes] = []
        self._wholes: list[Whole] | None = [] if is_cut else None
        self.is_brief = False
        self.page_count = 0

    def ink(self) -> Ink:
        return Ink(self.encoder, self._width, self._height, is_brief=self.is_brief)

    def page(self, ink: Ink) -> None:
        """Finish one page."""
        streams, marks = ink.finished()
        numbers = []
        for stream in streams:
            if isinstance(stream, str):
                self._own.append(stream.encode("latin-1"))
                numbers.append(0)
                continue
            parts = tuple(stream)
            number = self._shared.get(parts)
            if number is None:
                number = self._shared[parts] = self._document.number()
                self._document.write_stream(number, "\n".join([part.content for part in parts]).encode("latin-1"))
            numbers.append(number)
        self._pages.append(PageShape(tuple(numbers), marks))
        self.page_count += 1

    def end_section(self) -> None:
        """The pages since the last section are a whole, such as one letter; wholes of one shape are made fast."""
        if self._pages:
            shape = tuple(self._pages)
            stamp = self._stamps.get(shape)
            if stamp is None:
                stamp = self._stamps[shape] = Stamp(shape)
            if self._wholes is None:
                self._document.add_pages(stamp, self._own)
            else:
                shown = frozenset(number for page in shape for number in page.streams)
                self._wholes.append(Whole(stamp, self._own, shown))
            self._pages, self._own = [], []

    def part(self, ink: Ink) -> Part:
        """Keep drawing that several pages share, for :meth:`Ink.use`. A part may use images, not other parts."""
        return ink.part()

    def image(self, data: bytes) -> tuple[str, int, int]:
        """Keep a PNG or JPEG once; returns its name and its size in pixels. Raises :class:`UnreadableImage`."""
        found = self._images.get(data)
        if found is not None:
            return found
        from reportlab.lib.utils import ImageReader

        pdfdoc = self._pdfdoc
        name = f"Picture{len(self._images) + 1}"
        try:
            reader = ImageReader(io.BytesIO(data))
            if reader._image.mode == "CMYK":
                # The colours of the file are said to be those of screens.
                reader = ImageReader(reader._image.convert("RGB"))
            picture = pdfdoc.PDFImageXObject(name, reader, mask="auto")
            wide, high = reader.getSize()
        except Exception as error:  # Pillow raises many kinds for broken pictures
            raise UnreadableImage(
                N_("The logo or the signature cannot be read. Choose a PNG or JPEG picture.")
            ) from error
        transparency = getattr(picture, "_smask", None)
        if transparency is not None:
            picture.smask = self._document.Reference(transparency, name + "Mask")
        self._document.Reference(picture, name)
        self._xobjects[name] = pdfdoc.PDFObjectReference(name)
        found = self._images[data] = (name, wide, high)
        return found

    def save(self) -> None:
        """Write the document out."""
        if not self.page_count:
            self.page(self.ink())
        self.end_section()
        about = self._about()
        # Subsetting moves a reading head inside the font, which all documents share.
        with subsetting:
            data = self._document.finish(**about)
        note_written(data)
        self._file.write(data)

    def files(self) -> list[bytes]:
        """Each section in a file of its own; fonts, pictures and common drawings are made once for all of them."""
        about = self._about()
        with subsetting:
            return list(self._document.files(self._wholes or (), **about))

    def _about(self) -> dict[str, Any]:
        resources = self._pdfdoc.PDFResourceDictionary()
        resources.basicFonts()
        resources.XObject = self._xobjects
        return {"width": self._width * MM, "height": self._height * MM, "resources": resources, "held": self._held}

    def __enter__(self) -> Paper:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        if kind is None:
            self.save()


@contextmanager
def new_paper(target: Target, **about: Any) -> Iterator[Paper]:
    """A paper that is written whole to its target, or not at all."""
    with whole_file(target) as file, Paper(file, **about) as paper:
        yield paper
