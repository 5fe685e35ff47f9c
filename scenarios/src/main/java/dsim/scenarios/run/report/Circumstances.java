package dsim.scenarios.run.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.document.Answer;
import dsim.document.Command;
import dsim.document.Facts.Fact;
import dsim.document.Remarks;
import dsim.document.Section;
import dsim.document.SpaceTime;
import dsim.scenarios.compile.Edit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// All that the [RunReport] of a simulated, live or replayed run needs to know beside the result.
///
/// @param overrides the values that override the scenario file, such as `30%` for `network.loss`; empty if they are
///     unknown, so that the scenario's question must not head the report
/// @param edits the edits behind the overrides, as the user has typed them
/// @param wallMillis the wall-clock duration; without it, equal runs give equal reports
/// @param diagram the events that the player and the space-time diagram show
/// @param warnings about the scenario's files
/// @param facts stand at the end of the whole report
/// @param opening the answers that precede the run's answer
public record Circumstances(
        World world,
        Extent extent,
        boolean hasSeedInTitle,
        Optional<ImmutableList<Fact>> overrides,
        Optional<List<Edit>> edits,
        Optional<Long> wallMillis,
        Optional<Charts> charts,
        Optional<SpaceTime> diagram,
        CommandResult command,
        ImmutableList<String> warnings,
        ImmutableList<Fact> facts,
        ImmutableList<Answer> opening,
        Remarks remarks,
        ImmutableList<Command> next) {

    /// The kind of host on which a run took place.
    public enum World {
        SIMULATED("", "virtual"),
        LIVE("LIVE ", "real"),
        LIVE_REPLAY("LIVE REPLAY ", "recorded");

        final String mark;
        final String time;

        World(String mark, String time) {
            this.mark = mark;
            this.time = time;
        }
    }

    /// How much of a run its verdict covers.
    public enum Extent {
        WHOLE,
        /// A live run has tested none of its checks, so people read "done" instead of "pass".
        NO_CHECK,
        /// The recording is truncated. Nobody knows how the run went on, so it has no verdict.
        BEGINNING
    }

    /// The observations behind the charts. The report of a live run offers them only as figures for files.
    ///
    /// @param names the names of other programs, by their addresses
    public record Charts(RunTimeline timeline, ImmutableMap<String, String> names) {}

    /// Begins the circumstances of an unchanged scenario in the simulator.
    public static Builder simulated() {
        return new Builder(World.SIMULATED);
    }

    /// Begins the circumstances of an unchanged scenario.
    public static Builder in(World world) {
        return new Builder(world);
    }

    /// Collects the circumstances. The lists keep the order of the calls.
    public static final class Builder {

        private final World world;
        private Extent extent = Extent.WHOLE;
        private boolean hasSeedInTitle = true;
        private Optional<ImmutableList<Fact>> overrides = Optional.of(ImmutableList.of());
        private Optional<List<Edit>> edits = Optional.empty();
        private Optional<Long> wallMillis = Optional.empty();
        private Optional<Charts> charts = Optional.empty();
        private Optional<SpaceTime> diagram = Optional.empty();
        private CommandResult command = CommandResult.NONE;
        private final List<String> warnings = new ArrayList<>();
        private final List<Fact> facts = new ArrayList<>();
        private final List<Answer> opening = new ArrayList<>();
        private Remarks remarks = Remarks.NONE;
        private final List<Command> next = new ArrayList<>();

        private Builder(World world) {
            this.world = world;
        }

        public Builder covering(Extent covered) {
            extent = covered;
            return this;
        }

        public Builder withoutSeedInTitle() {
            hasSeedInTitle = false;
            return this;
        }

        public Builder changes(Optional<ImmutableList<Fact>> values, Optional<List<Edit>> typed) {
            overrides = values;
            edits = typed;
            return this;
        }

        public Builder wallMillis(long millis) {
            wallMillis = Optional.of(millis);
            return this;
        }

        public Builder charts(RunTimeline timeline) {
            return charts(timeline, ImmutableMap.of());
        }

        public Builder charts(RunTimeline timeline, ImmutableMap<String, String> names) {
            charts = Optional.of(new Charts(timeline, names));
            return this;
        }

        public Builder diagram(Optional<SpaceTime> drawn) {
            diagram = drawn;
            return this;
        }

        public Builder command(CommandResult found) {
            command = found;
            return this;
        }

        public Builder warnings(List<String> sentences) {
            warnings.addAll(sentences);
            return this;
        }

        public Builder fact(Fact fact) {
            facts.add(fact);
            return this;
        }

        public Builder opening(Answer answer) {
            opening.add(answer);
            return this;
        }

        public Builder remark(Section section) {
            return remarks(Remarks.of(section));
        }

        public Builder remarks(Remarks further) {
            remarks = remarks.and(further);
            return this;
        }

        /// Adds sentences to the answer. Without a sentence, nothing is added.
        public Builder say(List<String> sentences) {
            return sentences.isEmpty() ? this : remark(new Answer(ImmutableList.copyOf(sentences), ImmutableList.of()));
        }

        public Builder say(String sentence) {
            return say(List.of(sentence));
        }

        public Builder next(Command suggested) {
            next.add(suggested);
            return this;
        }

        public Circumstances build() {
            return new Circumstances(
                    world,
                    extent,
                    hasSeedInTitle,
                    overrides,
                    edits,
                    wallMillis,
                    charts,
                    diagram,
                    command,
                    ImmutableList.copyOf(warnings),
                    ImmutableList.copyOf(facts),
                    ImmutableList.copyOf(opening),
                    remarks,
                    ImmutableList.copyOf(next));
        }
    }
}
