"""Making people anonymous: in the file, then in what this seat holds of it in memory."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING

from secretariat.base.progress import Progress
from secretariat.privacy.rows import Erased

if TYPE_CHECKING:
    from secretariat.application.core import Application


def anonymise(
    app: Application, person_ids: Collection[int], *, with_documents: bool = False, progress: Progress | None = None
) -> Erased:
    """As ``app.privacy.anonymise``; the index of the search is made anew."""
    app.search.forget()  # while it is being read, the journal of the file cannot be emptied
    try:
        return app.privacy.anonymise(person_ids, with_documents=with_documents, progress=progress)
    finally:
        app.search.forget()
