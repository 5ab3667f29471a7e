"""The API for programs (docs/programs/api.md). `routes` has the table of endpoints; the packages here fill it."""
