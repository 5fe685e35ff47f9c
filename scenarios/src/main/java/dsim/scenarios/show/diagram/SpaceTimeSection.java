package dsim.scenarios.show.diagram;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.check.Verdict;
import dsim.codec.ByteSink;
import dsim.document.Numbers;
import dsim.document.SpaceTime;
import dsim.fault.FaultKind;
import dsim.fault.plan.FaultPeriod;
import dsim.random.Mix;
import dsim.scenarios.run.NodeSpan;
import dsim.scenarios.run.RoleChange;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.text.FaultText;
import dsim.scenarios.run.text.RunText;
import dsim.trace.TraceEvent.Kind;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// Builds the space-time diagram of a finished run from its recorded events.
final class SpaceTimeSection {

    /// The greatest total length of the texts; those next to the first failure are kept.
    private static final int TEXTS_MAX = 1_500_000;

    private final SpaceTimeRecorder recorded;
    private final List<RecordedEvent> events;
    private final RunResult result;

    private final NodeNames nodeNames;

    SpaceTimeSection(SpaceTimeRecorder recorded, RunResult result) {
        this.recorded = recorded;
        this.events = recorded.events;
        this.result = result;
        recorded.appearances.advanceTo(result.virtualNanos());
        this.nodeNames = new NodeNames(recorded, result.scenario());
    }

    SpaceTime section() {
        boolean[] hasText = textsAround(recorded.firstFrom(recorded.focus(result)));
        ImmutableList.Builder<String> texts = ImmutableList.builder();
        ImmutableMap<String, byte[]> events = events(hasText, texts);
        return new SpaceTime(
                "Space-time diagram",
                (recorded.unaddressedNote() + " " + sampling()).strip(),
                nodeNames.all,
                Stream.of(Kind.values())
                        .map(kind -> kind.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                        .collect(ImmutableList.toImmutableList()),
                ImmutableList.copyOf(recorded.names),
                texts.build(),
                spans(),
                marks(),
                result.virtualNanos(),
                events,
                scene().json());
    }

    Scene scene() {
        return new Scene(recorded, result, nodeNames);
    }

    /// Chooses the texts that fit into the page, beginning at one event and going outwards.
    private boolean[] textsAround(int focus) {
        boolean[] hasText = new boolean[recorded.texts.size()];
        int length = 0;
        int before = focus - 1;
        int after = focus;
        while ((before >= 0 || after < events.size()) && length < TEXTS_MAX) {
            int next = after < events.size() && (before < 0 || after - focus <= focus - before) ? after++ : before--;
            int text = events.get(next).text;
            length += hasText[text] ? 0 : recorded.texts.get(text).length();
            hasText[text] = true;
        }
        return hasText;
    }

    /// Encodes numbers as differences from the previous ones, so that they compress well.
    private ImmutableMap<String, byte[]> events(boolean[] hasText, ImmutableList.Builder<String> texts) {
        ByteSink kinds = new ByteSink();
        ByteSink times = new ByteSink();
        ByteSink nodes = new ByteSink();
        ByteSink links = new ByteSink();
        ByteSink names = new ByteSink();
        ByteSink textIds = new ByteSink();
        ByteSink steps = new ByteSink();
        int[] ids = new int[hasText.length];
        Arrays.fill(ids, -1);
        int next = 0;
        Map<Long, Integer> numbers = new HashMap<>();
        long at = 0;
        int node = 0;
        for (RecordedEvent event : events) {
            Kind kind = event.kind;
            kinds.putVarint(kind.ordinal());
            times.putVarint(event.atNanos - at);
            at = event.atNanos;
            int step = nodeNames.position(event.node) - node;
            node = nodeNames.position(event.node);
            if (kind == Kind.DELIVER || kind == Kind.DROP) {
                links.putVarint(event.index - event.cause.index);
                if (kind == Kind.DROP) {
                    names.putVarint(event.name);
                }
                continue;
            }
            nodes.putVarint(step << 1 ^ step >> 31);
            if (kind == Kind.SEND) {
                links.putVarint(nodeNames.position(event.peer));
                names.putVarint(event.name);
                // A browser's hash map looks only at the lowest bits of a key.
                long key = Mix.finish(((long) node << 40) + ((long) event.peer << 16) + event.name);
                int rise = event.number - numbers.getOrDefault(key, 0); // the numbers begin again with each connection
                steps.putVarint(rise << 1 ^ rise >> 31);
                numbers.put(key, event.number);
            } else if (kind == Kind.TIMER) {
                links.putVarint(event.index - event.cause.index);
            }
            int text = event.text;
            if (text == 0 || !hasText[text]) {
                textIds.putVarint(1);
            } else if (ids[text] < 0) {
                textIds.putVarint(0);
                ids[text] = next++;
                texts.add(recorded.text(text));
            } else {
                textIds.putVarint(next - ids[text] + 1);
            }
        }
        return ImmutableMap.<String, byte[]>builder()
                .put("kind", kinds.toByteArray())
                .put("time", times.toByteArray())
                .put("node", nodes.toByteArray())
                .put("link", links.toByteArray())
                .put("name", names.toByteArray())
                .put("text", textIds.toByteArray())
                .put("step", steps.toByteArray())
                .buildOrThrow();
    }

    private ImmutableList<SpaceTime.Span> spans() {
        ImmutableList.Builder<SpaceTime.Span> spans = ImmutableList.builder();
        for (NodeSpan role : RoleChange.spans(result.roles())) {
            spans.add(new SpaceTime.Span(
                    role.node().host(),
                    role.fromNanos(),
                    Math.min(role.toNanos(), result.virtualNanos()),
                    role.state()));
        }
        FaultText words = new FaultText(result.scenario());
        for (FaultPeriod fault : FaultPeriod.in(result.ledger())) {
            // The row of a node shows how long the node is down.
            boolean isBar = fault.kind().scope() == FaultKind.Scope.LINKS
                    || fault.entry().lasting().isPresent();
            long to = isBar ? Math.min(fault.to(), result.virtualNanos()) : fault.from();
            spans.add(new SpaceTime.Span("", fault.from(), to, words.of(fault.line())));
        }
        return spans.build();
    }

    private ImmutableList<SpaceTime.Mark> marks() {
        return result.verdicts().stream()
                .filter(verdict -> !verdict.isVacuous())
                .sorted(Comparator.comparingLong(Verdict::atNanos))
                .map(verdict -> new SpaceTime.Mark(
                        verdict.atNanos(),
                        verdict.cause().map(recorded::rowOf).orElse(-1),
                        !verdict.holds(),
                        (verdict.holds() ? "✓ " : "✗ ") + verdict.name(),
                        RunText.explanation(verdict)))
                .collect(ImmutableList.toImmutableList());
    }

    private String sampling() {
        if (recorded.oneIn == 1) {
            return "";
        }
        String sample = "an even sample, 1 in " + recorded.oneIn;
        return "The run sent " + Numbers.grouped(recorded.sent) + " messages. "
                + (recorded.inFull.isEmpty()
                        ? "The diagram shows " + sample + "."
                        : "The diagram shows all of them from "
                                + RunText.time(recorded.inFull.lowerEndpoint()) + " to "
                                + RunText.time(recorded.inFull.upperEndpoint()) + ", and elsewhere " + sample + ".");
    }
}
