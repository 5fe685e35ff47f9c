package dsim.scenarios.yaml;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/// Parses YAML 1.2 to a [Tree]. Accepts plain data only: one document, unique keys that are scalars, no tags, at most
/// {@value #DEPTH} levels. An alias is replaced by a copy of its anchor's value; all copies together have at most
/// {@value #COPIES} values.
public final class YamlText {

    private static final int DEPTH = 32;

    private static final int COPIES = 100_000;

    /// The parser copies a token whenever it refills its buffer, so that a small one makes long tokens slow.
    private static final int BUFFER_MAX = 1 << 20;

    /// Tabs between tokens, which YAML allows and the parser does not.
    private static final Pattern SEPARATING_TABS = Pattern.compile("(?m)(?<=[-:,])[ \t]++|(?<![ \t])[ \t]++(?=#|$)");

    private static final String MERGE = "<<";
    private static final Pattern WHOLE = Pattern.compile("-?[0-9]+");
    private static final Pattern DECIMALS = Pattern.compile("[0-9]+ ?[A-Za-z%/]*");

    private static final String TAG = "YAML tags are not supported: remove the text that starts with '!'";

    private final Source origin;
    private final String yaml;

    /// The number of characters before the YAML in the first line of the source.
    private final int columnsBefore;

    private final Diagnostics diagnostics;

    /// The open mappings and lists, innermost first.
    private final Deque<Open> open = new ArrayDeque<>();

    /// The anchored values that are complete.
    private final Map<String, Tree> anchors = new LinkedHashMap<>();

    private Optional<Tree> root = Optional.empty();

    /// The number of values copied for aliases.
    private int copies;

    /// An open mapping or list.
    private static final class Open {
        private final Tree container;
        private final SourceRange start;
        private final boolean inBrackets;
        private final boolean isValueOfKey;
        private final Optional<String> anchor;
        private Optional<Tree.Leaf> key = Optional.empty();

        /// The key of the value that was read last.
        private Optional<Tree.Leaf> lastKey = Optional.empty();

        private boolean isKeyNext = true;

        Open(Tree container, SourceRange start, boolean inBrackets, boolean isValueOfKey, Optional<String> anchor) {
            this.container = container;
            this.start = start;
            this.inBrackets = inBrackets;
            this.isValueOfKey = isValueOfKey;
            this.anchor = anchor;
        }
    }

