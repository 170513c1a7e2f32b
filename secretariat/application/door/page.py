"""The page that telephones get, in one piece, and the list that it shows."""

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

from secretariat.application.door.gestures import LONGEST_TEXT, MOST_GESTURES
from secretariat.base.formats import money, time_text
from secretariat.base.i18n import _, language, ngettext, pgettext
from secretariat.base.resources import resource
from secretariat.base.text import search_key
from secretariat.events.printing import family_first, when_text
from secretariat.events.rows import EventSheet, RegistrationRow
from secretariat.events.rules import EXPECTED, RegistrationState
from secretariat.interchange.web import Answer


def door_page(sheet: EventSheet) -> Answer:
    """The page of an event's door. It holds no name; it runs no script and takes no style but its own, by their sums,
    and speaks to nobody but this computer."""
    script = "\n".join(_read("door", name) for name in ("codes.js", "queue.js", "door.js"))
    style = _colours() + _read("door", "door.css")
    given = {"event": sheet.uid, "most": MOST_GESTURES, "longest": LONGEST_TEXT, "words": _words()}
    page = Template(_read("door", "door.html")).substitute(
        {name: escape(text) for name, text in _labels().items()},
        language=language(),
        longest=LONGEST_TEXT,
        given=escape(json.dumps(given)),
        style=style,
        script=script,
    )
    policy = (
        f"default-src 'none'; script-src '{_sum(script)}'; style-src '{_sum(style)}'; connect-src 'self'; "
        "img-src blob: data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
        "require-trusted-types-for 'script'"
    )
    headers = {"Content-Type": "text/html; charset=utf-8", "Content-Security-Policy": policy}
    return Answer(HTTPStatus.OK, page.encode(), headers)


def list_of(sheet: EventSheet, again: Collection[int] = ()) -> dict[str, Any]:
    """What a telephone is told of an event: who is on its list, by family name, and has still to pay; no address.

    Those who are awaited ``again`` are not here yet.
    """
    listed = (row for row in sheet.registrations if row.state is not RegistrationState.CANCELLED)
    people = sorted(listed, key=family_first)
    when = when_text(sheet.row)
    people = [replace(row, state=RegistrationState.REGISTERED) if row.id in again else row for row in people]
    told = [_person(row, sheet) for row in people]
    return {"title": sheet.row.title, "when": when[:1].upper() + when[1:], "people": told}


def _person(row: RegistrationRow, sheet: EventSheet) -> dict[str, Any]:
    return {
        "id": row.id,
        "version": row.version,
        "name": row.name,
        "from": row.organisation_name,
        "key": search_key(row.name, row.organisation_name, row.member_number),
        "here": row.state is RegistrationState.PRESENT,
        "expected": row.state in EXPECTED,
        "hour": time_text(row.arrived_at.time()) if row.arrived_at else "",
        "remark": _remark(row, sheet),
    }


def _remark(row: RegistrationRow, sheet: EventSheet) -> str:
    if row.state is RegistrationState.WAITING:
        return _("On the waiting list")
    if row.state is RegistrationState.EXCUSED:
        return pgettext("she", "excused") if row.is_feminine else pgettext("he", "excused")
    return _("{amount} to pay", amount=money(row.left, sheet.currency)) if row.left > 0 and sheet.follows_money else ""


def _labels() -> dict[str, str]:
    """What stands in the page, by its name there."""
    return {
        "heading": _("Check-in at the door"),
        "search": pgettext("door", "Look for a name"),
        "scan": _("Scan"),
        "scan_how": _("Take a picture of the code of a badge or a card"),
        "shown": _("Who is shown"),
        "everybody": pgettext("door", "All"),
        "expected": pgettext("door", "Expected"),
        "present": pgettext("events", "Present"),
        "people": _("People"),
        "add_guest": _("Add a guest"),
        "guest_name": _("First name and name"),
        "guest_from": _("Organisation"),
        "add": _("Add and check in"),
        "close": _("Close"),
        "about": _(
            "“Scan” takes a picture: a browser films only for a site of the internet, and this page stays in the room."
            " The picture does not leave the telephone."
        ),
        "no_script": _("This page needs JavaScript: allow it, or take another browser."),
    }


def _words() -> dict[str, Any]:
    """What the page says by itself; a pair is for one and for several, where ``#`` stands for how many."""
    waiting = [
        ngettext("{number} check-in waits here.", "{number} check-ins wait here.", count, number="#")
        for count in (1, 2)
    ]
    return {
        "checkIn": pgettext("door", "Check in"),
        "here": _("here"),
        "toSend": pgettext("door", "to be sent"),
        "undo": _("Undo"),
        "takeBack": _("Withdraw the check-in"),
        "add": _("Add and check in"),
        "understood": _("Understood"),
        "checkedIn": _("{name} checked in", name="#"),
        "takenBack": _("Check-in of {name} withdrawn", name="#"),
        "isHere": _("Checked in already"),
        "kept": _("Kept on this telephone"),
        "reading": _("Reading the code…"),
        "scanned": _("Scanned code"),
        "toVerify": _("Not verified yet: only the computer can tell whether it is genuine."),
        "unread": _("No code is seen on this picture"),
        "unreadHow": _("Take it again, flat and sharp, at a hand’s length; or look for the name."),
        "nobody": _("Nobody of this name is registered."),
        "empty": _("Nobody is in this list."),
        "away": _("No network, or the door was closed. Go on, and leave this page open."),
        "closed": _("This link is no longer valid. If the door is open, scan the code that the computer shows."),
        "crowded": _("Too many telephones have opened this link: close the door on the computer, and open it again."),
        "waiting": waiting,
        "missed": pgettext("door", "Not recorded"),
    }


def _colours() -> str:
    """The colours of the program, light and dark, as the style of the page names them."""
    tokens = json.loads(_read("theme", "tokens.json"))
    light, dark = ("".join(f"--{name}:{value};" for name, value in tokens[look].items()) for look in ("light", "dark"))
    return f":root{{{light}}}@media (prefers-color-scheme:dark){{:root{{{dark}}}}}\n"


def _read(*parts: str) -> str:
    return resource(*parts).read_text(encoding="utf-8")


def _sum(text: str) -> str:
    return f"sha256-{base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()}"
