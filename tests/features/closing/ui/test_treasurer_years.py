"""Test a treasurer's two years in the main window, at a user's pace. Every figure here was worked out by hand.

Amounts are euros, shares are rounded down; in brackets stand the counts beside an amount. Members are listed by name:

    employees    Alizé 4   Brume 12   Caillou 9   Dolmen 30   Estive 15   Fougère 3   Granit 25   Lycée   Mécène
    2026             300        600   300 → 600         900         600         300   900 → 600     150   exempt
    2027, 2028       320        640         640         960         640         320         640     160   exempt
"""

from __future__ import annotations

import zipfile
from collections import Counter
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.registry import list_optional_features
from secretariat.db.store import Store
from secretariat.features.association.models import Association
from secretariat.features.dues.ui.request_dues_dialogs import RequestDuesDialog
from secretariat.features.members.models import Category, Party
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.services.dues_sample import COMPANIES, HONORARY, SCHOOLS, add_member
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.treasurer_driver import Treasurer, cells, morning, texts
from tests.helpers.ui.windows import preview_shown

EMPLOYEES = {"Alizé": 4, "Brume": 12, "Caillou": 9, "Dolmen": 30, "Estive": 15, "Fougère": 3, "Granit": 25}
# 4 050 + 3 680 called; 1 000 + 1 500 + 150 + 620 received, Fougère's cheque among them: it came back in January.
SUM_OF_2026 = "0 + 7730 (15) − 3270 (8) + 0 = 4460 (7)"
BALANCES_AGREE = "Vos comptes correspondent au relevé."


@pytest.fixture
def treasurer(window: MainWindow, user: SimulatedUser, home: Path) -> Treasurer:
    file = home / "years.secretariat"
    clock = FixedClock(morning(date(2026, 1, 5)))
    app = Application(Store.create(file, clock=clock))

    with app.store.write("Sample") as unit:
        unit.add(
            Association(
                id=1,
                name="Arvenne Numérique",
                enabled_features=[feature.name for feature in list_optional_features()],
                currency="EUR",
                siret="12345678200010",
            )
        )
        for id_, name in ((COMPANIES, "Entreprises"), (HONORARY, "Honneur"), (SCHOOLS, "Écoles")):
            unit.add(Category(id=id_, name=name, position=id_, is_honorary=id_ == HONORARY))

    for name, count in EMPLOYEES.items():
        add_member(app, name, headcount=count)
    add_member(app, "Lycée", category_id=SCHOOLS)
    add_member(app, "Mécène", category_id=HONORARY)
    with app.store.write("Sample") as unit:
        for party in unit.session.scalars(select(Party)):
            party.email = f"{party.folded_name}@example.org"

    app.close()
    window.opening.open_with = lambda target, _settings, **_how: Application(
        Store.open(target, clock=clock, workstation="s")
    )
    window.open_target(str(file))
    user.wait(4_000)
    return Treasurer(window, user, clock, home)


def confirm_dues_request(treasurer: Treasurer) -> str:
    """Confirm the open dues request dialog, and return the summary that it showed."""
    dialog = QApplication.activeModalWidget()
    assert isinstance(dialog, RequestDuesDialog)
    summary = texts(dialog.figure, dialog.sentence)
    treasurer.click(dialog.call_button)
    return summary


def enter_deposit_slip(treasurer: Treasurer, total: int, *cheques: tuple[str, str, str]) -> None:
    """Enter a control total and (name, amount, number) cheques, then print; an empty amount keeps the default."""
    treasurer.home()
    treasurer.click("Saisir un paiement")
    batch = treasurer.window.current_page().batch  # type: ignore[attr-defined]
    treasurer.click(batch.total.control_total_edit)
    treasurer.enter(str(total))
    for name, amount, number in cheques:
        treasurer.enter(name, amount, number)
    assert batch.total.field.message == "Le total est exact"
    summary = texts(batch.total.entered_label, batch.total.to_bank, batch.total.count_label)
    assert summary.startswith(f"{total} · {total} · {len(cheques)} chèque")
    treasurer.press("Ctrl+P")
    assert preview_shown().preview.page_count
    treasurer.press("Esc")


