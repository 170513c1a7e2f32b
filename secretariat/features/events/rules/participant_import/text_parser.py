"""Parse participants from pasted text: a list, mail recipients, spreadsheet cells or a whole message."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from itertools import takewhile
from typing import NamedTuple

from secretariat.core.locale_formatting import join_details
from secretariat.core.name_recognition import is_civility, is_first_name, is_organisation_name, is_person_name
from secretariat.core.text_normalization import collapse_spaces, name_key, normalize, split_words
from secretariat.features.events.rules.participant_import.columns import has_participant_headers
from secretariat.features.events.rules.participant_import.directory_index import DirectoryIndex
from secretariat.features.events.rules.participant_import.participant_line import (
    ParticipantLine,
    TicketOrderState,
    clean_participant_name,
    format_companion_name,
    is_summary_label,
    parse_email_or_note,
)
from secretariat.features.members.rules.email_owners import email_contains_name
from secretariat.formats.table_types import ParsedTable, Row

_CLAUSE_END = re.compile(r"(?<!\bM)[.;!?](?:\s|$)|\bmais\b")
_NEGATION = r"n(?:e |['’])(?:{verbs})\w* (?:\w+ )?(?:pas|plus)"
# The words after a name, then before it, that say whether the person comes. The group ``no`` matches if she does not.
_AFTER_NAME = re.compile(
    "(?P<no>"
    + _NEGATION.format(verbs="vien|particip|assist")
    + "|"
    + _NEGATION.format(verbs="pourr|peu")
    + r" (?:venir|etre|participer|assister|se liberer)"
    + "|"
    + _NEGATION.format(verbs="ser|est|sont")
    + r" (?:la|present|disponible|des notres)"
    + r"|\b(?:absent|excuse)e?s?\b(?! ?:)|\bse desiste|\bannule\b)"
    + r"|\b(?:vien[dtn]\w*|particip\w*|presente?s?|remplac\w*|(?:des)?inscri\w*|ser(?:a|ont) la)\b"
)
_BEFORE_NAME = re.compile(r"\b(?:(?P<no>desinscri\w*|excuser|(?:absent|excuse)e?s? ?:)|inscri\w*|presente?s? ?:)")
_EMAIL = re.compile(r"[<(\[]?(?:mailto:)?(?P<address>[^\s<>()\[\],;:\"]{1,64}@[^\s<>()\[\],;]*[^\s<>()\[\],;.])[>)\]]?")
# a line, or one recipient in an address list
_PIECE = re.compile(r"[^\n\r]*?>(?=[ \t]*[,;][^>\n]+<)|[^\n\r]+")
_LINE_PREFIX = re.compile(r"[\s>,;•·*+–-]*(?:\d{1,3}[.)]\s+)?(?:(?:de|from)\s*:\s*)?", re.IGNORECASE)
_HEADER = re.compile(r"(?:a|to|cc|cci|objet|subject|date|envoye|sent) ?:")
_SEPARATOR = re.compile(r"\s*(?:[,;\t()]| [–—/-] )\s*")
_AND = re.compile(r" (?:et|&|and) ")
# « + 1 », « + conjointe », « (+2) »; never a telephone.
_COMPANIONS = re.compile(r"(?:[\s(]+\+(?!\s*\d\d)|\+(?=\s*\d\b))\s*(?P<count>\d\b)?(?P<text>[^,;\t]*)")
_COUPLE = re.compile(
    r"^(?P<title>M\.?|Mr|Monsieur|Mme|Madame) (?:et|&) (?:M\.?|Mr|Monsieur|Mme|Madame) (?P<name>[^,;\t(+]+)"
)
_REMARK = re.compile(r"(?:vegetarien|vegetalien|vegan|sans |allergi|repas\b|menu\b|(?:absent|excuse|present)e?s?$)")
_WORD = re.compile(r"[^\W\d_]+(?:['’-][^\W\d_]+)*")
_GREETING = re.compile(r"(?:bonjour|bonsoir|salut|hello|cher|chere)\b")
_CLOSING = re.compile(
    r"(?:merci|(?:bien |tres )?cordialement|cdlt|amicalement|bien a vous|a bientot|--"
    r"|(?:bonne|belle) (?:journee|soiree|semaine|reception))\b"
)
_COLLEAGUE = re.compile(r"\b(?:collegue|collaborat(?:eur|rice)|associee?|assistante?|colleague)s?\b(?!,|\)|$)")
# « (Datavenir) », « , de chez Datavenir », « de la société Datavenir »
_FIRM_AFTER_NAME = re.compile(
    r" *\((?P<bracketed>[^()@]+)\)"
    r"|,? (?:de chez|chez|de la société|de l['’]entreprise|de|du|d['’]|[–-]|(?<=, )) ?(?P<plain>[^,;.()]+)"
)
_PROSE_WORDS_TEXT = """
    a au aussi avec bien bonjour bonne bonsoir cdlt ce cordialement est et il inscriptions inscrire inscrits je joint
    liste ma merci moi mon ne nom noms non nous ok oui par participants pas pour prenom prenoms que qui salut sera
    seront sont suis sur tel tous vient viendra voici voila vous
