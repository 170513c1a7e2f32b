"""Detect files that do not list this association's members: tickets, bank statements, other associations."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from secretariat.core.i18n import N_, _
from secretariat.features.member_import.errors import NoNameColumnError, StatementListError, TicketListError
from secretariat.features.member_import.exact_matching import MemberIdentity
from secretariat.features.member_import.hookspecs import TICKET_LIST_CHECKS
from secretariat.features.member_import.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.matches import MemberImportMatches
from secretariat.features.member_import.value_comparison import strip_leading_zeros
from secretariat.features.members.fields.importable_fields import ADDRESS, BY_KEY, REACH
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.statements.bank_keywords import are_statement_headers
from secretariat.formats.table_reader import ParsedTable

_MAX_NAMED_COLUMNS = 8
_MIN_SHIFTED_NUMBERS = 3  # two members may simply have swapped numbers
_TICKETS = frozenset(("attendee", "billet", "billets", "ticket", "tickets"))
_TICKET_HEADER_WORDS = _TICKETS | {
    "code",
    "de",
    "du",
    "id",
    "n",
    "no",
    "nom",
    "number",
    "numero",
    "status",
    "statut",
    "type",
}
_STATEMENT_HEADER_WORDS = frozenset(
    ("balance", "credit", "date", "debit", "montant", "nom", "reference", "solde", "valeur")
)


def check_is_member_list(table: ParsedTable, keys: Collection[str], file_name: str) -> None:
    """Raise ``NotMemberListError`` if a table whose columns have these ``keys`` looks like tickets or a statement.

    Anybody can buy a ticket, which must not make them a voting member.
    """
    if any(are_tickets(table.headers) for are_tickets in TICKET_LIST_CHECKS.all()):
        raise TicketListError(N_("This file seems to hold tickets, not members."))

    named = [(header, set(split_header_words(header))) for header in table.headers if header]
    ticket = next((header for header, words in named if words & _TICKETS and words <= _TICKET_HEADER_WORDS), None)
    if ticket is not None:
        raise TicketListError(
            N_("This file seems to hold tickets, not members: it has a column “{column}”."), column=ticket
        )

    all_words = set[str]().union(*(words for _header, words in named))
    is_of_bank = (
        all_words <= _STATEMENT_HEADER_WORDS and "date" in all_words and bool(all_words & {"solde", "balance", "debit"})
    )
    can_be_reached = any(BY_KEY[key].group in (ADDRESS, REACH) for key in keys if key in BY_KEY)
    if (is_of_bank or are_statement_headers(table.headers)) and not can_be_reached:
        raise StatementListError(
            N_("“{file}” looks like a bank statement, not a list of members: see “secretariat bank import”."),
            file=file_name,
        )


def format_side_list_warning(table: ParsedTable) -> str:
    """Return a warning if a second list stands to the right of the first after an empty column, else ``""``."""
    left, gap, right = "\t".join(table.headers).partition("\t\t")
    if not (gap and "\t" in left and right.lstrip("\t").startswith(left)):
        return ""
    return _("A second list, to the right of the first, is not imported. Move it below the first one.")


def build_no_name_error(table: ParsedTable) -> NoNameColumnError:
    """Build the error for a list in which no line has a name."""
    titles = ", ".join(f"« {header} »" for header in table.headers[:_MAX_NAMED_COLUMNS] if header)
    return NoNameColumnError(
        N_("The name column was not recognised. Choose the column that holds the members’ names (columns: {columns})."),
        columns=titles,
    )


def drop_line_numbers(drafts: Sequence[MemberImportDraft], existing: Sequence[MemberIdentity]) -> str:
    """Discard the drafts' numbers if they merely count the lines and clash with existing members' numbers.

    Return a note for the user, or an empty string.
    """
    if not existing:
        return ""

    lines = [draft for draft in drafts if draft.values.get("number") and not draft.reasons]
    numbers = [strip_leading_zeros(draft.values["number"]) for draft in lines]
    if any(number != str(rank) for rank, number in enumerate(dict.fromkeys(numbers), start=1)):
        return ""

    holders = {strip_leading_zeros(row.number): row.folded_name for row in existing}
    named = ((number, draft.match_key) for number, draft in zip(numbers, lines, strict=True))
    if sum(holders.get(number, name) != name for number, name in named) < _MIN_SHIFTED_NUMBERS:
        return ""

    for draft in lines:
        del draft.values["number"]
    return _("The numbers in this list are only line numbers. Members keep their current numbers.")


def drop_foreign_numbers(
    drafts: Sequence[MemberImportDraft], matches: MemberImportMatches, numbers: Mapping[int, str]
) -> str:
    """Discard the drafts' numbers if few lines match members and all of those have different numbers here.

    ``numbers`` maps party ids to stored numbers. Return a note for the user, or an empty string.
    """
    party_ids = matches.party_ids
    pairs = [(drafts[index].values.get("number"), numbers.get(party_id)) for index, party_id in party_ids.items()]
    differ = [
        strip_leading_zeros(imported) != strip_leading_zeros(stored)
        for imported, stored in pairs
        if imported and stored
    ]
    if not differ or not all(differ) or len(party_ids) * 2 > len(drafts):
        return ""

    for index, draft in enumerate(drafts):
        number = strip_leading_zeros(draft.values.pop("number", ""))
        if index in matches.doubts and number and strip_leading_zeros(matches.doubts[index].candidate.number) == number:
            del matches.doubts[index]
    return _(
        "This list seems to come from another association: few names match your members. Its member numbers are not "
        "imported."
    )
