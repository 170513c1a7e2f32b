"""Export the texts of our documents as JSON, so that typst prints the same content."""

from __future__ import annotations

import json
from contextlib import closing
from dataclasses import asdict
from pathlib import Path
from typing import Any

from secretariat.bootstrap import open_association
from secretariat.core.rich_text import MarkdownLine, MarkdownRun
from secretariat.core.workstation_settings import Settings
from secretariat.features.meetings.documents.convocation_content import ConvocationBuilder
from secretariat.features.meetings.documents.convocation_values import ConvocationOptions
from secretariat.features.members.cards_service import build_card_issuer, build_membership_card


def export_convocations(file: str, target: str) -> list[str]:
    """Export the convocations of the next assembly, and return our command that prints them."""
    with closing(open_association(file, Settings())) as app:
        assembly = app.meetings.next_assembly_reference()
        draft = app.meetings.convocation_draft(app.meetings.find(assembly))
    series = ConvocationBuilder(draft, ConvocationOptions())
    letters = [series.build_letter(recipient) for recipient in draft.recipients if recipient.address_problem is None]
    _write_json(target, series.shared_content, [asdict(letter) | {"token": letter.proxy_token} for letter in letters])
    return ["convocations", assembly]


def export_cards(file: str, target: str) -> list[str]:
    """Export the membership cards, and return our command that prints them."""
    with closing(open_association(file, Settings())) as app:
        draft = app.cards.draft()
    _write_json(target, build_card_issuer(draft), [asdict(build_membership_card(draft, card)) for card in draft.cards])
    return ["cards"]


def _write_json(target: str, shared: Any, documents: list[dict[str, Any]]) -> None:
    content = _split_bold({"shared": asdict(shared), "papers": documents})
    Path(target).write_text(json.dumps(content, ensure_ascii=False, default=str), encoding="utf-8")


def _split_bold(value: Any) -> Any:
    """Replace each formatted text by a list in which every second item is bold."""
    if isinstance(value, dict):
        return {key: _split_bold(item) for key, item in value.items()}
    if isinstance(value, MarkdownLine):
        return _split_bold(value.runs)
    if isinstance(value, tuple) and value and isinstance(value[0], MarkdownRun):
        return [text for run in value for text in (("", run.text) if run.is_bold else (run.text, ""))]
    return [_split_bold(item) for item in value] if isinstance(value, (list, tuple)) else value
