"""Find what is wrong in the guide's source. Each check yields one line per problem."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator
from pathlib import Path

from babel.messages.pofile import read_po

from secretariat.core.i18n import get_language, set_language
from secretariat.core.member_kind import MemberKind
from secretariat.core.registry import get_features, list_optional_features
from secretariat.core.resources import resource_path
from secretariat.core.user_guide import (
    LINK,
    PICTURE,
    filter_passages,
    get_guide_folder,
    list_index_entries,
    list_passage_names,
    load_all_pages,
    load_guide,
)
from secretariat.hookspecs.window import PAGES

Check = Callable[[], Iterator[str]]

_ROOT = Path(__file__).parent.parent
_KINDS = {"organisations", "persons", "club"}
# The menu bar is hidden and the settings button has no label. The welcome page has no logo to click, only Alt.
_DIRECTIONS = {
    "Fichier|Édition|Liste|Affichage|Association|Aide": ("logo bleu, en haut à gauche", "touche Alt"),
    "Réglages": ("nom de votre association, en haut à gauche",),
}
_MARKER = re.compile(r"<!-- /?(\w+) -->")
_NOTES = re.compile(r"^## (?P<heading>Bon à savoir|Good to know)\n(?P<body>.*?)(?=^## |\Z)", re.MULTILINE | re.DOTALL)
_MAX_NOTES = 5
_PLACEHOLDER = re.compile(r"\{[^}]*\}")
_NOT_PROSE = re.compile(r"`[^`]*`|<!--.*?-->|\]\([^)]*\)|<?https?://\S+|!\[|^[|: -]+$", re.MULTILINE)
_BAD_TYPOGRAPHY = re.compile(r"""['"]|\.\.\.|[^\u00a0\u202f](?:[;!?»]|:(?=\s))|«[^\u00a0\u202f]""")


def check_index() -> Iterator[str]:
    """Check that the index lists each page once, under the page's own title."""
    listed = Counter(name for _part, _title, name in list_index_entries(get_guide_folder()))
    files = {file.stem for file in get_guide_folder().glob("*.md")} - {"index"}
    yield from (f"{name}: listed twice in index.md" for name, count in listed.items() if count > 1)
    yield from (f"{name}: not in index.md" for name in sorted(files - listed.keys()))
    yield from (f"{name}: in index.md, but not written" for name in listed if name not in files)
    for page in load_all_pages().values():
        if not page.text.startswith(f"# {page.title}\n"):
            yield f"{page.name}: its title is not « {page.title} »"


def check_bold_texts() -> Iterator[str]:
    """Check that each bold text is in the catalogue, in the guide's language."""
    with resource_path("locale", "fr.po").open("rb") as file:
        messages = [message for message in read_po(file) if message.id]
    is_english = get_language() == "en"
    strings = [message.id if is_english else message.string or "" for message in messages]
    texts = {_simplify(text) for string in strings for text in ([string] if isinstance(string, str) else string)}
    # « {name} : {value} » would match nearly anything.
    templates = [parts for text in texts if (parts := _PLACEHOLDER.split(text))[1:] and re.search(r"\w{3}", str(parts))]
    # In English, « Add {name} » would accept any button that starts with « Add »: only numbers fill placeholders.
    value = r"\d+" if is_english else ".+"
    pattern = re.compile("|".join(value.join(map(re.escape, parts)) for parts in templates))
    for page in load_all_pages().values():
        for bold in dict.fromkeys(re.findall(r"\*\*(.+?)\*\*", page.text)):
            for text in map(_simplify, bold.split("›")):
                if text not in texts and not pattern.fullmatch(text):
                    yield f"{page.name}: **{text}** is not in the catalogue"


def _simplify(text: str) -> str:
    return " ".join(text.replace("&", "").split()).rstrip("… :")


def check_directions() -> Iterator[str]:
    """Check that a page says how to show the menus, or to open the settings, by the line that first uses them."""
    for page in load_all_pages().values():
        for path, directions in _DIRECTIONS.items():
            use = re.search(rf"(\*\*(?:{path})\s›[^*]+\*\*).*", page.text)
            if use and not any(words in page.text[: use.end()] for words in directions):
                yield f"{page.name}: {use[1]} needs « {directions[0]} »"


def check_notes() -> Iterator[str]:
    """Check that « Bon à savoir » has at most five lines, counting each item or paragraph of every passage."""
    for page in load_all_pages().values():
        for notes in _NOTES.finditer(page.text):
            count = sum(1 for line in _MARKER.sub("", notes["body"]).splitlines() if line.strip())
            if count > _MAX_NOTES:
                yield f"{page.name}: « {notes['heading']} » has {count} lines, at most {_MAX_NOTES} are allowed"


def check_passages() -> Iterator[str]:
    """Check that passages are closed, and that they and the pages name features or kinds that exist."""
    known = _KINDS | {feature.name for feature in list_optional_features()}
    for page in load_all_pages().values():
        for name in sorted({*page.needs, *_MARKER.findall(page.text)} - known):
            yield f"{page.name}: “{name}” is neither an optional feature nor a kind of association"
        if "<!--" in filter_passages(page.text, known):
            yield f"{page.name}: a passage is not closed"


def check_links() -> Iterator[str]:
    """Check that links lead to a page which is shown whenever the link is."""
    pages = load_all_pages()
    listed = {name for _part, _title, name in list_index_entries(get_guide_folder())}
    for page in pages.values():
        for _text, target in LINK.findall(page.text):
            if not target.startswith("https://") and target not in {f"{name}.md" for name in listed}:
                yield f"{page.name}: the link to {target} leads nowhere"
    hidden = set()
    for kind in MemberKind:
        for feature in list_optional_features():
            shown = load_guide(list_passage_names(get_features().keys() - {feature.name}, kind))
            for page in shown.values():
                targets = {target.removesuffix(".md") for _text, target in LINK.findall(page.text)}
                hidden |= {(page.name, target) for target in targets & (pages.keys() - shown.keys())}
    for name, target in sorted(hidden):
        yield f"{name}: the link to {target}.md needs a passage for {' and '.join(sorted(pages[target].needs))}"


def check_pictures() -> Iterator[str]:
    """Check that the pictures shown, the files and the functions that make them are the same."""
    shown = {path for page in load_all_pages().values() for _text, path in PICTURE.findall(page.text)}
    files = {f"pictures/{file.name}" for file in get_guide_folder().glob("pictures/*")}
    # Read from the source, since importing the functions would load the whole program.
    staged = {f"pictures/{name}.png" for name in _find_in_sources("guide_builder/pictures", r'@picture\(\s*"([^"]+)"')}
    yield from (f"{path}: shown, but there is no such file" for path in sorted(shown - files))
    yield from (f"{path}: no function makes it" for path in sorted((shown | files) - staged))
    needed = files if get_language() == "en" else files | staged  # the English guide uses a few of the functions
    yield from (f"{path}: no page shows it" for path in sorted(needed - shown))


def check_entry_points() -> Iterator[str]:
    """Check that each screen and optional feature has its page, and that the pages which the program names exist."""
    pages = load_all_pages()
    screens = _list_screens()
    for screen in sorted(screens.union(*(page.screens for page in pages.values()))):
        owners = [page.name for page in pages.values() if screen in page.screens]
        if screen not in screens:
            yield f"{', '.join(owners)}: there is no screen “{screen}”"
        elif len(owners) != 1:
            yield f"F1 on “{screen}” needs exactly one page, not {owners}"
    for feature in list_optional_features():
        if not any(feature.name in page.needs for page in pages.values()):
            yield f"no page has “feature: {feature.name}”"
    for name in sorted(_find_in_sources("secretariat", r'(?:help_page ?= ?|HelpRoute\()"([^"]+)"') - pages.keys()):
        yield f"{name}: the program opens this page, which does not exist"


def check_english_entry_points() -> Iterator[str]:
    """Check that the screens and the French pages which the English pages name exist, and are named once."""
    pages = load_all_pages().values()
    french_pages = {name for _part, _title, name in list_index_entries(resource_path("guide"))}
    screens = Counter(screen for page in pages for screen in page.screens)
    replaced = Counter(name for page in pages for name in page.replaces)

    yield from (f"there is no screen “{screen}”" for screen in sorted(screens.keys() - _list_screens()))
    yield from (f"there is no French page “{name}”" for name in sorted(replaced.keys() - french_pages))
    yield from (f"several pages name “{name}”" for name, count in (screens | replaced).items() if count > 1)


def _list_screens() -> set[str]:
    return {"welcome", *(spec.key for spec in PAGES.all())}


def _find_in_sources(folder: str, pattern: str) -> set[str]:
    return {name for file in (_ROOT / folder).rglob("*.py") for name in re.findall(pattern, file.read_text("utf-8"))}


def check_typography() -> Iterator[str]:
    """Check the French apostrophes, quotation marks and no-break spaces."""
    for file in sorted(resource_path("guide").glob("*.md")):
        body = file.read_text(encoding="utf-8").partition("# ")[2]
        prose = _NOT_PROSE.sub("_", body)
        for fault in _BAD_TYPOGRAPHY.finditer(prose):
            yield f"{file.stem}: typography in {prose[max(0, fault.start() - 20) : fault.end() + 5]!r}"


def run_check(language: str, check: Check) -> list[str]:
    """Switch to a language, and return the problems that a check finds in its guide."""
    set_language(language)
    return [f"{language}: {problem}" for problem in check()]


_COMMON_CHECKS = (check_index, check_bold_texts, check_notes, check_passages, check_links, check_pictures)
CHECKS: tuple[tuple[str, Check], ...] = (
    *(("fr", check) for check in (*_COMMON_CHECKS, check_directions, check_entry_points, check_typography)),
    *(("en", check) for check in (*_COMMON_CHECKS, check_english_entry_points)),
)
