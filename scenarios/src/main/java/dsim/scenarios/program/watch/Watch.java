package dsim.scenarios.program.watch;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dsim.actor.Observation;
import dsim.check.Operation;
import dsim.check.Property;
import dsim.node.Behaviour;
import dsim.scenarios.program.Message;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.Template;
import dsim.scenarios.program.WatchRule;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Applies the rules of {@code watch:} to the lines and messages of one process. */
public final class Watch {

    private static final int QUOTED = 120;

    /** How programs print that a key has no value. */
    private static final ImmutableSet<String> NO_VALUE = ImmutableSet.of("", "none", "None", "null");

    private record Hold(String lock, String holder) {}

    private record Statement(WatchRule.Key fact, ImmutableMap<WatchRule.Key, String> values) {}

    private final String group;
    private final ProgramSettings config;
    private final Function<Template, String> expand;
    private final IdleRules idle;
    private final Consumer<Observation> facts;
    private final Set<Hold> holds = new LinkedHashSet<>();
    private final Copies<Statement> copies = new Copies<>();

    /** The ids of the operations that have not ended, by their {@code op}. */
    private final Map<String, Long> open = new HashMap<>();

    private long operations;

    /**
     * Creates the watch of a process.
     *
     * @param expand fills the placeholders for its node
     */
    public Watch(
            String group,
            ProgramSettings config,
            Function<Template, String> expand,
            IdleRules idle,
            Consumer<Observation> facts) {
        this.group = group;
        this.config = config;
        this.expand = expand;
        this.idle = idle;
        this.facts = facts;
    }

    /** A node with a rule for the leader takes part from its start. If no rule can tell that it leads, its number does. */
    public void onStart(int number) {
        if (config.has(WatchRule.Key.LEADER)) {
            facts.accept(new ProgramObservation.KnowsLeader(WatchRule.NONE));
            Template self = new Template(WatchRule.SELF);
            if (!config.has(WatchRule.Key.ID)
                    && config.watch().stream()
                            .noneMatch(rule -> self.equals(rule.values().get(WatchRule.Key.LEADER)))) {
                facts.accept(new ProgramObservation.HasId(String.valueOf(number)));
            }
        }
    }

    /**
     * Reads a line.
     *
     * @param file empty for the terminal
     */
    public void onLine(String file, String line) {
        String output = config.edition().has(Behaviour.COPIED_LINES_COUNT_ONCE) ? file : "";
        apply(
                WatchRule.Source.LINE,
                line,
                rule -> rule.read(line, config.edition(), expand),
                rule -> rule.readOn(line, expand),
                statement -> copies.isNew(output, statement));
    }

    /** Reads a message that the node has sent or received. */
    public void onMessage(WatchRule.Source source, Message message) {
        apply(
                source,
                message.toString(),
                rule -> rule.read(message, expand),
                rule -> rule.readOn(message, expand),
                statement -> true);
    }

    /** For each kind of fact, the first rule that matches counts. */
    private void apply(
            WatchRule.Source source,
            String quotation,
            Function<WatchRule, ImmutableMap<WatchRule.Key, String>> read,
            Function<WatchRule, Stream<ImmutableMap<WatchRule.Key, String>>> readOn,
            Predicate<Statement> isNew) {
        Set<WatchRule.Key> given = EnumSet.noneOf(WatchRule.Key.class);
        for (WatchRule rule : Iterables.filter(config.watch(), each -> each.source() == source)) {
            ImmutableMap<WatchRule.Key, String> values = read.apply(rule);
            if (values.isEmpty()) {
                idle.onMiss(group, rule, quotation);
            } else {
                idle.onMatch(group, rule, config.edition());
            }
            for (WatchRule.Key key : values.keySet()) {
                if (key.isFact() && given.add(key)) {
                    Stream<ImmutableMap<WatchRule.Key, String>> later =
                            usesEveryMatch(key) ? readOn.apply(rule) : Stream.empty();
                    Stream.concat(Stream.of(values), later)
                            .filter(match -> isNew.test(new Statement(key, match)))
                            .forEachOrdered(match -> fact(
                                            key,
                                            match.getOrDefault(key, ""),
                                            match,
                                            Ascii.truncate(quotation, QUOTED, "..."))
                                    .ifPresent(facts));
                }
            }
        }
    }

    private boolean usesEveryMatch(WatchRule.Key fact) {
        return (fact == WatchRule.Key.LINK || fact == WatchRule.Key.UNLINK)
                && config.edition().has(Behaviour.LISTS_OF_LINKS);
    }

    private Optional<Observation> fact(
            WatchRule.Key fact, String value, Map<WatchRule.Key, String> details, String line) {
        String key = details.getOrDefault(WatchRule.Key.KEY, "");
        String op = details.getOrDefault(WatchRule.Key.OP, "");
        return switch (fact) {
            case ID -> Optional.of(new ProgramObservation.HasId(value));
            case LINK -> Optional.of(new ProgramObservation.Linked(value));
            case UNLINK -> Optional.of(new ProgramObservation.Unlinked(value));
            case SHOW -> Optional.of(new ProgramObservation.Shows(value));
            case LEADER -> Optional.of(new ProgramObservation.KnowsLeader(value));
            case TERM -> Optional.of(new Property.Elected(value, line));
            case STATE -> Optional.of(new Property.HasState(key, value, line));
            case UNIQUE -> Optional.of(new Property.Issued(value, line));
            case DECIDE -> {
                Property.Decided decision = new Property.Decided(key, value, line);
                yield Optional.of(isOfThread(op) ? new Property.DecidedBy(op, decision) : decision);
            }
            case DELIVER -> {
                Property.Delivered delivery = new Property.Delivered(value, line);
                yield Optional.of(isOfThread(op) ? new Property.DeliveredBy(op, delivery) : delivery);
            }
            case ACQUIRE -> {
                holds.add(new Hold(value, op));
                yield Optional.of(new Property.Acquired(value, op, line));
            }
            case RELEASE -> {
                holds.remove(new Hold(value, op));
                yield Optional.of(new Property.Released(value, op, line));
            }
            case BEGIN -> {
                open.put(op, ++operations);
                yield Optional.of(begin(value, key, details));
            }
            case END -> Optional.ofNullable(open.remove(op)).map(id -> new Operation.Done(id, stored(value)));
            case FAIL -> Optional.ofNullable(open.remove(op)).map(Operation.Failed::new);
            case KEY, EXPECTED, VALUE, OP -> throw new AssertionError("no fact: " + fact);
        };
    }

    /** In earlier editions, {@code op} belongs to other facts of its rule. */
    private boolean isOfThread(String op) {
        return !op.isEmpty() && config.edition().has(Behaviour.OPERATIONS_OF_THREADS);
    }

    private Operation begin(String kind, String key, Map<WatchRule.Key, String> details) {
        String value = details.getOrDefault(WatchRule.Key.VALUE, "");
        if (kind.equals(WatchRule.GET)) {
            return new Operation.Read(operations, key);
        } else if (kind.equals(WatchRule.CAS)) {
            return new Operation.CompareAndSet(
                    operations, key, stored(details.getOrDefault(WatchRule.Key.EXPECTED, "")), stored(value));
        }
        return stored(value).isPresent()
                ? new Operation.Write(operations, key, value)
                : new Operation.Remove(operations, key);
    }

    private static Optional<String> stored(String value) {
        return NO_VALUE.contains(value) ? Optional.empty() : Optional.of(value);
    }

    /** The end of a process releases its locks, as a crash does. */
    public void onExit() {
        holds.forEach(hold -> facts.accept(new Property.Released(hold.lock, hold.holder, "")));
    }
}
