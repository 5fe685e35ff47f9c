package dsim.reports.print;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.document.Answer;
import dsim.document.Command;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Hint;
import dsim.document.Listing;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import dsim.reports.wording.Fold;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Prints a document as text. Commands are never wrapped. The answer, the verdict and the commands come last, where they are visible
 * without scrolling. Charts are omitted.
 */
public final class TextPrinter {

    private static final String INDENT = "  ";
    private static final String MORE = "--details, --html FILE";
    private static final int LABEL_MIN = 12;
    private static final int LABEL_MAX = 34;
    private static final int ROWS_MAX = 60;
    private static final int BRIEF_ROWS_MAX = 12;

    /** The most lines of a short answer that shows the trail of a failure. */
    private static final int FAILURE_LINES_MAX = 32;

    private static final int SCREEN_LINES = 24;

    private final TextStyle style;
    private final boolean isBrief;
    private final PlainText text;

    private TextPrinter(TextStyle style, boolean isBrief) {
        this.style = style;
        this.isBrief = isBrief;
        this.text = new PlainText(style.width());
    }

    /** The whole document as text, terminated by a line end. */
    public static String print(Document document) {
        return print(document, TextStyle.FILE);
    }

    /** The document as text in a style, terminated by a line end. */
    public static String print(Document document, TextStyle style) {
        boolean hasAnswer = document.sections().stream().anyMatch(Answer.class::isInstance);
        if (style.isBrief() && hasAnswer) {
            return brief(document, style);
        }
        List<Section> sections = new ArrayList<>(document.sections());
        sections.add(new Paragraphs("", "", Answer.in(document.sections()).sentences()));
        return new TextPrinter(style, false).document(document, sections, List.of());
    }

    /**
     * The short answer. If it shows the trail of a failure and is too long, it first loses the evidence after the trail, then its later
     * warnings, and then its later sentences. Its last line then says that a part is missing. Warnings among the evidence take the place of
     * the document's warnings.
     *
     * <p>If the trail has {@link Hint.ShorterForms}, the answer has to fit one screen. If the sentence above the trail, which states
     * the failure, would scroll off the screen, it moves below the other sentences.
     */
    private static String brief(Document document, TextStyle style) {
        Answer answer = Answer.in(document.sections());
        List<Section> evidence = new ArrayList<>(answer.evidence());
        List<Section> ownWarnings = warningsIn(evidence);
        evidence.removeAll(ownWarnings);
        List<Hint.ShorterForms> shorter = ImmutableList.copyOf(Iterables.filter(evidence, Hint.ShorterForms.class));
        evidence.removeIf(Hint.ShorterForms.class::isInstance);
        List<Section> warnings = ownWarnings.isEmpty() ? warningsIn(document.sections()) : ownWarnings;
        List<String> sentences = new ArrayList<>(sentencesBelowEvidence(answer, document));
        int trail = Iterables.indexOf(evidence, Headline::isTrail);
        String more = MORE + (hidesNext(document) ? " (both also give the commands to run next)" : "");
        int linesMax =
                shorter.stream().anyMatch(hint -> Headline.isTrail(hint.section())) ? SCREEN_LINES : FAILURE_LINES_MAX;
        String text;
        while (true) {
            text = onScreen(document, style, Iterables.concat(evidence, warnings), shorter, sentences, more);
            if (trail < 0 || text.lines().count() <= linesMax) {
                break;
            } else if (evidence.size() > trail + 1) {
                evidence.remove(evidence.size() - 1);
            } else if (!warnings.isEmpty()
                    && warnings.get(0) instanceof Paragraphs shown
                    && !shown.key().isEmpty()
                    && !shown.paragraphs().isEmpty()) {
                warnings = List.of(withoutLastWarning(shown));

            } else if (!sentences.isEmpty()) {
                sentences.remove(sentences.size() - 1);
            } else {
                break;
            }
            more = MORE + " (a part of this answer did not fit here)";
        }
        if (trail > 0 && evidence.get(trail - 1) instanceof Paragraphs failure && scrollsAway(failure, text, style)) {
            evidence.remove(trail - 1);
            List<Section> remarks = List.of(new Paragraphs(
                    "", "", Answer.of(String.join(" ", sentences)).sentences()));
            return onScreen(
                    document,
                    style,
                    Iterables.concat(evidence, warnings, remarks),
                    shorter,
                    failure.paragraphs(),
                    more);
        }
        return text;
    }

