package io.holdfast.agent.network;

import io.holdfast.protocol.agent.SwitchConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One reading of the database of Open vSwitch (see ovs-vswitchd.conf.db(5)). Rows are kept by their UUIDs. */
record OvsDatabase(Map<String, Row> rows) {
    /** The key of a bridge's external id that holds its {@link SwitchConfig}. */
    static final String CONFIG = "holdfast";

    private static final String QUERY = "ovs-vsctl --timeout=5 --data=bare"
            + " -- --columns=_uuid,datapath_types list Open_vSwitch"
            + " -- --columns=_uuid,name,ports,external_ids list Bridge"
            + " -- --columns=_uuid,name,interfaces,bond_active_slave list Port"
            + " -- --columns=_uuid,name,ofport,mac_in_use,external_ids list Interface";

    /** A row of any table. What it lacks is empty. */
    record Row(Map<String, String> columns) {
        String text(String column) {
            return columns.getOrDefault(column, "");
        }

        Stream<String> words(String column) {
            return Arrays.stream(text(column).split(" "));
        }

        String externalId(String key) {
            return words("external_ids")
                    .filter(pair -> pair.startsWith(key + "="))
                    .map(pair -> pair.substring(key.length() + 1))
                    .findFirst()
                    .orElse("");
        }

        /** The interface exists, and its bridge uses it. */
        boolean attached() {
            return text("ofport").matches("[1-9]\\d*");
        }
    }

    static OvsDatabase read() throws IOException {
        Map<String, Row> rows = new TreeMap<>();
        Map<String, String> columns = new HashMap<>();
        for (String line : Programs.run(QUERY.split(" ")).lines().toList()) {
            String[] pair = line.split(":", 2);
            if (line.startsWith("_uuid")) {
                columns = new HashMap<>();
                rows.put(pair[1].strip(), new Row(columns));
            } else if (pair.length == 2) {
                columns.put(pair[0].strip(), pair[1].strip());
            }
        }
        return new OvsDatabase(rows);
    }

    /** The kernel's datapath, unless Open vSwitch was started without it. */
    String datapath() {
        return rows.values().stream()
                        .flatMap(row -> row.words("datapath_types"))
                        .anyMatch("system"::equals)
                ? "system"
                : "netdev";
    }

    List<SwitchConfig> switches() throws IOException {
        List<SwitchConfig> all = new ArrayList<>();
        for (Row row : rows.values()) {
            String stored = row.externalId(CONFIG);
            if (!stored.isEmpty()) {
                all.add(SwitchConfig.parseFrom(Base64.getUrlDecoder().decode(stored)));
            }
        }
        return all;
    }

    /** A switch that this host lacks has no uplinks. */
    SwitchConfig switchNamed(String name) throws IOException {
        return switches().stream()
                .filter(one -> one.getName().equals(name))
                .findFirst()
                .orElse(SwitchConfig.newBuilder().setName(name).build());
    }

    Row interfaceNamed(String name) {
        return named("ofport", name);
    }

    Row port(String name) {
        return named("interfaces", name);
    }

    List<String> portsOf(String bridge) {
        return children(named("ports", bridge), "ports")
                .map(port -> port.text("name"))
                .toList();
    }

    /** The interfaces that libvirt has put on a bridge. */
    List<Row> guests(String bridge) {
        return children(named("ports", bridge), "ports")
                .flatMap(port -> children(port, "interfaces"))
                .filter(row -> !row.externalId("attached-mac").isEmpty())
                .toList();
    }

    /** The bridge of each such interface that is in use, by its name. */
    Map<String, String> bridgesOfGuests() {
        Map<String, String> all = new HashMap<>();
        for (Row bridge : rows.values()) {
            children(bridge, "ports")
                    .flatMap(port -> children(port, "interfaces"))
                    .filter(row ->
                            row.attached() && !row.externalId("attached-mac").isEmpty())
                    .forEach(row -> all.put(row.text("name"), bridge.text("name")));
        }
        return all;
    }

    private Stream<Row> children(Row parent, String column) {
        return parent.words(column).map(rows::get).filter(Objects::nonNull);
    }

    private Row named(String columnOfItsTable, String name) {
        return rows.values().stream()
                .filter(row -> row.columns().containsKey(columnOfItsTable)
                        && row.text("name").equals(name))
                .findFirst()
                .orElse(new Row(Map.of()));
    }
}
