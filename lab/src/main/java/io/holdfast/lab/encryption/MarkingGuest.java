package io.holdfast.lab.encryption;

import io.holdfast.lab.Lab;
import io.holdfast.lab.everyday.WalkSite;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A VM whose guest keeps markers with one letter ({@code encryption/guest.c}). */
record MarkingGuest(Lab lab, String vm, String letter) {
    private static final Pattern LINE = Pattern.compile("disk . uefi . tpm . memory .");
    private static final String NONE = "-";

    /** Makes the disk that it boots. */
    static Path image(Path folder) {
        Path sources = Programs.here().home().resolve("lab/src/main/resources/io/holdfast/lab");
        Shell.run("bash", sources + "/firmware/disk.sh", folder.toString(), sources + "/encryption/guest.c");
        return folder.resolve("disk.raw");
    }

    MarkingGuest copy(String name) {
        return new MarkingGuest(lab, name, letter);
    }

    LabHost host() {
        return lab.host(lab.client().vm(vm).host().name());
    }

    void mark() {
        await(NONE, NONE);
        host().run("virsh", "send-key", lab.client().vm(vm).id(), "KEY_" + letter.toUpperCase(Locale.ROOT));
        awaitSameBoot();
    }

    /** It has all markers. */
    void awaitSameBoot() {
        await(letter, letter);
    }

    /** It has all but that in its memory. */
    void awaitLaterBoot() {
        await(letter, NONE);
    }

    /** Two new lines, so that a write to the disk lies between them. */
    private void await(String stored, String memory) {
        Waiting.until(
                () -> lab.client().vm(vm).state().equals("running"),
                100,
                WalkSite.PATIENCE_MILLIS,
                () -> vm + " does not run: " + lab.client().vm(vm)
                        + lab.client().items("/alarms"));
        Path console = host().folder().resolve("libvirt/log/qemu/" + host().domain(vm) + "-console.log");
        String wanted = "disk %1$s uefi %1$s tpm %1$s memory %2$s".formatted(stored, memory);
        int before = Collections.frequency(lines(console), wanted);
        Waiting.until(
                () -> Collections.frequency(lines(console), wanted) >= before + 2,
                100,
                WalkSite.PATIENCE_MILLIS,
                () -> vm + " does not say '" + wanted + "', but " + new LinkedHashSet<>(lines(console)));
    }

    private static List<String> lines(Path console) {
        return LINE.matcher(text(console)).results().map(MatchResult::group).toList();
    }

    /** Whether that host's libvirt has let the guest run. Its QEMU exists earlier, and has then opened no disk yet. */
    BooleanSupplier runsOn(LabHost host) {
        Path status = Path.of(
                "/proc/" + host.machine().orElseThrow().pid() + "/root/run/libvirt/qemu", host().domain(vm) + ".xml");
        return () -> text(status).contains("<domstatus state='running'");
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException notYet) {
            return "";
        }
    }
}
