"""Build the lists of an event's participants to export or to print."""

from __future__ import annotations

from functools import partial

from secretariat.core.i18n import _, document_language, ngettext, pgettext
from secretariat.core.locale_formatting import format_phone, join_details
from secretariat.features.events.documents.event_phrases import format_place_payment
from secretariat.features.events.rows.events import EventDetail, RegistrationRow, last_name_sort_key
from secretariat.features.events.rules.events import OCCUPYING_STATES, EventStatus
from secretariat.features.events.rules.form_answers import (
    count_catering_requests,
    find_form_answer,
    list_form_questions,
)
from secretariat.features.events.rules.tickets import is_affirmative_answer
from secretariat.features.events.ui.participant_columns import sort_participants
from secretariat.features.events.ui.shared import event_text
from secretariat.ui.list_export import ExportableList
from secretariat.ui.widgets.table_column import TableColumn


def _get_answer(question: str, row: RegistrationRow) -> str:
    return find_form_answer(question, dict(row.options))


def _build_question_column(question: str) -> TableColumn:
    return TableColumn(key=f"asked:{question}", title=lambda: question, text=partial(_get_answer, question), width=160)


@document_language()
def build_participant_list(detail: EventDetail, *, has_organisations: bool = True) -> ExportableList:
    """Build the re-importable table of participants, with prices, payments and form answers."""
    columns = [TableColumn(key="name", title=lambda: _("Name"))]
    if has_organisations:
        columns.append(TableColumn(key="organisation_name", title=lambda: _("Organisation")))
    columns += [
        TableColumn(key="member_number", title=lambda: _("Member number")),
        TableColumn(key="email", title=lambda: _("E-mail"), text=lambda row: row.contact_email),
        TableColumn(key="price", title=lambda: _("Price to pay"), value=lambda row: row.price),
    ]

    if any(row.price or row.paid or row.ticket_type for row in detail.registrations):
        columns += [
            TableColumn(key="ticket_type", title=lambda: _("Ticket type")),
            TableColumn(key="paid", title=lambda: pgettext("place", "Paid"), value=lambda row: row.paid),
            TableColumn(key="left", title=lambda: _("Left to pay"), value=lambda row: row.uncovered),
        ]

    form_questions = list_form_questions(detail.ticket_choices, (dict(row.options) for row in detail.registrations))
    columns += [_build_question_column(question) for question in form_questions]

    is_over = detail.row.status is EventStatus.HELD
    columns += [
        TableColumn(key="note", title=lambda: _("Notes")),
        TableColumn(
            key="state", title=lambda: _("State"), text=lambda row: event_text.format_registration_state(row, is_over)
        ),
        TableColumn(key="channel", title=lambda: _("Registered through"), text=_format_channel),
    ]
    return ExportableList(title=detail.row.title, columns=tuple(columns), rows=sort_participants(detail.registrations))


def _format_channel(row: RegistrationRow) -> str:
    return _("At the door") if row.is_walk_in else _(row.channel.label)


@document_language()
def build_organiser_list(detail: EventDetail) -> ExportableList:
    """Build the list that the organiser takes along: how each expected person is reached, and whether she has paid."""
    coming = [row for row in detail.registrations if row.state in OCCUPYING_STATES]
    columns = [
        TableColumn(key="name", title=lambda: _("Name"), width=180),
        TableColumn(key="phone", title=lambda: _("Phone"), text=_format_phone, width=120),
        TableColumn(key="email", title=lambda: _("E-mail"), text=lambda row: row.contact_email, width=220),
    ]
    if any(row.price for row in coming):
        format_payment = partial(format_place_payment, currency=detail.currency)
        columns.append(TableColumn(key="payment", title=lambda: _("Payment"), text=format_payment, width=130))

    return ExportableList(
        title=_("For the organiser: {title}", title=detail.row.title),
        notes=(_format_when(detail),),
        columns=tuple(columns),
        rows=sorted(coming, key=last_name_sort_key),
    )


def _format_phone(row: RegistrationRow) -> str:
    return format_phone(row.phone) if row.phone else ""


def _format_when(detail: EventDetail) -> str:
    return join_details(event_text.format_long_schedule(detail.row.starts_at, detail.row.ends_at), detail.row.place)


@document_language()
def build_caterer_list(detail: EventDetail) -> ExportableList:
    """Build the caterer's list: head count, totals per request, and the people with requests.

    If nobody has a request, everyone expected is listed. Addresses, prices and other answers are left out.
    """
    coming = [row for row in detail.registrations if row.state in OCCUPYING_STATES]
    requests = count_catering_requests(detail.ticket_choices, [dict(row.options) for row in coming])

    count = ngettext("{count} person expected", "{count} people expected", len(coming))
    waiting = detail.row.counts.waiting
    waiting_text = ngettext("{count} on the waiting list", "{count} on the waiting list", waiting) if waiting else ""
    when = _format_when(detail)
    notes = [event_text.format_question_with_answer((_("Event"), when)), join_details(count, waiting_text)]
    for question, answers in requests.items():
        totals = ", ".join(f"{answer} × {times}" for answer, times in answers)
        notes.append(event_text.format_question_with_answer((question, totals or _("nobody"))))

    requesters = [
        row for row in coming if any(is_affirmative_answer(_get_answer(question, row)) for question in requests)
    ]
    return ExportableList(
        title=_("For the caterer: {title}", title=detail.row.title),
        notes=tuple(notes),
        columns=(TableColumn(key="name", title=lambda: _("Name"), width=200), *map(_build_question_column, requests)),
        rows=sorted(requesters or coming, key=lambda row: row.sort_key or row.search_key),
    )
