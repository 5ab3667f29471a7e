"""Unmodified pypsrp, for tests of the lab that must not depend on the console's own client."""

from contextlib import contextmanager

from pypsrp.powershell import PowerShell, RunspacePool
from pypsrp.wsman import WSMan

USER, PASSWORD = "CONTOSO\\console", "S3cret!"


@contextmanager
def session(server, endpoint="Microsoft.PowerShell", host=None, **options):
    """Yield an open pool. Without options it uses NTLM over HTTP, with encrypted messages."""
    usual = {"username": USER, "password": server.users.get(USER), "ssl": False, "auth": "ntlm", "no_proxy": True}
    with WSMan(server.address, **{**usual, "operation_timeout": 60, "read_timeout": 90, **options}) as wsman:
        pool = RunspacePool(wsman, configuration_name=endpoint, host=host)
        pool.open()
        yield pool


def pipeline_of(pool, *steps):
    pipeline = PowerShell(pool)
    for name, parameters in steps:
        pipeline.add_cmdlet(name).add_parameters(parameters)
    return pipeline


def run(pool, *steps):
    """Return a pipeline that has ended."""
    with pipeline_of(pool, *steps) as pipeline:
        pipeline.invoke(remote_stream_options=0)
    return pipeline
