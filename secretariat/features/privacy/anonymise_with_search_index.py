"""Anonymise people in the database and in this workstation's in-memory search index."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING

from secretariat.core.progress import Progress
from secretariat.features.privacy.rows import ErasureResult

if TYPE_CHECKING:
    from secretariat.application.facade import Application


def anonymise(
    app: Application, person_ids: Collection[int], *, with_documents: bool = False, progress: Progress | None = None
) -> ErasureResult:
    """Anonymise people through the privacy service and discard the search index, so that it is rebuilt."""
    app.search.clear_index()  # the database log cannot be truncated while the indexer is reading
    try:
        return app.privacy.anonymise(person_ids, with_documents=with_documents, progress=progress)
    finally:
        app.search.clear_index()
