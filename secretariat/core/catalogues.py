"""Compile gettext catalogues and update them from the sources. Imports no project module.

``python -m secretariat.core.catalogues`` updates every catalogue of a checkout. With a language code (``de``), it
creates a new catalogue, and the program then offers that language.
"""

from __future__ import annotations

import io
import sys
from hashlib import blake2b
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:  # Babel is too slow to import at startup, and compiled catalogues do not need it
    from babel.messages.catalog import Catalog

_KEYWORDS = {"_": None, "N_": None, "ngettext": (1, 2), "pgettext": ((1, "c"), 2)}


def compiled_name(language: str, source: bytes) -> str:
    """Return the ``.mo`` file name for a ``.po`` file, based on a hash of its content."""
    return f"{language}-{blake2b(source, digest_size=10).hexdigest()}.mo"


def compile_catalogue(source: bytes) -> bytes:
    """Compile ``.po`` content to ``.mo`` with its own plural rule, since Babel's rules vary by version."""
    from babel.messages.mofile import write_mo
    from babel.messages.pofile import read_po

    target = io.BytesIO()
    write_mo(target, read_po(io.BytesIO(source)))
    return target.getvalue()


def compile_beside(po: Path) -> Path:
    """Compile a ``.po`` file into its own folder, delete older ``.mo`` files and return the new path."""
    source = po.read_bytes()
    for older in po.parent.glob(f"{po.stem}-*.mo"):
        older.unlink()
    target = po.with_name(compiled_name(po.stem, source))
    target.write_bytes(compile_catalogue(source))
    return target


def extract_messages(package: Path) -> Catalog:
    """Extract all translatable messages, with their locations, from the Python files of ``package``."""
    from babel.messages.catalog import Catalog
    from babel.messages.extract import extract_from_dir

    catalogue = Catalog()
    for name, line, message, _comments, context in extract_from_dir(
        package, method_map=[("**.py", "python")], keywords=_KEYWORDS
    ):
        catalogue.add(message, locations=[(f"{package.name}/{Path(name).as_posix()}", line)], context=context)
    return catalogue


def update_catalogue(po: Path, messages: Catalog) -> list[str]:
    """Rewrite a ``.po`` file with the given messages, sorted, and return the untranslated ones."""
    from babel.messages.pofile import read_po, write_po

    with po.open("rb") as file:
        catalogue = read_po(file)

    creation_date = catalogue.creation_date
    catalogue.update(messages, no_fuzzy_matching=True)
    catalogue.obsolete.clear()
    catalogue.creation_date = creation_date

    target = io.BytesIO()
    write_po(target, catalogue, width=0, sort_output=True, no_location=True)
    po.write_bytes(target.getvalue())
    return [str(entry.id) for entry in catalogue if entry.id and not all(_as_tuple(entry.string))]


def create_catalogue(po: Path, messages: Catalog) -> None:
    """Create an untranslated ``.po`` file for a new language."""
    from babel.messages.catalog import Catalog
    from babel.messages.pofile import write_po

    new = Catalog(locale=po.stem, project="Secrétariat", charset="utf-8", fuzzy=False)
    new.update(messages)
    with po.open("xb") as file:
        write_po(file, new, width=0, sort_output=True, no_location=True)


def _as_tuple(string: str | list[str] | tuple[str, ...] | None) -> tuple[str, ...]:
    return tuple(string) if isinstance(string, (list, tuple)) else (string or "",)


def _main() -> None:
    root = Path(__file__).resolve().parents[2]
    messages = extract_messages(root / "secretariat")
    folder = root / "resources" / "locale"

    for code in sys.argv[1:]:
        create_catalogue(folder / f"{code}.po", messages)
    for po in sorted(folder.glob("*.po")):
        missing = update_catalogue(po, messages)
        print(f"{po.name}: {len(missing)} to translate")
        for message in missing:
            print(f"  {message}")


if __name__ == "__main__":
    _main()
