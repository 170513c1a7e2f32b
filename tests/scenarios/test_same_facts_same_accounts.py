"""Test that the accounts depend on the facts alone, not on how they were entered.

Each seed draws a history, which is entered in two files. ``tests/helpers/histories`` holds the facts and the figures.
"""

import shutil
from collections.abc import Callable, Iterator
from pathlib import Path
from random import Random

import pytest

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.db.store import Store
from secretariat.features.ledger.rules.kinds import AccountingBasis
from tests.helpers.histories.club_life import (
    ChangingClubLife,
    ClubLife,
    FamilyClubLife,
    InvoicingClubLife,
    JointlyPayingClubLife,
)
from tests.helpers.histories.figures import Figures, check_positions, list_differences, read_figures, read_final_figures
from tests.helpers.histories.locks import check_locked_years, lock_too_early, lock_when_complete
from tests.helpers.histories.misfiled_renewals import RENEWALS_BEFORE_ORDERS, list_facts_before_order
from tests.helpers.histories.mistakes import draw_wrong_rate
from tests.helpers.histories.orders import draw_files
from tests.helpers.histories.treasurer import Bookkeeping, Treasurer, follows_family_discount
from tests.helpers.histories.ways import (
    enter_late,
    enter_on,
    enter_payments_as_income,
    enter_with_mistakes,
    enter_with_one_mistake,
    import_files,
    invoice_at_the_end,
    shuffle_files,
)
from tests.helpers.setup_cache import skip_file_checks
from tests.helpers.stress_rounds import rounds

BOOKKEEPINGS = [
    Bookkeeping(basis, closes_in_december) for basis in AccountingBasis for closes_in_december in (False, True)
]
REGRESSION_SEEDS = (67, 84)  # they found faults in the instalments of orders that no hand-worked test covers
SEEDS = sorted({*range(rounds(40, 200)), *REGRESSION_SEEDS})

pytestmark = pytest.mark.gate


def parametrize_seeds(*, gate: int) -> pytest.MarkDecorator:
    """Run a test with one seed in the gate, and with the others before a release.

    A seed also chooses the bookkeeping, so the tests take 0 to 3 in turn.
    """
    seeds = [seed if seed == gate else pytest.param(seed, marks=pytest.mark.release) for seed in SEEDS]
    return pytest.mark.parametrize("seed", seeds)


@pytest.fixture
def careful_treasurer(app: Application, seed: int) -> Treasurer:
    return Treasurer(app, BOOKKEEPINGS[seed % len(BOOKKEEPINGS)])


@pytest.fixture
def careless_treasurer(empty_file: Path, tmp_path: Path, seed: int) -> Iterator[Treasurer]:
    """Yield the treasurer of the same club in a second file."""
    with skip_file_checks():
        store = Store.open(
            shutil.copy(empty_file, tmp_path / "other.secretariat"), actor="Camille Morel", workstation="seat-1"
        )
    store.stop_background_checkpoints()
    app = Application(store)

    yield Treasurer(app, BOOKKEEPINGS[seed % len(BOOKKEEPINGS)])

    with skip_file_checks():
        app.close_without_backup()


def check_same_figures(
    careful_treasurer: Treasurer, careless_treasurer: Treasurer, read: Callable[[Treasurer], Figures] = read_figures
) -> None:
    expected = read(careful_treasurer)
    assert any(label.endswith("asked") for label in expected), "an empty reading proves nothing"

    if differences := list_differences(expected, read(careless_treasurer)):
        pytest.fail("\n".join(differences), pytrace=False)
    check_locked_years(careless_treasurer)
    check_positions(careless_treasurer)


@parametrize_seeds(gate=0)
def test_facts_entered_late_give_the_same_accounts_as_facts_entered_on_time(
    careful_treasurer: Treasurer, careless_treasurer: Treasurer, seed: int
) -> None:
    random = Random(f"late {seed}")
    facts = ClubLife(random, careful_treasurer, refunds_orders=True).live()

    enter_late(random, careless_treasurer, lock_when_complete(careless_treasurer, facts))

    check_same_figures(careful_treasurer, careless_treasurer)


@parametrize_seeds(gate=1)
def test_corrected_mistakes_give_the_same_accounts_as_correct_entries(
    careful_treasurer: Treasurer, careless_treasurer: Treasurer, seed: int
) -> None:
    random = Random(f"corrected {seed}")
    facts = ClubLife(random, careful_treasurer).live()

    enter_with_mistakes(random, careless_treasurer, facts)

    check_same_figures(careful_treasurer, careless_treasurer)


@parametrize_seeds(gate=3)
def test_family_discounts_entered_late_give_the_same_accounts_as_on_time(
    careful_treasurer: Treasurer, careless_treasurer: Treasurer, seed: int
) -> None:
    random = Random(f"family late {seed}")
    with answering(follows_family_discount):
        facts = FamilyClubLife(random, careful_treasurer, refunds_orders=True).live()

        enter_late(random, careless_treasurer, lock_when_complete(careless_treasurer, facts))

    check_same_figures(careful_treasurer, careless_treasurer)


@parametrize_seeds(gate=2)
def test_corrected_mistakes_give_the_same_family_discounts_as_correct_entries(
    careful_treasurer: Treasurer, careless_treasurer: Treasurer, seed: int
) -> None:
    random = Random(f"family corrected {seed}")
    with answering(follows_family_discount):
        facts = FamilyClubLife(random, careful_treasurer).live()

        enter_with_mistakes(random, careless_treasurer, facts)

    check_same_figures(careful_treasurer, careless_treasurer)


