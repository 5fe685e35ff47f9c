package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.Aggregate;
import dsim.algorithms.chord.protocol.ChordObservation;
import dsim.document.Numbers;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.ProgramObservation.KnowsSuccessor;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The check `successors-right` among programs. A node's successor, a finger and the owner of a key are all the first
/// running id at or after some number, so the check needs no number of bits.
final class ProgramRing implements TraceSink {

    static final Aggregate<ProgramRing> AGGREGATE = new Aggregate<>(shared -> new ProgramRing(
            ProgramAlgorithm.reporting(WatchRule.Key.ID, shared.groups(ProgramSettings.class)),
            ProgramAlgorithm.reporting(WatchRule.Key.SUCCESSOR, shared.groups(ProgramSettings.class))));

    private static final Pattern NUMBER = Pattern.compile("(?i)(0x)?(-?[0-9a-f]+)");
    private static final int IDS_SHOWN = 8;
    private static final String PRINT_AGAIN = "Let each node print its table after every change, or every few seconds";

    /// A statement that does not agree with the ring.
    ///
    /// @param right the id of the right successor; empty if the statement contains something other than numbers
    record Mismatch(TraceEvent event, KnowsSuccessor statement, Optional<String> right) {

        String claim() {
            return event.node().host() + " says that "
                    + (statement.key().isEmpty() ? "its successor" : "the successor of " + statement.key()) + " is "
                    + statement.successor();
        }
    }

    private record Subject(Address node, String key) {}

    private final List<Address> members;
    private final List<Address> reporters;

    /// The programs that have started and are still judged. A client without an id is also judged after its exit.
    private final Set<Address> present = new LinkedHashSet<>();

    /// The ids of the running members, including dsim's own.
    private final Map<Address, String> ids = new LinkedHashMap<>();

    private final NavigableMap<BigInteger, Address> ring = new TreeMap<>();

    /// The last statement of each node about each key.
    private final Map<Address, Map<String, TraceEvent>> statements = new HashMap<>();

    private final Map<Subject, Mismatch> mismatches = new LinkedHashMap<>();

    /// Becomes 16 as soon as a number without `0x` contains a letter.
    private int radix = 10;

    /// Whether a program has printed a number with `0x`, so that dsim shows the ids in that form too.
    private boolean hasPrefix;

    private long changedAtIndex;
    private String change = "";
    private Optional<Finding> finding = Optional.empty();

    private ProgramRing(List<Address> members, List<Address> reporters) {
        this.members = members;
        this.reporters = reporters;
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return reporters.isEmpty() ? ImmutableSet.of() : STATE_CHANGES;
    }

    @Override
    public void on(TraceEvent event) {
        if (!kinds().contains(event.kind()) || event.subject() instanceof ProgramObservation.Output) {
            return;
        }
        finding = Optional.empty();
        Address node = event.node();
        if (event.kind() == TraceEvent.Kind.START && (members.contains(node) || reporters.contains(node))) {
            present.add(node);
        } else if (event.subject() instanceof KnowsSuccessor knows) {
            TraceEvent statement = event.copy();
            statements.computeIfAbsent(node, _ -> new LinkedHashMap<>()).put(knows.key(), statement);
            noteRadix(knows.key());
            noteRadix(knows.successor());
            judge(statement);
        } else if (event.subject() instanceof ProgramObservation.HasId has) {
            noteRadix(has.id());
            onJoin(event, has.id());
        } else if (event.subject() instanceof ChordObservation.Linked linked) {
            onJoin(event, "0x" + linked.self().id().toString(16));
        } else if (event.kind() == TraceEvent.Kind.CRASH
                || event.subject() instanceof ChordObservation.Left
                || (event.subject() instanceof ProgramObservation.Exited && members.contains(node))) {
            onDeparture(event);
        }
    }

    private void noteRadix(String text) {
        hasPrefix |= text.strip().matches("(?i)0x.+");
        if (radix == 10 && text.strip().matches("(?i)(?=.*[a-f])[0-9a-f]+")) {
            radix = 16;
            judgeAll();
        }
    }

    private void onJoin(TraceEvent event, String id) {
        if (!id.equals(ids.put(event.node(), id))) {
            onChange(event, " joined");
        }
    }

    private void onDeparture(TraceEvent event) {
        present.remove(event.node());
        statements.remove(event.node());
        if (ids.remove(event.node()) != null) {
            onChange(event, " left");
        } else {
            judgeAll();
        }
    }

    private void onChange(TraceEvent event, String verb) {
        changedAtIndex = event.index();
        change = event.node().host() + verb;
        judgeAll();
    }

    private void judgeAll() {
        ring.clear();
        ids.forEach((node, id) -> number(id).ifPresent(number -> ring.putIfAbsent(number, node)));
        mismatches.clear();
        present.forEach(node -> statementsOf(node).values().forEach(this::judge));
    }

