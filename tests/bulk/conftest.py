import pytest

from tests.bulk.office import Office


@pytest.fixture
def office(db, monkeypatch):
    """One cluster, A, with three nodes and the machines VM-0001 to VM-0004."""
    made = Office(monkeypatch)
    made.add("A")
    return made
