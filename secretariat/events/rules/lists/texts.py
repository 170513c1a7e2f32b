"""The people of a pasted text: a list, those a message goes to, cells of a spreadsheet, or a whole message."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace

from secretariat.base.text import bare, fold, squeeze, words
from secretariat.events.rules.lists.columns import NAMING, held_by_headers
from secretariat.events.rules.lists.declining import declines
from secretariat.events.rules.lists.known import Directory
from secretariat.events.rules.lists.lines import ListLine, Order, companion_name, is_sum, sorted_email, tidy_name
from secretariat.interchange.shapes import Row, Table
from secretariat.members.rules.names import bears_name, is_civility, is_first_name, is_of_firm, is_of_person

_EMAIL = re.compile(r"[<(\[]?(?:mailto:)?([^\s<>()\[\],;:\"]{1,64}@[^\s<>()\[\],;]*[^\s<>()\[\],;.])[>)\]]?")
_PIECE = re.compile(r"[^\n\r]*?>(?=[ \t]*[,;][^>\n]+<)|[^\n\r]+")  # a line, or one of those whom it addresses
_BEFORE = re.compile(r"[\s>,;•·*+–-]*(?:\d{1,3}[.)]\s+)?(?:(?:de|from)\s*:\s*)?", re.IGNORECASE)
_HEADER = re.compile(r"(?:a|to|cc|cci|objet|subject|date|envoye|sent) ?:")
_PARTS = re.compile(r"\s*(?:[,;\t()]| [–—/-] )\s*")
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
_SPOKEN_TEXT = """
    a au aussi avec bien bonjour bonne bonsoir cdlt ce cordialement est et il inscriptions inscrire inscrits je joint
    liste ma merci moi mon ne nom noms non nous ok oui par participants pas pour prenom prenoms que qui salut sera
    seront sont suis sur tel tous vient viendra voici voila vous
