"""The columns of the members' table: those of the design, then every other field for whoever wants it."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache
from operator import itemgetter
from typing import Any

from secretariat.base import formats
from secretariat.base.i18n import _, pgettext
from secretariat.base.text import fold
from secretariat.directory.rows import OTHER_FACTS, MemberRow
from secretariat.members.rules import CHANNEL_LABELS, PARTY_KIND_LABELS
from secretariat.members.rules.extra import ExtraField, ExtraKind, extra_text, extra_value
from secretariat.members.transfer.current import shown
from secretariat.members.transfer.fields import BY_KEY
from secretariat.ui.members import words
from secretariat.ui.members.setting import Setting
from secretariat.ui.widgets.columns import Column, tick_column

# Shown on a wide window unless the user chose otherwise.
WIDE_COLUMNS = ("email", "college")


# « Ville (dépt) » is two columns in a file, so that it can be read back.
_CITY = (
    Column(key="city", title=lambda: _("City")),
    Column(key="departement", title=lambda: _("Département")),
)


def member_columns(setting: Callable[[], Setting]) -> tuple[Column, ...]:
    """``setting`` gives the currency and the year of the moment, and the fields beside the columns."""

    def money(name: str) -> Callable[[MemberRow], str]:
        return lambda row: formats.money(getattr(row, name), setting().currency) if getattr(row, name) else ""

    return (
        tick_column(),
        Column(key="number", title=lambda: _("No."), kind="muted", width=58, is_brief=True, sort=words.number_order),
        Column(
            key="name",
            title=lambda: pgettext("column", "Organisation"),
            kind="strong",
            width=214,
            min_width=150,
            max_width=320,
            stretch=6,
            sort=lambda row: row.sort_key,
            tip=lambda row: row.name,
            is_brief=True,
        ),
        Column(
            key="representative",
            title=lambda: pgettext("column", "Representative"),
            width=138,
            stretch=1,
            min_width=96,
            sort_text=_last_word_first,
        ),
        Column(
            key="email", title=lambda: _("E-mail"), kind="muted", width=230, stretch=2, min_width=120, is_hidden=True
        ),
        Column(
            key="city",
            title=lambda: _("Town (dept)"),
            text=words.city_text,
            kind="muted",
            width=136,
            stretch=1,
            min_width=96,
            sort=lambda row: _folded(row.city) or None,
            written=_CITY,
            is_brief=True,
        ),
        Column(
            key="headcount",
            title=lambda: _("Headcount"),
            kind="number",
            width=68,
            text=lambda row: "" if row.headcount is None else formats.number(row.headcount),
            value=lambda row: row.headcount,
        ),
        Column(key="college", title=lambda: _("College"), kind="muted", width=130, is_hidden=True),
        Column(
            key="status",
            title=lambda: _("Status"),
            text=lambda row: words.status_word(row.status),
            kind="pill",
            width=108,
            tone=lambda row: words.STATUS_LOOKS[row.status][0],
            sign=lambda row: words.STATUS_LOOKS[row.status][1],
            is_brief=True,
        ),
        Column(
            key="dues",
            title=lambda: pgettext("column", "Dues {year}", year=setting().year_label),
            kind="icon_text",
            width=170,
            text=lambda row: words.dues_text(row, setting().currency),
            sign=lambda row: words.dues_look(row)[1],
            tone=lambda row: words.dues_look(row)[2],
            sort=words.dues_order,
        ),
        Column(key="short_name", title=lambda: _("Short name"), width=110, is_hidden=True),
        Column(
            key="kind",
            title=lambda: _("Kind"),
            text=lambda row: _(PARTY_KIND_LABELS[row.kind]),
            kind="muted",
            width=104,
            is_hidden=True,
        ),
        Column(key="legal_form", title=lambda: _("Legal form"), kind="muted", width=104, is_hidden=True),
        Column(
            key="siret",
            title=lambda: "SIRET",
            text=lambda row: formats.siret(row.siret),
            kind="muted",
            value=lambda row: row.siret,
            width=150,
            is_hidden=True,
        ),
        Column(
            key="ridet",
            title=lambda: "RIDET",
            text=lambda row: formats.ridet(row.ridet),
            kind="muted",
            value=lambda row: row.ridet,
            width=120,
            is_hidden=True,
        ),
        Column(
            key="phone",
            title=lambda: _("Phone"),
            text=lambda row: formats.phone(row.phone) if row.phone else "",
            kind="muted",
            width=122,
            is_hidden=True,
        ),
        Column(key="postcode", title=lambda: _("Postcode"), kind="muted", width=92, is_hidden=True),
        Column(
            key="departement",
            title=lambda: _("Département"),
            kind="muted",
            width=140,
            is_hidden=True,
            text=lambda row: words.departement_words(row.departement) if row.departement else "",
            sort=lambda row: row.departement or None,
        ),
        Column(key="category", title=lambda: _("Category"), kind="muted", width=140, is_hidden=True),
        Column(
            key="domains",
            title=lambda: _("Domains"),
            text=lambda row: ", ".join(row.domains),
            kind="muted",
            width=200,
            is_hidden=True,
        ),
        Column(
            key="channel",
            title=lambda: _("Written to by"),
            text=lambda row: _(CHANNEL_LABELS[row.channel]),
            kind="muted",
            width=100,
            is_hidden=True,
        ),
        Column(
            key="joined_on",
            title=lambda: _("Joined on"),
            kind="muted",
            width=104,
            is_hidden=True,
            text=lambda row: formats.short_date(row.joined_on) if row.joined_on else "",
            value=lambda row: row.joined_on,
        ),
        Column(
            key="left_on",
            title=lambda: _("Left on"),
            kind="muted",
            width=104,
            is_hidden=True,
            text=lambda row: formats.short_date(row.left_on) if row.left_on else "",
            value=lambda row: row.left_on,
        ),
        Column(
            key="called",
            title=lambda: _("Called"),
            text=money("called"),
            kind="amount",
            width=104,
            is_hidden=True,
            value=lambda row: row.called,
        ),
        Column(
            key="paid",
            title=lambda: _("Paid"),
            text=money("paid"),
            kind="amount",
            width=104,
            is_hidden=True,
            value=lambda row: row.paid,
        ),
        Column(
            key="balance",
            title=lambda: _("Owed"),
            text=money("balance"),
            kind="amount",
            width=104,
            is_hidden=True,
            value=lambda row: row.balance,
        ),
        *other_columns(setting().extra_fields),
    )


def other_columns(extra_fields: Sequence[ExtraField]) -> Iterator[Column]:
    """A column for each other fact of the record, then for what is kept beside its columns."""
    for at, name in enumerate(OTHER_FACTS):
        yield _other_column(name, itemgetter(at))
    yield from map(_extra_column, extra_fields)


def _other_column(name: str, held: Callable[[Any], Any]) -> Column:
    return Column(
        key=name,
        title=lambda: BY_KEY[name].label,
        kind="muted",
        width=140,
        is_hidden=True,
        text=lambda row: shown(name, held(row.others)),
        value=lambda row: held(row.others) or None,
    )


def _extra_column(field: ExtraField) -> Column:
    """What is kept beside the columns: text that lists brought stands after the numbers and days of its field."""

    def value(row: MemberRow) -> Any:
        return row.extra.get(field.name)

    def order(row: MemberRow) -> tuple[float, str] | None:
        held = value(row)
        return None if held is None else (held, "") if isinstance(held, int | float) else (math.inf, fold(held))

    return Column(
        key=f"extra.{field.name}",
        title=lambda: field.title,
        width=140,
        is_hidden=True,
        kind="number" if field.kind is ExtraKind.NUMBER else "muted",
        text=lambda row: "" if value(row) is None else extra_text(value(row)),
        value=lambda row: extra_value(value(row)),
        sort=order,
    )


@lru_cache(maxsize=65_536)
def _folded(text: str) -> str:
    """Towns come again and again: each is folded once."""
    return fold(text)


def _last_word_first(name: str) -> str | None:
    """Persons sort by family name, which stands last."""
    first, _space, last = name.rpartition(" ")
    return fold(f"{last} {first}") or None
