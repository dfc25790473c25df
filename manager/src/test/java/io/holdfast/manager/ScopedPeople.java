package io.holdfast.manager;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.manager.BuiltCommandLine.Said;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * People with scoped roles type each command before root does, the narrowest role first. The first one who changes
 * something must get the whole command done, and change no more than the role allows.
 */
final class ScopedPeople {
    enum Person {
        /** No VM has this tag. */
        OUTSIDER("operator@default/other"),
        CLUSTER_VIEWER("viewer@default"),
        CLUSTER_FENCER("fencer@default"),
        TAG_OPERATOR("operator@default/shop"),
        /** The VM with the tag lies in this folder. */
        FOLDER_OPERATOR("operator@default:/team"),
        CLUSTER_OPERATOR("operator@default"),
        CLUSTER_ADMINISTRATOR("administrator@default");

        final String role;

        Person(String role) {
            this.role = role;
        }

        String actor() {
            return "scoped" + ordinal();
        }
    }

    interface Keyboard {
        Said type(String token) throws Exception;
    }

    private static final List<String> SETTINGS =
            List.of("name", "cpuCores", "memoryBytes", "tags", "folder", "nics", "priority", "limits", "devices");

    final Set<Person> haveChanged = EnumSet.noneOf(Person.class);
    final List<String> faults = new ArrayList<>();

    private final Typist typist;
    private final String folder;
    private final Map<Person, String> tokens = new EnumMap<>(Person.class);

    ScopedPeople(Typist typist) {
        this.typist = typist;
        folder = typist.manager
                .post("/folders", "{\"name\": \"team\"}")
                .body()
                .required("id")
                .asText();
        for (Person person : Person.values()) {
            String holder = "{\"name\": \"%s\", \"roles\": [\"%s\"]}".formatted(person.actor(), person.role);
            JsonNode made = typist.manager.post("/tokens", holder).body();
            tokens.put(person, made.required("token").asText());
        }
    }

    /** The answer of the one who has done it; null: it is left to root. */
    @Nullable
    Said type(Trials.Command command, Keyboard keyboard) throws Exception {
        if (!command.codes.contains(0) || command.line.matches("(login|logout)\\b.*")) {
            return null;
        }
        fileTheShop();
        for (Map.Entry<Person, String> token : tokens.entrySet()) {
            Person person = token.getKey();
            Map<String, JsonNode> before = vmSettings();
            long lastChange = lastChange(person);
            Said said = keyboard.type(token.getValue());
            boolean changed = lastChange(person) != lastChange;
            String text = said.out() + said.err();
            if (text.contains("\"status\":500")) {
                fault(person, command, "gets an internal error", text);
            }
            if (person == Person.OUTSIDER
                    && (changed || before.keySet().stream().anyMatch(text::contains))) {
                fault(person, command, "changes something, or sees the id of a VM", text);
            }
            if (person == Person.TAG_OPERATOR && changed && !before.equals(vmSettings())) {
                fault(person, command, "changes the settings of a VM", text);
            }
            if (person == Person.CLUSTER_VIEWER && changed) {
                fault(person, command, "changes something", text);
            }
            if (person == Person.CLUSTER_FENCER && changed && !command.line.matches("vm (fence|release) .*")) {
                fault(person, command, "changes more than a fence", text);
            }
            if (person == Person.FOLDER_OPERATOR && changed && !outside(before).equals(outside(vmSettings()))) {
                fault(person, command, "changes a VM outside the folder", text);
            }
            if (changed) {
                haveChanged.add(person);
            }
            // A second person would find the file that the first one has saved.
            if (changed || (said.code() == 0 && command.line.contains("$here"))) {
                return said;
            }
        }
        return null;
    }

    private void fileTheShop() {
        vmSettings().forEach((id, vm) -> {
            if (vm.path("name").asText().equals("web") && !inFolder(vm)) {
                typist.manager.send("PATCH", "/vms/" + id, "{\"folder\": \"/team\"}");
            }
        });
    }

    private boolean inFolder(JsonNode vm) {
        return vm.path("folder").toString().contains(folder);
    }

    private Map<String, JsonNode> outside(Map<String, JsonNode> vms) {
        Map<String, JsonNode> rest = new TreeMap<>(vms);
        rest.values().removeIf(this::inFolder);
        return rest;
    }

    private void fault(Person person, Trials.Command command, String what, String text) {
        faults.add("%s %s with \"%s\": %.600s".formatted(person.role, what, command.line, text));
    }

    private long lastChange(Person person) {
        return typist.manager
                .get("/audit?limit=1&outcome=done&actor=" + person.actor())
                .body()
                .required("items")
                .path(0)
                .path("id")
                .asLong();
    }

    /** By id, as they will be at the next start. */
    private Map<String, JsonNode> vmSettings() {
        Map<String, JsonNode> settings = new TreeMap<>();
        for (JsonNode vm : typist.manager.get("/vms").body().required("items")) {
            ObjectNode next = vm.deepCopy();
            if (vm.path("next") instanceof ObjectNode waiting) {
                next.setAll(waiting);
            }
            settings.put(vm.path("id").asText(), next.retain(SETTINGS));
        }
        return settings;
    }
}
