"""Build the questions about what a list is and what its columns mean, and apply the answers to its mapping."""

import re
from collections.abc import Collection, Sequence
from dataclasses import replace
from decimal import Decimal

from secretariat.core.i18n import N_
from secretariat.core.structs import Struct
from secretariat.features.member_import.amount_cells import is_blank, sum_cell
from secretariat.features.member_import.club_columns import (
    COLUMN_ROLE_LABELS,
    DETAIL_ROLES,
    DUE_ROLES,
    GIFT_ROLES,
    PAID_ROLES,
    PART_PAYMENT_ROLES,
    ColumnRole,
)
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.member_import.money_titles import TitleHint, find_title_hint, is_gift_title
from secretariat.features.member_import.order_columns import OrderColumns
from secretariat.features.members.fields.cell_parsers import parse_cancelled_status
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_reader import ParsedTable
from secretariat.importing.cells import SAMPLE_ROW_COUNT, are_mostly
from secretariat.importing.figure_columns import NOT_IMPORTED, FigureColumn, FigureMeaning

_SAMPLE_COUNT = 3
_PAYMENT_ROLES = (ColumnRole.PAYMENT, ColumnRole.INSTALMENT)
_DISCOUNT_ROLES = (ColumnRole.DISCOUNT, ColumnRole.DEDUCTION)
_SUM_ROLES = {*DUE_ROLES, *PAID_ROLES, *_DISCOUNT_ROLES, *GIFT_ROLES, ColumnRole.SUBTOTAL} - {ColumnRole.PAID_MARK}
_ORDER_ROLES = {"price": ColumnRole.FEE, "promo": ColumnRole.DEDUCTION, "gift": ColumnRole.GIFT}
_OTHER_SEASON_PRICE = N_("Amount for another season")
_MARK_MEANINGS = (
    FigureMeaning(ColumnRole.PAID_MARK, N_("Members who have paid in full"), is_count=True),
    FigureMeaning(ColumnRole.INFORMATION, N_("Members who have not paid yet"), is_count=True),
)


class ActivityCandidate(Struct, frozen=True, kw_only=True):
    """An offer to read a column as activities, by giving it ``role``. ``sample`` shows a few of its cells."""

    position: int
    header: str
    sample: str
    role: ColumnRole
    is_chosen: bool


def settle_mapping(mapping: MemberColumnMapping, *, names_season: bool) -> MemberColumnMapping:
    """Return the mapping by which a list is read: with its kind, and without a role for each column that waits.

    Its ``asked`` are then exactly the columns that wait. ``names_season`` says that the user named a season.
    """
    proposed = mapping.asked.intersection(mapping.roles)
    amounts = {position for position in proposed if mapping.roles[position] not in DETAIL_ROLES}
    kind = _choose_kind(mapping, names_season=names_season)
    roles = dict(mapping.roles)
    waiting = mapping.asked - proposed

    if kind is ListKind.PAYMENTS:
        unread_roles = _SUM_ROLES - {*_PAYMENT_ROLES, *GIFT_ROLES}
        unread = [position for position, role in roles.items() if role in unread_roles]
        roles |= dict.fromkeys(unread, ColumnRole.INFORMATION)
        # A bank or the rank of an instalment describes the payment, and is no field of the member.
        used = roles.keys() | mapping.custom_columns.keys() | waiting
        keys = ("" if key == KEPT_AS_EXTRA and index not in used else key for index, key in enumerate(mapping.keys))
        mapping = replace(mapping, keys=tuple(keys))
    elif kind is ListKind.ENROLMENTS:
        waiting |= amounts
        # How or when somebody pays does not prove that she has.
        if not waiting and set(roles.values()).isdisjoint(PAID_ROLES) and set(roles.values()).intersection(DUE_ROLES):
            waiting = proposed
    elif mapping.chosen_kind is ListKind.CONTACTS:
        unread = [position for position, role in roles.items() if role in PAID_ROLES or position in mapping.figures]
        roles |= dict.fromkeys((*unread, *waiting), ColumnRole.INFORMATION)
        waiting = frozenset()

    return replace(
        mapping,
        roles={position: role for position, role in roles.items() if position not in waiting},
        asked=waiting,
        kind=kind,
        is_kind_open=kind is ListKind.PAYMENTS and mapping.chosen_kind is None and bool(amounts),
    )


