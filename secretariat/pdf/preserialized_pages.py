"""Extend ReportLab's document with pre-serialised pages, so that thousands of pages need no Python objects."""

from __future__ import annotations

import zlib
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from struct import Struct
from typing import Any

from reportlab import rl_config
from reportlab.pdfbase.pdfdoc import PDFArray, PDFDocument, PDFObject, PDFTrueTypeFont, format

from secretariat.pdf.archive_metadata import ANNEX_RELATION, EmbeddedFile, build_xmp_packet, read_srgb_profile
from secretariat.pdf.front_pages import format_viewer_preferences
from secretariat.pdf.structure_tree import (
    DOCUMENT,
    MAX_OBJECTS_PER_STREAM,
    PAGES,
    RESOURCES,
    STRUCTURE,
    PdfSection,
    SectionTemplate,
    fill_object_numbers,
    format_pdf_string,
)

# Keep fonts and images binary: a fifth smaller than ASCII85, and no conversion is needed.
rl_config.useA85 = 0
# Cross-reference entry: (``_IN_FILE``, offset, 0), or (``_IN_STREAM``, object stream number, index in that stream).
# The leading pad byte is for the PNG predictor type.
_XREF_ENTRY = Struct(">xBIH")
_FREE = 0
_IN_FILE = 1
_IN_STREAM = 2


@lru_cache(maxsize=32)
def _serialize_widths(widths: tuple[float, ...]) -> bytes:
    """Serialise a font subset's widths. Cached because this is slower than a page, and subsets recur."""
    serialized: bytes = PDFArray(list(widths)).format(None)
    return serialized


@lru_cache(maxsize=256)
def _build_packed_entries(first: int, count: int) -> bytes:
    """Return cross-reference entries for an object stream, with 0xFFFFFFFF standing for its number."""
    return b"".join([_XREF_ENTRY.pack(_IN_STREAM, 0xFFFFFFFF, rank) for rank in range(first, first + count)])


