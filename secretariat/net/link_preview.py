"""Fetch the title and text of a pasted web address; no other resource is requested."""

from __future__ import annotations

import logging
import re
from collections.abc import Iterator
from contextlib import suppress
from html.parser import HTMLParser
from http.client import HTTPException
from urllib.request import Request, urlopen

from secretariat.core.sandbox import WorkerDiedError, run_in_sandbox
from secretariat.core.text_normalization import collapse_spaces
from secretariat.net.tls import create_tls_context

logger = logging.getLogger(__name__)


_TIMEOUT_S = 8
_MAX_BYTES = 2_000_000
_BROWSER_HEADERS = {"User-Agent": "Mozilla/5.0", "Accept": "text/html"}  # many sites only answer browsers
_HIDDEN_TAGS = ("script", "style", "noscript")


def fetch_page_text(address: str) -> tuple[str, str]:
    """Download a web page and return (title, text), both empty on failure. May block for seconds."""
    address = address if "://" in address else f"https://{address}"
    if not re.match("https?://", address):
        return "", ""

    try:
        request = Request(address, headers=_BROWSER_HEADERS)
        with urlopen(request, timeout=_TIMEOUT_S, context=create_tls_context()) as response:
            charset = response.headers.get_content_charset("utf-8")
            content = response.read(_MAX_BYTES)
    except (OSError, ValueError, HTTPException):
        logger.info("a linked page was not fetched", exc_info=True)
        return "", ""

    with suppress(WorkerDiedError):
        for title, text in run_in_sandbox(f"{__name__}:parse_html_page", content, charset=charset):
            return title, text
    return "", ""


def parse_html_page(content: bytes, *, charset: str) -> Iterator[tuple[str, str]]:
    """Yield the (title, visible text) of an HTML page. Runs in the sandbox process."""
    page = _PreviewParser()
    page.feed(content.decode(charset, "replace"))
    heading = collapse_spaces(" ".join(page.text_by_tag.get("h1", ())))
    title = collapse_spaces(" ".join(page.text_by_tag.get("title", ())))
    yield heading or title, collapse_spaces(" ".join(page.chunks))


class _PreviewParser(HTMLParser):
    """Collect a page's visible text, first heading and title."""

    def __init__(self) -> None:
        super().__init__()
        self.chunks: list[str] = []
        self.text_by_tag: dict[str, list[str]] = {}
        self._open_tag = ""

    def handle_starttag(self, tag: str, _attributes: object) -> None:
        if tag in _HIDDEN_TAGS or (tag in ("h1", "title") and tag not in self.text_by_tag):
            self._open_tag = tag

    def handle_endtag(self, tag: str) -> None:
        if tag == self._open_tag:
            self._open_tag = ""

    def handle_data(self, data: str) -> None:
        if self._open_tag not in _HIDDEN_TAGS:
            self.chunks.append(data)
            self.text_by_tag.setdefault(self._open_tag, []).append(data)