def create_scale_and_call_2026(treasurer: Treasurer) -> None:
    scale = treasurer.dues("Tarifs").scale
    treasurer.click(scale.cards[0].rows[0].amount)
    for amount in ("300", "600"):
        treasurer.user.type(amount)
        treasurer.click("Ajouter une tranche", scale.cards[0])
    treasurer.user.type("900")
    treasurer.user.type("150", into=scale.cards[-1].rows[0].amount)
    treasurer.press("Ctrl+Return")
    assert " 4050 " in texts(scale.frame.total)  # 3 × 300 + 2 × 600 + 2 × 900 + 150

    treasurer.home()
    treasurer.click("Préparer")
    assert confirm_dues_request(treasurer) == "4050 · 8 cotisations à demander · 1 adhérent n’a rien à payer"
    treasurer.assert_screens(
        home=["Cotisations 2026 · 0 % · 0 reçus sur 4050 · 4050 à recevoir"],
        members=[
            "Cotisation 2026: 300 à recevoir | 600 à recevoir | 300 à recevoir | 900 à recevoir | 600 à recevoir"
            " | 300 à recevoir | 900 à recevoir | 150 à recevoir | rien à payer",
            "9 adhérents · 98 emplois représentés · 4050 demandés · 4050 dus",
        ],
        debts=[
            "8 adhérents doivent 4050",
            "0 (0) | 0 (0) | 4050 (8)",
            "Alizé 300 | Brume 600 | Caillou 300 | Dolmen 900 | Estive 600 | Fougère 300 | Granit 900 | Lycée 150",
            "8 adhérents · dû 4050 · en retard 0",
        ],
        campaigns={
            2026: [
                "4050 (8) | 0 (0) | 4050 (8) | 0 (0)",
                "300 | 600 | 300 | 900 | 600 | 300 | 900 | 150",
                "8 adhérents · demandé 4050 · reçu 0 · reste 4050",
            ]
        },
        accounts={2026: ["0 + 4050 (8) − 0 + 0 = 4050 (8)"]},
    )


def deposit_three_cheques(treasurer: Treasurer) -> None:
    treasurer.advance_to(2026, 2, 10)
    enter_deposit_slip(treasurer, 1000, ("ali", "", "1001"), ("cai", "", "1002"), ("dol", "400", "1003"))
    treasurer.assert_screens(
        home=["Cotisations 2026 · 24 % · 1000 reçus sur 4050 · 3050 à recevoir"],
        members=[
            "Cotisation 2026: 300 | 600 à recevoir | 300 | reste 500 | 600 à recevoir | 300 à recevoir | 900 à recevoir"
            " | 150 à recevoir | rien à payer",
            "9 adhérents · 98 emplois représentés · 4050 demandés · 3050 dus",
        ],
        debts=[
            "6 adhérents doivent 3050",
            "0 (0) | 0 (0) | 3050 (6)",
            "Brume 600 | Dolmen 500 | Estive 600 | Fougère 300 | Granit 900 | Lycée 150",
            "6 adhérents · dû 3050 · en retard 0",
        ],
        campaigns={
            2026: [
                "4050 (8) | 1000 (2) | 3050 (6) | 0 (0)",
                "– | 600 | – | 500 | 600 | 300 | 900 | 150",
                "8 adhérents · demandé 4050 · reçu 1000 · reste 3050",
            ]
        },
        payments="3 paiements · reçu 1000",
        accounts={
            2026: [
                "0 + 4050 (8) − 1000 (3) + 0 = 3050 (6)",
                "Le solde de départ de « Banque » manque",
                "Aucun relevé bancaire",
            ]
        },
    )


