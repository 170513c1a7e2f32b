"""Profile cell values: test one cell (``is_…``), or the filled cells of a column (``are_…``)."""

from __future__ import annotations

import re
from collections.abc import Sequence

from secretariat.core.identifier_validation import are_sirets
from secretariat.core.name_recognition import is_civility, is_first_name, is_organisation_name, is_person_name
from secretariat.core.postcode_lookup import find_communes, is_commune
from secretariat.core.text_normalization import NO_WORDS, YES_WORDS, normalize
from secretariat.importing.fields import CellTest

SAMPLE_ROW_COUNT = 200
"""Number of rows examined."""

_DITTO_WORDS = ("idem", "idem.", "id.", "même adresse")
DITTO_MARKS = frozenset(
    (
        *(write(word) for word in _DITTO_WORDS for write in (str, str.upper, str.capitalize)),
        *("id", '"', '""', "''", "〃", "”", "“", "″", "»", "«"),
    )
)
"""Cells that repeat the cell above."""


def build_cell_test(pattern: str) -> CellTest:
    """Return the test of whether a whole cell matches a regular expression, in any case."""
    return re.compile(pattern, re.DOTALL | re.IGNORECASE).fullmatch


is_email = build_cell_test(r".*[^@\s]@[^@\s]+\.\w+.*")
is_phone = build_cell_test(r"(?:\+|00?[1-9]|\()[\d .\-()/\u00a0]{7,18}.*|(?:33)?[1-9]\d{8}")  # a 0 or + may be lost
is_full_phone = build_cell_test(r"(?:\+|00)[1-9](?:[ .\-()\u00a0]*\d){8,13}|0[1-9](?:[ .\-/\u00a0]?\d\d){4}")
is_mobile = build_cell_test(r"(?:(?:\+|00)33\W*0?\W*|0)?[67](?:\W?\d){8}")
is_date = build_cell_test(
    r"(?:[^\W\d]+\.?,? )?(?:\d{1,2}[/.-]\d{1,2}[/.-]\d{2,4}|\d{4}[/-]\d\d?[/-]\d\d?|\d{1,2}(?:er)? [^\W\d]+\.? \d{4})"
    r"(?:[ T,].*)?"
)
has_year = build_cell_test(r".*(?:(?:19|20)\d\d|\d{1,2}[/.-]\d{1,2}[/.-]\d\d).*")
is_amount = build_cell_test(r"[-+−(]?\s?[€$]?\s?\d+(?:[\s.,']\d{3})*(?:[.,]\d+)?\s?(?:€|\$|eur|euros?|xpf|f|chf)?[-)]?")
is_count = build_cell_test(r"\d[\d\s]{0,8}(?:[.,]0+)?(?:\s*[a-zé]{3,}\.?)?")
is_staff_count = build_cell_test(r"\d[\d ]*(?:sal|salari[eé]e?s?|etp|employ[eé]e?s?|emplois?|collaborateurs?)\.?")
is_yes_no = build_cell_test("|".join((*YES_WORDS, *NO_WORDS, "on", "off")))
is_website = build_cell_test(r"\S+\.\w{2,}(?:[/?#]\S*)?")
is_iban = build_cell_test(r"[A-Z]{2}\d\d(?: ?\d){4}[\dA-Z ]{7,32}")
is_vat_number = build_cell_test(r"FR ?[\dA-Z]{2}(?: ?\d){9}")
is_ape_code = build_cell_test(r"\d\d\.?\d\d\s?[A-Z].*")
has_siret_length = build_cell_test(r"(?:\d\s?){13,14}")
has_siren_length = build_cell_test(r"(?:\d\s?){8,9}")
has_ridet_form = build_cell_test(r"\d[\d\s.]{5,14}")
has_postcode_form = build_cell_test(r"\d{4,5}|[A-Z]{1,2}-?\d[\w -]{2,6}")
is_street = build_cell_test(
    r".{0,40}(?:\b(?:rue|av|avenue|bd|boulevard|place|chemin|route|rte|impasse|all[ée]e|quai|lieu|cours|square|faubourg"
    r"|za|zi|zac|street|st|road|rd|lane|ave|blvd|drive|way)\b|stra(?:ss|ß)e|weg\b).{0,60}"
)
is_house_number = build_cell_test(r"\d{1,4} ?(?:bis|ter|[a-z])?")
is_building = build_cell_test(
    r".{0,12}\b(?:app?t|appartement|b[âa]t|b[âa]timent|r[ée]s|r[ée]sidence|[ée]tage|escalier|immeuble|unit|suite|floor)"
    r"\b.{0,40}"
)
_is_code = build_cell_test(r"[\w ./-]{1,20}")
is_post_box = build_cell_test(r"(?:bp|cs|tsa|case postale|lieu.dit)\b.{0,40}")
has_postcode_and_town = build_cell_test(r"(?:.*\D)?\d{5} \D+")

