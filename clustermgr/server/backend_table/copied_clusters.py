"""Creates the first state of a copy from its stored set-up."""

from clustermgr.backends.simulator.backend import Saved, Store
from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.scenario.language import ScenarioError
from clustermgr.server.backend_table.setups import engine_from_setup
from clusters.domain.messages import say
from clusters.domain.values.item_copies import updated
from clusters.ledger.database.threads import in_database_thread
from clusters.models import Cluster, Copy


class CopyStorage:
    """Stores a copy like any simulated cluster. Until it has a checkpoint, `load` also reads the set-up for `build`."""

    def __init__(self, cluster: Cluster, store: Store) -> None:
        self._cluster = cluster
        self._store = store
        self._setup = ""
        self.save = store.save
        self.record_arrivals = store.record_arrivals

    async def load(self) -> Saved:
        saved = await self._store.load()
        if not saved.checkpoint:
            self._setup = await in_database_thread(self._stored_setup)
        return saved

    def build(self) -> Engine:
        """Return the cluster in its first state. Raises checkpoint.UnreadableCheckpoint."""
        setup = self._setup
        self._setup = ""
        try:
            engine = engine_from_setup(setup)
        except ScenarioError as error:
            raise checkpoint.UnreadableCheckpoint(say("copy-unreadable", reason=error)) from error
        # A file may name the cluster differently than the console.
        engine.facts.put(updated(engine.facts.cluster, name=self._cluster.name))
        return engine

    def _stored_setup(self) -> str:
        return Copy.objects.filter(cluster=self._cluster).values_list("setup", flat=True).first() or ""
