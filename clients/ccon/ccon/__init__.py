"""The command line of the console. Its commands come from the schema of the API."""

VERSION = "1.6.0.dev0"
