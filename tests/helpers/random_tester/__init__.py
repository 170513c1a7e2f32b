"""Click and type at random in the real window, and report what breaks. See docs/testing.md#the-random-tester."""
