"""The plain search over everything: ``LIKE`` on each word in the same tables, five lines of each and their number.

It knows no accents, endings or synonyms, shows no sentence in its place, and does not look into documents.
"""

from __future__ import annotations

import sqlite3

from PySide6.QtWidgets import QListWidget

from benchmarks.measure import processor_seconds

_SEARCHED = {
    "party": "name short_name city postcode siret ridet email phone mobile notes",
    "party_name": "name",
    "membership": "number",
    "contact": "function email phone",
    "decision": "text responsible outcome",
    "minutes": "body",
    "resolution": "title text",
    "meeting": "title reference room city",
    "agenda_item": "title details",
    "event": "title place city description",
    "note": "subject text",
    "payment": "amount number cheque_number reference",
    "meeting_document": "title file_name",
}


class PlainSearch:
    """On the file itself, all of it in memory after the first question."""

    def __init__(self, file: str) -> None:
        self._connection = sqlite3.connect(file)
        self._connection.execute("PRAGMA cache_size=-262144")
        self._list = QListWidget()
        self._list.resize(1_040, 660)
        self._list.show()

    def search(self, text: str) -> float:
        """Seconds of the processor until the answers are painted."""
        start = processor_seconds()
        words = {f"w{at}": f"%{word}%" for at, word in enumerate(text.split())}
        self._list.clear()
        for table, names in _SEARCHED.items():
            columns = names.split()
            holds = " AND ".join(f"({' OR '.join(f'{each} LIKE :{word}' for each in columns)})" for word in words)
            query = f"SELECT substr({columns[0]}, 1, 100) FROM {table} WHERE {holds} ORDER BY id DESC"
            if found := self._connection.execute(query, words).fetchall():
                self._list.addItems([f"{table} {len(found)}", *(str(row[0]) for row in found[:5])])
        self._list.doItemsLayout()
        self._list.viewport().repaint()
        return processor_seconds() - start