"""
_PROSE_WORDS = frozenset(_PROSE_WORDS_TEXT.split())
_NON_NAME_WORDS = _PROSE_WORDS - {"et", "a", "au", "sur", "pour"}  # never part of a name, even a firm's
_STREET_WORDS_TEXT = "allee avenue av bd boulevard centre college cours ecole espace impasse lycee place quai rue salle"
_STREET_WORDS = frozenset(_STREET_WORDS_TEXT.split())  # « rue Victor Hugo »
_MAX_NAME_WORDS = 5
_MAX_LINE_LENGTH = 2_000  # the rest of a line is ignored


class _Mention(NamedTuple):
    """Hold a person or an address found in a sentence, with its offset in that sentence."""

    offset: int
    line: ParticipantLine


def parse_pasted_cells(text: str) -> ParsedTable | None:
    """Parse tab-separated text with participant headers into a table; None for any other text.

    Rows keep their line numbers in the text.
    """
    lines = [Row(number, tuple(map(str.strip, line.split("\t")))) for number, line in enumerate(text.split("\n"), 1)]
    filled_lines = [row for row in lines if any(row.cells)]
    if not filled_lines:
        return None
    headers, *rows = filled_lines
    if len(headers.cells) < 2 or not has_participant_headers(headers.cells):
        return None

    # Rows are padded or cut to the width of the headers.
    width = len(headers.cells)
    return ParsedTable(
        headers=headers.cells,
        has_header=True,
        encoding="",
        delimiter="\t",
        format="csv",
        sheet="",
        sheets=(),
        rows=[Row(line, (cells + ("",) * width)[:width]) for line, cells in rows],
        preamble_count=0,
        warnings=(),
    )


def parse_participant_text(text: str, directory: DirectoryIndex) -> list[ParticipantLine]:
    """Extract the people named in a text, each with their character range; other text is ignored."""
    lines: list[ParticipantLine] = []
    is_signature = False
    has_signed = False
    previous_end = 0
    for piece in _PIECE.finditer(text):
        # A signature starts at a closing formula, and ends at the first blank line once something has followed it.
        if has_signed and text.count("\n", previous_end, piece.start()) > 1:
            is_signature = has_signed = False
        previous_end = piece.end()

        typed = piece.group()[:_MAX_LINE_LENGTH].rstrip()
        prefix = _LINE_PREFIX.match(typed)
        prefix_length = prefix.end() if prefix else 0
        typed = typed[prefix_length:]
        start = piece.start() + prefix_length
        if not typed or _HEADER.match(normalize(typed)):
            continue

        people = _parse_list_entry(typed, start, directory, is_signature) or _parse_sentence(typed, start, directory)
        is_closing = bool(_CLOSING.match(normalize(typed)))
        has_signed = is_signature or (is_closing and bool(people))
        is_signature = is_signature or is_closing
        for person in people:
            _add_line(lines, _mark_if_declined(person, typed, start), is_signature=is_signature)

    return assign_content_ids(lines)


def _add_line(lines: list[ParticipantLine], line: ParticipantLine, *, is_signature: bool) -> None:
    """Add a line to ``lines``, unless it is a total.

    A lone address completes the previous person if it contains her name. Otherwise it is dropped in a signature.
    """
    if is_summary_label(line.name) and not line.email:
        return

    if line.name or not lines:
        lines.append(line)
    elif not lines[-1].email and email_contains_name(line.email, lines[-1].last_name):
        lines[-1] = replace(lines[-1], email=line.email)
    elif not is_signature:
        lines.append(line)


def _mark_if_declined(line: ParticipantLine, typed: str, start: int) -> ParticipantLine:
    """Mark a participant as declining if their sentence states it. ``start`` is the offset of ``typed`` in the text."""
    if line.span is None:
        return line

    begins, ends = (offset - start for offset in line.span)
    if begins == 0 and ends == len(typed):
        ends = 0  # the span is the whole line, all of which is then read as the words after the name
    return replace(line, order=TicketOrderState.DECLINED) if is_declining(typed, begins, ends) else line


def is_declining(line: str, start: int, end: int) -> bool:
    """Return whether the person named at ``line[start:end]`` will not attend.

    Looks at the words of the sentence after the name (« … ne viendra pas ») and before it (« désinscrire … »).
    """
    before = normalize(_CLAUSE_END.split(line[:start])[-1])
    after = normalize(_CLAUSE_END.split(line[end:])[0])
    leading = list(_BEFORE_NAME.finditer(before))
    following = _AFTER_NAME.search(after)

    # A refusal after the name counts, unless it is beyond a comma and the words before the name say something.
    if following and following["no"] and (not leading or "," not in after[: following.start()]):
        return True
    return bool(leading and leading[-1]["no"])


def assign_content_ids(lines: Sequence[ParticipantLine]) -> list[ParticipantLine]:
    """Give the lines of a pasted text ids based on their content, so that decisions survive edits to the text.

    The lines lose their line number, even if they were read as a table.
    """
    seen: Counter[str] = Counter()
    identified = []
    for line in lines:
        content_key = f"{name_key(line.name)}|{name_key(line.organisation)}|{line.email.lower()}"
        seen[content_key] += 1
        identified.append(replace(line, id=f"{content_key}|{seen[content_key]}", number=0))
    return identified


def _split_organisation_and_remarks(
    rest: list[str], emails: list[str], directory: DirectoryIndex
) -> tuple[str, list[str]]:
    """Return the organisation and the remarks among the parts of a line that follow the names."""
    rest = [part for part in rest if directory.find_firm(part) or _NON_NAME_WORDS.isdisjoint(split_words(part))]
    remarks = [part for part in rest if _is_remark(part, emails, directory)]
    rest = [part for part in rest if part not in remarks]
    firms = [part for part in rest if directory.find_firm(part)] or rest
    return (firms[0] if firms else ""), remarks


def _parse_list_entry(typed: str, start: int, directory: DirectoryIndex, is_signature: bool) -> list[ParticipantLine]:
    """Parse the people on a list-style line; empty if the line has another form.

    Examples: « Paul Martin, Quai Libre », « Paul Martin <paul@…> », « Martin⇥Paul⇥Quai Libre ».
    """
    emails = _EMAIL.findall(typed)
    text = _EMAIL.sub("", typed).replace('"', "")
    text, companion_count = _extract_companions(text, directory)
    parts = [part.strip(" .") for part in _SEPARATOR.split(text) if any(map(str.isalpha, part))]
    if not parts or typed[-1] in ":!?" or len(emails) > 1 or _COLLEAGUE.search(normalize(parts[0])):
        return []

    first_part, *rest = _join_split_name(parts, directory)
    names = _AND.split(first_part)
    if not all(_is_person(name, directory) for name in names):
        names = [first_part]
    if not _is_name(names[0], directory, has_email=bool(emails), is_signature=is_signature):
        return []

    # In an enumeration of people, only a firm of the directory counts as something else.
    if other_names := [part for part in rest if _is_person(part, directory)]:
        names += other_names
        rest = [part for part in rest if part not in names and directory.find_firm(part)]
    organisation, remarks = _split_organisation_and_remarks(rest, emails, directory)

    people = []
    email = emails[0] if emails and len(names) == 1 else ""
    for name in names:
        offset = typed.find(name)
        if len(names) > 1 and offset >= 0:
            span = (start + offset, start + offset + len(name))
        else:
            span = (start, start + len(typed))
        line = _build_line(name, organisation, email, span)
        people.append(replace(line, note=join_details(line.note, *remarks)))

    for rank in range(1, companion_count + 1):
        placeholder_name = format_companion_name(people[0].name, rank)
        people.append(ParticipantLine(id="", name=placeholder_name, is_companion=True))
    return people


def _extract_companions(text: str, directory: DirectoryIndex) -> tuple[str, int]:
    """Return a line without its mention of unnamed companions, and their number. « M. et Mme X » has one."""
    text = _COUPLE.sub(r"\g<title> \g<name> + 1", text)
    mention = _COMPANIONS.search(text)
    if mention is None:
        return text, 0

    # « + Paul Martin » names a further participant.
    if _is_person(mention["text"].strip(" )"), directory):
        return _COMPANIONS.sub("", text.replace("+", ",", 1)), 0
    return _COMPANIONS.sub("", text), int(mention["count"] or 1)


def _join_split_name(parts: list[str], directory: DirectoryIndex) -> list[str]:
    """Return the parts of a line with the first two joined, first name first, if they form one name."""
    if len(parts) < 2 or not _are_one_name(parts[0], parts[1], directory):
        return parts

    first, second, *rest = parts
    is_reversed = is_first_name(second) and not is_first_name(first)
    name = f"{second} {first}" if is_reversed else f"{first} {second}"
    return [name, *rest]


def _is_remark(part: str, emails: Sequence[str], directory: DirectoryIndex) -> bool:
    """Return whether the text after a name is a remark rather than a firm.

    A remark is a request, or lower-case text when the e-mail address already identifies the firm.
    """
    is_firm_in_email = part.islower() and any(map(directory.find_firm_by_email, emails))
    return directory.find_firm(part) is None and (is_firm_in_email or bool(_REMARK.match(normalize(part))))


def _parse_sentence(typed: str, start: int, directory: DirectoryIndex) -> list[ParticipantLine]:
    """Extract known people, full names and addresses from a sentence, except the person greeted."""
    emails = list(_EMAIL.finditer(typed))
    # Addresses are masked, so that their parts are not read as words and the offsets stay the same.
    words = list(_WORD.finditer(_EMAIL.sub(lambda match: "\0" * len(match.group()), typed)))

    named: list[_Mention] = []
    index = 0
    while index < len(words):
        name = _read_name_at(words, index, typed, directory)
        word_count = len(name.split()) if name else 1
        if name and not _is_greeted_or_place(words, index, typed):
            begins = words[index].start()
            ends = begins + len(name)
            email = _take_email_after_name(emails, typed, ends)
            firm = _read_firm_after_name(typed[ends:], directory)
            named.append(_Mention(begins, _build_line(name, firm, email, (start + begins, start + ends))))
            if firm:  # its words are skipped too
                firm_end = typed.find(firm, ends) + len(firm)
                word_count = sum(begins <= word.start() < firm_end for word in words)
        index += word_count

    mentions = [_Mention(mention.offset, _link_colleagues(mention, named, typed)) for mention in named]
    for match in emails:
        span = (start + match.start(), start + match.end())
        mentions.append(_Mention(match.start(), _build_line("", "", match["address"], span)))
    return [mention.line for mention in sorted(mentions, key=lambda mention: mention.offset)]


def _read_name_at(words: Sequence[re.Match[str]], index: int, typed: str, directory: DirectoryIndex) -> str:
    """Return the longest known name that starts at a word, else the longest capitalised one, else an empty string."""
    texts = []
    for count in (4, 3, 2):
        if index + count <= len(words):
            text = typed[words[index].start() : words[index + count - 1].end()]
            if len(text.split()) == count and not _SEPARATOR.search(text):
                texts.append(text)

    for text in texts:
        if directory.find_by_name(text):
            return text
    return next((text for text in texts if _is_capitalized_name(text)), "")


def _is_greeted_or_place(words: Sequence[re.Match[str]], index: int, typed: str) -> bool:
    """Return whether the name that starts at a word follows « Bonjour », or a word such as « rue »."""
    if index == 1 and _GREETING.match(normalize(typed)) and "," not in typed[: words[index].start()]:
        return True
    return index > 0 and normalize(words[index - 1].group()) in _STREET_WORDS


def _take_email_after_name(emails: list[re.Match[str]], typed: str, name_end: int) -> str:
    """Remove from ``emails`` the address that follows a name, and return it; empty if there is none.

    Only an address in brackets is surely that of the name before it.
    """
    for match in emails:
        written = match.group()
        if written.startswith(("<", "(", "[")) and typed[name_end : match.end()].strip() == written:
            emails.remove(match)
            return match["address"]
    return ""


def _read_firm_after_name(text: str, directory: DirectoryIndex) -> str:
    """Return the firm that follows a name in a sentence, if the directory has it or one like it."""
    match = _FIRM_AFTER_NAME.match(text)
    if match is None:
        return ""

    words = (match["bracketed"] or match["plain"]).split()
    for count in range(min(len(words), _MAX_NAME_WORDS), 0, -1):
        exact = " ".join(words[:count])
        if directory.find_firm(exact):
            return exact if exact in text else ""

    partial = " ".join(takewhile(lambda word: word[0].isupper(), words))
    is_firm = partial and partial in text and not _is_capitalized_name(partial) and not directory.find_by_name(partial)
    return partial if is_firm and directory.find_similar_firms(partial) else ""


def _link_colleagues(mention: _Mention, named: Sequence[_Mention], typed: str) -> ParticipantLine:
    """Give a person the names of the others in their sentence, and their firm, if it calls them colleagues."""
    offset, line = mention
    begins = offset - len(_CLAUSE_END.split(typed[:offset])[-1])
    ends = offset + len(_CLAUSE_END.split(typed[offset:])[0])
    if not _COLLEAGUE.search(normalize(typed[begins:ends])):
        return line

    people = [other.line for other in named if begins <= other.offset < ends]
    firms = {person.organisation for person in people} - {""}
    organisation = line.organisation
    if not organisation and len(firms) == 1:
        organisation = firms.pop()
    return replace(line, organisation=organisation, colleagues=tuple(person.name for person in people))


def _build_line(name: str, organisation: str, email: str, span: tuple[int, int]) -> ParticipantLine:
    address, note = parse_email_or_note(email)
    name = clean_participant_name(name)
    if not name and not address:
        name = note  # an invalid address is all that identifies the person
    _first_names, _space, last_name = name.rpartition(" ")
    return ParticipantLine(
        id="",  # set by ``assign_content_ids``
        name=name,
        last_name=last_name,
        organisation=collapse_spaces(organisation),
        email=address,
        note=note,
        span=span,
    )


def _is_capitalized_name(text: str) -> bool:
    return (
        is_person_name(text) and text[0].isupper() and text.split()[-1][0].isupper() and is_first_name(text.split()[0])
    )


def _is_person(text: str, directory: DirectoryIndex) -> bool:
    name = clean_participant_name(text)
    is_plain = is_person_name(name) and _PROSE_WORDS.isdisjoint(split_words(name))
    return bool(directory.find_by_name(name)) or (is_plain and directory.find_firm(name) is None)


def _are_one_name(first: str, second: str, directory: DirectoryIndex) -> bool:
    """Return whether two parts form one person's name, as in « Toumi, Yasmine » or two cells."""
    if directory.find_by_name(f"{first} {second}"):
        return True

    is_first_one_word = (
        " " not in clean_participant_name(first)
        and not is_civility(first)
        and _PROSE_WORDS.isdisjoint(split_words(first))
    )
    has_first_name = is_first_name(second) or is_first_name(first)
    return is_first_one_word and " " not in second and has_first_name and directory.find_firm(second) is None