    /// Aborts the parse after an error that has been reported.
    private static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1;
    }

    private YamlText(Source origin, String yaml, int columnsBefore, Diagnostics diagnostics) {
        this.origin = origin;
        this.yaml = yaml;
        this.columnsBefore = columnsBefore;
        this.diagnostics = diagnostics;
    }

    /// Parses a text.
    ///
    /// @return empty if the text is invalid YAML, which is reported, or has no content
    public static Optional<Tree> read(Source origin, Diagnostics diagnostics) {
        return new YamlText(origin, origin.text(), 0, diagnostics).read();
    }

    /// Parses the end of a text.
    ///
    /// @param end the end of the first line, and all lines after it
    /// @return empty if the text is invalid YAML, which is reported, or has no content
    public static Optional<Tree> readEnd(Source origin, String end, Diagnostics diagnostics) {
        int before = origin.text().length() - end.length();
        return new YamlText(origin, end, origin.text().codePointCount(0, before), diagnostics).read();
    }

    /// Parses YAML within another text, such as a Java file.
    ///
    /// @param yaml with blank lines and indentation, so that each character has its position in `origin`
    /// @return empty if the text is invalid YAML, which is reported, or has no content
    public static Optional<Tree> readPart(Source origin, String yaml, Diagnostics diagnostics) {
        return new YamlText(origin, yaml, 0, diagnostics).read();
    }

    private Optional<Tree> read() {
        LoadSettings settings = LoadSettings.builder()
                .setCodePointLimit(Integer.MAX_VALUE) // the size of a file is checked before
                .setBufferSize(Math.min(yaml.length() + 2, BUFFER_MAX))
                .build();
        try {
            Iterator<Event> events = new Parse(settings).parseString(yaml).iterator();
            while (events.hasNext()) {
                on(events.next());
            }
            return root;
        } catch (MarkedYamlEngineException e) {
            String spaced = e.getProblem().contains("(TAB)") ? withoutSeparatingTabs() : yaml;
            if (!spaced.equals(yaml)) {
                return new YamlText(origin, spaced, columnsBefore, diagnostics).read();
            }
            YamlMistake mistake = YamlMistake.of(e);
            diagnostics.problem(alone(at(mistake.mark())), mistake.sentence());
        } catch (ReaderException e) {
            diagnostics.problem(alone(at(e.getPosition())), YamlMistake.sentence(e));
        } catch (YamlEngineException e) {
            diagnostics.problem(SourceRange.beginningOf(origin), "invalid YAML: " + e.getMessage());
        } catch (NumberFormatException _) {
            diagnostics.problem(
                    at(yaml.codePointCount(0, Math.max(0, yaml.indexOf("\\U")))),
                    "an escape sequence with \\U is not a character");
        } catch (Unreadable _) {
            return Optional.empty();
        }
        return Optional.empty();
    }

    private String withoutSeparatingTabs() {
        char[] spaced = yaml.toCharArray();
        for (Matcher tabs = SEPARATING_TABS.matcher(yaml); tabs.find(); ) {
            Arrays.fill(spaced, tabs.start(), tabs.end(), ' ');
        }
        return new String(spaced);
    }

    private void on(Event event) throws Unreadable {
        if (event instanceof DocumentStartEvent && root.isPresent()) {
            throw unreadable(event, "unexpected second document: a scenario is a single document.");
        } else if (event instanceof AliasEvent alias) {
            add(copy(alias));
        } else if (event instanceof ScalarEvent scalar) {
            if (scalar.getTag().isPresent()) {
                throw unreadable(event, TAG);
            }
            Tree.Leaf leaf = new Tree.Leaf(placeBehindAnchor(scalar), scalar.getValue(), !scalar.isPlain());
            anchor(scalar).ifPresent(name -> anchors.put(name, leaf));
            add(leaf);
        } else if (event instanceof CollectionStartEvent start) {
            begin(start);
        } else if (event instanceof CollectionEndEvent) {
            end(event);
        }
    }

    private void begin(CollectionStartEvent event) throws Unreadable {
        if (event.getTag().isPresent()) {
            throw unreadable(event, TAG);
        }
        SourceRange start = place(event);
        if (open.size() == DEPTH) {
            throw unreadable(event, "values are nested more than " + DEPTH + " levels deep.");
        }
        Open parent = open.peek();
        Optional<Tree.Leaf> key = parent == null ? Optional.empty() : parent.key;
        SourceRange label = key.map(Tree.Leaf::place).orElse(start);
        Tree container = event instanceof MappingStartEvent ? new Tree.Mapping(label) : new Tree.Listing(label);
        add(container);
        open.push(new Open(container, start, event.getFlowStyle() == FlowStyle.FLOW, key.isPresent(), anchor(event)));
    }

    private static Optional<String> anchor(NodeEvent event) {
        return event.getAnchor().map(Anchor::getValue);
    }

    /// The position of a scalar's text, without its anchor.
    private SourceRange placeBehindAnchor(ScalarEvent scalar) {
        SourceRange place = place(scalar);
        int before = anchor(scalar).map(name -> name.length() + 2).orElse(0);
        return before == 0 || place.length() <= before
                ? place
                : new SourceRange(
                        origin, place.opening(), place.line(), place.column() + before, place.length() - before);
    }

    /// A copy of an alias's value.
    private Tree copy(AliasEvent alias) throws Unreadable {
        String name = alias.getAlias().getValue();
        Tree named = anchors.get(name);
        if (open.stream().anyMatch(each -> each.anchor.filter(name::equals).isPresent())) {
            throw unreadable(alias, "'*" + name + "' contains itself.");
        } else if (named == null) {
            throw unreadable(alias, "undefined anchor '&" + name + "'. " + Suggestions.hint(name, anchors.keySet()));
        }
        copies += values(named, alias, open.size());
        if (copies > COPIES) {
            throw unreadable(alias, "aliases expand to more than " + COPIES + " values.");
        }
        return named.copy();
    }

    /// Counts the values of a tree, and reports one that would be nested too deeply.
    private int values(Tree tree, AliasEvent alias, int depth) throws Unreadable {
        int values = 1;
        if (!(tree instanceof Tree.Leaf) && depth == DEPTH) {
            throw unreadable(alias, "values are nested more than " + DEPTH + " levels deep.");
        } else if (tree instanceof Tree.Listing listing) {
            for (Tree item : listing.items()) {
                values += values(item, alias, depth + 1);
            }
        } else if (tree instanceof Tree.Mapping mapping) {
            for (Tree.Mapping.Entry entry : mapping.entries().values()) {
                values += values(entry.value(), alias, depth + 1);
            }
        }
        return values;
    }

    /// The position of a mapping or list: in brackets and without a key, the range between its brackets.
    private void end(Event event) {
        Open ended = open.pop();
        if (ended.container instanceof Tree.Mapping mapping) {
            mapping.value(MERGE).ifPresent(merged -> merge(merged, mapping));
        }
        ended.anchor.ifPresent(name -> anchors.put(name, ended.container));
        SourceRange place = ended.container.place();
        SourceRange last = place(event);
        if (ended.inBrackets && !ended.isValueOfKey && place.line() == last.line()) {
            SourceRange whole = new SourceRange(
                    origin,
                    place.opening(),
                    place.line(),
                    place.column(),
                    last.column() + last.length() - place.column());
            if (ended.container instanceof Tree.Mapping mapping) {
                mapping.setPlace(whole);
            } else if (ended.container instanceof Tree.Listing listing) {
                listing.setPlace(whole);
            }
        }
    }

    /// Replaces a merge key by the entries of its mappings. The mapping's own keys take precedence, and then the keys
    /// of earlier mappings.
    private void merge(Tree merged, Tree.Mapping into) {
        SourceRange key = into.keyPlace(MERGE);
        into.remove(MERGE);
        for (Tree each : merged instanceof Tree.Listing list ? list.items() : List.of(merged)) {
            if (each instanceof Tree.Mapping mapping) {
                mapping.copy().entries().forEach(into.entries()::putIfAbsent);
            } else {
                diagnostics.problem(key, "the merge key '<<' needs a mapping such as *usual, not " + each.noun());
            }
        }
    }

    private void add(Tree tree) throws Unreadable {
        Open parent = open.peek();
        if (parent == null) {
            root = Optional.of(tree);
        } else if (parent.container instanceof Tree.Listing listing) {
            listing.items().add(tree);
        } else if (parent.container instanceof Tree.Mapping mapping) {
            if (parent.isKeyNext) {
                parent.key = Optional.of(key(tree));
                if (mapping.entries().isEmpty() && !parent.inBrackets && !parent.isValueOfKey) {
                    mapping.setPlace(tree.place());
                }
            } else {
                Tree.Leaf key = parent.key.orElseThrow();
                Optional<Tree.Leaf> split = parent.lastKey.filter(last -> isSplit(mapping, last, key, tree));
                if (split.isPresent()) {
                    lengthen(mapping, split.get(), key);
                } else {
                    put(mapping, key, tree);
                    parent.lastKey = parent.key;
                }
                parent.key = Optional.empty();
            }
            parent.isKeyNext = !parent.isKeyNext;
        }
    }

    private Tree.Leaf key(Tree tree) throws Unreadable {
        if (tree instanceof Tree.Leaf leaf) {
            return leaf;
        }
        diagnostics.problem(tree.place(), "a key must be a word, not " + tree.noun());
        throw new Unreadable();
    }

    /// Whether a key without a value belongs to the value before it: in brackets, `1,5s` is split at its comma.
    private static boolean isSplit(Tree.Mapping mapping, Tree.Leaf lastKey, Tree.Leaf key, Tree value) {
        return value instanceof Tree.Leaf nothing
                && nothing.isNothing()
                && DECIMALS.matcher(key.text()).matches()
                && mapping.value(lastKey.text()).orElseThrow() instanceof Tree.Leaf number
                && WHOLE.matcher(number.text()).matches()
                && number.place().line() == key.place().line()
                && number.place().column() + number.place().length() + 1
                        == key.place().column();
    }

    /// Joins a value that was split by a comma.
    private void lengthen(Tree.Mapping mapping, Tree.Leaf key, Tree.Leaf end) {
        SourceRange begin = mapping.valuePlace(key.text());
        int length = end.place().column() + end.place().length() - begin.column();
        SourceRange whole = new SourceRange(origin, begin.opening(), begin.line(), begin.column(), length);
        String text = mapping.text(key.text()).orElseThrow() + "," + end.text();
        mapping.put(key.text(), key.place(), new Tree.Leaf(whole, text, false));
    }

    private void put(Tree.Mapping mapping, Tree.Leaf key, Tree value) {
        Tree.Mapping.Entry first = mapping.entries().get(key.text());
        if (first == null) {
            mapping.put(key.text(), key.place(), value);
        } else {
            diagnostics.problem(
                    key.place(),
                    "'" + key.text() + "' is a duplicate key: first used in line "
                            + first.key().line() + ".");
        }
    }

    private Unreadable unreadable(Event event, String sentence) {
        diagnostics.problem(place(event), sentence);
        return new Unreadable();
    }

    private SourceRange place(Event event) {
        SourceRange start = at(event.getStartMark());
        Mark end = event.getEndMark().orElseThrow();
        int until = end.getLine() + 1 == start.line()
                ? end.getColumn() + columnsBefore(start.line())
                : origin.columns(start.line());
        return new SourceRange(
                origin, start.opening(), start.line(), start.column(), Math.max(1, until + 1 - start.column()));
    }

    private SourceRange at(Optional<Mark> mark) {
        return mark.map(found -> at(found.getLine() + 1, found.getColumn() + 1))
                .orElse(SourceRange.beginningOf(origin));
    }

    /// A position without its opening bracket, which is unknown after a syntax error.
    private static SourceRange alone(SourceRange place) {
        return new SourceRange(place.origin(), place.line(), place.line(), place.column(), place.length());
    }

    /// The position of a character that is not allowed.
    private SourceRange at(int position) {
        Source before = Source.file("", yaml.substring(0, yaml.offsetByCodePoints(0, position)));
        return at(before.lines(), before.columns(before.lines()) + 1);
    }

    /// The position of a character. A position after the last line becomes the end of that line.
    private SourceRange at(int line, int column) {
        int inside = Math.min(line, origin.lines());
        int behind = origin.columns(inside) + 1;
        int shown = inside < line ? behind : Math.min(column + columnsBefore(inside), behind);
        return new SourceRange(origin, opening(inside), inside, shown, 1);
    }

    private int columnsBefore(int line) {
        return line == 1 ? columnsBefore : 0;
    }

    private int opening(int line) {
        int opening = line;
        for (Open each : open) {
            if (!each.inBrackets) {
                break;
            }
            opening = each.start.line();
        }
        return Math.min(opening, line);
    }

    /// Parses a mapping that dsim has printed; empty if the text is anything else.
    public static Optional<Tree.Mapping> mapping(String yaml) {
        return read(Source.java("definition", yaml), new Diagnostics())
                .filter(Tree.Mapping.class::isInstance)
                .map(Tree.Mapping.class::cast);
    }
}
