"""Extensions of Daphne's server."""
