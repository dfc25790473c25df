package io.holdfast.manager.interchange.vsphere;

import io.holdfast.api.Api;
import io.holdfast.api.ApiObject;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.policy.Action;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What each setting of a vSphere cluster becomes here. docs/guides/from-vsphere.md has the table. */
final class VspherePlan {
    private static final Set<String> PRIORITIES = Set.of("disabled", "lowest", "low", "medium", "high", "highest");
    private static final int LONGEST_SECONDS = 3600;
    private static final int SHORTEST_HANG_SECONDS = 10;
    private static final Set<String> ISOLATION_RESPONSES = Set.of("none", "powerOff", "shutdown");

    /** A request to the manager. With {@code onlyNew} it must replace nothing that is made after the preview. */
    record Write(String method, String path, ApiObject body, boolean onlyNew) {
        Write(String method, String path, ApiObject body) {
            this(method, path, body, false);
        }
    }

    /** One setting side by side. Without a write it is left out, and {@code holdfast} says why. */
    record Line(
            String subject,
            String vsphere,
            String holdfast,
            @Nullable Write write) {}

    private final VsphereData configuration;
    private final VsphereData ha;
    private final VsphereData defaults;
    private final VsphereNames vms;
    private final VsphereNames hosts;
    private final String cluster;
    private final Locale language;
    private final List<Line> lines = new ArrayList<>();
    private final RuleNames ruleNames;

    /** @param state of the cluster of Holdfast */
    VspherePlan(VsphereData configuration, VsphereNames vms, VsphereNames hosts, State state, Locale language) {
        this.configuration = configuration;
        this.vms = vms;
        this.hosts = hosts;
        this.language = language;
        cluster = state.cluster().name();
        ruleNames = new RuleNames(state, vms.here(vms.ids()));
        ha = configuration.at("dasConfig");
        defaults = ha.at("defaultVmSettings");
        if (ha.flag("enabled")) {
            Map<String, String> vmIds = state.vms().values().stream()
                    .collect(Collectors.toMap(Vm::name, vm -> vm.id().value()));
            String response = defaults.text("isolationResponse");
            boolean forEachVm = changesOtherVms(state, response);
            if (!forEachVm) {
                isolation("HA", response, "/clusters/" + cluster);
            }
            isolationLeftOut("HA", defaults);
            vms.ids().forEach(id -> vm(id, vmIds, forEachVm ? response : ""));
        } else {
            leftOut("HA", "enabled=false", VsphereText.HA_OFF);
        }
        configuration.all("rule").forEach(this::rule);
        withoutCounterpart();
    }

    List<Line> lines() {
        return List.copyOf(lines);
    }

    private void leftOut(String subject, String vsphere, VsphereText why, Object... arguments) {
        lines.add(new Line(subject, vsphere, why.in(language, arguments), null));
    }

    /** Whether this response, as the cluster's row, would change what becomes of VMs that came from elsewhere. */
    private boolean changesOtherVms(State state, String response) {
        boolean keeps = state.cluster().settings().policy().action(true, false, false) == Action.KEEP;
        return keeps != response.equals("none")
                && vms.here(vms.ids()).size() < state.vms().size();
    }

    private void isolation(String subject, String response, String path) {
        if (ISOLATION_RESPONSES.contains(response)) {
            String action = response.equals("none") ? "keep" : "stop-and-restart";
            Api.PolicyChange body = new Api.PolicyChange().actions(Map.of("fault-ok-ok", action));
            lines.add(new Line(
                    subject,
                    "isolationResponse=" + response,
                    "policy fault-ok-ok=" + action,
                    new Write("PATCH", path + "/policy", body)));
        }
    }

    private void isolationLeftOut(String subject, VsphereData settings) {
        if (settings.text("isolationResponse").equals("shutdown")) {
            leftOut(subject, "isolationResponse=shutdown", VsphereText.POWER_OFF);
        }
        if (settings.at("vmComponentProtectionSettings").present()) {
            leftOut(subject, "vmComponentProtectionSettings", VsphereText.STORAGE);
        }
    }