_PAYMENT_OR_FIGURE = re.compile(r"\d|pay|r[eé]gl|[àa] jour|ok|ch[eè]?q|vir|esp|impay|en attente")


def is_text(cell: str) -> bool:
    """Return whether a cell has letters, and is neither an e-mail address nor a yes or no."""
    return any(map(str.isalpha, cell)) and not is_email(cell) and not is_yes_no(cell)


def is_postcode(cell: str) -> bool:
    """Return whether a French commune has this postcode, restoring a leading zero lost by a spreadsheet."""
    return len(cell) > 3 and bool(find_communes(cell.zfill(5)))


def is_town(cell: str) -> bool:
    """Return whether a cell is a French town, alone or after its postcode: « Niort », « 79000 Niort »."""
    return is_postcode(cell[:5]) if has_postcode_and_town(cell) else is_commune(cell)


def is_siret(cell: str) -> bool:
    """Return whether a cell is a SIRET with a valid check digit."""
    return bool(has_siret_length(cell)) and are_sirets(["".join(cell.split()).zfill(14)])


def is_written_civility(cell: str) -> bool:
    """Return whether a cell is a civility other than « M » alone, which may be a sex."""
    return len(cell) > 1 and is_civility(cell)


def is_first_name_cell(cell: str) -> bool:
    """Return whether a cell holds only common first names: « Anne Marie » but not « Camille Morel »."""
    return all(map(is_first_name, cell.split()))


def is_person_name_cell(cell: str) -> bool:
    """Return whether a cell holds a person's whole name: « Mme Aubert », « Caron Paul », « KERVELLA Maïwenn »."""
    words = cell.replace(",", " ").split()
    if not 1 < len(words) < 5 or is_organisation_name(cell) or normalize(words[0]) == "chez":
        return False
    is_listed = len(words[0]) > 4 and words[0].isupper() and words[-1].istitle()
    return is_listed or is_civility(words[0]) or is_first_name_cell(words[0]) or is_first_name_cell(words[-1])


def is_paid_word(cell: str) -> bool:
    """Return whether a cell says « Payé » or « Non payé », perhaps with a date or a means."""
    return bool(re.match(r"(?:non |im)?(?:payee?s?|reglee?s?|paid)\b", normalize(cell)))


def compute_share(test: CellTest, cells: Sequence[str]) -> float:
    """Return the share of the cells that pass a test, from 0 to 1; 0 if there are none."""
    return sum(1 for cell in cells if test(cell)) / len(cells) if cells else 0


def are_mostly(test: CellTest, cells: Sequence[str]) -> bool:
    """Return whether more than half of the cells pass a test."""
    return compute_share(test, cells) > 1 / 2


def are_distinct(cells: Sequence[str]) -> bool:
    """Return whether more than two thirds of the cells are distinct, as with names and unlike categories."""
    return len(set(cells)) * 3 > len(cells) * 2


def are_constant(cells: Sequence[str], minimum: int = 3) -> bool:
    """Return whether at least ``minimum`` cells all hold the same value."""
    return len(cells) >= minimum and len(set(cells)) == 1


