"""Count a club's enrolments: renewals, and members by activity, age, sex and town."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from datetime import date
from itertools import pairwise
from typing import NamedTuple

from sqlalchemy import select

from secretariat.core.date_arithmetic import add_months
from secretariat.core.i18n import N_, _
from secretariat.core.text_normalization import normalize
from secretariat.features.annual_report.queries.figure_builders import (
    CountedFigure,
    build_balance_figure,
    build_count_figure,
    group_by_key,
    iter_recorded_movements,
)
from secretariat.features.annual_report.queries.report_context import UNKNOWN, ReportContext
from secretariat.features.annual_report.rules import AGE_BRACKETS, find_bracket_bound
from secretariat.features.dues.queries.classes import load_dropouts
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.members.models import Guardianship, Party
from secretariat.features.members.queries.dues_options import load_class_names
from secretariat.features.members.queries.former_places import load_former_guardian_towns
from secretariat.features.members.rules.age import compute_age, is_minor
from secretariat.features.members.rules.members import Gender, infer_gender, read_sex_field

_AGE_LABELS = {"minor": N_("Under 18"), "adult": N_("18 and over"), UNKNOWN: N_("Age not specified")}
_SEX_LABELS = {"female": N_("Women and girls"), "male": N_("Men and boys"), UNKNOWN: N_("Sex not specified")}
_SEX_BY_GENDER = {Gender.WOMAN: "female", Gender.MAN: "male", Gender.NONE: UNKNOWN}
_TOWN_ABBREVIATIONS = {"st": "saint", "ste": "sainte"}


class _Profile(NamedTuple):
    age: str
    age_band: str
    sex: str
    town: str


def count_enrolments(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the figures that only a club with enrolments for the season has."""
    members = context.members(span)
    yield build_count_figure("enrolled", map(context.build_member_line, members))
    yield from _count_renewals(context, span)

    taken = load_dropouts(context.session, span.first_on, span.last_on)
    taken.update((id_, activity_id) for id_, member in members.items() for activity_id in member.activity_ids)
    for activity_id, name in load_class_names(context.session).items():
        if pupil_ids := [id_ for id_ in members if (id_, activity_id) in taken]:
            yield build_count_figure(f"activity:{activity_id}", map(context.build_member_line, pupil_ids), name=name)

    profiles = _load_profiles(context, span)
    yield from _count_groups(
        context, "age", group_by_key(members, lambda id_: profiles[id_].age), _translate(_AGE_LABELS)
    )
    bands = {str(bound): _format_age_band(bound) for bound in AGE_BRACKETS} | {UNKNOWN: _(_AGE_LABELS[UNKNOWN])}
    by_band: dict[str, list[int]] = {str(bound): [] for bound in AGE_BRACKETS}  # a chart shows the empty ones too
    by_band |= group_by_key(members, lambda id_: profiles[id_].age_band)
    yield from _count_groups(context, "age_band", by_band, bands)
    yield from _count_groups(
        context, "sex", group_by_key(members, lambda id_: profiles[id_].sex), _translate(_SEX_LABELS)
    )
    yield from _count_towns(context, {id_: profiles[id_].town for id_ in members})


def _translate(labels: Mapping[str, str]) -> dict[str, str]:
    return {key: _(label) for key, label in labels.items()}


def _format_age_band(lower_bound: int) -> str:
    next_bound = dict(pairwise(AGE_BRACKETS)).get(lower_bound)
    if next_bound is None:
        return _("{least} years and over", least=lower_bound)
    return _("{least} to {most} years", least=lower_bound, most=next_bound - 1)