def match_first_statement(treasurer: Treasurer) -> None:
    """Match the first statement; check that the deposit counts once and no reminder is due yet."""
    treasurer.advance_to(2026, 3, 2)
    treasurer.import_statement(
        2000,
        ("05/01/2026", "FRAIS TENUE DE COMPTE", -12),
        ("12/02/2026", "REMISE CHEQUES REM-2026-001", 1000),
        ("16/02/2026", "VIR SEPA RECU BRUME COT-2026-0002", 600),
        ("27/02/2026", "VIR SEPA GRANIT COT-2026-0007", 900),
    )
    treasurer.press("Return", "Return")
    treasurer.assert_screens(
        bank=[BALANCES_AGREE, "Solde du relevé au 27 février · 4488 · Solde dans vos comptes au 27 février · 4488"],
        home=[
            "Cotisations 2026 · 61 % · 2500 reçus sur 4050 · 1550 en retard",
            "4 adhérents en retard de paiement, pas de relance aujourd’hui · 1550 en retard"
            " · Prochaine relance à partir du 15 mars",
        ],
        members=[
            "Cotisation 2026: 300 | 600 | 300 | reste 500 | reste 600 | reste 300 | 900 | reste 150 | rien à payer",
            "9 adhérents · 98 emplois représentés · 4050 demandés · 1550 dus",
        ],
        debts=[
            "4 adhérents doivent 1550",
            "0 (0) | 1550 (4) | 0 (0)",
            "Dolmen 500 | Estive 600 | Fougère 300 | Lycée 150",
            "4 adhérents · dû 1550 · en retard 1550",
        ],
        campaigns={
            2026: [
                "4050 (8) | 2500 (4) | 1550 (4) | 1550 (4)",
                "– | – | – | 500 | 600 | 300 | – | 150",
                "8 adhérents · demandé 4050 · reçu 2500 · reste 1550",
            ]
        },
        payments="5 paiements · reçu 2500",
        accounts={2026: ["0 + 4050 (8) − 2500 (5) + 0 = 1550 (4)"]},
    )


def correct_two_dues_from_headcounts(treasurer: Treasurer) -> None:
    """Correct two headcounts: Caillou owes 300 more, in thirty days, and Granit keeps its excess as credit."""
    treasurer.advance_to(2026, 3, 20)

    for name, count in (("Caillou", "14"), ("Granit", "18")):
        treasurer.member_menu(name, "Modifier l’inscription")
        treasurer.click(QApplication.activeModalWidget().sizes[SizeMeasure.HEADCOUNT])
        treasurer.press("Ctrl+A")
        treasurer.user.type(count)
        treasurer.click("Enregistrer")
    treasurer.assert_screens(
        home=[
            "Cotisations 2026 · 54 % · 2200 reçus sur 4050 · 1550 en retard",
            "4 adhérents en retard à relancer · 1550 en retard · 2026",
        ],
        members=[
            "Cotisation 2026: 300 | 600 | reste 300 | reste 500 | reste 600 | reste 300 | 600 | reste 150"
            " | rien à payer",
            "9 adhérents · 96 emplois représentés · 4050 demandés · 1850 dus",
        ],
        debts=[
            "5 adhérents doivent 1850",
            "1550 (4) | 0 (0) | 300 (1)",
            "Caillou 300 | Dolmen 500 | Estive 600 | Fougère 300 | Lycée 150",
            "5 adhérents · dû 1850 · en retard 1550",
        ],
        campaigns={
            2026: [
                "4050 (8) | 2200 (3) | 1850 (5) | 1550 (4)",
                "– | – | 300 | 500 | 600 | 300 | – | 150",
                "8 adhérents · demandé 4050 · reçu 2200 · reste 1850",
            ]
        },
        payments="5 paiements · reçu 2500",
        accounts={2026: ["0 + 4050 (8) − 2500 (5) + 300 = 1850 (5)"]},
    )


def record_resignation_of_estive(treasurer: Treasurer) -> None:
    """Record Estive's resignation: its 600 stay in every total and reminder. Caillou's 300 are now late."""
    treasurer.advance_to(2026, 6, 30)
    treasurer.member_menu("Estive", "Départ ou changement d’état")
    treasurer.user.type("D")
    treasurer.press("Ctrl+Return")
    treasurer.assert_screens(
        home=[
            "Cotisations 2026 · 54 % · 2200 reçus sur 4050 · 1850 en retard",
            "5 adhérents en retard à relancer · 1850 en retard · 2026",
        ],
        members=[
            "Cotisation 2026: 300 | 600 | reste 300 | reste 500 | reste 300 | 600 | reste 150 | rien à payer",
            "8 adhérents · 81 emplois représentés · 4050 demandés · 1850 dus, dont 600 par d’anciens adhérents",
        ],
        debts=[
            "5 adhérents doivent 1850",
            "1850 (5) | 0 (0) | 0 (0)",
            "Caillou 300 | Dolmen 500 | Estive 600 | Fougère 300 | Lycée 150",
            "5 adhérents · dû 1850 · en retard 1850",
        ],
        campaigns={
            2026: [
                "4050 (8) | 2200 (3) | 1850 (5) | 1850 (5)",
                "– | – | 300 | 500 | 600 | 300 | – | 150",
                "8 adhérents · demandé 4050 · reçu 2200 · reste 1850",
            ]
        },
    )


