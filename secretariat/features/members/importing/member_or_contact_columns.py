"""Decide whether each column describes the member, a contact or a third party.

The clues are words shared by headers (« Nom de l'élève », « Prénom de l'élève »), the line above them, or a second set
of name columns.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from secretariat.features.members.importing.column_detection_by_content import are_people, cells_fit_field
from secretariat.features.members.importing.column_scoring import (
    BILLING_WORDS,
    NAME,
    RANK_FALLBACK,
    RANK_PLAIN_NAME,
    RANK_UNDERSTOOD,
    RANK_UNPROVEN,
    ROLE_WORDS,
    THIRD_PARTY_WORDS,
    ColumnGuess,
)
from secretariat.features.members.importing.importable_fields import ADDRESS, BY_KEY, KEPT_AS_EXTRA
from secretariat.features.members.rules import PartyKind
from secretariat.features.members.rules.field_definitions_and_defaults import REGISTRY_ID, list_fields_tagged

Owner = frozenset[str]
_NO_OWNER: Owner = frozenset()
_EXTRA_GUESS = ColumnGuess(KEPT_AS_EXTRA, RANK_UNDERSTOOD)
_MIN_BLOCK_SIZE = 3  # this many fields with the same owner words are no coincidence
_FULL_NAME_KEYS = ("listed_name", "full_name")
_CONTACT_PREFIX = "contact.1."
_CONTACT_NAMES = (f"{_CONTACT_PREFIX}last_name", f"{_CONTACT_PREFIX}name")
_ADDRESS_KEYS = frozenset(key for key, field in BY_KEY.items() if field.group is ADDRESS)
_ORGANISATION_KEYS = (
    NAME,
    "kind",
    *list_fields_tagged(REGISTRY_ID),
    *(key for key in BY_KEY if BY_KEY[key].form is PartyKind.ORGANISATION),
)
_MAX_USUAL_CONTACTS = 3  # a firm seldom has more contacts in a list


class ColumnOwnerResolver:
    """Reconcile the field guesses of all columns with each other. ``columns`` holds their non-empty cells."""

    def __init__(self, guesses: list[ColumnGuess | None], columns: Sequence[Sequence[str]]) -> None:
        self._guesses, self._columns = guesses, columns

    def resolve(self) -> None:
        """Update the guesses in place, so that each column has a member field, a contact field or none."""
        self._assign_billing_columns()
        self._infer_organisation_column()
        self._assign_contact_first_name()
        people = self._find_named_owners()
        subject = self._find_member_owner(people)
        self._assign_owned_columns(subject, [owner for owner in people if owner != subject])
        self._resolve_plain_name_columns()
        self._keep_clubs_as_extra()
        self._reassign_contact_columns()
        self._use_other_address()

    def _find_columns(self, *keys: str, owner: Owner | None = None) -> list[int]:
        return [
            index
            for index, guess in enumerate(self._guesses)
            if guess and guess.key in keys and owner in (None, guess.owner)
        ]

    def _set_key(self, index: int, key: str) -> None:
        guess = self._guesses[index]
        self._guesses[index] = ColumnGuess(key, guess.rank if guess else RANK_UNDERSTOOD)

    def _assign_billing_columns(self) -> None:
        """Map « Ville (facturation) » to the billing address. Billing e-mails and phones remain the member's."""
        for index, guess in enumerate(self._guesses):
            if guess and guess.owner and guess.owner <= BILLING_WORDS:
                is_billed = BY_KEY[guess.key].group is ADDRESS and f"billing.{guess.key}" in BY_KEY
                self._guesses[index] = ColumnGuess(
                    f"billing.{guess.key}" if is_billed else guess.key, min(guess.rank, RANK_UNDERSTOOD + 9)
                )

    def _infer_organisation_column(self) -> None:
        """Use the first text column as the organisation's name if the headers name only a contact."""
        if self._find_columns(NAME, "first_name", "last_name", *_FULL_NAME_KEYS) or not self._find_columns(
            *_CONTACT_NAMES
        ):
            return
        index = next((index for index, values in enumerate(self._columns) if values and not self._are_codes(index)), 0)
        values = self._columns[index]
        is_named = (
            len(values) > 1 and cells_fit_field(NAME, values) and self._are_distinct(index) and not are_people(values)
        )
        if is_named and self._guesses[index] is None:
            self._guesses[index] = ColumnGuess(NAME, RANK_UNDERSTOOD)

    def _are_codes(self, index: int) -> bool:
        return all(any(map(str.isdecimal, value)) for value in self._columns[index])

    def _assign_contact_first_name(self) -> None:
        """Give a « Prénom » column to the contact if it is beside « Nom du contact » and no other name column."""
        families = self._find_columns(f"{_CONTACT_PREFIX}last_name")
        for index in self._find_columns("first_name") if not self._find_columns(f"{_CONTACT_PREFIX}first_name") else ():
            member_name_columns = [
                column
                for column in self._find_columns(NAME, "last_name")
                if abs(column - index) == 1 and column < index
            ]
            if (
                not member_name_columns
                and any(abs(column - index) == 1 for column in families)
                and not self._find_columns("last_name")
            ):
                self._set_key(index, f"{_CONTACT_PREFIX}first_name")

    def _find_named_owners(self) -> list[Owner]:
        """Return the owners that have both a first name and a family name column, in column order."""
        owners = dict.fromkeys(guess.owner for guess in self._guesses if guess and guess.key == "first_name")
        return [owner for owner in owners if self._find_columns(NAME, "last_name", owner=owner)]

    def _find_member_owner(self, people: Sequence[Owner]) -> Owner:
        """Return the owner that is the member: the first person named, except payers and emergency contacts."""
        if _NO_OWNER in people or not self._find_unowned_columns(NAME, *_FULL_NAME_KEYS):
            candidates = [owner for owner in people if not owner & (THIRD_PARTY_WORDS | ROLE_WORDS)] or people
            if candidates:
                is_second = self._find_columns(f"{_CONTACT_PREFIX}first_name")[:1] < self._find_columns(
                    "first_name", owner=candidates[0]
                )
                return _NO_OWNER if is_second and self._find_columns(f"{_CONTACT_PREFIX}first_name") else candidates[0]
        if self._find_unowned_columns(NAME, "last_name", *_FULL_NAME_KEYS):
            return _NO_OWNER
        # E.g. « NomClub »: take the first name column whose values are mostly distinct.
        named = [
            index
            for index in self._find_columns(NAME)
            if not self._get_owner(index) & THIRD_PARTY_WORDS and self._are_distinct(index)
        ]
        return self._get_owner(named[0]) if named else _NO_OWNER

    def _find_unowned_columns(self, *keys: str) -> list[int]:
        return self._find_columns(*keys, owner=_NO_OWNER)

    def _get_owner(self, index: int) -> Owner:
        guess = self._guesses[index]
        return guess.owner if guess else _NO_OWNER

    def _are_distinct(self, index: int) -> bool:
        return len(set(self._columns[index])) * 3 > len(self._columns[index]) * 2

    def _assign_owned_columns(self, subject: Owner, others: Sequence[Owner]) -> None:
        fields: dict[Owner, set[str]] = defaultdict(set)
        for key, _rank, owner in filter(None, self._guesses):
            fields[owner].add(key)
        is_of_firms = (
            bool(self._find_unowned_columns(NAME))
            and _NO_OWNER not in others
            and not self._find_unowned_columns("first_name")
        )
        contacts = [owner for owner in others if is_of_firms and owner and not owner & THIRD_PARTY_WORDS]
        first = 1 + max((BY_KEY[guess.key].number for guess in self._guesses if guess and guess.key), default=0)
        if _NO_OWNER in others:
            self._keep_second_person_as_extra(self._find_unowned_columns("first_name")[0])
        for index, guess in enumerate(self._guesses):
            if guess is None or not guess.owner:
                continue
            key, rank, owner = guess
            if owner == subject:
                self._guesses[index] = ColumnGuess(
                    key, RANK_PLAIN_NAME if key == NAME and rank == RANK_UNPROVEN else min(rank, RANK_UNDERSTOOD + 5)
                )
            elif owner in contacts:
                contact_key = f"contact.{first + contacts.index(owner)}.{'last_name' if key == NAME else key}"
                self._guesses[index] = (
                    ColumnGuess(contact_key, RANK_UNDERSTOOD) if contact_key in BY_KEY else _EXTRA_GUESS
                )
            elif owner & THIRD_PARTY_WORDS or any(other and other <= owner for other in others):
                self._guesses[index] = None
            elif owner & ROLE_WORDS and f"{_CONTACT_PREFIX}{key}" in BY_KEY and rank != RANK_UNPROVEN:
                self._guesses[index] = ColumnGuess(f"{_CONTACT_PREFIX}{key}", max(rank, RANK_FALLBACK))
            elif rank == RANK_UNPROVEN and (len(fields[owner]) < _MIN_BLOCK_SIZE or key == "first_name"):
                self._guesses[index] = None
            else:
                self._guesses[index] = ColumnGuess(
                    key, RANK_FALLBACK if rank == RANK_UNPROVEN else max(rank, RANK_FALLBACK), owner
                )

    def _keep_second_person_as_extra(self, first_name: int) -> None:
        """From a second person's name columns on, treat fields that the member already has as extra information."""
        start, seen_keys = first_name, {"first_name"}
        for before in ((NAME, "last_name"), ("civility",)):
            start -= start - 1 in self._find_unowned_columns(*before)
            seen_keys.update(before)
        seen_keys.update(guess.key for guess in self._guesses[:start] if guess)
        for index, guess in enumerate(self._guesses[start:], start):
            if guess and not guess.owner and guess.key in seen_keys:
                self._guesses[index] = _EXTRA_GUESS

    def _resolve_plain_name_columns(self) -> None:
        """Resolve plain « Nom » columns: of two, the one beside « Prénom » is a person's, the other an
        organisation's.
        """
        name_columns = [
            index for index, guess in enumerate(self._guesses) if guess == ColumnGuess(NAME, RANK_PLAIN_NAME)
        ]
        firsts = self._find_unowned_columns("first_name")
        if len(firsts) > 1 and len(name_columns) > 1:
            self._keep_second_person_as_extra(firsts[1])
            name_columns = [index for index in name_columns if self._guesses[index] is not _EXTRA_GUESS]
        if not firsts and not self._find_columns(f"{_CONTACT_PREFIX}last_name"):
            firsts = self._find_columns(f"{_CONTACT_PREFIX}first_name")
        keys = dict.fromkeys(name_columns[:1], NAME)
        if name_columns and firsts:
            distances = {index: abs(index - firsts[0]) for index in name_columns}
            # On a tie take the later column: the earlier one is Outlook's display name.
            nearest = min(name_columns, key=lambda index: (distances[index], -index))
            keys = {nearest: "last_name"}
            others = [
                index
                for index in name_columns
                if distances[index] > distances[nearest] and not self._holds_persons_too(index, nearest)
            ]
            if others and len(self._find_unowned_columns(NAME)) == len(name_columns):
                keys[others[0]] = NAME
        for index in name_columns:
            self._guesses[index] = ColumnGuess(keys[index], RANK_PLAIN_NAME) if index in keys else None

    def _holds_persons_too(self, index: int, family: int) -> bool:
        """Return whether a second « Nom » column also holds persons, such as emergency contacts."""
        return are_people(self._columns[index]) or len({*self._columns[index]} & {*self._columns[family]}) > 1

    def _keep_clubs_as_extra(self) -> None:
        """Treat a few repeated club names as extra information if persons have their own birth dates or numbers."""
        has_personal_ids = self._find_unowned_columns("born_on") or any(
            map(self._are_distinct, self._find_unowned_columns("number"))
        )
        is_of_people = has_personal_ids and self._find_unowned_columns("first_name")
        for index in self._find_columns(NAME) if is_of_people and not self._find_columns("siret") else ():
            if len(self._columns[index]) >= 2 * _MAX_USUAL_CONTACTS and len(
                set(self._columns[index])
            ) * _MAX_USUAL_CONTACTS < len(self._columns[index]):
                self._guesses[index] = _EXTRA_GUESS

    def _reassign_contact_columns(self) -> None:
        """Reassign contact columns in a list without organisations: a « responsable » named alone is the member."""
        contact_keys = {
            index: guess.key for index, guess in enumerate(self._guesses) if guess and guess.key.startswith("contact.")
        }
        if self._find_columns(*_ORGANISATION_KEYS) or not contact_keys:
            return
        named = self._find_columns(*_CONTACT_NAMES)
        is_member = not self._find_columns("last_name", *_FULL_NAME_KEYS)
        for index, key in contact_keys.items():
            member_key = "full_name" if key.endswith(".name") else key.removeprefix(_CONTACT_PREFIX)
            if member_key not in BY_KEY or BY_KEY[member_key].number or (named and not is_member):
                self._guesses[index] = _EXTRA_GUESS
            else:
                self._guesses[index] = ColumnGuess(member_key, RANK_UNDERSTOOD if is_member else RANK_FALLBACK)

    def _use_other_address(self) -> None:
        """Use a billing or postal address as the main address if the list has no other."""
        for kind in ("billing.", "postal."):
            address_columns = [
                (index, guess.key) for index, guess in enumerate(self._guesses) if guess and guess.key.startswith(kind)
            ]
            parts = {key.removeprefix(kind) for _index, key in address_columns} & _ADDRESS_KEYS
            if not self._find_columns(*parts - {"country"}):
                for index, key in address_columns:
                    member_key = key.removeprefix(kind)
                    self._guesses[index] = (
                        ColumnGuess(member_key, RANK_UNDERSTOOD) if member_key in parts else _EXTRA_GUESS
                    )
