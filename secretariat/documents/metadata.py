"""What a paper says of itself, in the form that readers and archives look for (XMP)."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache
from html import escape  # of XML too, without what reads the web
from typing import TYPE_CHECKING, NamedTuple

from secretariat.base.resources import resource

if TYPE_CHECKING:
    from reportlab.pdfbase.pdfdoc import PDFInfo
    from reportlab.rl_config import TimeStamp

_PACKET = """<?xpacket begin="\ufeff" id="W5M0MpCehiHzreSzNTczkc9d"?>
<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description rdf:about="" xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:xmp="http://ns.adobe.com/xap/1.0/" \
xmlns:pdf="http://ns.adobe.com/pdf/1.3/" xmlns:pdfuaid="http://www.aiim.org/pdfua/ns/id/">
<pdfuaid:part>1</pdfuaid:part><dc:format>application/pdf</dc:format>
<dc:title><rdf:Alt><rdf:li xml:lang="x-default">{title}</rdf:li></rdf:Alt></dc:title>
<dc:creator><rdf:Seq><rdf:li>{author}</rdf:li></rdf:Seq></dc:creator>
<dc:description><rdf:Alt><rdf:li xml:lang="x-default">{subject}</rdf:li></rdf:Alt></dc:description>
<xmp:CreatorTool>{tool}</xmp:CreatorTool><pdf:Producer>{producer}</pdf:Producer>
<xmp:CreateDate>{date}</xmp:CreateDate><xmp:ModifyDate>{date}</xmp:ModifyDate>
{archive}</rdf:Description></rdf:RDF></x:xmpmeta>
<?xpacket end="r"?>"""

_FACTUR_X = "factur-x.xml"
ANNEXED = "Supplement"


class Held(NamedTuple):
    """Data that a paper holds beside what it shows (PDF/A-3); ``name`` is a file's name in ASCII.

    ``relation`` is ``Data`` for what a table is made from, ``Alternative`` for the whole paper in another form,
    ``ANNEXED`` for a document that goes with it.
    """

    name: str
    media_type: str
    description: str
    data: bytes
    relation: str = "Data"


def held_invoice(xml: bytes) -> Held | None:
    """The Factur-X of an invoice as its paper holds it; None without any."""
    return Held(_FACTUR_X, "text/xml", "Factur-X", xml, "Alternative") if xml else None


# An archive is told what the marks of PDF/UA and of Factur-X mean, which its own norm does not know.
_ARCHIVE = """<pdfaid:part xmlns:pdfaid="http://www.aiim.org/pdfa/ns/id/">3</pdfaid:part>\
<pdfaid:conformance xmlns:pdfaid="http://www.aiim.org/pdfa/ns/id/">A</pdfaid:conformance>
<pdfaExtension:schemas xmlns:pdfaExtension="http://www.aiim.org/pdfa/ns/extension/" \
xmlns:pdfaSchema="http://www.aiim.org/pdfa/ns/schema#" xmlns:pdfaProperty="http://www.aiim.org/pdfa/ns/property#">\
<rdf:Bag>{schemas}</rdf:Bag></pdfaExtension:schemas>
"""
_SCHEMA = """<rdf:li rdf:parseType="Resource"><pdfaSchema:schema>{}</pdfaSchema:schema>\
<pdfaSchema:namespaceURI>{}</pdfaSchema:namespaceURI>\
<pdfaSchema:prefix>{}</pdfaSchema:prefix><pdfaSchema:property><rdf:Seq>{}</rdf:Seq></pdfaSchema:property></rdf:li>"""
_PROPERTY = """<rdf:li rdf:parseType="Resource">\
<pdfaProperty:name>{}</pdfaProperty:name><pdfaProperty:valueType>{}</pdfaProperty:valueType>\
<pdfaProperty:category>{}</pdfaProperty:category><pdfaProperty:description>{}</pdfaProperty:description></rdf:li>"""
_READ_ALOUD = _SCHEMA.format(
    "PDF/UA identification schema",
    "http://www.aiim.org/pdfua/ns/id/",
    "pdfuaid",
    _PROPERTY.format("part", "Integer", "internal", "Part of PDF/UA"),
)
_FX = "urn:factur-x:pdfa:CrossIndustryDocument:invoice:1p0#"
_INVOICE = {"DocumentType": "INVOICE", "DocumentFileName": _FACTUR_X, "Version": "1.0", "ConformanceLevel": "EN 16931"}


@cache
def colours() -> bytes:
    """The profile that says which colours the numbers of a paper mean (sRGB)."""
    return resource("colours", "srgb.icc").read_bytes()


def xmp(info: PDFInfo, made: TimeStamp, held: Sequence[Held]) -> bytes:
    """The packet that says the same as the information of the document.

    And that it can be read aloud (PDF/UA-1), that it can be kept (PDF/A-3a), and whether it holds Factur-X.
    """
    year, month, day, hour, minute, second = made.YMDhms
    date = f"{year:04d}-{month:02d}-{day:02d}T{hour:02d}:{minute:02d}:{second:02d}{made.dhh:+03d}:{made.dmm:02d}"
    texts = {
        "title": info.title,
        "author": info.author,
        "subject": info.subject,
        "tool": info.creator,
        "producer": info.producer,
    }
    told = {name: escape(text, quote=False) for name, text in texts.items()}
    return _PACKET.format(**told, date=date, archive=_archive(any(each.name == _FACTUR_X for each in held))).encode()


def _archive(is_invoice: bool) -> str:
    if not is_invoice:
        return _ARCHIVE.format(schemas=_READ_ALOUD)
    known = "".join(_PROPERTY.format(name, "Text", "external", f"{name} of Factur-X") for name in _INVOICE)
    schemas = _READ_ALOUD + _SCHEMA.format("Factur-X PDFA Extension Schema", _FX, "fx", known)
    marks = "".join(f"<fx:{name}>{value}</fx:{name}>" for name, value in _INVOICE.items())
    own = f'</rdf:Description>\n<rdf:Description rdf:about="" xmlns:fx="{_FX}">{marks}'
    return _ARCHIVE.format(schemas=schemas) + own
