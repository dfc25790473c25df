package io.holdfast.cli.setup;

import io.holdfast.cli.output.Failure;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The server's own BMC, asked through the server itself, where no password is needed. So its address is surely that of
 * this server's BMC, and Holdfast gets a user of its own there.
 *
 * @param channel number of its network interface
 * @param address on the network; empty: it has none
 */
public record BmcOnBoard(int channel, String address) {
    /** Name of the user. */
    public static final String USER = "holdfast";

    private static final List<String> CHANNELS = List.of("1", "2", "3", "8");
    private static final Pattern IP = Pattern.compile("(?m)^IP Address +: ([\\d.]+)");
    /** The first one has no name by the standard, the second one is the manufacturer's. */
    private static final int FIRST_FREE = 3;
    /** What every BMC takes: more are for IPMI 2.0 only. */
    private static final int PASSWORD_LENGTH = 16;

    private static final List<String> PLAIN =
            List.of("ABCDEFGHJKLMNPQRSTUVWXYZ", "abcdefghijkmnopqrstuvwxyz", "23456789");
    /** No quotes and no #, which {@code ipmitool exec} would read. */
    private static final String SPECIAL = "!%+-=_";
    /** HPE's name for a free place. */
    private static final String NOBODY = "(Empty User)";

    private static final Pattern LAN_OFF = Pattern.compile("(?m)^ +Access Mode +: disabled");

    static Optional<BmcOnBoard> of(Server server) {
        if (!server.has("/dev/ipmi0")) {
            server.ask("modprobe", "-qa", "ipmi_si", "ipmi_devintf");
        }
        if (!server.has("/dev/ipmi0")) {
            return Optional.empty();
        }
        return CHANNELS.stream()
                .flatMap(channel -> read(Integer.parseInt(channel), server.ask("ipmitool", "lan", "print", channel)))
                .findFirst();
    }

    private static Stream<BmcOnBoard> read(int channel, Server.Said said) {
        return said.well() ? read(channel, said.text()).stream() : Stream.empty();
    }

    /** @param printed by {@code ipmitool lan print} */
    static Optional<BmcOnBoard> read(int channel, String printed) {
        Matcher address = IP.matcher(printed);
        return address.find() && !address.group(1).equals("0.0.0.0")
                ? Optional.of(new BmcOnBoard(channel, address.group(1)))
                : Optional.empty();
    }

    /**
     * Where the user goes: its former place, or the first that is free.
     *
     * @param listed by {@code ipmitool -c user list}
     * @return empty: the BMC has no room
     */
    static Optional<Integer> place(String listed) {
        List<String[]> users = listed.lines()
                .map(line -> line.split(",", -1))
                .filter(user -> user.length > 2 && user[0].matches("\\d+"))
                .toList();
        return Stream.of(USER, "", NOBODY)
                .flatMap(name -> users.stream()
                        .filter(user -> user[1].equals(name))
                        .map(user -> Integer.parseInt(user[0]))
                        .filter(number -> number >= FIRST_FREE))
                .findFirst();
    }

    /** Makes the user; its password. @throws IOException the BMC refuses */
    public String makeUser(Server server, Changes changes) throws IOException {
        return makeUser(server, changes, "ipmitool");
    }

    /** @param ipmitool the program with what it needs to reach this BMC */
    String makeUser(Server server, Changes changes, String... ipmitool) throws IOException {
        String[] list = Arrays.copyOf(ipmitool, ipmitool.length + 4);
        System.arraycopy(new String[] {"-c", "user", "list", String.valueOf(channel)}, 0, list, ipmitool.length, 4);
        Server.Said users = server.ask(list);
        if (!users.well()) {
            throw new Failure("bmc.noUserList", users.text().strip());
        }
        int place = place(users.text()).orElseThrow(() -> new Failure("bmc.noRoom"));
        String program = String.join(" ", ipmitool);
        String undo = String.join(
                "; ",
                program + " user disable " + place,
                program + " user set name " + place + " ''",
                program + " channel setaccess " + channel + " " + place + " ipmi=off privilege=15");
        changes.note(undo);
        // One step at a time: ipmitool goes on after a failure, and would enable a user without its password.
        String exec = program + " exec /dev/stdin";
        try {
            // Some BMCs refuse a name that they have already.
            if (users.text().lines().noneMatch(line -> line.startsWith(place + "," + USER + ","))) {
                changes.carriedOut("user set name " + place + " " + USER + "\n", exec);
            }
            String password = setPassword(changes, exec, place);
            changes.carriedOut(
                    "channel setaccess " + channel + " " + place + " callin=off ipmi=on link=off privilege=4\n"
                            + "user enable " + place + "\n",
                    exec);
            return password;
        } catch (IOException refused) {
            changes.takeBack(undo);
            throw refused;
        }
    }

    /** Some BMCs demand a special character, and others refuse one. */
    private static String setPassword(Changes changes, String exec, int place) throws IOException {
        String command = "user set password " + place + " %s " + PASSWORD_LENGTH + "\n";
        try {
            String strong =
                    password(Stream.concat(PLAIN.stream(), Stream.of(SPECIAL)).toList());
            changes.carriedOut(command.formatted(strong), exec);
            return strong;
        } catch (IOException refused) {
            String plain = password(PLAIN);
            changes.carriedOut(command.formatted(plain), exec);
            return plain;
        }
    }

    /** The kinds of characters take turns: so each is there, and there is no run of which a BMC could complain. */
    private static String password(List<String> kinds) {
        SecureRandom random = new SecureRandom();
        StringBuilder password = new StringBuilder();
        for (int at = 0; at < PASSWORD_LENGTH; at++) {
            String kind = kinds.get(at % kinds.size());
            password.append(kind.charAt(random.nextInt(kind.length())));
        }
        return password.toString();
    }

    /** Whether IPMI over LAN is switched off, as many servers are delivered. */
    public boolean lanIsOff(Server server) {
        return LAN_OFF.matcher(server.ask("ipmitool", "channel", "info", String.valueOf(channel))
                        .text())
                .find();
    }

    /** What switches it on. */
    public Change lanOn() {
        String access = "ipmitool lan set " + channel + " access ";
        return new Change(access + "on", access + "off");
    }
}