    /** Whether the beginning of a section is off the screen when the prompt follows the text. The terminal wraps long commands. */
    private static boolean scrollsAway(Section section, String text, TextStyle style) {
        TextPrinter alone = new TextPrinter(style, true);
        alone.section(section);
        String rest = text.substring(Math.max(0, text.indexOf(alone.text.toString())));
        return rest.lines()
                        .mapToInt(line -> 1 + (PlainText.size(line) - 1) / style.width())
                        .sum()
                >= SCREEN_LINES;
    }

    /** If it makes the answer fit a screen, joins the sentences into one paragraph, and then uses shorter forms of the evidence. */
    private static String onScreen(
            Document document,
            TextStyle style,
            Iterable<Section> evidence,
            List<Hint.ShorterForms> shorter,
            List<String> sentences,
            String more) {
        List<Section> shown = Lists.newArrayList(evidence);
        Supplier<String> text = () -> new TextPrinter(style, true).document(document, shown, List.of(more));
        shown.add(new Paragraphs("", "", ImmutableList.copyOf(sentences)));
        String whole = text.get();
        if (leavesLineForPrompt(whole)) {
            return whole;
        }
        shown.set(
                shown.size() - 1,
                new Paragraphs("", "", Answer.of(String.join(" ", sentences)).sentences()));
        for (Hint.ShorterForms hint : shorter) {
            int place = shown.indexOf(hint.section());
            for (Section form : hint.forms()) {
                if (place >= 0 && !leavesLineForPrompt(text.get())) {
                    shown.set(place, form);
                }
            }
        }
        String shortest = text.get();
        return shortest.lines().count() <= SCREEN_LINES ? shortest : whole;
    }

    private static boolean leavesLineForPrompt(String text) {
        return text.lines().count() < SCREEN_LINES;
    }

    private static List<Section> warningsIn(List<Section> sections) {
        return sections.stream()
                .filter(section -> section.key().equals("warnings"))
                .toList();
    }

    private static Paragraphs withoutLastWarning(Paragraphs warnings) {
        int kept = warnings.paragraphs().size() - 1;
        return kept == 0
                ? new Paragraphs("", "", ImmutableList.of("There are warnings, which --details shows."))
                : new Paragraphs(
                        warnings.key(),
                        "Warnings (--details shows more)",
                        warnings.paragraphs().subList(0, kept));
    }

    private String document(Document document, Iterable<Section> sections, List<String> more) {
        PlainText.folded(document.title(), 2 * INDENT.length(), style.width()).forEach(text::line);
        if (isBrief) {
            Headline.question(document)
                    .ifPresent(question ->
                            PlainText.wrapped(question, style.width()).forEach(text::line));
        }
        sections.forEach(this::section);
        if (isBrief) {
            closing(document).forEach(this::section);
        }
        return text.gap() + ending(document, more);
    }

    private static Iterable<Section> closing(Document document) {
        return Iterables.concat(
                Iterables.transform(Iterables.filter(document.sections(), Hint.Closing.class), Hint.Closing::sections));
    }

    /** The sentences that neither the evidence nor the closing shows. See {@link Answer#leadingWith}. */
    private static ImmutableList<String> sentencesBelowEvidence(Answer answer, Document document) {
        List<String> sentences = new ArrayList<>(answer.sentences());
        for (Section section : Iterables.concat(answer.evidence(), closing(document))) {
            if (section instanceof Paragraphs shown) {
                sentences.removeAll(shown.paragraphs());
            }
        }
        return ImmutableList.copyOf(sentences);
    }

