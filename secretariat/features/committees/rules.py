"""Define the rules of committees and mandates (CA-1): their kinds, offices, titles and dates."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from datetime import date, timedelta

from secretariat.core.date_arithmetic import add_months
from secretariat.core.i18n import N_, TextChoices, _, get_choice_labels, pgettext
from secretariat.core.locale_formatting import format_list
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import normalize
from secretariat.core.working_days import next_working_day
from secretariat.features.association.rules import Territory
from secretariat.features.members.rules.members import Gender, infer_gender


class CommitteeKind(TextChoices):
    ASSEMBLY = "assembly", N_("General assembly")
    BOARD = "board", N_("Board of directors")
    BUREAU = "bureau", N_("Executive committee")
    COMMISSION = "commission", N_("Commission")
    CLUB = "club", N_("Club")
    COMMITTEE = "committee", N_("Committee")


class MandateFunction(TextChoices):
    PRESIDENT = "president", N_("President")
    CO_PRESIDENT = "co_president", N_("Co-president")
    VICE_PRESIDENT = "vice_president", N_("Vice-president")
    TREASURER = "treasurer", N_("Treasurer")
    DEPUTY_TREASURER = "deputy_treasurer", N_("Deputy treasurer")
    SECRETARY = "secretary", N_("Secretary")
    DEPUTY_SECRETARY = "deputy_secretary", N_("Deputy secretary")
    MEMBER = "member", N_("Board member")
    LEADER = "leader", N_("Group leader")


class MandateOrigin(TextChoices):
    ELECTED = "elected", N_("Election")
    REELECTED = "reelected", N_("Re-election")  # renews a mandate that was never entered
    CO_OPTED = "co_opted", N_("Co-opted")
    BY_RIGHT = "by_right", N_("Ex officio")


class SignaturePower(TextChoices):
    """List the ways in which a person may sign for the association; None means no such power (CA-2)."""

    SEPARATE = "separate", N_("Signs alone")
    JOINT = "joint", N_("Signs jointly")


# Committees whose seats are governed by the statutes.
GOVERNING_KINDS = frozenset({CommitteeKind.BOARD, CommitteeKind.BUREAU})
# Committees that members join, freely or by admission, rather than being elected.
JOINABLE_KINDS = frozenset({CommitteeKind.COMMISSION, CommitteeKind.CLUB, CommitteeKind.COMMITTEE})
DECLARATION_MONTHS = 3
# Assemblies are not held on the same day each year: a shorter gap does not interrupt a series of mandates.
MAX_GAP = timedelta(days=183)

PRESIDENCY = frozenset({MandateFunction.PRESIDENT, MandateFunction.CO_PRESIDENT})
SINGLE_OFFICES = frozenset({MandateFunction.PRESIDENT, MandateFunction.TREASURER, MandateFunction.SECRETARY})
ELECTED_ORIGINS = frozenset({MandateOrigin.ELECTED, MandateOrigin.REELECTED})
JOINING_LABELS = {False: N_("Open to every member"), True: N_("Subject to approval")}
ORIGIN_LABELS = get_choice_labels(MandateOrigin)
SIGNATURE_LABELS = get_choice_labels(SignaturePower)
PROTOCOL_ORDER = {
    function: rank
    for rank, function in enumerate(
        (
            MandateFunction.PRESIDENT,
            MandateFunction.CO_PRESIDENT,
            MandateFunction.VICE_PRESIDENT,
            MandateFunction.TREASURER,
            MandateFunction.DEPUTY_TREASURER,
            MandateFunction.SECRETARY,
            MandateFunction.DEPUTY_SECRETARY,
            MandateFunction.LEADER,
            MandateFunction.MEMBER,
        )
    )
}

# Separates the offices in a title such as « Trésorier et secrétaire ».
_TITLE_SEPARATOR = re.compile(r", | et | and ")

# The first match wins: « vice-présidente » is not a president.
_OFFICE_PATTERNS = (
    (MandateFunction.VICE_PRESIDENT, r"vice.?pres\w*"),
    (MandateFunction.CO_PRESIDENT, r"co.?pres\w*"),
    (MandateFunction.DEPUTY_TREASURER, r"tresor\w* adj\w*|vice.?tresor\w*"),
    (MandateFunction.DEPUTY_SECRETARY, r"secret\w* adj\w*|vice.?secret\w*"),
    (MandateFunction.PRESIDENT, r"presidente?|pdte?"),
    (MandateFunction.TREASURER, r"tresoriere?|treasurer"),
    (MandateFunction.SECRETARY, r"secretaire|secretary"),
    (MandateFunction.MEMBER, r"membre du bureau|assesseure?"),
)


def compute_precedence(function: MandateFunction, title: str) -> tuple[int, float]:
    """Return a sort key that puts « 1re vice-présidente » before « 2e », and unnumbered titles last."""
    number = re.match(r"[0-9]{1,2}", title)
    return PROTOCOL_ORDER[function], int(number.group()) if number else float("inf")


def guess_office(text: str) -> MandateFunction | None:
    """Return the office that a text such as « Trésorière adjointe » names; None for a former or honorary one."""
    folded = normalize(text)
    if re.search(r"\b(ancien\w*|ex|honneur|honoraire)\b", folded):
        return None

    for office, pattern in _OFFICE_PATTERNS:
        if re.search(rf"\b({pattern})\b", folded):
            return office
    return None


def parse_offices(text: str) -> tuple[tuple[MandateFunction, ...], str]:
    """Return the offices that a text names, and the text itself unless it is made of the usual titles."""
    office_by_usual_title = {}
    for office in MandateFunction:
        for civility in ("", "Mme"):
            office_by_usual_title[normalize(format_offices_title([office], civility))] = office

    title = " ".join(text.split())
    parts = [normalize(part) for part in _TITLE_SEPARATOR.split(title) if part]
    named_offices = {office_by_usual_title.get(part) or guess_office(part) for part in parts} - {MandateFunction.MEMBER}
    offices = tuple(office for office in PROTOCOL_ORDER if office in named_offices)

    is_usual = all(part in office_by_usual_title for part in parts)
    return offices, "" if is_usual else title


def find_feminine_title(text: str) -> str:
    """Return the usual title that a text gives in the feminine, such as « Trésorière »; otherwise an empty text."""
    offices, _title = parse_offices(text)
    if not offices:
        return ""

    feminine = format_offices_title(offices, "Mme")
    if normalize(text) == normalize(feminine) and feminine != format_offices_title(offices, ""):
        return feminine
    return ""


def list_held_offices(function: MandateFunction, title: str) -> tuple[MandateFunction, ...]:
    """Return a mandate's function, then the other offices of a title such as « Trésorier et secrétaire ».

    A plain member has none.
    """
    if function is MandateFunction.MEMBER:
        return ()

    offices = [function]
    for part in _TITLE_SEPARATOR.split(title)[1:]:
        office = guess_office(part)
        if office is not None and office is not MandateFunction.MEMBER:
            offices.append(office)
    return tuple(offices)


def find_joint_offices(title: str) -> set[MandateFunction]:
    """Return the offices that a title such as « Co-trésorière » names as shared."""
    parts = [part for part in _TITLE_SEPARATOR.split(title) if re.match(r"co\b", normalize(part))]
    return {office for part in parts if (office := guess_office(part))}


def expand_presidency(offices: set[MandateFunction]) -> set[MandateFunction]:
    """Count president and co-president as one office."""
    return offices | PRESIDENCY if offices & PRESIDENCY else offices


def get_mandate_end(planned_end_on: date | None, ended_on: date | None) -> date | None:
    """Return a mandate's actual end date, otherwise its planned one; None if open-ended.

    This is for comparing entered periods. ``MandateRow.is_in_office`` says who is in office.
    """
    return ended_on or planned_end_on


def do_periods_overlap(first: tuple[date, date | None], second: tuple[date, date | None]) -> bool:
    """Return whether two periods overlap, other than by one ending on the date that the other starts.

    This allows re-election on a mandate's last date.
    """
    first_start, first_end = first
    second_start, second_end = second
    if first_start == second_start:
        return True
    return (second_end is None or first_start < second_end) and (first_end is None or second_start < first_end)


def compute_renewal_lots(seats: int, count: int = 3) -> tuple[int, ...]:
    """Split seats into ``count`` renewal lots and return their sizes, largest first (CA-3)."""
    return tuple((seats + count - rank) // count for rank in range(1, count + 1))


def compute_planned_end(starts_on: date, term_months: int | None) -> date | None:
    """Return the end date of a mandate lasting ``term_months``, or None without a term."""
    return None if term_months is None else add_months(starts_on, term_months)


class MandateTerm(Struct, frozen=True, kw_only=True):
    """Hold the dates of one mandate; ``counts`` is false for a co-option, which is not a term of its own."""

    starts_on: date
    ends_on: date | None
    counts: bool = True


def count_successive_terms(terms: Iterable[MandateTerm], on: date) -> int:
    """Count a person's consecutive terms up to a date; 0 if the last one ended long before (CA-4, CA-5)."""
    started = sorted((term for term in terms if term.starts_on <= on), key=lambda term: term.starts_on, reverse=True)
    count = 0
    next_start = on
    for term in started:
        if term.ends_on is not None and next_start - term.ends_on > MAX_GAP:
            break
        if term.counts:
            count += 1
        next_start = term.starts_on
    return count


