"""Stage dues, the accounts, the bank, gifts and invoices."""

from __future__ import annotations

from datetime import datetime, time

from PySide6.QtGui import QAction

from guide_builder.scene import Scene, Subject, picture
from secretariat.core.clock import FixedClock
from secretariat.core.routes import BankLinesRoute, DuesRoute, HomeRoute, MemberRoute
from secretariat.features.accounts_tab.ui.transaction_form import TransactionForm
from secretariat.features.closing.routes import AccountingRoute
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.routes import (
    DuesScalesRoute,
    EnrolmentSheetsRoute,
    LateDuesRoute,
    NewCampaignRoute,
    NewDepositSlipRoute,
    SendDuesCallRoute,
)
from secretariat.features.dues.ui.season_view import SeasonView
from secretariat.features.gifts.routes import NewGiftRoute
from secretariat.features.ledger.routes import FinancialReportRoute, NewTransactionRoute, TransactionsRoute
from secretariat.features.ledger.rules.kinds import AccountKind, PaymentMethod

_WIDE = (1280, 680)  # a narrower window hides the side panels


@picture("tarifs")
def rates(scene: Scene) -> Subject:
    return scene.go_to(DuesScalesRoute())


@picture("demander-cotisations", size=(1366, 720))
def dues_request(scene: Scene) -> Subject:
    scene.go_to(HomeRoute())  # the back button names the previous page
    scene.go_to(SendDuesCallRoute(scene.app.dues.season_list(None).year))
    return scene.window


@picture("paiement")
def payment(scene: Scene) -> Subject:
    scene.go_to(LateDuesRoute())
    scene.select_row(0)
    return scene.click("A payé")


@picture("relancer")
def unpaid_members(scene: Scene) -> Subject:
    return scene.go_to(LateDuesRoute())


@picture("remise-cheques", size=_WIDE)
def deposit_slip(scene: Scene) -> Subject:
    dues = scene.app.dues
    unpaid = [member for member in dues.season_list(None).rows if member.balance > 0]
    for number, member in enumerate(unpaid[:4], start=4402171):
        dues.record_payment(
            RecordPayment(
                party_id=member.id,
                amount=member.balance,
                paid_on=scene.context.today(),
                method=PaymentMethod.CHEQUE,
                cheque_number=str(number),
            )
        )
    return scene.go_to(NewDepositSlipRoute())


@picture("depense", size=_WIDE)
def expense(scene: Scene) -> Subject:
    scene.go_to(NewTransactionRoute())
    scene.fill("Montant", "45,90")
    scene.fill("Libellé", "Trousse de secours")
    scene.fill("Catégorie", "Petit matériel", scene.find(TransactionForm))
    return scene.window


@picture("compter-caisse", size=_WIDE)
def cash_count(scene: Scene) -> Subject:
    scene.go_to(TransactionsRoute())
    cash = next(account for account in scene.app.ledger.accounts() if account.kind is AccountKind.CASH)
    scene.click("Compter")
    scene.fill("Somme comptée", str(int(cash.balance) - 4))
    return scene.window


@picture("releve-bancaire", on="cluster", size=_WIDE)
def bank(scene: Scene) -> Subject:
    scene.go_to(BankLinesRoute())
    scene.click("Essayer avec un relevé d’exemple")
    return scene.window


@picture("dons", on="cluster", size=_WIDE)
def gift(scene: Scene) -> Subject:
    scene.go_to(NewGiftRoute())
    return scene.dialog


@picture("rapport-financier", size=_WIDE)
def financial_report(scene: Scene) -> Subject:
    return scene.go_to(FinancialReportRoute())


@picture("nouvelle-saison")
def new_season(scene: Scene) -> Subject:
    app = scene.app
    end_of_june = app.association.period().ends_on.replace(month=6, day=30)
    app.store.clock = FixedClock(datetime.combine(max(end_of_june, app.today), time(18), app.zone))
    return scene.go_to(NewCampaignRoute())


@picture("reinscrire", size=_WIDE)
def renewals(scene: Scene) -> Subject:
    new_season(scene)
    scene.click("Enregistrer")
    table = scene.find(SeasonView).list.table
    table.select_id(next(row.id for row in table.shown_rows() if row.due is None and row.rate.startswith("Famille")))
    return scene.click("Réinscrire")


@picture("factures", on="cluster", size=_WIDE)
def invoice(scene: Scene) -> Subject:
    scene.go_to(DuesRoute())
    campaign = scene.find(SeasonView)
    due = next(row for row in campaign.list.model.rows if row.balance > 0)
    menu = campaign.build_row_menu([due])
    next(action for action in menu.findChildren(QAction) if action.text().startswith("Émettre")).trigger()
    scene.wait()
    return scene.window


@picture("export-comptable", size=_WIDE)
def accountant(scene: Scene) -> Subject:
    scene.go_to(AccountingRoute())
    return scene.crop(scene.window, height=520)


@picture("grille-tarifs", on="cluster", size=_WIDE)
def scale(scene: Scene) -> Subject:
    return scene.go_to(DuesScalesRoute())


@picture("a-encaisser", on="cluster", size=_WIDE)
def debts(scene: Scene) -> Subject:
    return scene.go_to(LateDuesRoute())


@picture("fiche-inscription")
def enrolment_sheets(scene: Scene) -> Subject:
    scene.go_to(EnrolmentSheetsRoute())
    return scene.dialog


@picture("releve-du-compte")
def account_statement(scene: Scene) -> Subject:
    member = next(row for row in scene.app.dues.season_list(None).rows if row.balance > 0 and not row.is_new)
    scene.go_to(MemberRoute(member.id))
    return scene.click("Relevé du compte")