    /// Whether a node has printed a finger or the owner of a key, and not only its own successor.
    boolean hasKeys() {
        return statements.values().stream()
                .flatMap(byKey -> byKey.keySet().stream())
                .anyMatch(key -> !key.isEmpty());
    }

    private Map<String, TraceEvent> statementsOf(Address node) {
        return statements.getOrDefault(node, ImmutableMap.of());
    }

    private Optional<BigInteger> number(String text) {
        Matcher number = NUMBER.matcher(text.strip());
        boolean isHex = number.matches() && (number.group(1) != null || radix == 16);
        if (!isHex && !text.strip().matches("-?[0-9]+")) {
            return Optional.empty();
        }
        return Optional.of(new BigInteger(number.group(2), isHex ? 16 : 10));
    }

    private String shown(BigInteger id) {
        return hasPrefix ? "0x" + id.toString(16) : id.toString(radix);
    }

    private void judge(TraceEvent event) {
        KnowsSuccessor statement = (KnowsSuccessor) event.subject();
        boolean isOwn = statement.key().isEmpty();
        Optional<BigInteger> named = number(statement.successor());
        Optional<BigInteger> asked = number(isOwn ? ids.getOrDefault(event.node(), "") : statement.key());
        Optional<BigInteger> judged = named.isPresent() && !ring.isEmpty() ? asked : Optional.empty();
        Optional<BigInteger> right = judged.map(
                key -> Objects.requireNonNullElse(isOwn ? ring.higherKey(key) : ring.ceilingKey(key), ring.firstKey()));
        Subject subject = new Subject(event.node(), statement.key());
        if (right.isPresent() && right.equals(named)) {
            mismatches.remove(subject);
        } else {
            mismatches.put(subject, new Mismatch(event, statement, right.map(this::shown)));
        }
    }

    /// The number of statements that count.
    int count() {
        return statements.values().stream().mapToInt(Map::size).sum();
    }

    /// The statements that do not agree with the ring at this moment.
    List<Mismatch> mismatches() {
        return List.copyOf(mismatches.values());
    }

    /// The ring in words, such as `the ring 1, 5, 9`.
    String description() {
        return ring.size() > IDS_SHOWN
                ? "the ring of " + Numbers.counted(ring.size(), "node")
                : ring.keySet().stream().map(this::shown).collect(Collectors.joining(", ", "the ring ", ""));
    }

    /// Says why the ring is unknown, so that no statement can be judged.
    Optional<Finding> lackOfRing() {
        for (Address node : present) {
            Optional<Address> owner = number(ids.getOrDefault(node, "")).map(ring::get);
            if (members.contains(node) && owner.isEmpty()) {
                return vacuous(
                        node.host() + " has reported no number as its id",
                        "Make sure that it prints a line that the rule with 'id' matches");
            } else if (owner.isPresent() && !owner.get().equals(node)) {
                return vacuous(
                        owner.get().host() + " and " + node.host() + " both have the id " + ids.get(node),
                        "Give the nodes other ports, or use more bits");
            }
        }
        return ring.size() < 2
                ? Optional.of(Finding.vacuous(
                        0, "fewer than two running nodes have an id", "Keep two nodes running, with a rule for 'id'"))
                : Optional.empty();
    }

    Finding finding() {
        if (finding.isEmpty()) {
            finding = lackOfRing().or(this::failure).or(this::doubt);
        }
        return finding.orElseGet(
                () -> Finding.pass(count(), "all " + count() + " successors agree with " + description()));
    }

    private Optional<Finding> failure() {
        return mismatches.values().stream()
                .filter(wrong -> wrong.right.isPresent() && wrong.event.index() > changedAtIndex)
                .findFirst()
                .map(wrong -> Finding.fail(
                        count(),
                        wrong.claim() + " ('" + wrong.statement.line() + "'), but in " + description() + " it is "
                                + wrong.right.get() + ". If the node has corrected that since, let it print its table"
                                + " after every change. A node that has left the ring counts until it exits or crashes",
                        wrong.event));
    }

    private Optional<Finding> doubt() {
        return mismatches.values().stream()
                .findFirst()
                .flatMap(old -> old.right.isPresent()
                        ? vacuous(
                                old.claim() + ", but that was before " + change + "; now it is " + old.right.get(),
                                PRINT_AGAIN)
                        : vacuous(old.claim(), "Let the rules give the ids and the keys as numbers"))
                .or(() -> present.stream()
                        .filter(node -> reporters.contains(node) && !statements.containsKey(node))
                        .findFirst()
                        .flatMap(node -> vacuous(node.host() + " has named no successor", PRINT_AGAIN)))
                .or(() -> count() == 0
                        ? vacuous("no running node has named a successor", PRINT_AGAIN)
                        : Optional.empty());
    }

    private Optional<Finding> vacuous(String explanation, String advice) {
        return Optional.of(Finding.vacuous(Math.max(1, count()), explanation, advice));
    }
}
