package io.holdfast.lab.installation;

import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.Clock;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Parallel;
import io.holdfast.lab.system.Waiting;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Types blocks of the manual as a reader does, who fills in the code and the key that earlier commands have printed.
 */
public final class Typist {
    public static final Pattern PRINTED_CODE = Pattern.compile("--code ([0-9a-f]{16}-[0-9a-f]{32})");

    private static final Pattern PRINTED_KEY = Pattern.compile("opens the backups is: (\\S+)");

    /** Stands for what {@code holdfast setup} has printed. */
    private static final String CODE = "CODE";

    /** The same for {@code holdfast backup schedule}. */
    private static final String KEY = "--key KEY";

    private static final long LIMIT_MILLIS = 300_000;

    private volatile String code = CODE;
    private volatile String key = KEY;

    /** @param shells gives a machine's shell by its name. A shell returns what it has printed, or throws. */
    public String type(ManualPage.Block block, Function<String, UnaryOperator<String>> shells) {
        String text = block.text().replace(CODE, code).replace(KEY, key);
        Parallel.run(block.machines().stream()
                .<Runnable>map(machine -> () -> block.until()
                        .ifPresentOrElse(
                                wanted -> repeat(text, wanted, machine, shells.apply(machine)),
                                () -> note(machine, shells.apply(machine).apply(text))))
                .toList());
        return block.until().map(wanted -> "until '" + wanted + "'").orElse("done");
    }

    private void note(String machine, String said) {
        LabHost.write(LabPaths.INSIDE.log().resolve(machine + "-" + Clock.bootNanos() + ".said"), said);
        Matcher printed = PRINTED_CODE.matcher(said);
        if (printed.find()) {
            code = printed.group(1);
        }
        Matcher shown = PRINTED_KEY.matcher(said);
        if (shown.find()) {
            key = "--key " + shown.group(1);
        }
    }

    private static void repeat(String text, Pattern wanted, String machine, UnaryOperator<String> shell) {
        StringBuilder last = new StringBuilder();
        Waiting.until(
                () -> {
                    last.setLength(0);
                    try {
                        return wanted.matcher(last.append(shell.apply(text))).find();
                    } catch (LabException notYet) {
                        last.append(notYet.getMessage());
                        return false;
                    }
                },
                1_000,
                LIMIT_MILLIS,
                () -> "'" + wanted + "' is not seen on " + machine + ", but:\n" + last);
    }
}