@parametrize_seeds(gate=0)
def test_classes_stopped_merged_and_replaced_late_give_the_same_accounts_as_on_time(
    careful_treasurer: Treasurer, careless_treasurer: Treasurer, seed: int
) -> None:
    random = Random(f"classes late {seed}")
    with answering(follows_family_discount):
        facts = ChangingClubLife(random, careful_treasurer).live()

        enter_late(random, careless_treasurer, lock_when_complete(careless_treasurer, facts))

    check_same_figures(careful_treasurer, careless_treasurer)


@parametrize_seeds(gate=1)
def test_mistakes_corrected_after_classes_changed_give_the_same_accounts_as_correct_entries(
    careful_treasurer: Treasurer, careless_treasurer: Treasurer, seed: int
) -> None:
    random = Random(f"classes corrected {seed}")
    with answering(follows_family_discount):
        facts = ChangingClubLife(random, careful_treasurer).live()

        enter_with_mistakes(random, careless_treasurer, facts)

    check_same_figures(careful_treasurer, careless_treasurer)


@parametrize_seeds(gate=2)
def test_a_wrong_rate_in_a_family_that_pays_together_gives_the_same_accounts_once_corrected(
    careful_treasurer: Treasurer, careless_treasurer: Treasurer, seed: int
) -> None:
    random = Random(f"wrong rate {seed}")
    with answering(follows_family_discount):
        facts = JointlyPayingClubLife(random, careful_treasurer).live()

        enter_with_mistakes(random, careless_treasurer, facts, draw_wrong_rate)

    check_same_figures(careful_treasurer, careless_treasurer)


@parametrize_seeds(gate=3)
def test_corrections_after_a_lock_leave_the_locked_years_and_give_the_same_final_accounts(
    careful_treasurer: Treasurer, careless_treasurer: Treasurer, seed: int
) -> None:
    random = Random(f"locked {seed}")
    facts = ClubLife(random, careful_treasurer).live()

    enter_with_mistakes(random, careless_treasurer, lock_too_early(random, careless_treasurer, facts))

    check_same_figures(careful_treasurer, careless_treasurer, read_final_figures)


@parametrize_seeds(gate=1)
def test_invoices_without_vat_issued_at_the_end_give_the_same_accounts_for_each_year(
    careful_treasurer: Treasurer, careless_treasurer: Treasurer, seed: int
) -> None:
    random = Random(f"invoiced at the end {seed}")
    facts = InvoicingClubLife(random, careful_treasurer, changes_income=False).live()

    enter_late(random, careless_treasurer, invoice_at_the_end(facts, careful_treasurer.list_invoices()))

    check_same_figures(careful_treasurer, careless_treasurer)


@parametrize_seeds(gate=0)
def test_invoices_issued_late_give_the_same_final_accounts(
    careful_treasurer: Treasurer, careless_treasurer: Treasurer, seed: int
) -> None:
    random = Random(f"invoiced late {seed}")
    facts = InvoicingClubLife(random, careful_treasurer).live()

    enter_late(random, careless_treasurer, facts)

    check_same_figures(careful_treasurer, careless_treasurer, read_final_figures)


@parametrize_seeds(gate=2)
def test_invoices_corrected_by_credit_notes_after_a_lock_give_the_same_final_accounts(
    careful_treasurer: Treasurer, careless_treasurer: Treasurer, seed: int
) -> None:
    random = Random(f"invoiced wrongly {seed}")
    facts = InvoicingClubLife(random, careful_treasurer).live()

    enter_with_mistakes(random, careless_treasurer, lock_too_early(random, careless_treasurer, facts))

    check_same_figures(careful_treasurer, careless_treasurer, read_final_figures)


@parametrize_seeds(gate=3)
def test_income_corrected_into_dues_gives_the_same_accounts_as_payments(
    careful_treasurer: Treasurer, careless_treasurer: Treasurer, seed: int
) -> None:
    facts = ClubLife(Random(f"income {seed}"), careful_treasurer).live()

    if not enter_payments_as_income(careless_treasurer, facts):
        pytest.skip("no payment of this history can be filed as an income")

    check_same_figures(careful_treasurer, careless_treasurer)


@parametrize_seeds(gate=1)
def test_any_order_of_files_gives_the_same_accounts(
    careful_treasurer: Treasurer, careless_treasurer: Treasurer, seed: int
) -> None:
    random = Random(f"files {seed}")
    typed, files = draw_files(random)

    import_files(careful_treasurer, typed, files)
    import_files(careless_treasurer, typed, shuffle_files(random, files))

    check_same_figures(careful_treasurer, careless_treasurer)


@pytest.mark.parametrize("name", ["Bea Noel", "Franck Faure"], ids=["her payment", "another's payment"])
@pytest.mark.parametrize(("case", "seed"), [(case, rank) for rank, case in enumerate(RENEWALS_BEFORE_ORDERS)])
def test_a_payment_misfiled_before_an_order_gives_the_same_accounts_once_corrected(
    careful_treasurer: Treasurer, careless_treasurer: Treasurer, case: str, name: str
) -> None:
    facts, mistake = list_facts_before_order(case, payer=name)

    for fact in facts:
        enter_on(careful_treasurer, fact.day, fact)
    enter_with_one_mistake(careless_treasurer, facts, mistake)

    check_same_figures(careful_treasurer, careless_treasurer)
