# Alert rules for Prometheus (docs/run/monitoring.md). The first one expects the job name of the example there.
groups:
  - name: clustermgr
    rules:
      - alert: ClusterConsoleDown
        expr: up{job="clustermgr"} == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: Prometheus gets no metrics from the cluster console
          description: The state of all clusters is unknown. Check the console and the token.

      - alert: ClusterConsoleFault
        expr: clustermgr_console_faults > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "A part of the cluster console does not work: {{ $labels.part }}"
          description: The page Console settings > Health has the cause.

      - alert: ClusterNotResponding
        expr: clustermgr_cluster_responding == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Cluster {{ $labels.cluster }} does not respond
          description: The console does not know the state of the cluster. If this fires for all clusters, check Health.

      - alert: ClusterIncident
        expr: clustermgr_incidents > 0
        for: 20m
        labels: { severity: warning }
        annotations:
          summary: "Cluster {{ $labels.cluster }}: {{ $value }} open incidents of level {{ $labels.level }}"
          description: This covers the problems that have no metric of their own, such as a failed network.

      - alert: ClusterWithoutQuorum
        expr: clustermgr_quorum == 0
        labels: { severity: critical }
        annotations:
          summary: Cluster {{ $labels.cluster }} has no quorum
          description: Without quorum, the cluster does not run any roles.

      - alert: ClusterQuorumAtRisk
        expr: clustermgr_quorum_margin == 0 and clustermgr_quorum == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The next node failure stops cluster {{ $labels.cluster }}

      - alert: ClusterNodeDown
        expr: clustermgr_node_up == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Node {{ $labels.name }} of cluster {{ $labels.cluster }} is not up
          description: The node is down, isolated, quarantined, or still joining.

      - alert: ClusterVolumeFailed
        expr: clustermgr_volume_failed{use="csv"} == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Shared volume {{ $labels.name }} of cluster {{ $labels.cluster }} has failed

      - alert: ClusterVolumeAlmostFull
        expr: clustermgr_volume_free_bytes / clustermgr_volume_size_bytes <= 0.1
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: Volume {{ $labels.name }} of cluster {{ $labels.cluster }} is almost full
          description: "{{ $value | humanizePercentage }} of its space is free."

      # A pool repairs itself after each restart of a node.
      - alert: ClusterPoolUnhealthy
        expr: clustermgr_pool_healthy == 0
        for: 45m
        labels: { severity: warning }
        annotations:
          summary: Storage pool {{ $labels.name }} of cluster {{ $labels.cluster }} is not healthy

      - alert: ClusterReplicationUnhealthy
        expr: sum by (cluster) (clustermgr_replications{state=~"critical|too-old"}) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Cluster {{ $labels.cluster }}: {{ $value }} replications are critical or too old"

      - alert: ClusterPatchingMissed
        expr: clustermgr_patching_missed == 1
        labels: { severity: warning }
        annotations:
          summary: The patching schedule of cluster {{ $labels.cluster }} needs attention

      - alert: ClusterRoleFailed
        expr: clustermgr_roles{state="failed"} > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Cluster {{ $labels.cluster }}: {{ $value }} failed roles"

      - alert: ClusterOperationFailed
        expr: sum by (cluster) (increase(clustermgr_operations_total{result=~"failed|lost|unknown"}[15m])) > 0
        labels: { severity: warning }
        annotations:
          summary: An operation in cluster {{ $labels.cluster }} failed, or its result is unknown

      - alert: ClusterLongBlackout
        expr: |
          sum by (cluster) (increase(clustermgr_live_migration_blackout_seconds_total[1h]))
            / (sum by (cluster) (increase(clustermgr_live_migrations_total[1h])) > 0) > 10
        labels: { severity: warning }
        annotations:
          summary: Live migrations in cluster {{ $labels.cluster }} interrupt virtual machines for a long time
          description: On average {{ $value | humanizeDuration }} in the last hour.
