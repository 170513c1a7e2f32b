"""Test the options of ``members import`` that say what a list does not say about its money."""

from datetime import date
from pathlib import Path

import pytest

from tests.helpers.cli.runner import Run
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_members_list, build_payments_list

pytestmark = pytest.mark.release

DAY = date(2026, 9, 4)
ORDER = SampleOrder(9001, DAY, "Eva Dumas", [OrderedMember("Eva Dumas", "Adulte", 120)], instalments=[(DAY, 40)])


@pytest.fixture
def file(run: Run, tmp_path: Path) -> Path:
    path = tmp_path / "a.secretariat"
    run("new", path, "--name", "Dojo", "--members", "persons", "--year-starts", "9", "--rate", "Adulte=120")
    return path


def import_list(run: Run, file: Path, content: bytes, *options: str) -> str:
    source = file.with_name("export.csv")
    source.write_bytes(content)
    result = run("--db", file, "members", "import", source, *options)
    return result.out + result.err


def test_old_cheques_go_on_a_slip_if_none_is_deposited(run: Run, file: Path) -> None:
    content = build_members_list(ORDER._replace(method="Chèque"))
    assert "--deposited-until" in import_list(run, file, content, "--dry-run")

    import_list(run, file, content, "--deposited-until", "none")
    assert "120" in run("--db", file, "slips", "make").out


def test_instalments_and_their_refund_are_imported_without_the_bank(run: Run, file: Path) -> None:
    assert "--no-instalments" in import_list(run, file, build_members_list(ORDER), "--dry-run")
    assert "members import" in import_list(
        run, file, build_members_list(ORDER), "--instalments", "--exported-on", "5/9/2026"
    )
    import_list(run, file, build_payments_list(ORDER), "--exported-on", "10/09/2026")

    refunded = build_payments_list(ORDER._replace(status="Remboursé"))
    assert '--refunded-on "9001=' in import_list(run, file, refunded, "--dry-run")
    assert "10/09/2026" in import_list(run, file, refunded, "--refunded-on", "9001=08/09/2026")
    assert "15/10/2026" in import_list(run, file, refunded, "--refunded-on", "9001=15/10/2026")


def test_orders_are_not_counted_as_paid_without_an_answer_on_instalments(run: Run, file: Path) -> None:
    assert "--no-instalments" in import_list(run, file, build_members_list(ORDER))
    assert "120" not in run("--db", file, "payments", "list").out

    import_list(run, file, build_members_list(ORDER), "--no-instalments")
    assert "120" in run("--db", file, "payments", "list").out


@pytest.mark.parametrize(("option", "asked"), [("--deposit", 120), ("--full-price", 83)])
def test_order_below_the_price_is_not_imported_without_an_answer(run: Run, file: Path, option: str, asked: int) -> None:
    content = build_members_list(SampleOrder(9001, DAY, "Eva Dumas", [OrderedMember("Eva Dumas", "Adulte", 83)]))
    refusal = import_list(run, file, content, "--no-instalments")
    assert "83,00" not in run("--db", file, "payments", "list").out
    assert f'{option} "Adulte"' in refusal
    assert f'{option} "Adulte"' in import_list(run, file, content, "--dry-run")

    output = import_list(run, file, content, "--no-instalments", option, "Adulte")
    assert "83,00" in run("--db", file, "payments", "list").out
    assert f"{asked},00 € demandés" in " ".join(output.split())
