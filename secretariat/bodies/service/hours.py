"""Time given without pay: recorded, and summed per member and per year (10.2)."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import fields, replace
from datetime import date
from pathlib import Path

from secretariat.association.actions import Actions, reading
from secretariat.association.reads import association_row, stationery
from secretariat.association.rules.days import membership_period
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_
from secretariat.base.money import WrongAmount, check_amount
from secretariat.base.progress import Progress
from secretariat.bodies.commands import SaveHours, SetHourRate
from secretariat.bodies.printing import hours as papers
from secretariat.bodies.reads import hours as reads
from secretariat.bodies.records import HourRate, HoursGiven
from secretariat.documents.summary import write_summaries, write_summary
from secretariat.dues.reads.scales import currency_of
from secretariat.members.records import Party
from secretariat.store.statements import record_with


class NoHours(Refusal):
    """A paper would be empty."""

    def __init__(self, year: int | str) -> None:
        super().__init__(N_("No hours are noted for {year}: note some first."), year=str(year))


class HoursActions(Actions):
    """Records time given and sums it."""

    hours = reading(reads.hours_rows)
    hours_by_member = reading(reads.hours_sums)
    hours_year = reading(reads.hours_year)

    def save_hours(self, command: SaveHours) -> int:
        """Add or change an entry; its id."""
        with self._store.write("") as unit:
            assert command.person_id is not None
            person = unit.get(Party, command.person_id)
            unit.label(N_("Hours of {person} recorded"), person=person.name)
            return unit.save(HoursGiven, command.hours_id, command).id

    def add_hours_in_bulk(self, entries: Sequence[SaveHours]) -> None:
        """Take over many new entries in one action."""
        names = [each.name for each in fields(SaveHours) if each.name not in ("hours_id", "version")]
        with self._store.write(N_("Hours given")) as unit:
            unit.insert_rows(HoursGiven, [{name: getattr(each, name) for name in names} for each in entries])

    def remove_hours(self, hours_id: int, version: int | None = None) -> None:
        """Take an entry away."""
        with self._store.write("") as unit:
            row = unit.load(HoursGiven, hours_id, version)
            unit.label(N_("Hours of {person} removed"), person=unit.get(Party, row.person_id).name)
            unit.delete(row)

    def set_hour_rate(self, command: SetHourRate) -> None:
        """Set, correct or take away the rate of a day; all time given from then on follows. Raises ``Invalid``."""
        assert command.since is not None
        with self._store.write(N_("Hourly rate from {date} changed"), date=short_date(command.since)) as unit:
            row = record_with(unit.session, HourRate.since, command.since)
            if command.amount is not None:
                try:
                    amount = check_amount(command.amount, currency_of(unit.session))
                except WrongAmount as refusal:
                    raise Invalid({"amount": refusal}) from None
                row = row or HourRate(since=command.since)
                row.amount = amount
                unit.add(row)
            elif row is None:
                raise Invalid({"amount": Refusal(N_("No rate of yours begins on that day: type an amount."))})
            else:
                unit.delete(row)

    def print_hours(
        self,
        target: Path,
        year: int,
        progress: Progress | None = None,
        *,
        person_id: int | None = None,
        is_attestation: bool = False,
    ) -> int:
        """The sheet to sign, or the attestation, of one person or of all; the pages. Raises :class:`NoHours`."""
        with self._store.read() as unit:
            found = reads.hours_year(unit.session, year)
            head = stationery(unit.session, self._today(unit), self._store.person)
        make = papers.attestation if is_attestation else papers.sheet
        each = [make(lines, year, head) for lines in papers.by_person(found) if person_id in (None, lines[0].person_id)]
        if not each:
            raise NoHours(year)
        return write_summaries(target, each, progress)

    def print_hours_annex(self, target: Path, year: int) -> int:
        """What the annex of the accounts says of a financial year: the one that begins in ``year``, or that runs
        if that one has not begun; the pages. Raises :class:`NoHours`."""
        with self._store.read() as unit:
            own, last_on, today = association_row(unit.session), date(year, 12, 31), self._today(unit)
            period = membership_period(own.year_kind, own.year_start_month, today if today.year == year else last_on)
            days = period.starts_on, period.ends_on
            found = replace(reads.hours_year(unit.session, year), entries=reads.hours_between(unit.session, *days))
            periods = reads.volunteered(unit.session, *days)
            head = stationery(unit.session, self._today(unit), self._store.person)
        if not found.entries:
            raise NoHours(period.label)
        return write_summary(target, papers.annex(found, period.label, periods, head))