"""
_SPOKEN = frozenset(_SPOKEN_TEXT.split())
_IN_NO_NAME = _SPOKEN - {"et", "a", "au", "sur", "pour"}  # not even a firm's
_NAMED_AFTER_TEXT = "allee avenue av bd boulevard centre college cours ecole espace impasse lycee place quai rue salle"
_NAMED_AFTER = frozenset(_NAMED_AFTER_TEXT.split())  # « rue Victor Hugo »
_MOST_WORDS = 5
_LONGEST = 2_000  # letters of one line that are looked at


def table_of(text: str) -> Table | None:
    """Cells that were copied with their headers; None for any other text. Rows bear their lines in the text."""
    lines = [Row(at, tuple(map(str.strip, line.split("\t")))) for at, line in enumerate(text.split("\n"), 1)]
    headers, *rows = [each for each in lines if any(each.cells)] or [Row(0, ())]
    if len(headers.cells) < 2 or NAMING.isdisjoint(held_by_headers(headers.cells)):
        return None
    width = len(headers.cells)
    return Table(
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


def lines_of_text(text: str, directory: Directory) -> list[ListLine]:
    """Whom a text names, each with the letters that do; what names nobody is left."""
    found: list[ListLine] = []
    is_signature, has_signed, ended = False, False, 0
    for piece in _PIECE.finditer(text):
        if has_signed and text.count("\n", ended, piece.start()) > 1:
            is_signature = has_signed = False
        ended, typed = piece.end(), piece[0][:_LONGEST].rstrip()
        begins = _BEFORE.match(typed).end()  # type: ignore[union-attr]
        typed, start = typed[begins:], piece.start() + begins
        if not typed or _HEADER.match(fold(typed)):
            continue
        people = _listed(typed, start, directory, is_signature) or list(_spoken(typed, start, directory))
        has_signed = is_signature or (bool(people) and bool(_CLOSING.match(fold(typed))))
        is_signature = is_signature or bool(_CLOSING.match(fold(typed)))
        for line in (_heeded(each, typed, start) for each in people):
            if is_sum(line.name) and not line.email:
                continue
            if not line.name and found and not found[-1].email and bears_name(line.email, found[-1].last_name):
                found[-1] = replace(found[-1], email=line.email)
            elif line.name or not (is_signature and found):
                found.append(line)
    return with_ids(found)


def _heeded(line: ListLine, typed: str, start: int) -> ListLine:
    """With what its sentence says of it; a line that names one person is his whole."""
    if line.span is None:
        return line
    begins, ends = (each - start for each in line.span)
    is_declined = declines(typed, begins, begins if (begins, ends) == (0, len(typed)) else ends)
    return replace(line, order=Order.DECLINED) if is_declined else line


def with_ids(lines: Sequence[ListLine]) -> list[ListLine]:
    """Lines known by what they say: what was decided of one holds while the text around it is edited."""
    seen: Counter[str] = Counter()
    found = []
    for line in lines:
        said = f"{bare(line.name)}|{bare(line.organisation)}|{line.email.lower()}"
        seen[said] += 1
        found.append(replace(line, id=f"{said}|{seen[said]}", number=0))
    return found


def _listed(typed: str, start: int, directory: Directory, is_signature: bool) -> list[ListLine]:
    """Whom a line names: « Paul Martin, Quai Libre », « Paul Martin <paul@…> », « Martin⇥Paul⇥Quai Libre »."""
    emails, said = _EMAIL.findall(typed), _EMAIL.sub("", typed).replace('"', "")
    said = _COUPLE.sub(r"\1 \2 + 1", said)
    more = _COMPANIONS.search(said)
    if more and _is_person(more[2].strip(" )"), directory):
        said, more = said.replace("+", ",", 1), None
    parts = [part.strip(" .") for part in _PARTS.split(_COMPANIONS.sub("", said)) if any(map(str.isalpha, part))]
    if not parts or typed[-1] in ":!?" or len(emails) > 1:
        return []
    if len(parts) > 1 and _are_one_name(parts[0], parts[1], directory):
        first, second, *parts = parts
        is_turned = is_first_name(second) and not is_first_name(first)
        parts.insert(0, f"{second} {first}" if is_turned else f"{first} {second}")
    both = _AND.split(parts[0])
    names, rest = both if all(_is_person(each, directory) for each in both) else parts[:1], parts[1:]
    if not _is_name(names[0], directory, is_vouched=bool(emails), is_signature=is_signature):
        return []
    if any(_is_person(each, directory) for each in rest):
        names += [each for each in rest if _is_person(each, directory)]
        rest = [each for each in rest if each not in names and directory.firm(each)]
    rest = [each for each in rest if directory.firm(each) or _IN_NO_NAME.isdisjoint(words(each))]
    remarks = [each for each in rest if _is_remark(each, emails, directory)]
    rest = [each for each in rest if each not in remarks]
    organisation = next((each for each in rest if directory.firm(each)), rest[0] if rest else "")
    people = []
    for name in names:
        at = typed.find(name)
        span = (at, at + len(name)) if len(names) > 1 and at >= 0 else (0, len(typed))
        email = emails[0] if emails and len(names) == 1 else ""
        line = _line(name, organisation, email, (start + span[0], start + span[1]))
        people.append(replace(line, note=" · ".join(filter(None, (line.note, *remarks)))))
    for rank in range(1, int(more[1] or 1) + 1 if more else 0):
        called = companion_name(people[0].name, rank)
        people.append(ListLine(id="", name=called, is_companion=True))
    return people


def _is_remark(part: str, emails: Sequence[str], directory: Directory) -> bool:
    """What stands behind a name and is no firm: a wish, or small letters beside an address that tells the firm."""
    is_told = part.islower() and any(map(directory.firm_at, emails))
    return directory.firm(part) is None and (is_told or bool(_REMARK.match(fold(part))))


def _spoken(typed: str, start: int, directory: Directory) -> Iterator[ListLine]:
    """Whom a sentence names: known people, first names with a family name, and addresses; not who is greeted."""
    emails = list(_EMAIL.finditer(typed))
    said = list(_WORD.finditer(_EMAIL.sub(lambda found: "\0" * len(found[0]), typed)))
    found: list[tuple[int, ListLine]] = []
    at = 0
    while at < len(said):
        runs = [said[at : at + count] for count in (4, 3, 2) if at + count <= len(said)]
        texts = [(len(run), typed[run[0].start() : run[-1].end()]) for run in runs]
        texts = [(count, text) for count, text in texts if len(text.split()) == count and not _PARTS.search(text)]
        known = next((each for each in texts if directory.named(each[1])), None)
        count, name = known or next((each for each in texts if _is_written_name(each[1])), (1, ""))
        is_greeted = at == 1 and _GREETING.match(fold(typed)) and "," not in typed[: said[at].start()]
        if name and not is_greeted and not (at and fold(said[at - 1][0]) in _NAMED_AFTER):
            begins, ends = said[at].start(), said[at].start() + len(name)
            # Only an address in brackets is surely that of the name before it.
            own = [each for each in emails if each[0][0] in "<([" and typed[ends : each.end()].strip() == each[0]]
            emails = [each for each in emails if each not in own]
            found.append((begins, _line(name, "", own[0][1] if own else "", (start + begins, start + ends))))
        at += count
    found += ((each.start(), _line("", "", each[1], (start + each.start(), start + each.end()))) for each in emails)
    return (line for _at, line in sorted(found, key=lambda each: each[0]))


def _line(name: str, organisation: str, email: str, span: tuple[int, int]) -> ListLine:
    address, note = sorted_email(email)
    name = tidy_name(name) or ("" if address else note)
    last_name = name.rpartition(" ")[2]
    return ListLine(
        id="", name=name, last_name=last_name, organisation=squeeze(organisation), email=address, note=note, span=span
    )


def _is_written_name(text: str) -> bool:
    return is_of_person(text) and text[0].isupper() and text.split()[-1][0].isupper() and is_first_name(text.split()[0])


def _is_person(text: str, directory: Directory) -> bool:
    name = tidy_name(text)
    is_plain = is_of_person(name) and _SPOKEN.isdisjoint(words(name))
    return bool(directory.named(name)) or (is_plain and directory.firm(name) is None)


def _are_one_name(first: str, second: str, directory: Directory) -> bool:
    """« Toumi, Yasmine », or two cells."""
    if directory.named(f"{first} {second}"):
        return True
    are_short = " " not in tidy_name(first) and not is_civility(first) and _SPOKEN.isdisjoint(words(first))
    is_half = is_first_name(second) or is_first_name(first)
    return are_short and " " not in second and is_half and directory.firm(second) is None


def _is_name(text: str, directory: Directory, *, is_vouched: bool, is_signature: bool) -> bool:
    """Whether a line begins with a name and nothing else. Below a signature stand functions, firms and streets."""
    name = tidy_name(text)
    parts = name.split()
    if directory.named(name):
        return True
    if directory.firm(name):
        return not is_signature
    is_spoken = not _SPOKEN.isdisjoint(words(name)) or _CLOSING.match(fold(name)) or _GREETING.match(fold(name))
    if is_spoken or len(parts) > _MOST_WORDS or any(sign.isdecimal() or sign in ":/|" for sign in name):
        return False
    if is_vouched or (len(parts) > 1 and any(map(is_first_name, parts)) and not is_of_firm(name)):
        return not (len(parts) > 2 and any(directory.named(" ".join(parts[at : at + 2])) for at in range(len(parts))))
    long = [word for word in text.split() if len(word) > 3]
    is_even = len({word[0].isupper() for word in long}) < 2  # « Directrice générale » is no name
    return not is_signature and is_even and (len(parts) > 1 or is_first_name(name) or is_civility(text.split()[0]))
