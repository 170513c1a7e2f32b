"""Provide shared test setup: mobile checkin."""

from __future__ import annotations

import json
from contextlib import closing
from http.client import HTTPConnection
from typing import Any
from urllib.parse import urlsplit
from uuid import uuid4

from secretariat.features.mobile_checkin.server import MobileCheckInServer

PHONE = uuid4().hex


def request(door: MobileCheckInServer, body: str | None = None) -> tuple[int, bytes, str]:
    link = urlsplit(door.link)
    with closing(HTTPConnection(link.netloc, timeout=60)) as line:
        line.request("POST" if body else "GET", link.path, body, {"Content-Type": "application/json"})
        answer = line.getresponse()
        return answer.status, answer.read(), answer.headers["Content-Security-Policy"]


def exchange(door: MobileCheckInServer, *gestures: dict[str, Any], revision: int = 0) -> Any:
    return json.loads(request(door, json.dumps({"phone": PHONE, "revision": revision, "gestures": gestures}))[1])


def gesture(act: str, **what: object) -> dict[str, Any]:
    return {"id": uuid4().hex, "act": act, **what}
