"""What each action does. `make generate` writes this file."""


class ModuleDocFragment:
    DOCUMENTATION = """
options: {}
notes:
  - "V(add-affinity-rule): Create a rule that keeps roles together or apart. The cluster may move roles immediately.
    Answers: C(new_name) (required), C(rule_type) (required), C(members), C(strength) (required)."
  - "V(add-disk): Add a disk to Available Storage. Answers: C(unclustered) (required)."
  - "V(add-machine): Make an existing virtual machine highly available. The cluster monitors the virtual machine and
    restarts it after a failure. Answers: C(config) (required)."
  - "V(add-node): Add a server to the cluster as a node. Answers: C(server) (required), C(cpus) (required), C(memory_mb)
    (required)."
  - "V(add-resource): Add a resource to a role. If the role is running, the new resource comes online. Answers:
    C(resource_type) (required), C(runs) (required), C(address)."
  - "V(add-share): Add a file share to a file server. Clients can use the folder as soon as the role is running.
    Answers: C(share_name) (required), C(role_disk) (required), C(folder)."
  - "V(add-start-set): Create a set of roles for the start order. The order applies when roles start. Running roles are
    not affected. Answers: C(new_name) (required), C(members), C(providers), C(trigger) (required), C(startup_delay_s)
    (required)."
  - "V(add-storage): Add a disk from Available Storage to a role. If the role is running, the new resource comes online.
    Answers: C(free_disk) (required)."
  - "V(apply-checkpoint): Apply a checkpoint of a virtual machine. The current state is kept as a new checkpoint, unless
    `keep_as` is empty. Clients lose the connection. Answers: C(checkpoint) (required), C(keep_as)."
  - "V(assign-disk): Assign a disk to another role. The disk goes online and offline together with its role, and moves
    with it. Its data stays. Answers: C(assigned_role) (required)."
  - "V(bring-disk-online): Bring a disk online."
  - "V(bring-online): Bring a resource online. The resources that it depends on come online first."
  - "V(cancel-migration): Cancel a live migration. The virtual machine keeps running on its current node."
  - "V(change-start-set): Change a set of the start order. The order applies when roles start. Running roles are not
    affected. Answers: C(members), C(providers), C(trigger) (required), C(startup_delay_s) (required)."
  - "V(clean-up): Clean up the failures of a role. The cluster clears the recorded failures and tries again what they
    had blocked."
  - "V(clear-quarantine): Let a quarantined node join the cluster again. The node left the cluster too often within an
    hour. Make sure that the cause is fixed."
  - "V(clone-machine): Clone a virtual machine that is off. Each clone gets a copy of all disks. The original does not
    change, and must stay off until all copies are complete. Answers: C(clone_name) (required), C(copies), C(volume),
    C(owner), C(connect), C(start), C(new_identity)."
  - "V(cluster-maintenance-off): Turn off Pacemaker's maintenance mode for the cluster. The cluster manages and monitors
    all roles again."
  - "V(cluster-maintenance-on): Turn on Pacemaker's maintenance mode for the cluster. All roles keep running, but the
    cluster does not start, stop or monitor anything on any node."
  - "V(configure-machine): Change the notes or the tags of a virtual machine. Answers: C(notes), C(tags)."
  - "V(confirm-off): Confirm that a node is off. Check at the machine itself that its power is off. If it still runs,
    its virtual machines will run twice and destroy the data on their disks. The cluster treats the node as fenced and
    starts its roles on other nodes."
  - "V(create-checkpoint): Create a checkpoint of a virtual machine. You can return to the current state later. The
    checkpoint takes more space on the volume as the virtual machine changes its disks. Answers: C(label), C(memory)."
  - "V(create-machine): Create a virtual machine. The virtual machine gets its own disk and becomes a role of the
    cluster. Answers: C(machine) (required), C(memory_mb), C(cpus), C(size_mb) (required)."
  - "V(create-role): Create a role, such as a file server or a generic service. The role comes online on the best
    available node. Answers: C(new_role) (required), C(role_type) (required), C(runs), C(access_name), C(address),
    C(free_disk)."
  - "V(create-windows-report): Let Windows validate the cluster. Windows tests all nodes, which takes several minutes.
    Storage is not tested, so nothing is interrupted. Operators can then download the report on the Validate cluster
    page."
  - "V(delete-checkpoint): Delete a checkpoint of a virtual machine. The virtual machine does not change, but can no
    longer return to this checkpoint. Answers: C(checkpoint) (required), C(with_later)."
  - "V(delete-machine): Delete a virtual machine with its disks and checkpoints."
  - "V(delete-saved-state): Delete the saved state of a virtual machine. The saved memory is deleted. The virtual
    machine is then off, and starts as after a power failure. Unsaved work is lost."
  - "V(discard-machine): Delete an incomplete virtual machine. The new disk and the settings that an incomplete creation
    left are deleted. Existing disk files stay. Answers: C(machine) (required)."
  - "V(end-storage-maintenance): End storage maintenance mode of a node. The pool uses the physical disks of the node
    again, and repairs their copies."
  - "V(evacuate-volume): Move the disks of all virtual machines off a volume. They move one machine after the other.
    Answers: C(volume)."
  - "V(evict): Remove a node from the cluster. To use this node again, you must add it to the cluster again."
  - "V(fence): Fence a node. The fencing device cuts the power of the node. Data that is not yet on the storage is
    lost."
  - "V(force-quorum): Start a node with forced quorum. The node's copy of the cluster configuration replaces all others.
    If another part of the cluster is still running, roles may run twice and destroy data. Make sure that all other
    nodes are off."
  - "V(live-migrate): Live migrate a virtual machine to a node that you choose. The virtual machine keeps running while
    its memory is copied. Answers: C(target) (required)."
  - "V(live-migrate-best): Live migrate a virtual machine to the best possible node. The virtual machine keeps running
    while its memory is copied."
  - "V(maintenance-off): Turn off maintenance mode for a disk."
  - "V(maintenance-on): Turn on maintenance mode for a disk. The disk is not monitored. Roles that use it can go
    offline."
  - "V(manage): Let Pacemaker start, stop and monitor a role again."
  - "V(move-core): Move the core cluster resources to another node. Cluster name, IP address and disk witness move to
    the other node. Roles stay where they are. Answers: C(target)."
  - "V(move-disk): Move a disk or a shared volume to a node that you choose. Virtual machines on a shared volume keep
    running. Answers: C(target) (required)."
  - "V(move-disk-best): Move a disk or a shared volume to the best possible node. Virtual machines on a shared volume
    keep running."
  - "V(move-machine): Take a virtual machine offline, and move it to a node that you choose. Clients lose the
    connection. Answers: C(target) (required)."
  - "V(move-machine-best): Take a virtual machine offline, and move it to the best possible node. Clients lose the
    connection."
  - "V(move-role): Move a role to a node that you choose. The role is offline during the move. Clients lose their
    connection. Answers: C(target) (required)."
  - "V(move-role-best): Move a role to the best possible node. The role is offline during the move. Clients lose their
    connection."
  - "V(move-storage): Move the disks of a virtual machine to another volume. Running virtual machines keep running while
    their disks are copied. Answers: C(volume) (required)."
  - "V(node-maintenance-off): Turn off Pacemaker's maintenance mode for a node. The cluster manages and monitors the
    roles on this node again."
  - "V(node-maintenance-on): Turn on Pacemaker's maintenance mode for a node. Roles on this node keep running, but the
    cluster does not start, stop or monitor them."
  - "V(pause): Pause a node, and leave its roles running on it. The node accepts no new roles until you resume it. It
    stays paused after a restart."
  - "V(pause-drain): Pause a node, and move its roles to other nodes. Roles with a high priority move first. The node
    accepts no new roles until you resume it. It stays paused after a restart. Answers: C(target)."
  - "V(pause-machine): Pause a virtual machine. The virtual machine stops responding until you resume it, and its memory
    stays in use. Clients may lose the connection."
  - "V(pause-replication): Pause the replication of a virtual machine. The replica receives no changes until you resume.
    A failover would lose them. The changes take up space on the primary. A long pause can require a resynchronization."
  - "V(quick-migrate): Quick migrate a virtual machine to a node that you choose. The memory is saved to storage, and
    the other node restores it. Clients lose the connection. Answers: C(target) (required)."
  - "V(quick-migrate-best): Quick migrate a virtual machine to the best possible node. The memory is saved to storage,
    and the other node restores it. Clients lose the connection."
  - "V(redirect-off): Turn off redirected access to a shared volume."
  - "V(redirect-on): Turn on redirected access to a shared volume. All data goes through the coordinator node. This is
    slower, but nothing stops."
  - "V(refresh-configuration): Refresh the configuration of a virtual machine. The cluster takes over the settings that
    were changed outside it."
  - "V(remove-affinity-rule): Remove an affinity rule. The roles stay on their nodes."
  - "V(remove-answer-file): Remove the answer file of a new Windows machine. The medium with the answer file is ejected
    and deleted. If Windows has not read it yet, Windows asks for its settings on the screen."
  - "V(remove-disk): Remove a disk from the cluster. The disk keeps its data. You can add it again with Add disk."
  - "V(remove-machine): Remove a virtual machine from the cluster, and keep its disks. The cluster no longer monitors,
    restarts or moves the virtual machine."
  - "V(remove-resource): Remove a resource from its role. The resource goes offline, and is removed with its settings."
  - "V(remove-role): Remove a role from the cluster. The role goes offline, and is removed with its resources and
    settings. Clients lose their connection."
  - "V(remove-share): Remove a file share from a file server. Clients lose access to the folder. Its files stay on the
    disk. Answers: C(shared) (required)."
  - "V(remove-start-set): Remove a set from the start order. The roles of the set then start by their priority only."
  - "V(rename-checkpoint): Rename a checkpoint of a virtual machine. Answers: C(checkpoint) (required), C(label)
    (required)."
  - "V(rename-cluster): Rename the cluster. The console shows the new name everywhere. URLs of pages stay the same.
    Answers: C(cluster_name) (required)."
  - "V(rename-role): Rename a role. Links, history and alerts of the role stay. The name with which clients find it does
    not change. Answers: C(role_name) (required)."
  - "V(repair-disk): Replace a failed disk. Another disk takes the place of the failed one, with the same name and the
    same use. The failed disk leaves the cluster and is not deleted. Answers: C(replacement) (required)."
  - "V(repair-machine): Correct the definition of a virtual machine, such as its MAC addresses. The virtual machine
    continues without a restart."
  - "V(reset-machine): Reset a virtual machine. The virtual machine restarts immediately, without a shutdown. Data can
    be lost."
  - "V(reset-monitored): Reset the monitored state of a virtual machine. The critical state is cleared. Monitoring
    continues."
  - "V(restart-machine): Shut down a virtual machine, and start it with its pending settings. If the guest does not shut
    down, the virtual machine keeps running."
  - "V(restart-node): Restart a node. The operating system of the node restarts. The node then joins the cluster again.
    Answers: C(stop_other_machines)."
  - "V(resume): Resume a paused node, so that it accepts roles again. No roles return automatically."
  - "V(resume-fail-back): Resume a paused node, and fail its roles back. The roles that the drain moved away return to
    this node now."
  - "V(resume-machine): Resume a paused virtual machine. The virtual machine continues where it was paused."
  - "V(resume-replication): Resume the replication of a virtual machine. The primary sends the changes that the replica
    has missed."
  - "V(resynchronize-replication): Resynchronize a virtual machine with its replica. Both sides read all disks of the
    machine. This can slow down storage and network for hours."
  - "V(save): Save a virtual machine. Its memory is kept on disk, and it continues from there at its next start."
  - "V(set-affinity-rule): Change an affinity rule. The cluster may move roles immediately. Answers: C(rule_type)
    (required), C(members), C(strength) (required)."
  - "V(set-anti-affinity): Change the anti-affinity names of a role. The cluster tries to run roles with the same name
    on different nodes. If no other node is available, they share one. Answers: C(anti_affinity) (required)."
  - "V(set-apart-always): Change the enforced anti-affinity names of a role. Roles with the same name never run on the
    same node. If no other node is available, one of them stays offline. Roles with the same name that share a node are
    separated immediately, by live migration if possible. Answers: C(apart_always) (required)."
  - "V(set-balancer): Change when the cluster balances its load. Automatic balancing live migrates virtual machines away
    from overloaded nodes. They keep running. Answers: C(balancer_mode), C(balancer_level)."
  - "V(set-cluster): Change a property of the cluster, such as SameSubnetDelay. The change applies to all nodes
    immediately. Answers: C(property) (required), C(value) (required)."
  - "V(set-dependencies): Change on which resources a resource depends. The order applies when resources come online or
    go offline. Nothing starts or stops now. Answers: C(depends_on), C(depends_on_any)."
  - "V(set-failover): Change how often a role fails over, and when it fails back. Failback needs at least one preferred
    owner. Answers: C(failover_threshold), C(failover_period_h), C(failback), C(failback_from_h), C(failback_to_h)."
  - "V(set-failures): Change after how many failures a role moves. Pacemaker counts the failures of a role separately
    for each node. Answers: C(leaves_after), C(forgets_after_s)."
  - "V(set-machine): Change the memory or the processors of a virtual machine. The change is made through the cluster,
    so you do not need to refresh the configuration. Answers: C(memory_mb), C(cpus)."
  - "V(set-migration-networks): Choose the networks for live migration. A migration uses the first one that connects
    both nodes. Answers: C(networks) (required)."
  - "V(set-monitoring): Change how the cluster monitors a virtual machine. Answers: C(monitor_heartbeat),
    C(monitor_applications), C(protected_network)."
  - "V(set-network): Change what the cluster uses a network for. A network that the cluster does not use carries no
    heartbeats and no traffic of shared volumes. Answers: C(use) (required)."
  - "V(set-offline-action): Change the offline action of a virtual machine. Applies when the virtual machine is moved or
    taken offline. Does not apply to live migration, quick migration or failover. Answers: C(action) (required)."
  - "V(set-policies): Change how the cluster checks and restarts a resource. Answers: C(restart_action),
    C(restart_threshold), C(restart_period_s), C(restart_delay_ms), C(retry_period_s), C(pending_timeout_s),
    C(looks_alive_ms)."
  - "V(set-possible-owners): Change the possible owners of a resource. Its role never runs on another node, even if all
    possible owners fail. Answers: C(possible_owners) (required)."
  - "V(set-preferred-owners): Change the preferred owners of a role. The cluster tries the preferred owners in this
    order, then any other node. To exclude a node, change the possible owners. Answers: C(preferred_owners) (required)."
  - "V(set-priority): Change the startup priority of a role. Roles with a higher priority start first, and leave a
    drained node first. Answers: C(priority) (required)."
  - "V(set-resource-failures): Change after how many failures of a resource its role moves. Pacemaker counts the
    failures of a role separately for each node. Answers: C(leaves_after), C(forgets_after_s)."
  - "V(set-site): Change the site of a node. The cluster may move roles immediately. Answers: C(site) (required)."
  - "V(set-vote): Give a node a vote in the quorum, or remove its vote. This changes the number of votes, and therefore
    how many nodes can fail. Answers: C(assigned_vote) (required)."
  - "V(set-witness): Change the witness of the quorum. The quorum configuration changes while the cluster runs. Roles
    stay online. Answers: C(type) (required), C(disk), C(share)."
  - "V(share-disk): Add a disk to Cluster Shared Volumes. All nodes can use the disk at the same time."
  - "V(shut-down): Shut down a virtual machine. The guest closes its applications first."
  - "V(shut-down-forced): Shut down a virtual machine without waiting for applications. Unsaved work is lost."
  - "V(shut-down-node): Shut down a node. The operating system of the node shuts down. Answers: C(stop_other_machines)."
  - "V(simulate-failure): Simulate a failure of a resource. The cluster treats this like a real failure: it restarts the
    resource or fails over the role."
  - "V(start-cluster): Start the cluster. Roles start in order of priority, highest first. Answers:
    C(fence_silent_nodes)."
  - "V(start-node): Start the Cluster service of a node. The node joins the cluster and can run roles again."
  - "V(start-node-to-join): Start the Cluster service without forming a cluster. The node joins a running cluster. If no
    cluster is running, the node waits and does not form one."
  - "V(start-role): Start a role or a virtual machine. The role comes online on the best available node."
  - "V(start-storage-maintenance): Start storage maintenance mode of a drained node. The volumes do without the physical
    disks of the node. End the mode as soon as the node has restarted."
  - "V(start-test-failover): Start a test failover of a replica. A test machine starts from the latest recovery point.
    The primary and the replication continue. It is connected to no network, because it has the name and address of the
    primary."
  - "V(start-updating): Start Cluster-Aware Updating. Cluster-Aware Updating drains, updates and restarts all nodes, one
    after the other, with the settings of its role. Roles that cannot live migrate are interrupted. The console cannot
    stop this run. To stop it, use Stop-CauRun on a node."
  - "V(stop-cluster): Shut down the cluster, with all its roles. The Cluster service stops on all nodes."
  - "V(stop-machine): Take a virtual machine offline with its offline action. The cluster does not start it again."
  - "V(stop-node): Stop the Cluster service of a node. Its roles fail over. The node does not participate in the cluster
    until you start its Cluster service again."
  - "V(stop-role): Stop a role that is not a virtual machine. The role goes offline and stays offline until a user
    starts it. Clients lose their connection."
  - "V(stop-test-failover): Stop a test failover. The test machine is turned off and deleted, with all changes in it.
    The replica stays. Answers: C(result)."
  - "V(take-disk-offline): Take a disk offline. Roles that use it go offline first. The disk stays offline until you
    bring it online, also after a restart of the nodes."
  - "V(take-offline): Take a resource offline. Resources that depend on it also go offline."
  - "V(turn-off): Turn off a virtual machine. This is like cutting the power. Data can be lost."
  - "V(unmanage): Let Pacemaker stop managing a role. The role keeps running, but the cluster does not start, stop or
    move it, even if its node fails."
  - "V(unshare-disk): Remove a disk from Cluster Shared Volumes. The path of the volume under ClusterStorage disappears.
    Virtual machines on the volume stop and cannot start."
  - "V(break-backup): Start a backup of a simulated machine. Effect: drains and storage moves wait. Answers: C(minutes)
    (required)."
  - "V(break-backup-leftover): Fail a backup of a simulated machine. Effect: its checkpoint stays. Answers: C(hours)
    (required)."
  - "V(break-drive): Pull a drive of a simulated pool. Effect: the volumes lose a copy."
  - "V(break-endless-repair): Make the storage repairs of a simulated cluster endless. Effect: drains are refused during
    a repair."
  - "V(break-flap): Make a simulated node flap. Effect: leaves the cluster and returns repeatedly. Answers: C(seconds)
    (required)."
  - "V(break-guest-crash): Crash a simulated guest. Effect: restarted on its node."
  - "V(break-guest-deaf): Block the shutdown of a simulated guest. Effect: the shutdown never finishes."
  - "V(break-guest-hang): Hang a simulated guest. Effect: the heartbeat stops."
  - "V(break-guest-service): Stop a service in a simulated guest. Effect: event 1250. Answers: C(service)."
  - "V(break-guest-slow): Slow down the shutdown of a simulated guest. Effect: the shutdown takes longer. Answers:
    C(seconds) (required)."
  - "V(break-isolate): Disconnect a simulated node from the cluster network. Effect: the other nodes lose contact with
    it."
  - "V(break-link): Disconnect a simulated network adapter. Effect: one adapter fails."
  - "V(break-migration-fails): Fail the next migration of a simulated machine. Effect: the virtual machine stays on its
    node. Answers: C(percent) (required)."
  - "V(break-partition): Split the network of a simulated cluster. Effect: the side without quorum stops. Answers:
    C(side) (required)."
  - "V(break-patch-fails): Make the patch command fail on a simulated node. Effect: the patching run stops at this
    node."
  - "V(break-power): Cut the power of a simulated node. Effect: the roles restart on other nodes."
  - "V(break-replication-link): Cut the replication link of a simulated cluster. Effect: replicas become outdated."
  - "V(break-resource-fails): Make a simulated resource fail. Effect: restarted, then failed over."
  - "V(break-slow-network): Slow down the migration network of a simulated cluster. Effect: live migrations take longer.
    Answers: C(mbit) (required)."
  - "V(break-start-fails): Make every start of a simulated resource fail. Effect: several attempts, then failover.
    Answers: C(node)."
  - "V(break-storage-maintenance-fails): Make storage maintenance mode fail on a simulated node. Effect: half of the
    drives stay in that mode."
  - "V(break-storage-path): Disconnect the storage path of a simulated node. Effect: access to shared volumes is
    redirected."
  - "V(break-volume): Disconnect a simulated volume. Effect: virtual machines on it pause."
  - "V(break-witness): Disconnect the witness of a simulated cluster. Effect: the vote of the witness is removed."
  - "V(change-outside): Change a simulated machine as Hyper-V Manager would. The cluster does not notice the change. The
    console shows it as changed outside the cluster until you refresh the configuration. Answers: C(memory_mb),
    C(cpus)."
  - "V(heal): Repair one simulated fault."
  - "V(heal-all): Repair all simulated faults."
  - "V(set-clock): Change the speed of the simulated clock. The speed 0 pauses it. Answers: C(speed) (required)."
  - "V(set-life): Turn the random events of a simulated cluster on or off. Answers: C(on) (required)."
"""
