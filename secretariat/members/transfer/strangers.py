"""Lists that are not of this association's members: tickets, a bank's statement, the members of another one."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from secretariat.base.i18n import N_, _
from secretariat.interchange.layout import folded_words
from secretariat.interchange.statements.words import are_of_statement
from secretariat.interchange.tables import IS_STATEMENT, Table
from secretariat.members.rules.refusals import AnotherList, NothingToRead
from secretariat.members.transfer.drafts import Draft
from secretariat.members.transfer.recognising import Known
from secretariat.members.transfer.repeats import Matches, plain_number

_SHIFTED = 3  # two may have exchanged their numbers
_TICKETS = frozenset(("attendee", "billet", "billets", "ticket", "tickets"))
_OF_TICKETS = _TICKETS | {"code", "de", "du", "id", "n", "no", "nom", "number", "numero", "status", "statut", "type"}
_OF_STATEMENT = frozenset(("balance", "credit", "date", "debit", "montant", "nom", "reference", "solde", "valeur"))


def refuse_other_lists(table: Table, file_name: str) -> None:
    """Raises ``AnotherList``. Tickets are sold to anybody: a vote is not among what they give."""
    named = [(header, set(folded_words(header))) for header in table.headers if header]
    ticket = next((header for header, words in named if words & _TICKETS and words <= _OF_TICKETS), None)
    if ticket is not None:
        raise AnotherList(
            N_(
                "This is a list of people registered for an event, not of members: register them in the event. If "
                "they are members all the same, delete the column “{column}” first."
            ),
            column=ticket,
        )
    said = set[str]().union(*(words for _header, words in named))
    is_of_bank = said <= _OF_STATEMENT and "date" in said and bool(said & {"solde", "balance", "debit"})
    if is_of_bank or are_of_statement(table.headers):
        raise AnotherList(IS_STATEMENT, file=file_name)


def list_beside(table: Table) -> str:
    """What is said of a second list at the right of the first, behind an empty column; nothing where there is none."""
    left, gap, right = "\t".join(table.headers).partition("\t\t")
    if not (gap and "\t" in left and right.lstrip("\t").startswith(left)):
        return ""
    return _("A second list stands at the right of the first: its people are not imported. Put it below the first.")


def nameless(table: Table) -> NothingToRead:
    """The refusal of a list in which nobody has a name."""
    titles = ", ".join(f"« {header} »" for header in table.headers[:8] if header)
    return NothingToRead(
        N_("No column of this file tells the members’ names. Say which one does (columns: {columns})."), columns=titles
    )


def drop_ranks(drafts: Sequence[Draft], known: Sequence[Known]) -> str:
    """Take its numbers from a list that only counts its lines, and whose people bear those of others; what is said."""
    lines = [draft for draft in drafts if draft.values.get("number") and not draft.reasons] if known else []
    numbers = [plain_number(draft.values["number"]) for draft in lines]
    if any(number != str(rank) for rank, number in enumerate(dict.fromkeys(numbers), start=1)):
        return ""
    holders = {plain_number(row.number): row.folded_name for row in known}
    named = ((number, draft.match_key) for number, draft in zip(numbers, lines, strict=True))
    if sum(holders.get(number, name) != name for number, name in named) < _SHIFTED:
        return ""
    for draft in lines:
        del draft.values["number"]
    return _("The numbers of this list count its lines: members keep those that they have here.")


def doubt_numbers(drafts: Sequence[Draft], found: Matches, numbers: Mapping[int, str]) -> str:
    """Take its numbers from a list of strangers, whose few members of ours bear others there; what is said of it.

    ``numbers`` are those that the members have here. Nothing is said of any other list.
    """
    known = found.known
    both = [(drafts[at].values.get("number"), numbers.get(party_id)) for at, party_id in known.items()]
    differ = [plain_number(theirs) != plain_number(ours) for theirs, ours in both if theirs and ours]
    if not differ or not all(differ) or len(known) * 2 > len(drafts):
        return ""
    for at, draft in enumerate(drafts):
        number = plain_number(draft.values.pop("number", ""))
        if at in found.doubts and number and plain_number(found.doubts[at].twin.number) == number:
            del found.doubts[at]
    return _(
        "Few of these people are your members, and they bear other numbers here: is it the list of another "
        "association? Its numbers are not taken."
    )
