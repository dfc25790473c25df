package io.holdfast.manager.compute.customization;

import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Vm;
import io.holdfast.manager.frame.problem.Words;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the guest agent runs: in Linux the customization itself, in Windows a check of what Setup has done. */
final class GuestScript {
    /** The exit code of a script that is to be run again later. */
    static final int LATER = 10;

    /** Windows is still its original. */
    static final int NOT_GENERALIZED = 14;

    /** All values have passed a pattern that allows no quotation mark. */
    private static final String WINDOWS = "$fault = 0; $system = Get-CimInstance Win32_ComputerSystem;"
            + " if ($env:COMPUTERNAME -ne '%1$s') { $fault = 14 }"
            + " elseif ('%2$s' -and -not $system.PartOfDomain) { $fault = 15 }"
            + " elseif ('%3$s' -and -not (Get-NetIPAddress -IPAddress '%3$s' -ErrorAction Ignore)) { $fault = 13 };"
            + " $setup = Get-ItemProperty 'HKLM:\\SOFTWARE\\Microsoft\\Windows\\CurrentVersion\\Setup\\State';"
            + " if ($setup.ImageState -ne 'IMAGE_STATE_COMPLETE') { exit 10 }; exit $fault";

    /**
     * Asks only for the name: without a link, Windows has neither its address in use nor its domain. One that Setup has
     * not renamed by its end was not generalized.
     */
    private static final String WINDOWS_UNLINKED = "if ($env:COMPUTERNAME -eq '%s') { exit 0 };"
            + " $setup = Get-ItemProperty 'HKLM:\\SOFTWARE\\Microsoft\\Windows\\CurrentVersion\\Setup\\State';"
            + " if ($setup.ImageState -ne 'IMAGE_STATE_COMPLETE') { exit 10 }; exit 14";

    private GuestScript() {}

    static List<String> command(Vm vm, Customization wanted) {
        GuestAddress address = wanted.address();
        if (wanted.windows()) {
            String check = wanted.heldAdapters(vm, false).isEmpty()
                    ? WINDOWS.formatted(
                            wanted.hostName(), wanted.domain(), address == null ? "" : address.withoutPrefix())
                    : WINDOWS_UNLINKED.formatted(wanted.hostName());
            return List.of("powershell.exe", "-NoProfile", "-NonInteractive", "-Command", check);
        }
        return List.of(
                "/bin/sh",
                "-c",
                (wanted.heldAdapters(vm, false).isEmpty() ? "" : "links=down\n") + text("linux.sh"),
                "holdfast-customization",
                vm.id().value(),
                wanted.hostName(),
                wanted.domain(),
                vm.nics().stream().map(Nic::mac).collect(Collectors.joining(" ")),
                address == null ? "" : address.address(),
                address == null ? "" : address.gateway(),
                address == null ? "" : String.join(" ", address.nameServers()));
    }

    /** Why it has failed for good; null: this exit code does not say so. */
    static @Nullable Words failure(Customization wanted, int code) {
        CustomizationText why = switch (code) {
            case LATER -> null;
            case 11 -> CustomizationText.NO_ADAPTER;
            case 12 -> CustomizationText.UNKNOWN_NETWORK;
            case 13 -> CustomizationText.NO_ADDRESS;
            case NOT_GENERALIZED -> CustomizationText.NOT_GENERALIZED;
            case 15 -> CustomizationText.NOT_JOINED;
            // PowerShell may fail while Setup still runs.
            default -> wanted.windows() ? null : CustomizationText.SCRIPT_FAILED;
        };
        return why == null ? null : why.of();
    }

    static String text(String name) {
        try (InputStream script = GuestScript.class.getResourceAsStream(name)) {
            return new String(
                    Objects.requireNonNull(script, name + " is missing in the jar")
                            .readAllBytes(),
                    StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
