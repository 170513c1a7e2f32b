"""ReportLab's document with pages that are bytes already: made by the thousand, they need no Python object each."""

from __future__ import annotations

import zlib
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from struct import Struct
from typing import Any

from reportlab import rl_config
from reportlab.pdfbase.pdfdoc import PDFArray, PDFDocument, PDFObject, PDFTrueTypeFont, format

from secretariat.documents.metadata import ANNEXED, Held, colours, xmp
from secretariat.documents.structure import (
    DOCUMENT,
    MOST_PACKED,
    PAGES,
    RESOURCES,
    STRUCTURE,
    Stamp,
    Whole,
    filled,
    spelled,
)

# Fonts and images stay the bytes that they are: a fifth shorter than as text, and there is nothing to turn.
rl_config.useA85 = 0
# Where an object lies: 1, its offset, 0; or 2, the number of its packet, its rank there.
# The byte before says how the table is written.
_PLACE = Struct(">xBIH")


@lru_cache(maxsize=32)
def _spelled(widths: tuple[float, ...]) -> bytes:
    """The widths of a subset; spelling hundreds of numbers takes longer than a page, and most papers use the same."""
    spelled: bytes = PDFArray(list(widths)).format(None)
    return spelled


@lru_cache(maxsize=256)
def _ranks(first: int, count: int) -> bytes:
    """The places of objects in a packet whose number is all ones."""
    return b"".join([_PLACE.pack(2, 0xFFFFFFFF, rank) for rank in range(first, first + count)])


