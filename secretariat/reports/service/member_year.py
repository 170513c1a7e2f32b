"""« Votre année avec nous »: for one member, for all in one file, and with letters (design 39b)."""

from __future__ import annotations

from collections.abc import Callable, Collection
from datetime import date
from functools import cache, cached_property, partial

from secretariat.association import reads as association
from secretariat.association.actions import Actions
from secretariat.association.rows import Stationery
from secretariat.base.dates import add_months
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.paths import safe_file_name
from secretariat.base.progress import Progress
from secretariat.documents.letter import NextPage
from secretariat.documents.member_year import YearPage, YearPages, YearWords, each_year, write_years
from secretariat.documents.page import Paper
from secretariat.documents.target import Target
from secretariat.mailing.rows import Enclosure, File
from secretariat.reports.printing.member_year import year_page, year_words
from secretariat.reports.reads.member_year import members_year
from secretariat.reports.reads.participations import span_of
from secretariat.reports.rows.member_year import MembersYear
from secretariat.store.store import Store
from secretariat.store.units import ReadUnit

KEY = "year"
"""That of the page among what goes with a letter."""
_TOGETHER = 100


class NoYearToTell(Refusal):
    """The page would be wrong: no presence was noted, or it was no member."""


class Pages:
    """The pages of a year as it was read; each is put into words when it is asked for."""

    def __init__(self, year: MembersYear, stationery: Stationery) -> None:
        self.year, self._stationery = year, stationery
        self.members = {each.party_id: each for each in year.members if year.has_presences}
        self._files: dict[int, bytes] = {}

    @cached_property
    def words(self) -> YearWords:
        return year_words(self.year, self._stationery)

    def page(self, party_id: int) -> YearPage:
        return year_page(self.members[party_id], self.year, self._stationery)

    def files(self, party_id: int) -> tuple[File, ...]:
        """The page as a file, if it has one; those who follow are made with it, which is many times faster."""
        if party_id not in self.members:
            return ()
        files = self._files
        if party_id not in files:
            order = list(self.members)
            ids = order[order.index(party_id) :][: _TOGETHER if files else 1]
            files = self._files = dict(zip(ids, each_year(self.words, [self.page(each) for each in ids]), strict=True))
        name = safe_file_name(f"{self.words.title} {self.words.year} - {self.members[party_id].name}")
        return (File(name=f"{name}.pdf", content=files[party_id]),)

    def on(self, paper: Paper) -> Callable[[int], NextPage | None]:
        """What draws the page of a party behind its letter."""
        pages = YearPages(paper, self.words)
        return lambda party_id: partial(pages.write, self.page(party_id)) if party_id in self.members else None


class MemberYearsService(Actions):
    """Reads and prints; nothing is stored but the copies of what is sent."""

    def pages(self, year: int | None = None, party_ids: Collection[int] | None = None) -> Pages:
        """Those of a year. Without any: of last year, or of this one in its last quarter or if there would be none."""
        with self._store.read() as unit:
            today = self._today(unit)
            years = [year] if year else [_year_of(unit, add_months(today, -9)), _year_of(unit, today)]
            for each in dict.fromkeys(years):
                found = _read(self._store, unit, each, party_ids)
                if found.members:
                    break
            return found

    def print_pages(
        self, target: Target, year: int | None = None, *, party_id: int | None = None, progress: Progress | None = None
    ) -> int:
        """The page of one member, or of all those of the year's last day in the order of the envelopes; how many.

        Raises :class:`NoYearToTell`, ``CannotWrite`` and ``Cancelled``.
        """
        found = self.pages(year, None if party_id is None else (party_id,))
        if not found.year.has_presences:
            raise NoYearToTell(
                N_("No presence is noted for {year}: note who came to the events first."), year=found.words.year
            )
        chosen = [id_ for id_, each in found.members.items() if each.is_counted or party_id is not None]
        if not chosen:
            raise NoYearToTell(N_("This page is for those who were members in {year}."), year=found.words.year)
        return write_years(target, found.words, [found.page(each) for each in chosen], progress)


def with_call(store: Store, unit: ReadUnit, year: int, party_ids: Collection[int]) -> tuple[Enclosure, ...]:
    """The pages of the year before that of the dues, ticked; nothing where no presence was noted in it."""
    found = _read(store, unit, year - 1, party_ids)
    if not found.members:
        return ()
    came = sum(bool(each.visits) for each in found.members.values())
    said = [
        ngettext("{year}: {count} member who came", "{year}: {count} members who came", came, year=found.words.year)
    ]
    if short := len(found.members) - came:
        said.append(ngettext("a short page for {count} other", "a short page for the {count} others", short))
    return (Enclosure(key=KEY, label=found.words.title, detail=", ".join(said), make=found.files, page=found.on),)


def with_letter(store: Store, party_ids: Collection[int]) -> Enclosure:
    """The same beside any letter to members: not ticked, and read once it is."""
    found = cache(lambda: MemberYearsService(store).pages(None, set(party_ids)))
    return Enclosure(
        key=KEY,
        label=_("Your year with us"),
        is_on=False,
        make=lambda party: found().files(party),
        page=lambda paper: found().on(paper),
    )


def _read(store: Store, unit: ReadUnit, year: int, party_ids: Collection[int] | None) -> Pages:
    found = members_year(unit.session, year, store.clock.now(), party_ids)
    return Pages(found, association.stationery(unit.session, found.today, store.person))


def _year_of(unit: ReadUnit, day: date) -> int:
    return day.year if span_of(unit.session, day.year).holds(day) else day.year - 1
