"""The accounts that follow from dues, payments and the bank; the file of the accountant; the lock."""