class PagesDocument(PDFDocument):
    """A document without outline nor encryption, whose pages have one size and share one set of resources."""

    def __init__(self, *, lang: str, invariant: bool) -> None:
        super().__init__(compression=1, invariant=int(invariant))
        self._lang = lang
        self._file = [b"%PDF-1.7\n%\xe2\xe3\xcf\xd3\n"]
        self._size = len(self._file[0])
        # Small objects that wait to be packed: numbers and places, texts, and which numbers have which ranks.
        self._heads: list[str] = []
        self._texts: list[str] = []
        self._packed: list[tuple[int, int, int]] = []
        self._packed_size = 0
        self._places: list[tuple[int, bytes]] = []
        self._pages: list[int] = []
        self._parents: list[bytes] = []
        self._sections: list[int] = []
        self._common: list[tuple[int, bytes]] = []
        # ReportLab has taken the first number.
        self.objectcounter = max(PAGES, STRUCTURE, DOCUMENT, RESOURCES)

    def number(self) -> int:
        """The number of a new object."""
        self.objectcounter += 1
        return self.objectcounter

    def write(self, number: int, data: bytes) -> None:
        """Write an object as it is."""
        self._put(number, b"%d 0 obj\n%b\nendobj\n" % (number, data))

    def _put(self, number: int, data: bytes) -> None:
        self._places.append((number, _PLACE.pack(1, self._size, 0)))
        self._file.append(data)
        self._size += len(data)

    def write_stream(self, number: int, content: bytes, entries: bytes = b"") -> None:
        # A fifth faster than the default level, for two hundredths more bytes.
        data = zlib.compress(content, 3)
        self.write(number, b"<<%b/Filter/FlateDecode/Length %d>>stream\n%b\nendstream" % (entries, len(data), data))

    def add_pages(self, stamp: Stamp, streams: Sequence[bytes]) -> None:
        """Put pages behind the others, with these streams of their own."""
        # The numbers of a stamp begin with a full hundred.
        hundreds = self.objectcounter // 100 + 1
        while len(str(hundreds)) < len(str(hundreds + stamp.hundreds)):
            # All of them have the same number of digits.
            hundreds = 10 ** len(str(hundreds))
        first = hundreds * 100
        self.objectcounter = first + stamp.own + len(stamp.objects) - 1
        for number, stream in enumerate(streams, start=first):
            self.write_stream(number, stream)
        digits = [str(hundreds + rank) for rank in range(stamp.hundreds)]
        for start, places, text in stamp.packets(len(digits[-1])):
            if len(self._heads) >= MOST_PACKED:
                self._flush()
            self._packed.append((first + start, len(self._heads), len(places) - 1))
            at = self._packed_size
            self._heads += [f"{number} {at + place}" for number, place in enumerate(places[:-1], start=first + start)]
            self._texts.append(filled(text, digits))
            self._packed_size += places[-1]
        pages = range(first + stamp.own, first + stamp.own + stamp.page_count)
        self._pages += pages
        # Behind the pages lie the lists of what their pieces of content belong to.
        self._parents += [b"%d %d 0 R" % (page, page + stamp.page_count) for page in pages]
        self._parents += [b"%d %d 0 R" % (first + click, first + link) for click, link in stamp.links.items()]
        self._sections.append(first + stamp.root)

    def _flush(self) -> None:
        """Write the small objects that wait, packed together: their numbers and places, then themselves."""
        head = " ".join(self._heads) + "\n"
        packet = self.number()
        entries = b"/Type/ObjStm/N %d/First %d" % (len(self._heads), len(head))
        self.write_stream(packet, (head + "".join(self._texts)).encode("ascii"), entries)
        name = packet.to_bytes(4, "big")
        for first, rank, count in self._packed:
            self._places.append((first, _ranks(rank, count).replace(b"\xff\xff\xff\xff", name)))
        self._heads, self._texts, self._packed, self._packed_size = [], [], [], 0

    def files(self, wholes: Iterable[Whole], **about: Any) -> Iterator[bytes]:
        """A file for each of these, before any other page: what they have in common is made once for all of them."""
        shared = [(number, data) for (number, _place), data in zip(self._places, self._file[1:], strict=True)]
        for whole in wholes:
            self._file, self._size, self._places = self._file[:1], len(self._file[0]), []
            self._pages, self._parents, self._sections = [], [], []
            for number, data in shared:
                if number in whole.shown:
                    self._put(number, data)
            first = self.objectcounter
            self.add_pages(whole.stamp, whole.own)
            is_first = not self._common
            yield self.finish(**about)
            self.objectcounter = self.objectcounter if is_first else first

    def finish(self, *, width: float, height: float, resources: PDFObject, held: Sequence[Held]) -> bytes:
        """The file, its pages of this size in points."""
        self._flush()
        if not self._common:
            for font in self.delayedFonts:
                font.addObjects(self)
            for made in self.idToObject["BasicFonts"].dict.values():
                if isinstance(made, PDFTrueTypeFont):
                    made.Widths = _spelled(tuple(made.Widths.sequence))
        self.write(
            PAGES,
            b"<</Type/Pages/Count %d/MediaBox[0 0 %.4f %.4f]/Kids[%b]>>"
            % (len(self._pages), width, height, _references(self._pages)),
        )
        self.write(RESOURCES, format(resources, self, toplevel=1))
        # The digest tells two files apart.
        self.info.digest(self.signature)
        info, about = self.Reference(self.info).format(self), self.number()
        metadata = xmp(self.info, self._timeStamp, held)
        self.write(about, b"<</Type/Metadata/Subtype/XML/Length %d>>stream\n%b\nendstream" % (len(metadata), metadata))
        self.write(
            STRUCTURE,
            b"<</Type/StructTreeRoot/K %d 0 R/ParentTree<</Nums[%b]>>>>" % (DOCUMENT, b" ".join(self._parents)),
        )
        self.write(DOCUMENT, b"<</S/Document/P %d 0 R/K[%b]>>" % (STRUCTURE, _references(self._sections)))
        profile = self.number()
        self.write(profile, b"<</N 3/Length %d>>stream\n%b\nendstream" % (len(colours()), colours()))
        intent = (
            b"/OutputIntents[<</Type/OutputIntent/S/GTS_PDFA1/OutputConditionIdentifier(sRGB)/Info(sRGB)"
            b"/DestOutputProfile %d 0 R>>]" % profile
        )
        intent += self._embedded(held) if held else b""
        root = self.number()
        self.write(
            root,
            b"<</Type/Catalog/Pages %d 0 R/StructTreeRoot %d 0 R/MarkInfo<</Marked true>>/Lang(%b)/Metadata %d 0 R"
            b"/ViewerPreferences<</DisplayDocTitle true/PrintScaling/None>>%b>>"
            % (PAGES, STRUCTURE, self._lang.encode("ascii"), about, intent),
        )
        # Formatting an object may register others behind it.
        while len(self._common) < len(self.numberToId):
            for number, name in list(self.numberToId.items())[len(self._common) :]:
                self._common.append((number, _ended(format(self.idToObject[name], self, toplevel=1))))
        for number, data in self._common:
            self.write(number, data)
        return self._closed(b"/Root %d 0 R/Info %b" % (root, info))

    def _embedded(self, held: Sequence[Held]) -> bytes:
        """Write the files that the paper holds; what the catalogue says of them. Annexes are shown at its opening."""
        files = sorted((each.name.encode("ascii"), self._held_file(each)) for each in held)
        names = b" ".join(b"(%b) %d 0 R" % each for each in files)
        shown = b"/PageMode/UseAttachments" if any(each.relation == ANNEXED for each in held) else b""
        return b"/AF[%b]/Names<</EmbeddedFiles<</Names[%b]>>>>%b" % (
            _references([number for _name, number in files]),
            names,
            shown,
        )

    def _held_file(self, held: Held) -> int:
        """Write one of them; the number of its description."""
        stream, file, name = self.number(), self.number(), held.name.encode("ascii")
        made = self._timeStamp
        day = b"D:%04d%02d%02d%02d%02d%02d%+03d'%02d'" % (*made.YMDhms, made.dhh, made.dmm)
        kind = held.media_type.replace("/", "#2F").encode("ascii")
        about = b"/Type/EmbeddedFile/Subtype/%b/Params<</Size %d/ModDate(%b)>>" % (kind, len(held.data), day)
        self.write_stream(stream, held.data, about)
        self.write(
            file,
            b"<</Type/Filespec/F(%b)/UF(%b)/Desc%b/AFRelationship/%b/EF<</F %d 0 R/UF %d 0 R>>>>"
            % (name, name, spelled(held.description).encode("ascii"), held.relation.encode("ascii"), stream, stream),
        )
        return file

    def _closed(self, entries: bytes) -> bytes:
        """The file with the table of where its objects lie; each line of it is written less the one above."""
        number, start = self.number(), self._size
        self._places += [(0, _PLACE.pack(0, 0, 0xFFFF)), (number, _PLACE.pack(1, start, 0))]
        self._places.sort()
        runs: list[list[int]] = []
        for first, places in self._places:
            if runs and sum(runs[-1]) == first:
                runs[-1][1] += len(places) // _PLACE.size
            else:
                runs.append([first, len(places) // _PLACE.size])
        table = b"".join([places for _first, places in self._places])
        digest = self.signature.hexdigest().encode("ascii")
        index = b" ".join([b"%d %d" % (first, count) for first, count in runs])
        data = zlib.compress(_less_above(table), 3)
        self._file.append(
            b"%d 0 obj\n<</Type/XRef/Size %d/W[1 4 2]/Index[%b]/ID[<%b><%b>]%b/Filter/FlateDecode"
            b"/DecodeParms<</Predictor 12/Columns 7>>/Length %d>>stream\n%b\nendstream\nendobj\n"
            b"startxref\n%d\n%%%%EOF\n" % (number, number + 1, index, digest, digest, entries, len(data), data, start)
        )
        return b"".join(self._file)


def _ended(data: bytes) -> bytes:
    """An object of ReportLab's with the end of a line after its stream, which PDF/A asks for and it leaves out."""
    body, end, after = data.rpartition(b"endstream")
    return b"%b\n%b" % (body, end) if end and not after.strip() else data


def _references(numbers: Sequence[int]) -> bytes:
    return b" ".join([b"%d 0 R" % number for number in numbers])


def _less_above(table: bytes) -> bytes:
    """Each byte of the table less the one above it (PNG's second predictor), all bytes at once in one large number."""
    count = len(table) // _PLACE.size
    high = int.from_bytes(b"\x80" * len(table), "big")
    mine = int.from_bytes(table, "big")
    above = mine >> 8 * _PLACE.size
    # The highest bit of each byte stops what is borrowed from its neighbour, and is put right afterwards.
    less = ((mine | high) - (above & ~high)) ^ ((mine ^ ~above) & high)
    kind = int.from_bytes((b"\x02" + bytes(_PLACE.size - 1)) * count, "big")
    return (less | kind).to_bytes(len(table), "big")
