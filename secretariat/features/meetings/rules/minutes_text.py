"""Read and change the stored text of minutes: Markdown with a paragraph such as ``{{vote 12}}`` for each block.

A position in the text is the number of paragraphs above it, blocks included (docs/design/meetings.md#minutes).
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from itertools import pairwise, takewhile

from secretariat.core.i18n import _
from secretariat.core.name_comparison import is_same_name

_BLOCK = re.compile(r"\{\{(?P<key>(?:vote|election|annex) \d+)\}\}")
_HEADING = re.compile(r"#+ (?:\d+ ?[.)/–-] )?(?P<title>.*)")
_TOPIC = re.compile(r"## (?!\**\d+\\?\.\d)")  # « 2.1 » is a sub-heading, whatever its size
_NUMBERED_HEADING = re.compile(r"(?P<start>#+ \**)(?P<number>\d{1,2})(?= ?\\?[.)/–-])(?P<subnumber>\\?\.\d)?")


def split_paragraphs(text: str) -> list[str]:
    """Split a text at blank lines."""
    return [part.strip("\n") for part in text.replace("\r\n", "\n").split("\n\n") if part.strip()]


def join_paragraphs(parts: Iterable[str]) -> str:
    """Join the non-empty paragraphs with blank lines and a final newline."""
    text = "\n\n".join(filter(None, parts))
    return f"{text}\n" if text else ""


def format_block(key: str) -> str:
    """Return the paragraph that stands for the vote, election or annex with this key."""
    return "{{" + key + "}}"


def parse_block(paragraph: str) -> str:
    """Return the key of a block, such as "vote 12"; empty for a typed paragraph."""
    match = _BLOCK.fullmatch(paragraph)
    return match["key"] if match else ""


def list_block_keys(text: str) -> list[str]:
    """List the keys of the blocks in order, each once."""
    return list(dict.fromkeys(filter(None, map(parse_block, split_paragraphs(text)))))


def strip_blocks(text: str) -> str:
    """Return only what was typed."""
    return join_paragraphs(part for part in split_paragraphs(text) if not parse_block(part))


def parse_heading(paragraph: str) -> str:
    """Return a heading as plain text without its number; empty for another paragraph."""
    match = _HEADING.match(paragraph.replace("\\", ""))
    return match["title"].strip("* ") if match else ""


def find_block_headings(text: str) -> dict[str, str]:
    """Return by key the heading above each block; empty if there is none."""
    headings = {}
    heading = ""
    for paragraph in split_paragraphs(text):
        heading = parse_heading(paragraph) or heading
        if key := parse_block(paragraph):
            headings[key] = heading
    return headings


def find_reworded_headings(before: str, after: str) -> dict[str, tuple[str, str]]:
    """Return by key the former and the new heading of each block whose heading an edit replaced with a new one."""
    old_titles = set(map(parse_heading, split_paragraphs(before)))
    new_titles = set(map(parse_heading, split_paragraphs(after)))
    former = find_block_headings(before)
    return {
        key: (former[key], heading)
        for key, heading in find_block_headings(after).items()
        if heading and heading not in old_titles and former.get(key) and former[key] not in new_titles
    }


def find_section_end(text: str, title: str) -> int | None:
    """Return the position that ends the section with this heading; None if there is none."""
    headings = [parse_heading(paragraph) for paragraph in split_paragraphs(text)]
    start = next((rank for rank, heading in enumerate(headings) if is_same_name(heading, title)), None)
    if start is None:
        return None
    return next((rank for rank in range(start + 1, len(headings)) if headings[rank]), len(headings))


def find_text_above(text: str, key: str) -> list[str]:
    """Return the paragraphs typed above a block, back to its heading or to the previous vote or election."""
    parts = split_paragraphs(text)
    rank = parts.index(format_block(key))

    def is_prose(part: str) -> bool:
        return not parse_heading(part) and not parse_block(part).startswith(("vote", "election"))

    above = list(takewhile(is_prose, reversed(parts[:rank])))[::-1]
    return [part for part in above if not parse_block(part)]


def has_text_beside(text: str, key: str) -> bool:
    """Return whether a paragraph is typed just above or just below a block."""
    parts = split_paragraphs(text)
    rank = parts.index(format_block(key))
    return any(not (parse_heading(part) or parse_block(part)) for part in parts[max(rank - 1, 0) : rank + 2])


def _is_empty_topic(paragraph: str, following: str) -> bool:
    ends_topic = not following or following.startswith("# ") or _TOPIC.match(following)
    return bool(_TOPIC.match(paragraph) and "\n" not in paragraph and ends_topic)


def list_empty_headings(text: str) -> list[str]:
    """List as plain text the headings of the topics that have no text, block or sub-heading."""
    pairs = pairwise((*split_paragraphs(text), ""))
    return [part.replace("\\", "").strip("#* ") for part, following in pairs if _is_empty_topic(part, following)]


def remove_empty_headings(text: str) -> str:
    """Remove the headings of ``list_empty_headings``, and close the gaps that they leave in the numbering."""
    kept = []
    last_number = 0
    removed_count = 0
    for part, following in pairwise((*split_paragraphs(text), "")):
        is_empty = _is_empty_topic(part, following)
        match = _NUMBERED_HEADING.match(part)
        if match and _TOPIC.match(part):
            if int(match["number"]) <= last_number:  # The numbering starts again.
                removed_count = 0
            last_number = int(match["number"])
            removed_count += is_empty

        if is_empty:
            continue
        if match and int(match["number"]) == last_number and (_TOPIC.match(part) or match["subnumber"]):
            kept.append(f"{match['start']}{last_number - removed_count}{part[match.end('number') :]}")
        else:
            kept.append(part)
    return join_paragraphs(kept)


def insert_block(text: str, key: str, position: int | None) -> str:
    """Put a block at a position, or last for None. A block that is already in the text moves there."""
    block = format_block(key)
    parts = split_paragraphs(text)
    if position is None:
        position = len(parts)

    above = [part for part in parts[:position] if part != block]
    below = [part for part in parts[position:] if part != block]
    return join_paragraphs((*above, block, *below))


def carry_blocks(text: str, stored: str, keys: Iterable[str]) -> str:
    """Put some blocks of ``stored`` in an edited copy that lacks them, each above the paragraph that followed it."""
    stored_parts = split_paragraphs(stored)
    for key in keys:
        parts = split_paragraphs(text)
        following = stored_parts[stored_parts.index(format_block(key)) + 1 :]
        position = next((parts.index(part) for part in following if parts.count(part) == 1), None)
        text = insert_block(text, key, position)
    return text


def arrange_blocks(text: str, keys: Sequence[str]) -> str:
    """Return the text with exactly these blocks, once each and in this order. Typed paragraphs do not move.

    A missing block goes just before the next one that the text has, or else last.
    """
    present = [key for key in list_block_keys(text) if key in keys]
    places = iter(sorted(map(keys.index, present)))

    parts = []
    placed_count = 0
    for part in split_paragraphs(text):
        key = parse_block(part)
        if not key:
            parts.append(part)
        elif key in present:
            present.remove(key)
            until = next(places) + 1
            parts += map(format_block, keys[placed_count:until])
            placed_count = until
    return join_paragraphs((*parts, *map(format_block, keys[placed_count:])))


def split_annexes(text: str) -> tuple[str, str]:
    """Split off the list of annexes that earlier versions printed after the signatures."""
    title = re.escape(_("Annexes"))
    match = re.search(rf"\n#+ {title}(?:\n+- .*)+\n*\Z", text)
    return (text[: match.start()], match[0]) if match else (text, "")
