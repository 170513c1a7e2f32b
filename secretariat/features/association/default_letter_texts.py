"""Load the default text and subject of letter templates, and the stock paragraphs."""

from __future__ import annotations

import re

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_
from secretariat.core.resources import resource_path

_BUNDLED_NAME = re.compile(r"[a-z0-9_-]{1,64}")
_ORGANISATION_CLAUSE = re.compile(
    r"\{% if (?:headcount|turnover) %\}.*?\{% endif %\}|\n\n\{% if tenders %\}.*?\{% endif %\}"
)


def load_default_template(name: str, *, has_organisations: bool = True) -> str:
    """Load the bundled body of a letter template. Raises ``NotFoundError`` if the name is unknown."""
    file = resource_path("templates", f"{name}.txt")
    # A custom template's name is typed by the user, and must not reach the file system.
    if not _BUNDLED_NAME.fullmatch(name) or not file.is_file():
        raise NotFoundError(N_("There is no letter template named “{name}”."), name=name)
    body = file.read_text(encoding="utf-8")
    return body if has_organisations else _ORGANISATION_CLAUSE.sub("", body)


def load_default_subject(name: str) -> str:
    """Load the bundled subject of a letter template; empty if it has none."""
    for line in load_default_template("subjects").splitlines():
        template, _colon, subject = line.partition(":")
        if template == name:
            return subject.strip()
    return ""


def load_stock_paragraphs(name: str, *, has_organisations: bool = True) -> dict[str, str]:
    """Load the bundled paragraphs that can be inserted in a letter template, by title.

    Each block of the file begins with « title : tags ». The tags are the templates' names, and « organisations » if the
    paragraph is of no use to persons.
    """
    paragraphs = {}
    for block in load_default_template("paragraphs").split("\n\n"):
        heading, _newline, text = block.strip().partition("\n")
        title, _colon, tag_text = heading.partition(" : ")
        tags = tag_text.split()
        if name in tags and (has_organisations or "organisations" not in tags):
            paragraphs[title] = text
    return paragraphs
