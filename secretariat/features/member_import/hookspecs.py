"""Declare the hooks through which higher features take part in an import of members."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol

from secretariat.core.registry import Hook
from secretariat.core.structs import Struct
from secretariat.features.member_import.list_kinds import ListKind

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.features.member_import.club_columns import ColumnRole
    from secretariat.features.member_import.imported_lines import ImportedLines
    from secretariat.features.member_import.order_columns import OrderColumns
    from secretariat.features.member_import.rate_matching import RateMatcher
    from secretariat.features.member_import.rows import (
        Difference,
        ImportAnswers,
        ListedDebt,
        ListedPaymentsSummary,
        ListedSeasonSummary,
        ListedTotals,
        RateAnswer,
    )
    from secretariat.features.members.rules.discounts import Discount
    from secretariat.formats.table_reader import ParsedTable
    from secretariat.importing.left_out import LeftOutAmount
    from secretariat.importing.values import ValueQuestion


TICKET_LIST_CHECKS: Hook[Callable[[Sequence[str]], bool]] = Hook()
"""Return whether a file with these column headers holds tickets, and must not be imported as members."""

ACTION_SEASONS: Hook[Callable[[Session, Collection[int]], Mapping[int, int]]] = Hook()
"""Load by journal entry id the starting year of the season that an action was about, if it wrote an enrolment."""


class UnchangedChoices(NamedTuple):
    """Hold the rate, the activities and the discount that a line gives and that the member's record already has."""

    rate: str = ""
    activities: tuple[str, ...] = ()
    discount: Discount | None = None


class ListedMember(NamedTuple):
    """Hold one imported line, whose cells may tell of a payment.

    Persons are given by reference; see ``member_refs``.

    Attributes:
        line: Its number in the file.
        values: The member's imported fields. A known member's rate and state are there only if they change.
        rate_sharers: The persons who owe one household rate with this member, this member included.
        couple: The two people of a line that was split; else empty.
        own_columns: The columns of a split line that held one value for each person.
        former_rate: The rate on a known member's record.
        activities: The names of the member's activities, if the list changes them.
        discount: The member's discount, if the list changes it.
        has_discount: Whether the line gives a discount, changed or not.
        new_household: The persons of the member's household, if the list changes it.
        imported_hashes: The hashes of the values that were last imported for this member.
        may_have_paid: False under a heading such as « Impayés ».
        relatives: The persons for whom this member may have paid: her probable household, and namesakes beside her.
        activity_columns: The activities of this line, as (column, name).
        unchanged: What the line gives without changing the record. The season's enrolment may still lack it.
    """

    position: int
    line: int
    cells: Sequence[str]
    ref: int
    values: Mapping[str, Any]
    rate_sharers: frozenset[int]
    couple: frozenset[int] = frozenset()
    own_columns: frozenset[int] = frozenset()
    name: str = ""
    former_rate: str = ""
    activities: tuple[str, ...] | None = None
    discount: Discount | None = None
    has_discount: bool = False
    new_household: frozenset[int] = frozenset()
    imported_hashes: str = ""
    may_have_paid: bool = True
    relatives: frozenset[int] = frozenset()
    activity_columns: Sequence[tuple[int, str]] = ()
    unchanged: UnchangedChoices = UnchangedChoices()


class NewPrices(NamedTuple):
    """Hold the rates and the activities that an import creates."""

    rates: Sequence[RateAnswer] = ()
    activities: Sequence[RateAnswer] = ()


class ListedDuesSource(Struct, frozen=True, kw_only=True):
    """Hold a member list with the field key of each column, and what the user has said about its dues.

    ``roles`` gives by position the columns whose use is known. ``records_payments`` is None until she is asked.
    Without ``may_set_amounts``, which is a matter of role, dues only follow the records.
    """

    table: ParsedTable
    keys: Sequence[str]
    today: date
    answers: ImportAnswers
    roles: Mapping[int, ColumnRole]
    records_payments: bool | None
    may_set_amounts: bool
    was_imported: bool
    order_columns: OrderColumns | None = None
    kind: ListKind = ListKind.ENROLMENTS


class LinePaymentsPreview(Struct, frozen=True, kw_only=True):
    """Hold the dues, payments and warnings that one imported line yields; ``columns`` are fully used by them.

    ``hashes`` stand for its amount due at the next import. With ``keeps_enrolment``, what the line changes on the
    record counts only from the next season.
    """

    columns: tuple[int, ...] = ()
    payments: tuple[Difference, ...] = ()
    warnings: tuple[str, ...] = ()
    hashes: tuple[str, ...] = ()
    keeps_enrolment: bool = False
    unclear_columns: tuple[int, ...] = ()
    """The columns whose amount due is not understood."""


class OrderedChoice(Struct, frozen=True, kw_only=True):
    """Hold what a line of an order puts on its member's record. An empty one changes nothing there.

    ``declined`` are the options that the form offered and that she did not take.
    """

    sets_rate: bool = False
    activities: frozenset[str] = frozenset()
    declined: frozenset[str] = frozenset()
    is_duplicate: bool = False


class ListedOrders(Protocol):
    """Interpret the lines of a list of online orders, given the orders that were imported before."""

    def is_erased(self, name: str, cells: Sequence[str]) -> bool:
        """Return whether a line was imported for somebody who has been anonymised since."""

    def find_earlier_joining(self, party_id: int) -> date | None:
        """Return the date of a new order that predates the one by which a member joined. Read the choices first."""

    def read_choices(
        self, lines: Sequence[ListedMember], rates: RateMatcher, activities: RateMatcher | None
    ) -> Mapping[int, OrderedChoice]:
        """Return by position what each line chooses. ``activities`` is None where members take none."""


