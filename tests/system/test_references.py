"""Test that the documents list every rule, table and command, and that all that they or the code cite exists."""

from __future__ import annotations

import contextlib
import io
import re
import shlex
from argparse import ArgumentParser
from collections.abc import Iterator
from pathlib import Path

import pytest
from babel.messages.pofile import read_po

from secretariat.core.registry import import_models
from secretariat.db.model_base import Base
from secretariat.shell.cli.main import build_parser
from tests.helpers.project_files import ROOT, read_project_files

RULES_PAGE = "docs/rules.md"
THIS_FILE = "tests/system/test_references.py"
# Meeting references (2027-CA-04) and document numbers (COT-2027-0001) are not rule ids.
RULE_ID = re.compile(r"(?<![\w-])(?:ADR|AG|CA|CARD|COT|DEP|EINV|FEC|GDPR|ID|NET|PAY|SDD|SUB)-[1-9]\d?(?![\w-])")
OUTSIDE_REFERENCE = re.compile(
    r"""
    \b(?:
        (?:AGM|ARC|CLB|CRASH|CUT|DUES|EVENTS|EVT|EXT|IMPORT|MAIL|MEETINGS|MEMBERS|MIN|MON|OLD|ORG
          |PAPERS|PRF|PUB|REL|SAF|SEC|SPD|STORE|TRE|WIN|WINDOW)-\d\d\b  # a bug report
        | TV-[A-Z]+-\d | test\w*_tv_[a-z]+_\d                           # a test vector
        | [Dd]omain\ \d+\b | (?:domain|network)\.md                     # a specification
        | [Dd]ecisions?\s+\d{3}\b                                       # a design record, instead of its page
        | [Ii]ssue\ \#?\d+\b
    )
    | \.\./shared
    """,
    re.VERBOSE,
)
LINK = re.compile(r'(?:\]\(|src=")(?!https?:)([^)"\s]+)')
CITED_PAGE = re.compile(
    r"(?<![\w/.-])(?:docs/[\w/-]+|(?:[\w/]+/)?README|CHANGELOG|CONTRIBUTING|SECURITY)\.md(?:#[\w-]+)?"
)
FENCED_CODE = re.compile(r"^```.*?^```", re.MULTILINE | re.DOTALL)
PATH = re.compile(r"\.?\w[\w-]*(?:/[\w.-]*)+|[\w-]+\.(?:py|md|toml|spec|lock)")
# Paths that a build, a run or an installation creates, and the feature that docs/extending.md builds.
CREATED_PATH = re.compile(r"(?:\.run|build|dist|_internal)/|.*\bequipment\b")
# Words of other programs and of the worked examples, which no source of ours needs to contain.
FOREIGN_WORDS = {"MMMM", "NNNN", "QSyntaxHighlighter", "equipment", "hostssl", "pg_dump", "systemctl", "ufw"}
COMMIT = re.compile(r"[0-9a-f]{8,}")


@pytest.fixture(scope="module")
def texts() -> dict[str, str]:
    files = read_project_files(
        ".py", ".md", ".txt", ".toml", ".po", ".qss", ".html", ".spec", ".sh", ".yml", ".lock", ".nsi"
    )
    files[".ci/run"] = (ROOT / ".ci" / "run").read_text("utf-8")
    del files[THIS_FILE]
    return files


@pytest.fixture(scope="module")
def documents(texts: dict[str, str]) -> dict[str, str]:
    """Return the manual's pages, without their fenced examples. ``guide_builder`` checks the user guide."""
    names = [name for name in texts if name.endswith(".md") and not name.startswith(("resources/", "tests/"))]
    return {name: FENCED_CODE.sub("", texts[name]) for name in names}


def target_exists(folder: Path, target: str) -> bool:
    """Return whether a path exists, and has the heading that follows its ``#``, as GitHub spells it in a link."""
    path, _separator, anchor = target.partition("#")
    file = folder / path
    if not anchor or not file.exists():
        return file.exists()
    headings = re.findall(r"^#+ (.+)", FENCED_CODE.sub("", file.read_text("utf-8")), re.MULTILINE)
    return anchor in {re.sub(r"[^\w -]", "", heading).lower().replace(" ", "-") for heading in headings}


