"""Turn the matches of the import pipeline into the roles of a participant list's columns."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from itertools import islice
from typing import NamedTuple

from secretariat.core.i18n import _
from secretariat.core.name_recognition import is_first_name, is_person_name
from secretariat.core.text_normalization import split_words
from secretariat.features.events.rules.participant_import.count_values import split_companions
from secretariat.features.events.rules.participant_import.deciding_values import (
    Participation,
    are_known_statuses,
    read_participation,
)
from secretariat.features.events.rules.participant_import.fields import (
    COUNT_COLUMNS,
    PARTICIPANT_FIELDS,
    SITE_FIELD,
    STATUS_LIKE_FIELD,
    ParticipantColumn,
)
from secretariat.features.events.rules.participant_import.figure_titles import is_money_title
from secretariat.features.events.rules.participant_import.payment_values import is_payment_mark
from secretariat.formats.table_types import ParsedTable, Row
from secretariat.importing.cells import SAMPLE_ROW_COUNT, are_mostly, is_amount, is_date, is_text
from secretariat.importing.fields import ColumnMatch, Subject
from secretariat.importing.headers import get_vocabulary, normalize_header
from secretariat.importing.matcher import match_columns

IDENTIFYING_COLUMNS = frozenset(
    {ParticipantColumn.NAME, ParticipantColumn.LAST_NAME, ParticipantColumn.EMAIL, ParticipantColumn.PAYER_LAST_NAME}
)
"""A list needs one of these columns to identify its participants."""

_DECIDING_COLUMNS = frozenset({ParticipantColumn.ATTENDS, *COUNT_COLUMNS})
_TITLED_FIGURES = frozenset(map(ParticipantColumn, ("quantity", "companions", "paid", "amount", "discount", "fees")))
_PAYMENT_WORDS = frozenset({"paye", "payee", "regle", "reglee", "paid", "paiement", "payment", "encaisse"})
_EXPORT_TITLES = frozenset({"prixapayer", "modedinscription"})  # of this program's list of participants
_SITE_CHARGES = frozenset({"fees", "processing", "tax"})
_PAYMENT_DATE_TITLE = re.compile(
    r"date (?:d[eu] )?(?:paiement|reglement|versement|cheque)|(?:paye|regle|verse|encaisse)e?(?: e)? le"
    r"|date (?:d )?encaissement|payment date|date paid|paid on"
)
_NAMES_OF = r"(?:(?:noms?|prenoms?|et|des?|du|l|votre|vos|s) )*"
_COMPANIONS_TITLE = re.compile(
    rf"{_NAMES_OF}(?:accompagnante?s?(?: [es\d])*|accompagnee?s?(?: [es])*(?: de| par)?|vient avec)"
)
# These people may be named without coming, or without needing a place.
_POSSIBLE_COMPANIONS_TITLE = re.compile(rf"{_NAMES_OF}(?:conjointe?|invitee?s?|accompagnateurs?|avec)(?: [es\d])*")
_FIELDS = (*PARTICIPANT_FIELDS, SITE_FIELD, STATUS_LIKE_FIELD)


class ParticipantColumns(NamedTuple):
    """The role of each column, whether headers identify the people, and the positions of the columns to check.

    ``sure_figures`` are the positions of the columns that keep their role if they hold sums or counts.
    """

    roles: tuple[ParticipantColumn, ...]
    has_known_headers: bool
    doubtful: tuple[int, ...]
    sure_figures: frozenset[int]


def detect_participant_columns(table: ParsedTable) -> ParticipantColumns:
    """Find the role of each column. A column without a field is a question of the form."""
    headers = table.headers if table.has_header else [""] * len(table.headers)
    rows = [row.cells for row in islice(table.rows, SAMPLE_ROW_COUNT)]
    matches = _match(headers, rows)
    roles = list(map(_get_role, headers, matches))

    # Whoever holds a ticket comes, so in a list of orders a yes or no is about an option.
    if ParticipantColumn.ORDER in roles:
        attendance_roles = (ParticipantColumn.ATTENDS, ParticipantColumn.COMPANIONS)
        roles = [ParticipantColumn.QUESTION if role in attendance_roles else role for role in roles]

    doubtful = {index for index, role in enumerate(roles) if role in _DECIDING_COLUMNS and not matches[index].is_sure}
    if ParticipantColumn.ATTENDS in roles:
        answer_index = roles.index(ParticipantColumn.ATTENDS)
        if _is_answer_contradicted(table, matches, answer_index):
            doubtful.add(answer_index)

    _assign_payment_dates(roles, headers, rows)
    doubtful |= _assign_named_companions(roles, headers, rows)
    doubtful |= _assign_unread_statuses(roles, matches, rows)
    doubtful |= _assign_payment_marks(roles, headers, matches, rows)
    sure_figures = {index for index in range(len(roles)) if _is_sure_figure(index, roles, headers, matches)}
    if _EXPORT_TITLES.issubset(map(normalize_header, headers)):
        sure_figures |= _find_exported_columns(headers)
    return ParticipantColumns(
        tuple(roles), _identifies_people(matches), tuple(sorted(doubtful)), frozenset(sure_figures - doubtful)
    )


def _is_sure_figure(
    index: int, roles: Sequence[ParticipantColumn], headers: Sequence[str], matches: Sequence[ColumnMatch]
) -> bool:
    role = roles[index]
    if role is ParticipantColumn.NOTHING:  # only the detail of what a ticket site charges is left out unasked
        charges = _SITE_CHARGES.intersection(split_words(headers[index]))
        is_of_site = ParticipantColumn.ORDER in roles and matches[index].topic == SITE_FIELD.key
        is_fee = bool(charges - {"tax"})
        may_be_in_payment = is_fee and ParticipantColumn.PAID in roles and ParticipantColumn.FEES not in roles
        return is_of_site and bool(charges) and not may_be_in_payment
    if role is ParticipantColumn.OPTION_AMOUNT:  # in a hand-made list, « Montant repas » may be the whole price
        return ParticipantColumn.ORDER in roles
    return role in _TITLED_FIGURES


def _find_exported_columns(headers: Sequence[str]) -> set[int]:
    """Return the positions of the answers to questions in this program's export, without the columns added by hand."""
    titles = list(map(normalize_header, headers))
    first = titles.index("prixapayer")
    last = titles.index("notes") if "notes" in titles else titles.index("modedinscription")
    return {index for index in range(first, last) if not is_money_title(headers[index])}


