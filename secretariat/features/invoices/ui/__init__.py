"""Define the screens of invoices."""
