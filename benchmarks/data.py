"""Make the files that the benchmarks work on."""

from __future__ import annotations

import csv
from pathlib import Path
from random import Random

from stdnum import iban, luhn

from benchmarks.runner import Runner
from secretariat.core.catalogues import compile_beside, compiled_name
from secretariat.core.text_normalization import normalize
from secretariat.demo.sample_names import COMMUNES, COMPANY_PREFIXES, COMPANY_SUFFIXES, FIRST_NAMES, LAST_NAMES, STREETS

DEFAULT_MEMBERS = 184


def ensure_compiled_catalogue(po: Path) -> None:
    """Compile a catalogue edited since installation, or else each timed process would, in its new home."""
    if not po.with_name(compiled_name(po.stem, po.read_bytes())).exists():
        compile_beside(po)


def make_demo(runner: Runner, members: int = DEFAULT_MEMBERS) -> Path:
    """Return a new copy of the demonstration, which is built once per size."""
    file = runner.folder / f"members-{members}.secretariat"
    if not file.exists():
        # With --members, even 184, the demonstration leaves out part of its history.
        size = () if members == DEFAULT_MEMBERS else ("--members", members)
        runner.run_module("secretariat", "demo", file, "--no-window", *size)
    return runner.copy(file)


def make_club(runner: Runner) -> Path:
    """Return a new copy of the demonstration club, which is built once."""
    file = runner.folder / "club.secretariat"
    if not file.exists():
        runner.run_module("secretariat", "demo", file, "--no-window", "--club")
    return runner.copy(file)


def make_old_file(runner: Runner) -> Path:
    """Return a new copy of the demonstration with twelve years of history, which is built once."""
    file = runner.folder / "old.secretariat"
    if not file.exists():
        extended = make_demo(runner)
        runner.call("history:extend_history", extended)
        extended.rename(file)
    return runner.copy(file)


def make_members_csv(runner: Runner, count: int) -> Path:
    """Write a CSV file as French Excel does. One row in 50 is oddly written, one in 100 is a duplicate."""
    file = runner.new_path("members.csv")
    rows = [_make_row(number - 1 if number % 100 == 0 else number) for number in range(1, count + 1)]
    with file.open("w", encoding="utf-8-sig", newline="") as stream:
        writer = csv.DictWriter(stream, list(rows[0]), delimiter=";")
        writer.writeheader()
        writer.writerows(rows)
    return file


def _make_row(number: int) -> dict[str, str]:
    random = Random(number)
    is_odd = number % 50 == 25
    postcode, city, _weight = random.choice(COMMUNES)
    phone = f"0{random.choice((549, 546, 545, 612, 664))}{random.randint(100_000, 999_999)}"
    mailbox = "".join(filter(str.isalpha, normalize(random.choice(FIRST_NAMES)[1] + random.choice(LAST_NAMES))))
    domain = "exämple.fr" if is_odd else random.choice(("example.fr", "arvenne.example.com"))
    siren = _add_luhn_digit(str(40_000_000 + number))
    return {
        "Raison sociale": (
            f"{random.choice(COMPANY_PREFIXES)} {random.choice(COMPANY_SUFFIXES)} "
            f"{random.choice(COMPANY_PREFIXES)} {number}"
        ),
        "SIRET": _add_luhn_digit(f"{siren}0001"),
        "Adresse": f"{random.randint(1, 180)} {random.choice(STREETS)}",
        "Code postal": postcode,
        "Ville": city,
        "Téléphone": f"(0) {phone[1:]}" if is_odd else " ".join(phone[i : i + 2] for i in range(0, 10, 2)),
        "Courriel": f"{mailbox}{number}@{domain}",
        "IBAN": _make_iban(random),
        "Effectif": str(random.randint(1, 400)),
        "Date d'adhésion": f"{random.randint(1, 28):02d}/{random.randint(1, 12):02d}/{random.randint(2005, 2025)}",
    }


def _add_luhn_digit(digits: str) -> str:
    return digits + luhn.calc_check_digit(digits)


def _make_iban(random: Random) -> str:
    bank = random.randint(10_000, 19_999)
    branch = random.randrange(10**5)
    account = random.randrange(10**11)
    rib_key = 97 - (89 * bank + 15 * branch + 3 * account) % 97
    bban = f"{bank}{branch:05d}{account:011d}{rib_key:02d}"
    return f"FR{iban.calc_check_digits('FR00' + bban)}{bban}"
