"""Build the guide's PDF: translate its Markdown to Typst, which lays out the pages, contents and bookmarks."""

from __future__ import annotations

import json
from itertools import groupby
from pathlib import Path

import typst
from markdown_it import MarkdownIt
from markdown_it.tree import SyntaxTreeNode

from guide_builder.edition import TITLE, load_complete_guide, measure_picture, read_introduction
from secretariat import __version__
from secretariat.core.resources import resource_path

_POINTS_PER_PIXEL = 0.55
# points
_MAX_PICTURE_WIDTH = 470
_MAX_PICTURE_HEIGHT = 290
_WRAPPERS = {"strong": "strong", "em": "emph", "blockquote": "note", "th": "strong"}
_LISTS = {"bullet_list": "list", "ordered_list": "enum"}


def build_pdf(file: Path) -> None:
    """Write the whole guide, with a cover, the contents and one task per page."""
    parser = MarkdownIt().enable("table")
    lines = [Path(__file__).with_name("layout.typ").read_text(encoding="utf-8")]
    lines.append(f"#show: guide.with({_quote(TITLE)}, {_quote(__version__)}, {_quote(read_introduction())})")
    for part, pages in groupby(load_complete_guide(), key=lambda page: page.part):
        for position, page in enumerate(pages):
            lines.append("#pagebreak(weak: true)" + ("" if position else f"#heading(level: 1, {_quote(part)})"))
            title, *blocks = SyntaxTreeNode(parser.parse(page.text)).children
            lines += [f"#{_translate(title)} <{page.name}>", *(f"#{_translate(block)}" for block in blocks)]
    file.parent.mkdir(parents=True, exist_ok=True)
    fonts = [str(resource_path("fonts"))]
    source = "\n".join(lines).encode()
    file.write_bytes(typst.compile(source, root=str(resource_path()), font_paths=fonts, ignore_system_fonts=True))


def _translate(node: SyntaxTreeNode) -> str:
    """Return the Typst expression for a node of Markdown. Texts are strings, so that no sign is read as markup."""
    children = [_translate(child) for child in node.children]
    content = " + ".join(["[]", *children])
    match node.type:
        case "text" | "code_inline" | "fence" | "code_block":
            return f"text({_quote(node.content)})" if node.type == "text" else f"raw({_quote(node.content)})"
        case "paragraph":  # one that announces what follows stays on its page
            return f"block(sticky: {str(node.children[0].content.rstrip('*').endswith(':')).lower()}, {content})"
        case "softbreak":
            return "[ ]"
        case "hardbreak":
            return "linebreak()"
        case "heading":
            level = int(node.tag[1]) + 1
            return f"heading(level: {level}, outlined: {str(level == 2).lower()}, {content})"
        case "link":
            target = str(node.attrs["href"])
            return f"link({f'<{target[:-3]}>' if target.endswith('.md') else _quote(target)}, {content})"
        case "image":
            width, height = measure_picture(path := str(node.attrs["src"]))
            scale = min(_POINTS_PER_PIXEL, _MAX_PICTURE_WIDTH / width, _MAX_PICTURE_HEIGHT / height)
            return f"image({_quote(f'/guide/{path}')}, width: {width * scale:.0f}pt, alt: {_quote(node.content)})"
        case "bullet_list" | "ordered_list":
            start = f"start: {node.attrs['start']}, " if "start" in node.attrs else ""
            return f"{_LISTS[node.type]}({start}{', '.join(children)})"
        case "table":
            rows = [row for section in node.children for row in section.children]
            cells = (_translate(cell) for row in rows for cell in row.children)
            return f"table(columns: {len(rows[0].children)}, {', '.join(cells)})"
        case "html_inline" | "html_block":
            raise ValueError(f"HTML cannot be printed: {node.content}")
    return f"{_WRAPPERS.get(node.type, '')}({content})"


def _quote(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)
