"""Use what the demonstration leaves out about money, then lock a period."""

from __future__ import annotations

from datetime import date, timedelta
from pathlib import Path
from typing import Any

from member_steps import find_party
from old_version import REVISION, OldVersion
from samples import make_pdf, typed
from step_list import step

DUES = "receivable" if REVISION >= "0096" else "due"
PAYMENTS = "ledger_transaction" if REVISION >= "0096" else "payment"
LOCKED_UNTIL = date(2026, 6, 30)


def _read_due(old: OldVersion, name: str) -> dict[str, int]:
    query = f"SELECT id, version FROM {DUES} WHERE party_id = {find_party(old, name)} AND campaign_id IS NOT NULL"
    return dict(old.read_rows(query)[0]._mapping)


def _pay(old: OldVersion, name: str, amount: str, day: date, **fields: Any) -> dict[str, int]:
    party_id = find_party(old, name)
    old.do("Dues.record_payment", party_id=party_id, amount=amount, paid_on=day, keep_credit=True, **fields)
    return dict(old.read_rows(f"SELECT id, version FROM {PAYMENTS} ORDER BY id DESC")[0]._mapping)


@step()
def collect_dues(old: OldVersion) -> None:
    campaign_id = old.read_value("SELECT id FROM campaign WHERE year = 2026")
    dates = {"campaign_id": campaign_id, "called_on": date(2026, 2, 2), "due_on": date(2026, 3, 2)}
    if REVISION == "0004":
        for name in ("Atelier Témoin", "Atelier Voisin", "Atelier Doublon", "Atelier Doublon SARL"):
            old.do("Dues.call_due_for", party_id=find_party(old, name), **dates)
    elif REVISION < "0048":  # later versions enrol a member when she is added
        old.do("Dues.call_missing_dues|call_missing", **dates)
    old.type_into("campaign", campaign_id, label=typed("campagne"))

    change = {"amount": "210.55", "reason": typed("motif du montant")}
    if REVISION >= "0096":
        old.do("save_enrolment", party_ids=[find_party(old, "Atelier Témoin")], year=2026, **change)
    else:
        old.do("Dues.adjust_due", **_read_due(old, "Atelier Témoin"), **change)
    cheque = {"method": "cheque", "cheque_number": "7654321", "bank": typed("banque")}
    payment = _pay(old, "Atelier Témoin", "100.10", date(2026, 3, 3), note=typed("note du paiement"), **cheque)
    if REVISION > "0004":
        old.do("create_deposit_slip|make_slip", [payment["id"]])
    mistake = _pay(old, "Atelier Témoin", "33.33", date(2026, 9, 3))
    old.do("Dues.cancel_payment", **mistake, reason=typed("motif de l’annulation"))
    _pay(old, "Atelier Voisin", "1500.01", date(2026, 9, 4), reference=typed("référence"), payer_name=typed("payeur"))
    _pay(old, "Atelier Doublon SARL", "45.67", date(2026, 9, 7))


@step(since="0026")
def change_dues(old: OldVersion) -> None:
    old.do(
        "add_due_lines|add_lines", **_read_due(old, "Atelier Témoin"), amounts={"complement": 15}, reason=typed("ligne")
    )
    parts = [{"due_on": date(2027, 1, 15), "amount": 100}, {"due_on": date(2027, 2, 15), "amount": 200}]
    old.do("agree_instalments", **_read_due(old, "Atelier Doublon"), parts=parts)
    old.do("record_debtor_note|note_exchange", party_id=find_party(old, "Atelier Témoin"), text=typed("échange"))
    cancellation = {**_read_due(old, "Atelier Dispensé"), "reason": typed("motif de l’abandon")}
    if REVISION == "0026":
        old.do("Dues.cancel_due", **cancellation)
    else:
        old.do("Dues.cancel_dues", [cancellation])

    credit = old.read_rows(f"SELECT id, version FROM {PAYMENTS} WHERE amount = 150001")[0]
    old.do("Dues.refund_credit", **credit._mapping, amount="20.02", refunded_on=date(2026, 10, 1))

    due_ids = [_read_due(old, "Atelier Témoin")["id"]]
    old.do("issue_invoices", due_ids=due_ids, taxation="outside", order_reference=typed("commande"))
    old.do(
        "credit_invoice", id=old.read_value("SELECT max(id) FROM invoice"), reason=typed("avoir"), is_still_owed=True
    )


@step(since="0026")
def merge_records(old: OldVersion) -> None:
    """Merge a record that has a payment into another."""
    old.do("merge", kept_id=find_party(old, "Atelier Doublon"), absorbed_id=find_party(old, "Atelier Doublon SARL"))