def call_2027_in_december(treasurer: Treasurer) -> None:
    """Call 2027 (2 × 320 + 3 × 640 + 960 + 160, less Granit's 300); the debts of 2026 stay listed separately."""
    treasurer.advance_to(2026, 12, 10)
    scale = treasurer.dues("Tarifs").scale
    treasurer.press("Ctrl+N")
    treasurer.enter("320", "640", "960", then="Tab")
    treasurer.user.type("160")
    treasurer.press("Ctrl+Return")
    assert " 3680 " in texts(scale.frame.total)

    treasurer.home()
    treasurer.click("Préparer")
    assert confirm_dues_request(treasurer) == "3680 · 7 cotisations à demander · 1 adhérent n’a rien à payer"
    treasurer.assert_screens(
        home=[
            "Cotisations 2027 · 8 % · 300 reçus sur 3680 · 3380 à recevoir",
            "5 adhérents en retard à relancer · 1850 en retard · 2026",
        ],
        members=[
            "Cotisation 2026: 300 | 600 | reste 300 | reste 500 | reste 300 | 600 | reste 150 | rien à payer",
            "8 adhérents · 81 emplois représentés · 4050 demandés · 1850 dus, dont 600 par d’anciens adhérents",
        ],
        debts=[
            "8 adhérents doivent 5230",
            "1850 (5) | 0 (0) | 3380 (7)",
            "Alizé 320 | Brume 640 | Caillou 940 | Dolmen 1460 | Estive 600 | Fougère 620 | Granit 340 | Lycée 310",
            "8 adhérents · dû 5230 · en retard 1850",
        ],
        campaigns={
            2027: [
                "3680 (7) | 300 (0) | 3380 (7) | 0 (0)",
                "320 | 640 | 640 | 960 | 320 | 340 | 160",
                "7 adhérents · demandé 3680 · reçu 300 · reste 3380",
            ]
        },
        payments="5 paiements · reçu 2500",
        accounts={
            2026: [
                "0 + 7730 (15) − 2500 (5) + 0 = 5230 (8)",
                "Relevé manquant du 28/02/2026 au 10/12/2026",
                "1 cotisation due par un ancien adhérent: 600",
            ]
        },
    )


def deposit_two_december_cheques(treasurer: Treasurer) -> None:
    """Deposit two cheques: Fougère pays 2026 late, and Alizé pays 2027 in advance."""
    treasurer.advance_to(2026, 12, 21)
    enter_deposit_slip(treasurer, 620, ("fou", "300", "2001"), ("ali", "", "2002"))
    treasurer.assert_screens(
        home=[
            "Cotisations 2027 · 16 % · 620 reçus sur 3680 · 3060 à recevoir",
            "4 adhérents en retard à relancer · 1550 en retard · 2026",
        ],
        members=[
            "Cotisation 2026: 300 | 600 | reste 300 | reste 500 | 300 | 600 | reste 150 | rien à payer",
            "8 adhérents · 81 emplois représentés · 4050 demandés · 1550 dus, dont 600 par d’anciens adhérents",
        ],
        debts=[
            "7 adhérents doivent 4610",
            "1550 (4) | 0 (0) | 3060 (6)",
            "Brume 640 | Caillou 940 | Dolmen 1460 | Estive 600 | Fougère 320 | Granit 340 | Lycée 310",
            "7 adhérents · dû 4610 · en retard 1550",
        ],
        campaigns={
            2026: [
                "4050 (8) | 2500 (4) | 1550 (4) | 1550 (4)",
                "– | – | 300 | 500 | 600 | – | – | 150",
                "8 adhérents · demandé 4050 · reçu 2500 · reste 1550",
            ]
        },
        payments="7 paiements · reçu 3120",
    )
    treasurer.click(treasurer.home().figures["dues"])  # she last looked at 2026
    assert treasurer.dues("Cotisations").season.card.title.text() == "Cotisations 2027"


