"""Define the rules of the interview about the statutes, without database or screen."""
