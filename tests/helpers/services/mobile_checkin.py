"""Talk to the mobile check-in server as a phone would."""

from __future__ import annotations

import json
from contextlib import closing
from http.client import HTTPConnection
from typing import Any
from urllib.parse import urlsplit
from uuid import uuid4

from secretariat.features.mobile_checkin.server import MobileCheckInServer

PHONE = uuid4().hex


def request(server: MobileCheckInServer, body: str | None = None) -> tuple[int, bytes, str]:
    """Get the page, or post ``body``; return the status, the content and the security policy of the response."""
    link = urlsplit(server.link)
    with closing(HTTPConnection(link.netloc, timeout=60)) as connection:
        connection.request("POST" if body else "GET", link.path, body, {"Content-Type": "application/json"})
        response = connection.getresponse()
        return response.status, response.read(), response.headers["Content-Security-Policy"]


def exchange(server: MobileCheckInServer, *gestures: dict[str, Any], revision: int = 0) -> Any:
    """Post a phone's gestures, and return the server's parsed answer."""
    _status, content, _policy = request(
        server, json.dumps({"phone": PHONE, "revision": revision, "gestures": gestures})
    )
    return json.loads(content)


def gesture(act: str, **fields: object) -> dict[str, Any]:
    return {"id": uuid4().hex, "act": act, **fields}