def list_inline_code(text: str) -> list[str]:
    return [" ".join(code.split()) for code in re.findall(r"`([^`]+)`", text)]


def list_shell_lines(text: str) -> list[str]:
    return re.findall(r"^ {4}(\S.*)", text.replace("\\\n", ""), re.MULTILINE)


def get_subcommands(parser: ArgumentParser) -> dict[str, ArgumentParser]:
    return next((action.choices for action in parser._actions if isinstance(action.choices, dict)), {})


def list_unknown_words(parser: ArgumentParser, words: list[str]) -> Iterator[str]:
    """Yield the options and subcommands that a command lacks. Values and missing arguments are not checked."""
    for word in words:
        subcommands = get_subcommands(parser)
        if word in subcommands:
            parser = subcommands[word]
        elif word.startswith("--"):
            if word not in parser._option_string_actions:
                yield word
        elif subcommands and word.isalpha() and word.islower():
            yield word


def simplify_label(label: str) -> str:
    return " ".join(label.replace("&", "").replace("'", "’").split()).rstrip("… :")


def test_the_rules_page_lists_exactly_the_cited_rules_each_with_a_source(texts: dict[str, str]) -> None:
    listed = re.findall(r"^\| ([A-Z]+-\d+) \| [^|]+ \| [^|]+ \|$", texts[RULES_PAGE], re.MULTILINE)
    cited = {rule for name, text in texts.items() if name != RULES_PAGE for rule in RULE_ID.findall(text)}
    assert set(listed) == cited
    assert len(listed) == len(cited), "a rule is listed twice"


def test_nothing_cites_a_document_outside_the_repository(texts: dict[str, str]) -> None:
    found = [f"{name}: {reference}" for name, text in texts.items() for reference in OUTSIDE_REFERENCE.findall(text)]
    assert not found, "\n".join(found)


def test_each_table_is_named_after_its_class_unless_that_is_an_sql_keyword(texts: dict[str, str]) -> None:
    import_models()
    exceptions = set()
    for mapper in Base.registry.mappers:
        class_name = mapper.class_.__name__
        usual_name = re.sub(r"(?<!^)(?=[A-Z])", "_", class_name).lower()
        if not mapper.single and mapper.local_table.name != usual_name:
            exceptions.add((mapper.local_table.name, class_name))

    listed = re.findall(r"^\| `(\w+)` \| `(\w+)` \|$", texts["docs/extending.md"], re.MULTILINE)

    assert exceptions == set(listed) == {("funding_grant", "Grant"), ("ledger_transaction", "Transaction")}


def test_links_lead_to_existing_files_and_headings(documents: dict[str, str]) -> None:
    broken = []
    for name, text in documents.items():
        page = ROOT / name
        for link in LINK.findall(text):
            target = page.name + link if link.startswith("#") else link
            if not target_exists(page.parent, target):
                broken.append(f"{name}: {link}")
    assert not broken, "\n".join(broken)


def test_pages_and_headings_cited_by_code_and_tests_exist(texts: dict[str, str], documents: dict[str, str]) -> None:
    broken = []
    for name, text in texts.items():
        # In a document, a link is relative to its page and has a test of its own.
        prose = LINK.sub("", text) if name in documents else text
        broken += [f"{name}: {page}" for page in CITED_PAGE.findall(prose) if not target_exists(ROOT, page)]
    assert not broken, "\n".join(broken)


def test_the_readme_links_to_every_page(documents: dict[str, str]) -> None:
    assert documents.keys() - set(LINK.findall(documents["README.md"])) == {"README.md"}