def _is_name(text: str, directory: DirectoryIndex, *, has_email: bool, is_signature: bool) -> bool:
    """Return whether the first part of a line is only a name.

    The test is stricter in a signature, which also holds job titles, firms and streets.
    """
    name = clean_participant_name(text)
    parts = name.split()
    if directory.find_by_name(name):
        return True
    if directory.find_firm(name):
        return not is_signature

    is_prose = (
        not _PROSE_WORDS.isdisjoint(split_words(name))
        or _CLOSING.match(normalize(name))
        or _GREETING.match(normalize(name))
    )
    if is_prose or len(parts) > _MAX_NAME_WORDS or any(sign.isdecimal() or sign in ":/|" for sign in name):
        return False

    if has_email or (len(parts) > 1 and any(map(is_first_name, parts)) and not is_organisation_name(name)):
        # A longer text that contains a known name is more than a name.
        word_pairs = (" ".join(parts[index : index + 2]) for index in range(len(parts)))
        return len(parts) <= 2 or not any(directory.find_by_name(pair) for pair in word_pairs)

    long_words = [word for word in text.split() if len(word) > 3]
    has_uniform_case = len({word[0].isupper() for word in long_words}) < 2  # « Directrice générale » is no name
    if is_signature or not has_uniform_case:
        return False
    return len(parts) > 1 or is_first_name(name) or is_civility(text.split()[0])
