"""Give the global search the charters."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.routes import (
    ChartersRoute,
)
from secretariat.features.charters.models import Charter, CharterEdition
from secretariat.hookspecs.search import (
    SearchEntry,
    build_work_entry,
)


def iter_charter_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each charter, with the text of its latest edition."""
    texts = dict(
        session.execute(select(CharterEdition.pledge_id, CharterEdition.text).order_by(CharterEdition.number)).all()
    )
    for id_, title, kind in session.execute(select(Charter.id, Charter.title, Charter.kind)):
        yield build_work_entry(ChartersRoute(id_), title, _(kind.label), text=texts.get(id_, ""))
