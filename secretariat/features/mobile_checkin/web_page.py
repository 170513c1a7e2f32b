"""Build the self-contained check-in web page and the attendee list that it shows."""

from __future__ import annotations

import base64
import hashlib
import json
from collections.abc import Collection
from dataclasses import replace
from html import escape
from http import HTTPStatus
from string import Template
from typing import Any

from secretariat.core.i18n import _, get_language, ngettext, pgettext
from secretariat.core.locale_formatting import format_money, format_time
from secretariat.core.resources import resource_path
from secretariat.core.text_normalization import search_key
from secretariat.features.events.documents.event_phrases import format_event_schedule
from secretariat.features.events.rows.events import EventDetail, RegistrationRow, last_name_sort_key
from secretariat.features.events.rules.events import EXPECTED, RegistrationState
from secretariat.features.mobile_checkin.phone_requests import MAX_ACTIONS, MAX_TEXT_LENGTH
from secretariat.net.local_web_server import HttpResponse


def build_check_in_page(detail: EventDetail) -> HttpResponse:
    """Build the HTTP response containing an event's check-in page.

    The page contains no personal data. Its content security policy allows only its own script and style, by hash, and
    connections to this computer.
    """
    script = "\n".join(_read_resource("door", name) for name in ("codes.js", "queue.js", "door.js"))
    style = _build_colour_css() + _read_resource("door", "door.css")
    config = {"event": detail.uid, "most": MAX_ACTIONS, "longest": MAX_TEXT_LENGTH, "words": _build_script_messages()}
    page = Template(_read_resource("door", "door.html")).substitute(
        {name: escape(text) for name, text in _build_html_labels().items()},
        language=get_language(),
        longest=MAX_TEXT_LENGTH,
        given=escape(json.dumps(config)),
        style=style,
        script=script,
    )

    policy = (
        f"default-src 'none'; script-src '{_compute_csp_hash(script)}'; "
        f"style-src '{_compute_csp_hash(style)}'; connect-src 'self'; "
        "img-src blob: data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
        "require-trusted-types-for 'script'"
    )
    headers = {"Content-Type": "text/html; charset=utf-8", "Content-Security-Policy": policy}
    return HttpResponse(HTTPStatus.OK, page.encode(), headers)


def build_attendee_list(detail: EventDetail, expected_again: Collection[int] = ()) -> dict[str, Any]:
    """Build the JSON data sent to phones: event title, date and attendees sorted by last name.

    Includes unpaid amounts but no addresses. The registration ids in ``expected_again`` are shown as not yet arrived.
    """
    listed = (row for row in detail.registrations if row.state is not RegistrationState.CANCELLED)
    people = sorted(listed, key=last_name_sort_key)
    when = format_event_schedule(detail.row)
    people = [replace(row, state=RegistrationState.REGISTERED) if row.id in expected_again else row for row in people]
    entries = [_build_attendee_entry(row, detail) for row in people]
    return {"title": detail.row.title, "when": when[:1].upper() + when[1:], "people": entries}


def _build_attendee_entry(row: RegistrationRow, detail: EventDetail) -> dict[str, Any]:
    return {
        "id": row.id,
        "version": row.version,
        "name": row.name,
        "from": row.organisation_name,
        "key": search_key(row.name, row.organisation_name, row.member_number),
        "here": row.state is RegistrationState.PRESENT,
        "expected": row.state in EXPECTED,
        "hour": format_time(row.arrived_at.time()) if row.arrived_at else "",
        "remark": _format_remark(row, detail),
    }


def _format_remark(row: RegistrationRow, detail: EventDetail) -> str:
    if row.state is RegistrationState.WAITING:
        return _("On the waiting list")
    if row.state is RegistrationState.EXCUSED:
        return pgettext("she", "excused") if row.is_feminine else pgettext("he", "excused")
    return _("{amount} to pay", amount=format_money(row.left, detail.currency)) if row.left > 0 else ""


def _build_html_labels() -> dict[str, str]:
    """Return the translated labels of the HTML template, by placeholder name."""
    return {
        "heading": _("Check-in at the door"),
        "search": pgettext("door", "Look for a name"),
        "scan": _("Scan"),
        "scan_how": _("Take a picture of the code of a badge or a card"),
        "shown": _("People shown"),
        "everybody": pgettext("door", "All"),
        "expected": pgettext("door", "Expected"),
        "present": pgettext("events", "Present"),
        "people": _("People"),
        "add_guest": _("Add a guest"),
        "guest_name": _("First name and name"),
        "guest_from": _("Comes from (optional)"),
        "add": _("Add and check in"),
        "close": _("Close"),
        "about": _("“Scan” takes a picture of the code. The picture stays on the phone."),
        "no_script": _("This page needs JavaScript. Turn it on, or use another browser."),
    }


def _build_script_messages() -> dict[str, Any]:
    """Return the translated messages of the page's script.

    A pair holds the singular and the plural; ``#`` is the placeholder for a count or a name.
    """
    waiting = [
        ngettext(
            "{number} check-in is waiting to be sent.", "{number} check-ins are waiting to be sent.", count, number="#"
        )
        for count in (1, 2)
    ]

    return {
        "checkIn": pgettext("door", "Check in"),
        "here": _("here"),
        "toSend": pgettext("door", "to be sent"),
        "undo": _("Undo"),
        "takeBack": _("Cancel the check-in"),
        "add": _("Add and check in"),
        "understood": _("Understood"),
        "checkedIn": _("{name} checked in", name="#"),
        "takenBack": _("Check-in of {name} cancelled", name="#"),
        "isHere": _("Already checked in"),
        "kept": _("Waiting to be sent to the computer"),
        "reading": _("Reading the code…"),
        "scanned": _("Scanned code"),
        "toVerify": _("This code will be checked when the computer can be reached again."),
        "unread": _("No code was found in this picture"),
        "unreadHow": _("Take a sharp picture, 20 cm from the code. You can also search by name."),
        "nobody": _("Nobody with this name is registered."),
        "empty": _("Nobody is in this list."),
        "away": _("The computer is not responding. Keep checking people in, and leave this page open."),
        "closed": _("This link is no longer valid. Scan the code shown on the computer again."),
        "crowded": _("Too many phones have opened this link. Stop check-in on the computer, then start it again."),
        "waiting": waiting,
        "missed": pgettext("door", "Not recorded"),
    }


def _build_colour_css() -> str:
    """Return the light and dark theme colours as CSS variables."""
    tokens = json.loads(_read_resource("theme", "tokens.json"))
    light, dark = (
        "".join(f"--{name}:{value};" for name, value in tokens[theme].items()) for theme in ("light", "dark")
    )
    return f":root{{{light}}}@media (prefers-color-scheme:dark){{:root{{{dark}}}}}\n"


def _read_resource(*parts: str) -> str:
    return resource_path(*parts).read_text(encoding="utf-8")


def _compute_csp_hash(text: str) -> str:
    return f"sha256-{base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()}"