def export_and_lock_2026(treasurer: Treasurer) -> None:
    """Match the statement with the school's September payment, then hand over and lock the year."""
    treasurer.advance_to(2027, 1, 5)
    treasurer.import_statement(
        4488,
        ("15/09/2026", "VIR SEPA RECU LYCEE COT-2026-0008", 150),
        ("23/12/2026", "REMISE CHEQUES", 620),
        ("31/12/2026", "FRAIS TENUE DE COMPTE", -12),
    )
    treasurer.press("Return", "Return", "Return")
    treasurer.assert_screens(
        bank=[BALANCES_AGREE, "Solde du relevé au 31 décembre · 5246 · Solde dans vos comptes au 31 décembre · 5246"],
        home=[
            "Cotisations 2027 · 16 % · 620 reçus sur 3680 · 3060 à recevoir",
            "3 adhérents en retard à relancer · 1400 en retard · 2026",
        ],
        members=[
            "Cotisation 2027: 320 | 640 à recevoir | 940 au total | 1460 au total | 320 à recevoir | reste 340"
            " | 160 à recevoir | rien à payer",
            "8 adhérents · 81 emplois représentés · 3680 demandés · 3060 dus · 1400 d’anciens impayés",
        ],
        debts=[
            "7 adhérents doivent 4460",
            "1400 (3) | 0 (0) | 3060 (6)",
            "Brume 640 | Caillou 940 | Dolmen 1460 | Estive 600 | Fougère 320 | Granit 340 | Lycée 160",
            "7 adhérents · dû 4460 · en retard 1400",
        ],
        payments="8 paiements · reçu 3270",
        accounts={2026: [SUM_OF_2026, "1 cotisation due par un ancien adhérent: 600"]},
    )
    # Members owe 4 460; the bank has 2 000 + 3 270 − 24; 2026 earned 4 050, and 3 680 are for the year after.
    assert export_fec_balances(treasurer, "2026.zip") == {
        "110": -2000,
        "411": 4460,
        "512": 5246,
        "627": 24,
        "756": -4050,
        "487": -3680,
    }
    assert "ne seront plus modifiables" in treasurer.click_and_agree("Verrouiller jusqu", "Verrouiller")


def export_fec_balances(treasurer: Treasurer, name: str) -> dict[str, Decimal]:
    """Export the archive of the year shown, and return the non-zero balances of its FEC by account prefix."""
    treasurer.window.context.ask_save = lambda *_args: treasurer.folder / name
    treasurer.press("Ctrl+E")
    with zipfile.ZipFile(treasurer.folder / name) as archive:
        (fec,) = (archive.read(entry).decode("latin-1") for entry in archive.namelist() if "FEC" in entry)

    head, *lines = (line.split("\t" if "\t" in line else "|") for line in fec.splitlines())
    sums = Counter[str]()
    for line in (dict(zip(head, values, strict=True)) for values in lines):
        debit, credit = (Decimal(line[key].replace(",", ".")) for key in ("Debit", "Credit"))
        sums[line["CompteNum"][:3]] += debit - credit  # type: ignore[assignment]
    return {number: Decimal(amount) for number, amount in sums.items() if amount}


