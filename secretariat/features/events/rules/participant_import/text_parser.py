"""Parse participants from pasted text: a list, mail recipients, spreadsheet cells or a whole message."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import takewhile

from secretariat.core.locale_formatting import join_details
from secretariat.core.name_recognition import is_civility, is_first_name, is_organisation_name, is_person_name
from secretariat.core.text_normalization import collapse_spaces, name_key, normalize, split_words
from secretariat.features.events.rules.participant_import.columns import has_participant_headers
from secretariat.features.events.rules.participant_import.participant_line import (
    ParticipantLine,
    TicketOrderState,
    clean_participant_name,
    format_companion_name,
    is_summary_label,
    parse_email_or_note,
)
from secretariat.features.events.rules.participant_import.person_matching import DirectoryIndex
from secretariat.features.members.rules.name_parsing import email_contains_name
from secretariat.formats.table_types import ParsedTable, Row

_CLAUSE_END = re.compile(r"(?<!\bM)[.;!?](?:\s|$)|\bmais\b")
_NEGATION = r"n(?:e |['’])(?:{verbs})\w* (?:\w+ )?(?:pas|plus)"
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


def is_declining(line: str, start: int, end: int) -> bool:
    """Return whether the person named at ``line[start:end]`` will not attend.

    Looks at the words of the sentence after the name (« … ne viendra pas ») and before it (« désinscrire … »).
    """
    before = normalize(_CLAUSE_END.split(line[:start])[-1])
    after = normalize(_CLAUSE_END.split(line[end:])[0])
    leading = next(reversed([*_BEFORE_NAME.finditer(before)]), None)
    following = _AFTER_NAME.search(after)
    if leading and not (following and following["no"] and "," not in after[: following.start()]):
        return bool(leading["no"])
    return bool(following and following["no"])


_EMAIL = re.compile(r"[<(\[]?(?:mailto:)?([^\s<>()\[\],;:\"]{1,64}@[^\s<>()\[\],;]*[^\s<>()\[\],;.])[>)\]]?")
# a line, or one recipient in an address list
_PIECE = re.compile(r"[^\n\r]*?>(?=[ \t]*[,;][^>\n]+<)|[^\n\r]+")
_LINE_PREFIX = re.compile(r"[\s>,;•·*+–-]*(?:\d{1,3}[.)]\s+)?(?:(?:de|from)\s*:\s*)?", re.IGNORECASE)
_HEADER = re.compile(r"(?:a|to|cc|cci|objet|subject|date|envoye|sent) ?:")
_SEPARATOR = re.compile(r"\s*(?:[,;\t()]| [–—/-] )\s*")
_AND = re.compile(r" (?:et|&|and) ")
# « + 1 », « + conjointe », « (+2) »; never a telephone.
_COMPANIONS = re.compile(r"(?:[\s(]+\+(?!\s*\d\d)|\+(?=\s*\d\b))\s*(\d\b)?([^,;\t]*)")
_COUPLE = re.compile(r"^(M\.?|Mr|Monsieur|Mme|Madame) (?:et|&) (?:M\.?|Mr|Monsieur|Mme|Madame) ([^,;\t(+]+)")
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


def parse_pasted_cells(text: str) -> ParsedTable | None:
    """Parse tab-separated text with participant headers into a table; None for any other text.

    Rows keep their line numbers in the text.
    """
    lines = [Row(number, tuple(map(str.strip, line.split("\t")))) for number, line in enumerate(text.split("\n"), 1)]
    headers, *rows = [row for row in lines if any(row.cells)] or [Row(0, ())]
    if len(headers.cells) < 2 or not has_participant_headers(headers.cells):
        return None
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
        if has_signed and text.count("\n", previous_end, piece.start()) > 1:
            is_signature = has_signed = False
        previous_end = piece.end()
        typed = piece[0][:_MAX_LINE_LENGTH].rstrip()
        begins = _LINE_PREFIX.match(typed).end()  # type: ignore[union-attr]
        typed = typed[begins:]
        start = piece.start() + begins
        if not typed or _HEADER.match(normalize(typed)):
            continue
        people = _parse_list_entry(typed, start, directory, is_signature) or list(
            _parse_sentence(typed, start, directory)
        )
        has_signed = is_signature or (bool(people) and bool(_CLOSING.match(normalize(typed))))
        is_signature = is_signature or bool(_CLOSING.match(normalize(typed)))
        for line in (_mark_if_declined(person, typed, start) for person in people):
            if is_summary_label(line.name) and not line.email:
                continue
            if not line.name and lines and not lines[-1].email and email_contains_name(line.email, lines[-1].last_name):
                lines[-1] = replace(lines[-1], email=line.email)
            elif line.name or not (is_signature and lines):
                lines.append(line)
    return assign_content_ids(lines)


def _mark_if_declined(line: ParticipantLine, typed: str, start: int) -> ParticipantLine:
    """Mark a participant as declining if their sentence states it.

    If the participant's span is the whole line, the whole line is searched.
    """
    if line.span is None:
        return line
    begins, ends = (offset - start for offset in line.span)
    is_declined = is_declining(typed, begins, begins if (begins, ends) == (0, len(typed)) else ends)
    return replace(line, order=TicketOrderState.DECLINED) if is_declined else line


def assign_content_ids(lines: Sequence[ParticipantLine]) -> list[ParticipantLine]:
    """Give participant lines ids based on their content, so that decisions survive edits to the text."""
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
    organisation = next((part for part in rest if directory.find_firm(part)), rest[0] if rest else "")
    return organisation, remarks


def _parse_list_entry(typed: str, start: int, directory: DirectoryIndex, is_signature: bool) -> list[ParticipantLine]:
    """Parse the people on a list-style line; empty if the line has another form.

    Examples: « Paul Martin, Quai Libre », « Paul Martin <paul@…> », « Martin⇥Paul⇥Quai Libre ».
    """
    emails = _EMAIL.findall(typed)
    text = _EMAIL.sub("", typed).replace('"', "")
    text = _COUPLE.sub(r"\1 \2 + 1", text)
    companions = _COMPANIONS.search(text)
    if companions and _is_person(companions[2].strip(" )"), directory):
        text = text.replace("+", ",", 1)
        companions = None
    parts = [part.strip(" .") for part in _SEPARATOR.split(_COMPANIONS.sub("", text)) if any(map(str.isalpha, part))]
    if not parts or typed[-1] in ":!?" or len(emails) > 1 or _COLLEAGUE.search(normalize(parts[0])):
        return []
    if len(parts) > 1 and _are_one_name(parts[0], parts[1], directory):
        first, second, *parts = parts
        is_reversed = is_first_name(second) and not is_first_name(first)
        parts.insert(0, f"{second} {first}" if is_reversed else f"{first} {second}")
    both = _AND.split(parts[0])
    names = both if all(_is_person(part, directory) for part in both) else parts[:1]
    rest = parts[1:]
    if not _is_name(names[0], directory, has_email=bool(emails), is_signature=is_signature):
        return []
    if any(_is_person(part, directory) for part in rest):
        names += [part for part in rest if _is_person(part, directory)]
        rest = [part for part in rest if part not in names and directory.find_firm(part)]
    organisation, remarks = _split_organisation_and_remarks(rest, emails, directory)
    people = []
    for name in names:
        offset = typed.find(name)
        span = (offset, offset + len(name)) if len(names) > 1 and offset >= 0 else (0, len(typed))
        email = emails[0] if emails and len(names) == 1 else ""
        line = _build_line(name, organisation, email, (start + span[0], start + span[1]))
        people.append(replace(line, note=join_details(line.note, *remarks)))
    if not companions:
        return people
    for rank in range(1, int(companions[1] or 1) + 1):
        placeholder_name = format_companion_name(people[0].name, rank)
        people.append(ParticipantLine(id="", name=placeholder_name, is_companion=True))
    return people


def _is_remark(part: str, emails: Sequence[str], directory: DirectoryIndex) -> bool:
    """Return whether the text after a name is a remark rather than a firm.

    A remark is a request, or lower-case text when the e-mail address already identifies the firm.
    """
    is_firm_in_email = part.islower() and any(map(directory.find_firm_by_email, emails))
    return directory.find_firm(part) is None and (is_firm_in_email or bool(_REMARK.match(normalize(part))))


def _parse_sentence(typed: str, start: int, directory: DirectoryIndex) -> Iterator[ParticipantLine]:
    """Extract known people, full names and addresses from a sentence, except the person greeted."""
    emails = list(_EMAIL.finditer(typed))
    tokens = list(_WORD.finditer(_EMAIL.sub(lambda match: "\0" * len(match[0]), typed)))
    lines: list[tuple[int, ParticipantLine]] = []
    index = 0
    while index < len(tokens):
        runs = [tokens[index : index + count] for count in (4, 3, 2) if index + count <= len(tokens)]
        texts = [(len(run), typed[run[0].start() : run[-1].end()]) for run in runs]
        texts = [(count, text) for count, text in texts if len(text.split()) == count and not _SEPARATOR.search(text)]
        known_name = next((candidate for candidate in texts if directory.find_by_name(candidate[1])), None)
        count, name = known_name or next(
            (candidate for candidate in texts if _is_capitalized_name(candidate[1])), (1, "")
        )
        is_greeted = index == 1 and _GREETING.match(normalize(typed)) and "," not in typed[: tokens[index].start()]
        if name and not is_greeted and not (index and normalize(tokens[index - 1][0]) in _STREET_WORDS):
            begins = tokens[index].start()
            ends = tokens[index].start() + len(name)
            # Only an address in brackets is surely that of the name before it.
            own_emails = [
                match for match in emails if match[0][0] in "<([" and typed[ends : match.end()].strip() == match[0]
            ]
            emails = [match for match in emails if match not in own_emails]
            firm = _read_firm_after_name(typed[ends:], directory)
            email = own_emails[0][1] if own_emails else ""
            lines.append((begins, _build_line(name, firm, email, (start + begins, start + ends))))
            firm_end = typed.find(firm, ends) + len(firm)
            count = sum(begins <= token.start() < firm_end for token in tokens) if firm else count
        index += count
    lines = [(offset, _link_colleagues(line, offset, lines, typed)) for offset, line in lines]
    lines += (
        (match.start(), _build_line("", "", match[1], (start + match.start(), start + match.end()))) for match in emails
    )
    return (line for _offset, line in sorted(lines, key=lambda pair: pair[0]))


def _read_firm_after_name(text: str, directory: DirectoryIndex) -> str:
    """Return the firm that follows a name in a sentence, if the directory has it or one like it."""
    match = _FIRM_AFTER_NAME.match(text)
    words = (match["bracketed"] or match["plain"]).split() if match else []
    starts = [" ".join(words[:count]) for count in range(min(len(words), _MAX_NAME_WORDS), 0, -1)]
    if exact := next(filter(directory.find_firm, starts), None):
        return exact if exact in text else ""
    partial = " ".join(takewhile(lambda word: word[0].isupper(), words))
    is_firm = partial and partial in text and not _is_capitalized_name(partial) and not directory.find_by_name(partial)
    return partial if is_firm and directory.find_similar_firms(partial) else ""


def _link_colleagues(
    line: ParticipantLine, offset: int, named: Sequence[tuple[int, ParticipantLine]], typed: str
) -> ParticipantLine:
    """Give a person the names of the others in their sentence, and their firm, if it calls them colleagues."""
    begins = offset - len(_CLAUSE_END.split(typed[:offset])[-1])
    ends = offset + len(_CLAUSE_END.split(typed[offset:])[0])
    if not _COLLEAGUE.search(normalize(typed[begins:ends])):
        return line
    people = [person for position, person in named if begins <= position < ends]
    firms = {person.organisation for person in people} - {""}
    organisation = line.organisation or (firms.pop() if len(firms) == 1 else "")
    return replace(line, organisation=organisation, colleagues=tuple(person.name for person in people))


def _build_line(name: str, organisation: str, email: str, span: tuple[int, int]) -> ParticipantLine:
    address, note = parse_email_or_note(email)
    name = clean_participant_name(name) or ("" if address else note)
    last_name = name.rpartition(" ")[2]
    return ParticipantLine(
        id="",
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
    are_short = (
        " " not in clean_participant_name(first)
        and not is_civility(first)
        and _PROSE_WORDS.isdisjoint(split_words(first))
    )
    is_half = is_first_name(second) or is_first_name(first)
    return are_short and " " not in second and is_half and directory.find_firm(second) is None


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
        return not (
            len(parts) > 2
            and any(directory.find_by_name(" ".join(parts[index : index + 2])) for index in range(len(parts)))
        )
    long = [word for word in text.split() if len(word) > 3]
    has_uniform_case = len({word[0].isupper() for word in long}) < 2  # « Directrice générale » is no name
    return (
        not is_signature
        and has_uniform_case
        and (len(parts) > 1 or is_first_name(name) or is_civility(text.split()[0]))
    )
