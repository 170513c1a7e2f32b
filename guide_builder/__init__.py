"""Make the pictures, the web site and the PDF of the user guide, whose source is in ``resources/guide``."""