def test_cited_paths_exist(documents: dict[str, str]) -> None:
    roots = (ROOT, ROOT / "secretariat", ROOT / "secretariat" / "features")
    missing = []
    for name, text in documents.items():
        words = [word for code in list_inline_code(text) + list_shell_lines(text) for word in code.split()]
        for path in filter(PATH.fullmatch, words):
            if CREATED_PATH.match(path) or path[0].isdigit():  # a date or a network
                continue
            if "/" in path:
                exists = any((root / path).exists() for root in roots)
            else:  # the name of a module that each feature may have
                exists = any((root / path).exists() for root in roots) or any(roots[2].glob(f"*/{path}"))
            if not exists:
                missing.append(f"{name}: {path}")
    assert not missing, "\n".join(missing)


def test_cited_names_and_options_are_in_the_sources(texts: dict[str, str], documents: dict[str, str]) -> None:
    sources = " ".join(f"{name} {text}" for name, text in texts.items() if name not in documents)
    known = {*re.findall(r"\w+", sources), *re.findall(r"--[\w-]+", sources), *FOREIGN_WORDS}
    missing = []
    for name, text in documents.items():
        for code in list_inline_code(text):
            if (
                re.fullmatch(r"[\w.]+(?:\(\))?|--[\w-]+", code)
                and not PATH.fullmatch(code)
                and not COMMIT.fullmatch(code)
            ):
                words = code.removesuffix("()").strip(".").split(".")
                missing += [f"{name}: {code}" for word in words if word not in known]
    assert not missing, "\n".join(missing)


def test_example_commands_are_accepted_by_the_parser(documents: dict[str, str]) -> None:
    parser = build_parser()
    refused = []
    for name, text in documents.items():
        for line in list_shell_lines(text):
            if not line.startswith("secretariat ") or CREATED_PATH.match(line):
                continue
            try:
                with contextlib.redirect_stderr(io.StringIO()):
                    parser.parse_args(shlex.split(line, comments=True)[1:])
            except SystemExit:
                refused.append(f"{name}: {line}")
    assert not refused, "\n".join(refused)


def test_commands_named_in_sentences_exist(documents: dict[str, str]) -> None:
    parser = build_parser()
    first_words = {"secretariat", *get_subcommands(parser)}
    unknown = []
    for name, text in documents.items():
        for code in list_inline_code(text):
            if code.split()[0] in first_words:
                words = code.removeprefix("secretariat").split()
                unknown += [f"{name}: {word} in {code}" for word in list_unknown_words(parser, words)]
    assert not unknown, "\n".join(unknown)


def test_modules_that_the_documents_run_exist(documents: dict[str, str]) -> None:
    modules = {module for text in documents.values() for module in re.findall(r"python -m ([\w.]+)", text)}
    for module in modules - {"pip"}:
        path = ROOT / module.replace(".", "/")
        assert path.with_suffix(".py").exists() or (path / "__main__.py").exists(), module


def test_the_command_line_page_lists_every_command_and_global_option(documents: dict[str, str]) -> None:
    parser = build_parser()
    page = documents["docs/command-line.md"]
    table = page[page.index("## Commands") : page.index("| Option |")]

    commands = {code for code in list_inline_code(table) if not code.startswith("--")}
    options = set(re.findall(r"^\| `(--[\w-]+)` \|", page, re.MULTILINE))

    assert commands == set(get_subcommands(parser))
    assert options == parser._option_string_actions.keys() - {"-h", "--help"}


def test_quoted_labels_are_in_the_catalogue(documents: dict[str, str]) -> None:
    """English pages keep curly quotation marks for labels, and the French README its guillemets."""
    with (ROOT / "resources" / "locale" / "fr.po").open("rb") as file:
        messages = [message for message in read_po(file) if isinstance(message.id, str)]
    english = {simplify_label(str(message.id)) for message in messages}
    french = {simplify_label(str(message.string)) for message in messages}

    missing = []
    for name, text in documents.items():
        pattern, known = (r"«([^»]+)»", french) if name.endswith(".fr.md") else (r"“([^”]+)”", english)
        labels = [label for quoted in re.findall(pattern, text) for label in quoted.split("›")]
        missing += [f"{name}: {label}" for label in labels if simplify_label(label) not in known]
    assert not missing, "\n".join(missing)