@step(since="0026", until="0026")
def record_planned_expense(old: OldVersion) -> None:
    """Budget an expense that is never paid, with a voucher and an explanation."""
    grant = old.read_rows(
        "SELECT subsidy.id, name FROM subsidy JOIN action ON action.id = action_id WHERE year_from = 2026"
    )[0]
    details = {"subsidy_id": grant.id, "nature": "62", "year": 2026, "shares": [(grant.name, 100)]}
    old.do("save_expense", label=typed("dépense prévue"), planned="432.10", **details)
    expense_id = old.read_value("SELECT max(id) FROM expense")
    old.do("Subsidies.keep", grant.id, "report", "vouchers", [("devis.pdf", make_pdf("devis"))], expense_id)
    old.do("save_answers", subsidy_id=grant.id, answers={f"gap:{expense_id}": typed("écart de la dépense")})
    old.do("save_expense", label=typed("dépense vue en banque"), paid="87.65", **details)


@step(since="0026")
def import_statement(old: OldVersion) -> None:
    lines = (
        "Date;Libellé;Montant;Solde",
        "16/03/2026;CB TRAITEUR DES ESSAIS;-87,65;4912,35",
        "17/03/2026;FRAIS DE TENUE DE COMPTE;-12,00;4900,35",
        "15/10/2026;VIR SEPA RECU MAISON INCONNUE;61,00;4961,35",
    )
    old.do("Bank.import_file", "\n".join(lines).encode(), file_name="relevé témoin.csv")
    if REVISION == "0026":
        for line in old.read_rows("SELECT id, amount FROM bank_line WHERE amount < 0"):
            label = typed(f"libellé de la ligne {line.id}")
            share = {"kind": "classed", "amount": str(line.amount / 100), "heading": "other", "label": label}
            old.do("Bank.match", [{"line_id": line.id, "shares": [share]}])


@step(since="0041")
def keep_books(old: OldVersion, opened_on: date = date(2026, 2, 1)) -> None:
    accounts = "account" if REVISION >= "0096" else "bank_account"
    old.do("save_account", name=typed("compte"), kind="bank", opening_balance="250.25", opened_on=opened_on)
    old.do("Finance|Ledger.save_category", name=typed("catégorie"), kind="expense")
    category_id = old.read_value("SELECT max(id) FROM finance_category")
    old.do(
        "save_transaction",
        paid_on=opened_on + timedelta(days=60),
        account_id=old.read_value(f"SELECT max(id) FROM {accounts}"),
        splits=[{"amount": "-19.99", "category_id": category_id}],
        description=typed("dépense"),
        payer=typed("fournisseur"),
        note=typed("note de la dépense"),
        receipt={"name": "facture.pdf", "content": make_pdf("facture")},
    )
    old.do(
        "save_receivable",
        called_on=date(2026, 11, 2),
        amount="-55.55",
        category_id=category_id,
        description=typed("facture à payer"),
        counterparty=typed("créancier"),
        receipt={"name": "à payer.pdf", "content": make_pdf("à payer")},
    )
    if REVISION >= "0048":
        old.do("save_report_comment", year=2026, text=typed("commentaire du trésorier"))


@step(since="0041")
def issue_tax_receipt(old: OldVersion) -> None:
    old.do("Association.set_feature_enabled", "gifts", True)
    old.do(
        "save_entitlement",
        is_confirmed=True,
        quality="general_interest",
        signatory_name="Dominique Signataire",
        signatory_title=typed("titre sur le reçu"),
    )
    category_id = old.read_value("""SELECT id FROM finance_category WHERE "key" = 'gifts'""")
    old.do(
        "save_transaction",
        paid_on=date(2026, 5, 4),
        account_id=1,
        party_id=find_party(old, "Alix Témoin"),
        method="transfer",
        splits=[{"amount": 80, "category_id": category_id}],
    )
    old.do("issue_yearly_receipts", 2026)
    old.do("cancel_receipt", id=old.read_value("SELECT max(id) FROM tax_receipt"), reason=typed("reçu annulé"))


@step(since="0041", until="0041")
def pay_before_season(old: OldVersion) -> None:
    """Receive a due in the period to lock, before its season begins."""
    old.do(
        "call_dues",
        year=2027,
        starts_on=date(2027, 1, 1),
        ends_on=date(2027, 12, 31),
        called_on=date(2026, 6, 1),
        due_on=date(2027, 1, 31),
        scale_id=old.read_value("SELECT max(id) FROM scale"),
    )
    due_id = old.read_value(f"SELECT max(id) FROM due WHERE party_id = {find_party(old, 'Atelier Témoin')}")
    _pay(old, "Atelier Témoin", "50.05", date(2026, 6, 15), allocation={due_id: "50.05"})


@step(since="0026")
def lock_period(old: OldVersion) -> None:
    old.do("set_account_numbers|number_accounts", numbers={"411000": "411900"})
    period = {"first_on": date(2026, 1, 1), "last_on": LOCKED_UNTIL}
    old.do("Books|Accounting|Closing.export_archive|make_file", Path("comptable.zip").absolute(), period)
    old.do("lock", date(2026, 7, 31))
    old.do("unlock", first_on=date(2026, 7, 1), reason=typed("motif du déverrouillage"))
