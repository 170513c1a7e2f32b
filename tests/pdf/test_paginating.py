"""Test where page breaks fall."""

import pytest

from secretariat.pdf.block_layout import Block, Strip, paginate

pytestmark = pytest.mark.quick


def test_a_title_goes_to_the_next_page_with_a_table_whose_header_does_not_fit() -> None:
    title = Block((Strip(10.0, keeps_with_next=True),))
    table = Block((Strip(10.0),), header=Strip(10.0))
    pages = paginate([Block((Strip(75.0),)), title, table], first_top=0.0, next_top=0.0, bottom=100.0)
    assert [[run.block for run in page] for page in pages] == [[0], [1, 2]]
