"""Refine the guesses about a list of members: who the member is, and what becomes of other people's columns.

The keys are those of the members' import. ``name`` is an organisation's; ``full_name`` and ``listed_name`` a person's.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise
from statistics import median_low

from secretariat.core.member_kind import MemberKind
from secretariat.core.name_recognition import is_organisation_name
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.statements.cell_parsing import parse_date_cell
from secretariat.importing import cells
from secretariat.importing.cells import are_constant, are_distinct, are_mostly, are_people, compute_share
from secretariat.importing.columns import ImportColumn, find_own_columns, list_neighbour_keys
from secretariat.importing.fields import CellTest, Subject
from secretariat.importing.header_words import (
    FILLER_WORDS,
    ORGANISATION_WORDS,
    PAYMENT_WORDS,
    RATE_WORDS,
    SUBJECT_BY_WORD,
)
from secretariat.importing.headerless_lists import guess_without_headers, list_free_texts
from secretariat.importing.headers import Evidence, normalize_header

_PERSON_NAMES = ("last_name", "full_name", "listed_name")
_NAMES = ("name", *_PERSON_NAMES)
_FIRM_FACTS = ("siret", "siren", "ridet", "legal_form", "vat_number", "ape", "turnover_bracket", "short_name")
ADDRESS_KEYS = ("street", "building", "locality", "postcode", "city", "country")
_PHONES = ("phone", "mobile")
_CHOICE_KEYS = ("state", "kind", "function")
PARENT_WORDS = frozenset(("maman", "mere", "papa", "pere"))
_CLUB_WORDS = frozenset(("association", "club"))
_PERSON_WORDS = frozenset(("individu", "person", "personne", "user", "utilisateur"))
_CONTACT_WORDS = frozenset(word for word, subject in SUBJECT_BY_WORD.items() if subject is Subject.CONTACT)
_BILLING_WORDS = frozenset(("billing", "compta", "comptabilite", "facturation", "facture", "invoice", "invoicing"))
_PAYER_HEADERS = ("payepar", "reglepar", "versepar")
_ORDER_HEADERS = frozenset(("referencecommande", "montantadhesion"))
_ORDER_KEYS = {"statut": "order_status", "date": "ordered_on", "numero": ""}
_CONTACT_KEYS = (*_PERSON_NAMES, *_PHONES, "civility", "first_name", "function", "email", "born_on", "profession")
_MIN_CONSTANT_LINES = 6  # fewer lines with one address may be a family
_MAX_SHARED_NUMBERS = 1 / 20  # a long list may have a few typing errors
_MAX_USUAL_CONTACTS = 3  # a firm seldom has more contacts in a list
_MIN_CONSTANT_NAME_LINES = 11  # one organisation on this many lines is not taken as the member


def _read_contact_number(column: ImportColumn) -> int | None:
    """Return the number above 1 by which a header designates a contact, as « E-mail contact 2 » does."""
    # That digit is missing from the qualifier, because « E-mail 2 » is a known header too.
    after_contact = [word for former, word in pairwise(split_header_words(column.header)) if former in _CONTACT_WORDS]
    numbers = (int(word) for word in (*column.qualifier, *after_contact) if word.isdecimal() and len(word) < 3)
    return next((number for number in numbers if number > 1), None)


class MemberListRules:
    """Adjust the guesses of a table's columns in place. ``is_rate`` recognises the association's rates, if any."""

    def __init__(self, columns: Sequence[ImportColumn], member_kind: MemberKind, is_rate: CellTest | None) -> None:
        self._columns = columns
        self._member_kind = member_kind
        self._is_rate = is_rate
        self._has_only_persons = member_kind is MemberKind.PERSONS

    def apply(self) -> None:
        """Apply every rule; each relies on those before it."""
        if not any(column.header for column in self._columns):
            guess_without_headers(self._columns)

        self._read_ambiguous_headers()
        self._drop_payment_statuses()
        self._read_parent_header()
        self._read_role_headers()
        self._set_payer_apart()

        if not self._has_only_persons and not self._find("name"):
            self._find_club()
        if not self._has_only_persons and not self._find("name"):
            self._assign_organisation()

        self._pair_lone_names()
        self._classify_name_columns()
        self._ensure_name()

        self._drop_shared_values()
        self._choose_member()
        self._check_numbers()
        self._choose_joining_column()

        if self._find("name", "kind", *_FIRM_FACTS) and not self._has_only_persons:
            self._number_contacts()
        if self._member_kind.has_persons and not self._find("name"):
            self._choose_guardian()
            self._choose_rate_column()
        if not self._has_only_persons:
            self._choose_category_column()
        self._borrow_missing_details()
        if self._find("name") and not self._has_only_persons:
            self._find_billing_email()

    def _find(self, *keys: str) -> list[ImportColumn]:
        return find_own_columns(self._columns, *keys)

    def _find_with_qualifier(self, key: str, qualifier: frozenset[str]) -> list[ImportColumn]:
        """Return the columns of a field that are about the person whom ``qualifier`` designates."""
        return [column for column in self._columns if column.key == key and column.qualifier == qualifier]

    def _read_ambiguous_headers(self) -> None:
        """Read the headers whose meaning depends on the other columns: « N° », « Statut », « Date de création »."""
        headers = {normalize_header(column.header) for column in self._columns}
        # A club's own sheet may have a « Formule » too, but it gives no status of an order.
        lists_orders = bool(headers & _ORDER_HEADERS) or {"formule", "statut"} <= headers
        lists_firms = any(column.cells for column in self._find(*_FIRM_FACTS)) and not self._find("first_name")

        for column in self._columns:
            header = normalize_header(column.label)
            if lists_orders and header in _ORDER_KEYS:
                column.assign(_ORDER_KEYS[header], Evidence.VAGUE)
                column.is_technical = True
            elif header in ("n", "no", "numero") and self._is_house_number(column):
                column.assign("street")
            elif header in ("n", "no"):
                column.is_technical = True
            elif header == "titre" and not self._find(*_NAMES):
                column.assign("name", Evidence.VAGUE)
            elif column.key == "founded_on" and column.evidence is Evidence.VAGUE and not lists_firms:
                column.key = ""
            elif column.is_doubtful and (column.key in _CHOICE_KEYS or are_mostly(cells.is_yes_no, column.cells)):
                column.is_technical = column.key == "name" and len(self._find("name")) > 1  # « company: yes »
                column.key = ""

    def _drop_payment_statuses(self) -> None:
        """Leave to the dues a column of states whose cells say « Payé »."""
        for column in self._find("state"):
            if any(map(cells.is_paid_word, column.cells)):
                column.key = ""

    def _is_house_number(self, column: ImportColumn) -> bool:
        streets = [street for street in self._find("street") if abs(street.index - column.index) == 1]
        return any(not any(cell[0].isdecimal() for cell in street.cells) for street in streets)

    def _read_parent_header(self) -> None:
        """Read « Parent » as a guardian in a list of persons. Among companies it is their group."""
        has_persons = self._find("first_name", "full_name", "listed_name", "born_on")
        lists_persons = has_persons and not self._find("name", *_FIRM_FACTS)
        for column in self._columns:
            if column.key != "parent" or "parent" not in column.words or column.words & ORGANISATION_WORDS:
                continue
            names_persons = lists_persons and not are_mostly(is_organisation_name, column.cells)
            if self._has_only_persons or names_persons or (self._find("born_on") and are_people(column.cells)):
                column.key = ""
                column.subject = Subject.GUARDIAN
                column.qualifier |= {"parent"}

    def _read_role_headers(self) -> None:
        """Read a header that only says who, such as « Gérante » or « Parent », as that person's name."""
        for column in self._columns:
            is_role = column.subject in (Subject.CONTACT, Subject.GUARDIAN) and not column.key
            words = {word for word in column.words - FILLER_WORDS if word.isalpha()} - SUBJECT_BY_WORD.keys()
            is_name = words <= {"personne", "entreprise", "enfant", "si", "mineur", "name"} or are_people(column.cells)
            if is_role and is_name and (not column.cells or are_mostly(cells.is_text, column.cells)):
                column.key = "full_name"
                column.evidence = Evidence.UNDERSTOOD

    def _set_payer_apart(self) -> None:
        """Read « Payé par » as the payer, and the first other column of people as the member if none is known."""
        payers = [column for column in self._columns if normalize_header(column.header) in _PAYER_HEADERS]
        others = (column for column in self._columns if not column.key and column not in payers)
        named = next((column for column in others if are_people(column.cells, are_expected=True)), None)
        has_member = any(column not in payers for column in self._find(*_NAMES))
        if payers and named is not None and not has_member:
            named.assign("full_name")
            for column in payers:
                column.key = ""
                column.subject = Subject.PAYER

    def _find_club(self) -> None:
        """Read « Club » as the member if the lines are about clubs, and not about the players of several clubs."""
        titled = (column for column in self._columns if column.words & _CLUB_WORDS)
        club = next((column for column in titled if column.words - _CLUB_WORDS <= {"nom"}), None)

        if club is None or not (club.is_full and are_distinct(club.cells) and are_mostly(cells.is_text, club.cells)):
            return
        if self._find("born_on") or any("licence" in column.words for column in self._columns):
            return

        reaching = [column for column in self._columns if column.key in (*ADDRESS_KEYS, *_PHONES, "email", "number")]
        details = [column for column in reaching if column.words & _CLUB_WORDS]
        has_contact = any(column.words & _CONTACT_WORDS for column in self._columns)
        is_first = all(club.index <= person.index for person in self._find(*_PERSON_NAMES))
        is_numbered = "number" in list_neighbour_keys(self._columns, club)
        is_expected = self._member_kind is MemberKind.ORGANISATIONS
        if not is_first or not (details or has_contact or is_numbered or is_expected):
            return

        club.assign("name", Evidence.UNDERSTOOD if details else Evidence.VAGUE)
        for column in details:
            if column.qualifier <= _CLUB_WORDS:
                column.assign(column.key)

    def _assign_organisation(self) -> None:
        """Read « Nom du garage » as the organisation, beside a SIREN or the name of its contact."""
        contacts = [column for column in self._columns if column.key and column.words & _CONTACT_WORDS]
        people = [column.qualifier for column in self._columns if column.key == "first_name"]
        is_of_firms = self._find(*_FIRM_FACTS) or any(column.key in _PERSON_NAMES for column in contacts)
        has_own_name = any(column not in contacts for column in self._find(*_PERSON_NAMES))
        if (has_own_name or self._find("born_on")) and not self._find(*_FIRM_FACTS):
            return
        if has_own_name and not self._find("first_name"):  # then « Nom » is the organisation
            return

        for column in self._columns:
            is_unknown = column.qualifier and column.qualifier.isdisjoint(SUBJECT_BY_WORD)
            if column.key != "last_name" or not is_unknown or column.qualifier in people:
                continue
            is_expected = is_of_firms or self._member_kind is MemberKind.ORGANISATIONS
            if is_expected and len(set(column.cells)) * 3 > len(column.cells) and not are_people(column.cells):
                column.assign("name", Evidence.UNDERSTOOD if is_of_firms and not has_own_name else Evidence.VAGUE)
                for contact in contacts:
                    if contact.subject is Subject.SELF:
                        contact.subject = Subject.CONTACT
                        contact.qualifier = contact.words & _CONTACT_WORDS
                return

    def _pair_lone_names(self) -> None:
        """Join a first name and the family name beside it if only one says whose: « Prénom, Nom du contact »."""
        for first in self._columns:
            if first.key != "first_name":
                continue

            families = [column for column in self._columns if column.key in _PERSON_NAMES]
            named = {column.qualifier for column in self._columns if column.key == "first_name"}
            beside = [column for column in families if abs(column.index - first.index) == 1]
            if not beside or beside[0].qualifier == first.qualifier or beside[0].qualifier in named:
                continue

            family = beside[0]
            if first.qualifier and any(column.qualifier == first.qualifier for column in families):
                continue

            if family.subject is Subject.CONTACT:
                family.key = "last_name"
                first.qualifier = family.qualifier
                first.subject = family.subject
            elif not self._find(*_PERSON_NAMES) or (family.subject is Subject.SELF and not self._find("name")):
                first.assign("first_name", Evidence.VAGUE)
                family.assign("last_name", Evidence.VAGUE)

    def _classify_name_columns(self) -> None:
        """Decide whether each « Nom » holds family names, whole names or organisations."""
        expects_people = bool(self._find("born_on", "function", "profession", "nationality"))
        for column in [column for column in self._columns if column.key in ("name", "last_name")]:
            firsts = self._find_with_qualifier("first_name", column.qualifier)
            if column.key == "name":
                if firsts and column.words == {"name"} and not self._find("last_name"):
                    column.key = "last_name"
                elif column.words.isdisjoint(ORGANISATION_WORDS) and are_people(column.cells, expects_people):
                    column.key = "full_name"
            elif firsts:
                self._check_family_name(column, firsts[0])
            elif are_people(column.cells, expects_people or column.subject is not Subject.SELF):
                column.key = "full_name"
            elif column.subject is Subject.SELF and column.words.isdisjoint(("famille", "adherent", "last", "surname")):
                column.key = "" if any(name.header == column.header for name in self._find("name")) else "name"

    def _check_family_name(self, column: ImportColumn, first: ImportColumn) -> None:
        """Keep a column as the family name of ``first``, unless it holds something else or has a better rival."""
        rivals = self._find_with_qualifier("last_name", column.qualifier)
        twins = [rival for rival in rivals if rival.header == column.header]
        # On a tie take the later column: the earlier one is Outlook's display name.
        nearest = min(twins, key=lambda twin: (abs(twin.index - first.index), -twin.index))
        first_names = set(first.cells)

        if column is not nearest:
            holds_persons = are_people(column.cells) or len({*column.cells} & {*nearest.cells}) > 1
            is_far = abs(column.index - first.index) > 1
            column.assign("name" if is_far and not holds_persons and not self._find("name") else "")
        elif any(len(rival.cells) > len(column.cells) for rival in rivals if rival not in twins):
            column.key = ""  # « Nom d'usage » is often partly empty
        elif are_mostly(lambda cell: " " in cell and not first_names.isdisjoint(cell.split()), column.cells):
            column.key = "full_name"

    def _ensure_name(self) -> None:
        """Find the members' names in an unknown column, if no header announces them."""
        texts = [column for column in list_free_texts(self._columns) if are_distinct(column.cells)]
        if not self._find("name"):
            for column in texts:  # « Club », before « Ville (club) »
                if column.qualifier and sum(column.words < part.words for part in self._find(*ADDRESS_KEYS)) > 2:
                    column.assign("full_name" if are_people(column.cells) else "name", Evidence.VAGUE)
        if self._find(*_NAMES, "contact.1.last_name"):
            return

        people = [column for column in texts if are_people(column.cells, are_expected=True)]
        contacts = [
            column for column in self._columns if column.key in _PERSON_NAMES and column.subject is Subject.CONTACT
        ]
        named = [
            column for column in self._columns if column.key in _NAMES and column.qualifier.isdisjoint(SUBJECT_BY_WORD)
        ]

        if self._find("first_name"):
            beside = [column for column in texts if "first_name" in list_neighbour_keys(self._columns, column)]
            if candidates := named + beside:
                candidates[0].assign("last_name", Evidence.CELLS)
        elif people and not contacts:
            people[0].assign("full_name", Evidence.CELLS)
        elif texts and texts[0] not in people and len(texts[0].cells) > 1 and (contacts or self._find(*_FIRM_FACTS)):
            texts[0].assign("name", Evidence.CELLS)
        elif named and not contacts:
            named[0].assign(named[0].key if are_people(named[0].cells) else "name", Evidence.CELLS)

    def _drop_shared_values(self) -> None:
        """Keep as information an e-mail address or a telephone number that is the same on every line."""
        for column in self._find("email", *_PHONES):
            if are_constant(column.cells, _MIN_CONSTANT_LINES) and column.is_full:
                column.subject = Subject.OTHER

    def _choose_member(self) -> None:
        """Decide whether the person or the organisation is the member, where a line names both."""
        persons = self._find(*_PERSON_NAMES)
        has_personal_ids = self._find("born_on") or any(are_distinct(column.cells) for column in self._find("number"))
        for column in self._find("name"):
            are_clubs = has_personal_ids and self._lists_clubs_of_members(column)
            if persons and (
                self._has_only_persons or are_clubs or are_constant(column.cells, _MIN_CONSTANT_NAME_LINES)
            ):
                column.key = ""
            elif self._has_only_persons:
                column.key = "last_name" if self._find("first_name") else "listed_name"
                persons = [column]

        contacts = [column for column in self._columns if column.subject is Subject.CONTACT and column.key]
        if not self._find(*_NAMES, *_FIRM_FACTS):  # a « responsable » who is named alone
            for column in [column for column in contacts if column.qualifier == contacts[0].qualifier]:
                column.assign(column.key)

    def _lists_clubs_of_members(self, column: ImportColumn) -> bool:
        """Return whether the organisations of a column are repeated too often for the persons to be their contacts."""
        if self._find("siret"):
            return False

        count = len(column.cells)
        if count >= 2 * _MAX_USUAL_CONTACTS and len(set(column.cells)) * _MAX_USUAL_CONTACTS < count:
            return True
        return are_constant(column.cells) and bool(self._find("born_on"))

    def _check_numbers(self) -> None:
        """Drop a guessed member number that is a contact's, or that different members share as with shirt numbers."""
        names = self._find("name") or self._find(*_PERSON_NAMES, "first_name")
        for column in self._find("number"):
            if column.evidence.is_sure:
                continue

            if self._find("name") and self._find(*_PERSON_NAMES) and column.words & _PERSON_WORDS:
                rest = column.words - _PERSON_WORDS  # « Organisation - ID » beside « Personne - ID »
                organisation_ids = [
                    other for other in self._columns if other.words > rest and other.words - ORGANISATION_WORDS == rest
                ]
                if organisation_ids or not are_distinct(names[0].cells):
                    column.key = ""
                for other in organisation_ids:
                    other.assign("number", Evidence.VAGUE)
            elif column.is_full and all(map(str.isdecimal, column.cells)):
                owners = set(zip(column.cells, *(name.cells for name in names if name.is_full), strict=True))
                if len(owners) - len(set(column.cells)) > len(column.cells) * _MAX_SHARED_NUMBERS:
                    column.key = ""
                    column.is_technical = False

    def _choose_joining_column(self) -> None:
        """Keep the earliest of several columns of joining dates: the others date a season's enrolment."""
        columns = [column for column in self._find("joined_on") if column.evidence.is_sure]
        if len(columns) < 2:
            return

        dates = {column: sorted(filter(None, map(parse_date_cell, column.cells))) for column in columns}
        most = max(map(len, dates.values()))
        rivals = [column for column in columns if len(dates[column]) * 2 > most]
        rivals.sort(key=lambda column: (median_low(dates[column]), dates[column]))
        for column in rivals[1:]:
            column.key = ""
            # A custom field with the same title would take the joining dates of the next list.
            column.is_technical = column.header == rivals[0].header

    def _number_contacts(self) -> None:
        """Make the people whom a list of organisations names its contacts, unless one of them serves many lines."""
        people = [
            column.qualifier
            for column in self._columns
            if column.key in _PERSON_NAMES and column.subject is not Subject.SELF and self._is_contact(column)
        ]
        people = list(dict.fromkeys(people))
        split_names = [column.qualifier for column in self._columns if column.key == "last_name"]

        for column in self._columns:
            if column.key == "full_name" and column.qualifier in split_names:
                continue

            # « E-mail de contact » is how the organisation is reached, unlike « E-mail du contact ».
            is_general = normalize_header(column.header).endswith("decontact") and column.qualifier not in people
            if is_general and column.key in ("email", *_PHONES) and not self._find(column.key):
                column.assign(column.key)
                continue

            if column.qualifier in people:
                rank = people.index(column.qualifier) + 1
            elif column.subject is Subject.CONTACT and (len(people) < 2 or column.qualifier == {"contact"}):
                rank = 1
            else:
                continue

            rank = _read_contact_number(column) or rank
            if column.key in (*_CONTACT_KEYS, "name", "nationality"):
                key = "name" if column.key in ("full_name", "listed_name") else column.key
                evidence = Evidence.VAGUE if column.subject is Subject.OTHER else Evidence.UNDERSTOOD
                column.assign(f"contact.{rank}.{key}", evidence)

    def _is_contact(self, name: ImportColumn) -> bool:
        if name.subject is Subject.CONTACT:
            return True
        if self._find(*_PERSON_NAMES) or are_mostly(is_organisation_name, name.cells):
            return False
        has_first_name = bool(self._find_with_qualifier("first_name", name.qualifier))
        is_unknown = name.qualifier.isdisjoint(SUBJECT_BY_WORD) and has_first_name and not name.is_technical
        return "legal" in name.qualifier or (is_unknown and are_distinct(name.cells))

    def _choose_guardian(self) -> None:
        """Give the guardian's fields to the first guardian named. Unnamed, a parent is how the child is reached."""
        chosen = self._select_guardian_columns()
        is_named = any(column.key in _NAMES for column in chosen)
        for column in chosen:
            key = column.key
            member_columns = []  # where the member's own e-mail or phone is
            if key in _NAMES:
                key = "name"
            elif key in _PHONES:
                key = "phone"
                member_columns = self._find(*_PHONES)
            elif key == "email":
                member_columns = self._find("email")

            has_own = any(other not in chosen and len(other.cells) >= len(column.cells) for other in member_columns)
            if is_named or has_own:
                column.assign(f"guardian.{key}")
            elif self._has_only_persons and key in ("email", "phone"):
                column.assign(key)

    def _select_guardian_columns(self) -> list[ImportColumn]:
        """Return the filled columns of the first guardian, and mark those of a second one as somebody else's."""
        words = {"responsable", "resp"}
        named = [column for column in self._columns if column.key in _NAMES]
        has_guardian = any(column.subject is Subject.GUARDIAN or column.qualifier & words for column in named)
        has_contact = any(column.subject is Subject.CONTACT and "contact" in column.qualifier for column in named)
        if self._has_only_persons and self._find("born_on") and has_contact and not has_guardian:
            words.add("contact")  # the birth date of each line then decides: an adult gets no guardian

        first_parent: frozenset[str] = frozenset()
        chosen = []
        for column in self._columns:
            if column.subject is Subject.CONTACT and column.qualifier & words:
                column.subject = Subject.GUARDIAN
            if column.subject is Subject.GUARDIAN and column.key and column.cells:
                parent = column.qualifier & PARENT_WORDS
                first_parent = first_parent or parent
                if "2" in column.words or parent - first_parent:
                    column.subject = Subject.OTHER
                else:
                    chosen.append(column)
        return chosen

    def _choose_rate_column(self) -> None:
        """Give the category to the column whose cells name the rates, else to one whose header does."""
        categories = self._find("category")
        if categories and not (self._has_only_persons and self._is_rate):
            return

        free = [column for column in self._columns if not column.key and column.subject is Subject.SELF]
        scores = {column: self._score_rates(column) for column in (*categories, *free)}
        for column in categories:  # « Catégorie : Poussin » is no rate
            column.key = ""

        best = max(scores, key=lambda column: scores[column], default=None)
        min_score = 0 if self._has_only_persons else 1  # with organisations, the header alone is not enough
        if best and scores[best] > min_score:
            best.assign("category")

    def _choose_category_column(self) -> None:
        """Give the category to the column whose cells mostly name existing ones, where members may be organisations.

        A column whose header gave it the category only yields to one whose header speaks of rates.
        """
        is_rate = self._is_rate
        if is_rate is None:
            return

        categories = [column for column in self._find("category") if column.cells]
        rivals = [column for column in self._find("") if column.words.isdisjoint(PAYMENT_WORDS)]
        if categories:
            rivals = [column for column in rivals if column.words & RATE_WORDS]

        shares = {column: compute_share(is_rate, column.cells) for column in (*categories, *rivals)}
        naming = [column for column, share in shares.items() if share >= 1 / 2]
        if not naming:
            return

        best = max(naming, key=lambda column: (shares[column], bool(column.words & RATE_WORDS)))
        for column in self._find("category"):
            column.key = ""
        best.assign("category")

    def _score_rates(self, column: ImportColumn) -> float:
        """Return how likely a column holds the rates.

        It is above 2 if both its header and its cells say so, above 1 for its cells alone, 1/2 for its header alone,
        and 0 otherwise.
        """
        if column.words & PAYMENT_WORDS:
            return 0
        share = compute_share(self._is_rate, column.cells) if self._is_rate else 0
        is_titled = bool(column.words & RATE_WORDS) and compute_share(cells.is_label, column.cells) > 2 / 3
        if is_titled:
            return 2 + share if share else 1 / 2
        return 1 + share if share >= 1 / 2 else 0

    def _find_billing_email(self) -> None:
        """Read « E-mail facturation » as the address for invoices, unless it is the member's or a named contact's."""
        billing = [column for column in self._columns if column.words & _BILLING_WORDS]
        has_other_email = any(column.key.endswith("email") for column in self._columns if column not in billing)
        is_named = any(column.key.startswith("contact.") and column.key.endswith("name") for column in billing)

        emails = [column for column in billing if column.cells and are_mostly(cells.is_email, column.cells)]
        if emails and has_other_email and not is_named:
            emails[0].assign("billing_email")

    def _borrow_missing_details(self) -> None:
        """Use the address, e-mail or telephone of the invoice, a contact or the payer if the member has none."""
        address_keys = [key for key in ADDRESS_KEYS if key != "country"]
        for column in self._columns:
            if column.key.startswith("postal.") and not self._find(*address_keys):
                column.key = column.key.removeprefix("postal.")
                column.subject = Subject.BILLING

        for keys in (ADDRESS_KEYS, ("email",), _PHONES, ("number",), ("kind",)):
            for subject in (Subject.BILLING, Subject.CONTACT, Subject.PAYER):
                if any(column.cells and column.key != "country" for column in self._find(*keys)):
                    break
                for column in self._columns:
                    is_named = any(self._find_with_qualifier(key, column.qualifier) for key in _NAMES)
                    is_other_person = subject is Subject.CONTACT and is_named and keys is not ADDRESS_KEYS
                    if column.subject is subject and column.key in keys and not is_other_person:
                        column.assign(column.key, Evidence.VAGUE)
