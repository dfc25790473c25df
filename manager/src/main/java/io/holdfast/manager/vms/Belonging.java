package io.holdfast.manager.vms;

import io.holdfast.core.State;
import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.guests.Service;
import io.holdfast.core.inventory.PortGroup;
import io.holdfast.core.inventory.Vm;
import io.holdfast.manager.problem.Texts;
import io.holdfast.manager.problem.Words;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a VM may have that its clone or its restored VM does not get by itself. Backups store these names, so none is
 * ever renamed. {@code NothingIsLostTest} fails for a field or a record that is neither carried over nor listed here.
 */
public enum Belonging {
    FIREWALL(
            "{0} lacks the original's own firewall rules ({1}). Add them with port-group add-rule.",
            "{0} 没有原虚拟机专属的防火墙规则（{1}）。请用 port-group add-rule 添加。"),
    ADDRESSES(
            "{0} is not bound to the original's IP addresses ({1}), and may send from any. Use port-group bind.",
            "{0} 未绑定原虚拟机的 IP 地址（{1}），可以使用任意地址发送。请使用 port-group bind。"),
    RULES("{0} is not in the original's rules of placement and start order ({1}).", "{0} 不在原虚拟机的放置规则和启动顺序规则中（{1}）。"),
    SERVICES("{0} is not in the original's services ({1}), so no probe watches it.", "{0} 不属于原虚拟机的服务（{1}），因此没有探测监视它。"),
    REPLICATION(
            "{0} is not replicated, as the original was. Add it to a recovery plan.", "原虚拟机有容灾复制，但 {0} 没有。请将其加入恢复计划。"),
    HOLD("{0} is not held down, as the original was.", "原虚拟机被保持关机，但 {0} 没有。"),
    POLICY_ROWS("{0} lacks the original's own rows of the policy table.", "{0} 没有原虚拟机在策略表中的专属行。"),
    SCHEDULE("{0} lacks the original's power schedule.", "{0} 没有原虚拟机的定时开关机计划。"),
    SNAPSHOT_PLAN("{0} lacks the original's snapshot plan.", "{0} 没有原虚拟机的快照计划。"),
    SNAPSHOTS("{0} lacks the original's snapshots.", "{0} 没有原虚拟机的快照。"),
    DISCS("{0} lacks the ISOs in the original's drives.", "{0} 没有原虚拟机光驱中的 ISO。"),
    DEVICES("{0} lacks the original's passthrough devices ({1}).", "{0} 没有原虚拟机的直通设备（{1}）。"),
    SEED("{0} lacks the original's cloud-init data.", "{0} 没有原虚拟机的 cloud-init 数据。"),
    TAGS(
            "{0} lacks the original's tags ({1}). Backup policies and roles for these tags do not cover it.",
            "{0} 没有原虚拟机的标签（{1}）。针对这些标签的备份策略和角色不适用于它。"),
    CUSTOMIZATION("The original of {0} had not been customized yet. So {0} may have the host name, address and keys of the template. Set them in the guest before you connect it to a network.", "{0} 的原虚拟机当时尚未完成自定义，因此 {0} 可能仍使用模板的主机名、地址和密钥。请先在客户机中修改，再将其接入网络。"),
    NOTES("{0} lacks the original's notes and contact.", "{0} 没有原虚拟机的备注和联系人。");

    private static final String WITHHELD = "…";

    private final String english;
    private final String chinese;

    Belonging(String english, String chinese) {
        this.english = english;
        this.chinese = chinese;
    }

    /** What this VM has, with the names of the things. The VM itself may be gone. */
    public static Map<Belonging, List<String>> of(State state, Vm vm) {
        Map<Belonging, List<String>> all = new EnumMap<>(Belonging.class);
        for (Belonging kind : values()) {
            List<String> things = kind.things(state, vm).distinct().toList();
            if (!things.isEmpty()) {
                all.put(kind, things);
            }
        }
        return all;
    }

    /** The same with what only the manager knows: whether its customization is still to come. */
    public static Map<Belonging, List<String>> of(State state, Vm vm, boolean uncustomized) {
        Map<Belonging, List<String>> all = of(state, vm);
        if (uncustomized) {
            all.put(CUSTOMIZATION, List.of(""));
        }
        return all;
    }

    /**
     * A warning for each kind of which the new VM has less than its original had.
     *
     * @param named the reader may know the names of the cluster's rules, services and filters
     */
    public static List<Words> lacking(Map<Belonging, List<String>> had, State state, Vm made, boolean named) {
        List<Words> warnings = new ArrayList<>();
        had.forEach((kind, things) -> {
            List<String> lost = new ArrayList<>(things);
            lost.removeAll(kind.things(state, made).toList());
            if (!lost.isEmpty()) {
                String names = named || kind == TAGS ? String.join(", ", lost) : WITHHELD;
                warnings.add(Words.fill("behind-" + Texts.code(kind), kind.english, kind.chinese, made.name(), names));
            }
        });
        return warnings;
    }

    private Stream<String> things(State state, Vm vm) {
        return switch (this) {
            case FIREWALL ->
                portGroups(state, vm)
                        .filter(group -> group.firewall().stream()
                                .anyMatch(rule -> vm.id().equals(rule.vm())))
                        .map(PortGroup::name);
            case ADDRESSES ->
                portGroups(state, vm)
                        .flatMap(group -> group.addresses().stream())
                        .filter(address -> address.vm().equals(vm.id()))
                        .map(PortGroup.Address::cidr);
            case RULES ->
                state.rules().values().stream()
                        .filter(rule -> rule.vms().contains(vm.id()))
                        .map(rule -> rule.id().value());
            case SERVICES ->
                state.services().values().stream()
                        .filter(service -> service.member(vm.id()) != null)
                        .map(Service::name);
            case HOLD ->
                oneIf(state.stored().fences().get(vm.id()) instanceof GuestFence fence
                        && fence.order() instanceof GuestFence.Order order
                        && order.holds());
            case REPLICATION -> oneIf(vm.replica() != null);
            case POLICY_ROWS -> oneIf(vm.ha().policy() != null);
            case SCHEDULE -> oneIf(vm.schedule() != null);
            case SNAPSHOT_PLAN -> oneIf(state.snapshotPlans().containsKey(vm.id()));
            case SNAPSHOTS ->
                oneIf(state.snapshots().values().stream()
                        .anyMatch(snapshot -> snapshot.vm().equals(vm.id())));
            case DISCS ->
                oneIf(vm.hardware().disc() != null || vm.hardware().devices().drivers() != null);
            case DEVICES -> vm.atNextStart().hardware().devices().passthrough().stream();
            case SEED -> oneIf(vm.disks().stream().anyMatch(disk -> disk.id().equals(NewVm.SEED)));
            case TAGS -> vm.tags().stream();
            case CUSTOMIZATION -> Stream.empty();
            case NOTES -> oneIf(!vm.notes().isEmpty() || !vm.contact().isEmpty());
        };
    }

    private static Stream<String> oneIf(boolean has) {
        return has ? Stream.of("") : Stream.empty();
    }

    /** Those on which it has a card. */
    private static Stream<PortGroup> portGroups(State state, Vm vm) {
        return state.cluster().switches().stream()
                .flatMap(one -> one.portGroups().stream())
                .filter(group ->
                        vm.nics().stream().anyMatch(nic -> nic.network().equals(group.name())));
    }
}
