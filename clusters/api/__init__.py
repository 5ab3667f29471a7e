"""The API for programs (docs/programs/api.md). `routes` has the table of addresses; the packages here fill it."""