    /** @param usualResponse to isolation, for a VM without its own; empty: it follows the cluster */
    private void vm(String id, Map<String, String> vmIds, String usualResponse) {
        String name = vms.there(id);
        List<String> here = vms.here(List.of(id));
        if (here.isEmpty()) {
            leftOut(name, "VM", VsphereText.MISSING, name);
            return;
        }
        String path = "/vms/" + Objects.requireNonNull(vmIds.get(here.getFirst()));
        VsphereData override = configuration.find("dasVmConfig", "key", id);
        VsphereData own = override.at("dasSettings");
        String priority = Stream.of(own.present() ? own : override, defaults)
                .map(settings -> settings.text("restartPriority"))
                .filter(PRIORITIES::contains)
                .findFirst()
                .orElse("medium");
        set(
                name,
                "restartPriority=" + priority,
                path,
                new Api.VmChange().priority(priority.equals("disabled") ? "never" : priority));
        readiness(id, own, path);
        monitoring(name, own.at("vmToolsMonitoringSettings"), path);
        String response = own.text("isolationResponse");
        isolation(name, ISOLATION_RESPONSES.contains(response) ? response : usualResponse, path);
        isolationLeftOut(name, own);
    }

    private void set(String subject, String vsphere, String path, Api.VmChange body) {
        String shown = body.json().properties().stream()
                .map(field -> field.getKey() + "=" + field.getValue().asText(""))
                .collect(Collectors.joining(" "));
        lines.add(new Line(subject, vsphere, shown, new Write("PATCH", path, body)));
    }

    private void readiness(String id, VsphereData settings, String path) {
        VsphereData own = configuration.find("vmOrchestration", "vm", id).at("vmReadiness");
        VsphereData usual = configuration.at("orchestration", "defaultVmReadiness");
        String condition = Stream.of(own, usual)
                .map(readiness -> readiness.text("readyCondition"))
                .filter(text -> !text.isEmpty() && !text.equals("useClusterDefault"))
                .findFirst()
                .orElse("none");
        int delay = own.seconds("postReadyDelay", usual.seconds("postReadyDelay", 0));
        Api.VmChange body = new Api.VmChange().nextWhen("started");
        boolean heartbeat = condition.endsWith("HbStatusGreen");
        if (heartbeat) {
            int timeout = settings.seconds("restartPriorityTimeout", defaults.seconds("restartPriorityTimeout", 600));
            body.nextWhen("guest-heartbeat").heartbeatWaitMillis(millis(timeout));
        } else if (delay > 0) {
            body.nextWhen("delay").delayMillis(millis(delay));
        }
        set(vms.there(id), "readyCondition=" + condition + (delay > 0 ? " +" + delay + " s" : ""), path, body);
        if (heartbeat && delay > 0) {
            leftOut(vms.there(id), "postReadyDelay=" + delay, VsphereText.NONE);
        }
    }

    /** A VM is monitored only where its cluster's service is on. */
    private void monitoring(String name, VsphereData override, String path) {
        VsphereData usual = defaults.at("vmToolsMonitoringSettings");
        VsphereData own = override.flag("clusterSettings") ? VsphereData.MISSING : override;
        String level = Stream.of(own, usual, ha)
                .map(settings -> settings.text("vmMonitoring"))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        Set<String> on = Set.of("vmMonitoringOnly", "vmAndAppMonitoring");
        if (!on.contains(ha.text("vmMonitoring")) || !on.contains(level)) {
            set(name, "vmMonitoringDisabled", path, new Api.VmChange().hungAction("alarm"));
            return;
        }
        int seconds = own.seconds("failureInterval", usual.seconds("failureInterval", 30));
        set(
                name,
                level + " " + seconds + " s",
                path,
                new Api.VmChange()
                        .hungAction("reset")
                        .hungAfterMillis(millis(Math.max(SHORTEST_HANG_SECONDS, seconds))));
    }

    private static int millis(int seconds) {
        return Math.min(seconds, LONGEST_SECONDS) * 1000;
    }