def match_bounced_december_cheque(treasurer: Treasurer) -> None:
    """Match a bounce: Fougère owes 2026 again from that day on, and the locked year does not change."""
    treasurer.advance_to(2027, 1, 18)
    treasurer.import_statement(5246, ("14/01/2027", "CHEQUE IMPAYE N 2001", -300))
    assert cells(treasurer.accounts("Banque").account_pane.model, "amount", "state")[0] == "−300 Impayé"
    assert treasurer.reads_home()[2].startswith("1 ligne de relevé à rapprocher")
    treasurer.click("Rapprocher")
    treasurer.press("Return")
    treasurer.assert_screens(
        bank=[BALANCES_AGREE, "Solde du relevé au 14 janvier · 4946 · Solde dans vos comptes au 14 janvier · 4946"],
        home=[
            "Cotisations 2027 · 16 % · 620 reçus sur 3680 · 3060 à recevoir",
            "4 adhérents en retard à relancer · 1700 en retard · 2026",
        ],
        members=[
            "Cotisation 2027: 320 | 640 à recevoir | 940 au total | 1460 au total | 620 au total | reste 340"
            " | 160 à recevoir | rien à payer",
            "8 adhérents · 81 emplois représentés · 3680 demandés · 3060 dus · 1700 d’anciens impayés",
        ],
        debts=[
            "7 adhérents doivent 4760",
            "1700 (4) | 0 (0) | 3060 (6)",
            "Brume 640 | Caillou 940 | Dolmen 1460 | Estive 600 | Fougère 620 | Granit 340 | Lycée 160",
            "7 adhérents · dû 4760 · en retard 1700",
        ],
        campaigns={
            2026: [
                "4050 (8) | 2350 (4) | 1700 (4) | 1700 (4)",
                "– | – | 300 | 500 | 600 | 300 | – | –",
                "8 adhérents · demandé 4050 · reçu 2350 · reste 1700",
            ]
        },
        payments="8 paiements · reçu 2970",
        accounts={
            2026: [SUM_OF_2026, "1 cotisation due par un ancien adhérent: 600"],
            2027: ["4460 (7) + 0 + 300 + 0 = 4760 (7)", "1 cotisation due par un ancien adhérent: 600"],
        },
    )


def readmit_estive(treasurer: Treasurer) -> None:
    """Readmit Estive, which enrols it for 2027 since that year is called, and check the outstanding amounts."""
    treasurer.advance_to(2027, 4, 1)
    treasurer.click("Anciens", treasurer.members())
    treasurer.member_menu("Estive", "Réadmettre")
    treasurer.press("Ctrl+Return")
    treasurer.click("Tous", treasurer.members())
    treasurer.assert_screens(
        home=[
            "Cotisations 2027 · 14 % · 620 reçus sur 4320 · 3060 en retard",
            "7 adhérents en retard à relancer · 4760 en retard · 2026, 2027",
            "1 appel de cotisation à envoyer · 2027",
        ],
        members=[
            "Cotisation 2027: 320 | reste 640 | 940 au total | 1460 au total | 1240 au total | 620 au total"
            " | reste 340 | reste 160 | rien à payer",
            "9 adhérents · 96 emplois représentés · 4320 demandés · 3700 dus · 1700 d’anciens impayés",
        ],
        debts=[
            "7 adhérents doivent 5400",
            "4760 (7) | 0 (0) | 640 (1)",
            "Brume 640 | Caillou 940 | Dolmen 1460 | Estive 1240 | Fougère 620 | Granit 340 | Lycée 160",
            "7 adhérents · dû 5400 · en retard 4760",
        ],
        campaigns={
            2027: [
                "4320 (8) | 620 (1) | 3700 (7) | 3060 (6)",
                "– | 640 | 640 | 960 | 640 | 320 | 340 | 160",
                "8 adhérents · demandé 4320 · reçu 620 · reste 3700",
            ]
        },
    )


def record_spring_payments(treasurer: Treasurer) -> None:
    """Record the spring's payments: Estive pays two years with one cheque, Caillou with one transfer."""
    treasurer.advance_to(2027, 4, 20)
    enter_deposit_slip(treasurer, 1240, ("est", "1240", "3001"))

    treasurer.advance_to(2027, 5, 3)
    treasurer.import_statement(
        4946,
        ("15/04/2027", "VIR SEPA RECU BRUME COT-2027-0002", 640),
        ("16/04/2027", "VIR SEPA CAILLOU", 940),
        ("19/04/2027", "VIR SEPA GRANIT COT-2027-0006", 340),
        ("22/04/2027", "REMISE CHEQUES REM-2027-001", 1240),
        ("30/04/2027", "VIR SEPA RECU LYCEE COT-2027-0007", 160),
    )
    treasurer.press("Return", "Return")
    treasurer.assert_screens(
        bank=[BALANCES_AGREE, "Solde du relevé au 30 avril · 8266 · Solde dans vos comptes au 30 avril · 8266"],
        home=[
            "Cotisations 2027 · 70 % · 3040 reçus sur 4320 · 1280 en retard",
            "2 adhérents en retard à relancer · 2080 en retard · 2026, 2027",
        ],
        members=[
            "Cotisation 2027: 320 | 640 | 640 | 1460 au total | 640 | 620 au total | 640 | 160 | rien à payer",
            "9 adhérents · 96 emplois représentés · 4320 demandés · 1280 dus · 800 d’anciens impayés",
        ],
        debts=[
            "2 adhérents doivent 2080",
            "2080 (2) | 0 (0) | 0 (0)",
            "Dolmen 1460 | Fougère 620",
            "2 adhérents · dû 2080 · en retard 2080",
        ],
        campaigns={
            2027: [
                "4320 (8) | 3040 (6) | 1280 (2) | 1280 (2)",
                "– | – | – | 960 | – | 320 | – | –",
                "8 adhérents · demandé 4320 · reçu 3040 · reste 1280",
            ]
        },
        payments="13 paiements · reçu 6290",
        accounts={2027: ["4460 (7) + 640 (1) − 3020 (5) + 0 = 2080 (2)"]},
    )


