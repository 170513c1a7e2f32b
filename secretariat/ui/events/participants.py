"""The people of an event for others: a table with all that is known of their places, and the caterer's list."""

from __future__ import annotations

from functools import partial

from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.events.rows import EventSheet, RegistrationRow
from secretariat.events.rules import TAKES_A_PLACE, EventStatus
from secretariat.events.rules.catering import answer_to, questions, wishes
from secretariat.events.rules.tickets import is_taken
from secretariat.ui.events import words
from secretariat.ui.events.columns import people_in_order
from secretariat.ui.shown_list import ShownList
from secretariat.ui.widgets.columns import Column


def _answer(question: str, row: RegistrationRow) -> str:
    return answer_to(question, dict(row.options))


def _asked(question: str) -> Column:
    return Column(key=f"asked:{question}", title=lambda: question, text=partial(_answer, question), width=160)


def participants(sheet: EventSheet) -> ShownList:
    """Everybody on the list, with prices, payments and a column for each question; it can be imported again."""
    asked = questions(sheet.offers, (dict(row.options) for row in sheet.registrations))
    is_over = sheet.row.status is EventStatus.HELD
    money = (
        Column(key="tariff", title=lambda: _("Tariff")),
        Column(key="paid", title=lambda: pgettext("place", "Paid"), value=lambda row: row.paid),
        Column(key="left", title=lambda: _("Left to pay"), value=lambda row: row.left),
    )
    columns = (
        Column(key="name", title=lambda: _("Name")),
        Column(key="organisation_name", title=lambda: _("Organisation")),
        Column(key="member_number", title=lambda: _("Member number")),
        Column(key="email", title=lambda: _("E-mail")),
        Column(key="price", title=lambda: _("Price to pay"), value=lambda row: row.price),
        *(money if any(row.price or row.paid or row.tariff for row in sheet.registrations) else ()),
        *map(_asked, asked),
        Column(key="note", title=lambda: _("Notes")),
        Column(key="state", title=lambda: _("State"), text=lambda row: words.registration_word(row, is_over)),
        Column(key="channel", title=lambda: _("Registered through"), text=_channel),
    )
    return ShownList(title=sheet.row.title, columns=columns, rows=people_in_order(sheet.registrations))


def _channel(row: RegistrationRow) -> str:
    return _("At the door") if row.is_walk_in else _(row.channel.label)


def for_caterer(sheet: EventSheet) -> ShownList:
    """How many come and what they ask for, then who asks: no address, no price, no other answer."""
    coming = [row for row in sheet.registrations if row.state in TAKES_A_PLACE]
    asked = wishes(sheet.offers, [dict(row.options) for row in coming])
    count = ngettext("{count} person expected", "{count} people expected", len(coming))
    waiting = sheet.row.counts.waiting
    more = ngettext("{count} on the waiting list", "{count} on the waiting list", waiting) if waiting else ""
    totals = (
        words.answer_text((question, ", ".join(f"{answer} × {times}" for answer, times in answers) or _("nobody")))
        for question, answers in asked.items()
    )
    when = " · ".join(filter(None, (words.when_long(sheet.row.starts_at, sheet.row.ends_at), sheet.row.place)))
    asking = [row for row in coming if any(is_taken(_answer(question, row)) for question in asked)]
    return ShownList(
        title=_("For the caterer: {title}", title=sheet.row.title),
        notes=(words.answer_text((_("Event"), when)), " · ".join(filter(None, (count, more))), *totals),
        columns=(Column(key="name", title=lambda: _("Name"), width=200), *map(_asked, asked)),
        rows=sorted(asking or coming, key=lambda row: row.sort_key or row.search_key),
    )
