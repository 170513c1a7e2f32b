"""Declare the fields of a participant list, for the import pipeline (docs/design/imports.md#columns)."""

from __future__ import annotations

from typing import Any

from secretariat.core.i18n import N_, TextChoices
from secretariat.core.name_recognition import is_person_name
from secretariat.features.events.rules.participant_import.count_values import is_number_of_people
from secretariat.features.events.rules.participant_import.deciding_values import (
    are_answers,
    are_statuses,
    is_worded_answer,
)
from secretariat.importing import cells
from secretariat.importing.fields import ImportField


class ParticipantColumn(TextChoices):
    """List the roles of a column; their values are the keys of ``PARTICIPANT_FIELDS``."""

    NOTHING = ""
    QUESTION = "question", N_("Option or answer to a question")
    NAME = "name", N_("First name and family name")
    LAST_NAME = "last_name", N_("Family name")
    FIRST_NAME = "first_name", N_("First name")
    ORGANISATION = "organisation", N_("Organisation")
    EMAIL = "email", N_("E-mail")
    MEMBER_NUMBER = "member_number", N_("Member number")
    ATTENDS = "attends", N_("Attending (yes or no)")
    TARIFF = "tariff", N_("Ticket type")
    PAID = "paid", N_("Paid (amount, yes or no)")
    PAID_ON = "paid_on", N_("Payment date")
    METHOD = "method", N_("Means of payment")
    NOTE = "note", N_("Notes")
    DAY = "day", N_("Order date")
    ORDER = "order", N_("Number of the order")
    STATUS = "status", N_("Order status")
    REFUNDED = "refunded", N_("Order refunded")
    CANCELLED = "cancelled", N_("Order cancelled")
    WAITING = "waiting", N_("Waiting list")
    TICKET = "ticket", N_("Number of the ticket")
    QUANTITY = "quantity", N_("Number of places")
    COMPANIONS = "companions", N_("Number of companions")
    AMOUNT = "amount", N_("Price of one place")
    TOTAL = "total", N_("Total to pay for the line")
    BALANCE = "balance", N_("Left to pay")
    OPTION_AMOUNT = "option_amount", N_("Option price")
    DISCOUNT = "discount", N_("Amount of the promo code")
    PROMO_CODE = "promo_code", N_("Promo code")
    FEES = "fees", N_("Ticketing fees")
    PAYER_LAST_NAME = "payer.last_name", N_("Payer’s last name")
    PAYER_FIRST_NAME = "payer.first_name", N_("Payer’s first name")
    PAYER_EMAIL = "payer.email", N_("Payer’s e-mail")
    EVENT = "event", N_("Event title")
    EVENT_DAY = "event_day", N_("Date of the event")


COUNT_COLUMNS = (ParticipantColumn.QUANTITY, ParticipantColumn.COMPANIONS)


def _declare(role: ParticipantColumn, headers: str = "", *, is_strict: bool = True, **options: Any) -> ImportField:
    """Build a field. Most are strict, because a header with other words is usually a question of the form.

    ``headers`` are separated by commas. ``options`` are the other attributes of ``ImportField``.
    """
    names = tuple(filter(None, headers.split(", ")))
    return ImportField(key=role.value, title=role.label, headers=names, is_strict=is_strict, **options)


def _split(words: str) -> tuple[str, ...]:
    return tuple(words.split())


_OTHER_TOPICS = _split("""
    voiture covoiturage vehicule navette parking vegetarien vegetarienne vegan allergie newsletter lettre photo image
    rgpd donnee condition reglement frai
""")
_OTHER_STATES = _split("civil familial juridique marital matrimonial pay province region sante")

