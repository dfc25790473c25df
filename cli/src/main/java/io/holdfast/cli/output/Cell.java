package io.holdfast.cli.output;

/**
 * One cell of a {@link Table}: a text and how it is meant.
 *
 * @param exact what a spreadsheet gets, such as a size in bytes
 */
public record Cell(String text, Style style, String exact) {

    public Cell {
        text = Printable.value(text);
        exact = Printable.value(exact);
    }

    public Cell(String text, Style style) {
        this(text, style, text);
    }

    /** A cell without a style. */
    public static Cell of(String text) {
        return new Cell(text, Style.PLAIN);
    }
}
