"""One pass over a file of members: its lines, what they match, what they would change, and the writing of it."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from collections.abc import Mapping as Dictionary
from dataclasses import replace
from datetime import date
from functools import cache, partial
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.records import Association
from secretariat.association.rules import Territory
from secretariat.base.formats import enumeration
from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.base.spool import Spool
from secretariat.base.text import bare, fold
from secretariat.interchange.tables import Table
from secretariat.members.reads.own_fields import extra_fields
from secretariat.members.records import Party
from secretariat.members.rules.extra import ExtraField, typed_extra
from secretariat.members.rules.facts import ANSWERS, PLACE, REGISTER, telling
from secretariat.members.transfer.assembly import reaches_contacts
from secretariat.members.transfer.change import Change
from secretariat.members.transfer.current import FEW, corrected, current_members
from secretariat.members.transfer.differences import compare, new_member, signs_of
from secretariat.members.transfer.drafts import BULK, Draft
from secretariat.members.transfer.fields import KEPT_AS_EXTRA, header_of
from secretariat.members.transfer.lines import LineReader
from secretariat.members.transfer.mapping import Mapping, describe_mapping, left_out
from secretariat.members.transfer.matching import match
from secretariat.members.transfer.missing import absent_members, doubt_deleted, some_names, tell_contacts
from secretariat.members.transfer.recognising import follow_numbers, known_members, mark_of, merged_before
from secretariat.members.transfer.repeats import Doubt, complete, place_of, plain_number
from secretariat.members.transfer.rows import (
    Choice,
    Difference,
    ImportLine,
    ImportReport,
    LazyLines,
    LineStatus,
    Source,
    Twin,
)
from secretariat.members.transfer.said import marks_of, said_before
from secretariat.members.transfer.strangers import doubt_numbers, drop_ranks, list_beside, nameless, refuse_other_lists
from secretariat.members.transfer.words import is_of_debtors
from secretariat.members.transfer.writing import Groups, add_own_fields, apply, create, new_categories, tie_to_groups
from secretariat.store.units import ReadUnit, WriteUnit

DuesReader = Callable[[Session, Table, Sequence[str], date], Any]
"""What compares the columns that speak of dues with those called here, if any: ``dues.service.lists.ListedDues``."""

_FOUND = telling(REGISTER, ANSWERS, PLACE)


class Work:
    """One pass over a file: its lines, what they match, what they change."""

    def __init__(
        self,
        unit: ReadUnit,
        today: date,
        source: Source,
        mapping: Mapping,
        choices: Dictionary[int, Choice],
        progress: Progress | None,
        dues: DuesReader,
        takes_doubtful: bool,
    ) -> None:
        self._today, self._takes_doubtful = today, takes_doubtful and not source.was_imported
        self._source, self._mapping, self._choices = source, mapping, choices
        self._progress = progress or Progress()
        self._territory = _territory(unit.session)
        refuse_other_lists(source.table, source.file_name)
        wanted = {line for line, choice in choices.items() if choice is Choice.CREATE}
        known = known_members(unit.session)
        names = {row.folded_name for row in known}
        reader = LineReader(source.table, mapping, today=today, territory=self._territory, members=wanted, names=names)
        self._drafts = list(self._read(reader, extra_fields(unit.session)))
        self._told = reader.told
        if self._drafts and not any(draft.name for draft in self._drafts):
            raise nameless(source.table)
        if "parent" in mapping.keys:
            self._keep_unknown_groups(names)
        ranks = drop_ranks(self._drafts, known)
        follow_numbers(unit.session, self._drafts)
        self._hands = corrected(unit.session)
        self._matches = match(self._drafts, known, self._hands, merged_before(unit.session), self._progress)
        twins = {doubt.twin.party_id for doubt in self._matches.doubts.values()}
        self._twins = {row.id: row for row in known if row.id in twins}
        doubt_deleted(unit.session, self._drafts, self._matches, was_imported=source.was_imported)
        tell_contacts(unit.session, self._drafts, self._matches)
        foreign = doubt_numbers(self._drafts, self._matches, {row.id: row.number for row in known})
        self._told += filter(None, [list_beside(source.table), ranks, foreign])
        self._told += filter(None, [absent_members(unit.session, known, self._matches)])
        self._only_fills = source.was_imported or bool(foreign)
        self._give_numbers_up({plain_number(row.number): row.id for row in known if row.number})
        self._members = {
            index: party_id
            for index in sorted(self._matches.known.keys() | self._matches.doubts.keys())
            if (party_id := self._merged(index, self._matches.doubts.get(index))) is not None
        }
        self._created = self._new_ones()
        self._repeats = {
            index: first
            for index, first in self._matches.repeated.items()
            if self._choice(index, self._matches.doubts[index]) is not Choice.CREATE
        }
        self._dues = dues(unit.session, source.table, mapping.keys, today)
        self._spent: dict[int, dict[str, str]] = {}  # the cells that became payments, by their titles
        self._settled = self._settle_dues()
        for index, first in self._repeats.items():
            with self._drafts[first].opened():
                complete(self._drafts[first], self._drafts[index].whole())
        self._changes: dict[int, Change] | Spool[Change] = Spool() if source.table.is_long else {}
        self._changed: dict[int, dict[str, Any]] = {}  # the new values of the members that change, but for their bulk
        for index, change in self._compare(unit):
            if change.differences or change.warnings:
                self._changes[index] = change
            if change.differences:
                self._changed[index] = {key: value for key, value in change.values.items() if key not in BULK}
        self._written = [*(self._drafts[index].values for index in self._created), *self._changed.values()]
        self._categories = new_categories(unit.session, self._written)
        self.notes: tuple[str, ...] = ()
        self.payments = 0
        self.said: dict[str, str] = {}

    @property
    def merged(self) -> dict[str, int]:
        """The members that the user said doubtful lines to be, by the marks of these lines; 0 for those left out."""
        said = {at: 0 for at in (range(len(self._drafts)) if self._choices else ()) if self._is_left_out(at)}
        said |= {at: party_id for at, party_id in self._members.items() if at in self._matches.doubts}
        return {mark_of(self._drafts[at]): party_id for at, party_id in said.items() if at not in self._matches.known}

    def _read(self, reader: LineReader, fields: Sequence[ExtraField]) -> Iterator[Draft]:
        """The lines; columns that are called like a field of the association's own are read as that field does."""
        titles = {fold(each.title) for each in fields} if KEPT_AS_EXTRA in self._mapping.keys else ()
        is_own = cache(lambda title: fold(title) in titles)
        aside: Spool[dict[str, Any]] | None = Spool() if self._source.table.is_long else None
        for draft in reader.read(self._progress):
            if titles and any(map(is_own, draft.values.get(KEPT_AS_EXTRA, ()))):
                draft.values[KEPT_AS_EXTRA], told = typed_extra(draft.values[KEPT_AS_EXTRA], fields, self._today)
                draft.warnings += tuple(told)
            if aside is not None:
                draft.set_aside(aside)
            yield draft

    def _keep_unknown_groups(self, members: set[str]) -> None:
        """« Groupe : Bureau » names no member: it is kept as it is written."""
        members = members | {draft.match_key for draft in self._drafts}
        title = header_of("parent")
        for draft in self._drafts:
            if (name := draft.values.get("parent")) and bare(name) not in members:
                with draft.opened() as values:
                    values.setdefault(KEPT_AS_EXTRA, {})[title] = values.pop("parent")

    def _merged(self, index: int, doubt: Doubt | None) -> int | None:
        """The member that a line changes: the one it is, or the one that the user said it is."""
        if doubt is None:
            return None if self._is_left_out(index) else self._matches.known.get(index)
        return doubt.twin.party_id if self._choice(index, doubt) is Choice.MERGE else None

    def _is_left_out(self, index: int) -> bool:
        """Whether the user wants nothing of a line."""
        return self._choices.get(self._drafts[index].line) is Choice.SKIP

    def _choice(self, index: int, doubt: Doubt | None) -> Choice:
        if doubt is None:
            return Choice.SKIP if self._is_left_out(index) else Choice.CREATE
        chosen = self._choices.get(self._drafts[index].line)
        if chosen is None:
            chosen = Choice.SKIP if doubt.is_repeat or not self._takes_doubtful else Choice.CREATE
        if chosen is Choice.MERGE and doubt.twin.party_id is None:
            return Choice.SKIP
        return chosen

    def _give_numbers_up(self, holders: Dictionary[str, int]) -> None:
        """A number that another member or an earlier line holds is not taken: the member keeps its own or a fresh one.

        ``holders`` are the members by their number.
        """
        seen: set[str] = set()
        for index, draft in enumerate(self._drafts):
            number = draft.values.get("number", "")
            if not number or draft.reasons or index in self._matches.folded:
                continue
            doubt = self._matches.doubts.get(index)
            plain = plain_number(number)
            if (changed := self._merged(index, doubt)) is not None:
                if holders.get(plain, changed) != changed or (plain in seen and plain not in holders):
                    del draft.values["number"]
                    draft.tell(_("The number {number} is taken: the member keeps the one it has.", number=number))
                seen.add(plain)
                continue
            is_taken = plain in seen or (plain in holders and self._choice(index, doubt) is Choice.CREATE)
            if doubt is None or not doubt.is_repeat:
                seen.add(plain)
            if is_taken:
                del draft.values["number"]
                draft.tell(_("The number {number} is taken: the member gets another one.", number=number))

    def _settle_dues(self) -> dict[int, Any]:
        """What lines tell of dues, by line; what becomes a payment is kept nowhere else."""
        table = self._source.table
        if not self._dues:
            return {}
        firsts = {at: at for at in (*self._members, *self._created)}
        firsts |= {at: first for at, first in self._repeats.items() if first in firsts}
        lines = (
            (at, table.rows[at].cells, self._members.get(first, 0), first)
            for at, first in firsts.items()
            if not is_of_debtors(self._drafts[at].section)
        )
        found = dict(self._dues.compare(lines, lambda first: self._drafts[first].values))
        for index, settled in found.items() if self._mapping.records_dues is not False else ():
            self._drafts[index].warnings += settled.warnings
        if not self._mapping.records_dues:
            return {}
        for index, settled in found.items():
            with self._drafts[index].opened() as values:
                kept = values.get(KEPT_AS_EXTRA, {})
                titles = (self._mapping.kept_title(table, at) for at in settled.columns)
                self._spent[index] = {title: kept.pop(title) for title in titles if title in kept}
        return found

    def _compare(self, unit: ReadUnit) -> Iterator[tuple[int, Change]]:
        """What each line that is a member changes; few members are held at a time."""
        how: dict[str, Any] = {"with_roles": "contact.1.roles" in self._mapping.keys}
        how["hands"] = self._hands
        how["reaches_contacts"] = reaches_contacts(self._mapping.keys)
        otherwise = self._matches.doubts.keys() | self._matches.called_otherwise
        payments: dict[int, list[Difference]] = defaultdict(list)
        for index, settled in self._settled.items():
            payments[self._repeats.get(index, index)] += settled.payments
        members = list(self._members.items())
        said = said_before(unit.session) if members else {}
        for some in (dict(members[start : start + FEW]) for start in range(0, len(members), FEW)):
            current = current_members(unit.session, set(some.values()), self._today)
            for index, party_id in some.items():
                draft = self._drafts[index].whole()
                # « Payé : non » of last month does not stay on the record of somebody who has paid.
                there = current[party_id].values.get(KEPT_AS_EXTRA) or {}
                if stale := {title: cell for title, cell in self._spent.get(index, {}).items() if title in there}:
                    draft.values[KEPT_AS_EXTRA] = draft.values.get(KEPT_AS_EXTRA, {}) | stale
                # Of a line that is surely a member, « merge » says that what the list says anew is right.
                is_right = index in self._matches.known and self._choices.get(draft.line) is Choice.MERGE
                only_fills = self._only_fills and not is_right and index not in self._matches.doubts
                told = how | {"only_fills": only_fills, "is_right": is_right}
                told["said"] = said.get(party_id, "")
                change = compare(draft, current[party_id], self._today, keeps_name=index in otherwise, **told)
                change.differences += payments.get(index, ())
                change.hands = {}
                change.warnings[:0] = [told for told in draft.warnings if not change.was_said(told)]
                yield index, change

    def report(self, *, is_written: bool) -> ImportReport:
        """The lines with their status; what is not told in a line stands in the notes."""
        notes = [*self._source.table.warnings, *self._told, *(self._dues.notes if self._dues else ())]
        if self._source.was_imported:
            notes.insert(0, _("This very file was imported before: what was changed since stays."))
        if not self._source.table.has_header and not set(_FOUND) & set(self._mapping.keys):
            notes.append(_("Nothing in this file tells where anybody is found: check that these are your members."))
        if self._categories:
            names = enumeration([f"« {name} »" for name in self._categories])
            notes.append(_("New categories: {names}. Say in the settings whether they vote and pay dues.", names=names))
        if titles := left_out(self._source.table, self._mapping):
            notes.append(_("Columns not imported: {columns}.", columns=", ".join(titles)))
        return ImportReport(
            file_name=self._source.file_name,
            lines=LazyLines(self._line, len(self._drafts)),
            columns=describe_mapping(self._source.table, self._mapping),
            notes=tuple(notes),
            question=self._dues.question() if self._dues and not (is_written and self._settled) else "",
            was_imported=self._source.was_imported,
            is_written=is_written,
            counts=self._counts(),
            to_create=len(self._created),
            to_change=len(self._changed),
        )

    def _new_ones(self) -> list[int]:
        """The lines that make a member."""
        known, doubts = self._matches.known.keys() | self._matches.folded, self._matches.doubts
        return [
            index
            for index, draft in enumerate(self._drafts)
            if not draft.reasons
            and index not in known
            and (not (self._choices or index in doubts) or self._choice(index, doubts.get(index)) is Choice.CREATE)
        ]

    def _counts(self) -> Counter[LineStatus]:
        told = {index for index, draft in enumerate(self._drafts) if draft.reasons}
        told |= self._matches.doubts.keys() | self._matches.known.keys() | self._matches.folded
        counts = Counter(self._status(index) for index in sorted(told))
        if rest := len(self._drafts) - len(told):
            counts[LineStatus.NEW] += rest
        return counts

    def _status(self, index: int) -> LineStatus:
        if self._drafts[index].reasons:
            return LineStatus.REFUSED
        if index in self._matches.doubts:
            return LineStatus.DOUBTFUL
        if index not in self._matches.known and index not in self._matches.folded:
            return LineStatus.NEW
        return LineStatus.CHANGED if index in self._changed else LineStatus.UNCHANGED

    def _line(self, index: int) -> ImportLine:
        draft = self._drafts[index]
        doubt = self._matches.doubts.get(index)
        change = self._changes.get(index)
        is_right = index in self._matches.known and self._choices.get(draft.line) is Choice.MERGE
        return ImportLine(
            line=draft.line,
            name=draft.name or next((each.name for each in draft.values.get("contacts", ())), ""),
            place=place_of(draft.values),
            status=self._status(index),
            reasons=draft.reasons if doubt is None else (doubt.reason,),
            warnings=tuple(change.warnings if change else ()) if index in self._members else draft.warnings,
            compare=partial(self._differences, index),
            twin=self._twin(draft, doubt.twin) if doubt else None,
            choice=Choice.MERGE if is_right else self._choice(index, doubt),
            done=draft.done,
            is_asked=doubt is not None and index not in self._matches.repeated and draft.line not in self._choices,
            is_held=is_right or bool(change and change.is_held and doubt is None),
            may_be_member=draft.may_be_member,
        )

    def _twin(self, draft: Draft, twin: Twin) -> Twin:
        row = self._twins.get(twin.party_id or 0)
        return twin if row is None else replace(twin, signs=tuple(signs_of(draft.values, row._asdict())))

    def _differences(self, index: int) -> Sequence[Difference]:
        if index in self._members:
            return self._changes[index].differences if index in self._changed else []
        lines = (index, *(at for at, first in self._repeats.items() if first == index))
        payments = [each for at in lines if at in self._settled for each in self._settled[at].payments]
        return [*new_member(self._drafts[index].whole(), self._today), *payments]

    def write(self, unit: WriteUnit) -> None:
        """Write the new members, then the changes. Raises ``Cancelled``."""
        add_own_fields(unit, self._mapping.own.values())
        drafts = [self._drafts[index] for index in self._created]
        groups = Groups.of(unit, self._written)
        ids = create(unit, drafts, groups, self._today, self._progress)
        for done, index in enumerate(self._changed):
            self._progress.update(done, len(self._changed), _("Changing the members"))
            apply(unit, self._changes[index], groups, self._territory, self._today)
        written = zip((*ids, *map(self._members.__getitem__, self._changed)), self._written, strict=True)
        named = [(id_, values["parent"]) for id_, values in written if values.get("parent")]
        unknown = sorted(set(tie_to_groups(unit, named)))
        self.notes = tuple(_("No member is called “{name}”: the group is left empty.", name=name) for name in unknown)
        parties = self._members | dict(zip(self._created, ids, strict=True))
        self.said = {str(id_): marks for at, id_ in parties.items() if (marks := marks_of(self._drafts[at]))}
        if self._settled:
            self._record_dues(unit, parties | {at: parties[one] for at, one in self._repeats.items() if one in parties})

    def _record_dues(self, unit: WriteUnit, parties: dict[int, int]) -> None:
        """Record the payments; what cannot be one stays on the record as it is written."""
        left = self._dues.record(unit, parties, self._source.file_name)
        self.payments = self._dues.recorded
        table = self._source.table
        more = self._dues.paid_more(parties)
        for index in self._settled.keys() & {*left, *more}:
            party, cells = unit.get(Party, parties[index]), table.rows[index].cells
            said = {self._mapping.kept_title(table, at): cells[at] for at in self._settled[index].columns}
            party.extra = party.extra | said
        if more:
            told = _("{names}: the list says more than was called. Only that is recorded.", names=self._named(more))
            self.notes += (told,)
        if left:
            self.notes += (
                _(
                    "No dues can be called from {names}: what they paid stays written on their records. {reason}",
                    names=self._named(left),
                    reason=next(filter(None, left.values()), ""),
                ).strip(),
            )

    def _named(self, lines: Iterable[int]) -> str:
        return some_names(list(dict.fromkeys(self._drafts[index].name for index in lines)))


def _territory(session: Session) -> Territory:
    return session.scalar(select(Association.territory)) or Territory.METROPOLE
