package io.holdfast.cli.manual;

import io.holdfast.cli.output.DisplayWidth;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.ListBlock;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.node.Text;

/** A page of the manual as lines for a terminal. Tables that are too wide become lists. */
final class PageText {
    private static final int WIDEST = 100;
    private static final String INDENT = "  ";
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9]*m");
    private static final Pattern TAG = Pattern.compile("(?s)<!--.*?-->|<[^>]+>");
    private static final Pattern PAGE = Pattern.compile("(?:.*?/)??((?:decisions/)?[a-z0-9-]+)\\.md(?:#.*)?");

    /** A line may end at a blank, or between Chinese characters; punctuation stays with the word before it. */
    private static final Pattern WORD = Pattern.compile("( *)([^ ]+?)(?= |$|(?<=[\\p{IsHan}。，；：、])\\p{IsHan})");

    private final List<String> lines = new ArrayList<>();
    private final boolean colour;
    private final int width;

    private PageText(Terminal terminal) {
        this.colour = terminal.colour();
        this.width = Math.min(WIDEST, terminal.columns());
    }

    /** These parts of a page, one after the other. */
    static List<String> of(List<Node> nodes, Terminal terminal) {
        PageText text = new PageText(terminal);
        nodes.forEach(node -> text.block(node, ""));
        return text.lines;
    }

    private void blocks(Node parent, String indent) {
        for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
            block(child, indent);
        }
    }

    private void block(Node node, String indent) {
        switch (node) {
            case Heading heading -> {
                gap();
                wrap(inline(heading, Style.STRONG), "", "");
            }
            case Paragraph paragraph -> {
                if (!(paragraph.getParent().getParent() instanceof ListBlock list && list.isTight())) {
                    gap();
                }
                wrap(inline(paragraph, Style.PLAIN), INDENT + indent, INDENT + indent);
            }
            case ListBlock list -> list(list, indent);
            case FencedCodeBlock code -> {
                gap();
                code.getLiteral().lines().forEach(line -> lines.add(INDENT + INDENT + indent + line));
            }
            case TableBlock table -> {
                gap();
                table(rows(table), indent);
            }
            case HtmlBlock html -> {
                String inside = TAG.matcher(html.getLiteral()).replaceAll("").strip();
                if (!inside.isEmpty()) {
                    gap();
                    wrap(inside, INDENT + indent, INDENT + indent);
                }
            }
            default -> blocks(node, indent);
        }
    }

    private void gap() {
        if (!lines.isEmpty() && !lines.getLast().isEmpty()) {
            lines.add("");
        }
    }

    private void list(ListBlock list, String indent) {
        gap();
        int number = 1;
        for (Node item = list.getFirstChild(); item != null; item = item.getNext()) {
            int first = lines.size();
            String mark = list instanceof OrderedList ? number++ + ". " : "- ";
            String inner = indent + " ".repeat(mark.length());
            blocks(item, inner);
            // The first line of the item gets its mark.
            while (first < lines.size() && lines.get(first).isEmpty()) {
                first++;
            }
            if (first < lines.size()) {
                lines.set(first, INDENT + indent + mark + lines.get(first).substring((INDENT + inner).length()));
            }
        }
    }

    private List<List<String>> rows(TableBlock table) {
        List<List<String>> rows = new ArrayList<>();
        for (Node part = table.getFirstChild(); part != null; part = part.getNext()) {
            for (Node row = part.getFirstChild(); row != null; row = row.getNext()) {
                rows.add(cells((TableRow) row));
            }
        }
        return rows;
    }

    private List<String> cells(TableRow row) {
        List<String> cells = new ArrayList<>();
        for (Node cell = row.getFirstChild(); cell != null; cell = cell.getNext()) {
            boolean head = ((TableCell) cell).isHeader();
            cells.add(inline(cell, head ? Style.STRONG : Style.PLAIN));
        }
        return cells;
    }

    private void table(List<List<String>> rows, String indent) {
        int columns = rows.getFirst().size();
        int[] widths = new int[columns];
        rows.forEach(row -> {
            for (int column = 0; column < Math.min(columns, row.size()); column++) {
                widths[column] = Math.max(widths[column], columnsOf(row.get(column)));
            }
        });
        int whole = INDENT.length() + indent.length();
        for (int each : widths) {
            whole += each + INDENT.length();
        }
        if (whole <= width) {
            rows.forEach(row -> lines.add(aligned(row, widths, indent)));
            return;
        }
        List<String> heads = rows.getFirst();
        rows.stream().skip(1).forEach(row -> {
            wrap(row.getFirst(), INDENT + indent, INDENT + indent);
            for (int column = 1; column < row.size(); column++) {
                if (!row.get(column).isBlank()) {
                    String head = columns == 2 || heads.get(column).isBlank() ? "" : heads.get(column) + ": ";
                    wrap(head + row.get(column), INDENT + INDENT + INDENT + indent, INDENT + INDENT + INDENT + indent);
                }
            }
        });
    }

    private static String aligned(List<String> row, int[] widths, String indent) {
        StringBuilder line = new StringBuilder(INDENT + indent);
        for (int column = 0; column < row.size(); column++) {
            String cell = row.get(column);
            line.append(cell).append(" ".repeat(Math.max(0, widths[column] - columnsOf(cell)) + INDENT.length()));
        }
        return line.toString().stripTrailing();
    }

    /** Words are painted one by one, so that a line can end after each. */
    private String inline(Node parent, Style style) {
        StringBuilder text = new StringBuilder();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
            text.append(
                    switch (child) {
                        case Text plain -> painted(plain.getLiteral(), style);
                        case Code code ->
                            colour
                                    ? painted(code.getLiteral(), Style.STRONG)
                                    : style == Style.STRONG ? code.getLiteral() : "`" + code.getLiteral() + "`";
                        case SoftLineBreak end -> " ";
                        case HardLineBreak end -> " ";
                        case StrongEmphasis strong -> inline(strong, Style.STRONG);
                        case Link link -> inline(link, style) + target(link);
                        case Image image -> "";
                        case HtmlInline html -> "";
                        default -> inline(child, style);
                    });
        }
        return text.toString();
    }

    private static String target(Link link) {
        String address = link.getDestination();
        if (address.contains("://")) {
            return " (" + address + ")";
        }
        Matcher page = PAGE.matcher(address);
        return page.matches() ? " (help " + page.group(1) + ")" : "";
    }

    private String painted(String text, Style style) {
        return colour && style != Style.PLAIN
                ? Pattern.compile("\\S+")
                        .matcher(text)
                        .replaceAll(word -> Matcher.quoteReplacement(style.paint(word.group(), true)))
                : text;
    }

    private void wrap(String text, String firstIndent, String indent) {
        StringBuilder line = new StringBuilder(firstIndent);
        int used = firstIndent.length();
        boolean empty = true;
        for (MatchResult found : WORD.matcher(text).results().toList()) {
            String word = found.group(2);
            String gap = found.group(1).isEmpty() ? "" : " ";
            int columns = columnsOf(word);
            if (!empty && used + gap.length() + columns > width) {
                lines.add(line.toString());
                line = new StringBuilder(indent);
                used = indent.length();
                empty = true;
            }
            line.append(empty ? "" : gap).append(word);
            used += columns + (empty ? 0 : gap.length());
            empty = false;
        }
        lines.add(line.toString());
    }

    private static int columnsOf(String text) {
        return DisplayWidth.of(COLOUR.matcher(text).replaceAll(""));
    }
}
