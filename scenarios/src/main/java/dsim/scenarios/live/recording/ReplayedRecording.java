package dsim.scenarios.live.recording;

import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import dsim.actor.Address;
import dsim.actor.DisconnectCause;
import dsim.live.Input;
import dsim.live.LiveReplay;
import dsim.live.LiveSummary;
import dsim.live.Step;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.live.judge.HostFindings;
import dsim.scenarios.live.judge.LiveJudge;
import dsim.scenarios.live.judge.LiveResult;
import dsim.scenarios.live.plan.NamedNodes;
import dsim.scenarios.live.plan.PlannedNode;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.judge.Ending;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.storage.Build;
import dsim.scenarios.yaml.Diagnostic;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.io.Reader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The result of replaying a recorded live run from its inputs.
///
/// @param recording the header of the recording
/// @param result the result of the replay
/// @param steps the number of recorded steps
/// @param skipped the number of steps after the first difference that no longer fit the run
/// @param recordedEffects the kinds of all recorded effects, such as `sends`
/// @param effects the kinds of all replayed effects
/// @param digest the recorded digest; empty if the recording is truncated
/// @param isModified whether the hash of a recording with a different step is wrong
/// @param difference the first step whose effects differ from the recorded ones, if any
/// @param brokenOff a sentence on where the recording is truncated; empty if it is complete
public record ReplayedRecording(
        Recording recording,
        LiveResult result,
        long steps,
        long skipped,
        ImmutableMultiset<String> recordedEffects,
        ImmutableMultiset<String> effects,
        Optional<String> digest,
        boolean isModified,
        Optional<Difference> difference,
        Optional<String> brokenOff) {

    /// A step whose effects differ.
    ///
    /// @param number the position of the step in the recording, from 1
    /// @param recorded the recorded step
    /// @param again the replayed step
    /// @param at the index of the first different effect
    public record Difference(long number, Step recorded, Step again, int at) {}

    /// Whether the replay has the recorded effects and digest.
    public boolean isIdentical() {
        return difference.isEmpty() && digest.map(result.run().digest()::equals).orElse(true);
    }

    /// Replays a recording to its end, also beyond a difference.
    ///
    /// @param text the recording
    /// @param build this program
    /// @param clock is given the recorded readings before each step
    /// @param isEnough ends the replay early, as if the recording were truncated there
    /// @param listeners see every event, with the names of the nodes
    /// @throws BrokenRecordException if it is damaged elsewhere than at its end, is invalid, or is of a later release
    public static ReplayedRecording of(
            Reader text,
            AlgorithmRegistry registry,
            Build build,
            ObserverClock clock,
            BooleanSupplier isEnough,
            TraceSink... listeners)
            throws BrokenRecordException, IOException {
        return new Replayer(text, registry, build, ImmutableList.copyOf(listeners)).run(clock, isEnough);
    }

    /// The scenario of a recording.
    ///
    /// @throws BrokenRecordException if it is invalid
    public static Scenario scenario(Recording recording, AlgorithmRegistry registry) throws BrokenRecordException {
        return Replayer.scenario(recording, registry, Replayer.known(recording.addresses()));
    }

    private static final class Replayer {

        private final RecordLines lines;
        private final Recording recording;
        private final LiveJudge judge;
        private final LiveReplay replay;
        private final ImmutableMultiset.Builder<String> recordedEffects = ImmutableMultiset.builder();
        private final ImmutableMultiset.Builder<String> effects = ImmutableMultiset.builder();
        private long steps;
        private long skipped;
        private long lastAt;
        private Optional<Difference> difference = Optional.empty();
        private Optional<Map<?, ?>> end = Optional.empty();

        Replayer(Reader text, AlgorithmRegistry registry, Build build, ImmutableList<TraceSink> listeners)
                throws BrokenRecordException, IOException {
            this.lines = new RecordLines(text);
            this.recording = Recording.parse(lines.first(), build);
            ImmutableMap<Address, Address> known = known(recording.addresses());
            Scenario scenario = scenario(recording, registry, known);
            this.judge = new LiveJudge(recording.plan(), registry, scenario, known);
            List<TraceSink> sinks = new ArrayList<>(judge.listeners());
            sinks.addAll(listeners);
            recording.plan().placement().ifPresent(placement -> placement.limit(sinks));
            this.replay = new LiveReplay(
                    scenario.seed(),
                    new NamedNodes(ImmutableBiMap.copyOf(known).inverse(), ImmutableList.copyOf(sinks)));
            replay.follow(judge.script());
            if (recording.origin().predatesLocalPorts()) {
                replay.lackLocalPorts();
            }
            for (PlannedNode player : PlannedNode.of(scenario, known)) {
                Address address = recording.addresses().get(player.name());
                if (address == null) {
                    throw new BrokenRecordException("'nodes' has no address for " + player.name());
                }
                replay.add(player.name(), address, player.transport(), player.actor());
            }
        }

        private static ImmutableMap<Address, Address> known(ImmutableMap<String, Address> addresses)
                throws BrokenRecordException {
            ImmutableMap.Builder<Address, Address> known = ImmutableMap.builder();
            addresses.forEach((name, address) -> known.put(Group.address(name), address));
            if (addresses.values().stream().distinct().count() < addresses.size()) {
                throw new BrokenRecordException("two nodes have the same address");
            }
            return known.buildOrThrow();
        }

        private static Scenario scenario(
                Recording recording, AlgorithmRegistry registry, ImmutableMap<Address, Address> known)
                throws BrokenRecordException {
            ParseResult reading = recording.plan().read(registry, known);
            if (reading.scenario().isEmpty()) {
                Diagnostic first = reading.problems().getFirst();
                throw new BrokenRecordException(
                        "line " + first.place().line() + " of its definition is invalid (recorded by "
                                + recording.origin() + "): " + first.sentence());
            }
            return reading.orThrow();
        }

        ReplayedRecording run(ObserverClock clock, BooleanSupplier isEnough) throws BrokenRecordException, IOException {
            UnaryOperator<Map<?, ?>> current = recording.origin().stepReader();
            Optional<Map<?, ?>> line = lines.next();
            while (line.isPresent() && end.isEmpty() && !isEnough.getAsBoolean()) {
                if (line.get().containsKey("ended")) {
                    end = line;
                } else {
                    clock.replay(line.get());
                    Map<?, ?> step = current.apply(line.get());
                    compare(StepJson.read(step), StepJson.cause(step));
                }
                line = lines.next();
            }
            if (end.isPresent() && line.isPresent()) {
                throw new BrokenRecordException(
                        "line " + lines.number() + ": unexpected content after the end of the run");
            }
            return result();
        }

        private void compare(Step recorded, Optional<DisconnectCause> cause) throws BrokenRecordException {
            steps++;
            lastAt = Math.max(lastAt, recorded.atNanos());
            recorded.effects().forEach(effect -> recordedEffects.add(kind(effect)));
            Step again;
            try {
                again = replay.replay(recorded, cause);
            } catch (IllegalArgumentException e) {
                if (difference.isEmpty()) {
                    throw new BrokenRecordException("line " + lines.number() + ": impossible step: " + e.getMessage());
                }
                skipped++;
                return;
            }
            if (recorded.input() instanceof Input.Planned planned) {
                judge.onPlanned(recorded.node(), recorded.atNanos(), planned);
            }
            again.effects().forEach(effect -> effects.add(kind(effect)));
            if (difference.isEmpty() && !again.effects().equals(recorded.effects())) {
                int at = 0;
                while (at < Math.min(again.effects().size(), recorded.effects().size())
                        && again.effects().get(at).equals(recorded.effects().get(at))) {
                    at++;
                }
                difference = Optional.of(new Difference(steps, recorded, again, at));
            }
        }

        /// The first word of an effect, or the first two if that is "is".
        private static String kind(String effect) {
            int end = effect.indexOf(' ', "is ".length());
            return end < 0 ? effect : effect.substring(0, end);
        }

        private ReplayedRecording result() throws BrokenRecordException {
            LiveSummary.Reason why = LiveSummary.Reason.STOPPED;
            long lasted = lastAt;
            Optional<String> digest = Optional.empty();
            boolean isModified = false;
            if (end.isPresent()) {
                digest = Optional.of(JsonReader.text(end.get(), "digest"));
                isModified = !lines.areIntact(end.get(), recording.origin().isAlwaysHashed());
                requireConsistent(end.get(), isModified);
                why = why(JsonReader.text(end.get(), "ended"));
                lasted = JsonReader.number(end.get(), "at", Long.MAX_VALUE);
            }
            LiveSummary ended = replay.summary(why, Duration.ofNanos(lasted));
            LiveResult result = judge.result(ended, ending(), findings());
            Optional<String> brokenOff = end.isPresent() ? Optional.empty() : Optional.of(lines.brokenOff());
            return new ReplayedRecording(
                    recording,
                    result,
                    steps,
                    skipped,
                    recordedEffects.build(),
                    effects.build(),
                    digest,
                    isModified,
                    difference,
                    brokenOff);
        }

        /// Recordings of 0.15.0 and earlier do not say why their run was stopped.
        private Optional<Ending> ending() {
            return end.flatMap(last -> Stream.of(Ending.values())
                    .filter(ending -> ending.name().equals(last.get("ending")))
                    .findFirst());
        }

        private Optional<HostFindings> findings() throws BrokenRecordException {
            return end.isPresent() && end.get().get("host") instanceof Map<?, ?> host
                    ? Optional.of(HostFindings.parse(host))
                    : Optional.empty();
        }

        /// A different step tells more than these errors, so it is reported in their place.
        private void requireConsistent(Map<?, ?> last, boolean isModified) throws BrokenRecordException {
            long recorded = JsonReader.number(last, "steps", Long.MAX_VALUE);
            if (isModified && difference.isPresent()) {
                return;
            } else if (recorded != steps) {
                throw new BrokenRecordException("steps are missing: it has " + steps + " of " + recorded);
            } else if (isModified) {
                throw new BrokenRecordException(
                        "the replay has the same steps, but the text of the record was modified");
            }
        }

        private static LiveSummary.Reason why(String text) throws BrokenRecordException {
            for (LiveSummary.Reason why : LiveSummary.Reason.values()) {
                if (why.name().equals(text)) {
                    return why;
                }
            }
            throw new BrokenRecordException("unknown end of a run '" + text + "'");
        }
    }
}
