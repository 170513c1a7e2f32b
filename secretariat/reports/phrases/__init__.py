"""What a year's figures say in words."""
