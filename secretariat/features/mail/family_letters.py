"""Decide who shares an e-mail or an envelope, and combine their texts (docs/design/members.md#families)."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Hashable, Iterable, Sequence
from dataclasses import replace

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.core.rich_text import MarkdownLine, MarkdownRun
from secretariat.features.mail.rows import Addressee
from secretariat.features.members.rules.family_mail import FamilyMail, format_joint_names, join_family_mail
from secretariat.features.members.rules.members import Channel
from secretariat.pdf.letter_content import Letter, LetterParagraphs, LetterPart, build_bold_line


def group_addressees(addressees: Iterable[Addressee]) -> list[list[Addressee]]:
    """Group the addressees who get one e-mail or one envelope by their ``channel``, in order of first appearance.

    Persons share an e-mail if it goes to the same address, and an envelope if they live together. Organisations, and
    letters that are registered or handed over, are never grouped.
    """
    groups: defaultdict[Hashable, list[Addressee]] = defaultdict(list)
    for rank, addressee in enumerate(addressees):
        key: Hashable = rank
        if addressee.family is not None and addressee.channel is Channel.EMAIL and addressee.email:
            key = addressee.email.casefold()
        elif addressee.family is not None and addressee.channel is Channel.PAPER:
            key = Channel.PAPER, addressee.family.home_key
        groups[key].append(addressee)
    return list(groups.values())


def address_together(group: Sequence[Addressee]) -> list[Addressee]:
    """Return the addressees of one e-mail or envelope, each with the address and greeting of the whole group."""
    if len(group) == 1:
        return list(group)
    family = join_family_mail([addressee.family for addressee in group if addressee.family is not None])
    return [replace(addressee, family=family, address_lines=family.address_lines) for addressee in group]


def address_second_parents(emailed: Sequence[Addressee]) -> list[list[Addressee]]:
    """Readdress children to their second parents, grouped by address, unless that address gets the mail already."""
    # The empty address stands for a child without a second parent.
    served = {"", *(addressee.email.casefold() for addressee in emailed)}
    copies = []
    for child in emailed:
        family = child.family
        if not family or family.second_parent_email.casefold() in served:
            continue

        # Parents may be separated: the copy is not headed with the other's name or home.
        children_only = FamilyMail(home_key=family.home_key, members=family.members, adults=())
        copies.append(
            replace(
                child,
                channel=Channel.EMAIL,
                email=family.second_parent_email,
                address_lines=(),
                family=children_only,
                is_second_parent=True,
            )
        )
    return group_addressees(copies)


def number_envelope_letters(letters: Sequence[Addressee], rank: int) -> list[Addressee]:
    """Return the letters of envelope ``rank``; several are numbered, and only the first shows the address."""
    if len(letters) == 1:
        return list(letters)
    return [
        replace(
            letter,
            address_lines=letter.address_lines if position == 1 else (letter.name,),
            envelope_note=_("Envelope {rank}: letter {at} of {count}", rank=rank, at=position, count=len(letters)),
        )
        for position, letter in enumerate(letters, start=1)
    ]


def format_children_note(family: FamilyMail | None) -> str:
    """Return the paragraph that tells adults which children the mail concerns, or an empty string."""
    if family is None or not family.children:
        return ""
    names = format_joint_names(family.children)
    if len(family.children) < len(family.members):
        return _("This message also concerns {names}.", names=names)
    return _("This message concerns {names}.", names=names)


def add_children_note(letter: Letter, family: FamilyMail | None) -> Letter:
    """Name the children whom a letter concerns, below its greeting if it has one."""
    if not (note := format_children_note(family)):
        return letter

    parts = _split_paragraphs(letter.parts)
    first = parts[0] if parts else None
    has_greeting = isinstance(first, LetterParagraphs) and first.texts[0].endswith(",")
    parts.insert(1 if has_greeting else 0, LetterParagraphs(paragraphs=(note,)))
    return replace(letter, parts=_join_paragraphs(parts))


def combine_letters(letters: Sequence[tuple[str, Letter]], *, is_about_money: bool = False) -> Letter:
    """Combine letters, given as (member's name, letter): what they share comes once, the rest under each name.

    Letters about money share only their greeting and closing, so that two equal amounts do not read as one.
    """
    first = letters[0][1]
    if len(letters) == 1:
        return first

    texts = [_split_paragraphs(letter.parts) for _name, letter in letters]
    opening = _find_common_start(texts)
    if is_about_money:
        opening = opening[:1]
    texts = [parts[len(opening) :] for parts in texts]
    closing = _find_common_start([parts[::-1] for parts in texts])[::-1]

    names_by_passage: defaultdict[tuple[LetterPart, ...], list[str]] = defaultdict(list)
    for (name, _letter), parts in zip(letters, texts, strict=True):
        if passage := tuple(parts[: len(parts) - len(closing)]):
            names_by_passage[passage].append(name)

    middle: list[LetterPart] = []
    for passage, names in names_by_passage.items():
        middle += _add_names_heading(passage, names)

    subject = " / ".join(dict.fromkeys(letter.subject for _name, letter in letters))
    return replace(first, subject=subject, parts=_join_paragraphs([*opening, *middle, *closing]))


def _add_names_heading(passage: Sequence[LetterPart], names: Sequence[str]) -> list[LetterPart]:
    """Put the names of the members whom a passage concerns before it.

    A single paragraph that already names the first of them needs no heading.
    """
    title = _("For {names}:", names=format_list(names))
    heading = build_bold_line(title)
    start, *rest = passage
    line = start.parts[0] if isinstance(start, LetterParagraphs) and not rest else None
    if not isinstance(line, MarkdownLine) or line != MarkdownLine(line.runs):
        return [LetterParagraphs(paragraphs=(heading,)), *passage]

    assert isinstance(start, LetterParagraphs)
    if names[0] in start.texts[0]:
        return [start]
    # In one paragraph, so that the common text below does not seem to concern these members alone.
    return [replace(start, paragraphs=(MarkdownLine((*heading.runs, MarkdownRun(" "), *line.runs)),))]


def _find_common_start(texts: Sequence[Sequence[LetterPart]]) -> list[LetterPart]:
    common = []
    for parts in zip(*texts, strict=False):
        if len(set(parts)) != 1:
            break
        common.append(parts[0])
    return common


def _split_paragraphs(parts: Iterable[LetterPart]) -> list[LetterPart]:
    single_parts: list[LetterPart] = []
    for part in parts:
        if isinstance(part, LetterParagraphs):
            single_parts += (replace(part, paragraphs=(paragraph,)) for paragraph in part.paragraphs)
        else:
            single_parts.append(part)
    return single_parts


def _join_paragraphs(parts: Iterable[LetterPart]) -> tuple[LetterPart, ...]:
    joined: list[LetterPart] = []
    for part in parts:
        last = joined[-1] if joined else None
        if isinstance(part, LetterParagraphs) and isinstance(last, LetterParagraphs) and last.is_boxed == part.is_boxed:
            joined[-1] = replace(last, paragraphs=(*last.paragraphs, *part.paragraphs))
        else:
            joined.append(part)
    return tuple(joined)