class DeclarationDeadline(Struct, frozen=True, kw_only=True):
    """Hold a deadline (``target``) and the first working day on or after it (``rolled``)."""

    target: date
    rolled: date


def compute_declaration_deadline(changed_on: date, territory: Territory) -> DeclarationDeadline:
    """Compute the deadline for declaring a change of officers: three calendar months (AG-38)."""
    target = add_months(changed_on, DECLARATION_MONTHS)
    return DeclarationDeadline(target=target, rolled=next_working_day(target, territory.value))


def format_mandate_title(
    function: MandateFunction, title: str = "", civility: str = "", kind: CommitteeKind = CommitteeKind.BOARD
) -> str:
    """Return the custom title if any, otherwise the function's title in the holder's gender (CA-1).

    An ordinary member is « Administrateur » or « Administratrice » on a board, and « Membre » elsewhere.
    """
    if title.strip():
        return title.strip()
    if function is MandateFunction.MEMBER and kind is not CommitteeKind.BOARD:
        return pgettext("function", "Member")
    return _get_feminine_title(function) if infer_gender(civility) is Gender.WOMAN else _(function.label)


def format_offices_title(offices: Sequence[MandateFunction], civility: str) -> str:
    """Return the title of a person with one or several offices: « Trésorière et secrétaire »."""
    first, *others = (format_mandate_title(office, "", civility, CommitteeKind.BUREAU) for office in offices)
    return format_list([first, *map(str.lower, others)])


