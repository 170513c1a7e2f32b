"""Read and search the user guide, in ``resources/guide`` or, with English screens, ``guide/en``.

See docs/design/window.md#guide.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from dataclasses import replace
from functools import cache, cached_property
from pathlib import Path

from secretariat.core.i18n import get_language
from secretariat.core.member_kind import MemberKind
from secretariat.core.resources import resource_path
from secretariat.core.search_query import QueryTerm, SearchQuery
from secretariat.core.search_words import tokenize
from secretariat.core.structs import Struct

PICTURE_SCALE = 1.5  # pixels of a picture's file per pixel of the screen that it shows
PASSAGE = re.compile(r"<!-- (?P<name>\w+) -->(?P<content>.*?)<!-- /(?P=name) -->", re.DOTALL)
LINK = re.compile(r"(?<!!)\[(?P<text>[^\]]*)\]\((?P<target>[^)]*)\)")
PICTURE = re.compile(r"!\[(?P<caption>[^\]]*)\]\((?P<source>[^)]*)\)")
_FRONT_MATTER = re.compile(r"\A---\n(?P<fields>.*?)^---\n", re.DOTALL | re.MULTILINE)
_LONE_MARKER = re.compile(r"^ *(?P<marker><!-- /?\w+ -->) *\n", re.MULTILINE)
_WHOLE_LINE_PASSAGE = re.compile(
    r"^(?P<indent> *)(?P<opening><!-- (?P<name>\w+) -->)"
    r"(?P<content>(?:(?!<!-- /(?P=name)).)*)(?P<closing><!-- /(?P=name) -->) *\n",
    re.MULTILINE,
)
_INDEX_LINE = re.compile(r"^## (?P<part>.+)|^- \[(?P<title>.+)\]\((?P<name>.+)\.md\)", re.MULTILINE)
# What a word is worth in a search, by where it stands.
_IN_TITLE = 9
_IN_KEYWORDS = 4
_IN_TEXT = 1
_SYNONYM_SHARE = 0.6


class GuidePage(Struct, frozen=True, kw_only=True, dict=True):
    """A page of the guide.

    Attributes:
        name: Its file name, without ``.md``.
        needs: The passage names (features, kinds of members) without which it is hidden.
        screens: Keys of the program's pages on which F1 opens it.
        replaces: Names of the French pages instead of which an English page opens.
        text: Its Markdown, without the front matter.
    """

    name: str
    title: str
    part: str
    needs: frozenset[str]
    screens: tuple[str, ...]
    replaces: tuple[str, ...]
    keywords: str
    text: str

    @cached_property
    def name_weights(self) -> dict[str, int]:
        """Return what each normalised word of its title and keywords is worth in a search."""
        return dict.fromkeys(tokenize(self.keywords), _IN_KEYWORDS) | dict.fromkeys(tokenize(self.title), _IN_TITLE)

    @cached_property
    def word_weights(self) -> dict[str, int]:
        """Return ``name_weights`` and the words of its text."""
        plain_text = LINK.sub(r"\g<text>", PICTURE.sub("", self.text))
        return dict.fromkeys(tokenize(plain_text), _IN_TEXT) | self.name_weights

    @property
    def summary(self) -> str:
        """Return its first sentence, as plain text."""
        _title, _newline, body = self.text.partition("\n")
        first_paragraph = body.strip().partition("\n\n")[0]
        plain_text = LINK.sub(r"\g<text>", first_paragraph).replace("*", "")
        return re.split(r"(?<=\D\.)\s", plain_text)[0]


def get_guide_folder() -> Path:
    """Return the folder of the guide that goes with the language of the screens."""
    return resource_path("guide", "en") if get_language() == "en" else resource_path("guide")


def list_index_entries(folder: Path) -> list[tuple[str, str, str]]:
    """Return the (part, title, name) of each page that ``index.md`` lists, in order."""
    entries = []
    part = ""
    for line in _INDEX_LINE.finditer((folder / "index.md").read_text(encoding="utf-8")):
        if line["part"]:
            part = line["part"]
        else:
            entries.append((part, line["title"], line["name"]))
    return entries


def load_all_pages() -> dict[str, GuidePage]:
    """Return all pages by name, in order, with their passages still marked."""
    return _read_pages(get_guide_folder())


@cache
def _read_pages(folder: Path) -> dict[str, GuidePage]:
    files = {file.stem: file for file in folder.glob("*.md")}
    return {
        name: _parse_page(part, title, name, files[name].read_text(encoding="utf-8"))
        for part, title, name in list_index_entries(folder)
        if name in files
    }


def _parse_page(part: str, title: str, name: str, source: str) -> GuidePage:
    front_matter = _FRONT_MATTER.match(source)
    fields = dict(re.findall(r"^(\w+): *(.*)", front_matter["fields"], re.MULTILINE)) if front_matter else {}
    return GuidePage(
        name=name,
        title=title,
        part=part,
        needs=frozenset(fields.get("feature", "").split()),
        screens=tuple(fields.get("screens", "").split()),
        replaces=tuple(fields.get("replaces", "").split()),
        keywords=fields.get("keywords", ""),
        text=_FRONT_MATTER.sub("", source).strip() + "\n",
    )


def list_passage_names(features: Collection[str], kind: MemberKind) -> frozenset[str]:
    """Return the names of the passages to show: the enabled features, and those that suit the members.

    ``organisations`` and ``persons`` apply when some members may be of that kind, ``club`` when all are persons.
    """
    names = frozenset({"organisations" if kind.has_organisations else "club", *features})
    return names | {"persons"} if kind.has_persons else names


def load_guide(names: frozenset[str]) -> dict[str, GuidePage]:
    """Return the pages that an association sees, given its passage names."""
    return _filter_pages(get_guide_folder(), names)


@cache
def _filter_pages(folder: Path, names: frozenset[str]) -> dict[str, GuidePage]:
    pages = (page for page in _read_pages(folder).values() if page.needs <= names)
    return {
        page.name: replace(page, part=filter_passages(page.part, names), text=filter_passages(page.text, names))
        for page in pages
    }


def filter_passages(text: str, names: Collection[str]) -> str:
    """Remove the markers, and what lies between ``<!-- bank -->`` and ``<!-- /bank -->`` unless it is named."""
    # A passage of whole lines takes its line ends with it: a blank line would cut a list or a table.
    text = _LONE_MARKER.sub(r"\g<marker>", text)
    text = _WHOLE_LINE_PASSAGE.sub(r"\g<opening>\g<indent>\g<content>\n\g<closing>", text)

    while PASSAGE.search(text):  # passages may be nested
        text = PASSAGE.sub(lambda passage: passage["content"] if passage["name"] in names else "", text)
    return text


def search_guide(pages: Iterable[GuidePage], query: SearchQuery, *, reads_text: bool = True) -> list[GuidePage]:
    """Return the pages that have every precise term of a query, best first.

    Args:
        reads_text: Whether to look beyond titles and keywords.
    """
    needed = [term for term in query.terms if not term.is_vague] or query.terms
    scores: dict[GuidePage, float] = {}
    for page in pages:
        weights = page.word_weights if reads_text else page.name_weights
        if needed and all(_weigh(term, weights) for term in needed):
            scores[page] = sum(_weigh(term, weights) for term in query.terms)
    return sorted(scores, key=lambda page: (-scores[page], len(page.title)))


def _weigh(term: QueryTerm, weights: dict[str, int]) -> float:
    """Return what a term is worth in a page: as much as its weakest word, or a share of that for a synonym."""
    literal = min(
        max((weight for token, weight in weights.items() if word.matches(token)), default=0) for word in term.words
    )
    synonyms = (_SYNONYM_SHARE * min(weights.get(word, 0) for word in phrase) for phrase in term.synonyms)
    return max((literal, *synonyms))
