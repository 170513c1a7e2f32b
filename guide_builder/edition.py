"""Prepare the complete guide, for readers whose features and kind of association are unknown."""

from __future__ import annotations

import re
from dataclasses import replace

from PIL import Image

from secretariat.core.i18n import _, set_language
from secretariat.core.member_kind import MemberKind
from secretariat.core.registry import get_features
from secretariat.core.resources import resource_path
from secretariat.core.user_guide import PICTURE_SCALE, GuidePage, filter_passages, list_passage_names, load_all_pages

TITLE = "Guide de Secrétariat"
_ALL_NAMES = list_passage_names(get_features(), MemberKind.BOTH)
_LABELS = {"club": "Pour un club", "organisations": "Pour des organisations"}
_KIND_PASSAGE = re.compile(r"<!-- (club|organisations) -->(.*?)<!-- /\1 -->", re.DOTALL)
_INLINE_PASSAGE = r"<!-- {0} -->(?:(?!<!-- /{0}).)*<!-- /{0} -->"
_CLUB, _ORGANISATIONS = map(_INLINE_PASSAGE.format, _LABELS)
_ALTERNATIVES = re.compile(f"{_CLUB} ?{_ORGANISATIONS}|{_ORGANISATIONS} ?{_CLUB}")
_LINE_START = re.compile(r"\A\s*(?:[-|] |\d+\. |#+ )?")


def load_complete_guide() -> list[GuidePage]:
    """Return every page with every passage. What concerns only some readers says so."""
    set_language("fr")
    pages = []
    for page in load_all_pages().values():
        text = _KIND_PASSAGE.sub(_label_passage, _ALTERNATIVES.sub(_join_alternatives, page.text))
        title, _newline, body = filter_passages(text, _ALL_NAMES | {"club"}).partition("\n")
        text = "\n".join((title, *_describe_needs(page), body))
        pages.append(replace(page, part=filter_passages(page.part, _ALL_NAMES), text=text))
    return pages


def _join_alternatives(pair: re.Match[str]) -> str:
    """Write two wordings of the same thing as that of a club, followed by the other in brackets."""
    wordings = dict(_KIND_PASSAGE.findall(pair[0]))
    other = wordings["organisations"].strip()
    label = _LABELS["organisations"] if other.endswith(".") else _LABELS["organisations"].lower()
    return f"{wordings['club']} (*{label}\u00a0:* {other})"


def _label_passage(passage: re.Match[str]) -> str:
    """Say whom a passage is for, unless it is only part of a sentence or says so itself."""
    kind = passage[1]
    text = passage[2]
    if "\n\n" in text.strip():  # a rule in the margin shows where a long passage ends
        lines = [f"*{_LABELS[kind]}\u00a0:*", "", *filter_passages(text, _ALL_NAMES).strip().splitlines()]
        return "\n" + "".join(f"> {line}\n" for line in lines) + "\n"
    rest = _LINE_START.sub("", text)
    if not rest.lstrip("*[")[:1].isupper() or re.match(r"(Si|Pour) .*(organisation|entreprise)", rest):
        return passage[0]
    if rest.startswith("**") and not rest.rstrip().endswith((".", "|")):
        return passage[0]
    return f"<!-- {kind} -->{text.removesuffix(rest)}*{_LABELS[kind]}\u00a0:* {rest}<!-- /{kind} -->"


def _describe_needs(page: GuidePage) -> list[str]:
    titles = [_(feature.title) for name, feature in get_features().items() if name in page.needs]
    return [
        f"\n> Cette page concerne la fonctionnalité «\u00a0{title}\u00a0». [Activez-la](fonctionnalites.md) si besoin."
        for title in titles
    ]


def read_introduction() -> str:
    """Return the paragraph under the title of the index."""
    return resource_path("guide", "index.md").read_text(encoding="utf-8").split("\n\n")[1]


def measure_picture(path: str) -> tuple[int, int]:
    """Return the size that a picture had on the screen."""
    with Image.open(resource_path("guide", path)) as image:
        return round(image.width / PICTURE_SCALE), round(image.height / PICTURE_SCALE)
