package io.holdfast.lab.guests;

import io.holdfast.lab.Lab;
import io.holdfast.lab.Operator;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a Debian guest says of itself through {@code vm exec}, and what it must say. */
final class InsideView {
    private static final String SCRIPT = """
            echo "time=$(date +%s)"
            echo "name=$(uname -n)"
            echo slots=$(realpath /sys/class/net/eth*/device/.. | sed 's,.*/,,')
            echo macs=$(cat /sys/class/net/eth*/address)
            echo addresses=$(ip -4 -o address show scope global | sort -k2 | awk '{ print $4 }')
            echo routes=$(ip -4 route show default | sort -k5 | awk '{ print $3 "@" $5 }')
            echo awaited=$(grep -oh 'eth[0-9]' /run/systemd/*/systemd-networkd-wait-online.service.d/* | sort -u)
            echo disks=$(lsblk -dnro RO,SIZE -x HCTL | sed -n 's/^0 //p')
            echo root=$(df -BG --output=size / | tail -n 1 | tr -d " ")
            echo notes=$(cat /note /data/note)
            echo netplan=$(ls /etc/netplan)
            echo users=$(ls /home)
            echo "menu=$(sed -n 's/^ *set timeout=//p' /boot/grub/grub.cfg | tail -n 1)"
            echo "uuid=$(cat /sys/class/dmi/id/product_uuid)"
            echo "machine=$(cat /etc/machine-id)"
            echo "key=$(cut -d' ' -f2 /etc/ssh/ssh_host_ed25519_key.pub)"
            echo "boot=$(cat /proc/sys/kernel/random/boot_id)"
            echo failed=$(systemctl --failed --plain --no-legend | cut -d' ' -f1)
            """;
    /** The guest reads its clock from a device that counts whole seconds, and an emulated boot loses a few. */
    private static final long CLOCK_SLACK_SECONDS = 3;

    private final Lab lab;
    private final String vm;
    private final Map<String, String> expected = new TreeMap<>();
    /** These must differ from the given value. The first view then tells what they stay. */
    private final Map<String, String> renewed = new TreeMap<>();

    InsideView(Lab lab, String vm) {
        this.lab = lab;
        this.vm = vm;
    }

    /** A copy has all that this guest has now, until something else is expected of it. */
    InsideView copyAs(String copy) {
        InsideView view = new InsideView(lab, copy);
        view.expected.putAll(expected);
        return view;
    }

    String vm() {
        return vm;
    }

    String expected(String fact) {
        return expected.getOrDefault(fact, "");
    }

    InsideView expect(String fact, String value) {
        expected.put(fact, value);
        return this;
    }

    InsideView expectNew(String... facts) {
        for (String fact : facts) {
            renewed.put(fact, expected(fact));
            expected.remove(fact);
        }
        return this;
    }

    /** Runs a script as root, and returns its output. */
    String run(String script) {
        return Operator.type(lab, "vm exec " + vm + " -- sh -ec", script).strip();
    }

    /** @throws LabException with each fact that is wrong */
    String check() {
        long before = Instant.now().getEpochSecond();
        Map<String, String> said = new HashMap<>();
        run("set +e\n" + SCRIPT).lines().map(line -> line.split("=", 2)).forEach(pair -> {
            said.put(pair[0], pair.length > 1 ? pair[1] : "");
        });
        long after = Instant.now().getEpochSecond();
        List<String> wrong = new ArrayList<>();
        expected.forEach((fact, value) -> {
            if (!value.equals(said.get(fact))) {
                wrong.add(fact + " is '" + said.get(fact) + "' instead of '" + value + "'");
            }
        });
        renewed.forEach((fact, former) -> {
            if (List.of("", former).contains(said.getOrDefault(fact, ""))) {
                wrong.add(fact + " is '" + said.get(fact) + "', and not new");
            }
        });
        long time = Long.parseLong(said.getOrDefault("time", "0"));
        if (time < before - CLOCK_SLACK_SECONDS || time > after + CLOCK_SLACK_SECONDS) {
            wrong.add("its clock is off by " + (time - before) + " s");
        }
        LabException.require(wrong.isEmpty(), "in " + vm + ", " + String.join("; ", wrong));
        String address = expected("addresses").replaceFirst("/.*", "");
        String shown = Shell.run("ssh-keyscan", "-T", "20", "-t", "ed25519", address);
        LabException.require(
                shown.contains(said.getOrDefault("key", "")), "sshd on " + address + " shows another key: " + shown);
        renewed.keySet().forEach(fact -> expected.put(fact, said.getOrDefault(fact, "")));
        renewed.clear();
        return expected("name") + " has " + expected("addresses") + ", " + expected("disks") + ", notes "
                + expected("notes");
    }
}
