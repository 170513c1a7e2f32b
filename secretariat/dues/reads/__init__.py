"""What is asked of the tables of dues, as frozen rows."""

from secretariat.dues.reads.calls import plan_calls
from secretariat.dues.reads.campaigns import campaign_after, campaign_row, campaign_rows, campaign_sheet
from secretariat.dues.reads.debts import debts, dues_of, dues_rows, dues_where
from secretariat.dues.reads.invoices import invoice_book, invoice_rows
from secretariat.dues.reads.payments import open_charges, payer_rows, payment_draft, payments_rows, refuse_refunded
from secretariat.dues.reads.scales import has_amounts, scale_rows, scale_sheet
from secretariat.dues.reads.standings import standings