def are_identifiers(cells: Sequence[str]) -> bool:
    """Return whether cells are distinct short codes, and not line numbers, which change when a list is sorted."""
    are_short = all(re.fullmatch(r"[A-Za-z]{0,4}[-/ ]?\d{1,6}(?:[-/]\d{1,4})?", cell) for cell in cells)
    are_line_numbers = all(cell.lstrip("0") == str(line) for line, cell in enumerate(cells, start=1))
    are_mostly_distinct = len(set(cells)) * 5 >= len(cells) * 4  # four in five
    return are_short and not are_line_numbers and are_mostly_distinct


def are_member_numbers(cells: Sequence[str]) -> bool:
    """Return whether cells are short codes that mostly differ; repeated numbers are a club's, not its members'."""
    return are_mostly(_is_code, cells) and are_distinct(cells)


def are_codes(cells: Sequence[str]) -> bool:
    """Return whether cells are short codes, other than numbers with repeats such as shirt numbers."""
    are_repeated = len(set(cells)) < len(cells) and all(map(str.isdecimal, cells))
    return are_mostly(_is_code, cells) and not are_repeated and not are_mostly(is_full_phone, cells)


def is_answer(cell: str) -> bool:
    """Return whether a cell is a yes or no, a date, or a few words with at most a year."""
    return bool(is_yes_no(cell) or is_date(cell) or re.fullmatch(r"[^\d@]{0,30}(?:\d{4})?", cell))


def are_repeated_labels(cells: Sequence[str]) -> bool:
    """Return whether cells repeat a few texts, as categories do and names do not."""
    return are_mostly(is_label, cells) and len(set(cells)) * 2 <= len(cells)


def are_remarks(cells: Sequence[str]) -> bool:
    """Return whether most cells have words other than a yes or no, possibly with addresses and numbers."""
    return are_mostly(lambda cell: any(map(str.isalpha, cell)) and not is_yes_no(cell), cells)


def are_texts(cells: Sequence[str]) -> bool:
    """Return whether most cells are texts other than civilities and single letters."""
    return are_mostly(lambda cell: len(cell) > 1 and is_text(cell) and not is_civility(cell), cells)


def are_people(cells: Sequence[str], are_expected: bool = False) -> bool:
    """Return whether cells hold persons' whole names, with a few organisations at most.

    At most a third may be organisations. Three quarters of the others must look like persons' names, or half of them
    if people ``are_expected``, for example beside birth dates.
    """
    names = [cell for cell in cells if not is_organisation_name(cell)]
    count = sum(map(is_person_name_cell, names))
    if len(names) * 3 < len(cells) * 2 or not count:
        return False

    if are_expected:
        return count * 2 >= len(names)
    return count * 4 >= max(len(names), 2) * 3


def are_name_halves(family_names: Sequence[str], first_names: Sequence[str]) -> bool:
    """Return whether two columns of short words look like family names and first names."""
    return (
        len(family_names) == len(first_names)
        and all(" " not in cell and cell[0].isupper() for cell in first_names)
        and all(len(cell.split()) <= 2 and not any(map(str.isdigit, cell)) for cell in family_names)
    )


def are_mixed_names(cells: Sequence[str]) -> bool:
    """Return whether a column of organisations also has several persons, in at least a fifth of its cells."""
    count = sum(map(is_person_name, cells))
    return count > 1 and count * 5 >= len(cells)


def is_label(cell: str) -> bool:
    """Return whether a cell is a text that neither starts with a figure nor tells of a payment."""
    return is_text(cell) and not _PAYMENT_OR_FIGURE.match(cell.lower())


def choose_phone_key(number: str, label: str = "") -> str:
    """Return ``mobile``, ``phone`` or ``fax``. The label decides; without one, 06 and 07 are mobiles."""
    label = normalize(label)
    if re.search("fax|telecop|pager", label):
        return "fax"
    if re.search("mobil|portable|cell|gsm", label):
        return "mobile"
    is_landline = re.search("work|home|travail|bureau|domicile|fixe", label)
    return "mobile" if is_mobile(number) and not is_landline else "phone"