class PagesDocument(PDFDocument):
    """Serialise a PDF whose pages share one size and one set of resources, without outline or encryption."""

    is_two_sided = False

    def __init__(self, *, lang: str, invariant: bool) -> None:
        super().__init__(compression=1, invariant=int(invariant))
        self._lang = lang
        self._file = [b"%PDF-1.7\n%\xe2\xe3\xcf\xd3\n"]
        self._size = len(self._file[0])
        # Objects awaiting an object stream: "number offset" headers, texts, and (first number, index, count).
        self._heads: list[str] = []
        self._texts: list[str] = []
        self._packed: list[tuple[int, int, int]] = []
        self._packed_size = 0
        self._xref_entries: list[tuple[int, bytes]] = []

        self._pages: list[int] = []
        self._parents: list[bytes] = []
        self._sections: list[int] = []
        self._common: list[tuple[int, bytes]] = []  # ReportLab's objects, by number; empty until the first ``finish``
        # ReportLab has taken the first number.
        self.objectcounter = max(PAGES, STRUCTURE, DOCUMENT, RESOURCES)

    def allocate_number(self) -> int:
        """Reserve and return a new object number."""
        self.objectcounter += 1
        return self.objectcounter

    def write(self, number: int, data: bytes) -> None:
        """Write an indirect object from its serialised bytes."""
        self._put(number, b"%d 0 obj\n%b\nendobj\n" % (number, data))

    def _put(self, number: int, data: bytes) -> None:
        self._xref_entries.append((number, _XREF_ENTRY.pack(_IN_FILE, self._size, 0)))
        self._file.append(data)
        self._size += len(data)

    def write_stream(self, number: int, content: bytes, entries: bytes = b"") -> None:
        """Write a compressed stream object, with ``entries`` added to its dictionary."""
        # Level 3 is 20 % faster than the default, for 2 % more bytes.
        data = zlib.compress(content, 3)
        self.write(number, b"<<%b/Filter/FlateDecode/Length %d>>stream\n%b\nendstream" % (entries, len(data), data))

    def add_pages(self, template: SectionTemplate, streams: Sequence[bytes]) -> None:
        """Append a section's pages from its template and its own content streams."""
        # A section's object numbers start at a multiple of 100.
        hundreds = self.objectcounter // 100 + 1
        while len(str(hundreds)) < len(str(hundreds + template.hundreds)):
            # All of the section's numbers must have the same number of digits.
            hundreds = 10 ** len(str(hundreds))
        first = hundreds * 100
        self.objectcounter = first + template.own_stream_count + len(template.objects) - 1

        for number, stream in enumerate(streams, start=first):
            self.write_stream(number, stream)
        digits = [str(hundreds + rank) for rank in range(template.hundreds)]
        for start, offsets, text in template.get_object_streams(len(digits[-1])):
            if len(self._heads) >= MAX_OBJECTS_PER_STREAM:
                self._flush()
            self._packed.append((first + start, len(self._heads), len(offsets) - 1))
            base_offset = self._packed_size
            self._heads += [
                f"{number} {base_offset + offset}" for number, offset in enumerate(offsets[:-1], start=first + start)
            ]
            self._texts.append(fill_object_numbers(text, digits))
            self._packed_size += offsets[-1]

        pages = range(first + template.own_stream_count, first + template.own_stream_count + template.page_count)
        self._pages += pages
        # The page objects are followed by the arrays of their marked content's parent elements.
        self._parents += [b"%d %d 0 R" % (page, page + template.page_count) for page in pages]
        self._parents += [b"%d %d 0 R" % (first + click, first + link) for click, link in template.links.items()]
        self._sections.append(first + template.root)

    def _flush(self) -> None:
        """Write the pending small objects as one object stream."""
        head = " ".join(self._heads) + "\n"
        packet = self.allocate_number()
        entries = b"/Type/ObjStm/N %d/First %d" % (len(self._heads), len(head))
        self.write_stream(packet, (head + "".join(self._texts)).encode("ascii"), entries)
        name = packet.to_bytes(4, "big")
        for first, rank, count in self._packed:
            self._xref_entries.append((first, _build_packed_entries(rank, count).replace(b"\xff\xff\xff\xff", name)))
        self._heads = []
        self._texts = []
        self._packed = []
        self._packed_size = 0

    def iter_section_files(self, sections: Iterable[PdfSection], **options: Any) -> Iterator[bytes]:
        """Yield a separate PDF for each section, building common objects once. No page may have been added."""
        shared = [(number, data) for (number, _entry), data in zip(self._xref_entries, self._file[1:], strict=True)]
        for section in sections:
            self._size = len(self._file[0])
            self._file = self._file[:1]
            self._xref_entries = []
            self._pages = []
            self._parents = []
            self._sections = []
            for number, data in shared:
                if number in section.shared_numbers:
                    self._put(number, data)

            first = self.objectcounter
            self.add_pages(section.template, section.own_streams)
            is_first = not self._common
            yield self.finish(front_pages=section.front_pages, **options)

            # Later sections reuse their numbers. Those of the first stay taken, as the common objects follow them.
            if not is_first:
                self.objectcounter = first

    def finish(
        self,
        *,
        width: float,
        height: float,
        resources: PDFObject,
        held: Sequence[EmbeddedFile],
        front_pages: Sequence[int],
    ) -> bytes:
        """Return the complete PDF. ``width`` and ``height`` are in points; ``held`` are files to embed."""
        self._flush()
        if not self._common:
            self._add_font_objects()

        self.write(
            PAGES,
            b"<</Type/Pages/Count %d/MediaBox[0 0 %.4f %.4f]/Kids[%b]>>"
            % (len(self._pages), width, height, _format_references(self._pages)),
        )
        self.write(RESOURCES, format(resources, self, toplevel=1))

        # The digest becomes the file's ID.
        self.info.digest(self.signature)
        info = self.Reference(self.info).format(self)
        metadata_number = self.allocate_number()
        metadata = build_xmp_packet(self.info, self._timeStamp, held)
        self.write(
            metadata_number,
            b"<</Type/Metadata/Subtype/XML/Length %d>>stream\n%b\nendstream" % (len(metadata), metadata),
        )

        self.write(
            STRUCTURE,
            b"<</Type/StructTreeRoot/K %d 0 R/ParentTree<</Nums[%b]>>>>" % (DOCUMENT, b" ".join(self._parents)),
        )
        self.write(DOCUMENT, b"<</S/Document/P %d 0 R/K[%b]>>" % (STRUCTURE, _format_references(self._sections)))
        root = self._write_catalog(metadata_number, held, front_pages)

        # Formatting an object may register further objects.
        while len(self._common) < len(self.numberToId):
            for number, name in list(self.numberToId.items())[len(self._common) :]:
                self._common.append((number, _fix_stream_end(format(self.idToObject[name], self, toplevel=1))))
        for number, data in self._common:
            self.write(number, data)
        return self._append_xref(b"/Root %d 0 R/Info %b" % (root, info))

    def _add_font_objects(self) -> None:
        for font in self.delayedFonts:
            font.addObjects(self)
        for font_object in self.idToObject["BasicFonts"].dict.values():
            if isinstance(font_object, PDFTrueTypeFont):
                font_object.Widths = _serialize_widths(tuple(font_object.Widths.sequence))

    def _write_catalog(
        self, metadata_number: int, embedded_files: Sequence[EmbeddedFile], front_pages: Sequence[int]
    ) -> int:
        """Write the colour profile, the embedded files and the catalog; return the catalog's object number."""
        profile = self.allocate_number()
        self.write(
            profile, b"<</N 3/Length %d>>stream\n%b\nendstream" % (len(read_srgb_profile()), read_srgb_profile())
        )

        entries = format_viewer_preferences(front_pages, len(self._pages), is_two_sided=self.is_two_sided)
        entries += (
            b"/OutputIntents[<</Type/OutputIntent/S/GTS_PDFA1/OutputConditionIdentifier(sRGB)/Info(sRGB)"
            b"/DestOutputProfile %d 0 R>>]" % profile
        )
        if embedded_files:
            entries += self._embed_files(embedded_files)

        root = self.allocate_number()
        self.write(
            root,
            b"<</Type/Catalog/Pages %d 0 R/StructTreeRoot %d 0 R/MarkInfo<</Marked true>>/Lang(%b)/Metadata %d 0 R%b>>"
            % (PAGES, STRUCTURE, self._lang.encode("ascii"), metadata_number, entries),
        )
        return root

    def _embed_files(self, embedded_files: Sequence[EmbeddedFile]) -> bytes:
        """Embed the files and return their catalog entries. With annexes, the attachments panel opens by default."""
        files = sorted((file.name.encode("ascii"), self._embed_file(file)) for file in embedded_files)
        names = b" ".join(b"(%b) %d 0 R" % entry for entry in files)
        has_annex = any(file.relation == ANNEX_RELATION for file in embedded_files)
        page_mode = b"/PageMode/UseAttachments" if has_annex else b""
        return b"/AF[%b]/Names<</EmbeddedFiles<</Names[%b]>>>>%b" % (
            _format_references([number for _name, number in files]),
            names,
            page_mode,
        )

    def _embed_file(self, embedded: EmbeddedFile) -> int:
        """Embed one file and return the object number of its file specification."""
        stream = self.allocate_number()
        file = self.allocate_number()
        name = embedded.name.encode("ascii")

        timestamp = self._timeStamp
        day = b"D:%04d%02d%02d%02d%02d%02d%+03d'%02d'" % (*timestamp.YMDhms, timestamp.dhh, timestamp.dmm)
        kind = embedded.media_type.replace("/", "#2F").encode("ascii")
        entries = b"/Type/EmbeddedFile/Subtype/%b/Params<</Size %d/ModDate(%b)>>" % (kind, len(embedded.data), day)
        self.write_stream(stream, embedded.data, entries)

        self.write(
            file,
            b"<</Type/Filespec/F(%b)/UF(%b)/Desc%b/AFRelationship/%b/EF<</F %d 0 R/UF %d 0 R>>>>"
            % (
                name,
                name,
                format_pdf_string(embedded.description).encode("ascii"),
                embedded.relation.encode("ascii"),
                stream,
                stream,
            ),
        )
        return file

    def _append_xref(self, entries: bytes) -> bytes:
        """Append the cross-reference stream, encoded with the PNG Up predictor, and return the whole file."""
        number = self.allocate_number()
        start = self._size
        self._xref_entries += [(0, _XREF_ENTRY.pack(_FREE, 0, 0xFFFF)), (number, _XREF_ENTRY.pack(_IN_FILE, start, 0))]
        self._xref_entries.sort()

        table = b"".join([rows for _first, rows in self._xref_entries])
        digest = self.signature.hexdigest().encode("ascii")
        index = _format_xref_index(self._xref_entries)
        data = zlib.compress(_apply_up_predictor(table), 3)
        self._file.append(
            b"%d 0 obj\n<</Type/XRef/Size %d/W[1 4 2]/Index[%b]/ID[<%b><%b>]%b/Filter/FlateDecode"
            b"/DecodeParms<</Predictor 12/Columns 7>>/Length %d>>stream\n%b\nendstream\nendobj\n"
            b"startxref\n%d\n%%%%EOF\n" % (number, number + 1, index, digest, digest, entries, len(data), data, start)
        )
        return b"".join(self._file)


