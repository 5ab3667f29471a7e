import pytest_asyncio

from tests.lab.whole_cluster.power_work import Operator, restore


@pytest_asyncio.fixture
async def operator(lab, reset_machines):
    """Afterwards the cluster runs again, and the console has removed its settings."""
    operator = Operator(lab)
    await operator.until_running(reset_machines)
    lab.wait_until(lambda: all("BOOTED" in lab.run("console", name) for name in reset_machines))
    yield operator
    await operator.restart()
    restore(lab)
    await operator.until(lambda seen: not lab.temporary_settings())
    await operator.backend.close()
