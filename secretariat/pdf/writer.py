"""Write a PDF page by page from canvases, in mm from the top left corner."""

from __future__ import annotations

import io
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from types import TracebackType
from typing import Any, BinaryIO, NamedTuple, NotRequired, TypedDict, Unpack

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, get_language
from secretariat.pdf.archive_metadata import EmbeddedFile
from secretariat.pdf.atomic_file_output import Target, open_pdf_output, remember_generated_pdf
from secretariat.pdf.canvas import PdfCanvas, PlacedDrawing, SharedDrawing
from secretariat.pdf.font_subset_encoding import PdfTextEncoder
from secretariat.pdf.fonts import subsetting_lock
from secretariat.pdf.structure_tree import OWN_STREAM, PageShape, PdfSection, SectionTemplate
from secretariat.pdf.styles import MM, PAGE_HEIGHT, PAGE_WIDTH

MAX_FULLY_TAGGED = 20
"""Number of fully tagged letters. A longer file is meant for printing, so the rest use brief tagging."""


class UnreadableImageError(UserError):
    """Raised when a logo or a signature is not a printable picture."""


class NothingToPrintError(UserError):
    """Raised when the list to print is empty."""

    def __init__(self) -> None:
        super().__init__(N_("There is nothing to print: choose at least one recipient."))


class EmbeddedImage(NamedTuple):
    """Hold the name under which a picture is drawn, and its size in pixels."""

    name: str
    width: int
    height: int


class _DocumentOptions(TypedDict):
    """List the options of ``PdfWriter`` that :func:`create_pdf` passes on."""

    title: str
    author: str
    subject: NotRequired[str]
    invariant: NotRequired[bool]
    is_landscape: NotRequired[bool]
    held: NotRequired[EmbeddedFile | None]
    annexes: NotRequired[Sequence[EmbeddedFile]]


