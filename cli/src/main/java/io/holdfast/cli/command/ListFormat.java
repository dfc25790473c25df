package io.holdfast.cli.command;

import io.holdfast.cli.output.Table;
import picocli.CommandLine.Option;

/** Whether a list is a table for people, or CSV. */
public final class ListFormat {
    @Option(names = "--csv", description = "Print CSV for a spreadsheet; sizes are bytes")
    boolean csv;

    public boolean csv() {
        return csv;
    }

    /** The session of a command that has this option. */
    public Session session(Holdfast root) {
        if (csv && root.json()) {
            throw root.wrong("list.twoFormats");
        }
        return root.session();
    }

    /** @param emptyKey of what people read in place of a table without rows */
    public void print(Session session, Table table, String emptyKey) {
        if (csv) {
            table.csv().forEach(session.terminal()::line);
        } else {
            table.print(session.terminal(), session.words().of(emptyKey));
        }
    }
}