def _format_xref_index(xref_entries: Sequence[tuple[int, bytes]]) -> bytes:
    """Return the first number and the length of each run of consecutive objects, from sorted entries."""
    lengths: dict[int, int] = {}  # by first number
    run_start = 0
    next_number = None
    for first, rows in xref_entries:
        if first != next_number:
            run_start = first
            lengths[run_start] = 0
        count = len(rows) // _XREF_ENTRY.size
        lengths[run_start] += count
        next_number = first + count
    return b" ".join([b"%d %d" % run for run in lengths.items()])


def _fix_stream_end(data: bytes) -> bytes:
    """Add the newline before ``endstream`` that PDF/A requires and ReportLab omits."""
    body, end, after = data.rpartition(b"endstream")
    return b"%b\n%b" % (body, end) if end and not after.strip() else data


def _format_references(numbers: Sequence[int]) -> bytes:
    return b" ".join([b"%d 0 R" % number for number in numbers])


def _apply_up_predictor(table: bytes) -> bytes:
    """Subtract from each byte the one in the row above (PNG predictor 2), using one big integer for speed."""
    count = len(table) // _XREF_ENTRY.size
    high = int.from_bytes(b"\x80" * len(table), "big")
    rows = int.from_bytes(table, "big")
    above = rows >> 8 * _XREF_ENTRY.size
    # Setting each byte's high bit stops borrows between bytes; the XOR then corrects that bit.
    difference = ((rows | high) - (above & ~high)) ^ ((rows ^ ~above) & high)
    kind = int.from_bytes((b"\x02" + bytes(_XREF_ENTRY.size - 1)) * count, "big")
    return (difference | kind).to_bytes(len(table), "big")
