"""What a slip says on paper (COT-13)."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import accumulate

from secretariat.association.printing import letterhead
from secretariat.association.rows import AssociationSheet
from secretariat.base.formats import date_text, iban, money
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.base.in_words import money_in_words
from secretariat.base.money import currency
from secretariat.documents.signatures import Signatory
from secretariat.documents.slip import SlipCopy, SlipPaper
from secretariat.documents.tables import Align, Column
from secretariat.dues.rows.piles import PileLine, SlipRow

_BY_HAND = "…" * 30


def slip_paper(
    association: AssociationSheet, logo: bytes | None, slip: SlipRow, lines: Sequence[PileLine]
) -> SlipPaper:
    """Two copies; the one that is kept also says which dues each cheque pays. An account that is not known is left to
    be written by hand."""
    unit, account = currency(association.currency), slip.account or association.iban
    rows = [
        (str(rank), line.name, line.bank, line.cheque_number, money(line.amount, unit), money(so_far, unit))
        for rank, (line, so_far) in enumerate(zip(lines, accumulate(line.amount for line in lines), strict=True), 1)
    ]
    columns = (
        Column(title=_("N°"), width=9, align=Align.RIGHT),
        Column(title=_("Drawer"), width=48),
        Column(title=_("Bank"), width=40),
        Column(title=_("Cheque n°"), width=23),
        Column(title=pgettext("payment", "Amount"), width=24, align=Align.RIGHT),
        Column(title=_("Running total"), width=26, align=Align.RIGHT),
    )
    dues = ("\n".join(share.reference for share in line.shares) for line in lines)
    kept = SlipCopy(
        name=_("Copy to keep"),
        columns=(*columns[:4], Column(title=_("Allocated to"), width=30), *columns[4:]),
        rows=[(*row[:4], paid, *row[4:]) for row, paid in zip(rows, dues, strict=True)],
    )
    return SlipPaper(
        letterhead=letterhead(association, logo),
        title=_("Cheque deposit slip {number}", number=slip.number),
        facts=(
            _("Account holder: {name}", name=association.account_holder or association.name),
            _("Account to credit: {account}", account=iban(account) if account else _BY_HAND),
            _("Day of the deposit: {day}", day=date_text(slip.deposited_on)),
        ),
        copies=(SlipCopy(name=_("Copy for the bank"), columns=columns, rows=rows), kept),
        total=ngettext(
            "{count} cheque, in all {total}",
            "{count} cheques, in all {total}",
            slip.cheque_count,
            total=money(slip.total, unit),
        ),
        in_words=money_in_words(slip.total, unit),
        advice=_("Sign each cheque on its back, and write the number of the account there."),
        signatory=Signatory(role=_("Signature of the depositor"), name=""),
    )
