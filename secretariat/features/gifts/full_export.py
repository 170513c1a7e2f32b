"""Add each year's gifts and the tax receipts to the full export."""

from functools import partial

from secretariat.core.i18n import N_, _
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.gifts import FEATURE
from secretariat.features.gifts.book_queries import load_gift_book
from secretariat.features.gifts.queries import load_receipt_rows
from secretariat.features.gifts.rows import GiftRow
from secretariat.features.gifts.service import GiftsService


@FULL_EXPORT.implement(FEATURE)
def _export_gifts(archive: ExportArchive) -> None:
    gifts: list[GiftRow] = []
    for year in load_gift_book(archive.session, archive.today).years:
        gifts += load_gift_book(archive.session, archive.today, year.key).gifts

    archive.add_rows(
        (_("Gifts"), _("Gifts")),
        gifts,
        {
            N_("Date"): lambda row: row.given_on,
            N_("Donor"): lambda row: row.name,
            N_("Amount"): lambda row: row.amount,
            N_("Description"): lambda row: row.description,
            N_("Tax receipt"): lambda row: row.receipt_numbers,
        },
    )


@FULL_EXPORT.implement(FEATURE)
def _export_receipts(archive: ExportArchive) -> None:
    receipts = load_receipt_rows(archive.session)
    archive.add_rows(
        (_("Gifts"), _("Tax receipts")),
        receipts,
        {
            N_("Number"): lambda row: row.number,
            N_("Date"): lambda row: row.issued_on,
            N_("Donor"): lambda row: row.donor.name,
            N_("Address"): lambda row: row.donor.address,
            N_("Amount"): lambda row: row.amount,
            N_("Cancelled on"): lambda row: row.cancelled_on,
            N_("Reason"): lambda row: row.cancel_reason,
        },
    )

    service = GiftsService(archive.store)
    for receipt in receipts:
        name = f"{receipt.number} {receipt.donor.name}.pdf"
        archive.add_document((_("Gifts"), name), partial(service.write_receipt, receipt.id))