    /** The verdict, the commands, and the lines that say how to see more. */
    private String ending(Document document, List<String> more) {
        String verdict = document.status() == Status.NONE ? "" : Ascii.toUpperCase(Headline.verdict(document));
        int margin = Math.max(LABEL_MIN, verdict.length() + 2 * INDENT.length());
        PlainText ending = new PlainText(style.width());
        // Without a verdict, the answer has said what the summary says.
        if (!Headline.hasNoChecks(document)
                && (!verdict.isEmpty() || !isBrief && !document.summary().isEmpty())) {
            ending.rows(verdict, margin, PlainText.wrapped(document.summary(), style.width() - margin));
        }
        if (!isBrief || !hidesNext(document)) {
            ending.rows(
                    "next",
                    margin,
                    document.next().stream().map(Command::toString).toList());
        }
        ending.rows("more", margin, more);
        return style.hasColour() && !verdict.isEmpty()
                ? ending.toString().replaceFirst(verdict, coloured(verdict, document.status()))
                : ending.toString();
    }

    private static boolean hidesNext(Document document) {
        return !document.next().isEmpty() && document.sections().contains(new Hint.NextOnlyInDetails());
    }

    private static String coloured(String verdict, Status status) {
        int colour = switch (status) {
            case PASS -> 32;
            case FAIL, DIVERGED, UNREACHABLE -> 31;
            case VACUOUS, INCONCLUSIVE, NONE -> 33;
        };
        return "\u001b[1;" + colour + "m" + verdict + "\u001b[0m";
    }

    private void section(Section section) {
        if (section instanceof Facts facts) {
            facts(facts);
        } else if (section instanceof Paragraphs paragraphs
                && !paragraphs.paragraphs().isEmpty()) {
            title(section);
            for (String paragraph : paragraphs.paragraphs()) {
                PlainText.wrapped(paragraph, style.width() - INDENT.length()).forEach(line -> text.line(INDENT + line));
            }
        } else if (section instanceof Listing listing
                && isShown(section)
                && !listing.lines().isEmpty()) {
            title(section);
            for (String line : listing.lines()) {
                PlainText.folded(INDENT + line, 3 * INDENT.length(), style.width())
                        .forEach(text::line);
            }
        } else if (section instanceof Table table
                && isShown(section)
                && !table.rows().isEmpty()) {
            title(section);
            int rowsMax = isBrief ? BRIEF_ROWS_MAX : ROWS_MAX;
            TextTablePrinter.print(table, text, table.key().equals(Fold.NEVER) ? Integer.MAX_VALUE : rowsMax);
        }
    }

    /** Evidence needs no title. */
    private boolean isShown(Section section) {
        return isBrief || !section.title().isEmpty();
    }

    private void title(Section section) {
        text.gap();
        if (!section.title().isEmpty()) {
            PlainText.wrapped(section.title(), style.width()).forEach(text::line);
        }
    }

    private void facts(Facts facts) {
        ImmutableList<Fact> shown =
                facts.facts().stream().filter(fact -> !fact.label().isEmpty()).collect(ImmutableList.toImmutableList());
        if (shown.isEmpty()) {
            return;
        }
        title(facts);
        int widest = shown.stream()
                .mapToInt(fact -> PlainText.size(fact.label()) + 2 * INDENT.length())
                .reduce(LABEL_MIN, Math::max);
        int margin = Math.min(widest, LABEL_MAX * style.width() / PlainText.WIDTH);
        for (Fact fact : shown) {
            text.rows(fact.label(), margin, lines(fact.value(), style.width() - margin));
        }
    }

    private static List<String> lines(Value value, int width) {
        List<String> bars = BarText.of(value, width);
        if (!bars.isEmpty()) {
            return bars;
        }
        String text = ValueText.withUnit(value);
        return value instanceof Command ? List.of(text) : PlainText.wrapped(text, width);
    }
}