class PdfWriter:
    """Build an accessible (PDF/UA-1) and archivable (PDF/A-3a) A4 document. Nothing is written before ``save``.

    ``held`` and ``annexes`` are embedded files. ``invariant`` makes the output reproducible, for tests. With
    ``is_cut``, ``build_section_files`` returns each section as a separate PDF. Once ``is_brief`` is set, new content
    tags only titles, pictures and links, which is faster.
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
        held: EmbeddedFile | None = None,
        annexes: Sequence[EmbeddedFile] = (),
    ) -> None:
        from reportlab.pdfbase import pdfdoc

        from secretariat.pdf.preserialized_pages import PagesDocument

        self._file = file
        self._embedded_files = (held, *annexes) if held else tuple(annexes)
        self._width = PAGE_HEIGHT if is_landscape else PAGE_WIDTH
        self._height = PAGE_WIDTH if is_landscape else PAGE_HEIGHT

        self._pdfdoc = pdfdoc
        self._document = PagesDocument(lang="fr-FR" if get_language() == "fr" else "en-GB", invariant=invariant)
        self._document.setTitle(title)
        self._document.setAuthor(author)
        self._document.setSubject(subject or title)
        self._document.setCreator("Secrétariat")

        self.encoder = PdfTextEncoder(self._document)
        self._xobjects = pdfdoc.PDFDictionary({})
        self._images: dict[bytes, EmbeddedImage] = {}
        self._shared: dict[tuple[PlacedDrawing, ...], int] = {}
        self._templates: dict[tuple[PageShape, ...], SectionTemplate] = {}

        self._pages: list[PageShape] = []
        self._own_streams: list[bytes] = []
        self._is_cut = is_cut
        self._sections: list[PdfSection] = []  # kept only if the document is cut
        self._front_pages: list[int] = []
        self.is_brief = False
        self.page_count = 0

    def new_canvas(self) -> PdfCanvas:
        """Return an empty canvas of the document's page size."""
        return PdfCanvas(self.encoder, self._width, self._height, is_brief=self.is_brief)

    def add_page(self, canvas: PdfCanvas, *, may_be_back: bool = False) -> None:
        """Append the canvas's content as the next page, which starts a new sheet of paper.

        Args:
            may_be_back: Allow it to be printed behind the previous page. Both must be for the same reader, with
                nothing to cut out.
        """
        if not may_be_back:
            pages_before = len(self._pages) if self._is_cut else self.page_count
            self._front_pages.append(pages_before + 1)

        streams, marks = canvas.finish()
        numbers = []
        for stream in streams:
            if isinstance(stream, str):
                self._own_streams.append(stream.encode("latin-1"))
                numbers.append(OWN_STREAM)
                continue

            parts = tuple(stream)
            number = self._shared.get(parts)
            if number is None:
                number = self._shared[parts] = self._document.allocate_number()
                self._document.write_stream(number, "\n".join([part.content for part in parts]).encode("latin-1"))
            numbers.append(number)

        self._pages.append(PageShape(tuple(numbers), marks))
        self.page_count += 1

    def ask_for_two_sides(self) -> None:
        """Propose two-sided printing, turned on the long edge, even though the document is a batch."""
        self._document.is_two_sided = True

    def end_section(self) -> None:
        """End a section, such as one letter. Sections with the same structure reuse one template, for speed."""
        if not self._pages:
            return

        shape = tuple(self._pages)
        template = self._templates.get(shape)
        if template is None:
            template = self._templates[shape] = SectionTemplate(shape)

        if self._is_cut:
            shared_numbers = frozenset(number for page in shape for number in page.streams)
            self._sections.append(PdfSection(template, self._own_streams, shared_numbers, self._front_pages))
            self._front_pages = []
        else:
            self._document.add_pages(template, self._own_streams)
        self._pages = []
        self._own_streams = []

    def share(self, canvas: PdfCanvas) -> SharedDrawing:
        """Turn a canvas into a drawing that pages can reuse. It may contain images but no other shared drawing."""
        return canvas.to_shared_drawing()

    def add_image(self, data: bytes) -> EmbeddedImage:
        """Embed a PNG or JPEG, once however often it is added. Raises ``UnreadableImageError``."""
        entry = self._images.get(data)
        if entry is not None:
            return entry
        from reportlab.lib.utils import ImageReader

        pdfdoc = self._pdfdoc
        name = f"Picture{len(self._images) + 1}"
        try:
            reader = ImageReader(io.BytesIO(data))
            if reader._image.mode == "CMYK":
                # The document declares sRGB as its output intent.
                reader = ImageReader(reader._image.convert("RGB"))
            picture = pdfdoc.PDFImageXObject(name, reader, mask="auto")
            wide, high = reader.getSize()
        except Exception as error:  # Pillow raises many kinds for broken pictures
            raise UnreadableImageError(
                N_("The logo or the signature cannot be read. Choose a PNG or JPEG picture.")
            ) from error

        transparency = getattr(picture, "_smask", None)
        if transparency is not None:
            picture.smask = self._document.Reference(transparency, name + "Mask")
        self._document.Reference(picture, name)
        self._xobjects[name] = pdfdoc.PDFObjectReference(name)
        entry = self._images[data] = EmbeddedImage(name, wide, high)
        return entry

    def save(self) -> None:
        """Write the finished PDF to the file."""
        if not self.page_count:
            self.add_page(self.new_canvas())
        self.end_section()
        options = self._build_finish_options()
        # Subsetting moves a read position inside the font, which all documents share.
        with subsetting_lock:
            data = self._document.finish(front_pages=self._front_pages, **options)
        remember_generated_pdf(data)
        self._file.write(data)

    def build_section_files(self) -> list[bytes]:
        """Return each section as a separate PDF, building the fonts, pictures and shared drawings only once."""
        options = self._build_finish_options()
        with subsetting_lock:
            return list(self._document.iter_section_files(self._sections, **options))

    def _build_finish_options(self) -> dict[str, Any]:
        resources = self._pdfdoc.PDFResourceDictionary()
        resources.basicFonts()
        resources.XObject = self._xobjects
        return {
            "width": self._width * MM,
            "height": self._height * MM,
            "resources": resources,
            "held": self._embedded_files,
        }

    def __enter__(self) -> PdfWriter:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        if kind is None:
            self.save()


@contextmanager
def create_pdf(target: Target, **options: Unpack[_DocumentOptions]) -> Iterator[PdfWriter]:
    """Yield a ``PdfWriter`` whose output reaches the target completely or not at all.

    Raises ``PdfWriteError`` on a disk error.
    """
    with open_pdf_output(target) as file, PdfWriter(file, **options) as pdf:
        yield pdf
