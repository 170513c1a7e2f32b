"""Find the role of a column that tells of payments without holding sums: who paid, when, how and for what."""

import re
from collections.abc import Sequence

from secretariat.features.member_import.amount_cells import is_blank, is_tick, split_priced_name
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.money_titles import (
    TitleHint,
    find_title_hint,
    has_other_subject,
    is_dues_title,
    is_payment_status_column,
    mentions_dues,
)
from secretariat.formats.header_detection import split_header_words
from secretariat.importing.cells import are_mostly, is_paid_word

MEANS_CELL = re.compile(r"(?i).*\b(?:ch[eè]?q|ch\b|esp|vir|vrt|cb\b|carte b|liquide|hello|paypal|pr[eé]l[eè]v|prlv)")
DATE_CELL = re.compile(
    r"\d\d?[/.-]\d\d?\b.*|\d{4}-\d\d-\d\d.*|4\d{4}|(?:\d\d?(?:er)?[ -])?[^\W\d]{3,}\.?[ -]\d{2,4}|\d\d?[ -]\D{3,}"
)
_YEAR_CELL = re.compile(r"(?:19|20)\d\d(?: ?[-/–] ?(?:20)?\d\d)?|2\d ?[-/–] ?[23]\d")
_CHEQUE_NUMBER_CELL = re.compile(r"\d{6,8}")
_CHEQUE_TITLE = re.compile(r"\bch(?:e?q\w*)?\d?\b")
_DETAIL_TITLE = re.compile(
    r"(?:(?:dates?|le|modes?|moyens?|type|par|de?|du|n|\d\w*|ch\w?q\w*|vir\w*|acompte|solde)\b ?)+"
)
_DATE_TITLE = re.compile(r"^dates?\b|\ble$")
_PAYER_TITLE = re.compile(r"(?:(?:pre)?nom (?:du |de l )?)?(?:payeur|emetteur|titulaire).*|(?:paye|regle|verse)e? par")
_REFERENCE_TITLE = re.compile(
    r"ref(?:erence)?\b.*|(?:(?:n|no|numero|id) (?:de |du )?)(?:virement|transaction|operation)"
)
_SUBJECT_TITLES = ("objet", "libelle", "motif", "designation")
_SEASON_TITLES = ("annee", "exercice", "saison")
_MAX_DUES_AGE = 3  # years


def find_payer_role(header: str, cells: Sequence[str]) -> ColumnRole | None:
    """Return the role of a column that tells two payments apart by who made them or by their reference."""
    title = " ".join(split_header_words(header))
    if _PAYER_TITLE.fullmatch(title) and not are_mostly(MEANS_CELL.match, cells):
        return ColumnRole.PAYER
    return ColumnRole.REFERENCE if _REFERENCE_TITLE.fullmatch(title) else None


def find_numbered_role(header: str, cells: Sequence[str], this_year: int) -> ColumnRole | None:
    """Return the role of a column whose numbers are no sums, but years, dates or cheque numbers. No cell is blank."""
    title = " ".join(split_header_words(header))
    hint = find_title_hint(header)
    if _DATE_TITLE.search(title) and not has_other_subject(title):
        is_of_payment = re.search(TitleHint.PAID.value, title) or _DETAIL_TITLE.fullmatch(title)
        return ColumnRole.PAYMENT_DATE if is_of_payment and any(map(DATE_CELL.fullmatch, cells)) else None

    names_cheque = _CHEQUE_TITLE.search(title) and not (has_other_subject(title) or title.startswith(("nb", "nombre")))
    if names_cheque and (hint is TitleHint.NOT_MONEY or are_mostly(_CHEQUE_NUMBER_CELL.fullmatch, cells)):
        return ColumnRole.CHEQUE_NUMBER

    if not are_mostly(_YEAR_CELL.fullmatch, cells):
        return None
    if title in _SEASON_TITLES:
        ages = {this_year - int(cell) for cell in cells if cell.isdecimal()}
        are_births = title == "annee" and len(ages) > 1 and min(ages) > 1 and max(ages) > _MAX_DUES_AGE
        return None if are_births else ColumnRole.SEASON
    return ColumnRole.PAID_MARK if is_dues_title(header) else None


def find_worded_role(header: str, cells: Sequence[str]) -> ColumnRole | None:
    """Return the role of a column of words, ticks or dates, given its cells that are not empty."""
    title = " ".join(split_header_words(header))
    hint = find_title_hint(header)
    filled = [cell for cell in cells if not is_blank(cell)]
    are_ticks = are_mostly(is_tick, filled)

    if find_payer_role(header, filled) is ColumnRole.PAYER and not are_ticks:
        return None  # names under « Payé par » do not say whether it is paid
    if is_payment_status_column(header, cells):
        return ColumnRole.PAID_MARK
    if title in _SUBJECT_TITLES:
        return ColumnRole.SUBJECT if any(map(mentions_dues, filled)) else None
    if hint is TitleHint.DISCOUNT:
        return ColumnRole.DEDUCTION if any("%" in cell for cell in filled) else None
    if hint is TitleHint.BALANCE and any(map(is_tick, filled)):
        return ColumnRole.PAID_MARK if header.casefold().startswith("soldé") else ColumnRole.BALANCE
    if are_ticks and (hint is TitleHint.VOUCHER or (hint is TitleHint.PART and split_priced_name(header)[1])):
        return ColumnRole.INSTALMENT  # « Pass'Sport », « Acompte (30 €) »
    if has_other_subject(title):
        return None

    names_means = hint is TitleHint.METHOD or (_DETAIL_TITLE.fullmatch(title) and are_mostly(MEANS_CELL.match, filled))
    if names_means or (hint is TitleHint.PART and are_ticks):
        return ColumnRole.PAYMENT_METHOD
    if hint is TitleHint.PAID:
        return ColumnRole.PAID_MARK if any(map(str.isalnum, "".join(cells))) or are_ticks else None
    return ColumnRole.PAID_MARK if is_dues_title(header) and are_mostly(_is_mark, cells) else None


def _is_mark(cell: str) -> bool:
    """Return whether a cell under « Cotisation » may say who paid, unlike the name of a rate."""
    is_dated = DATE_CELL.fullmatch(cell) and not cell[0].isalpha()
    return bool(is_tick(cell) or is_blank(cell) or is_paid_word(cell) or is_dated or MEANS_CELL.match(cell))
