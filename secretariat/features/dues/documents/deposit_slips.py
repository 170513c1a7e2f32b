"""Build the content of a printed cheque deposit slip (COT-13)."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import accumulate

from secretariat.core.amount_in_words import spell_amount
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_iban, format_money
from secretariat.core.money import get_currency
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.dues.documents.deposit_slip_pdf import DepositSlipContent, DepositSlipCopy
from secretariat.features.dues.rows.deposit_slips_and_batches import DepositSlipRow, PaymentBatchLine
from secretariat.pdf.signature_blocks import DocumentSignatory
from secretariat.pdf.table_layout import Align, PdfColumn

_BLANK_LINE = "…" * 30


def build_deposit_slip_document(
    association: AssociationDetail, logo: bytes | None, deposit_slip: DepositSlipRow, lines: Sequence[PaymentBatchLine]
) -> DepositSlipContent:
    """Build a cheque deposit slip in two copies, for the bank and for the association.

    The association's copy also lists the dues paid by each cheque. An unknown account is left blank to be filled in by
    hand.
    """
    unit, account = get_currency(association.currency), deposit_slip.account or association.iban
    rows = [
        (
            str(rank),
            line.name,
            line.bank,
            line.cheque_number,
            format_money(line.amount, unit),
            format_money(running_total, unit),
        )
        for rank, (line, running_total) in enumerate(
            zip(lines, accumulate(line.amount for line in lines), strict=True), 1
        )
    ]
    columns = (
        PdfColumn(title=_("N°"), width=9, align=Align.RIGHT),
        PdfColumn(title=_("Drawer"), width=48),
        PdfColumn(title=_("Bank"), width=40),
        PdfColumn(title=_("Cheque n°"), width=23),
        PdfColumn(title=pgettext("payment", "Amount"), width=24, align=Align.RIGHT),
        PdfColumn(title=_("Running total"), width=26, align=Align.RIGHT),
    )
    dues = ("\n".join(share.reference for share in line.shares) for line in lines)
    own_copy = DepositSlipCopy(
        name=_("Copy to keep"),
        columns=(*columns[:4], PdfColumn(title=_("Allocated to"), width=30), *columns[4:]),
        rows=[(*row[:4], paid, *row[4:]) for row, paid in zip(rows, dues, strict=True)],
    )
    return DepositSlipContent(
        letterhead=build_letterhead(association, logo),
        title=_("Cheque deposit slip {number}", number=deposit_slip.number),
        facts=(
            _("Account holder: {name}", name=association.account_holder or association.name),
            _("Account to credit: {account}", account=format_iban(account) if account else _BLANK_LINE),
            _("Day of the deposit: {day}", day=format_date(deposit_slip.deposited_on)),
        ),
        copies=(DepositSlipCopy(name=_("Copy for the bank"), columns=columns, rows=rows), own_copy),
        total=ngettext(
            "{count} cheque, in all {total}",
            "{count} cheques, in all {total}",
            deposit_slip.cheque_count,
            total=format_money(deposit_slip.total, unit),
        ),
        in_words=spell_amount(deposit_slip.total, unit),
        advice=_("Sign each cheque on its back, and write the number of the account there."),
        signatory=DocumentSignatory(role=_("Signature of the depositor"), name=""),
    )
