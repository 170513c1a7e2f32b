"""Build the guide's web site with MkDocs and its own theme, which needs no network."""

from __future__ import annotations

import io
import json
import logging
import re
import shutil
import tempfile
from html import escape
from pathlib import Path

from mkdocs.commands.build import build
from mkdocs.config import load_config

from guide_builder.edition import TITLE, load_complete_guide, measure_picture, read_introduction
from secretariat.core.resources import resource_path
from secretariat.core.text_normalization import normalize
from secretariat.core.user_guide import PICTURE, GuidePage

_STYLE = """
.wy-side-nav-search, .wy-nav-top { background: #2746a6; }
.wy-side-nav-search { position: sticky; top: 0; }
.wy-menu-vertical a { scroll-margin-top: 160px; }
.wy-menu-vertical p.caption { color: #b9c8f5; }
.rst-content a, .rst-content a:visited { color: #2746a6; }
.rst-content h1, .rst-content h2, .rst-content h3 { font-family: inherit; }
.rst-content blockquote { margin-left: 0; padding-left: 12px; border-left: 3px solid #2746a6; }
.rst-content .section ol li { margin-bottom: 6px; }
.wy-nav-content { max-width: 900px; }
"""
_CONFIG = {
    "site_name": TITLE,
    "strict": True,
    "use_directory_urls": False,  # so that the pages can also be read from a folder
    "theme": {"name": "readthedocs", "locale": "fr", "highlightjs": False, "titles_only": True},
    "extra_css": ["guide.css"],
    "markdown_extensions": ["sane_lists"],
    "plugins": [{"search": {"lang": "fr"}}],
    "validation": {"omitted_files": "warn", "unrecognized_links": "warn", "anchors": "warn"},
}


def build_site(folder: Path) -> None:
    """Write the site into a folder, which is emptied first. Any warning of MkDocs stops the build."""
    if folder.is_dir() and any(folder.iterdir()) and not (folder / "guide.css").exists():
        raise SystemExit(f"{folder} holds other files, which would be deleted: choose an empty folder.")
    logging.basicConfig(level=logging.WARNING)  # or MkDocs would stop without saying why
    pages = load_complete_guide()
    parts: dict[str, list[GuidePage]] = {}
    for page in pages:
        parts.setdefault(page.part, []).append(page)
    nav = [{part: [{page.title: f"{page.name}.md"} for page in members]} for part, members in parts.items()]
    with tempfile.TemporaryDirectory() as temporary:
        source = Path(temporary)
        shutil.copytree(resource_path("guide", "pictures"), source / "pictures")
        (source / "guide.css").write_text(_STYLE, encoding="utf-8")
        (source / "index.md").write_text(_format_index(parts), encoding="utf-8")
        for page in pages:
            (source / f"{page.name}.md").write_text(_format_page(page), encoding="utf-8")
        settings = {**_CONFIG, "nav": [{"Sommaire": "index.md"}, *nav]}
        config_file = io.BytesIO(json.dumps(settings).encode())  # JSON is YAML
        config = load_config(config_file, docs_dir=temporary, site_dir=str(folder.resolve()))
        build(config)
    _index_whole_pages(folder / "search" / "search_index.json", pages)


def _format_index(parts: dict[str, list[GuidePage]]) -> str:
    blocks = [f"# {TITLE}", read_introduction()]
    for part, pages in parts.items():
        blocks += [f"## {part}", "\n".join(f"- [{page.title}]({page.name}.md)" for page in pages)]
    return "\n\n".join(blocks)


def _format_page(page: GuidePage) -> str:
    text = re.sub(r"^(> )? {2,3}(?=\S)", r"\1    ", page.text, flags=re.MULTILINE)  # MkDocs nests with four spaces
    return PICTURE.sub(_format_picture, text)


def _format_picture(picture: re.Match[str]) -> str:
    description, path = picture.groups()
    return f'<a href="{path}"><img src="{path}" alt="{escape(description)}" width="{measure_picture(path)[0]}"></a>'


def _index_whole_pages(file: Path, pages: list[GuidePage]) -> None:
    """Make the search give each page once, and know its keywords and its words as people type them, without accents."""
    index = json.loads(file.read_text(encoding="utf-8"))
    entries = {entry["location"]: entry for entry in index["docs"]}
    index["docs"] = []
    for page in pages:
        entry = entries[f"{page.name}.html"]
        names = f"{page.title} {page.keywords}"
        spellings = (names, normalize(names).replace("’", "'"), *page.word_weights)
        index["docs"].append({**entry, "text": " ".join((entry["text"].removeprefix(page.title), *spellings))})
    file.write_text(json.dumps(index), encoding="utf-8")