def _assign_payment_dates(
    roles: list[ParticipantColumn], headers: Sequence[str], rows: Sequence[Sequence[str]]
) -> None:
    """Give their role to the columns of payment dates: by their title, or as dates under a title such as « Payé »."""
    for index, header in enumerate(headers):
        cells = [row[index] for row in rows if row[index]]
        has_dates = any(map(is_date, cells)) and not any(map(is_amount, cells))
        is_titled = _PAYMENT_DATE_TITLE.fullmatch(" ".join(split_words(header)))
        if is_titled or (roles[index] is ParticipantColumn.PAID and has_dates):
            roles[index] = ParticipantColumn.PAID_ON


def _assign_named_companions(
    roles: list[ParticipantColumn], headers: Sequence[str], rows: Sequence[Sequence[str]]
) -> set[int]:
    """Give their role to the columns that name companions, unless the list counts its places. Return the unsure."""
    if not {ParticipantColumn.ORDER, *COUNT_COLUMNS}.isdisjoint(roles):
        return set()

    free_roles = {ParticipantColumn.QUESTION, ParticipantColumn.NOTHING}
    if ParticipantColumn.FIRST_NAME in roles and ParticipantColumn.LAST_NAME in roles:
        free_roles.add(ParticipantColumn.NAME)  # « Invité » is then somebody else

    unsure = set()
    people = set()
    for index, header in enumerate(headers):
        title = " ".join(split_words(header))
        person = re.sub(f"^{_NAMES_OF}", "", title)  # a last name and a first name may have a column each
        cells = [row[index] for row in rows if row[index]]
        if roles[index] not in free_roles or person in people:
            continue
        if _POSSIBLE_COMPANIONS_TITLE.fullmatch(title) and any(map(split_companions, cells)):
            unsure.add(index)
        elif not (_COMPANIONS_TITLE.fullmatch(title) and any(map(is_text, cells))):
            continue
        roles[index] = ParticipantColumn.COMPANIONS
        people.add(person)
    return unsure


def _is_answer_contradicted(table: ParsedTable, matches: Sequence[ColumnMatch], answer_index: int) -> bool:
    """Return whether another column about attendance says yes on a row where the answer column does not."""
    rivals = [index for index, match in enumerate(matches) if match.topic == ParticipantColumn.ATTENDS]
    for row in table.rows:
        for index in rivals:
            if _is_yes(row.cells[index]) and not _is_yes(row.cells[answer_index]):
                return True
    return False


