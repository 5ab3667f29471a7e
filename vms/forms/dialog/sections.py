"""Puts the settings of a machine into sections. Its disks and its network adapters are tables."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.presenters.properties.sections import Section, Setting
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from vms.domain.windows.disks_on_shares import share_warnings
from vms.forms.dialog.lines import Lines
from vms.forms.hyperv_options import MAC
from vms.forms.settings import DETACH, DISK_SIZE, SWITCH, UNPLUG, VLAN
from vms.words.settings import ADAPTERS, DISKS, FIELDS, INTEGRATION, MEMORY, FieldText


@dataclass(frozen=True, slots=True)
class DeviceRow:
    """A disk or an adapter. Each cell has the title of its column, and a setting or a text."""

    name: str
    remark: str
    cells: tuple[tuple[str, Setting | str], ...]


@dataclass(frozen=True, slots=True)
class DeviceTable:
    """The content of `vms/settings/devices.html`. The button `add` shows the fields `new`."""

    title: str
    rows: Sequence[DeviceRow]
    add: str
    empty: str
    new: tuple[Setting, ...] = ()
    warnings: tuple[str, ...] = ()

    @property
    def is_adding(self) -> bool:
        return any(setting.is_changed for setting in self.new)


def plain_sections(settings: Iterable[Setting]) -> Iterator[Section]:
    """Yield a section for each heading of these settings."""
    by_heading: dict[str, list[Setting]] = {}
    for setting in settings:
        by_heading.setdefault(FIELDS[setting.field.name].heading.name, []).append(setting)
    for found in by_heading.values():
        yield Section(FIELDS[found[0].field.name].heading, tuple(found))


def machine_sections(lines: Lines, omitted: Collection[str]) -> Iterator[Section]:
    """Yield the sections with all fields but the omitted ones."""
    for section in plain_sections(setting for setting in lines.general() if setting.field.name not in omitted):
        if section.heading is MEMORY:
            yield _with_processors(section)
        elif section.heading is DISKS:
            yield _with_disks(section, lines)
        elif section.heading is ADAPTERS:
            yield _with_adapters(section, lines)
        else:
            yield section
    if services := lines.form.hyperv.service_fields if lines.form.hyperv else {}:
        texts = {
            field: FieldText(INTEGRATION, name, caption=_("Offered to the guest")) for field, name in services.items()
        }
        yield Section(INTEGRATION, tuple(lines.setting(field, text) for field, text in texts.items()))


def _with_processors(section: Section) -> Section:
    count = next(setting.summary for setting in section.settings if setting.field.name == "cpus")
    processors = ngettext("%(count)s processor", "%(count)s processors", 1 if count == "1" else 2) % {"count": count}
    return replace(section, own_summary=f"{section.summary}, {processors}")


def _with_disks(section: Section, lines: Lines) -> Section:
    disks = lines.form.vm.disks
    names = names_of(lines.form.state)
    rows = []
    for disk in disks:
        size = FieldText(DISKS, _("Size of %(name)s") % {"name": disk.name}, unit="GB")
        detach = FieldText(DISKS, _("Detach %(name)s") % {"name": disk.name})
        cells = (
            (_("Volume"), names.get(disk.volume, disk.volume) or "–"),
            (_("In use"), values.size(disk.used_mb) if disk.used_mb is not None else "–"),
            (_("Size"), lines.setting(DISK_SIZE + disk.id, size)),
            (_("Detach"), lines.setting(DETACH + disk.id, detach)),
        )
        rows.append(DeviceRow(disk.name, _("boot") if disk is disks[0] else "", cells))
    table = DeviceTable(_("Disk"), rows, _("Add disk"), _("The disks of this virtual machine are not known."))
    table = replace(table, warnings=tuple(map(sentence, share_warnings(lines.form.state, lines.form.vm.id))))
    count = ngettext("%(count)s disk", "%(count)s disks", len(disks)) % {"count": len(disks)}
    return replace(_with_table(section, table), own_summary=count if disks else _("unknown"))


def _with_adapters(section: Section, lines: Lines) -> Section:
    form = lines.form
    columns = {SWITCH: _("Virtual switch"), VLAN: _("VLAN"), MAC: _("New static MAC address"), UNPLUG: _("Remove")}
    if not form.hyperv:
        del columns[MAC]

    def cell(field: str, label: str) -> Setting | str:
        return lines.setting(field, FieldText(ADAPTERS, label)) if field in form.fields else "–"

    rows = []
    for number, adapter in enumerate(form.vm.adapters, start=1):
        name = _("Network adapter %(number)s") % {"number": number}
        cells = tuple((title, cell(start + adapter.id, f"{name}: {title}")) for start, title in columns.items())
        rows.append(DeviceRow(str(number), adapter.mac, cells))
    section = _with_table(section, DeviceTable(_("Adapter"), rows, _("Add adapter"), ""))
    switches = (setting.summary for setting in section.settings if setting.field.name.startswith(SWITCH))
    return replace(section, own_summary=", ".join(dict.fromkeys(switches)))


def _with_table(section: Section, table: DeviceTable) -> Section:
    cells = (cell for row in table.rows for _title, cell in row.cells if isinstance(cell, Setting))
    new = tuple(setting for setting in section.settings if setting.part_of)
    placed = (replace(setting, is_placed=True) for setting in (*cells, *new))
    others = (setting for setting in section.settings if not setting.part_of)
    return Section(section.heading, (*placed, *others), "vms/settings/devices.html", replace(table, new=new))
