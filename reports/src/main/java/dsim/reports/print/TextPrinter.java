package dsim.reports.print;

import com.google.common.collect.ImmutableList;
import dsim.document.Command;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Listing;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import java.util.List;

/**
 * Prints a document for a terminal, at most {@value PlainText#WIDTH} characters wide. Commands are never wrapped. The verdict
 * and the commands come last, where they are visible without scrolling. Charts are omitted.
 */
public final class TextPrinter {

    private static final String INDENT = "  ";
    private static final int LABEL_MIN = 12;
    private static final int LABEL_MAX = 34;

    private TextPrinter() {}

    /** The document as text, terminated by a line end. */
    public static String print(Document document) {
        PlainText text = new PlainText();
        PlainText.folded(document.title(), 2 * INDENT.length()).forEach(text::line);
        document.sections().forEach(section -> print(section, text));
        text.gap();
        String verdict =
                document.status() == Status.NONE ? "" : document.status().name();
        int width = Math.max(LABEL_MIN, verdict.length() + 2 * INDENT.length());
        if (!verdict.isEmpty() || !document.summary().isEmpty()) {
            text.rows(verdict, width, PlainText.wrapped(document.summary(), PlainText.WIDTH - width));
        }
        return text.rows(
                        "next",
                        width,
                        document.next().stream().map(Command::toString).toList())
                .toString();
    }

    private static void print(Section section, PlainText text) {
        if (section instanceof Facts facts) {
            ImmutableList<Fact> shown = facts.facts().stream()
                    .filter(fact -> !fact.label().isEmpty())
                    .collect(ImmutableList.toImmutableList());
            if (!shown.isEmpty()) {
                title(section, text);
                facts(shown, text);
            }
        } else if (section instanceof Paragraphs paragraphs
                && !paragraphs.paragraphs().isEmpty()) {
            title(section, text);
            for (String paragraph : paragraphs.paragraphs()) {
                PlainText.wrapped(paragraph, PlainText.WIDTH - INDENT.length())
                        .forEach(line -> text.line(INDENT + line));
            }
        } else if (section instanceof Listing listing
                && !listing.title().isEmpty()
                && !listing.lines().isEmpty()) {
            title(section, text);
            for (String line : listing.lines()) {
                PlainText.folded(INDENT + line, 3 * INDENT.length()).forEach(text::line);
            }
        } else if (section instanceof Table table
                && !table.title().isEmpty()
                && !table.rows().isEmpty()) {
            title(section, text);
            TableText.print(table, text);
        }
    }

    private static void title(Section section, PlainText text) {
        text.gap();
        if (!section.title().isEmpty()) {
            PlainText.wrapped(section.title(), PlainText.WIDTH).forEach(text::line);
        }
    }

    private static void facts(ImmutableList<Fact> facts, PlainText text) {
        int widest = facts.stream()
                .mapToInt(fact -> PlainText.size(fact.label()) + 2 * INDENT.length())
                .reduce(LABEL_MIN, Math::max);
        int width = Math.min(widest, LABEL_MAX);
        for (Fact fact : facts) {
            text.rows(fact.label(), width, lines(fact.value(), PlainText.WIDTH - width));
        }
    }

    private static List<String> lines(Value value, int width) {
        List<String> bars = BarText.of(value);
        if (!bars.isEmpty()) {
            return bars;
        }
        String text = ValueText.withUnit(value);
        return value instanceof Command ? List.of(text) : PlainText.wrapped(text, width);
    }
}