PARTICIPANT_FIELDS: tuple[ImportField, ...] = (
    _declare(ParticipantColumn.QUESTION, is_repeatable=True),
    _declare(
        ParticipantColumn.NAME,
        "prenom nom, nom prenom, nom complet, participant, inscrit, personne, full name, attendee name, attendee, name",
        vague_headers=("adherent", "membre", "invite"),
        shape=cells.is_text,
        proof=is_person_name,
        is_strict=False,
    ),
    _declare(
        ParticipantColumn.LAST_NAME,
        "nom participant, attendee last name, attendee surname, nom famille, nom, last name, surname",
        is_strict=False,
    ),
    _declare(
        ParticipantColumn.FIRST_NAME,
        "prenom participant, attendee first name, prenom, first name",
        proof=cells.is_first_name_cell,
        is_strict=False,
    ),
    _declare(
        ParticipantColumn.ORGANISATION,
        "entreprise, nom entreprise, societe, nom societe, organisme, organisation, structure, nom structure, "
        "entreprise organisme, entreprise structure, etablissement, employeur, company, company name, organization, "
        "raison sociale, entreprise participant, societe participant, attendee company",
    ),
    _declare(
        ParticipantColumn.EMAIL,
        "email participant, attendee email, email, e mail, mail, courriel, mel, "
        "adresse electronique, adresse messagerie",
        shape=cells.is_email,
        proof=cells.is_email,
    ),
    _declare(
        ParticipantColumn.MEMBER_NUMBER,
        "numero adherent, n adherent, no adherent, numero membre, n membre, member number, membership number",
        excluded_words=("telephone", "tel", "portable"),
    ),
    _declare(
        ParticipantColumn.ATTENDS,
        "present, presente, presence, reponse, rsvp, attending, response, inscrit, on compte sur vous",
        keywords=_split(
            "presen particip vien venir venez venue assist confirm attend coming come join joign joindr serez serai "
            "seras compter disponib inscri repon rsvp notre parmi"
        ),
        excluded_words=(
            *_OTHER_TOPICS,
            *_split("accompagne accompagnee accompagnant conjoint nombre combien quel quelle comment attendez"),
            *_split("presentation premiere deja pouvoir procuration candidat candidature rendu recevoir"),
        ),
        column_shape=are_answers,
        proof=is_worded_answer,
        is_deciding=True,
    ),
    _declare(
        ParticipantColumn.TARIFF,
        "tarif, ticket type, type billet, formule",
        vague_headers=("billet", "produit", "product"),
        shape=lambda cell: not cell.startswith("http"),
    ),
    _declare(
        ParticipantColumn.PAID,
        "total paid, total paye, montant paye, montant regle, paye, regle, paid, reglement, paiement",
    ),
    _declare(ParticipantColumn.PAID_ON, is_repeatable=True),
    _declare(
        ParticipantColumn.METHOD,
        "moyen paiement, mode paiement, mode reglement, order type, type commande, payment type",
        vague_headers=("mode", "moyen"),
    ),
    _declare(ParticipantColumn.NOTE, "notes, remarques, commentaires, commentaires hors ligne, observations"),
    _declare(
        ParticipantColumn.DAY,
        "date commande, order date, horodateur, horodatage, timestamp, heure fin, completion time, submitted at, "
        "date reponse, repondu le, date soumission, date envoi, date inscription, inscrit le, date",
        shape=lambda cell: any(map(str.isdecimal, cell)),
    ),
    _declare(
        ParticipantColumn.ORDER,
        "reference commande, order, order id, order no, n commande, no commande, numero commande, code commande, "
        "order code, order number",
    ),
    _declare(
        ParticipantColumn.STATUS,
        "statut commande, attendee status, statut participant, order status, statut inscription, etat inscription, "
        "etat commande, statut, status, etat",
        excluded_words=_OTHER_STATES,
        is_deciding=True,
    ),
    _declare(
        ParticipantColumn.REFUNDED,
        "rembourse, remboursee, billet rembourse, rembourse le, refunded, is refunded",
        is_deciding=True,
    ),
    _declare(
        ParticipantColumn.CANCELLED, "annule, annulee, billet annule, annule le, cancelled, canceled", is_deciding=True
    ),
    _declare(ParticipantColumn.WAITING, "liste attente, waitlist, waitlisted", is_deciding=True),
    _declare(
        ParticipantColumn.TICKET,
        "numero billet, n billet, attendee id, attendee no, n participant, no participant, "
        "barcode number, barcode, code barres",
    ),
    _declare(
        ParticipantColumn.QUANTITY,
        "quantity, ticket quantity, quantite, nombre personnes, nombre places, nombre participants, nombre inscrits, "
        "nombre presents, nombre billets, nombre personnes presentes, nombre total personnes, "
        "nombre total participants, "
        "nombre personnes vous y compris, nombre participants vous inclus, combien serez vous, combien personnes, "
        "combien personnes serez vous, combien places, number attendees, number people",
        vague_headers=("participants", "personnes", "places"),
        excluded_words=_OTHER_TOPICS,
        shape=is_number_of_people,
        is_strict=False,
    ),
    _declare(
        ParticipantColumn.COMPANIONS,
        "nombre accompagnants, nombre invites, personnes supplementaires, places supplementaires, "
        "personnes plus, number guests",
        keywords=("accompagn",),
        excluded_words=(*_OTHER_TOPICS, "compri", "inclu", "total", "age", "nom", "prenom"),
        shape=lambda cell: is_number_of_people(cell) or cells.is_yes_no(cell),
    ),
    _declare(ParticipantColumn.AMOUNT, "montant tarif, ticket price, prix billet"),
    _declare(ParticipantColumn.TOTAL),
    _declare(ParticipantColumn.BALANCE),
    _declare(ParticipantColumn.OPTION_AMOUNT, prefix="montant", is_repeatable=True),
    _declare(ParticipantColumn.DISCOUNT, "montant code promo"),
    _declare(ParticipantColumn.PROMO_CODE, "code promo, promo code, discount code, discount, code reduction"),
    _declare(ParticipantColumn.FEES, "fees paid, frais payes"),
    _declare(ParticipantColumn.PAYER_LAST_NAME),
    _declare(ParticipantColumn.PAYER_FIRST_NAME),
    _declare(ParticipantColumn.PAYER_EMAIL),
    _declare(ParticipantColumn.EVENT, "event name, nom evenement"),
    _declare(ParticipantColumn.EVENT_DAY, "event start date, date evenement"),
)

STATUS_LIKE_FIELD = ImportField(
    key=ParticipantColumn.STATUS.value,
    title="",
    keywords=("statut", "status", "etat"),
    excluded_words=(*_OTHER_TOPICS, *_OTHER_STATES),
    column_shape=are_statuses,
    is_strict=True,
)
"""Takes any other header that announces a state, such as « approval_status »."""

SITE_FIELD = ImportField(
    key="site",
    title=N_("Leave this column out"),
    headers=(
        *("price tier", "ticket tier", "group", "currency", "devise", "tax paid", "affiliate", "id", "heure debut"),
        *("civilite", "prefix", "suffix", "inscrit par", "attestation"),
        *("recu", "numero recu", "billet", "mode inscription", "secret", "secret billet", "ticket secret"),
    ),
    keywords=_split("homes billing shipping works purchaser seating events eventbrite"),  # « homes » is a whole word
    is_strict=True,
    is_repeatable=True,
)
"""Takes the columns of a ticket site or of an export that are no request of a participant, to leave them out."""
