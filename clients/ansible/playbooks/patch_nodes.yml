# Patches the nodes of a cluster one by one, while its roles keep running. The inventory needs `nodes: true`.
#
#   ansible-playbook -i ams.console.yml clustermgr.console.patch_nodes -e patch_cluster=ams -e patch_restart=true
#
# patch_cluster  the id of the cluster
# patch_command  a program that installs the updates; it runs on each node, over SSH
# patch_restart  restart each node through the console (simulated clusters and Windows)
# patch_reason   for the list of operations
# patch_force    do not make the checks of the console's patching run; the cluster may then stop
# patch_ignore_refusals  the codes of single checks to leave out, separated by commas; safety-unknown accepts an unknown verdict
- name: Check the inventory # in a play of its own, because Ansible skips a play without hosts and reports success
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Check that the inventory has the cluster
      ansible.builtin.fail:
        msg: >-
          The inventory has no nodes of the cluster {{ patch_cluster }}.
          Set nodes to true in the inventory, and patch_cluster to the id of a cluster.
      when: patch_cluster not in groups.cluster_nodes | default([]) | map('extract', hostvars, 'console_cluster') | list

- name: Patch the nodes one by one
  hosts: cluster_nodes
  serial: 1
  any_errors_fatal: true # a node that fails stays drained, and no further node is touched
  gather_facts: false
  module_defaults:
    group/clustermgr.console.all:
      cluster: "{{ patch_cluster }}"
    clustermgr.console.node_drained:
      force: "{{ patch_force | default(false) }}"
      only_if_safe: true
      timeout: 10800 # includes two hours for the repair of Storage Spaces Direct
      ignore_refusals: "{{ patch_ignore_refusals | default([]) }}"
  vars:
    reason: "{{ patch_reason | default('Patching') }}"
  tasks:
    - name: Leave out the nodes of other clusters
      ansible.builtin.meta: end_host
      when: console_cluster != patch_cluster

    - name: Check that there is something to do
      ansible.builtin.fail:
        msg: Set patch_command, patch_restart, or both.
      when: patch_command is undefined and not patch_restart | default(false) | bool

    - name: Drain the node, if the cluster can do without it
      clustermgr.console.node_drained:
        name: "{{ console_id }}"
        reason: "{{ reason }}"
      delegate_to: localhost
      become: false
      register: drained

    - name: Install the updates
      ansible.builtin.command: "{{ patch_command }}"
      when: patch_command is defined
      changed_when: true # only the program knows whether it has installed anything

    - name: Check again that the cluster can do without the node
      clustermgr.console.node_drained:
        name: "{{ console_id }}"
        reason: "{{ reason }}"
      delegate_to: localhost
      become: false
      when: patch_restart | default(false) | bool
      register: checked

    - name: Restart the node, in storage maintenance mode if Storage Spaces Direct needs that
      delegate_to: localhost
      become: false
      when: patch_restart | default(false) | bool
      vars:
        needs_mode: "{{ drained.needs_storage_maintenance | default(false) and not ansible_check_mode }}"
      block:
        - name: Start storage maintenance mode
          clustermgr.console.action:
            name: start-storage-maintenance
            objects: ["{{ console_id }}"]
            accept: "{{ checked.accepted }}"
            reason: "{{ reason }}"
          when: needs_mode | bool
          register: started
          failed_when:
            - started is failed and started.code | default('') != 'storage-maintenance-has-started'
            - not patch_force | default(false) | bool

        - name: Warn of a forced restart without storage maintenance mode
          ansible.builtin.debug:
            msg: >-
              WARNING: {{ console_id }} restarts without storage maintenance mode.
              {{ started.msg | default('The console has not said whether the mode is needed.') }}
          when:
            - not ansible_check_mode
            - >-
              drained.needs_storage_maintenance is undefined
              or started.code | default('') not in ['', 'storage-maintenance-has-started']

        - name: Restart the node
          clustermgr.console.action:
            name: restart-node
            objects: ["{{ console_id }}"]
            accept: "{{ checked.accepted }}"
            only_if_safe: "{{ not patch_force | default(false) | bool and not patch_ignore_refusals | default([]) }}"
            reason: "{{ reason }}"
      always:
        - name: End storage maintenance mode, also after a failure
          clustermgr.console.action:
            name: end-storage-maintenance
            objects: ["{{ console_id }}"]
            reason: "{{ reason }}"
          when: needs_mode | bool
          register: ended
          until: ended is not failed # the node may still be restarting
          retries: 120
          delay: 15

    - name: Resume the node, unless it was paused before
      clustermgr.console.node_drained:
        name: "{{ console_id }}"
        state: resumed
        reason: "{{ reason }}"
      delegate_to: localhost
      become: false
      when: not drained.was_paused
