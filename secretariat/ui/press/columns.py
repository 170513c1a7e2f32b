"""Releases, contacts and articles in the columns of their lists."""

from __future__ import annotations

from collections.abc import Callable
from operator import attrgetter
from typing import Any

from secretariat.base.formats import NOTHING, phone, short_date
from secretariat.base.i18n import _, ngettext
from secretariat.press.phrases import unapproved_words
from secretariat.press.rows import PressContactRow, ReleaseRow
from secretariat.ui.draw import PillSpec
from secretariat.ui.widgets.columns import Column


def release_pill(row: ReleaseRow) -> PillSpec:
    """Written is not sent: only the outbox says that it left."""
    if row.waiting:
        return PillSpec(
            text=ngettext("{count} still to leave", "{count} still to leave", row.waiting), tone="info", sign="part"
        )
    if row.sent:
        return PillSpec(text=_("Sent to {count}", count=row.sent), tone="ok", sign="done")
    if unapproved_words(row):
        return PillSpec(text=_("Quotation to approve"), tone="warn", sign="act")
    return PillSpec(text=_("Not sent yet"), sign="wait")


def contact_pill(row: PressContactRow) -> PillSpec:
    """Whether he is sent releases."""
    if row.refused_on is not None:
        return PillSpec(text=_("Wants none"), sign="none")
    if not row.email:
        return PillSpec(text=_("No e-mail"), tone="bad", sign="act")
    if row.is_stale:
        return PillSpec(text=_("Silent for 3 years"), tone="warn", sign="part")
    return PillSpec(text=_("Under embargo too") if row.accepts_embargo else _("Gets them"), tone="ok", sign="done")


def _state(title: Callable[[], str], pill: Callable[[Any], PillSpec]) -> Column:
    return Column(
        key="state",
        title=title,
        kind="pill",
        text=lambda row: pill(row).text,
        width=176,
        is_brief=True,
        tone=lambda row: pill(row).tone,
        sign=lambda row: pill(row).sign,
    )


def _day(key: str) -> Column:
    return Column(
        key=key,
        title=lambda: _("Date"),
        text=lambda row: short_date(getattr(row, key)),
        width=108,
        value=attrgetter(key),
    )


def _title() -> Column:
    return Column(
        key="title", title=lambda: _("Title"), kind="strong", width=260, min_width=160, stretch=4, is_brief=True
    )


def release_columns() -> tuple[Column, ...]:
    return (
        _day("dated_on"),
        _title(),
        _state(lambda: _("State"), release_pill),
        Column(
            key="coverage",
            title=lambda: _("Press mentions"),
            kind="number",
            width=100,
            value=attrgetter("coverage"),
            text=lambda row: str(row.coverage or NOTHING),
        ),
    )


def contact_columns() -> tuple[Column, ...]:
    return (
        Column(key="medium", title=lambda: _("Medium or partner"), kind="strong", width=180, stretch=2, is_brief=True),
        Column(key="name", title=lambda: _("Name"), width=140, stretch=1, is_brief=True),
        Column(key="area", title=lambda: _("Area covered"), width=140, stretch=1),
        Column(key="subjects", title=lambda: _("Subjects followed"), kind="muted", width=160, stretch=2),
        _state(lambda: _("Press releases"), contact_pill),
        Column(key="email", title=lambda: _("E-mail"), width=220, is_hidden=True),
        Column(key="phone", title=lambda: _("Phone"), text=lambda row: row.phone and phone(row.phone), is_hidden=True),
        Column(key="rhythm", title=lambda: _("Rhythm and closing"), width=200, is_hidden=True),
        Column(
            key="last_on",
            title=lambda: _("Last exchange"),
            text=lambda row: short_date(row.last_on),
            width=130,
            value=attrgetter("last_on"),
            is_hidden=True,
        ),
    )


def coverage_columns() -> tuple[Column, ...]:
    return (
        _day("published_on"),
        Column(key="medium", title=lambda: _("Medium"), width=170, stretch=1, is_brief=True),
        _title(),
        Column(key="author", title=lambda: _("Written by"), kind="muted", width=130, stretch=1),
        Column(key="dispatch", title=lambda: _("Dispatch taken up"), kind="muted", width=140),
        Column(key="link", title=lambda: _("Link"), width=240, is_hidden=True),
        Column(key="note", title=lambda: _("In one sentence"), width=240, is_hidden=True),
        Column(key="release", title=lambda: _("Press release"), width=240, is_hidden=True),
    )
