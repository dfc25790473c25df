package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The real OpenTofu in a rig's folder. It knows only a mirror on the disk, so it asks no registry. */
final class Tofu {
    private static final Path MIRROR = AutomationRig.ROOT.resolve("provider/target/mirror");
    private static final String HEAD = """
            terraform {
              required_providers {
                holdfast = { source = "holdfast.internal/holdfast/holdfast" }
              }
            }
            """;
    private static boolean packaged;

    private final AutomationRig rig;

    Tofu(AutomationRig rig) throws Exception {
        this.rig = rig;
        pack(rig);
        Path settings = Files.writeString(rig.work.resolve("tofurc"), """
                provider_installation {
                  filesystem_mirror { path = "%s" }
                }
                """.formatted(MIRROR));
        rig.environment.put("TF_CLI_CONFIG_FILE", settings.toString());
        rig.environment.put("CHECKPOINT_DISABLE", "1");
        rig.environment.put("TF_INPUT", "0");
        rig.environment.put("TF_CLI_ARGS", "-no-color");
        write("");
        run("init").succeeds();
    }

    private static synchronized void pack(AutomationRig rig) throws Exception {
        if (!packaged) {
            rig.run(List.of(AutomationRig.ROOT.resolve("packaging/provider.sh").toString(), MIRROR.toString()))
                    .succeeds();
            packaged = true;
        }
    }

    /** HOLDFAST_TOFU names another one, such as Terraform. */
    private static String program() {
        Stream<Path> usual = Stream.concat(
                        Stream.of(System.getenv("PATH").split(":", -1)).map(Path::of),
                        Stream.of(AutomationRig.ROOT.resolve(".tools/opentofu/bin")))
                .map(folder -> folder.resolve("tofu"));
        return Stream.concat(Stream.ofNullable(System.getenv("HOLDFAST_TOFU")).map(Path::of), usual)
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        "OpenTofu is missing. Put tofu or micromamba on the PATH, and type ./holdfast test"))
                .toString();
    }

    Tofu write(String configuration) throws IOException {
        Files.writeString(
                rig.work.resolve("main.tf"),
                configuration.startsWith("terraform") ? configuration : HEAD + configuration);
        return this;
    }

    AutomationRig.Said run(String... arguments) throws Exception {
        return rig.run(Stream.concat(Stream.of(program()), Stream.of(arguments)).toList());
    }

    AutomationRig.Said apply() throws Exception {
        return run("apply", "-auto-approve");
    }

    AutomationRig.Said destroy() throws Exception {
        return run("destroy", "-auto-approve");
    }

    void plansNothing() throws Exception {
        assertThat(run("plan", "-detailed-exitcode").succeeds()).contains("No changes.");
    }

    String state() throws IOException {
        return Files.readString(rig.work.resolve("terraform.tfstate"));
    }
}