def _assign_payment_marks(
    roles: list[ParticipantColumn],
    headers: Sequence[str],
    matches: Sequence[ColumnMatch],
    rows: Sequence[Sequence[str]],
) -> set[int]:
    """Give the role of payment to a column of yes and no about paying, unless one has it. Return it if it is unsure."""
    marked = [
        index
        for index, header in enumerate(headers)
        if roles[index] is ParticipantColumn.PAID or not _PAYMENT_WORDS.isdisjoint(split_words(header))
        if roles[index] in (ParticipantColumn.PAID, ParticipantColumn.QUESTION, ParticipantColumn.NOTHING)
        if are_mostly(is_payment_mark, [row[index] for row in rows if row[index]])
    ]
    is_read = any(roles[index] is ParticipantColumn.PAID for index in marked)
    if not marked or is_read or ParticipantColumn.ORDER in roles:
        return set()

    roles[marked[0]] = ParticipantColumn.PAID
    return set() if matches[marked[0]].topic == ParticipantColumn.PAID else {marked[0]}


def _assign_unread_statuses(
    roles: list[ParticipantColumn], matches: Sequence[ColumnMatch], rows: Sequence[Sequence[str]]
) -> set[int]:
    """Return the positions of the other columns that say who comes, for the user to check.

    Such a column takes the role of status or of answer in ``roles``, if one is free.
    """
    unread = set()
    for index, match in enumerate(matches):
        is_free = roles[index] in (ParticipantColumn.QUESTION, ParticipantColumn.NOTHING)
        if not is_free or not are_known_statuses([row[index] for row in rows if row[index]]):
            continue
        if match.topic == ParticipantColumn.ATTENDS and ParticipantColumn.ATTENDS in roles:
            continue  # already compared with the answer

        unread.add(index)
        if {ParticipantColumn.ATTENDS, ParticipantColumn.STATUS}.isdisjoint(roles):
            roles[index] = ParticipantColumn.STATUS
        elif match.topic == ParticipantColumn.STATUS and ParticipantColumn.ATTENDS not in roles:
            roles[index] = ParticipantColumn.ATTENDS
    return unread


def _match(headers: Sequence[str], rows: Sequence[Sequence[str]] = ()) -> tuple[ColumnMatch, ...]:
    # Without its sign, Eventbrite's « Attendee # » would be a name.
    return match_columns([header.replace("#", " no") for header in headers], rows, _FIELDS)


def _get_role(header: str, match: ColumnMatch) -> ParticipantColumn:
    if match.key not in ("", SITE_FIELD.key):
        return ParticipantColumn(match.key)

    # The header names a field, but the column did not get it.
    is_repeated = match.topic != ParticipantColumn.ATTENDS and get_vocabulary(_FIELDS).find_field(header)
    is_left_out = not header or is_repeated or match.topic == SITE_FIELD.key or match.subject is Subject.PAYER
    return ParticipantColumn.NOTHING if is_left_out else ParticipantColumn.QUESTION


def _is_yes(cell: str) -> bool:
    return read_participation(cell) is Participation.COMING


def _identifies_people(matches: Sequence[ColumnMatch]) -> bool:
    return any(match.key in IDENTIFYING_COLUMNS and match.is_sure for match in matches)


def has_participant_headers(headers: Sequence[str]) -> bool:
    """Return whether a line holds the headers of a list of people."""
    return not any("@" in header for header in headers) and _identifies_people(_match(headers))


def restore_first_data_row(table: ParsedTable) -> ParsedTable:
    """Return the table with its header moved back into the rows if that line is really a participant."""
    is_somebody = any("@" in cell or is_person_name(cell) or is_first_name(cell) for cell in table.headers)
    if not (table.has_header and is_somebody) or has_participant_headers(table.headers):
        return table

    first_row = next(iter(table.rows), None)
    header_line = 1 if first_row is None else max(1, first_row.line - 1)
    first = Row(header_line, table.headers)
    headers = tuple(_("Column {number}", number=number) for number in range(1, len(table.headers) + 1))
    return replace(table, headers=headers, has_header=False, rows=[first, *table.rows])


def are_ticket_sale_headers(headers: Sequence[str]) -> bool:
    """Return whether the headers are those of a ticket sales export.

    Membership orders differ by having no ticket or event column.
    """
    keys = {match.key for match in _match(headers) if match.is_sure}
    has_ticket_type = not {"tickettype", "typebillet", "typedebillet"}.isdisjoint(map(normalize_header, headers))
    has_tickets = has_ticket_type or ParticipantColumn.TICKET in keys or ParticipantColumn.EVENT in keys
    return ParticipantColumn.ORDER in keys and has_tickets
