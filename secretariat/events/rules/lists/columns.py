"""What the columns of a list of participants hold, by the names that ticket sites, forms and offices give them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from secretariat.base.i18n import N_, Labelled, _
from secretariat.base.text import words
from secretariat.interchange.shapes import Row, Table
from secretariat.members.rules.names import is_first_name, is_of_person

_SAMPLE = 50


class Held(Labelled):
    """What a column holds. Only questions, their prices, fees and what is left out may be held by several."""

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


SEVERAL = frozenset({Held.NOTHING, Held.QUESTION, Held.OPTION_AMOUNT, Held.FEES})
NAMING = frozenset({Held.NAME, Held.LAST_NAME, Held.EMAIL, Held.PAYER_LAST_NAME})
"""A list says who comes by one of these."""

# The better name first: of two columns that may hold the same, the other is left out.
_CALLED = {
    Held.NAME: "prenom nom, nom prenom, nom complet, participant, participants, inscrit, inscrits, personne, "
    "full name, attendee name, attendee, name",
    Held.LAST_NAME: "nom participant, attendee last name, attendee surname, nom famille, nom, noms, last name, surname",
    Held.FIRST_NAME: "prenom participant, attendee first name, prenom, prenoms, first name",
    Held.ORGANISATION: "entreprise, nom entreprise, societe, nom societe, organisme, organisation, structure, "
    "nom structure, entreprise organisme, entreprise structure, etablissement, employeur, company, organization, "
    "raison sociale",
    Held.EMAIL: "email participant, attendee email, email, adresse email, email address, adresse email contact, "
    "email contact, email professionnel, adresse electronique, adresse messagerie",
    Held.ATTENDS: "serez present, serez presente, serez present e, participerez, viendrez, serai present, "
    "serai present e, present, present e, presence, participation, reponse, rsvp, attending",
    Held.TARIFF: "tarif, ticket type, type billet, formule, billet",
    Held.PAID: "total paid, total paye, montant paye, montant regle, paye, regle, paid, reglement",
    Held.METHOD: "moyen paiement, mode paiement, mode reglement, order type, type commande, payment type",
    Held.NOTE: "notes, note, remarque, remarques, commentaire, commentaires, commentaires hors ligne, observations",
    Held.DAY: "date commande, order date, horodateur, timestamp, heure fin, submitted at, date inscription, date",
    Held.ORDER: "reference commande, order, order id, order no, n commande, no commande, numero commande",
    Held.STATUS: "statut commande, attendee status, statut participant, order status, statut, status",
    Held.TICKET: "numero billet, n billet, attendee id, attendee no, n participant, no participant, barcode number, "
    "barcode, code barres",
    Held.QUANTITY: "quantity, ticket quantity, quantite, nombre personnes, nombre places",
    Held.AMOUNT: "montant tarif, ticket price, prix billet",
    Held.DISCOUNT: "montant code promo",
    Held.FEES: "fees paid, frais payes, eventbrite fees, eventbrite payment processing",
    Held.PAYER_LAST_NAME: "nom payeur, nom acheteur, buyer last name",
    Held.PAYER_FIRST_NAME: "prenom payeur, prenom acheteur, buyer first name",
    Held.PAYER_EMAIL: "email payeur, email acheteur, buyer email",
    Held.EVENT: "event name, nom evenement",
    # What serves the site, or says nothing of what somebody asks for.
    Held.NOTHING: "code promo, promo code, price tier, ticket tier, group, currency, devise, "
    "tax paid, affiliate, id, heure debut, civilite, prefix, suffix, numero adherent, "
    "prix payer, reste, reste payer, inscrit par, attestation, recu, numero recu",
}
_MEANT = {name: (held, rank) for held, names in _CALLED.items() for rank, name in enumerate(names.split(", "))}
_OF_SITE = ("home ", "billing ", "shipping ", "work ", "purchaser ", "seating ", "event ", "eventbrite ")
_KINDS_OF_TICKET = frozenset(("ticket type", "type billet"))
_SMALL_TEXT = "a de du d l la le et votre vos vous je quel quelle est your the champ additionnel"
_SMALL = frozenset(_SMALL_TEXT.split())


def header_key(header: str) -> str:
    """What a header is looked up by: « Votre adresse e-mail » is « adresse email »."""
    numbered = header.replace("#", " no" if header.lower().startswith("attendee") else "")
    said = f" {' '.join(words(numbered))}".replace(" e mail", " email")
    return " ".join("email" if word in ("mail", "courriel") else word for word in said.split() if word not in _SMALL)


def held_by_headers(headers: Sequence[str]) -> list[Held]:
    """What each column holds by its header; one that is not known is a question of the form."""
    keys = [header_key(header) for header in headers]
    best: dict[Held, tuple[int, int]] = {}
    for at, key in enumerate(keys):
        if key in _MEANT:
            held, rank = _MEANT[key]
            best[held] = min(best.get(held, (rank, at)), (rank, at))
    taken = {at: held for held, (_rank, at) in best.items()}

    def other(key: str) -> Held:
        if key in _MEANT and _MEANT[key][0] in SEVERAL:
            return _MEANT[key][0]
        if not key or key in _MEANT or key.startswith(_OF_SITE):
            return Held.NOTHING
        is_price = key.startswith("montant ") and key.removeprefix("montant ") in keys
        return Held.OPTION_AMOUNT if is_price else Held.QUESTION

    return [taken.get(at) or other(key) for at, key in enumerate(keys)]


def with_all_rows(table: Table) -> Table:
    """A table whose first line was taken for its headers, and names somebody, with that line among its rows."""
    is_somebody = any("@" in cell or is_of_person(cell) or is_first_name(cell) for cell in table.headers)
    if not (table.has_header and is_somebody and NAMING.isdisjoint(held_by_headers(table.headers))):
        return table
    first = Row(max(1, next((row.line for row in table.rows), 2) - 1), table.headers)
    headers = tuple(_("Column {number}", number=number) for number in range(1, len(table.headers) + 1))
    return replace(table, headers=headers, has_header=False, rows=[first, *table.rows])


def held_in(table: Table) -> tuple[tuple[Held, ...], bool]:
    """What each column of a table holds, and whether its headers told who comes; if not, its cells suggest it."""
    held = held_by_headers(table.headers) if table.has_header else [Held.NOTHING] * len(table.headers)
    is_told = not NAMING.isdisjoint(held)
    sample = [row.cells for _count, row in zip(range(_SAMPLE), table.rows, strict=False)]
    for at, now in enumerate(held):
        cells = [row[at] for row in sample if row[at]]
        if now is Held.TARIFF and any(cell.startswith("http") for cell in cells):  # where the ticket is fetched
            held[at] = Held.NOTHING
        elif not is_told and cells and now in SEVERAL and (seen := _seen_in(cells)) and seen not in held:
            held[at] = seen
    return tuple(held), is_told


def are_of_tickets(headers: Sequence[str]) -> bool:
    """Whether headers are those of tickets that were sold: orders of memberships have no ticket and no event."""
    held, keys = held_by_headers(headers), set(map(header_key, headers))
    return Held.ORDER in held and (Held.TICKET in held or Held.EVENT in held or bool(keys & _KINDS_OF_TICKET))


def _seen_in(cells: Sequence[str]) -> Held | None:
    signs = ((Held.EMAIL, lambda cell: "@" in cell), (Held.NAME, is_of_person), (Held.FIRST_NAME, is_first_name))
    for held, fits in signs:
        if sum(map(fits, cells)) * 2 > len(cells):
            return held
    return None
