"""Detect the role of each column of a participant list, and the event that a ticket file is for."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from secretariat.core.i18n import N_, TextChoices, _
from secretariat.core.text_normalization import split_words
from secretariat.features.members.rules.name_parsing import is_first_name, is_person_name
from secretariat.formats.table_types import ParsedTable, Row

_SAMPLE_ROWS = 50


class ParticipantColumn(TextChoices):
    """List the roles of a column. Only those in ``REPEATABLE_COLUMNS`` may occur more than once."""

    NOTHING = "nothing", N_("Leave this column out")
    QUESTION = "question", N_("Answer to a question, option")
    NAME = "name", N_("First name and family name")
    LAST_NAME = "last_name", N_("Family name")
    FIRST_NAME = "first_name", N_("First name")
    ORGANISATION = "organisation", N_("Organisation")
    EMAIL = "email", N_("E-mail")
    ATTENDS = "attends", N_("Comes: yes or no")
    TARIFF = "tariff", N_("Tariff")
    PAID = "paid", N_("Paid: an amount, or yes")
    METHOD = "method", N_("Means of payment")
    NOTE = "note", N_("Notes")
    DAY = "day", N_("Day of the order")
    ORDER = "order", N_("Number of the order")
    STATUS = "status", N_("State of the order")
    TICKET = "ticket", N_("Number of the ticket")
    QUANTITY = "quantity", N_("Number of places")
    AMOUNT = "amount", N_("Price of the ticket")
    OPTION_AMOUNT = "option_amount", N_("Price of an option")
    DISCOUNT = "discount", N_("Amount of the promo code")
    FEES = "fees", N_("Fees of the ticket site")
    PAYER_LAST_NAME = "payer_last_name", N_("Family name of who paid")
    PAYER_FIRST_NAME = "payer_first_name", N_("First name of who paid")
    PAYER_EMAIL = "payer_email", N_("E-mail of who paid")
    EVENT = "event", N_("Title of the event")


REPEATABLE_COLUMNS = frozenset(
    {ParticipantColumn.NOTHING, ParticipantColumn.QUESTION, ParticipantColumn.OPTION_AMOUNT, ParticipantColumn.FEES}
)
IDENTIFYING_COLUMNS = frozenset(
    {ParticipantColumn.NAME, ParticipantColumn.LAST_NAME, ParticipantColumn.EMAIL, ParticipantColumn.PAYER_LAST_NAME}
)
"""A list needs one of these columns to identify its participants."""

# Best header first: if two columns match the same role, the worse one is ignored.
_HEADERS_BY_ROLE = {
    ParticipantColumn.NAME: "prenom nom, nom prenom, nom complet, participant, "
    "participants, inscrit, inscrits, personne, "
    "full name, attendee name, attendee, name",
    ParticipantColumn.LAST_NAME: (
        "nom participant, attendee last name, attendee surname, nom famille, nom, noms, last name, surname"
    ),
    ParticipantColumn.FIRST_NAME: "prenom participant, attendee first name, prenom, prenoms, first name",
    ParticipantColumn.ORGANISATION: "entreprise, nom entreprise, societe, "
    "nom societe, organisme, organisation, structure, "
    "nom structure, entreprise organisme, entreprise structure, etablissement, employeur, company, organization, "
    "raison sociale",
    ParticipantColumn.EMAIL: "email participant, attendee email, email, "
    "adresse email, email address, adresse email contact, "
    "email contact, email professionnel, adresse electronique, adresse messagerie",
    ParticipantColumn.ATTENDS: "serez present, serez presente, serez present e, participerez, viendrez, serai present, "
    "serai present e, present, present e, presence, participation, reponse, rsvp, attending",
    ParticipantColumn.TARIFF: "tarif, ticket type, type billet, formule, billet",
    ParticipantColumn.PAID: "total paid, total paye, montant paye, montant regle, paye, regle, paid, reglement",
    ParticipantColumn.METHOD: "moyen paiement, mode paiement, mode reglement, order type, type commande, payment type",
    ParticipantColumn.NOTE: (
        "notes, note, remarque, remarques, commentaire, commentaires, commentaires hors ligne, observations"
    ),
    ParticipantColumn.DAY: (
        "date commande, order date, horodateur, timestamp, heure fin, submitted at, date inscription, date"
    ),
    ParticipantColumn.ORDER: "reference commande, order, order id, order no, n commande, no commande, numero commande",
    ParticipantColumn.STATUS: "statut commande, attendee status, statut participant, order status, statut, status",
    ParticipantColumn.TICKET: "numero billet, n billet, attendee id, attendee no, "
    "n participant, no participant, barcode number, "
    "barcode, code barres",
    ParticipantColumn.QUANTITY: "quantity, ticket quantity, quantite, nombre personnes, nombre places",
    ParticipantColumn.AMOUNT: "montant tarif, ticket price, prix billet",
    ParticipantColumn.DISCOUNT: "montant code promo",
    ParticipantColumn.FEES: "fees paid, frais payes, eventbrite fees, eventbrite payment processing",
    ParticipantColumn.PAYER_LAST_NAME: "nom payeur, nom acheteur, buyer last name",
    ParticipantColumn.PAYER_FIRST_NAME: "prenom payeur, prenom acheteur, buyer first name",
    ParticipantColumn.PAYER_EMAIL: "email payeur, email acheteur, buyer email",
    ParticipantColumn.EVENT: "event name, nom evenement",
    # Columns internal to the ticket site, or unrelated to a participant's requests.
    ParticipantColumn.NOTHING: "code promo, promo code, price tier, ticket tier, group, currency, devise, "
    "tax paid, affiliate, id, heure debut, civilite, prefix, suffix, numero adherent, "
    "prix payer, reste, reste payer, inscrit par, attestation, recu, numero recu",
}
_ROLE_BY_HEADER = {
    name: (role, rank) for role, names in _HEADERS_BY_ROLE.items() for rank, name in enumerate(names.split(", "))
}
_SITE_HEADER_PREFIXES = ("home ", "billing ", "shipping ", "work ", "purchaser ", "seating ", "event ", "eventbrite ")
_TICKET_TYPE_HEADERS = frozenset(("ticket type", "type billet"))
_STOP_WORDS_TEXT = "a de du d l la le et votre vos vous je quel quelle est your the champ additionnel"
_STOP_WORDS = frozenset(_STOP_WORDS_TEXT.split())


def normalize_list_header(header: str) -> str:
    """Reduce a column header to its lookup key: « Votre adresse e-mail » gives « adresse email »."""
    numbered = header.replace("#", " no" if header.lower().startswith("attendee") else "")
    normalized = f" {' '.join(split_words(numbered))}".replace(" e mail", " email")
    return " ".join(
        "email" if word in ("mail", "courriel") else word for word in normalized.split() if word not in _STOP_WORDS
    )


def detect_roles_from_headers(headers: Sequence[str]) -> list[ParticipantColumn]:
    """Return the role of each column from its header; an unknown header is a form question."""
    keys = [normalize_list_header(header) for header in headers]
    best: dict[ParticipantColumn, tuple[int, int]] = {}
    for index, key in enumerate(keys):
        if key in _ROLE_BY_HEADER:
            role, rank = _ROLE_BY_HEADER[key]
            best[role] = min(best.get(role, (rank, index)), (rank, index))
    role_by_index = {index: role for role, (_rank, index) in best.items()}

    def get_fallback_role(key: str) -> ParticipantColumn:
        if key in _ROLE_BY_HEADER and _ROLE_BY_HEADER[key][0] in REPEATABLE_COLUMNS:
            return _ROLE_BY_HEADER[key][0]
        if not key or key in _ROLE_BY_HEADER or key.startswith(_SITE_HEADER_PREFIXES):
            return ParticipantColumn.NOTHING
        is_price = key.startswith("montant ") and key.removeprefix("montant ") in keys
        return ParticipantColumn.OPTION_AMOUNT if is_price else ParticipantColumn.QUESTION

    return [role_by_index.get(index) or get_fallback_role(key) for index, key in enumerate(keys)]


def restore_first_data_row(table: ParsedTable) -> ParsedTable:
    """Return the table with its header moved back into the rows if that line is really a participant."""
    is_somebody = any("@" in cell or is_person_name(cell) or is_first_name(cell) for cell in table.headers)
    if not (
        table.has_header and is_somebody and IDENTIFYING_COLUMNS.isdisjoint(detect_roles_from_headers(table.headers))
    ):
        return table
    first = Row(max(1, next((row.line for row in table.rows), 2) - 1), table.headers)
    headers = tuple(_("Column {number}", number=number) for number in range(1, len(table.headers) + 1))
    return replace(table, headers=headers, has_header=False, rows=[first, *table.rows])


def detect_participant_columns(table: ParsedTable) -> tuple[tuple[ParticipantColumn, ...], bool]:
    """Detect the role of each column of a participant table.

    Returns (roles, whether the headers identify the participants). If they do not, the name and e-mail columns are
    guessed from the cells.
    """
    roles = (
        detect_roles_from_headers(table.headers)
        if table.has_header
        else [ParticipantColumn.NOTHING] * len(table.headers)
    )
    has_name_header = not IDENTIFYING_COLUMNS.isdisjoint(roles)
    sample = [row.cells for _count, row in zip(range(_SAMPLE_ROWS), table.rows, strict=False)]
    for index, role in enumerate(roles):
        cells = [row[index] for row in sample if row[index]]
        # a download link for the ticket
        if role is ParticipantColumn.TARIFF and any(cell.startswith("http") for cell in cells):
            roles[index] = ParticipantColumn.NOTHING
        elif (
            not has_name_header
            and cells
            and role in REPEATABLE_COLUMNS
            and (guessed := _guess_role_from_cells(cells))
            and guessed not in roles
        ):
            roles[index] = guessed
    return tuple(roles), has_name_header


def are_ticket_sale_headers(headers: Sequence[str]) -> bool:
    """Return whether the headers are those of a ticket sales export.

    Membership orders differ by having no ticket or event column.
    """
    roles, keys = detect_roles_from_headers(headers), set(map(normalize_list_header, headers))
    return ParticipantColumn.ORDER in roles and (
        ParticipantColumn.TICKET in roles or ParticipantColumn.EVENT in roles or bool(keys & _TICKET_TYPE_HEADERS)
    )


def _guess_role_from_cells(cells: Sequence[str]) -> ParticipantColumn | None:
    predicates = (
        (ParticipantColumn.EMAIL, lambda cell: "@" in cell),
        (ParticipantColumn.NAME, is_person_name),
        (ParticipantColumn.FIRST_NAME, is_first_name),
    )
    for role, fits in predicates:
        if sum(map(fits, cells)) * 2 > len(cells):
            return role
    return None


_MIN_WORD_LENGTH = 3
_DATE_SCORE = 2  # a matching date counts as this many title words


def extract_event_hints(file_name: str, table: ParsedTable, roles: Sequence[ParticipantColumn]) -> str:
    """Return the words that may identify a file's event: file name, table title and event columns."""
    event_columns = [
        index
        for index, role in enumerate(roles)
        if role is ParticipantColumn.EVENT or normalize_list_header(table.headers[index]) == "event start date"
    ]
    cells = [table.first_filled[index].cells[index] for index in event_columns if index in table.first_filled]
    return " ".join(split_words(" ".join((file_name, table.title, *cells))))


def score_event_match(hints: str, title: str, day: date) -> int:
    """Count the significant words of an event's title found in ``hints``, plus two for its date."""
    shared = _get_significant_words(title) & set(hints.split())
    return len(shared) + _DATE_SCORE * any(
        day.strftime(date_format) in hints for date_format in ("%Y %m %d", "%d %m %Y", "%Y%m%d")
    )


def mentions_event_title(hints: str, title: str) -> bool:
    """Return whether ``hints`` contains more than half of the title's significant words.

    A date alone is not enough, because it may be the export date.
    """
    title_words = _get_significant_words(title)
    return 2 * len(title_words & set(hints.split())) > len(title_words)


def _get_significant_words(title: str) -> set[str]:
    return {word for word in split_words(title) if len(word) >= _MIN_WORD_LENGTH}
