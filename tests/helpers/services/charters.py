"""Write and sign sample charters."""

from __future__ import annotations

from datetime import date
from typing import Any

from secretariat.application import Application
from secretariat.features.charters.commands import SaveCharter, SaveSignature
from secretariat.features.charters.service import ChartersService

FIRST = date(2026, 1, 10)
SECOND = date(2027, 1, 15)
TODAY = date(2027, 6, 1)


def write(app: Application, pledge_id: int | None = None, **overrides: Any) -> int:
    """Save a new charter, or the second version of the charter ``pledge_id``, and return its id."""
    usual = {"title": "Charte", "text": "Nous payons à temps.", "dated_on": FIRST}
    if pledge_id:
        usual |= {"text": "Nous payons à temps.\nNous réparons.", "dated_on": SECOND}
    return app.service(ChartersService).save_charter(SaveCharter(id=pledge_id, **usual | overrides))


def sign(app: Application, pledge_id: int, party_id: int | None = None, **overrides: Any) -> int:
    return app.service(ChartersService).save_signature(
        SaveSignature(pledge_id=pledge_id, party_id=party_id, **{"signed_on": SECOND} | overrides)
    )
