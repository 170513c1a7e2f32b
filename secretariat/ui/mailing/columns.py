"""The columns of « Envois » and of its readers."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import date
from functools import partial

from secretariat.base.formats import short_date
from secretariat.base.i18n import _, pgettext
from secretariat.base.text import search_key
from secretariat.mailing.rows import MailingRow, MessageRow
from secretariat.mailing.rules import TO_REDO, MessageState
from secretariat.ui.mailing import words
from secretariat.ui.widgets.columns import Column


def mailing_columns(local: words.Local, today: Callable[[], date]) -> tuple[Column, ...]:
    """One line for each mailing, in the design's order and widths."""

    def left_on(row: MailingRow) -> date:
        return local(row.created_at).date()

    def number(counts: Mapping[MessageState, int]) -> str:
        found = words.all_of(counts)
        return str(found) if found else ""

    return (
        Column(
            key="title",
            title=lambda: _("Mailing"),
            second=words.readers,
            kind="two_lines",
            width=300,
            min_width=200,
            stretch=1,
        ),
        Column(
            key="left_on",
            title=lambda: pgettext("mailing", "Left"),
            value=left_on,
            width=92,
            kind="muted",
            text=lambda row: words.day_left(left_on(row), today()),
            sort=lambda row: row.created_at,
        ),
        Column(
            key="emails",
            title=lambda: pgettext("mailing", "E-mails"),
            text=lambda row: number(row.emails),
            value=lambda row: words.all_of(row.emails),
            width=76,
            kind="number",
        ),
        Column(
            key="letters",
            title=lambda: _("Letters"),
            text=lambda row: number(row.letters),
            value=lambda row: words.all_of(row.letters),
            width=76,
            kind="number",
        ),
        Column(
            key="state",
            title=lambda: pgettext("mailing", "State"),
            width=138,
            kind="pill",
            text=lambda row: words.standing(row).text,
            tone=lambda row: words.standing(row).tone,
            sign=lambda row: words.standing(row).sign,
        ),
    )


def _sign() -> Column:
    return Column(
        key="sign",
        title=lambda: "",
        text=lambda row: "",
        kind="icon_text",
        sign=words.icon,
        width=42,
        tone=lambda row: "bad" if row.state in TO_REDO else "text2",
        is_sortable=False,
    )


def reader_columns(local: words.Local, today: Callable[[], date]) -> tuple[Column, ...]:
    """The readers of one mailing, and what became of their message."""
    return (
        _sign(),
        Column(
            key="name",
            title=lambda: _("Recipient"),
            kind="two_lines",
            width=240,
            stretch=1,
            second=partial(_became, local, today),
            written=_proof("name", _("Recipient"), local, today),
        ),
    )


def written_columns(local: words.Local, today: Callable[[], date]) -> tuple[Column, ...]:
    """What one member was written, the latest first."""
    return (
        _sign(),
        Column(
            key="title",
            title=lambda: _("Mailing"),
            kind="two_lines",
            width=240,
            stretch=1,
            second=partial(_became, local, today),
            written=_proof("title", _("Mailing"), local, today),
        ),
        _day(local),
    )


def _day(local: words.Local) -> Column:
    def day(row: MessageRow) -> date:
        return row.sent_on or local(row.state_at).date()

    return Column(
        key="state_at",
        title=lambda: pgettext("mailing", "Date"),
        width=104,
        kind="muted",
        text=lambda row: short_date(day(row)),
        value=day,
    )


def _proof(key: str, title: str, local: words.Local, today: Callable[[], date]) -> tuple[Column, ...]:
    """In a file, which is read on another day, each fact has its column."""
    return (
        Column(key=key, title=lambda: title),
        Column(key="channel", title=lambda: _("Channel"), text=lambda row: _(row.channel.label)),
        Column(key="address", title=lambda: _("Address"), text=lambda row: ", ".join(row.address.splitlines())),
        Column(key="state", title=lambda: pgettext("mailing", "State"), text=lambda row: _(row.state.label)),
        _day(local),
        Column(key="became", title=lambda: _("Detail"), text=partial(_became, local, today)),
    )


def _became(local: words.Local, today: Callable[[], date], row: MessageRow) -> str:
    return words.what_became(row, local, today())


def found_by(row: MessageRow) -> str:
    """What a reader is found by."""
    return search_key(row.name, row.address, row.title)
