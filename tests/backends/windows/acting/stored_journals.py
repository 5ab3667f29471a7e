"""Keeps journals in memory, where the console has its database."""

from clusters.domain.operations import Operation


class StoredJournals:
    """`open` are the commands of the operations in progress, by key. `changes` are their other fields."""

    def __init__(self):
        self.open, self.journals, self.changes, self.reports = {}, {}, {}, {}
        self.temporary = {}

    async def load_temporary(self):
        return dict(self.temporary)

    async def save_temporary(self, name, body):
        if body is None:
            self.temporary.pop(name, None)
        else:
            self.temporary[name] = body
        return True

    async def load(self):
        return [(Operation(key, command, **self.changes), self.journals.get(key)) for key, command in self.open.items()]

    async def save(self, key, journal):
        if key in self.open:
            self.journals[key] = journal
        return key in self.open

    async def save_report(self, key, suffix, packed):
        if key in self.open:
            self.reports[key] = suffix, packed
        return key in self.open

    async def delete_ended(self):
        self.journals = {key: journal for key, journal in self.journals.items() if key in self.open}
        return set(self.open)
