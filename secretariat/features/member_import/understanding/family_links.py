"""Plan the guardians of an imported list, and propose its families."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import fields, replace
from typing import Any

from secretariat.core.email_validation import check_email
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.core.name_comparison import is_named_in
from secretariat.core.text_normalization import group_key, name_key
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.imported_value_hashes import ImportedValues
from secretariat.features.member_import.member_refs import build_unsaved_ref, is_saved_ref, is_unsaved_ref
from secretariat.features.member_import.rows import Difference, ImportProposal
from secretariat.features.member_import.understanding.guardian_cells import (
    is_same_guardian,
    is_surely_guardian,
    parse_guardian,
)
from secretariat.features.member_import.understanding.guardian_namesakes import GuardianFamily, find_family
from secretariat.features.member_import.understanding.guardian_updates import GuardianUpdates
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft, format_person_name
from secretariat.features.member_import.understanding.known_records import KnownFamilies, KnownPerson
from secretariat.features.member_import.understanding.list_parsing import ParsedMemberList
from secretariat.features.member_import.understanding.parent_emails import KnownParentEmails, get_mailbox_words
from secretariat.features.member_import.understanding.plain_lines import FamilyLines, GuardianLine
from secretariat.features.member_import.understanding.planned_families import PlannedFamilies
from secretariat.features.members.commands import NewContact
from secretariat.features.members.rules.age import is_adult, is_minor
from secretariat.features.members.rules.families import Resident, find_guardian, iter_family_links
from secretariat.features.members.rules.family_mail import FamilyContact
from secretariat.features.members.rules.field_definitions import CONTACT_FACTS, PARTY_FACTS
from secretariat.features.members.rules.members import ENDED

_RESIDENT_KEYS = tuple(spec.name for spec in fields(Resident) if spec.name in PARTY_FACTS and spec.name != "name")
_CHILD_KEYS = {"email": ("email",), "mobile": ("mobile", "phone")}  # where a list may give each detail of a parent


class FamilyLinks:
    """Propose households and guardians for the persons of a list, among themselves and with existing members.

    ``drafts`` holds the imported persons by reference; see ``member_refs``. The guardians to create get the references
    that follow those of the list's drafts.
    """

    def __init__(
        self, parsed: ParsedMemberList, drafts: Mapping[int, MemberImportDraft], known: KnownFamilies, default_rate: str
    ) -> None:
        self._drafts = drafts
        self._draft_count = len(parsed.drafts)
        self._answers = parsed.command.answers
        self._territory = parsed.known.territory
        self._today = parsed.today
        self._stored = known.persons

        new_rates = (rate.name for rate in self._answers.rates.values() if rate.is_per_household)
        self._household_rates = set(map(group_key, (*known.household_rates, *new_rates)))
        self._member_ids = {row.id for row in parsed.known.identities}  # with the former members
        rates = {row.id: row.rate for row in parsed.known.identities if row.state not in ENDED}
        self._persons = self._build_persons(rates, default_rate)
        joining = (ref for ref in filter(is_unsaved_ref, drafts) if drafts[ref].values.get("state") not in ENDED)
        self._member_refs = [ref for ref in (*rates, *joining) if ref in self._persons]

        self.families = PlannedFamilies(known.households, self._persons, drafts)
        self._exported_refs: Collection[int] = ()  # the lines that our own export wrote

        self._stored_guardian_ids = dict(known.guardian_ids)
        self._guardians: dict[int, int] = {}  # by child, those whom the import names
        self._new_guardians: dict[int, NewContact] = {}  # by their own reference
        self._listed_guardians: dict[int, NewContact] = {}  # as written on each child's line
        self._replaced_names: dict[int, str] = {}  # by child, the guardian whom the list replaces
        self._ordered_children: set[int] = set()
        self._persons_by_name: dict[str, list[Resident]] = defaultdict(list)
        self.proposals: list[ImportProposal] = []

        self._parents: dict[int, GuardianFamily] = {}  # by known adult
        self._new_parents: dict[tuple[str, str], list[GuardianFamily]] = defaultdict(list)  # by name and home
        for child_id, guardian_id in self._stored_guardian_ids.items():
            if child_id in self._persons and guardian_id in self._persons:
                self._get_family(guardian_id).wards.append(self._persons[child_id])

        self.joining_ids: dict[int, int] = {}  # by new member, the record that she has as a guardian
        self._find_joining_guardians()
        own_lines = {party_id: drafts[ref] for ref, party_id in self.joining_ids.items()}
        self.guardian_updates = GuardianUpdates({**drafts, **own_lines})

    def _find_joining_guardians(self) -> None:
        """Find the new members who are recorded as guardians, and keep them in their families."""
        by_name: dict[str, list[GuardianFamily]] = defaultdict(list)
        for party_id, known in self._parents.items():
            if party_id not in self._member_ids:
                by_name[name_key(known.person.name)].append(known)

        for ref in filter(is_unsaved_ref, self._drafts):
            person = self._persons[ref]
            namesakes = by_name.get(name_key(person.name))
            if not namesakes or is_minor(person.born_on, self._today):
                continue

            if family := find_family(NewContact(last_name=person.name, email=person.email), person, namesakes):
                namesakes.remove(family)
                self.joining_ids[ref] = family.person.ref
                self.families.stated.append((ref, family.person.ref))
                names = format_list([ward.name for ward in family.wards])
                self._drafts[ref].add_warning(
                    _("{name} is already the legal guardian of {names}.", name=person.name, names=names)
                )

    def _get_family(self, ref: int) -> GuardianFamily:
        return self._parents.setdefault(ref, GuardianFamily(self._persons[ref]))

    def _add_listing(self, guardian_id: int, listed: NewContact) -> None:
        if guardian_id in self._persons:  # she may be archived
            self._get_family(guardian_id).listed.append(listed)

    def _build_persons(self, rates: Mapping[int, str], default_rate: str) -> dict[int, Resident]:
        """Return the stored persons, members or not, with the imported values laid over them."""
        persons: dict[int, Resident] = {
            party_id: replace(person, household_rate=self._get_household_rate(rates.get(party_id, "")))
            for party_id, person in self._stored.items()
            if person.is_current
        }
        for ref, draft in self._drafts.items():
            changes: dict[str, Any] = {key: draft.values[key] for key in _RESIDENT_KEYS if draft.values.get(key)}
            rate = draft.values.get("category") or rates.get(ref) or default_rate
            changes |= {"name": format_person_name(draft), "household_rate": self._get_household_rate(rate)}
            persons[ref] = replace(persons.get(ref) or Resident(ref=ref, name=""), **changes)
        return persons

    def _get_household_rate(self, name: str) -> str:
        """Return the key of a rate if it is owed once by a household, else an empty string."""
        if not self._household_rates:
            return ""
        key = group_key(name)
        return key if key in self._household_rates else ""

    def plan_listed_guardian(self, ref: int, cells: Mapping[ColumnRole, str]) -> bool:
        """Plan the guardian named on a line, and return whether its cells are thereby used up."""
        child = self._persons[ref]
        guardian, is_complete = parse_guardian(cells, child, self._territory)
        if is_adult(child.born_on, self._today):
            return guardian is None and self._plan_adult_email(child, cells)

        if guardian is not None and ref not in self._stored_guardian_ids:
            self._plan_guardian(child, guardian)
        elif is_unsaved_ref(ref) and not child.email and (email := cells.get(ColumnRole.GUARDIAN_EMAIL)):
            # The address of a parent who is not named is still the way to reach the child.
            with suppress(UserError):
                self._drafts[ref].values["email"] = check_email(email)
        return is_complete

    def _plan_adult_email(self, adult: Resident, cells: Mapping[ColumnRole, str]) -> bool:
        """Give an adult without an address the one in the parents' column, and return whether ``cells`` are used up."""
        try:
            email = check_email(cells.get(ColumnRole.GUARDIAN_EMAIL, ""))
        except UserError:
            return False

        if email and not adult.email:
            self._drafts[adult.ref].values["email"] = email
        return cells.keys() == {ColumnRole.GUARDIAN_EMAIL} and adult.email.lower() in ("", email.lower())

    def propose_other_guardian(
        self, ref: int, parents: Sequence[Mapping[ColumnRole, str]], changes_address: Callable[[int], bool]
    ) -> None:
        """Propose to replace a minor's guardian if her line names only others. ``parents`` holds the cells of each.

        It starts accepted if the line changes her address, where the former guardian's letters would otherwise go.
        """
        child = self._persons[ref]
        if is_adult(child.born_on, self._today) or ref not in self._stored_guardian_ids:
            return

        stored = self._stored[self._stored_guardian_ids[ref]]
        others = []
        for cells in parents:
            parent, _is_complete = parse_guardian(cells, child, self._territory)
            if parent is None:
                continue
            self._add_listing(stored.ref, parent)
            if is_same_guardian(stored, parent, cells):
                return
            others.append(parent)

        if others:
            self._propose_replacement(child, stored.name, others[0], moves=changes_address(ref))

    def _propose_replacement(self, child: Resident, former: str, guardian: NewContact, *, moves: bool) -> None:
        draft = self._drafts[child.ref]
        key = f"other_guardian:{draft.key}"
        is_accepted = self._answers.accepts(key, by_default=moves)
        names = {"name": guardian.name, "former": former}
        text = _("{name}: legal guardian of {child} instead of {former}", child=child.name, **names)
        self.proposals.append(
            ImportProposal(key=key, line=draft.line, text=text, is_accepted=is_accepted, is_guardian=True)
        )

        if is_accepted:
            self._plan_guardian(child, guardian)
            self._replaced_names[child.ref] = former
            if moves:
                self.families.move_out(child.ref, self._stored_guardian_ids[child.ref])
            draft.add_warning(_("{name} replaces {former} as the legal guardian, and will get the mail.", **names))
        else:
            draft.add_warning(
                _("The list names {name}, but {former} stays the legal guardian. Check the address.", **names)
            )

    def parse_parent(self, ref: int, cells: Mapping[ColumnRole, str]) -> NewContact | None:
        """Return the parent whom ``cells`` name, or None if they name nobody or the member is an adult."""
        child = self._persons[ref]
        if is_adult(child.born_on, self._today):
            return None
        parent, _is_complete = parse_guardian(cells, child, self._territory)
        return parent

    def find_stored_guardian(self, ref: int, cells: Mapping[ColumnRole, str]) -> KnownPerson | None:
        """Return a minor's recorded guardian if ``cells`` name her, else None."""
        if ref not in self._stored_guardian_ids or (parent := self.parse_parent(ref, cells)) is None:
            return None
        stored = self._stored[self._stored_guardian_ids[ref]]
        return stored if is_same_guardian(stored, parent, cells) else None

    def find_parent_emails(self, ref: int, cells: Mapping[ColumnRole, str]) -> KnownParentEmails:
        """Return the addresses that are known for the guardian whom ``cells`` name, and for the other parent."""
        if stored := self.find_stored_guardian(ref, cells):
            own = stored.email.lower()
            second = self._stored[ref].second_email.lower()
            return KnownParentEmails(guardian=own, other="" if second == own else second)

        # She may be known through another child, or as a member.
        parent = self.parse_parent(ref, cells)
        known_ref = self._find_person(replace(parent, email=""), self._persons[ref]) if parent else None
        return KnownParentEmails(guardian="" if known_ref is None else self._persons[known_ref].email.lower())

    def read_stored_guardian(self, ref: int, cells: Mapping[ColumnRole, str]) -> None:
        """Keep the details that ``cells`` give for a child's recorded guardian, if they name her."""
        if self.find_stored_guardian(ref, cells) and (listed := self.parse_parent(ref, cells)):
            self._listed_guardians[ref] = listed

    def plan_guardian_details(self, outdated_ids: Collection[int]) -> None:
        """Plan the guardians' e-mail addresses and phones, and keep them off the children's records.

        The members of ``outdated_ids`` have records that are more recent than the list.
        """
        guardian_refs = self._stored_guardian_ids | self._guardians
        wards: dict[int, list[int]] = defaultdict(list)
        for ref in self._listed_guardians:
            if ref not in self._exported_refs and guardian_refs[ref] in self._persons:
                wards[guardian_refs[ref]].append(ref)

        for key in _CHILD_KEYS:
            if not any(getattr(listed, key) for listed in self._listed_guardians.values()):
                for guardian_ref, refs in wards.items():
                    self._take_childrens_detail(self._persons[guardian_ref], refs, key)

        for ref, listed in self._listed_guardians.items():
            drop_relative_details(self._drafts[ref], FamilyContact(email=listed.email, phone=listed.mobile))
            if is_saved_ref(guardian_refs[ref]):
                # Where only her name links her to the child so far, she may be a namesake.
                guardian = self._stored[guardian_refs[ref]]
                may_replace = ref not in self._guardians and is_surely_guardian(guardian, listed)
                self.guardian_updates.add(ref, guardian, listed, may_replace=may_replace)
        self.guardian_updates.warn_about_unused_values()

        # What an earlier list gives for a child may belong to a former guardian.
        for ref in self._drafts.keys() & self._stored_guardian_ids.keys() & set(outdated_ids):
            for key in CONTACT_FACTS:
                self._drafts[ref].values.pop(key, None)

    def _take_childrens_detail(self, guardian: Resident, child_refs: Sequence[int], key: str) -> None:
        """Give a guardian the e-mail or phone of her children's lines, in a list without such a column for parents.

        The children keep values that differ, and those that may be the other parent's.
        """
        values_by_child = {ref: value for ref in child_refs if (value := self._read_parents_detail(ref, key))}
        values = {value.lower() for value in values_by_child.values()}
        if len(values) != 1:
            return

        own_values = {getattr(guardian, own_key).lower() for own_key in _CHILD_KEYS[key]} - {""}
        may_replace = guardian.ref not in self._member_ids and not values_by_child.keys() <= self._guardians.keys()
        if own_values and not values <= own_values and not may_replace:
            return
        for ref, value in values_by_child.items():
            detail: dict[str, Any] = {key: value}
            self._listed_guardians[ref] = replace(self._listed_guardians[ref], **detail)

    def _read_parents_detail(self, ref: int, key: str) -> str:
        """Return the e-mail or phone on a child's line, unless it is her own: so her name or her record says."""
        values = self._drafts[ref].values
        if is_named_in(self._persons[ref].first_name, get_mailbox_words(values.get("email", ""))):
            return ""
        if ref in self._stored and any(getattr(self._stored[ref], own) for own in _CHILD_KEYS[key]):
            return ""
        return next((values[own] for own in _CHILD_KEYS[key] if values.get(own)), "")

    def add_guardian_ids(self, party_ids: Collection[int]) -> set[int]:
        """Return some party ids together with those of their recorded guardians."""
        return {*party_ids, *(self._stored_guardian_ids[id_] for id_ in party_ids if id_ in self._stored_guardian_ids)}

    def plan_housemates(self, ref: int, names: str) -> None:
        """Plan the place of a child's new guardian in her household, if its comma-separated ``names`` include him."""
        guardian = self._guardians.get(ref)
        listed = map(name_key, names.split(","))
        if guardian in self._new_guardians and name_key(self._persons[guardian].name) in listed:
            self.families.stated.append((ref, guardian))

    def find_head(self, ref: int, name: str) -> int | None:
        """Return the reference of the adult to whom a person is attached by ``name``, or None if there is none."""
        person = self._persons[ref]
        words = name.split()
        for cut in range(len(words)):
            head = NewContact(first_name=" ".join(words[:cut]), last_name=" ".join(words[cut:]))
            if (head_ref := self._find_person(head, person)) is not None:
                return head_ref
        return None

    def attach(self, ref: int, head_ref: int) -> None:
        """Plan a person's place in the household of an adult, who becomes the guardian of a minor without one."""
        self.families.stated.append((ref, head_ref))

        person = self._persons[ref]
        if self._needs_guardian(person) and find_guardian(person, [self._persons[head_ref]], self._today):
            self._guardians[ref] = head_ref

    def has_guardian(self, ref: int) -> bool:
        """Return whether a person has a guardian, in the file or from this list."""
        return ref in self._stored_guardian_ids or ref in self._guardians

    def _plan_guardian(self, child: Resident, guardian: NewContact) -> None:
        """Plan as a child's guardian the known adult whom her line names, or one to create for all her children."""
        # Two « Mme MARTIN » are one person only if their children live together.
        home = ""
        if not guardian.first_name:
            home = guardian.email or child.street or str(child.ref)
        new_families = self._new_parents[name_key(guardian.name), home]
        namesakes = [self._get_family(person.ref) for person in self._list_namesakes(guardian, child)] + new_families

        family = find_family(guardian, child, namesakes)
        if family is None:
            family = GuardianFamily(self._add_guardian(guardian), is_new=True)
            new_families.append(family)
            if namesakes:
                self._drafts[child.ref].add_warning(_format_namesake_warning(guardian, namesakes))
        family.wards.append(child)
        family.listed.append(guardian)

        self._guardians[child.ref] = family.person.ref
        self._listed_guardians[child.ref] = guardian

    def _add_guardian(self, guardian: NewContact) -> Resident:
        ref = build_unsaved_ref(self._draft_count + len(self._new_guardians))
        self._new_guardians[ref] = guardian
        self._persons[ref] = Resident(
            ref=ref,
            name=guardian.name,
            first_name=guardian.first_name,
            last_name=guardian.last_name,
            email=guardian.email,
            mobile=guardian.mobile,
        )
        return self._persons[ref]

    def propose_payers(self, lines: Mapping[int, Mapping[ColumnRole, str]], imported: ImportedValues) -> None:
        """Propose her payer as the guardian of each member who may be a minor. ``lines`` has the payer's cells."""
        payers = {ref: payer for ref, cells in lines.items() if (payer := self.parse_parent(ref, cells))}
        payer_names = {name_key(payer.name) for payer in payers.values()}
        adult_refs = {*self._stored_guardian_ids.values(), *self._guardians.values(), *self.joining_ids}

        minor_names = set()  # parents often type a child's name as the payer's
        for person in (self._persons[ref] for ref in lines):
            names = {name_key(person.first_name + person.last_name), name_key(person.last_name + person.first_name)}
            if is_minor(person.born_on, self._today):
                minor_names |= names
            elif names & payer_names:
                adult_refs.add(person.ref)
        self._ordered_children = payers.keys() - adult_refs

        for ref, payer in payers.items():
            if ref in self._stored_guardian_ids:
                self._add_listing(self._stored_guardian_ids[ref], payer)
                if ref not in self._listed_guardians:
                    self.read_stored_guardian(ref, lines[ref])

        for ref, payer in payers.items():
            if not (self.has_guardian(ref) or ref in adult_refs or name_key(payer.name) in minor_names):
                self._propose_payer(payer, self._persons[ref], is_new=imported.record(ref, "payer", payer.name))

    def _propose_payer(self, payer: NewContact, child: Resident, *, is_new: bool) -> None:
        """Offer a payer as a guardian, unless the user has declined her at an earlier import."""
        namesakes = self._list_namesakes(payer, child)
        if any(self.has_guardian(person.ref) and person.born_on is None for person in namesakes):
            return  # she counts as a minor herself

        # Who pays for somebody of unknown age may be a spouse, and a guardian gets the member's tax receipts.
        is_new_minor = is_unsaved_ref(child.ref) and is_minor(child.born_on, self._today)

        draft = self._drafts[child.ref]
        key = f"guardian:{draft.key}"
        is_accepted = self._answers.accepts(key, by_default=is_new_minor)
        if is_accepted:
            self._plan_guardian(child, payer)
        if is_accepted or is_new:
            text = _("{payer} (payer): legal guardian of {names}", payer=payer.name, names=child.name)
            self.proposals.append(
                ImportProposal(key=key, line=draft.line, text=text, is_accepted=is_accepted, is_guardian=True)
            )

    def _list_namesakes(self, guardian: NewContact, child: Resident) -> list[Resident]:
        """List the known adults who have a guardian's name."""
        if not self._persons_by_name:
            for ref, person in self._persons.items():
                if ref not in self._new_guardians and not is_minor(person.born_on, self._today):
                    self._persons_by_name[name_key(person.first_name + person.last_name)].append(person)

        first = guardian.first_name
        last = guardian.last_name
        names = (first + last, last + first) if first else (last + child.last_name,)  # « Sophie » alone
        namesakes = []
        for key in dict.fromkeys(map(name_key, names)):
            namesakes += [person for person in self._persons_by_name.get(key, ()) if person.ref != child.ref]
        return namesakes

    def _find_person(self, guardian: NewContact, child: Resident) -> int | None:
        """Return the reference of the adult whom a name alone stands for, or None."""
        namesakes = self._list_namesakes(guardian, child)
        if len(namesakes) > 1:
            emails = {child.email} - {""}
            namesakes = [person for person in namesakes if person.street == child.street or person.email in emails]
        return namesakes[0].ref if namesakes else None

    def propose_families(self, stated: Iterable[Sequence[int]], exported_refs: Collection[int]) -> None:
        """Plan the ``stated`` families and those of the newcomers, and offer the latter in ``proposals``."""
        self.families.stated += stated
        self._exported_refs = exported_refs
        exported_guardians = [self._guardians[ref] for ref in exported_refs if ref in self._guardians]

        guardian_refs = self._stored_guardian_ids | self._guardians
        refs = dict.fromkeys((*self._member_refs, *guardian_refs.values()))
        residents = [self._persons[ref] for ref in refs if ref in self._persons]
        links = iter_family_links(residents, guardian_refs, self._today)
        for group in self.families.guess(links, self._guardians, {*exported_refs, *exported_guardians}):
            self._propose_family(group)

    def _propose_family(self, group: frozenset[int]) -> None:
        persons = sorted((self._persons[ref] for ref in group if ref in self._persons), key=lambda person: person.name)
        guardians = {
            minor: guardian
            for minor, guardian in self._find_household_guardians(persons).items()
            if is_unsaved_ref(minor.ref) and minor.ref not in self._exported_refs
        }

        # A child alone with her guardian needs no question.
        members = [person for person in persons if person.ref in self._drafts or person.ref in self._member_ids]
        if not guardians and len({self.families.accepted.get(person.ref) for person in members}) == 1:
            self.families.accepted.join(group)
            return

        text = _("Family: {names}", names=format_list([person.name for person in members]))
        if guardians:
            names = format_list(list(dict.fromkeys(guardian.name for guardian in guardians.values())))
            text = _("{household} (legal guardian: {names})", household=text, names=names)

        line = min(self._drafts[ref].line for ref in group if ref in self._drafts)
        key = f"family:{line}"
        is_accepted = self._answers.accepts(key, by_default=True)
        self.proposals.append(ImportProposal(key=key, line=line, text=text, is_accepted=is_accepted))
        if is_accepted:
            self.families.accepted.join(group)
            self._guardians |= {minor.ref: guardian.ref for minor, guardian in guardians.items()}

    def _find_household_guardians(self, persons: Sequence[Resident]) -> dict[Resident, Resident]:
        """Return the adult of a household who would answer for each of its minors without a guardian."""
        # A brother without a date of birth would pass for the household's adult.
        others = [
            person
            for person in persons
            if person.ref not in self._ordered_children and person.ref not in self._guardians
        ]

        guardians = {}
        for person in persons:
            if self._needs_guardian(person) and (guardian := find_guardian(person, others, self._today)):
                guardians[person] = guardian
        return guardians

    def _needs_guardian(self, person: Resident) -> bool:
        return is_minor(person.born_on, self._today) and not self.has_guardian(person.ref)

    def list_minors_without_guardian(self) -> list[str]:
        """Return the names of the imported minors who will have no guardian."""
        return [self._persons[ref].name for ref in self._drafts if self._needs_guardian(self._persons[ref])]

    def describe(self, ref: int) -> list[Difference]:
        """Return the changes to a person's household and guardian, for the preview."""
        differences = self.families.describe(ref)
        if (guardian := self._guardians.get(ref)) is not None:
            before = self._replaced_names.get(ref, "")
            differences.append(Difference(label=_("Legal guardian"), before=before, after=self._persons[guardian].name))
        return differences

    def build_lines(self) -> FamilyLines:
        """Return the accepted households and the guardians, to be saved."""
        guardians = []
        for ref, guardian_ref in self._guardians.items():
            listed = self._listed_guardians.get(ref)
            details = {"email": listed.email, "mobile": listed.mobile} if listed else {}
            guardians.append(GuardianLine(child_ref=ref, guardian_ref=guardian_ref, **details))

        return FamilyLines(
            new_guardians=self._new_guardians,
            joining_ids=self.joining_ids,
            leaving_ids=self.families.leaving_ids,
            households=self.families.list_changed(),
            guardians=guardians,
            guardian_details=self.guardian_updates.new_values,
        )


def drop_relative_details(draft: MemberImportDraft, contact: FamilyContact) -> None:
    """Keep off a member's record the relative's e-mail address and phone, which a list may show on her line."""
    for key, value in (("email", contact.email), ("phone", contact.phone), ("mobile", contact.phone)):
        if value and draft.values.get(key, "").lower() == value.lower():
            del draft.values[key]


def _format_namesake_warning(guardian: NewContact, namesakes: Sequence[GuardianFamily]) -> str:
    wards = [ward.name for family in namesakes for ward in family.wards]
    if not wards:
        return _(
            "Another person is named {name}. No contact detail matches, so a separate legal guardian is created.",
            name=guardian.name,
        )
    return _(
        "The legal guardian of {names} is also named {name}. "
        "No contact detail matches, so a separate legal guardian is created.",
        names=format_list(wards),
        name=guardian.name,
    )