def _choose_kind(mapping: MemberColumnMapping, *, names_season: bool) -> ListKind:
    """Return the user's kind, or else the detected one unless the roles that she gave rule it out."""
    roles = set(mapping.roles.values())
    kind = mapping.chosen_kind or mapping.kind
    if kind is ListKind.CONTACTS and names_season:
        return ListKind.ENROLMENTS
    awaits_sums = mapping.records_dues is not False and mapping.asked & mapping.figures
    has_sums = awaits_sums or roles.intersection((*DUE_ROLES, *PAID_ROLES, *GIFT_ROLES))
    if mapping.chosen_kind or (kind is ListKind.CONTACTS and not has_sums):
        return kind
    return kind if kind is ListKind.PAYMENTS and roles.isdisjoint(DUE_ROLES) else ListKind.ENROLMENTS


def answer_figure(headers: Sequence[str], mapping: MemberColumnMapping, position: int, key: str) -> MemberColumnMapping:
    """Return the mapping with the meaning of a column, which also goes for those that wait and only differ by a rank.

    « Échéance 1 » thus answers for « Échéance 2 ». ``key`` is a role, or that of ``NOT_IMPORTED``.
    """
    figures = mapping.figures
    positions = {position}
    if position in mapping.asked:
        figures |= positions
        title = _remove_rank(headers[position])
        positions.update(other for other in mapping.asked & mapping.figures if _remove_rank(headers[other]) == title)

    for answered in positions:
        if key == NOT_IMPORTED.key:
            mapping = mapping.with_column(answered, "")
        else:
            mapping = mapping.with_column(answered, KEPT_AS_EXTRA, role=ColumnRole(key))
    return replace(mapping, figures=figures)


def _remove_rank(header: str) -> list[str]:
    return re.sub(rf"{TitleHint.PERIOD.value}|\d+\w*", "", " ".join(split_header_words(header))).split()


def list_figure_columns(
    headers: Sequence[str], lines: Sequence[Sequence[str]], mapping: MemberColumnMapping, other_season: Collection[int]
) -> tuple[FigureColumn, ...]:
    """Return the columns of sums of a settled mapping, with their totals on the members' ``lines``.

    ``other_season`` holds the positions of those whose titles name another season than the list's.
    """
    priced = {position for position, role in mapping.roles.items() if role in (*DUE_ROLES, *_DISCOUNT_ROLES)}
    priced = priced.difference(other_season)
    summed = {position for position, role in mapping.roles.items() if role in _SUM_ROLES}
    columns = []
    for position in sorted(mapping.figures | mapping.asked | summed):
        cells = [line[position] for line in lines if not is_blank(line[position])]
        role = mapping.roles.get(position)
        total = abs(sum(filter(None, map(sum_cell, cells)), Decimal(0)))
        fills_field = mapping.keys[position] not in ("", KEPT_AS_EXTRA) or position in mapping.charter_columns
        if fills_field or not cells or (position not in mapping.asked | mapping.figures and not total):
            continue

        meaning = str(role or ColumnRole.INFORMATION) if mapping.keys[position] else NOT_IMPORTED.key
        is_count = role not in _SUM_ROLES and not are_mostly(sum_cell, cells[:SAMPLE_ROW_COUNT])
        roles = _list_roles(lines[:SAMPLE_ROW_COUNT], mapping, position)
        roles = _add_gift_roles(roles, headers[position], mapping)
        labels = {offered: COLUMN_ROLE_LABELS[offered] for offered in roles}
        if role in DUE_ROLES and position in other_season:
            labels[role] = _OTHER_SEASON_PRICE
        elif role is ColumnRole.PRICE and priced == {position} and ColumnRole.AMOUNT_DUE in roles:
            meaning = str(ColumnRole.AMOUNT_DUE)  # the only part is the whole
        meanings = tuple(FigureMeaning(offered, text) for offered, text in labels.items())
        column = FigureColumn(
            position=position,
            header=headers[position],
            total=Decimal(len(cells)) if is_count else total,
            meanings=_MARK_MEANINGS if is_count else meanings,
            meaning="" if position in mapping.asked else meaning,
            is_count=is_count,
        )
        columns.append(column)
    return tuple(columns)


