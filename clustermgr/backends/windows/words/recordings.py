"""What the recording of a cluster lacks, and why a file cannot be opened as one."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

RECORDINGS = {
    "copy-from-recording": lazy(
        "This copy comes from a recording of one moment. The copy has no earlier events and no physical disks of"
        " storage pools, and knows the DVD of at most one virtual machine on each node."
    ),
    "recording-incomplete": lazy("The recording is incomplete, so this copy cannot prove what the cluster survives."),
    "recording-lacks-quorum": lazy("The recording lacks the quorum configuration. Record again as an administrator."),
    "recording-lacks-networks": lazy(
        "The recording lacks networks or their order for live migration. Record again as an administrator."
    ),
    "recording-lacks-rules": lazy(
        "The recording lacks sites, affinity rules or the start order. Record again as an administrator."
    ),
    "recording-lacks-dependencies": lazy(
        "The recording lacks dependencies or owners of roles. Record again as an administrator."
    ),
    "recording-lacks-storage": lazy(
        "The recording lacks disks, or how the nodes reach them. Check the disks, and record again as an administrator."
    ),
    "recording-lacks-nodes": lazy(
        "The recording lacks hardware or virtual machines of these nodes: %(names)s. Check WinRM and your rights"
        " there, and record again."
    ),
    "recording-lacks-machines": lazy(
        "The recording lacks the memory or the hardware of these virtual machines: %(names)s. Record again while"
        " their nodes respond and no machine moves."
    ),
    "recording-lacks-owners": lazy(
        "The recording lacks the possible owners of these roles: %(names)s. Record again as an administrator."
    ),
    "windows-recording-not-json": lazy(
        "The file is cut off or damaged in line %(line)s. Copy the recording again, without changing it."
    ),
    "windows-recording-other-file": lazy(
        "This file is not a recording. Choose the JSON file that Export-ClusterRecording.ps1 or the self-test has"
        " written."
    ),
    "windows-recording-other-format": lazy(
        "This console does not know the format of the recording. Upgrade the console, or record again with its script."
    ),
    "windows-recording-without-cluster": lazy(
        "The recording contains no cluster, because no node could read it. Record again as an administrator, while"
        " the Cluster service runs."
    ),
    "windows-recording-damaged": lazy(
        "Parts of the recording are missing or were changed. Choose the unchanged file, or record again."
    ),
}

SENTENCES = Sentences(RECORDINGS)