    private void rule(VsphereData rule) {
        if (!rule.flag("enabled")) {
            leftOut(rule.text("name"), "enabled=false", VsphereText.OFF);
            return;
        }
        // HA obeys "separate" unless this option says otherwise; "keep together" it leaves to DRS.
        boolean respected = !ha.find("option", "key", "das.respectVmVmAntiAffinityRules")
                .text("value")
                .equalsIgnoreCase("false");
        switch (rule.type()) {
            case "ClusterAffinityRuleSpec" -> vmToVm(rule, "together", rule.flag("mandatory"));
            case "ClusterAntiAffinityRuleSpec" -> vmToVm(rule, "apart", rule.flag("mandatory") || respected);
            case "ClusterVmHostRuleInfo" -> vmToHost(rule);
            case "ClusterDependencyRuleInfo" -> dependency(rule);
            default -> leftOut(rule.text("name"), rule.type(), VsphereText.NONE);
        }
    }

    private List<String> group(String name, String members) {
        return configuration.find("group", "name", name).texts(members);
    }

    /** VMs come over in waves, so a rule holds for those that are here. A line names the others. */
    private List<String> members(VsphereData rule, String vsphere, List<String> ids, int least) {
        if (!vms.missing(ids).isEmpty()) {
            leftOut(rule.text("name"), vsphere, VsphereText.MISSING, vms.listed(vms.missing(ids)));
        } else if (ids.size() < least) {
            leftOut(rule.text("name"), vsphere, VsphereText.EMPTY);
        }
        return vms.here(ids).size() < least ? List.of() : vms.here(ids);
    }

    private void vmToVm(VsphereData rule, String kind, boolean strict) {
        String vsphere = (kind.equals("apart") ? VsphereText.APART : VsphereText.TOGETHER)
                .in(language, rule.texts("vm").size());
        List<String> members = members(rule, vsphere, rule.texts("vm"), 2);
        if (!members.isEmpty()) {
            Api.RuleChange body = new Api.RuleChange().kind(kind).strict(strict).vms(members);
            put(rule, "", vsphere, kind, String.join(" ", members), body);
        }
    }

    private void vmToHost(VsphereData rule) {
        boolean on = !rule.text("affineHostGroupName").isEmpty();
        String group = rule.text(on ? "affineHostGroupName" : "antiAffineHostGroupName");
        VsphereText must = on ? VsphereText.MUST : VsphereText.MUST_NOT;
        VsphereText should = on ? VsphereText.SHOULD : VsphereText.SHOULD_NOT;
        String vsphere = (rule.flag("mandatory") ? must : should).in(language, rule.text("vmGroupName"), group);
        List<String> ids = group(group, "host");
        List<String> allowed = on ? hosts.here(ids) : hosts.allBut(ids);
        // With a part of its hosts the rule would pin VMs to too few, or allow a forbidden one under another name.
        if (!hosts.missing(ids).isEmpty()) {
            leftOut(rule.text("name"), vsphere, VsphereText.MISSING, hosts.listed(hosts.missing(ids)));
            return;
        }
        if (ids.isEmpty() || allowed.isEmpty()) {
            leftOut(rule.text("name"), vsphere, VsphereText.EMPTY);
            return;
        }
        List<String> members = members(rule, vsphere, group(rule.text("vmGroupName"), "vm"), 1);
        if (!members.isEmpty()) {
            Api.RuleChange body = new Api.RuleChange()
                    .kind("vm-host")
                    .strict(rule.flag("mandatory"))
                    .vms(members)
                    .hosts(allowed.stream()
                            .map(host -> new Api.RuleChange.HostsItem().host(host))
                            .toList());
            put(rule, "", vsphere, "hosts", String.join(" ", members) + " --on " + String.join(",", allowed), body);
        }
    }

    private void dependency(VsphereData rule) {
        String vsphere = VsphereText.DEPENDS.in(language, rule.text("vmGroup"), rule.text("dependsOnVmGroup"));
        List<String> first = members(rule, vsphere, group(rule.text("dependsOnVmGroup"), "vm"), 1);
        if (first.isEmpty()) {
            return;
        }
        for (String vm : members(rule, vsphere, group(rule.text("vmGroup"), "vm"), 1)) {
            Api.RuleChange body = new Api.RuleChange().kind("depends-on").vm(vm).dependsOn(first);
            put(rule, "." + vm, vsphere, "depends", vm + " --on " + String.join(",", first), body);
        }
    }

    private void put(VsphereData rule, String part, String vsphere, String kind, String terms, Api.RuleChange body) {
        String name = ruleNames.take(rule.text("name") + part, rule.text("key"));
        String soft = body.hasStrict() && !body.strict() ? " --soft" : "";
        lines.add(new Line(
                rule.text("name"),
                vsphere,
                "rule " + kind + " " + name + " " + terms + soft,
                new Write("PUT", "/clusters/" + cluster + "/rules/" + name, body, ruleNames.isNew(name))));
    }

