"""Turn the edited characters of a paragraph back into template source."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from PySide6.QtGui import (
    QTextCharFormat,
)

from secretariat.features.mail.text.template_parser import (
    TemplateConditionalNode,
    TemplateNode,
    unparse_template,
)
from secretariat.features.mail.ui.composer.char_formats import (
    EMPTY_PASSAGE_INDEX,
    NO_PASSAGE,
    OBJECT_CHAR,
    PassageStep,
    extend_passage_path,
    get_passage_path,
    get_tile_source,
    is_strong_format,
    parse_passage_path,
)


class ParagraphSerializer:
    """Convert edited characters to template source, putting conditional text into the displayed case."""

    def __init__(self, chars: list[tuple[str, QTextCharFormat]], trailing_spaces: Mapping[str, str]) -> None:
        self._chars = chars
        self._trailing_spaces = trailing_spaces
        self._position = 0
        self._is_bold = False

    def serialize(self, path: str, nodes: Sequence[TemplateNode]) -> str:
        """Consume the characters of the passage at ``path``, whose original content is ``nodes``; return its source."""
        source = ""
        while self._position < len(self._chars):
            char, char_format = self._chars[self._position]
            char_path = get_passage_path(char_format)
            if char_path == path:
                source += self._serialize_char(char, char_format, nodes)
                self._position += 1
            elif char_path.startswith(path + "/"):
                source += self._close_bold_if_ended()
                depth = len(parse_passage_path(path))
                source += self._serialize_conditional(path, nodes, parse_passage_path(char_path)[depth])
            else:
                break

        return source + self._close_bold_if_ended() + self._trailing_spaces.get(path, "")

    def _serialize_char(self, char: str, char_format: QTextCharFormat, nodes: Sequence[TemplateNode]) -> str:
        empty_passage_index = char_format.property(EMPTY_PASSAGE_INDEX) if char == OBJECT_CHAR else None
        if empty_passage_index is not None and empty_passage_index != NO_PASSAGE:
            return self._close_bold_if_ended() + unparse_template((nodes[empty_passage_index],))

        bold_mark = "**" if is_strong_format(char_format) != self._is_bold else ""
        self._is_bold = is_strong_format(char_format)
        return bold_mark + (get_tile_source(char_format) if char == OBJECT_CHAR else _normalize_newline(char))

    def _serialize_conditional(self, path: str, nodes: Sequence[TemplateNode], step: PassageStep) -> str:
        """Return a conditional passage with its displayed case as edited, and its other cases as they were."""
        passage = nodes[step.node_index]
        assert isinstance(passage, TemplateConditionalNode)

        source = ""
        for index, case in enumerate(passage.cases):
            if index == step.case_index:
                source += case.opening + self.serialize(extend_passage_path(path, step), case.body)
            else:
                source += case.opening + unparse_template(case.body)
        return source + passage.closing

    def _close_bold_if_ended(self) -> str:
        """Return the mark that ends bold if it is on and the next character is not bold, else an empty string."""
        if not self._is_bold:
            return ""
        if self._position < len(self._chars):
            _char, char_format = self._chars[self._position]
            if is_strong_format(char_format):
                return ""
        self._is_bold = False
        return "**"


def _normalize_newline(char: str) -> str:
    return "\n" if char in "\u2028\u2029" else char
