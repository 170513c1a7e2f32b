"""What is kept of the accounts, whose entries are not: their numbers, and the files that were made."""

from datetime import date

from sqlalchemy import UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.books.rules.chart import Account
from secretariat.store.base import Record
from secretariat.store.types import Word


class AccountNumber(Record):
    """The number that the accountant gives to an account, in place of the usual one."""

    __tablename__ = "books_account"
    __extra__ = (UniqueConstraint("account"),)

    account: Mapped[Account] = mapped_column(Word(Account))
    number: Mapped[str]


class Handover(Record):
    """A file that was made for the accountant. ``digest`` is that of its bytes, which are kept as an attachment;
    ``figures`` that of its entries, whatever the members are called; ``words`` that of all it says;
    ``contents`` names its pieces. It ``is_withdrawn`` once its period was unlocked."""

    __tablename__ = "books_file"

    first_on: Mapped[date]
    last_on: Mapped[date]
    made_on: Mapped[date]
    made_by: Mapped[str]
    contents: Mapped[str]
    digest: Mapped[str]
    figures: Mapped[str]
    words: Mapped[str]
    is_withdrawn: Mapped[bool] = mapped_column(default=False)