def _count_renewals(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Compare those enrolled with the members of the season before, whether or not departures were recorded."""
    members = context.members(span)
    arrivals, departures = context.list_movements(span)
    left = [line for line in departures if line.lead_id in members]

    former = context.enrolled(AccountingPeriod.from_months(add_months(span.first_on, -12), 12))
    if former is None and context.knows_movements(span):
        former = context.members_on(span.day_before)
    if former is None:
        # Only the joining dates can tell who is new.
        joined = [line for line in arrivals if line.lead_id in members]
        yield from iter_recorded_movements(joined, left)
        return

    joined = [context.build_member_line(id_, on=members[id_].joined_on) for id_ in members if id_ not in former]
    renewed = [context.build_member_line(id_) for id_ in former if id_ in members]
    not_renewed = [context.build_member_line(id_) for id_ in former if id_ not in members]

    yield build_count_figure("first_members", map(context.build_member_line, former))
    yield build_count_figure("joined", joined)
    yield build_count_figure("not_renewed", not_renewed)
    yield build_count_figure("left", left)
    yield build_balance_figure(joined, not_renewed)
    yield build_count_figure("loyalty", renewed, whole=len(former))


def _count_groups(
    context: ReportContext, family: str, groups: Mapping[str, list[int]], labels: Mapping[str, str]
) -> Iterator[CountedFigure]:
    """Yield a figure for each group of party ids, in the order of the labels; none if nothing is known."""
    if not any(party_ids for key, party_ids in groups.items() if key != UNKNOWN):
        return
    for key, label in labels.items():
        if key in groups:
            yield build_count_figure(f"{family}:{key}", map(context.build_member_line, groups[key]), name=label)


def _count_towns(context: ReportContext, towns: Mapping[int, str]) -> Iterator[CountedFigure]:
    """Yield a figure for each town, under its most frequent spelling; none if no town is known."""
    if not any(towns.values()):
        return
    for key, party_ids in group_by_key(towns, lambda id_: _build_town_key(towns[id_])).items():
        ((spelling, _count),) = Counter(towns[id_] for id_ in party_ids).most_common(1)
        name = _("Town not specified") if key == UNKNOWN else spelling
        yield build_count_figure(f"town:{key}", map(context.build_member_line, party_ids), name=name)


def _build_town_key(town: str) -> str:
    """Return the same key for « Saint-Rémy » and « ST REMY »."""
    words = re.findall(r"\w+", normalize(town))
    return "-".join(_TOWN_ABBREVIATIONS.get(word, word) for word in words) or UNKNOWN


def _load_profiles(context: ReportContext, span: AccountingPeriod) -> dict[int, _Profile]:
    """Load the age group, sex and town of the members by party id.

    The town is that of the last day. A child without one has that of the guardian whom she had then, or else of
    today's.
    """
    members = context.members(span)
    query = select(Party.id, Party.born_on, Party.civility, Party.extra, Guardianship.guardian_id)
    query = query.outerjoin(Guardianship, Guardianship.minor_id == Party.id)

    former_guardian_towns = load_former_guardian_towns(context.session, span.last_on)

    profiles = {}
    for party_id, born_on, civility, extra, guardian_id in context.session.execute(query).all():
        if party_id not in members:
            continue
        town = context.get_town(party_id, span.last_on) or former_guardian_towns.get(party_id, "")
        if not town and guardian_id is not None:
            town = context.get_town(guardian_id, span.last_on)
        profiles[party_id] = _Profile(*_find_age_groups(born_on, span.first_on), _find_sex(civility, extra), town)
    return profiles


def _find_age_groups(born_on: date | None, on: date) -> tuple[str, str]:
    """Return whether somebody is a minor or an adult, and the lower bound of her age bracket."""
    if born_on is None:
        return UNKNOWN, UNKNOWN
    bound = find_bracket_bound(max(0, compute_age(born_on, on)), AGE_BRACKETS)
    return "minor" if is_minor(born_on, on) else "adult", str(bound)


def _find_sex(civility: str, custom_values: Mapping[str, object]) -> str:
    """Read a custom field « Sexe », since children are seldom given a civility, or else the civility."""
    gender = read_sex_field(custom_values)
    return _SEX_BY_GENDER[infer_gender(civility) if gender is None else gender]
