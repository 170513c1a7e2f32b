"""Generate many years of members, minutes, decisions, events, notes, payments and documents.

Rows are inserted directly, since only the search reads them. The answers to ``search_questions.py`` are mixed into the
random data.
"""

from __future__ import annotations

import random
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any

from sqlalchemy import select

from secretariat import bootstrap
from secretariat.core.text_normalization import normalize, sort_name, split_words
from secretariat.core.workstation_settings import Settings
from secretariat.db.attachments import store_attachment
from secretariat.db.unit_of_work import WriteUnit
from secretariat.demo.sample_names import COMMUNES, COMPANY_PREFIXES, COMPANY_SUFFIXES, FIRST_NAMES
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.models import Committee
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.events.models import Event
from secretariat.features.ledger.models import Payment
from secretariat.features.ledger.queries.accounts import load_default_account_id
from secretariat.features.ledger.rules.kinds import TransactionKind
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem, MeetingDocument, MeetingMinutes
from secretariat.features.members.models import Category, Contact, Membership, Party, PartyName
from secretariat.features.tasks.models import Note

LAST_DAY = date(2027, 6, 1)
SEED = 1901
_ONSETS = (
    "B",
    "Bl",
    "Br",
    "C",
    "Ch",
    "Cl",
    "D",
    "Dr",
    "F",
    "Fr",
    "G",
    "Gr",
    "H",
    "J",
    "L",
    "M",
    "N",
    "P",
    "R",
    "S",
    "T",
    "Tr",
    "V",
)
_MIDDLES = ("b", "ch", "d", "l", "m", "n", "nn", "r", "rr", "ss", "t", "v")
_ENDS = ("aud", "eau", "el", "er", "et", "ier", "in", "ois", "ot", "oux", "ard", "and")

# By member's number: name, town, other facts; then contacts with their function, mobile and line at work.
_FIXED_MEMBERS: dict[int, tuple[str, str, dict[str, str], tuple[tuple[str, str, str, str], ...]]] = {
    31: (
        "Caillou & Fils Informatique",
        "Niort",
        {"phone": "+33536497710", "siret": "81234567600017"},
        (("Karim Khelifi", "Gérant", "+33639981201", ""),),
    ),
    47: ("Atelier Brume", "Poitiers", {}, (("Pauline Quéré", "Directrice", "+33639981218", ""),)),
    52: ("L’Œuvre Vive", "Saintes", {}, (("Aïssatou N’Diaye", "Comptable", "", "+33536497755"),)),
    58: ("Tramontane Énergies", "Rochefort", {}, (("Soizic Le Goffic", "Présidente", "", ""),)),
    63: ("Encre Marine", "La Rochelle", {}, ()),
    70: ("Boulangerie des Halles", "Melle", {}, ()),
    71: ("Boulangerie du Pont", "Niort", {}, ()),
}
_FIXED_SENTENCES = (
    "Le conseil décide l’achat d’un **vidéoprojecteur** pour la grande salle.",
    "Le déménagement du siège est envisagé pour l’automne ; le bail actuel prend fin le 30 septembre.",
    "La Région a refusé la subvention demandée pour le salon.",
    "Il est proposé d’embaucher un alternant en communication à la rentrée.",
    "Le droit d’entrée est supprimé pour les entreprises de moins de deux ans.",
    "La trésorière propose de changer de banque et d’ouvrir un compte au Crédit Maritime.",
    "Un défibrillateur sera installé dans le hall.",
    "Les relances ont ramené 4\u202f200,00\u00a0€ en deux mois.",
    "Le mandat du commissaire aux comptes est renouvelé pour six exercices.",
)
_POINTS = (
    "Approbation du procès-verbal précédent",
    "Suivi des décisions",
    "Admissions et départs",
    "Point sur les comptes",
    "Point sur les cotisations",
    "Projets et événements",
    "Communication",
    "Partenariats",
    "Questions diverses",
)
_VERBS = ("présente", "rappelle", "propose de revoir", "s’interroge sur", "fait le point sur", "demande de préciser")
_MATTERS = (
    "le budget prévisionnel",
    "les cotisations en retard",
    "la relance des adhérents",
    "le programme des ateliers",
    "la convention avec la Région",
    "le site et la lettre",
    "l’accueil des nouveaux adhérents",
    "les frais de banque",
    "la demande de subvention",
    "le règlement intérieur",
    "l’entretien du siège",
    "les achats de fournitures",
    "la préparation de l’assemblée générale",
    "le salon de printemps",
    "les comptes du trimestre",
    "le droit de vote",
)
_ENDS = (
    "Après échange, le point est reporté à la prochaine réunion.",
    "Les membres présents en prennent acte.",
    "Un groupe de travail fera des propositions avant la fin du mois.",
    "La dépense est estimée à {amount},00\u00a0€.",
    "{firm} accepte de s’en charger avec le secrétariat.",
    "Plusieurs administrateurs souhaitent un bilan chiffré.",
)
_OUTINGS = ("Petit-déjeuner", "Atelier", "Afterwork", "Visite", "Conférence", "Formation")
_THEMES = ("export", "recrutement", "financement", "données", "énergie", "marchés publics", "transmission", "design")
_DOCUMENTS = {
    "Règlement intérieur": "Article 4. Après deux relances restées sans réponse, le bureau peut suspendre l’adhérent.",
    "Contrat d’assurance": "Garanties du local.\nEn cas de dégât des eaux, la franchise est de 380 €.",
}