class ListedDuesLoader(Protocol):
    """Save the dues of a list that has been compared."""

    @property
    def recorded(self) -> int:
        """Return the number of payments that ``record`` saved."""

    @property
    def proposed_family_discount(self) -> str:
        """Return in words the family discount that ``record`` found in the list and the season lacked; else ""."""

    def prepare(self, unit: WriteUnit) -> str:
        """Write what the compared lines depend on. Return a note if they must then be compared again, else "".

        Raises ``UnpricedSeasonError``.
        """

    def settle(self, unit: WriteUnit, line_keys: Mapping[int, int]) -> tuple[ListedDebt, ...]:
        """Return the debts that a list without payments has created, and settle those that are not owed.

        Call it after ``record``. ``line_keys`` are by party id.
        """

    def load_totals(self, session: Session, party_ids: Collection[int]) -> ListedTotals:
        """Load the season's totals for the members of the list, once it is written."""

    def add_prices(self, unit: WriteUnit) -> None:
        """Create the new rates and activities, before any record is written."""

    def record(self, unit: WriteUnit, new_ids: Mapping[int, int], file_name: str, paid_on: date) -> dict[int, str]:
        """Enrol, record the payments, and return why some lines could not be recorded, by position.

        ``new_ids`` gives the party ids of the new members by reference. ``paid_on`` dates the undated payments.
        """


class ListedPayments(Protocol):
    """Read the amounts due and the payments of an imported member list, without writing."""

    @property
    def notes(self) -> Collection[str]:
        """Return the remarks about the list as a whole."""

    @property
    def columns(self) -> frozenset[int]:
        """Return the columns that describe the payments of years that can take them."""

    @property
    def rate_amounts(self) -> Mapping[str, Decimal]:
        """Return the amount of each rate of the list's season, by name, in display order."""

    @property
    def needs_prices(self) -> bool:
        """Return whether dues are called, and each category on the list needs a price for want of a scale."""

    @property
    def activity_amounts(self) -> Mapping[str, Decimal]:
        """Return the price of each activity that the list's season offers, by name, in display order."""

    @property
    def newcomers_join_on(self) -> date | None:
        """Return the joining date of the new members whose line has none, if the list's season tells it."""

    @property
    def season_starts_on(self) -> date:
        """Return the first day of the list's season."""

    @property
    def default_headcount_date(self) -> date:
        """Return the date of a known member's new headcount, if the list gives none."""

    @property
    def later_enrolled_ids(self) -> Collection[int]:
        """Return the party ids of those enrolled for a season after the list's; none if the list names no season."""

    @property
    def orders(self) -> ListedOrders | None:
        """Return the reader of the orders, if the list is one of online orders."""

    def add_tax(self, cells: Sequence[str]) -> Sequence[str]:
        """Return a line's cells with the tax added to its amounts before tax. The other methods take such cells."""

    def read_price(self, cells: Sequence[str]) -> Decimal | None:
        """Return the amount asked of a member, if a column other than that of the payment gives it."""

    def compare(
        self, iter_lines: Callable[[], Iterable[ListedMember]], new_prices: NewPrices
    ) -> Iterator[tuple[int, LinePaymentsPreview]]:
        """Yield the position and the preview of each line that tells of dues."""

    def list_value_questions(self) -> Sequence[ValueQuestion]:
        """Return one question per value of the compared lines that says neither paid nor unpaid."""

    def list_left_out(self, skipped: Iterable[ListedMember]) -> Sequence[LeftOutAmount]:
        """Return the money that is neither recorded nor known, also of the ``skipped`` lines that were not compared."""

    def summarize(self) -> ListedPaymentsSummary: ...

    def summarize_season(self) -> ListedSeasonSummary: ...


class DuesImport(NamedTuple):
    """The reader of the dues in a list, and the loader of what its ``compare`` finds."""

    reader: ListedPayments
    loader: ListedDuesLoader


LISTED_PAYMENTS: Hook[Callable[[Session, ListedDuesSource], DuesImport]] = Hook()
"""Open the import of the dues in a member list. Raises ``UserError`` if the named season takes no enrolments."""


class ListedSignatures(Protocol):
    """The signatures of charters that a list adds. Members are given by reference; see ``member_refs``."""

    def describe(self, ref: int) -> Iterable[Difference]:
        """Return one change for each signature that a member gains."""

    def iter_notes(self) -> Iterator[str]:
        """Yield the sentences that count the signatures and announce the new charters."""

    def write(self, unit: WriteUnit, new_ids: Mapping[int, int]) -> None:
        """Record the signatures, and create the missing charters. ``new_ids`` are the new party ids by reference."""


class SignatureColumns(Protocol):
    """The charters whose signatures a column may hold. A charter is given by its title, and need not exist yet."""

    @property
    def titles(self) -> Sequence[str]:
        """Return the titles of the existing charters."""

    def propose_title(self, header: str) -> str:
        """Return the title of a new charter for a column."""

    def detect(self, table: ParsedTable, custom_titles: Collection[str]) -> dict[int, str]:
        """Return the charter of each column of signatures, by position. A custom field's column creates none."""

    def read(self, session: Session, lines: ImportedLines) -> ListedSignatures:
        """Read the mapping's ``charter_columns``, and add a warning to each draft whose cell cannot be used."""


SIGNATURE_COLUMNS: Hook[Callable[[Session, date], SignatureColumns]] = Hook("signature_import")
"""Load the charters, given today's date."""
