"""Detect files that do not list members, such as tickets or bank statements, or that are badly laid out."""

from __future__ import annotations

from collections.abc import Collection

from secretariat.core.i18n import N_, _
from secretariat.features.member_import.errors import (
    NoNameColumnError,
    OnlinePaymentsListError,
    StatementListError,
    TicketListError,
)
from secretariat.features.member_import.hookspecs import TICKET_LIST_CHECKS
from secretariat.features.members.fields.importable_fields import ADDRESS, BY_KEY, REACH
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.statements.bank_keywords import are_statement_headers
from secretariat.formats.table_reader import ParsedTable

_MAX_NAMED_COLUMNS = 8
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
_ONLINE_PAYMENT_TITLES = frozenset(("reference commande", "date du paiement", "statut du paiement", "email payeur"))
_STATEMENT_HEADER_WORDS = frozenset(
    ("balance", "credit", "date", "debit", "montant", "nom", "reference", "solde", "valeur")
)


def check_is_member_list(table: ParsedTable, keys: Collection[str], file_name: str) -> None:
    """Raise ``NotMemberListError`` if a table whose columns have these ``keys`` looks like tickets or a statement.

    Anybody can buy a ticket, which must not make them a voting member.
    """
    titles = {" ".join(split_header_words(header)) for header in table.headers}
    if titles >= _ONLINE_PAYMENT_TITLES and not any("adherent" in title for title in titles):
        raise OnlinePaymentsListError(N_("This file is HelloAsso’s list of payments, not its list of members."))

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
