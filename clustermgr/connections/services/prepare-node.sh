# Prepares a node for the console. Run it as root on every node; a second run changes nothing.
# The account can change the cluster and its machines, so it is as good as root.
set -eu
account=@ACCOUNT@
number=@NUMBER@
key=@KEY@

fail() {
    echo "Stopped: $*" >&2
    exit 1
}
[ "$(id -u)" = 0 ] || fail "run this as root."
getent group haclient >/dev/null || fail "Pacemaker is not installed: the group haclient is missing."

# The account has the same number on all nodes, because it owns files on shared volumes.
if ! id "$account" >/dev/null 2>&1; then
    ! getent passwd "$number" >/dev/null || fail "another account has the number $number. Choose another name."
    [ ! -e "/var/lib/$account" ] || fail "/var/lib/$account exists already. Choose another name for the account."
    useradd --uid "$number" --key UID_MAX=65533 --gid haclient --create-home --base-dir /var/lib \
        --shell /bin/sh --password '*' "$account"
    echo "Created the account $account."
elif [ "$(id -u "$account")" != 0 ] && [ "$(id -gn "$account")" != haclient ]; then
    echo "Corosync hides its votes from $account. To correct that, run: usermod --gid haclient $account"
fi

qemu=$(virsh --readonly --connect qemu:///system capabilities </dev/null 2>/dev/null |
    sed -n 's/.*<baselabel [^>]*>+[0-9]*:+\([0-9]*\)<.*/\1/p' | head -n 1)
[ -n "$qemu" ] || echo "libvirt does not answer. If this node runs machines, start it and run this script again."
if [ "$(id -u "$account")" != 0 ]; then
    for group in libvirt systemd-journal ${qemu#0}; do
        ! getent group "$group" >/dev/null || usermod --append --groups "$group" "$account"
    done
fi

as_account() {
    setpriv --reuid "$(id -u "$account")" --regid "$(id -g "$account")" --init-groups "$@" </dev/null
}
if [ -n "$key" ]; then
    keys=$(getent passwd "$account" | cut -d : -f 6)/.ssh
    as_account sh -ec 'umask 077; mkdir -p "$1"; file=$1/authorized_keys; touch "$file"
        grep -qxF -- "$2" "$file" || printf "\n%s\n" "$2" >>"$file"' sh "$keys" "$key"
    ! command -v restorecon >/dev/null || restorecon -R "$keys"
fi

# Pacemaker may be running the agent, so the new file replaces it in one step.
agent=/usr/lib/ocf/resource.d/console/VirtualMachine
install -d -m 755 "${agent%/*}"
cat >"${agent%/*}/.new" <<'END_OF_AGENT'
@AGENT@
END_OF_AGENT
chmod 755 "${agent%/*}/.new"
mv "${agent%/*}/.new" "$agent"

# systemd stops units in the reverse order. Otherwise a shutdown ends the guests while Pacemaker migrates them.
if [ -d /run/systemd/system ]; then
    install -d -m 755 /etc/systemd/system/pacemaker.service.d
    cat >/etc/systemd/system/pacemaker.service.d/cluster-console.conf <<'END_OF_ORDER'
[Unit]
Wants=virt-guest-shutdown.target
After=libvirt-guests.service libvirtd.service virtqemud.service virtlogd.service virt-guest-shutdown.target
END_OF_ORDER
    systemctl daemon-reload
    [ -z "$qemu" ] || systemctl start virt-guest-shutdown.target || true
fi

# Whether the console may stop a whole cluster is your decision, so this rule is only offered.
rule=/usr/local/share/cluster-console/50-$account.rules
install -d -m 755 "${rule%/*}"
cat >"$rule" <<END_OF_RULE
polkit.addRule(function (action, subject) {
    if (action.id == "org.freedesktop.systemd1.manage-units" && subject.user == "$account" &&
        /^(pacemaker|corosync|corosync-qdevice)[.]service$/.test(action.lookup("unit")) &&
        /^(start|stop)$/.test(action.lookup("verb"))) {
        return polkit.Result.YES;
    }
});
END_OF_RULE
[ "$(id -u "$account")" = 0 ] || [ -e "/etc/polkit-1/rules.d/${rule##*/}" ] ||
    echo "To let the console stop and start this node and the cluster, run: install -m 644 $rule /etc/polkit-1/rules.d/"

# The owner of a shared volume is your decision, so these commands are only printed.
cibadmin --query --xpath "//clone//primitive[@type='Filesystem']//nvpair[@name='directory']" </dev/null 2>/dev/null |
    sed -n 's/.* value="\([^"]*\)".*/\1/p' | while read -r folder; do
    as_account test -w "$folder" ||
        echo "To create machines in $folder, run once: chown $account:$qemu '$folder' && chmod 2775 '$folder'"
done
[ -z "$qemu" ] || as_account virsh --connect qemu:///system uri >/dev/null 2>&1 ||
    echo "libvirt lets $account only read. To manage machines, give the group libvirt access in libvirtd.conf."
# Only root can test this, because Pacemaker's agent connects as root.
own=$(crm_node --name </dev/null 2>/dev/null) || own=
others=$(crm_node --list </dev/null 2>/dev/null | cut -d ' ' -f 2 | grep -vxF "$own" | head -n 4)
[ -n "$qemu" ] || others=
[ -n "$others" ] || echo "Live migrations were not tested. Run this script again when the node is in its cluster."
for other in $others; do
    timeout 15 virsh --readonly --connect "qemu+ssh://$other/system?no_tty=1" uri </dev/null >/dev/null 2>&1 ||
        echo "root cannot reach libvirt on $other over SSH. Live migrations need that, or TLS: see the console's manual."
done
echo "$(uname -n) is ready for the console."
