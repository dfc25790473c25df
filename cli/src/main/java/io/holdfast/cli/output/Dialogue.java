package io.holdfast.cli.output;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Questions to the person at the terminal. */
public final class Dialogue {
    private final Terminal terminal;
    private final BufferedReader answers;

    public Dialogue(Terminal terminal, Reader answers) {
        this.terminal = terminal;
        this.answers = new BufferedReader(answers);
    }

    /** Empty when nobody sits there. */
    public static Optional<Dialogue> here(Terminal terminal) {
        Console console = System.console();
        return console != null && console.isTerminal()
                ? Optional.of(
                        new Dialogue(terminal, new InputStreamReader(System.in, StandardCharsets.UTF_8.newDecoder())))
                : Optional.empty();
    }

    /** The answer; that in brackets when the person only presses Enter. */
    public String ask(String question, String found) throws IOException {
        terminal.out().print(question + " [" + found + "] ");
        terminal.out().flush();
        try {
            String line = answers.readLine();
            return line == null || line.isBlank() ? found : line.strip();
        } catch (CharacterCodingException other) {
            throw new Failure(other, "input.terminalEncoding");
        }
    }
}