def people(count: int) -> list[str]:
    """Return full names; one person in fifty has a namesake."""
    rng = random.Random(SEED)
    names = [
        f"{rng.choice(FIRST_NAMES)[1]} {rng.choice(_ONSETS)}{rng.choice('aeiou')}{rng.choice(_MIDDLES)}"
        f"{rng.choice(_ENDS)}"
        for _number in range(count)
    ]
    for index in range(0, count - 1, 100):
        names[index + 1] = names[index]
    return names


def write_archive(file: Path, *, members: int, years: int) -> None:
    """Create an association file with ``members`` members (at least 80) and sixteen meetings a year."""
    app = bootstrap.new_association(file, Settings(actor="Camille Morel"))
    try:
        app.association.create_association(CreateAssociation(name="Arvenne Numérique", city="Niort"))
        with app.store.write("Archive") as unit:
            archive = _Archive(unit, members)
            archive.add_members()
            archive.add_meetings(years)
            archive.add_activity(years)
    finally:
        app.close_without_backup()


class _Archive:
    def __init__(self, unit: WriteUnit, members: int) -> None:
        self._unit = unit
        self._rng = random.Random(SEED)
        self._persons = people(2 * members)
        # Keep searched words out of random names, so that a partial name has one right answer.
        searched_words = {word for name, *_facts in _FIXED_MEMBERS.values() for word in split_words(name)[:2]} - {
            "atelier",
            "energies",
        }
        heads = [head for head in COMPANY_PREFIXES if searched_words.isdisjoint(split_words(head))]
        self._firms = [" ".join(map(self._rng.choice, (heads, COMPANY_SUFFIXES, heads))) for _index in range(members)]
        self._ids: list[int] = []

    def _party(self, name: str, **facts: Any) -> dict[str, Any]:
        return {"name": name, "sort_key": sort_name(name), "folded_name": normalize(name), "extra": {}, **facts}

    def _phone(self, start: str) -> str:
        return f"+33{start}{self._rng.randrange(10**6):06d}"

    def add_members(self) -> None:
        unit = self._unit
        rng = self._rng
        firms = []
        persons = []
        contacts = []
        for index, drawn in enumerate(self._firms):
            usual = tuple(
                (name, rng.choice(("Gérant", "Directrice", "Comptable")), self._phone("612"), "")
                for name in self._persons[2 * index : 2 * index + 2]
            )
            name, city, facts, member_contacts = _FIXED_MEMBERS.get(
                index + 1, (drawn, rng.choice(COMMUNES)[1], {}, usual)
            )
            domain = "-".join(split_words(name)[:2]) + ".example"
            contact_details = {"city": city, "phone": self._phone("549"), "email": f"contact@{domain}"}
            firms.append(self._party(name, **contact_details | facts))
            for person, function, mobile, phone in member_contacts:
                email = f"{normalize(person)[0]}.{split_words(person)[-1]}@{domain}"
                persons.append(self._party(person, kind="person", mobile=mobile, email=email))
                contacts.append((index, {"function": function, "phone": phone}))
        ids = self._ids = unit.insert_rows(Party, firms)
        unit.insert_rows(
            Contact,
            [
                {"organisation_id": ids[index], "person_id": person_id, **facts}
                for (index, facts), person_id in zip(contacts, unit.insert_rows(Party, persons), strict=True)
            ],
        )
        category = unit.session.scalar(select(Category.id)) or unit.add(Category(name="Entreprise")).id
        unit.insert_rows(
            Membership,
            [
                {"party_id": id_, "number": f"{number:04d}", "category_id": category, "joined_on": date(2007, 1, 1)}
                for number, id_ in enumerate(ids, 1)
            ],
        )
        unit.add(PartyName(party_id=ids[62], name="Imprimerie Bellanger", until=date(2024, 1, 1)))

    def _sentences(self) -> str:
        rng = self._rng
        end = rng.choice(_ENDS).format(amount=rng.randrange(50, 999), firm=rng.choice(self._firms))
        return f"{rng.choice(self._persons[:40])} {rng.choice(_VERBS)} {rng.choice(_MATTERS)}. {end}"

    def add_meetings(self, years: int) -> None:
        unit = self._unit
        rng = self._rng
        body = unit.add(Committee(kind=CommitteeKind.COMMISSION, name="Commission des usages")).id
        held = [
            (date(year, month, 13 + shift), kind, title)
            for year in range(LAST_DAY.year - years, LAST_DAY.year + 1)
            for months, shift, kind, title in (
                ((1, 2, 3, 4, 5, 7, 9, 10, 11, 12), 0, MeetingKind.BOARD, "Conseil d’administration"),
                ((1, 3, 5, 9, 11), 9, MeetingKind.BUREAU, "Bureau"),
                ((6,), 5, MeetingKind.ORDINARY, f"Assemblée générale ordinaire {year}"),
            )
            for month in months
        ]
        held = sorted(meeting for meeting in held if meeting[0] < LAST_DAY)[-16 * years :]
        ids = unit.insert_rows(
            Meeting,
            [
                {
                    "reference": f"{day.year}-R-{index:03d}",
                    "body_id": body,
                    "kind": kind,
                    "title": title,
                    "held_on": day,
                    "starts": time(18),
                    "state": "closed",
                    "minutes_state": "signed",
                }
                for index, (day, kind, title) in enumerate(held)
            ],
        )
        minutes = []
        items = []
        decisions = []
        for id_, sentence in zip(reversed(ids), (*[""] * 6, *_FIXED_SENTENCES, *[""] * len(ids)), strict=False):
            parts = []
            for position, point in enumerate(_POINTS, 1):
                items.append({"meeting_id": id_, "position": position, "title": point})
                parts += [f"## {position}. {point}", *(self._sentences() for _index in range(rng.randint(4, 9)))]
            parts.insert(len(parts) // 2, sentence)
            minutes.append({"meeting_id": id_, "body": "\n\n".join(filter(None, parts)), "saved_at": unit.now})
            decisions += [{"meeting_id": id_, "text": f"Revoir {rng.choice(_MATTERS)}"} for _index in range(3)]
        decisions[20]["text"] = "Appeler l’assureur au sujet du local"
        unit.insert_rows(MeetingMinutes, minutes)
        unit.insert_rows(MeetingAgendaItem, items)
        unit.insert_rows(
            MeetingDecision,
            [
                {"reference": f"D-{index}", "responsible": rng.choice(self._persons[:40]), **decision}
                for index, decision in enumerate(decisions)
            ],
        )
        for title, text in _DOCUMENTS.items():
            digest = store_attachment(unit.session, text.encode(), file_name=f"{title}.txt", media_type="text/plain")
            unit.add(MeetingDocument(meeting_id=ids[0], title=title, file_name=f"{title}.txt", digest=digest))

    def add_activity(self, years: int) -> None:
        """Add events, and for each member two notes and payments within the last three years."""
        unit = self._unit
        rng = self._rng
        ids = self._ids

        def random_instant(within: int = years) -> datetime:
            return datetime.combine(LAST_DAY, time(8), UTC) - timedelta(days=rng.randrange(365 * within))

        titles = [f"{rng.choice(_OUTINGS)} {rng.choice(_THEMES)}" for _index in range(100 * years)]
        titles += ["Petit-déjeuner cybersécurité", "Visite du port de commerce"]
        unit.insert_rows(
            Event,
            [
                {
                    "uid": f"e{rank}",
                    "title": title,
                    "starts_at": (day := random_instant()),
                    "ends_at": day,
                    "changed_at": day,
                }
                for rank, title in enumerate(titles)
            ],
        )
        noted = [(id_, f"A appelé pour {rng.choice(_MATTERS)}.") for id_ in ids * 2]
        noted += [(ids[30], "Veut un stand de 9 m² au salon."), (ids[46], "Ne plus relancer par courrier.")]
        unit.insert_rows(
            Note, [{"party_id": id_, "text": text, "at": random_instant(), "author": "Léa"} for id_, text in noted]
        )
        paid = [(id_, Decimal(150 * rng.randint(1, 9)), "") for id_ in ids * min(3, years)]
        paid.append((ids[46], Decimal("1237.50"), "4417203"))
        account_id = load_default_account_id(unit.session)
        unit.insert_rows(
            Payment,
            [
                {
                    "party_id": id_,
                    "number": f"P-{rank:06d}",
                    "kind": TransactionKind.PAYMENT,
                    "account_id": account_id,
                    "paid_on": (paid_on := random_instant(min(3, years)).date()),
                    "booked_on": paid_on,
                    "amount": amount,
                    "method": "cheque" if cheque else "transfer",
                    "cheque_number": cheque,
                }
                for rank, (id_, amount, cheque) in enumerate(paid)
            ],
        )