def call_2028_and_export_2027(treasurer: Treasurer) -> None:
    """Call 2028, which nobody pays: Dolmen then owes 500 + 960 + 960, and Fougère 300 + 320 + 320."""
    treasurer.advance_to(2027, 12, 9)
    treasurer.home()
    treasurer.click("Préparer")
    assert confirm_dues_request(treasurer).startswith("4320 · 8 cotisations à demander")

    treasurer.advance_to(2028, 3, 20)
    treasurer.assert_screens(
        home=[
            "Cotisations 2028 · 0 % · 0 reçus sur 4320 · 4320 en retard",
            "8 adhérents en retard à relancer · 6400 en retard · 2026, 2027, 2028",
        ],
        members=[
            "Cotisation 2028: reste 320 | reste 640 | reste 640 | 2420 au total | reste 640 | 940 au total"
            " | reste 640 | reste 160 | rien à payer",
            "9 adhérents · 96 emplois représentés · 4320 demandés · 4320 dus · 2080 d’anciens impayés",
        ],
        debts=[
            "8 adhérents doivent 6400",
            "6400 (8) | 0 (0) | 0 (0)",
            "Alizé 320 | Brume 640 | Caillou 640 | Dolmen 2420 | Estive 640 | Fougère 940 | Granit 640 | Lycée 160",
            "8 adhérents · dû 6400 · en retard 6400",
        ],
        campaigns={
            2026: [
                "4050 (8) | 3250 (6) | 800 (2) | 800 (2)",
                "– | – | – | 500 | – | 300 | – | –",
                "8 adhérents · demandé 4050 · reçu 3250 · reste 800",
            ]
        },
        payments="13 paiements · reçu 6290",
        accounts={
            2026: [SUM_OF_2026],
            2027: ["4460 (7) + 4960 (9) − 3020 (5) + 0 = 6400 (8)", "Relevé manquant du 01/05/2027 au 31/12/2027"],
        },
    )
    # Brought forward: 2 000 at the start, and the 4 050 − 24 of 2026; the bank has 5 246 + 3 020.
    assert export_fec_balances(treasurer, "2027.zip") == {
        "411": 6400,
        "512": 8266,
        "756": -4320,
        "487": -4320,
        "110": -6026,
    }

    # The archive of the locked year is still the same, byte for byte.
    treasurer.reads_accounts(2026)
    export_fec_balances(treasurer, "again.zip")
    assert (treasurer.folder / "again.zip").read_bytes() == (treasurer.folder / "2026.zip").read_bytes()


def test_two_years_of_a_treasurer_add_up_on_every_screen(treasurer: Treasurer) -> None:
    create_scale_and_call_2026(treasurer)
    deposit_three_cheques(treasurer)
    match_first_statement(treasurer)
    correct_two_dues_from_headcounts(treasurer)
    record_resignation_of_estive(treasurer)
    call_2027_in_december(treasurer)
    deposit_two_december_cheques(treasurer)
    export_and_lock_2026(treasurer)
    match_bounced_december_cheque(treasurer)
    readmit_estive(treasurer)
    record_spring_payments(treasurer)
    call_2028_and_export_2027(treasurer)