def list_order_figures(table: ParsedTable, orders: OrderColumns) -> tuple[FigureColumn, ...]:
    """Return the columns of sums of a list of orders, with their totals on the orders that stand."""
    roles = dict.fromkeys(orders.option_price_positions, ColumnRole.ACTIVITY)
    roles |= {orders.positions[key]: role for key, role in _ORDER_ROLES.items() if key in orders.positions}
    meanings = {position: FigureMeaning(role, COLUMN_ROLE_LABELS[role]) for position, role in roles.items()}
    meanings |= dict.fromkeys(orders.unknown_amount_positions, NOT_IMPORTED)
    lines = [row.cells for row in table.rows if not parse_cancelled_status(orders.get_cell(row.cells, "status"))]

    columns = []
    for position, meaning in sorted(meanings.items()):
        cells = [line[position] for line in lines]
        if meaning.key == ColumnRole.GIFT:  # it is the order's, so several lines may repeat it
            cells = [cell for _order, cell in {(orders.get_cell(line, "order"), line[position]) for line in lines}]
        if total := abs(sum(filter(None, map(sum_cell, cells)), Decimal(0))):
            column = FigureColumn(
                position=position,
                header=table.headers[position],
                total=total,
                meanings=(meaning,),
                meaning=str(meaning.key),
                is_fixed=True,
            )
            columns.append(column)
    return tuple(columns)


def _list_roles(lines: Sequence[Sequence[str]], mapping: MemberColumnMapping, position: int) -> list[ColumnRole]:
    """Return the meanings that make sense for a column of sums, beside the other columns."""
    if mapping.chosen_kind is ListKind.CONTACTS and mapping.kind is ListKind.CONTACTS:
        return [ColumnRole.INFORMATION]
    if mapping.chosen_kind is ListKind.PAYMENTS:
        return [*_PAYMENT_ROLES, ColumnRole.INFORMATION]

    others = {role for other, role in mapping.roles.items() if other != position}
    roles = [ColumnRole.AMOUNT_DUE, ColumnRole.PAYMENT, ColumnRole.BALANCE, ColumnRole.PRICE, ColumnRole.DEDUCTION]
    if mapping.asked - {position} or others & {*DUE_ROLES, *_PAYMENT_ROLES, *PART_PAYMENT_ROLES}:
        roles.insert(2, ColumnRole.INSTALMENT)
    if ColumnRole.AMOUNT_DUE in others:
        roles.remove(ColumnRole.AMOUNT_DUE)
        roles.append(ColumnRole.DEDUCTED_PAYMENT)
    if _is_below_instalments(lines, mapping, position):
        roles.remove(ColumnRole.PAYMENT)
    if "name" not in mapping.keys:  # a list of persons
        roles.append(ColumnRole.ACTIVITY)
    return list(dict.fromkeys((*roles, mapping.roles.get(position, ColumnRole.INFORMATION), ColumnRole.INFORMATION)))


def _add_gift_roles(roles: list[ColumnRole], header: str, mapping: MemberColumnMapping) -> list[ColumnRole]:
    """Offer a column as gifts: first if its title says so, and last if its title says nothing."""
    if mapping.kind is ListKind.CONTACTS and mapping.chosen_kind is ListKind.CONTACTS:
        return roles

    has_total = not {ColumnRole.AMOUNT_DUE, *_PAYMENT_ROLES}.isdisjoint(mapping.roles.values())
    gifts = GIFT_ROLES if has_total else (ColumnRole.GIFT,)
    if is_gift_title(header):
        return list(dict.fromkeys((*gifts, *roles)))
    if find_title_hint(header) is TitleHint.NONE:
        return list(dict.fromkeys((*roles, *gifts)))
    return roles


def _is_below_instalments(lines: Sequence[Sequence[str]], mapping: MemberColumnMapping, position: int) -> bool:
    """Return whether a column is lower than the instalments wherever a line has both, and so is not their total."""
    parts = [other for other, role in mapping.roles.items() if role is ColumnRole.INSTALMENT and other != position]
    are_lower = []
    for cells in lines:
        amount = sum_cell(cells[position])
        instalments = sum(sum_cell(cells[part]) or 0 for part in parts)
        if amount and instalments:
            are_lower.append(amount < instalments)
    return bool(are_lower) and all(are_lower)


def list_activity_candidates(
    headers: Sequence[str], lines: Sequence[Sequence[str]], mapping: MemberColumnMapping
) -> tuple[ActivityCandidate, ...]:
    """Return the columns to show under « Quelle colonne indique les cours ? »."""
    candidates = []
    for position, role in mapping.activity_candidates.items():
        cells = list(dict.fromkeys(line[position] for line in lines if not is_blank(line[position])))
        candidates.append(
            ActivityCandidate(
                position=position,
                header=headers[position],
                sample=", ".join(cells[:_SAMPLE_COUNT]),
                role=role,
                is_chosen=mapping.roles.get(position) is role,
            )
        )
    return tuple(candidates)