    private void withoutCounterpart() {
        if (ha.flag("admissionControlEnabled")) {
            leftOut("HA", "admissionControlEnabled", VsphereText.ADMISSION);
        }
        if (ha.text("hostMonitoring").equals("disabled")) {
            leftOut("HA", "hostMonitoring=disabled", VsphereText.HA_OFF);
        }
        if (ha.text("vmMonitoring").equals("vmAndAppMonitoring")) {
            leftOut("HA", "vmAndAppMonitoring", VsphereText.APPLICATION);
        }
        if (ha.at("heartbeatDatastore").present()) {
            leftOut("HA", "heartbeatDatastore", VsphereText.LEASES);
        }
        ha.all("option")
                .forEach(option -> leftOut("HA", option.text("key") + "=" + option.text("value"), VsphereText.NONE));
        VsphereData drs = configuration.at("drsConfig");
        if (drs.flag("enabled")) {
            leftOut("DRS", "defaultVmBehavior=" + drs.text("defaultVmBehavior"), VsphereText.NONE);
        }
        drs.all("option")
                .forEach(option -> leftOut("DRS", option.text("key") + "=" + option.text("value"), VsphereText.NONE));
        for (VsphereData own : configuration.all("drsVmConfig")) {
            leftOut(
                    vms.there(own.text("key")),
                    "DRS " + (own.flag("enabled") ? own.text("behavior") : "disabled"),
                    VsphereText.NONE);
        }
        new TreeMap<>(Map.of(
                        "dpmConfigInfo",
                        "DPM",
                        "infraUpdateHaConfig",
                        "Proactive HA",
                        "proactiveDrsConfig",
                        "Predictive DRS"))
                .forEach((member, service) -> {
                    if (configuration.flag(member, "enabled")) {
                        leftOut(service, "enabled=true", VsphereText.NONE);
                    }
                });
    }

    /**
     * Names the rules of one vSphere cluster here. Other clusters may have rules of the same names, so a rule here
     * counts as this cluster's only if all its VMs do. Any other one is never replaced.
     */
    private static final class RuleNames {
        private static final String PREFIX = "vsphere-";
        private static final int LETTERS = 45;
        /** Suffixes that are searched beyond the number of rules, because a removed rule leaves a gap. */
        private static final int GAPS = 64;

        private final Set<String> own = new HashSet<>();
        private final Set<String> present = new HashSet<>();
        /** In lower case. */
        private final Set<String> given = new HashSet<>();

        /** @param sourceVms the names here of the VMs that the vSphere cluster has */
        RuleNames(State state, Collection<String> sourceVms) {
            Set<String> names = Set.copyOf(sourceVms);
            for (Rule rule : state.rules().values()) {
                present.add(rule.id().value());
                if (rule.vms().stream().map(state.vms()::get).allMatch(vm -> vm == null || names.contains(vm.name()))) {
                    own.add(rule.id().value());
                }
            }
        }

        /**
         * The name is the same at each import, and differs from rule to rule even where no letter of it can be kept.
         *
         * @param key of the rule in vSphere
         */
        String take(String wanted, String key) {
            String letters = wanted.replaceAll("[^A-Za-z0-9._-]+", "-");
            String plain = PREFIX + letters.substring(0, Math.min(letters.length(), LETTERS));
            int hash = (wanted + key).hashCode();
            List<String> choices = Stream.concat(
                            Stream.of(plain).filter((PREFIX + wanted)::equals),
                            IntStream.range(0, present.size() + given.size() + GAPS)
                                    .mapToObj(step -> plain + "-" + Integer.toHexString(hash + step)))
                    .filter(name -> !given.contains(name.toLowerCase(Locale.ROOT)))
                    .toList();
            String name = Stream.concat(
                            choices.stream().filter(own::contains),
                            choices.stream().filter(this::isNew))
                    .findFirst()
                    .orElseThrow();
            given.add(name.toLowerCase(Locale.ROOT));
            return name;
        }

        boolean isNew(String name) {
            return !present.contains(name);
        }
    }
}
