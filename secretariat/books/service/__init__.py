"""The actions of the accounts."""

from secretariat.books.service.locking import LockActions


class BooksService(LockActions):
    """Locks the accounts; each public method is one action or one read."""
