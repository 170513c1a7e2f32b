"""Test that the French catalogue is complete, follows French typography and keeps every placeholder."""

from __future__ import annotations

import ast
import re
import string
from pathlib import Path

import pytest
from babel.messages.catalog import Message
from babel.messages.pofile import read_po

from secretariat.core.catalogues import extract_messages, update_catalogue
from secretariat.core.i18n import _, load_reworded_messages
from secretariat.db import journal_actions
from secretariat.features.dues.text.journal_messages import PAYMENT_CORRECTED
from secretariat.features.members.mutations.bulk_insert import ADDED_BY_HAND, PROSPECT_ADDED

ROOT = Path(__file__).resolve().parents[2]
FRENCH = ROOT / "resources" / "locale" / "fr.po"


def _read_entries() -> list[Message]:
    with FRENCH.open("rb") as stream:
        return [entry for entry in read_po(stream) if entry.id]


def _list_translations(entry: Message) -> list[str]:
    text = entry.string
    return list(text) if isinstance(text, (list, tuple)) else [text]


def _find_placeholders(text: str) -> set[str]:
    return {name for _, name, _, _ in string.Formatter().parse(text) if name}


def test_every_message_of_the_sources_has_its_french_and_none_is_stale(tmp_path: Path) -> None:
    """``python -m secretariat.core.catalogues`` adds the missing messages and removes the unused ones."""
    copy = tmp_path / "fr.po"
    copy.write_bytes(FRENCH.read_bytes())
    assert not update_catalogue(copy, extract_messages(ROOT / "secretariat"))
    header_length = 16
    assert copy.read_bytes().splitlines()[header_length:] == FRENCH.read_bytes().splitlines()[header_length:]
    assert not any(entry.fuzzy for entry in _read_entries())


def test_message_with_a_plural_is_never_translated_without_its_count() -> None:
    """The catalogue keeps one entry for both uses, and ``_`` then shows the English."""
    counted = {entry.id[0] for entry in _read_entries() if entry.pluralizable and not entry.context}
    sources = (path.read_text(encoding="utf-8") for path in (ROOT / "secretariat").rglob("*.py"))
    uncounted = {message for source in sources for message in re.findall(r'\bN?_\(\s*"([^"]*)"\s*[,)]', source)}
    assert not counted & uncounted


def test_placeholders_are_the_same_in_both_languages() -> None:
    wrong = []
    for entry in _read_entries():
        messages = entry.id if isinstance(entry.id, (list, tuple)) else (entry.id,)
        allowed = set().union(*(_find_placeholders(message) for message in messages))
        for text in _list_translations(entry):
            if not _find_placeholders(text) <= allowed or (len(messages) == 1 and _find_placeholders(text) != allowed):
                wrong.append(repr(entry.id))
    assert not wrong, "\n".join(wrong)


@pytest.mark.parametrize(
    ("rule", "pattern"),
    [
        ("a no-break space stands before : ; ! ? » %", r"(?<=\w) [:;!?»%€](?!\w)"),
        ("a no-break space follows «", r"« "),
        ("the apostrophe is ’", r"\w'\w"),
        ("a narrow no-break space stands before ; ! ?", r"[\w»)}][;!?](?=\s|$)"),
        ("a no-break space stands before : at a word's end", r"[a-zé»)]:(?=\s|$)"),
    ],
)
def test_french_texts_follow_the_typographic_rule(rule: str, pattern: str) -> None:
    wrong = [repr(text) for entry in _read_entries() for text in _list_translations(entry) if re.search(pattern, text)]
    assert not wrong, rule + "\n" + "\n".join(wrong)


@pytest.mark.parametrize(
    ("english", "rejected"),
    [
        (r"^(?!slip:|This cheque is on|.*(cancelled|reversed|being sent)).*\b(undo|redo)", r"annul"),
        (r"^(?!Order status|Status of the order)", r"\bstatut\b"),  # HelloAsso names that column
        (r"^(?!.*credit.note).*\bcredits?\b", r"\bavoirs?\b"),
        (r"\bcleared\b", r"\bpoint(é|er)"),
        ("", r"exempté|dispensé|^réglée?$"),
        ("", r"enregistrer un paiement|^encaisser…?$|^affecté à"),
        ("", r"échéancier|litige|prorata|second emplacement|tri annuel|^envois par$"),
    ],
)
def test_french_avoids_the_words_that_the_glossary_rejects(english: str, rejected: str) -> None:
    wrong = []
    for entry in _read_entries():
        message = f"{entry.context}:{entry.id}" if entry.context else str(entry.id)
        if re.search(english, message, re.IGNORECASE):
            wrong += [text for text in _list_translations(entry) if re.search(rejected, text, re.IGNORECASE)]

    assert not wrong


def test_no_message_stands_inside_an_f_string_where_the_catalogue_would_not_find_it() -> None:
    hidden = []
    for path in (ROOT / "secretariat").rglob("*.py"):
        source = path.read_text("utf-8")
        if not re.search(r"(?:_|gettext)\('", source):  # inside an f-string, a message has single quotes
            continue

        fields = [node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.FormattedValue)]
        for field in fields:
            for call in ast.walk(field):
                if isinstance(call, ast.Call) and re.match(r"(?:N?_|[np]gettext)\(['\"]", ast.unparse(call)):
                    hidden.append(f"{path.name}:{call.lineno}")

    assert not hidden


def test_former_wording_of_a_stored_message_is_still_translated(monkeypatch: pytest.MonkeyPatch) -> None:
    reworded = {"Model “{title}” kept": "Template “{title}” saved"}
    monkeypatch.setattr("secretariat.core.i18n.load_reworded_messages", lambda: reworded)

    assert _("Model “{title}” kept", title="Relance") == "Modèle «\u00a0Relance\u00a0» enregistré"


def test_the_messages_that_identify_an_action_in_the_journal_keep_their_stored_english() -> None:
    """Earlier files and other copies of a file hold these texts. Reword their translations only."""
    assert journal_actions.PROTECTED_MESSAGE == "File protected by a password"
    assert journal_actions.KEY_CHANGED_MESSAGE == "Key of the file changed"
    assert journal_actions.UNPROTECTED_MESSAGE == "Password protection removed"
    assert journal_actions.RESTORED_MESSAGE == "Backup restored"
    assert journal_actions.REENTERED_MESSAGE == "Missing actions entered again"
    assert journal_actions.ERASED_MESSAGE == "Personal data erased: {name}"
    assert journal_actions.MANY_ERASED_MESSAGE == "Personal data of {count} people erased"
    assert journal_actions.EXPORTED_MESSAGE == "All the data exported"
    assert journal_actions.FULLY_SENT_MESSAGE == "“{title}” has been sent in full"
    assert PAYMENT_CORRECTED == "Payment of {name} corrected"
    assert ADDED_BY_HAND == "Member {name} added"
    assert PROSPECT_ADDED == "Prospect {name} added"


def test_each_reworded_message_leads_to_a_current_one_with_the_same_placeholders() -> None:
    current = {entry.id for entry in _read_entries() if not entry.context}
    wrong = [
        former
        for former, message in load_reworded_messages().items()
        if former in current or message not in current or _find_placeholders(former) != _find_placeholders(message)
    ]
    assert not wrong
