"""Build a PDF's XMP metadata for viewers and archives, and describe its embedded files."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache
from html import escape  # of XML too, without what reads the web
from typing import TYPE_CHECKING, NamedTuple

from secretariat.core.resources import resource_path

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
ANNEX_RELATION = "Supplement"


# PDF/A does not define the PDF/UA and Factur-X properties, so they need extension schemas.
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
_PDF_UA_SCHEMA = _SCHEMA.format(
    "PDF/UA identification schema",
    "http://www.aiim.org/pdfua/ns/id/",
    "pdfuaid",
    _PROPERTY.format("part", "Integer", "internal", "Part of PDF/UA"),
)
_FX = "urn:factur-x:pdfa:CrossIndustryDocument:invoice:1p0#"
_INVOICE = {"DocumentType": "INVOICE", "DocumentFileName": _FACTUR_X, "Version": "1.0", "ConformanceLevel": "EN 16931"}


class EmbeddedFile(NamedTuple):
    """Hold a file embedded in a PDF (PDF/A-3); ``name`` must be ASCII.

    ``relation`` is ``Data`` for a table's source, ``Alternative`` for the whole document in another format, or
    ``ANNEX_RELATION`` for an annex.
    """

    name: str
    media_type: str
    description: str
    data: bytes
    relation: str = "Data"


def build_factur_x_file(xml: bytes) -> EmbeddedFile | None:
    """Wrap an invoice's Factur-X XML as an embedded file; return None if the XML is empty."""
    return EmbeddedFile(_FACTUR_X, "text/xml", "Factur-X", xml, "Alternative") if xml else None


@cache
def read_srgb_profile() -> bytes:
    """Return the sRGB ICC profile that defines a document's colours."""
    return resource_path("colours", "srgb.icc").read_bytes()


def build_xmp_packet(info: PDFInfo, created_at: TimeStamp, embedded_files: Sequence[EmbeddedFile]) -> bytes:
    """Build the XMP packet that mirrors the document information.

    It also declares PDF/UA-1, PDF/A-3a and, if embedded, Factur-X.
    """
    year, month, day, hour, minute, second = created_at.YMDhms
    date = (
        f"{year:04d}-{month:02d}-{day:02d}T{hour:02d}:{minute:02d}:"
        f"{second:02d}{created_at.dhh:+03d}:{created_at.dmm:02d}"
    )

    texts = {
        "title": info.title,
        "author": info.author,
        "subject": info.subject,
        "tool": info.creator,
        "producer": info.producer,
    }
    escaped = {name: escape(text, quote=False) for name, text in texts.items()}

    archive = _build_pdfa_section(is_invoice=any(file.name == _FACTUR_X for file in embedded_files))
    return _PACKET.format(**escaped, date=date, archive=archive).encode()


def _build_pdfa_section(is_invoice: bool) -> str:
    if not is_invoice:
        return _ARCHIVE.format(schemas=_PDF_UA_SCHEMA)
    properties = "".join(_PROPERTY.format(name, "Text", "external", f"{name} of Factur-X") for name in _INVOICE)
    schemas = _PDF_UA_SCHEMA + _SCHEMA.format("Factur-X PDFA Extension Schema", _FX, "fx", properties)
    marks = "".join(f"<fx:{name}>{value}</fx:{name}>" for name, value in _INVOICE.items())
    invoice_description = f'</rdf:Description>\n<rdf:Description rdf:about="" xmlns:fx="{_FX}">{marks}'
    return _ARCHIVE.format(schemas=schemas) + invoice_description