def neutralise_title(title: str, civility: str) -> str:
    """Name the office, « Trésorerie », in place of its holder if the civility is unknown. Custom titles are kept."""
    if infer_gender(civility) is not Gender.NONE:
        return title

    neutral_by_label = {
        _(function.label).lower(): neutral
        for function, neutral in (
            (MandateFunction.PRESIDENT, pgettext("any gender", "president")),
            (MandateFunction.CO_PRESIDENT, pgettext("any gender", "co-president")),
            (MandateFunction.VICE_PRESIDENT, pgettext("any gender", "vice-president")),
            (MandateFunction.TREASURER, pgettext("any gender", "treasurer")),
            (MandateFunction.DEPUTY_TREASURER, pgettext("any gender", "deputy treasurer")),
            (MandateFunction.SECRETARY, pgettext("any gender", "secretary")),
            (MandateFunction.DEPUTY_SECRETARY, pgettext("any gender", "deputy secretary")),
            (MandateFunction.MEMBER, pgettext("function", "Member").lower()),
        )
    }

    parts = _TITLE_SEPARATOR.split(title.lower())
    if not all(part in neutral_by_label for part in parts):
        return title
    return format_list([neutral_by_label[part] for part in parts]).capitalize()


def _get_feminine_title(function: MandateFunction) -> str:
    return {
        MandateFunction.PRESIDENT: pgettext("feminine", "President"),
        MandateFunction.CO_PRESIDENT: pgettext("feminine", "Co-president"),
        MandateFunction.VICE_PRESIDENT: pgettext("feminine", "Vice-president"),
        MandateFunction.TREASURER: pgettext("feminine", "Treasurer"),
        MandateFunction.DEPUTY_TREASURER: pgettext("feminine", "Deputy treasurer"),
        MandateFunction.SECRETARY: pgettext("feminine", "Secretary"),
        MandateFunction.DEPUTY_SECRETARY: pgettext("feminine", "Deputy secretary"),
        MandateFunction.MEMBER: pgettext("feminine", "Board member"),
        MandateFunction.LEADER: pgettext("feminine", "Group leader"),
    }[function]
